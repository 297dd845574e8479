//! Every route with its access level, except for the probes that all services have.

use Access::{Admin, AdminSession, Anyone, Link, User, UserSession};
use actix_web::body::BoxBody;
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::http::Method;
use actix_web::middleware::{Next, from_fn};
use actix_web::web::{self, ServiceConfig};
use actix_web::{Error, Route};
use deskbell_http::{DocumentedRoute, get_or_head};

use crate::access::{Access, authorize};
use crate::endpoints::{
    api_tokens, auto_replies, blocked_numbers, connections, conversations, export, follow_ups, integrations,
    invitations, live_events, me, notifications, operations, password_resets, push, quick_replies, reports,
    routing, session, setup, team, webhooks, widget_settings,
};
use crate::{admin_panel, link_pages};

/// The catch-all route, for paths that no other route matches. GET and HEAD only.
const CATCH_ALL: &str = "/{place:.*}";

/// Each path under `/api/v1/` that was renamed, and its deprecated alias. Both have the same handlers and access.
const ALIASES: [(&str, &str); 21] = [
    ("auto-replies", "auto-answers"),
    ("blocked-numbers", "silenced"),
    ("blocked-numbers/{number}", "silenced/{number}"),
    ("conversations/{id}/transfer", "conversations/{id}/pass-on"),
    ("me/push", "me/alerts"),
    ("me/push/device", "me/alerts/device"),
    ("me/push/devices/{id}", "me/alerts/devices/{id}"),
    ("me/push/shown", "me/alerts/shown"),
    ("me/push/test", "me/alerts/test"),
    ("notifications/default-urgent-keywords", "notifications/default-urgent-words"),
    ("on-call", "duty"),
    ("reports", "numbers"),
    ("routing/preview", "routing/rehearse"),
    ("time-off", "absences"),
    ("time-off/{id}", "absences/{id}"),
    ("webhook-deliveries", "outgoing"),
    ("webhook-deliveries/{id}/retry", "outgoing/{id}/again"),
    ("webhooks", "hooks"),
    ("webhooks/{id}", "hooks/{id}"),
    ("webhooks/{id}/secret", "hooks/{id}/secret"),
    ("webhooks/{id}/test", "hooks/{id}/test"),
];

#[derive(Clone)]
pub struct Endpoint {
    /// GET also serves HEAD.
    pub method: Method,
    /// The path, with its parameters in braces.
    pub path: String,
    pub access: Access,
    handler: fn() -> Route,
}

pub fn endpoints() -> Vec<Endpoint> {
    let api = api();
    let aliased = |endpoint: &Endpoint| Some(Endpoint { path: alias(&endpoint.path)?, ..endpoint.clone() });
    let aliases = api.iter().filter_map(aliased).collect();
    [api, aliases, pages()].concat()
}

pub(crate) fn alias(path: &str) -> Option<String> {
    let path = path.strip_prefix("/api/v1/")?;
    ALIASES.iter().find(|(current, _)| *current == path).map(|(_, alias)| format!("/api/v1/{alias}"))
}

/// Builds the API's routes and their OpenAPI operations. Method and path are declared on each handler.
macro_rules! api {
    ($($access:ident: $($module:ident)::+),+ $(,)?) => {
        deskbell_http::documented_routes!($($($module)::+),+);

        fn api() -> Vec<Endpoint> {
            let endpoint = |(access, route): (Access, DocumentedRoute)| {
                Endpoint { method: route.method, path: route.path, access, handler: route.handler }
            };
            [$($access),+].into_iter().zip(Operations::routes()).map(endpoint).collect()
        }
    };
}

