//! Every route with its access level, except for the probes that all services have.

use Access::{Admin, AdminSession, Anyone, Link, User, UserSession};
use actix_web::body::BoxBody;
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::guard::fn_guard;
use actix_web::http::Method;
use actix_web::middleware::{Compress, Next, from_fn};
use actix_web::web::{self, ServiceConfig};
use actix_web::{Error, Resource, Route};
use deskbell_http::{DocumentedRoute, conditional_get, get_or_head};
use indexmap::IndexMap;

use crate::access::{Access, authorize};
use crate::endpoints::{
    api_tokens, auto_replies, blocked_numbers, connections, conversations, export, follow_ups, integrations,
    invitations, live_events, me, notifications, operations, password_resets, push, quick_replies, reports,
    routing, session, setup, team, webhooks, widget_settings,
};
use crate::{admin_panel, link_pages};

/// The catch-all route, for paths that no other route matches. GET and HEAD only.
const CATCH_ALL: &str = "/{place:.*}";
/// The schedule is large, and starts at the current time, so polls for it are never a 304. Other responses aren't
/// compressed, because their size could reveal a token or a signed URL.
const COMPRESSED_PATH: &str = "/api/v1/on-call";

#[derive(Clone)]
pub struct Endpoint {
    /// GET also serves HEAD.
    pub method: Method,
    /// The path, with its parameters in braces.
    pub path: String,
    pub access: Access,
    handler: fn() -> Route,
}

/// A group of endpoints in the API reference.
pub(crate) struct Section {
    /// Generated clients name their classes after it.
    pub(crate) tag: &'static str,
    pub(crate) heading: &'static str,
    pub(crate) endpoints: Vec<Endpoint>,
}

/// In matching order.
pub fn endpoints() -> Vec<Endpoint> {
    let mut api: Vec<_> = sections().into_iter().flat_map(|section| section.endpoints).collect();
    // Otherwise, `conversations/{id}` would match `conversations/counts`.
    api.sort_by_key(|endpoint| endpoint.path.contains('{'));
    [api, pages()].concat()
}

/// Builds the API's routes and their OpenAPI operations, in the order that the reference shows them. Method and path
/// are declared on each handler.
macro_rules! api {
    ($($tag:ident, $heading:literal { $($access:ident: $($module:ident)::+,)+ })+) => {
        deskbell_http::documented_routes!($($($($module)::+),+),+);

        pub(crate) fn sections() -> Vec<Section> {
            let mut routes = Operations::routes().into_iter();
            let mut next_endpoint = |access| {
                let route: DocumentedRoute = routes.next().expect("each line of the table has a route");
                Endpoint { method: route.method, path: route.path, access, handler: route.handler }
            };
            vec![$(
                Section { tag: stringify!($tag), heading: $heading, endpoints: vec![$(next_endpoint($access)),+] }
            ),+]
        }
    };
}

