//! Runs a call's TwiML and posts its webhooks, as Twilio does.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_twilio::CallStatus::{self, Busy, Canceled, Completed, InProgress, NoAnswer, Ringing};
use futures_util::FutureExt as _;
use futures_util::future::BoxFuture;

use super::{Leg, PhoneCall};
use crate::settings::CallbackMode;
use crate::state::{CallbackRecord, Sim};
use crate::twiml::{Dial, Script};

/// Spoken before hanging up if a webhook fails or returns invalid TwiML.
const APPLICATION_ERROR: &str = "An application error has occurred.";
/// Twilio adds this to the timeout of a `<Dial>`.
const DIAL_BUFFER: Duration = Duration::from_secs(5);
/// Counts only pauses. With the prompts between them, it's about 20 seconds.
const SCREENING_S: u64 = 12;
const DIAL_TIME_LIMIT: Duration = Duration::from_hours(4);

/// Ends the call if it's still ringing after `timeout`, or still in progress `time_limit` after that.
pub(crate) fn enforce_timeouts(sim: &Arc<Sim>, index: usize, timeout: Duration, time_limit: Duration) {
    let shared = Arc::clone(sim);
    sim.spawn(async move {
        tokio::time::sleep(timeout).await;
        if shared.state().calls[index].status == Ringing {
            end(&shared, index, NoAnswer).await;
        }
        tokio::time::sleep(time_limit).await;
        end(&shared, index, Completed).await;
    });
}

/// Posts a webhook and runs the TwiML that it returns.
pub(super) async fn request(sim: &Arc<Sim>, index: usize, url: &str, fields: &[(&str, &str)]) {
    let (mut form, mode) = {
        let state = sim.state();
        (state.calls[index].form(), state.behavior.callbacks)
    };
    for (name, value) in fields {
        form.add(name, *value);
    }

    if mode == CallbackMode::Duplicated {
        sim.webhooks.post(url, &form, false).await;
    }
    let script = match sim.webhooks.post(url, &form, mode == CallbackMode::Forged).await {
        Some((200..=299, twiml)) => Script::parse(&twiml, url.parse().ok().as_ref()),
        _ => None,
    };

    let failure = || Script { speech: APPLICATION_ERROR.to_owned(), hangs_up: true, ..Script::default() };
    run(sim, index, script.unwrap_or_else(failure)).await;
}

pub(super) async fn run(sim: &Arc<Sim>, index: usize, script: Script) {
    {
        let call = &mut sim.state().calls[index];
        if call.has_ended() {
            return;
        }
        if !script.speech.is_empty() {
            call.heard.push(script.speech.clone());
            call.status = InProgress;
        }
        call.script = script.clone();
    }

    match script {
        Script { rejects: true, .. } => end(sim, index, Busy).await,
        Script { dial: Some(dial), .. } => {
            if let Some(refused) = start_dial(sim, index, dial) {
                end(sim, refused, CallStatus::Failed).await;
            }
        }
        Script { gather: Some(_), .. } => {}
        Script { hangs_up, .. } => finish_script(sim, index, hangs_up).await,
    }
}

/// Answers the call if it's ringing. Input that the script isn't waiting for is ignored.
pub(super) async fn give_input(sim: &Arc<Sim>, index: usize, input: Option<(&str, &str)>) {
    let call = sim.state().calls[index].clone();
    if call.script.dial.is_some() || matches!(call.leg, Leg::Dialed { is_bridged: true, .. }) {
        return;
    }

    sim.state().calls[index].status = InProgress;
    if let (Ringing, Leg::Dialed { dial, .. }) = (&call.status, &call.leg)
        && let Some(url) = &dial.screening_url
    {
        request(sim, index, url.as_str(), &[]).await;
    }

    let Script { gather, hangs_up, .. } = sim.state().calls[index].script.clone();
    if let Some(gather) = &gather
        && let Some((field, _)) = input
    {
        let is_awaited = if field == "Digits" { gather.takes_keys } else { gather.takes_speech };
        if !is_awaited {
            return;
        }
    }

    match gather {
        Some(gather) if input.is_some() || gather.posts_empty_result => {
            request(sim, index, gather.action.as_str(), input.as_slice()).await;
        }
        _ => finish_script(sim, index, hangs_up).await,
    }
}