#[rustfmt::skip]
api! {
    // Authentication and users.
    Anyone:        setup::show_setup,
    Anyone:        setup::finish_setup,
    Anyone:        session::log_in,
    UserSession:  session::log_out,
    Anyone:        session::log_in_with_passkey,
    Anyone:        session::begin_passkey_login,
    Anyone:        password_resets::request,
    Anyone:        password_resets::finish,
    UserSession:  session::confirm_session,
    User:          session::show_me,
    UserSession:  me::edit_me,
    User:          session::set_availability,
    UserSession:  session::change_password,
    UserSession:  me::list_sessions,
    UserSession:  me::log_out_everywhere,
    UserSession:  me::end_session,
    UserSession:  me::begin_totp,
    UserSession:  me::disable_totp,
    UserSession:  me::confirm_totp,
    UserSession:  me::list_passkeys,
    UserSession:  me::add_passkey,
    UserSession:  me::begin_passkey,
    UserSession:  me::remove_passkey,
    UserSession:  push::show,
    UserSession:  push::edit_preferences,
    UserSession:  push::save_device,
    UserSession:  push::save_native_device,
    UserSession:  push::remove_device,
    UserSession:  push::send_test,
    UserSession:  push::record_shown,
    User:          team::list_users,
    AdminSession: team::add_user,
    AdminSession: team::edit_user,
    AdminSession: team::reset_password,
    AdminSession: team::review_user_access,
    AdminSession: invitations::list,
    AdminSession: invitations::invite,
    Anyone:        invitations::show,
    Anyone:        invitations::accept,
    AdminSession: invitations::revoke,
    // Notifications.
    User:          notifications::show_settings,
    Admin:         notifications::save_settings,
    Admin:         notifications::patch_settings,
    User:          notifications::show_default_urgent_keywords,
    User:          notifications::list_recipients,
    Admin:         notifications::add_recipient,
    Admin:         notifications::reorder_recipients,
    Admin:         notifications::parse_phone,
    Admin:         notifications::edit_recipient,
    Admin:         notifications::remove_recipient,
    Admin:         routing::place_test_call,
    User:          routing::show,
    Admin:         routing::save,
    User:          routing::preview,
    User:          routing::show_on_call,
    User:          routing::add_time_off,
    User:          routing::remove_time_off,
    User:          routing::transfer_chat,
    User:          notifications::preview_text,
    User:          notifications::show_usage,
    Admin:         notifications::send_test,
    Admin:         notifications::show_test_result,
    User:          notifications::list_deliveries,
    User:          notifications::acknowledge_delivery,
    // Conversations.
    User:          conversations::list,
    User:          conversations::send_new_text,
    User:          conversations::preview_new_text,
    User:          conversations::count,
    User:          conversations::count_waiting,
    User:          conversations::show,
    Admin:         conversations::delete,
    User:          conversations::list_same_customer,
    User:          conversations::list_messages,
    User:          conversations::reply,
    User:          conversations::upload_file,
    Admin:         conversations::remove_file,
    User:          conversations::remove_message,
    User:          conversations::send_offline_replies,
    User:          conversations::stop_texting,
    User:          conversations::record_consent,
    User:          conversations::log_call,
    User:          conversations::edit_contact,
    User:          conversations::claim,
    User:          conversations::assign,
    User:          conversations::mark_no_reply_needed,
    User:          conversations::mark_urgent,
    User:          conversations::mark_not_urgent,
    User:          conversations::pass,
    User:          conversations::close,
    User:          conversations::reopen,
    User:          conversations::block,
    User:          conversations::show_timeline,
    User:          conversations::list_notes,
    User:          conversations::add_note,
    User:          conversations::revoke_links,
    User:          conversations::email_transcript,
    User:          follow_ups::list,
    User:          follow_ups::set,
    User:          follow_ups::remove,
    User:          blocked_numbers::list,
    User:          blocked_numbers::block,
    User:          blocked_numbers::unblock,
    User:          quick_replies::list,
    Admin:         quick_replies::save,
    User:          auto_replies::show,
    Admin:         auto_replies::save,
    UserSession:  live_events,
    // Reports and integrations.
    User:          reports,
    Admin:         export::chats,
    Admin:         export::messages,
    Admin:         export::all_data,
    User:          integrations::show_post_chat,
    AdminSession: integrations::save_post_chat,
    AdminSession: integrations::show_identity_secret,
    AdminSession: integrations::rotate_identity_secret,
    AdminSession: integrations::delete_identity_secret,
    AdminSession: integrations::show_contact_forms,
    AdminSession: integrations::create_form_url,
    AdminSession: integrations::delete_form_url,
    AdminSession: integrations::list_form_fields,
    AdminSession: integrations::set_form_field_role,
    AdminSession: webhooks::list,
    AdminSession: webhooks::add,
    AdminSession: webhooks::edit,
    AdminSession: webhooks::remove,
    AdminSession: webhooks::rotate_secret,
    Admin:         webhooks::send_test,
    Admin:         webhooks::list_jobs,
    Admin:         webhooks::resend,
    AdminSession: api_tokens::list,
    AdminSession: api_tokens::add,
    AdminSession: api_tokens::remove,
    // Widget settings and operations.
    User:          widget_settings::show,
    Admin:         widget_settings::save,
    User:          widget_settings::list_installations,
    User:          widget_settings::show_snippet,
    Admin:         operations::list_audit,
    User:          operations::show_health,
    Admin:         operations::run_doctor,
    Admin:         operations::check_texting,
    AdminSession: operations::show_heartbeat,
    AdminSession: operations::save_heartbeat,
    AdminSession: connections::show,
    AdminSession: connections::list_numbers,
    AdminSession: connections::check_registration,
    AdminSession: connections::connect_twilio,
    AdminSession: connections::disconnect_twilio,
    AdminSession: connections::fix_webhooks,
    AdminSession: connections::revert_twilio,
    AdminSession: connections::release_number,
    AdminSession: connections::connect_email,
    AdminSession: connections::disconnect_email,
    Admin:         operations::list_dead_letters,
    Admin:         operations::dismiss_dead_letter,
    Admin:         operations::replay_dead_letter,
}