#[rustfmt::skip]
api! {
    recipients, "Recipients" {
        User:         notifications::list_recipients,
        Admin:        notifications::add_recipient,
        User:         notifications::show_recipient,
        Admin:        notifications::edit_recipient,
        Admin:        notifications::remove_recipient,
        User:         notifications::preview_recipient_removal,
        Admin:        notifications::reorder_recipients,
        Admin:        notifications::parse_phone,
        Admin:        routing::place_test_call,
    }
    notifications, "Notification settings" {
        User:         notifications::show_settings,
        Admin:        notifications::patch_settings,
        Admin:        notifications::save_settings,
        Admin:        notifications::send_test,
        Admin:        notifications::show_test_result,
        User:         notifications::preview_text,
        User:         notifications::show_default_urgent_keywords,
    }
    conversations, "Chats" {
        User:         conversations::list,
        User:         conversations::send_new_text,
        User:         conversations::show,
        Admin:        conversations::delete,
        User:         conversations::list_messages,
        User:         conversations::reply,
        User:         conversations::claim,
        User:         conversations::assign,
        User:         routing::transfer_chat,
        User:         conversations::edit_job_details,
        User:         conversations::set_outcome,
        User:         conversations::close,
        User:         conversations::reopen,
        User:         conversations::mark_no_reply_needed,
        User:         conversations::mark_urgent,
        User:         conversations::mark_not_urgent,
        User:         conversations::pass,
        User:         conversations::list_notes,
        User:         conversations::add_note,
        User:         conversations::remove_note,
        User:         conversations::show_timeline,
        User:         conversations::upload_file,
        Admin:        conversations::remove_file,
        User:         conversations::remove_message,
        User:         conversations::preview_removal,
        User:         conversations::revoke_links,
        User:         conversations::count,
        User:         conversations::count_waiting,
        User:         follow_ups::list,
        User:         follow_ups::set,
        User:         follow_ups::remove,
    }
    customers, "Customers" {
        User:         conversations::edit_contact,
        User:         conversations::list_same_customer,
        User:         conversations::preview_new_text,
        User:         conversations::record_consent,
        User:         conversations::stop_texting,
        User:         conversations::send_offline_replies,
        User:         conversations::log_call,
        User:         conversations::email_transcript,
        User:         conversations::show_review_request,
        User:         conversations::block,
        User:         blocked_numbers::list,
        User:         blocked_numbers::block,
        User:         blocked_numbers::unblock,
    }
    deliveries, "Delivery log and usage" {
        User:         notifications::list_deliveries,
        User:         notifications::acknowledge_delivery,
        User:         notifications::show_usage,
    }
    routing, "Routing and time off" {
        User:         routing::show,
        Admin:        routing::save,
        User:         routing::preview,
        User:         routing::show_on_call,
        User:         routing::add_time_off,
        User:         routing::remove_time_off,
    }
    replies, "Quick replies and auto-replies" {
        User:         quick_replies::list,
        Admin:        quick_replies::save,
        User:         auto_replies::show,
        Admin:        auto_replies::save,
    }
    widget, "Chat widget" {
        User:         widget_settings::show,
        Admin:        widget_settings::patch,
        Admin:        widget_settings::save,
        User:         widget_settings::show_snippet,
        User:         widget_settings::list_installations,
        User:         integrations::show_post_chat,
    }
    reports, "Reports and exports" {
        User:         reports,
        Admin:        export::chats,
        Admin:        export::messages,
        Admin:        export::all_data,
    }
    team, "Team" {
        User:         session::show_me,
        User:         session::set_availability,
        User:         team::list_users,
    }
    webhook_deliveries, "Webhook deliveries" {
        Admin:        webhooks::list_jobs,
        Admin:        webhooks::resend,
        Admin:        webhooks::send_test,
    }
    health, "Health and audit log" {
        User:         operations::show_health,
        Admin:        operations::run_doctor,
        Admin:        operations::check_texting,
        Admin:        operations::list_dead_letters,
        Admin:        operations::replay_dead_letter,
        Admin:        operations::dismiss_dead_letter,
        Admin:        operations::list_audit,
    }

    // The rest are for the admin panel. API tokens can't call them.
    login, "Login and setup" {
        Anyone:       session::log_in,
        UserSession:  session::log_out,
        UserSession:  session::confirm_session,
        Anyone:       session::begin_passkey_login,
        Anyone:       session::log_in_with_passkey,
        Anyone:       password_resets::request,
        Anyone:       password_resets::finish,
        Anyone:       invitations::show,
        Anyone:       invitations::accept,
        Anyone:       setup::show_setup,
        Anyone:       setup::finish_setup,
    }
    account, "My account" {
        UserSession:  me::edit_me,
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
    }
    push, "Push notifications and live updates" {
        UserSession:  push::show,
        UserSession:  push::edit_preferences,
        UserSession:  push::save_device,
        UserSession:  push::save_native_device,
        UserSession:  push::remove_device,
        UserSession:  push::send_test,
        UserSession:  push::record_shown,
        UserSession:  live_events,
    }
    users, "Users and invitations" {
        AdminSession: team::add_user,
        AdminSession: team::edit_user,
        AdminSession: team::reset_password,
        AdminSession: team::review_user_access,
        AdminSession: invitations::list,
        AdminSession: invitations::invite,
        AdminSession: invitations::revoke,
    }
    integrations, "Integrations" {
        AdminSession: api_tokens::list,
        AdminSession: api_tokens::add,
        AdminSession: api_tokens::remove,
        AdminSession: webhooks::list,
        AdminSession: webhooks::add,
        AdminSession: webhooks::edit,
        AdminSession: webhooks::remove,
        AdminSession: webhooks::rotate_secret,
        AdminSession: integrations::show_contact_forms,
        AdminSession: integrations::create_form_url,
        AdminSession: integrations::delete_form_url,
        AdminSession: integrations::list_form_fields,
        AdminSession: integrations::set_form_field_role,
        AdminSession: integrations::show_identity_secret,
        AdminSession: integrations::rotate_identity_secret,
        AdminSession: integrations::delete_identity_secret,
        AdminSession: integrations::save_post_chat,
        AdminSession: operations::show_heartbeat,
        AdminSession: operations::save_heartbeat,
    }
    connections, "Twilio and email" {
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
    }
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
        page_route(Method::POST,   "/r/chat/{id}/notes",                        Link,   || web::to(link_pages::add_note::handle)),
        page_route(Method::POST,   "/r/chat/{id}/outcome",                      Link,   || web::to(link_pages::chat_actions::set_outcome)),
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
    let mut routes_by_path: IndexMap<String, Vec<Route>> = IndexMap::new();
    for endpoint in endpoints() {
        let route = endpoint.gated();
        routes_by_path.entry(endpoint.path).or_default().push(route);
    }

    for (path, routes) in routes_by_path {
        let mut resource = web::resource(path.as_str());
        if path == CATCH_ALL {
            // With a method guard, the router would answer a POST to any unknown path with 405 instead of 404.
            let is_read = fn_guard(|request| matches!(request.head().method, Method::GET | Method::HEAD));
            resource = resource.guard(is_read);
        }
        config.service(routes.into_iter().fold(resource, Resource::route));
    }
}

impl Endpoint {
    fn gated(&self) -> Route {
        let access = self.access;
        let route = (self.handler)();
        let route = match self.method {
            Method::GET if self.path == COMPRESSED_PATH => {
                route.guard(get_or_head()).wrap(Compress::default())
            }
            Method::GET if self.path.starts_with("/api/") => {
                route.guard(get_or_head()).wrap(from_fn(conditional_get))
            }
            Method::GET => route.guard(get_or_head()),
            _ => route.method(self.method.clone()),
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
            let page = link_pages::refusal_page(request.path(), &problem);
            Ok(request.into_response(page))
        }
    }
}
