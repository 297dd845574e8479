//! Every route with its access level, except for the probes that all services have.

use actix_web::Route;
use actix_web::http::Method;
use actix_web::middleware::from_fn;
use actix_web::web::{self, ServiceConfig};
use deskbell_http::{DocumentedRoute, get_or_head};

use crate::access::{Access, gate};
use crate::endpoints::{
    alerts, auto_answers, blocked_numbers, connections, conversations, export, follow, follow_ups, hooks,
    invitations, me, notifications, numbers, operations, people, quick_replies, routing, session, setup,
    site, tokens,
};
use crate::{link_pages, panel};

use Access::{Admin, AdminInPerson, Anyone, Link, User, UserInPerson};

/// The catch-all route, for paths that no other route matches. GET and HEAD only.
const EVERYTHING_ELSE: &str = "/{place:.*}";

pub struct Endpoint {
    /// GET also serves HEAD.
    pub method: Method,
    /// The path, with its parameters in braces.
    pub path: String,
    pub access: Access,
    handler: fn() -> Route,
}

pub fn endpoints() -> Vec<Endpoint> {
    let mut table = api();
    table.extend(pages());
    table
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
    UserInPerson:  session::log_out,
    Anyone:        session::log_in_with_passkey,
    Anyone:        session::begin_passkey_login,
    UserInPerson:  session::confirm_session,
    User:          session::show_me,
    UserInPerson:  me::edit_me,
    User:          session::set_availability,
    UserInPerson:  session::change_password,
    UserInPerson:  me::list_sessions,
    UserInPerson:  me::log_out_everywhere,
    UserInPerson:  me::end_session,
    UserInPerson:  me::begin_totp,
    UserInPerson:  me::end_totp,
    UserInPerson:  me::confirm_totp,
    UserInPerson:  me::list_passkeys,
    UserInPerson:  me::add_passkey,
    UserInPerson:  me::begin_passkey,
    UserInPerson:  me::remove_passkey,
    UserInPerson:  alerts::show,
    UserInPerson:  alerts::edit,
    UserInPerson:  alerts::save_device,
    UserInPerson:  alerts::remove_device,
    UserInPerson:  alerts::test,
    UserInPerson:  alerts::note_shown,
    User:          people::list_users,
    AdminInPerson: people::add_user,
    AdminInPerson: people::edit_user,
    AdminInPerson: people::reset_user,
    AdminInPerson: people::show_access,
    AdminInPerson: invitations::list,
    AdminInPerson: invitations::invite,
    Anyone:        invitations::show,
    Anyone:        invitations::accept,
    AdminInPerson: invitations::withdraw,
    // Notifications.
    User:          notifications::show_settings,
    Admin:         notifications::save_settings,
    User:          notifications::show_default_urgent_words,
    User:          notifications::list_recipients,
    Admin:         notifications::add_recipient,
    Admin:         notifications::order_recipients,
    Admin:         notifications::parse_phone,
    Admin:         notifications::edit_recipient,
    Admin:         notifications::remove_recipient,
    Admin:         routing::test_call,
    User:          routing::show,
    Admin:         routing::save,
    User:          routing::rehearse,
    User:          routing::show_duty,
    User:          routing::add_absence,
    User:          routing::remove_absence,
    User:          routing::pass_on,
    User:          notifications::preview,
    User:          notifications::show_spend,
    Admin:         notifications::send_test,
    Admin:         notifications::show_test,
    User:          notifications::list_deliveries,
    User:          notifications::acknowledge_delivery,
    // Conversations.
    User:          conversations::list,
    User:          conversations::count,
    User:          conversations::show,
    Admin:         conversations::delete,
    User:          conversations::list_same_customer,
    User:          conversations::list_messages,
    User:          conversations::reply,
    User:          conversations::put_file,
    Admin:         conversations::remove_file,
    User:          conversations::send_now,
    User:          conversations::edit_contact,
    User:          conversations::claim,
    User:          conversations::assign,
    User:          conversations::end_wait,
    User:          conversations::close,
    User:          conversations::reopen,
    User:          conversations::block,
    User:          conversations::show_timeline,
    User:          conversations::list_notes,
    User:          conversations::add_note,
    User:          conversations::revoke_links,
    User:          conversations::mail_transcript,
    User:          follow_ups::list,
    User:          follow_ups::set,
    User:          follow_ups::remove,
    User:          blocked_numbers::list,
    User:          blocked_numbers::block,
    User:          blocked_numbers::unblock,
    User:          quick_replies::show,
    Admin:         quick_replies::save,
    User:          auto_answers::show,
    Admin:         auto_answers::save,
    UserInPerson:  follow,
    // Reports and integrations.
    User:          numbers,
    Admin:         export::chats,
    Admin:         export::messages,
    Admin:         export::everything,
    User:          connections::show,
    AdminInPerson: connections::save,
    AdminInPerson: connections::show_identity,
    AdminInPerson: connections::renew_identity,
    AdminInPerson: connections::end_identity,
    AdminInPerson: hooks::list,
    AdminInPerson: hooks::add,
    AdminInPerson: hooks::edit,
    AdminInPerson: hooks::remove,
    AdminInPerson: hooks::renew_secret,
    Admin:         hooks::test,
    Admin:         hooks::list_outgoing,
    Admin:         hooks::send_again,
    AdminInPerson: tokens::list,
    AdminInPerson: tokens::add,
    AdminInPerson: tokens::remove,
    // Widget settings and operations.
    User:          site::show_site,
    Admin:         site::save_site,
    User:          site::list_installations,
    User:          site::show_snippet,
    Admin:         operations::list_audit,
    User:          operations::show_health,
    Admin:         operations::run_doctor,
    Admin:         operations::list_dead_letters,
    Admin:         operations::dismiss_dead_letter,
    Admin:         operations::replay_dead_letter,
}

