//! The panel: a page, the files it loads, and the rules that browsers hold it to. All of it is part of the program.
//!
//! The page finds out by itself what it shows at which address, so every address that belongs to nothing else answers
//! with it; programs, which do not ask for a page, are told that there is nothing.

use actix_web::http::header::{self, Accept, Header as _, HeaderValue};
use actix_web::{HttpRequest, HttpResponse, ResponseError as _};
use deskbell_http::{Problem, WebFile, WebFiles};

use crate::pages;

static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));

const PAGE: &str = "/index.html";
/// A name that holds a hash of the content never means anything else.
const HASHED_CACHED: &str = "public, max-age=31536000, immutable";
/// The page, the service worker and the manifest name what is current, so they are asked for anew each time.
const NAMED_CACHED: &str = "no-cache";

/// What the panel may load and do: its own files, its own API, nothing of anybody else; and no text becomes markup or
/// script. The one policy that may make a script's address is for registering the service worker.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; \
                      connect-src 'self'; font-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
                      form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'; \
                      trusted-types deskbell";
const WORKER: &str = "/sw.js";
/// A service worker obeys the policy that its script came with, also in its own `fetch`.
const WORKER_POLICY: &str = "default-src 'none'; connect-src 'self'; frame-ancestors 'none'";
/// Our own forms and requests are told from strangers' by their origin, which `no-referrer` would hide.
const REFERRER_POLICY: &str = "same-origin";

/// What belongs to something else: a mistyped address there is a mistake and no place of the panel.
const RESERVED_PREFIXES: [&str; 2] = ["/api", "/assets"];

/// `GET /`: the panel.
pub(crate) async fn home(request: HttpRequest) -> HttpResponse {
    page(&request)
}

/// `GET /assets/…`: what the page loads.
pub(crate) async fn asset(request: HttpRequest) -> HttpResponse {
    FILES.answer(&request, request.path(), HASHED_CACHED)
}

/// Any other GET: a file beside the page, such as the service worker, or a place in the panel.
pub(crate) async fn place(request: HttpRequest) -> HttpResponse {
    let path = request.path();
    if path == PAGE {
        return page(&request);
    }
    if let Some(file) = FILES.find(path) {
        let mut response = file.answer(&request, NAMED_CACHED);
        if path == WORKER {
            let policy = HeaderValue::from_static(WORKER_POLICY);
            response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
        }
        return response;
    }
    if is_below(path, "/r") {
        return pages::unknown();
    }
    if RESERVED_PREFIXES.iter().any(|root| is_below(path, root)) || !wants_page(&request) {
        return Problem::not_found("there is nothing at this address").error_response();
    }
    page(&request)
}

/// Says once, where it cannot be overlooked, that this program has no panel.
pub(crate) fn warn_unless_built() {
    if !FILES.is_built {
        tracing::warn!(
            "this program was built without the panel: run `make web`, build it again and start it"
        );
    }
}

fn page(request: &HttpRequest) -> HttpResponse {
    let page: &WebFile = FILES.find(PAGE).expect("the build embeds a page, be it the placeholder");
    let mut response = page.answer(request, NAMED_CACHED);
    let headers = response.headers_mut();
    headers.insert(header::CONTENT_SECURITY_POLICY, HeaderValue::from_static(POLICY));
    headers.insert(header::REFERRER_POLICY, HeaderValue::from_static(REFERRER_POLICY));
    response
}

fn is_below(path: &str, root: &str) -> bool {
    path.strip_prefix(root).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Browsers name `text/html` when a person goes somewhere.
fn wants_page(request: &HttpRequest) -> bool {
    Accept::parse(request).is_ok_and(|accept| {
        accept.iter().any(|accepted| accepted.item.type_() == "text" && accepted.item.subtype() == "html")
    })
}
