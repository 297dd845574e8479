//! Creates and reads phone calls. Invalid TwiML is rejected up front, whereas Twilio would fail mid-call.

use std::sync::Arc;
use std::time::Duration;

use deskbell_twilio::CallStatus;
use hyper::StatusCode;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::create_message::{is_callback_url, require};
use super::read::{DATE_FORMAT, INVALID_PARAMETER};
use super::{ApiError, ApiRequest, UNOWNED_NUMBER, is_phone_number};
use crate::call::{Leg, PhoneCall, enforce_timeouts};
use crate::message::strftime;
use crate::server::{Reply, json_reply};
use crate::state::{Sim, State};
use crate::twiml::Script;

const LIST_PARAMS: [&str; 4] = ["To", "From", "StartTime>", "PageSize"];

pub(super) fn create(sim: &Arc<Sim>, request: &ApiRequest<'_>) -> Result<Reply, ApiError> {
    let timeout = duration_param(request, "Timeout", 60, 600)?;
    let time_limit = duration_param(request, "TimeLimit", 14_400, 14_400)?;
    let mut state = sim.state();
    let call = accept(&mut state, request)?;
    let content = to_json(&PhoneCall { status: CallStatus::Queued, ..call.clone() });
    state.calls.push(call);
    enforce_timeouts(sim, state.calls.len() - 1, timeout, time_limit);
    Ok(json_reply(StatusCode::CREATED, &content))
}

fn duration_param(
    request: &ApiRequest<'_>,
    name: &str,
    default: u64,
    max: u64,
) -> Result<Duration, ApiError> {
    let seconds = request.param(name).map_or(Some(default), |text| text.parse().ok());
    seconds.filter(|seconds| (1..=max).contains(seconds)).map(Duration::from_secs).ok_or(INVALID_PARAMETER)
}

fn accept(state: &mut State, request: &ApiRequest<'_>) -> Result<PhoneCall, ApiError> {
    let to = request.param("To").ok_or(ApiError::bad_request(21201, "No 'To' number is specified."))?;
    require(is_phone_number(to), 21211, "The 'To' number is not a valid phone number.")?;
    let from = request.param("From").ok_or(ApiError::bad_request(21213, "A 'From' number is required."))?;
    require(is_phone_number(from), 21212, "The 'From' number is not a valid phone number.")?;
    require(from != UNOWNED_NUMBER, 21210, "The 'From' number is not verified for this account.")?;

    let twiml =
        request.param("Twiml").ok_or(ApiError::bad_request(21205, "The 'Twiml' parameter is required."))?;
    require(twiml.chars().count() <= 4_000, 32018, "The TwiML exceeds the 4000 character limit.")?;
    let script =
        Script::parse(twiml, None).ok_or(ApiError::bad_request(12100, "The TwiML cannot be parsed."))?;
    let status_callback = request.param("StatusCallback");
    require(status_callback.is_none_or(is_callback_url), 21609, "The StatusCallback is not a valid URL.")?;

    let call = PhoneCall::new(request.account, Leg::Outbound, from, to);
    Ok(PhoneCall {
        heard: vec![script.speech.clone()],
        script,
        status_callback: status_callback.map(str::to_owned),
        listed_from: Instant::now() + Duration::from_millis(state.behavior.list_visibility_delay_ms),
        ..call
    })
}

pub(super) fn fetch(state: &State, request: &ApiRequest<'_>) -> Option<Value> {
    let sid = request.resource.strip_circumfix("/Calls/", ".json")?;
    state.calls.iter().rfind(|call| call.sid == sid && call.account_sid == request.account).map(to_json)
}

/// Returns the first page only, newest first. Rejects filters that the simulator doesn't support.
pub(super) fn list(state: &State, request: &ApiRequest<'_>) -> Result<Value, ApiError> {
    if request.params.keys().any(|name| !LIST_PARAMS.contains(&name.as_str())) {
        return Err(INVALID_PARAMETER);
    }
    let page_size: usize =
        request.param("PageSize").unwrap_or("50").parse().map_err(|_| INVALID_PARAMETER)?;

    let matching = state.calls.iter().rev().filter(|call| {
        call.account_sid == request.account
            && request.param("To").is_none_or(|to| to == call.to)
            && request.param("From").is_none_or(|from| from == call.from)
            && request.param("StartTime>").is_none_or(|day| *strftime(call.created_at, "%Y-%m-%d") >= *day)
            && call.listed_from <= Instant::now()
    });

    let with_parent = |call: &PhoneCall| {
        let mut json = to_json(call);
        if let Leg::Dialed { parent, .. } = call.leg {
            json["parent_call_sid"] = json!(state.calls[parent].sid);
        }
        json
    };
    let calls: Vec<Value> = matching.take(page_size).map(with_parent).collect();
    Ok(json!({ "calls": calls, "page_size": page_size }))
}

fn to_json(call: &PhoneCall) -> Value {
    json!({
        "sid": call.sid,
        "account_sid": call.account_sid,
        "direction": call.direction(),
        "from": call.from,
        "to": call.to,
        "status": call.status.as_str(),
        "date_created": strftime(call.created_at, DATE_FORMAT),
    })
}
