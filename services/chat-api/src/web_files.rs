//! Static files embedded in the binary: the widget, its pages, and the React component.

use actix_web::http::header::{self, HeaderName, HeaderValue};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_http::{WebFile, WebFiles};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{DemoPage, Reach};

pub(crate) static FILES: WebFiles = include!(concat!(env!("OUT_DIR"), "/web_files.rs"));

const HASHED_CACHED: &str = "public, max-age=31536000, immutable";
/// For URLs whose content changes with a release.
const STAND_IN_CACHED: &str = "no-cache";
const PAGE_CACHED: &str = "no-cache";
const DEMO_INDEX: &str = "/demo/index.html";

pub(crate) const PAGE_POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; media-src 'self' blob:; \
                           connect-src 'self' ws: wss:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; \
                           require-trusted-types-for 'script'";

const RESOURCE_POLICY: HeaderName = HeaderName::from_static("cross-origin-resource-policy");

/// `GET /deskbell-react.tgz`: the React component as an npm tarball.
pub(crate) async fn react_package(request: HttpRequest) -> HttpResponse {
    FILES.answer(&request, request.path(), STAND_IN_CACHED)
}

/// `GET /widget/{file}`: the chunks that the loader imports.
pub(crate) async fn part(request: HttpRequest) -> HttpResponse {
    let path = request.path();
    if FILES.find(path).is_none()
        && let Some(part) = current_version_of(&FILES, path)
    {
        return for_websites(FILES.answer(&request, part, STAND_IN_CACHED));
    }
    for_websites(FILES.answer(&request, path, HASHED_CACHED))
}

/// Pages opened before a release request old chunks. The new ones are compatible: the widget works with any
/// loader and translations.
fn current_version_of(files: &WebFiles, path: &str) -> Option<&'static str> {
    let wanted = name_of(path)?;
    files.files.iter().map(|file| file.path).find(|known| name_of(known) == Some(wanted))
}

/// A chunk's name without its hash.
fn name_of(path: &str) -> Option<&str> {
    let (name, _hash) = path.strip_prefix("/widget/")?.strip_suffix(".js")?.rsplit_once('-')?;
    Some(name)
}

/// `GET /demo`, and the assets of `/demo` and `/chat`.
pub(crate) async fn of_page(request: HttpRequest) -> HttpResponse {
    let path = if request.path() == "/demo" { DEMO_INDEX } else { request.path() };
    let mut response = FILES.answer(&request, path, PAGE_CACHED);
    let policy = HeaderValue::from_static(PAGE_POLICY);
    response.headers_mut().insert(header::CONTENT_SECURITY_POLICY, policy);
    response
}

/// `Auto` enables the demo only if the chat URL points to this machine.
pub(crate) fn demo_is_shown(settings: &Settings) -> bool {
    match settings.chat_api.demo {
        DemoPage::Shown => true,
        DemoPage::Hidden => false,
        DemoPage::Auto => Reach::of(&settings.public.chat_url) == Reach::ThisMachine,
    }
}

/// Lets any website load the file; modules are fetched with CORS.
pub(crate) fn for_websites(mut response: HttpResponse) -> HttpResponse {
    let headers = response.headers_mut();
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, HeaderValue::from_static("*"));
    headers.insert(RESOURCE_POLICY, HeaderValue::from_static("cross-origin"));
    response
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pages_that_are_open_across_a_release_get_its_parts() {
        const fn file(path: &'static str) -> WebFile {
            WebFile { path, media_type: "text/javascript", tag: "", plain: b"", brotli: None, gzip: None }
        }
        static NEW: WebFiles = WebFiles {
            is_built: true,
            files: &[file("/widget.js"), file("/widget/words-de-2.js"), file("/widget/window-2.js")],
        };
        assert_eq!(current_version_of(&NEW, "/widget/window-1.js"), Some("/widget/window-2.js"));
        assert_eq!(current_version_of(&NEW, "/widget/words-de-1.js"), Some("/widget/words-de-2.js"));
        for other in ["/widget/words-fr-1.js", "/widget/window-1.css", "/widget.js"] {
            assert_eq!(current_version_of(&NEW, other), None, "{other}");
        }
    }
}
