//! The shared page layout, response headers and error pages.

use actix_web::http::{StatusCode, header};
use actix_web::{HttpResponse, ResponseError as _};
use deskbell_http::Problem;
use maud::{DOCTYPE, Html, html};

use super::assets::{BASE_STYLE, CHAT_STYLE, InlineStyle};
use crate::site_config::SiteConfig;

/// Appended to [`POLICY`] for live pages. Their scripts never turn text into markup.
const LIVE_POLICY: &str =
    "; script-src 'self'; connect-src 'self'; require-trusted-types-for 'script'; trusted-types 'none'";

const POLICY: &str = "default-src 'none'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

/// With `no-referrer`, browsers would send `Origin: null` with our own forms, which would fail the origin
/// check. `same-origin` still hides the URL from other sites.
const REFERRER_POLICY: &str = "same-origin";

pub(super) fn page(status: StatusCode, title: &str, content: &Html) -> HttpResponse {
    respond(status, POLICY, &BASE_STYLE, title, &html! { main.door { (content) } })
}

/// A page that submits its form once it's visible.
pub(super) fn self_submitting_page(title: &str, content: &Html) -> HttpResponse {
    let body = html! { main.door { (content) } script type="module" src="/assets/link-pages/open.js" {} };
    respond(StatusCode::OK, &format!("{POLICY}{LIVE_POLICY}"), &BASE_STYLE, title, &body)
}

pub(super) fn chat_page(site: &SiteConfig, status: StatusCode, title: &str, content: &Html) -> HttpResponse {
    let body = html! { main.chat { (content) } script src="/assets/page.js" defer {} };
    respond(status, &format!("{POLICY}{LIVE_POLICY}; {}", site.media_csp()), &CHAT_STYLE, title, &body)
}

pub(super) fn list_page(title: &str, content: &Html) -> HttpResponse {
    let body = html! { main { (content) } script src="/assets/chats.js" defer {} };
    respond(StatusCode::OK, &format!("{POLICY}{LIVE_POLICY}"), &CHAT_STYLE, title, &body)
}

fn document(style: &InlineStyle, title: &str, body: &Html) -> Html {
    html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                // Keeps the input and the last message in view while the keyboard is open.
                meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content";
                meta name="robots" content="noindex, nofollow, noarchive";
                title { (title) }
                style { (Html::from_already_escaped_const(style.css)) }
            }
            body { (body) }
        }
    }
}

fn respond(status: StatusCode, policy: &str, style: &InlineStyle, title: &str, body: &Html) -> HttpResponse {
    HttpResponse::build(status)
        .insert_header((header::CONTENT_TYPE, "text/html; charset=utf-8"))
        .insert_header((header::CONTENT_SECURITY_POLICY, format!("{policy}; style-src '{}'", style.hash)))
        .insert_header((header::REFERRER_POLICY, REFERRER_POLICY))
        .insert_header((header::CACHE_CONTROL, "no-store"))
        .body(document(style, title, body).into_string())
}

pub(super) fn see_other(path: &str) -> HttpResponse {
    HttpResponse::SeeOther().insert_header((header::LOCATION, path)).finish()
}

pub(super) fn error_page(status: StatusCode, title: &str, reason: &str, next_step: &str) -> HttpResponse {
    page(
        status,
        title,
        &html! {
            h1 { (title) }
            p { (reason) }
            p { (next_step) }
            p { a href="/" { "Open full inbox" } " (login required)" }
        },
    )
}

pub(super) fn problem_page(problem: &Problem) -> HttpResponse {
    let status = problem.status_code();
    let (title, reason, next_step) = match problem.code() {
        "unauthorized" => (
            "You don't have access to this chat",
            "Chat links only work in the browser that opened them, and only for a limited time.",
            "Tap the link in your most recent text, or log in.",
        ),
        "chat_deleted" => (
            "This chat was deleted",
            "Its messages are gone, and you can no longer reply to it.",
            "To open another chat, tap the link in its text.",
        ),
        "too_many_requests" => (
            "Too many requests",
            "We've received too many requests from your network.",
            "Wait a minute and try again.",
        ),
        "cross_site" => (
            "Request blocked",
            "For your security, we don't accept changes from other websites.",
            "Go back to the chat and try again. If this keeps happening, ask your server administrator to \
             check that PUBLIC_ADMIN_URL matches this site.",
        ),
        _ if status.is_server_error() => (
            "Something went wrong",
            "If you were sending a reply, it may not have gone through.",
            "Go back and try again in a moment.",
        ),
        _ => ("Invalid request", "We couldn't process your request.", "Go back and try again."),
    };

    let mut page = error_page(status, title, reason, next_step);
    if let Some(retry_after) = problem.error_response().headers().get(header::RETRY_AFTER) {
        page.headers_mut().insert(header::RETRY_AFTER, retry_after.clone());
    }

    if let Some(cause) = problem.cause() {
        tracing::error!(error = deskbell_runtime::exit::format_chain(cause), "failed to render link page");
    }
    page
}
