//! The stylesheet and scripts of the link pages.

use std::sync::LazyLock;

use actix_web::HttpResponse;
use actix_web::http::header;
use actix_web::web::Path;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use sha2::{Digest as _, Sha256};

/// Pages include their CSS, which saves a round trip on the way from a text to its chat.
pub(super) struct InlineStyle {
    pub(super) css: &'static str,
    /// The Content Security Policy source that allows this CSS and no other.
    pub(super) hash: String,
}

impl InlineStyle {
    fn new(css: &'static str) -> Self {
        Self { css, hash: format!("sha256-{}", BASE64_STANDARD.encode(Sha256::digest(css))) }
    }
}

pub(super) static BASE_STYLE: LazyLock<InlineStyle> = LazyLock::new(|| {
    InlineStyle::new(concat!(
        include_str!("../../../../web/tokens/tokens.css"),
        include_str!("../../../../web/link-pages/page.css"),
    ))
});
pub(super) static CHAT_STYLE: LazyLock<InlineStyle> = LazyLock::new(|| {
    InlineStyle::new(concat!(
        include_str!("../../../../web/tokens/tokens.css"),
        include_str!("../../../../web/link-pages/page.css"),
        include_str!("../../../../web/link-pages/chat.css"),
        include_str!("../../../../web/link-pages/files.css")
    ))
});
const CHAT_SCRIPT: &str = include_str!("../../../../web/link-pages/page.js");
const LIST_SCRIPT: &str = include_str!("../../../../web/link-pages/chats.js");

pub(crate) async fn stylesheet() -> HttpResponse {
    asset("text/css; charset=utf-8", CHAT_STYLE.css)
}

pub(crate) async fn chat_script() -> HttpResponse {
    asset("text/javascript; charset=utf-8", CHAT_SCRIPT)
}

pub(crate) async fn list_script() -> HttpResponse {
    asset("text/javascript; charset=utf-8", LIST_SCRIPT)
}

/// Serves JavaScript modules at the same paths as under `web/`, so their relative imports resolve.
pub(crate) async fn module(path: Path<(String, String)>) -> HttpResponse {
    let source = match (path.0.as_str(), path.1.as_str()) {
        ("link-pages", "files.js") => include_str!("../../../../web/link-pages/files.js"),
        ("link-pages", "open.js") => include_str!("../../../../web/link-pages/open.js"),
        ("files", "prepare.js") => include_str!("../../../../web/files/prepare.js"),
        ("files", "record.js") => include_str!("../../../../web/files/record.js"),
        ("files", "uploads.js") => include_str!("../../../../web/files/uploads.js"),
        _ => return HttpResponse::NotFound().finish(),
    };
    asset("text/javascript; charset=utf-8", source)
}

fn asset(content_type: &'static str, content: &'static str) -> HttpResponse {
    HttpResponse::Ok()
        .insert_header((header::CONTENT_TYPE, content_type))
        .insert_header((header::CACHE_CONTROL, "public, max-age=300"))
        .body(content)
}