/// Waits for the greeting to end, then posts partial transcripts. They're asynchronous, so the first arrives last.
pub(super) async fn speak(sim: &Arc<Sim>, index: usize, speech: &str) {
    let gather = || sim.state().calls[index].script.gather.clone();
    if gather().is_some_and(|gather| gather.is_announcement()) {
        give_input(sim, index, None).await;
    }
    let Some(url) = gather().and_then(|gather| gather.partial_callback) else { return };
    let (first, rest) = speech.split_once(' ').unwrap_or(("", speech));
    for (sequence, stable, unstable) in [("1", first, rest), ("0", "", first)] {
        let mut form = sim.state().calls[index].form();
        form.add("SequenceNumber", sequence);
        form.add("StableSpeechResult", stable);
        form.add("UnstableSpeechResult", unstable);
        sim.webhooks.post(url.as_str(), &form, false).await;
    }
}

pub(super) async fn press_after_screening(sim: &Arc<Sim>, index: usize, key: char) {
    give_input(sim, index, Some(("SpeechResult", "Who's calling?"))).await;
    let Some(gather) = sim.state().calls[index].script.gather.clone() else { return };
    give_input(sim, index, (gather.silence_s >= SCREENING_S).then_some(("Digits", &key.to_string()))).await;
}

async fn finish_script(sim: &Arc<Sim>, index: usize, hangs_up: bool) {
    {
        let mut state = sim.state();
        if let (false, Leg::Dialed { parent, is_bridged, .. }) = (hangs_up, &mut state.calls[index].leg) {
            *is_bridged = true;
            let parent = *parent;
            state.calls[parent].status = InProgress;
            return;
        }
    }
    end(sim, index, Completed).await;
}

/// Returns the new call if it fails with error 13214: its caller ID is invalid, or neither the caller's nor ours.
fn start_dial(sim: &Arc<Sim>, parent: usize, dial: Dial) -> Option<usize> {
    let mut state = sim.state();
    let PhoneCall { account_sid, from: caller, to: ours, .. } = state.calls[parent].clone();
    let from = dial.caller_id.clone().unwrap_or_else(|| caller.clone());
    let to = dial.number.clone();
    let timeout = dial.timeout;
    let leg = Leg::Dialed { parent, dial: Box::new(dial), is_bridged: false };
    let call = PhoneCall::new(&account_sid, leg, &from, &to);
    state.calls.push(call);
    enforce_timeouts(sim, state.calls.len() - 1, timeout + DIAL_BUFFER, DIAL_TIME_LIMIT);
    let is_allowed = from == ours || (from == caller && PhoneNumber::parse(&from, Country::US).is_ok());
    (!is_allowed).then_some(state.calls.len() - 1)
}

/// Also ends the phone that the call is dialing. Boxed because that, or the caller's next script, recurses.
pub(super) fn end(sim: &Arc<Sim>, index: usize, status: CallStatus) -> BoxFuture<'_, ()> {
    async move {
        let (call, dialed) = {
            let mut state = sim.state();
            if state.calls[index].has_ended() {
                return;
            }
            state.calls[index].status = status;
            let is_dialed =
                |call: &PhoneCall| matches!(call.leg, Leg::Dialed { parent, .. } if parent == index);
            let dialed = state.calls.iter().rposition(is_dialed);
            (state.calls[index].clone(), dialed.map(|child| (child, state.calls[child].status == Ringing)))
        };

        if let Some((child, is_ringing)) = dialed {
            end(sim, child, if is_ringing { Canceled } else { Completed }).await;
        }
        if let Leg::Dialed { parent, dial, is_bridged } = &call.leg {
            let result = [("DialCallStatus", call.status.as_str()), ("DialBridged", &is_bridged.to_string())];
            request(sim, *parent, dial.action.as_str(), &result).await;
        }
        report_end(sim, &call).await;
    }
    .boxed()
}

async fn report_end(sim: &Sim, call: &PhoneCall) {
    let Some(url) = &call.status_callback else { return };
    let mode = {
        let state = sim.state();
        state.rules.get(&call.to).and_then(|rule| rule.callbacks).unwrap_or(state.behavior.callbacks)
    };
    let times = match mode {
        CallbackMode::Lost => 0,
        CallbackMode::Duplicated => 2,
        _ => 1,
    };
    let form = call.form();
    for _ in 0..times {
        let response_status = sim.webhooks.post(url, &form, false).await.map(|(status, _)| status);
        sim.state().callbacks.push(CallbackRecord { forged: false, response_status });
    }
}
