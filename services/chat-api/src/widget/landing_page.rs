//! `GET /`: a landing page for new installations, served only when the demo page is.

use actix_web::HttpResponse;
use actix_web::http::header::{self, ContentType};
use actix_web::web::Data;
use maud::{DOCTYPE, html};

use crate::widget::standalone_chat_page::BasePath;
use crate::widget::static_files::PAGE_CSP;

/// `PUBLIC_ADMIN_URL`.
#[derive(Clone)]
pub(crate) struct AdminUrl(pub(crate) String);

pub(crate) async fn handle(base: Data<BasePath>, panel: Data<AdminUrl>) -> HttpResponse {
    let base = &base.0;
    let page = html! {
        (DOCTYPE)
        html lang="en" {
            head {
                meta charset="utf-8";
                meta name="viewport" content="width=device-width, initial-scale=1";
                meta name="robots" content="noindex";
                title { "Deskbell" }
                link rel="icon" href={ (base) "/chat/icon.svg" };
                link rel="stylesheet" href={ (base) "/chat/page.css" };
            }
            body {
                main.front {
                    h1 { "Deskbell is running" }
                    a href={ (base) "/demo" } { "Open the demo website" }
                    p { "Start a chat to see what your customers see." }
                    a href=(panel.0) { "Open the admin panel" }
                    p { "Reply to chats and set up text notifications." }
                }
            }
        }
    };

    HttpResponse::Ok()
        .content_type(ContentType::html())
        .insert_header((header::CONTENT_SECURITY_POLICY, PAGE_CSP))
        .body(page.into_string())
}
