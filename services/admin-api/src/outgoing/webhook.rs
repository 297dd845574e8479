use std::time::Duration;

use deskbell_domain::connections::hook::{Hook, HookEvent, TEST, quoted};
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::{HookId, Timestamp};
use deskbell_http::outbound::Refusal;
use deskbell_store::StoreResult;
use deskbell_store::model::connection::{Outgoing, Tried};
use reqwest::header::CONTENT_TYPE;
use reqwest::{Response, StatusCode};
use serde::Serialize;
use serde_json::{Value, json};
use utoipa::ToSchema;

use super::{TIMEOUT, chat, chat_is_gone, failed, given_up};
use crate::state::AppState;
use crate::view::chat_line::{ChatLine, MESSAGES_MAX, Wording};

const QUOTED_MAX: usize = 300;

/// A webhook payload, signed according to the Standard Webhooks specification.
#[derive(Serialize, ToSchema)]
pub(crate) struct Webhook<'a> {
    /// The event type: a `HookEvent` value or `test`.
    r#type: &'a str,
    /// When the event occurred. Webhooks can arrive out of order.
    timestamp: Timestamp,
    /// A one-sentence summary for chat apps such as Mattermost.
    text: &'a str,
    /// The same value as `text`.
    content: &'a str,
    data: ChatLine,
}

pub(super) async fn send(state: &AppState, hook: HookId, row: &Outgoing) -> StoreResult<Tried> {
    let hook = state.store.hooks().await?.into_iter().find(|known| known.id == hook);
    let Some(hook) = hook.filter(|hook| hook.off_reason.is_none() || row.event == TEST) else {
        return Ok(given_up("The webhook was turned off."));
    };
    let Some(body) = body(state, row).await? else { return Ok(chat_is_gone()) };
    let body = match hook.only_field() {
        Some(field) => {
            json!({ field: serde_json::from_str::<Value>(&body).unwrap_or_default()["text"] }).to_string()
        }
        None => body,
    };
    Ok(match post(state, &hook, row, body).await {
        Ok(answer) => Tried {
            status: Some(answer.status().as_u16()),
            error: trouble(answer.status()),
            ..Tried::default()
        },
        Err(error) => failed(error),
    })
}

async fn body(state: &AppState, row: &Outgoing) -> StoreResult<Option<String>> {
    if row.body.is_some() {
        return Ok(row.body.clone());
    }
    let wording = Wording::read(state).await?;
    let data = match chat(state, row.conversation_id, MESSAGES_MAX).await? {
        Some(chat) => wording.line(&chat),
        None if row.event == TEST => wording.sample(row.created_at),
        None => return Ok(None),
    };
    let text = &format!("{} {}", sentence(row, &data), data.chat_url);
    let body = Webhook { r#type: &row.event, timestamp: row.created_at, text, content: text, data };
    state
        .store
        .keep_outgoing_body(row.id, &serde_json::to_string(&body).expect("the payload serializes to JSON"))
        .await
}

fn sentence(row: &Outgoing, chat: &ChatLine) -> String {
    let who = quoted(chat.customer_name.as_deref().unwrap_or("a customer"), QUOTED_MAX);
    let (said, what) =
        (quoted(&chat.first_message, QUOTED_MAX), if chat.is_urgent { "URGENT chat" } else { "New chat" });
    match row.event.parse() {
        Ok(HookEvent::Started) => format!("{what} from {who}: {said}"),
        Ok(HookEvent::Waiting) => format!("Chat with {who} still needs a reply."),
        Ok(HookEvent::Closed) => {
            format!("Chat with {who} closed after {}.", length(row.created_at.since(chat.started_at)))
        }
        Ok(HookEvent::Rated) => {
            let verdict = if chat.rating == Some(Rating::Good) { "helpful" } else { "not helpful" };
            let words = chat.rating_words.as_deref().map(|words| format!(": {}", quoted(words, QUOTED_MAX)));
            format!("Chat rated {verdict} by {who}{}", words.as_deref().unwrap_or("."))
        }
        Err(_) => "This is a test from Deskbell. Your webhook is working.".to_owned(),
    }
}

fn length(time: Duration) -> String {
    match time.as_secs().div_ceil(60) {
        ..=1 => "a minute".to_owned(),
        minutes @ ..120 => format!("{minutes} minutes"),
        minutes @ ..2_880 => format!("{} hours", minutes / 60),
        minutes => format!("{} days", minutes / 1_440),
    }
}

/// Only the response status is read, so a webhook can't be used to read data from another server.
async fn post(state: &AppState, hook: &Hook, row: &Outgoing, body: String) -> Result<Response, String> {
    let (courier, now) = (&state.courier, state.now());
    let url = courier.guard.admit(&hook.url).map_err(|refusal| refusal.to_string())?;
    let http = courier.http.get_or_init(|| courier.guard.client(TIMEOUT)).as_ref();
    let http = http.map_err(
        |_| "The Deskbell server has no trusted certificates. Install the ca-certificates package.",
    )?;
    let seconds = now.as_unix_millis() / 1_000;
    let request = http
        .post(url)
        .header(CONTENT_TYPE, "application/json")
        .header("webhook-id", row.id.to_string())
        .header("webhook-timestamp", seconds)
        .header("webhook-signature", hook.signature(row.id, seconds, &body, now));
    request.body(body).send().await.map_err(|error| match Refusal::behind(&error) {
        Some(refusal) => refusal.to_string(),
        None if error.is_timeout() => "The endpoint didn't respond within 15 seconds.".to_owned(),
        None if format!("{:?}", error.without_url()).contains("Certificate") => {
            "The endpoint's certificate is invalid. Contact its administrator.".to_owned()
        }
        None => "Couldn't reach the endpoint. Check the URL and make sure the app is running.".to_owned(),
    })
}

fn trouble(status: StatusCode) -> Option<String> {
    let advice = match status.as_u16() {
        200..300 => return None,
        300..=399 => "Redirects aren't supported. Enter the final URL.",
        401 | 403 => "Access was denied. Check the URL and the secret in the receiving app.",
        404 | 405 => "Check that the URL is correct and accepts POST requests.",
        410 => "The URL no longer exists. Unless this was a test, the webhook has been turned off.",
        429 => "Its rate limit was exceeded.",
        _ => "Check the receiving app's logs for details.",
    };
    Some(format!("The endpoint returned {}. {advice}", status.as_u16()))
}