/// The link pages and the panel.
#[rustfmt::skip]
fn pages() -> Vec<Endpoint> {
    vec![
        line(Method::GET,    "/assets/page.css",                          Anyone, || web::to(link_pages::assets::stylesheet)),
        line(Method::GET,    "/assets/page.js",                           Anyone, || web::to(link_pages::assets::chat_script)),
        line(Method::GET,    "/assets/chats.js",                          Anyone, || web::to(link_pages::assets::list_script)),
        line(Method::GET,    "/assets/{folder}/{module}",                 Anyone, || web::to(link_pages::assets::module)),
        line(Method::GET,    "/r/chat",                                   Link,   || web::to(link_pages::list_chats::handle)),
        line(Method::GET,    "/r/chat/{id}",                              Link,   || web::to(link_pages::show_chat::handle)),
        line(Method::GET,    "/r/chat/{id}/live",                         Link,   || web::to(link_pages::follow::handle)),
        line(Method::POST,   "/r/chat/{id}/reply",                        Link,   || web::to(link_pages::reply::handle)),
        line(Method::POST,   "/r/chat/{id}/files",                        Link,   || web::to(link_pages::send_files::handle)),
        line(Method::PUT,    "/r/chat/{id}/files/{file_id}",              Link,   || web::to(conversations::put_file::handle)),
        line(Method::POST,   "/r/chat/{id}/take",                         Link,   || web::to(link_pages::change::take)),
        line(Method::POST,   "/r/chat/{id}/send-now",                     Link,   || web::to(link_pages::change::send_now)),
        line(Method::POST,   "/r/chat/{id}/end-wait",                     Link,   || web::to(link_pages::change::end_wait)),
        line(Method::POST,   "/r/chat/{id}/close",                        Link,   || web::to(link_pages::change::close)),
        line(Method::POST,   "/r/chat/{id}/block",                        Link,   || web::to(link_pages::change::block)),
        line(Method::POST,   "/r/chat/{id}/reopen",                       Link,   || web::to(link_pages::change::reopen)),
        line(Method::GET,    "/r/{token}",                                Anyone, || web::to(link_pages::show_link::handle)),
        line(Method::POST,   "/r/{token}",                                Anyone, || web::to(link_pages::open_link::handle)),
        line(Method::POST,   "/r/{token}/renew",                          Anyone, || web::to(link_pages::renew_link::handle)),
        line(Method::GET,    "/",                                         Anyone, || web::to(panel::home)),
        line(Method::GET,    "/assets/{file}",                            Anyone, || web::to(panel::asset)),
        line(Method::GET,    EVERYTHING_ELSE,                             Anyone, || web::to(panel::place)),
    ]
}

fn line(method: Method, path: &str, access: Access, handler: fn() -> Route) -> Endpoint {
    Endpoint { method, path: path.to_owned(), access, handler }
}

/// Registers one resource per path, with an access check on every route.
pub(crate) fn configure(config: &mut ServiceConfig) {
    let endpoints = endpoints();
    for of_path in endpoints.chunk_by(|one, next| one.path == next.path) {
        let mut resource = web::resource(of_path[0].path.as_str());
        if of_path[0].path == EVERYTHING_ELSE {
            resource = resource.guard(get_or_head());
        }
        config.service(of_path.iter().fold(resource, |resource, endpoint| resource.route(endpoint.gated())));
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
        route.wrap(from_fn(move |request, next| gate(access, request, next)))
    }
}