/// The link pages and the panel.
#[rustfmt::skip]
fn pages() -> Vec<Endpoint> {
    vec![
        page_route(Method::GET,    "/assets/page.css",                          Anyone, || web::to(link_pages::assets::stylesheet)),
        page_route(Method::GET,    "/assets/page.js",                           Anyone, || web::to(link_pages::assets::chat_script)),
        page_route(Method::GET,    "/assets/chats.js",                          Anyone, || web::to(link_pages::assets::list_script)),
        page_route(Method::GET,    "/assets/{folder}/{module}",                 Anyone, || web::to(link_pages::assets::module)),
        page_route(Method::GET,    "/r/chat",                                   Link,   || web::to(link_pages::list_chats::handle)),
        page_route(Method::GET,    "/r/chat/{id}",                              Link,   || web::to(link_pages::show_chat::handle)),
        page_route(Method::GET,    "/r/chat/{id}/live",                         Link,   || web::to(link_pages::live_events::handle)),
        page_route(Method::POST,   "/r/chat/{id}/reply",                        Link,   || web::to(link_pages::reply::handle)),
        page_route(Method::POST,   "/r/chat/{id}/files",                        Link,   || web::to(link_pages::send_files::handle)),
        page_route(Method::PUT,    "/r/chat/{id}/files/{file_id}",              Link,   || web::to(conversations::upload_file::handle)),
        page_route(Method::POST,   "/r/chat/{id}/take",                         Link,   || web::to(link_pages::chat_actions::claim)),
        page_route(Method::POST,   "/r/chat/{id}/send-now",                     Link,   || web::to(link_pages::chat_actions::send_now)),
        page_route(Method::POST,   "/r/chat/{id}/stop-texting",                 Link,   || web::to(link_pages::chat_actions::stop_texting)),
        page_route(Method::POST,   "/r/chat/{id}/calls",                        Link,   || web::to(link_pages::chat_actions::log_call)),
        page_route(Method::POST,   "/r/chat/{id}/end-wait",                     Link,   || web::to(link_pages::chat_actions::mark_no_reply_needed)),
        page_route(Method::POST,   "/r/chat/{id}/mark-urgent",                  Link,   || web::to(link_pages::chat_actions::mark_urgent)),
        page_route(Method::POST,   "/r/chat/{id}/not-urgent",                   Link,   || web::to(link_pages::chat_actions::mark_not_urgent)),
        page_route(Method::POST,   "/r/chat/{id}/pass",                         Link,   || web::to(link_pages::chat_actions::pass)),
        page_route(Method::POST,   "/r/chat/{id}/close",                        Link,   || web::to(link_pages::chat_actions::close)),
        page_route(Method::POST,   "/r/chat/{id}/block",                        Link,   || web::to(link_pages::chat_actions::block)),
        page_route(Method::POST,   "/r/chat/{id}/reopen",                       Link,   || web::to(link_pages::chat_actions::reopen)),
        page_route(Method::GET,    "/r/{token}",                                Anyone, || web::to(link_pages::show_landing_page::handle)),
        page_route(Method::POST,   "/r/{token}",                                Anyone, || web::to(link_pages::redeem_link::handle)),
        page_route(Method::POST,   "/r/{token}/renew",                          Anyone, || web::to(link_pages::renew_link::handle)),
        page_route(Method::GET,    "/",                                         Anyone, || web::to(admin_panel::home)),
        page_route(Method::GET,    "/assets/{file}",                            Anyone, || web::to(admin_panel::asset)),
        page_route(Method::GET,    CATCH_ALL,                             Anyone, || web::to(admin_panel::fallback)),
    ]
}

fn page_route(method: Method, path: &str, access: Access, handler: fn() -> Route) -> Endpoint {
    Endpoint { method, path: path.to_owned(), access, handler }
}

/// Registers one resource per path, with an access check on every route.
pub(crate) fn configure(config: &mut ServiceConfig) {
    let endpoints = endpoints();
    for group in endpoints.chunk_by(|one, next| one.path == next.path) {
        let mut resource = web::resource(group[0].path.as_str());
        if group[0].path == CATCH_ALL {
            resource = resource.guard(get_or_head());
        }
        config.service(group.iter().fold(resource, |resource, endpoint| resource.route(endpoint.gated())));
    }
}

impl Endpoint {
    fn gated(&self) -> Route {
        let access = self.access;
        let route = if self.method == Method::GET {
            (self.handler)().guard(get_or_head())
        } else {
            (self.handler)().method(self.method.clone())
        };
        route.wrap(from_fn(move |request, next| require_access(access, request, next)))
    }
}

/// Rejects with a JSON problem under `/api/`, and with an HTML page elsewhere.
async fn require_access(
    access: Access,
    request: ServiceRequest,
    next: Next<BoxBody>,
) -> Result<ServiceResponse, Error> {
    match authorize(access, &request).await {
        Ok(()) => next.call(request).await,
        Err(problem) if request.path().starts_with("/api/") => Ok(request.error_response(problem)),
        Err(problem) => {
            let page = link_pages::problem_page(&problem);
            Ok(request.into_response(page))
        }
    }
}
