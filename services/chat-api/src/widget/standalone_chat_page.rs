//! `GET /chat` and `GET /c/{token}`: the widget as a standalone page.
//!
//! The page is the same for every token. Link previews and scanners fetch URLs, so opening a chat requires a
//! tap.

use actix_web::HttpResponse;
use actix_web::http::header::{self, ContentType};
use actix_web::web::Data;
use deskbell_domain::phone::tel_uri;
use maud::ToHtml as _;

use crate::state::AppState;
use crate::widget::static_files::{FILES, PAGE_CSP};

/// The path of `PUBLIC_CHAT_URL`, without a trailing slash.
#[derive(Clone)]
pub(crate) struct BasePath(pub(crate) String);

pub(crate) async fn handle(state: Data<AppState>, base: Data<BasePath>) -> HttpResponse {
    let settings = state.settings.current();
    let site = state.settings.site();
    let country = settings.country.unwrap_or(state.default_country);
    let phone = site.emergency_phone_text(country).unwrap_or_default();
    let phone_uri = tel_uri(&phone, country);
    let values = [
        ("{{base}}", &*base.0),
        ("{{colour}}", &site.widget.colour),
        ("{{locale}}", site.widget.locale.as_deref().unwrap_or("")),
        ("{{phone_uri}}", phone_uri.as_deref().unwrap_or("")),
        ("{{phone}}", &phone),
        ("{{name}}", &settings.business_name),
    ];

    let template = FILES.find("/chat/index.html").expect("the build embeds the chat page").plain;
    let mut page = String::from_utf8_lossy(template).into_owned();
    for (placeholder, value) in values {
        page = page.replace(placeholder, &value.to_html().into_string());
    }

    HttpResponse::Ok()
        .content_type(ContentType::html())
        .insert_header((header::CONTENT_SECURITY_POLICY, PAGE_CSP))
        .body(page)
}
