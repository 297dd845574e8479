//! `GET /r/chat`: lists the chats that links have opened in this browser, or redirects if there is only one.

use std::cmp::Reverse;

use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::conversations::Author;
use deskbell_domain::{ConversationId, RecipientId, Timestamp};
use deskbell_http::Problem;
use deskbell_store::model::conversation::{Conversation, Preview};
use deskbell_store::model::link::OpenedChat;
use maud::{Html, html};

use super::layout::{error_page, list_page, problem_page, see_other};
use super::status_line::{is_waiting, status_line};
use super::{business_clock, chat_path, is_background_refresh};
use crate::principal::LinkHolder;
use crate::state::AppState;
use crate::view::user::Names;

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, request: HttpRequest) -> HttpResponse {
    let response = respond(&state, holder, is_background_refresh(&request)).await;
    response.unwrap_or_else(|problem| problem_page(&problem))
}

pub(super) fn empty_page() -> HttpResponse {
    error_page(
        StatusCode::UNAUTHORIZED,
        "No chats are open in this browser",
        "This page lists the chats that you've opened from a link.",
        "To open one, tap the link in a text about that customer.",
    )
}

async fn respond(state: &AppState, holder: LinkHolder, is_background: bool) -> Result<HttpResponse, Problem> {
    let opened = state.store.opened_chats(holder.browser, state.now()).await?;
    // Redirecting an unattended page would mark the chat as seen.
    if opened.len() > 1 || is_background {
        list(state, &opened).await
    } else {
        Ok(see_other(&chat_path(holder.conversation_id)))
    }
}

async fn list(state: &AppState, opened: &[OpenedChat]) -> Result<HttpResponse, Problem> {
    let store = &state.store;
    let ids: Vec<ConversationId> = opened.iter().map(|opened| opened.conversation_id).collect();
    let mut chats = store.conversations_by_ids(&ids).await?;
    chats.sort_by_key(sort_key);
    let previews = store.previews(&ids).await?;
    let names = Names::load(store).await?;
    let clock = business_clock(state).await?;

    let reader_of = |chat: &Conversation| opened.iter().find(|opened| opened.conversation_id == chat.id);
    let waiting = chats.iter().filter(|chat| is_waiting(chat)).count();
    let title = match waiting {
        0 => "Chats you've opened".to_owned(),
        1 => "1 customer waiting".to_owned(),
        count => format!("{count} customers waiting"),
    };

    let content = html! {
        h1 { (title) }
        ul.chats {
            @for chat in &chats {
                li {
                    a href=(chat_path(chat.id)) {
                        strong { bdi { (chat.display_name()) } }
                        @if let Some(opened) = reader_of(chat) {
                            span.by { (status_line(chat, opened.recipient_id, &names, &clock)) }
                            @if let Some(preview) = previews.get(&chat.id) {
                                (last_message(preview, opened.recipient_id, &names))
                            }
                        }
                    }
                }
            }
        }
        p { "This list only shows chats you've opened from notification links in this browser." }
        p { a href="/" { "Open full inbox" } " (login required)" }
    };

    Ok(list_page(&title, &content))
}

/// A reply starts with its author, so that it isn't taken for the customer's words.
fn last_message(preview: &Preview, viewer: RecipientId, names: &Names) -> Html {
    let is_own_account = preview.author_id.is_some() && preview.author_id == names.linked_user(viewer);
    let is_own = preview.recipient_id == Some(viewer) || is_own_account;
    let teammate = names.author(preview.author_id, preview.recipient_id);

    html! {
        span.said {
            @if is_own {
                "You: "
            } @else if preview.author == Author::Agent {
                bdi { (teammate.as_deref().unwrap_or("Teammate")) } ": "
            }
            bdi { (preview.body) }
        }
    }
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum SortKey {
    UrgentSince(Timestamp),
    WaitingSince(Timestamp),
    LastMessage(Reverse<Timestamp>),
}

fn sort_key(chat: &Conversation) -> SortKey {
    match chat.needs_reply_since() {
        Some(since) if chat.urgent_since.is_some() => SortKey::UrgentSince(since),
        Some(since) => SortKey::WaitingSince(since),
        None => SortKey::LastMessage(Reverse(chat.last_message_at)),
    }
}
