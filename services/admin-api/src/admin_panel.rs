//! Serves the panel, which is embedded in the binary, with its cache and security headers.
//!
//! The panel routes on the client, so any unmatched path returns its page. Clients that do not ask for HTML get
//! a 404.

use actix_web::http::header::{self, HeaderValue};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse, ResponseError as _};
use deskbell_http::{Problem, WebFile, WebFiles};

use crate::link_pages::{self, accepts_html};
use crate::state::AppState;

static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));

const INDEX_PATH: &str = "/index.html";
/// For files with a content hash in their name.
const CACHE_IMMUTABLE: &str = "public, max-age=31536000, immutable";
/// The page, the service worker and the manifest refer to the current files, so they are always revalidated.
const CACHE_REVALIDATE: &str = "no-cache";

/// Allows only the panel's own files and API, and no conversion of text to markup or script. The one Trusted
/// Types policy is for registering the service worker.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; \
                      connect-src 'self'; font-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
                      form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'; \
                      trusted-types deskbell";
const WORKER_PATH: &str = "/sw.js";
/// A service worker, including its `fetch` calls and notification icons, follows the policy served with its
/// script.
const WORKER_POLICY: &str = "default-src 'none'; connect-src 'self'; img-src 'self'; frame-ancestors 'none'";
const MANUAL_POLICY: &str = "default-src 'none'; style-src 'self'; img-src 'self'; frame-ancestors 'none'";
/// `no-referrer` would hide the `Origin` that the CSRF check needs.
const REFERRER_POLICY: &str = "same-origin";

/// Unknown paths under these prefixes are 404s, not panel routes.
const RESERVED_PREFIXES: [&str; 2] = ["/api", "/assets"];

pub(crate) async fn home(state: Data<AppState>, request: HttpRequest) -> HttpResponse {
    page(&state, &request)
}

pub(crate) async fn asset(request: HttpRequest) -> HttpResponse {
    FILES.respond(&request, request.path(), CACHE_IMMUTABLE)
}

/// Any other GET: a top-level file such as the service worker, or a panel route.
pub(crate) async fn fallback(state: Data<AppState>, request: HttpRequest) -> HttpResponse {
    let path = request.path();
    if path == INDEX_PATH {
        return page(&state, &request);
    }

    if let Some(file) = FILES.find(path) {
        let mut response = file.respond(&request, CACHE_REVALIDATE);
        if let Some(policy) = file_policy(path) {
            response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(policy));
        }
        return response;
    }

    if is_under(path, "/r") {
        return link_pages::not_found_page();
    }
    if RESERVED_PREFIXES.iter().any(|root| is_under(path, root)) || !accepts_html(&request) {
        return Problem::not_found("no resource exists at this URL").error_response();
    }

    page(&state, &request)
}

fn file_policy(path: &str) -> Option<&'static str> {
    if path == WORKER_PATH { Some(WORKER_POLICY) } else { is_under(path, "/manual").then_some(MANUAL_POLICY) }
}

pub(crate) fn warn_unless_built() {
    if !FILES.is_built {
        tracing::warn!("built without the admin panel; run `make web`, then rebuild and restart");
    }
}

fn page(state: &AppState, request: &HttpRequest) -> HttpResponse {
    let page: &WebFile = FILES.find(INDEX_PATH).expect("the build embeds the admin panel or its placeholder");
    let mut response = page.respond(request, CACHE_REVALIDATE);
    let headers = response.headers_mut();
    let policy = HeaderValue::try_from(format!("{POLICY}; {}", state.site.media_csp()));
    headers.insert(header::CONTENT_SECURITY_POLICY, policy.expect("an origin is plain ASCII"));
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static(REFERRER_POLICY));
    response
}

fn is_under(path: &str, root: &str) -> bool {
    path.strip_prefix(root).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
