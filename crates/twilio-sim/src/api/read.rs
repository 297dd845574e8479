//! Read endpoints for messages and the account.

use deskbell_domain::Timestamp;
use deskbell_twilio::MessageStatus;
use serde_json::{Value, json};

use super::{ApiError, ApiRequest, ROOT};
use crate::message::{Message, Step, strftime};
use crate::state::State;

pub(super) const INVALID_PARAMETER: ApiError = ApiError::bad_request(20422, "Invalid Parameter");

pub(super) const DATE_FORMAT: &str = "%a, %d %b %Y %H:%M:%S +0000";

/// Other parameters are rejected, so an unsupported filter is never silently ignored.
const LIST_PARAMS: [&str; 5] = ["To", "From", "DateSent>", "PageSize", "PageToken"];

pub(super) fn account(state: &State, request: &ApiRequest<'_>) -> Value {
    let kind = if state.account.is_trial { "Trial" } else { "Full" };
    json!({ "sid": request.account, "friendly_name": "Simulator", "status": "active", "type": kind })
}

pub(super) fn message(state: &State, request: &ApiRequest<'_>) -> Option<Value> {
    let sid = request.resource.strip_circumfix("/Messages/", ".json")?;
    state
        .messages
        .iter()
        .rfind(|message| message.sid == sid && message.account_sid == request.account)
        .map(current_json)
}

/// Newest first. The page token is the SID of the previous page's last message, so new messages don't shift
/// pages.
pub(super) fn list(state: &State, request: &ApiRequest<'_>) -> Result<Value, ApiError> {
    if request.params.keys().any(|name| !LIST_PARAMS.contains(&name.as_str())) {
        return Err(INVALID_PARAMETER);
    }
    let page_size: usize =
        request.param("PageSize").unwrap_or("50").parse().map_err(|_| INVALID_PARAMETER)?;
    let page_size = page_size.clamp(1, 1_000);
    let since = request.param("DateSent>").map(|day| format!("{day}T00:00:00Z").parse::<Timestamp>());
    let since = since.transpose().map_err(|_| INVALID_PARAMETER)?;
    let end = match request.param("PageToken") {
        Some(sid) => {
            state.messages.iter().rposition(|message| message.sid == sid).ok_or(INVALID_PARAMETER)?
        }
        None => state.messages.len(),
    };

    let mut matching = state.messages[..end].iter().rev().filter(|message| {
        message.account_sid == request.account
            && request.param("To").is_none_or(|to| to == message.to)
            && request.param("From").is_none_or(|from| from == message.from)
            && since.is_none_or(|since| message.sent_at().is_some_and(|sent| sent >= since))
            && message.created_instant.elapsed() >= message.listed_after
    });
    let page: Vec<&Message> = matching.by_ref().take(page_size).collect();

    let next_page_uri = matching.next().and(page.last()).map(|last| {
        let query = form_urlencoded::Serializer::new(String::new())
            .extend_pairs(request.params.iter().filter(|(name, _)| *name != "PageToken"))
            .append_pair("PageToken", &last.sid)
            .finish();
        format!("{ROOT}{}/Messages.json?{query}", request.account)
    });
    let messages: Vec<Value> = page.into_iter().map(current_json).collect();
    Ok(json!({ "messages": messages, "page_size": page_size, "next_page_uri": next_page_uri }))
}

fn current_json(message: &Message) -> Value {
    message_json(message, message.current_step(), message.sent_at())
}

pub(super) fn message_json(message: &Message, step: &Step, sent_at: Option<Timestamp>) -> Value {
    let date = |at| strftime(at, DATE_FORMAT);
    // A Messaging Service picks the sender and counts the segments only when it queues the message.
    let is_queued = step.status != MessageStatus::Accepted;
    let segments = if is_queued { message.segments() } else { 0 };

    json!({
        "sid": message.sid,
        "account_sid": message.account_sid,
        "messaging_service_sid": message.service_sid,
        "direction": message.direction.as_str(),
        "from": is_queued.then_some(&message.from),
        "to": message.to,
        "body": message.body,
        "num_media": message.media.len().to_string(),
        "num_segments": segments.to_string(),
        "status": step.status.as_str(),
        "error_code": step.error_code,
        "error_message": step.error_code.map(|code| deskbell_twilio::explain(code).title),
        "date_created": date(message.created_at),
        "date_sent": sent_at.map(date),
        "price": sent_at.map(|_| format!("-{:.5}", 0.0075 * f64::from(segments))),
        "price_unit": "USD",
    })
}
