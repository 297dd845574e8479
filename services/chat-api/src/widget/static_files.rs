//! Static files embedded in the binary: the widget, its pages, and the React component.

use actix_web::http::header::{self, HeaderName, HeaderValue};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_http::{WebFile, WebFiles};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{DemoPage, Reachability};

pub(crate) static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));

const HASHED_CACHE_POLICY: &str = "public, max-age=31536000, immutable";
/// For URLs whose content changes with a release.
const UNVERSIONED_CACHE_POLICY: &str = "no-cache";
const PAGE_CACHE_POLICY: &str = "no-cache";
const DEMO_INDEX: &str = "/demo/index.html";

pub(crate) const PAGE_CSP: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; media-src 'self' blob:; \
                           connect-src 'self' ws: wss:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; \
                           require-trusted-types-for 'script'";

const RESOURCE_POLICY: HeaderName = HeaderName::from_static("cross-origin-resource-policy");

/// `GET /deskbell-react.tgz`: the React component as an npm tarball.
pub(crate) async fn react_package(request: HttpRequest) -> HttpResponse {
    FILES.respond(&request, request.path(), UNVERSIONED_CACHE_POLICY)
}

/// `GET /widget/{file}`: the chunks that the loader imports.
pub(crate) async fn widget_chunk(request: HttpRequest) -> HttpResponse {
    let path = request.path();
    if FILES.find(path).is_none()
        && let Some(chunk) = current_chunk_path(&FILES, path)
    {
        return allow_cross_origin(FILES.respond(&request, chunk, UNVERSIONED_CACHE_POLICY));
    }
    allow_cross_origin(FILES.respond(&request, path, HASHED_CACHE_POLICY))
}

/// Pages opened before a release request old chunks. The new ones are compatible: the widget works with any
/// loader and translations.
fn current_chunk_path(files: &WebFiles, path: &str) -> Option<&'static str> {
    let wanted = chunk_name(path)?;
    files.files.iter().map(|file| file.path).find(|candidate| chunk_name(candidate) == Some(wanted))
}

/// A chunk's name without its hash.
fn chunk_name(path: &str) -> Option<&str> {
    let (name, _hash) = path.strip_circumfix("/widget/", ".js")?.rsplit_once('-')?;
    Some(name)
}

/// `GET /demo`, and the assets of `/demo` and `/chat`.
pub(crate) async fn page_asset(request: HttpRequest) -> HttpResponse {
    let path = if request.path() == "/demo" { DEMO_INDEX } else { request.path() };
    let mut response = FILES.respond(&request, path, PAGE_CACHE_POLICY);
    let policy = HeaderValue::from_static(PAGE_CSP);
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    response
}

/// `Auto` enables the demo only if the chat URL points to this machine.
pub(crate) fn is_demo_enabled(settings: &Settings) -> bool {
    match settings.chat_api.demo {
        DemoPage::Shown => true,
        DemoPage::Hidden => false,
        DemoPage::Auto => Reachability::from_url(&settings.public.chat_url) == Reachability::Loopback,
    }
}

/// Lets any website load the file; modules are fetched with CORS.
pub(crate) fn allow_cross_origin(mut response: HttpResponse) -> HttpResponse {
    let headers = response.headers_mut();
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    headers.insert(RESOURCE_POLICY, HeaderValue::from_static("cross-origin"));
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stale_chunk_urls_resolve_to_current_release() {
        const fn file(path: &'static str) -> WebFile {
            WebFile { path, media_type: "text/javascript", tag: "", plain: b"", brotli: None, gzip: None }
        }
        static NEW: WebFiles = WebFiles {
            is_built: true,
            files: &[file("/widget.js"), file("/widget/words-de-2.js"), file("/widget/window-2.js")],
        };
        assert_eq!(current_chunk_path(&NEW, "/widget/window-1.js"), Some("/widget/window-2.js"));
        assert_eq!(current_chunk_path(&NEW, "/widget/words-de-1.js"), Some("/widget/words-de-2.js"));
        for other in ["/widget/words-fr-1.js", "/widget/window-1.css", "/widget.js"] {
            assert_eq!(current_chunk_path(&NEW, other), None, "{other}");
        }
    }
}
