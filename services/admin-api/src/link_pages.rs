//! Server-rendered chat and error pages, opened by the links in notification texts.
//!
//! They work without JavaScript, on narrow screens, and with screen readers. The scripts in `web/link-pages`
//! add live updates. Templates escape all customer input, and each page's CSP blocks any other script.

use actix_web::http::header::{Accept, Header as _};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::ConversationId;
use deskbell_domain::business::local_time::BusinessClock;
use deskbell_http::Problem;

use crate::state::AppState;

mod attachments;
mod chat_view;
mod icons;
mod layout;
mod linkify;
mod map_link;
mod parse_form;
mod status_line;

pub(crate) mod add_note;
pub(crate) mod assets;
pub(crate) mod chat_actions;
pub(crate) mod list_chats;
pub(crate) mod live_events;
pub(crate) mod redeem_link;
pub(crate) mod renew_link;
pub(crate) mod reply;
pub(crate) mod send_files;
pub(crate) mod show_chat;
pub(crate) mod show_landing_page;

pub(crate) use show_landing_page::not_found_page;

async fn business_clock(state: &AppState) -> Result<BusinessClock, Problem> {
    let settings = state.store.settings().await?.settings;
    Ok(settings.clock(state.site.default_country, state.now()).with_zone_label())
}

/// Whether a script is reloading an unattended page, in which case nothing is marked as seen.
fn is_background_refresh(request: &HttpRequest) -> bool {
    request.query_string() == "unwatched=true"
}

/// Browsers accept `text/html` on navigation.
pub(crate) fn accepts_html(request: &HttpRequest) -> bool {
    Accept::parse(request).is_ok_and(|accept| {
        accept.iter().any(|accepted| accepted.item.type_() == "text" && accepted.item.subtype() == "html")
    })
}

const CHAT_LIST_PATH: &str = "/r/chat";

fn chat_path(id: ConversationId) -> String {
    format!("/r/chat/{id}")
}

/// Receipts link to the chat list, so a browser may ask for it before it has opened any chat.
pub(crate) fn refusal_page(path: &str, problem: &Problem) -> HttpResponse {
    if path == CHAT_LIST_PATH && problem.code() == "unauthorized" {
        return list_chats::empty_page();
    }
    layout::problem_page(problem)
}
