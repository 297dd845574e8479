use std::time::Duration;

use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::integrations::webhooks::{
    TEST_EVENT, Webhook, WebhookEvent, parse_retry_after, sanitize_for_chat_service,
};
use deskbell_domain::{Timestamp, WebhookId};
use deskbell_store::StoreResult;
use deskbell_store::model::integration::{AttemptResult, OutboundJob};
use reqwest::header::{CONTENT_TYPE, RETRY_AFTER};
use reqwest::{Response, StatusCode};
use serde::Serialize;
use utoipa::ToSchema;

use super::webhook_format::RequestBody;
use super::{chat_deleted, failed, failed_permanently, load_chat};
use crate::outbound_clients::describe_request_error;
use crate::state::AppState;
use crate::view::conversation_summary::{ConversationFormatter, ConversationSummary, MESSAGES_MAX};

const QUOTED_MAX: usize = 300;

/// A webhook payload, signed according to the Standard Webhooks specification.
#[derive(Serialize, ToSchema)]
pub(crate) struct WebhookPayload<'a> {
    /// The event type: a `WebhookEvent` value or `test`.
    r#type: &'a str,
    /// When the event occurred. Webhooks can arrive out of order.
    timestamp: Timestamp,
    /// A one-sentence summary for chat apps such as Mattermost.
    text: &'a str,
    /// The same value as `text`.
    content: &'a str,
    data: ConversationSummary,
}

pub(super) async fn send(
    state: &AppState,
    webhook: WebhookId,
    job: &OutboundJob,
) -> StoreResult<AttemptResult> {
    let webhook = state.store.webhooks().await?.into_iter().find(|candidate| candidate.id == webhook);
    let Some(webhook) = webhook.filter(|webhook| webhook.off_reason.is_none() || job.event == TEST_EVENT)
    else {
        return Ok(failed_permanently("The webhook was turned off."));
    };
    let Some(body) = body(state, job).await? else { return Ok(chat_deleted()) };

    Ok(match post(state, &webhook, job, RequestBody::new(&webhook, body)).await {
        Ok(response) => {
            let error = status_error(response.status());
            let retry_after = if error.is_some() { response.headers().get(RETRY_AFTER) } else { None };
            AttemptResult {
                status: Some(response.status().as_u16()),
                retry_after: retry_after
                    .and_then(|value| parse_retry_after(value.to_str().ok()?, state.now())),
                error,
                ..AttemptResult::default()
            }
        }
        Err(error) => failed(error),
    })
}

async fn body(state: &AppState, job: &OutboundJob) -> StoreResult<Option<String>> {
    if job.body.is_some() {
        return Ok(job.body.clone());
    }

    let formatter = ConversationFormatter::load(&state.store, &state.site, state.now()).await?;
    let data = match load_chat(state, job.conversation_id, MESSAGES_MAX).await? {
        Some(chat) => formatter.summary(&chat),
        None if job.event == TEST_EVENT => formatter.sample(job.created_at),
        None => return Ok(None),
    };

    let text = &format!("{} {}", summarize(job, &data), data.chat_url);
    let body = WebhookPayload { r#type: &job.event, timestamp: job.created_at, text, content: text, data };
    let json = serde_json::to_string(&body).expect("the payload serializes to JSON");
    state.store.init_outbound_job_body(job.id, &json).await
}

fn summarize(job: &OutboundJob, chat: &ConversationSummary) -> String {
    let customer =
        sanitize_for_chat_service(chat.customer_name.as_deref().unwrap_or("a customer"), QUOTED_MAX);
    let message = sanitize_for_chat_service(&chat.first_message, QUOTED_MAX);
    let label = if chat.is_urgent { "URGENT chat" } else { "New chat" };

    match job.event.parse() {
        Ok(WebhookEvent::Started) => format!("{label} from {customer}: {message}"),
        Ok(WebhookEvent::Waiting) => format!("Chat with {customer} still needs a reply."),
        Ok(WebhookEvent::Closed) => {
            format!(
                "Chat with {customer} closed after {}.",
                format_duration(job.created_at.since(chat.started_at))
            )
        }
        Ok(WebhookEvent::Rated) => {
            let verdict = if chat.rating == Some(Rating::Good) { "helpful" } else { "not helpful" };
            let comment = chat
                .rating_words
                .as_deref()
                .map(|comment| format!(": {}", sanitize_for_chat_service(comment, QUOTED_MAX)));
            format!("Chat rated {verdict} by {customer}{}", comment.as_deref().unwrap_or("."))
        }
        // The details stay out of this, because it may be posted to a public channel.
        Ok(WebhookEvent::Updated) => {
            let outcome = chat.outcome.map_or_default(|outcome| format!(" ({})", outcome.label()));
            format!("Chat with {customer} was updated{outcome}.")
        }
        Err(_) => "This is a test from Deskbell. Your webhook is working.".to_owned(),
    }
}

fn format_duration(time: Duration) -> String {
    match time.as_secs().div_ceil(60) {
        ..=1 => "a minute".to_owned(),
        minutes @ ..120 => format!("{minutes} minutes"),
        minutes @ ..2_880 => format!("{} hours", minutes / 60),
        minutes => format!("{} days", minutes / 1_440),
    }
}

/// Only the response status is read, so a webhook can't be used to read data from another server.
async fn post(
    state: &AppState,
    webhook: &Webhook,
    job: &OutboundJob,
    RequestBody { content_type, body }: RequestBody,
) -> Result<Response, String> {
    let clients = &state.outbound;
    let now = state.now();
    let url = clients.guard.validate_url(&webhook.url).map_err(|rejection| rejection.to_string())?;

    let seconds = now.as_unix_millis() / 1_000;
    let request = clients
        .http()?
        .post(url)
        .header(CONTENT_TYPE, content_type)
        .header("webhook-id", job.id.to_string())
        .header("webhook-timestamp", seconds)
        .header("webhook-signature", webhook.signature(job.id, seconds, &body, now));
    let request = match webhook.options.auth.header() {
        Some((name, value)) => request.header(name, value),
        None => request,
    };

    request.body(body).send().await.map_err(describe_request_error)
}

fn status_error(status: StatusCode) -> Option<String> {
    let advice = match status.as_u16() {
        200..300 => return None,
        // These usually follow a POST that was processed.
        302 | 303 => {
            "It may have saved the event, so a retry can save it again. Redirects aren't supported, so return 200 \
             instead. In Google Apps Script, return HtmlService.createHtmlOutput(), because ContentService redirects."
        }
        300..=399 => "Redirects aren't supported. Enter the final URL.",
        401 | 403 => {
            "Access was denied. Check the webhook's URL and authentication, and the secret in the receiving app."
        }
        404 | 405 => "Check that the URL is correct and accepts POST requests.",
        410 => "The URL no longer exists. Unless this was a test, the webhook has been turned off.",
        429 => "Its rate limit was exceeded.",
        _ => "Check the receiving app's logs for details.",
    };
    Some(format!("The endpoint returned {}. {advice}", status.as_u16()))
}
