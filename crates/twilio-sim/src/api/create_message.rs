//! Creates messages. Like Twilio, the simulator never deduplicates: every valid request creates a new
//! message.

use std::sync::Arc;
use std::time::Duration;

use deskbell_twilio::MessageStatus::{Accepted, Queued};
use hyper::StatusCode;
use url::Url;

use super::{ApiError, ApiRequest, SERVICE_NUMBER, UNOWNED_NUMBER, is_phone_number, is_sid, read};
use crate::account::Registration;
use crate::message::{Direction, Message, plan_steps};
use crate::server::{Reply, json_reply};
use crate::settings::{CallbackMode, Outcome};
use crate::state::{Sim, State, new_sid};
use crate::webhooks;

/// The code for a text from an unregistered US number.
const UNREGISTERED: u32 = 30_034;

pub(super) async fn create(sim: &Arc<Sim>, request: &ApiRequest<'_>) -> Result<Reply, ApiError> {
    let (message, mode) = accept(&mut sim.state(), request)?;
    let content = read::message_json(&message, &message.steps[0], None);
    webhooks::report_statuses(sim, message, mode).await;
    Ok(json_reply(StatusCode::CREATED, &content))
}

fn accept(state: &mut State, request: &ApiRequest<'_>) -> Result<(Message, CallbackMode), ApiError> {
    let to = request.param("To").ok_or(ApiError::bad_request(21604, "A 'To' phone number is required."))?;
    require(is_phone_number(to), 21211, "The 'To' number is not a valid phone number.")?;

    let service = request.param("MessagingServiceSid");
    require(service.is_none_or(|sid| is_sid(sid, "MG")), 21701, "The Messaging Service does not exist.")?;
    let from = service.map(|_| SERVICE_NUMBER).or(request.param("From"));
    let from =
        from.ok_or(ApiError::bad_request(21603, "A 'From' or 'MessagingServiceSid' parameter is required."))?;
    require(is_sender(from), 21212, "The 'From' number is not a valid phone number.")?;
    require(from != UNOWNED_NUMBER, 21606, "The 'From' number is not a message-capable Twilio number.")?;

    let body = request.param("Body").ok_or(ApiError::bad_request(21602, "Message body is required."))?;
    require(body.chars().count() <= 1_600, 21617, "The message body exceeds the 1600 character limit.")?;
    require(
        request.param("ValidityPeriod").is_none_or(is_validity_period),
        21624,
        "The validity period is invalid.",
    )?;
    let status_callback = request.param("StatusCallback");
    require(status_callback.is_none_or(is_callback_url), 21609, "The StatusCallback is not a valid URL.")?;

    let has_opted_out = state.opt_outs.contains(&(to.to_owned(), service.unwrap_or(from).to_owned()));
    require(!has_opted_out, 21610, "Attempt to send to unsubscribed recipient")?;

    let rule = state.rules.get(to).cloned().unwrap_or_default();
    let mode = rule.callbacks.unwrap_or(state.behavior.callbacks);
    let interval = Duration::from_millis(state.behavior.step_ms);
    let start = if service.is_some() { vec![Accepted, Queued] } else { vec![Queued] };
    let outcome = match state.account.registration {
        Registration::Approved => rule.outcome.unwrap_or_default(),
        _ => Outcome { statuses: vec!["undelivered".to_owned()], error_code: Some(UNREGISTERED) },
    };
    let mut steps = plan_steps(&start, &outcome, interval);
    if mode == CallbackMode::Early {
        steps.iter_mut().for_each(|step| step.after = step.after.saturating_sub(interval));
    }

    let message = Message {
        direction: Direction::Outbound,
        service_sid: service.map(str::to_owned),
        status_callback: status_callback.map(str::to_owned),
        listed_after: Duration::from_millis(state.behavior.list_visibility_delay_ms),
        steps,
        ..Message::new(new_sid(), request.account, from, to, body)
    };
    state.messages.push(message.clone());
    Ok((message, mode))
}

pub(super) fn require(condition: bool, code: u32, message: &'static str) -> Result<(), ApiError> {
    if condition { Ok(()) } else { Err(ApiError::bad_request(code, message)) }
}

fn is_sender(from: &str) -> bool {
    let is_short_code = (3..=8).contains(&from.len()) && from.bytes().all(|byte| byte.is_ascii_digit());
    let is_name = from.len() <= 11
        && from.bytes().any(|byte| byte.is_ascii_alphabetic())
        && from.bytes().all(|byte| byte.is_ascii_alphanumeric() || b" +-_&".contains(&byte));
    is_phone_number(from) || is_short_code || is_name
}

fn is_validity_period(text: &str) -> bool {
    text.parse().is_ok_and(|seconds: u32| (1..=36_000).contains(&seconds))
}

/// Twilio rejects hostnames that contain an underscore.
pub(super) fn is_callback_url(text: &str) -> bool {
    text.parse().is_ok_and(|url: Url| {
        matches!(url.scheme(), "http" | "https") && url.host_str().is_some_and(|host| !host.contains('_'))
    })
}
