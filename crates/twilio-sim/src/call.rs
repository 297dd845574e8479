//! Simulated phone calls: ringing, keypresses, and hangups.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_twilio::CallStatus::{self, Busy, Completed, InProgress, NoAnswer, Ringing};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;
use url::Url;

use crate::settings::CallbackMode;
use crate::state::{CallbackRecord, Sim};
use crate::twiml::Script;
use crate::webhooks::Form;

/// Spoken before hanging up if the action URL fails or returns invalid TwiML.
const APPLICATION_ERROR: &str = "An application error has occurred.";

#[derive(Clone)]
pub(crate) struct PhoneCall {
    pub sid: String,
    pub account_sid: String,
    pub from: String,
    pub to: String,
    pub status: CallStatus,
    pub said: String,
    pub replies: Vec<String>,
    /// The URL that receives the next keypress.
    pub action: Option<Url>,
    pub status_callback: Option<String>,
    pub created_at: Timestamp,
    pub listed_from: Instant,
}

impl PhoneCall {
    pub fn has_ended(&self) -> bool {
        !matches!(self.status, Ringing | InProgress)
    }

    fn form(&self) -> Form {
        let mut form = Form::new(&self.account_sid, &self.from, &self.to);
        form.add("CallSid", &self.sid);
        form.add("CallStatus", self.status.as_str());
        form.add("Direction", "outbound-api");
        form
    }
}

/// A call snapshot for tests and `/control/calls`.
#[derive(Clone, Debug, Serialize)]
pub struct SimCall {
    pub sid: String,
    pub to: String,
    pub from: String,
    pub status: String,
    /// One repetition of the spoken text, joined by spaces.
    pub said: String,
    /// The text spoken after each keypress.
    pub replies: Vec<String>,
    pub status_callback: Option<String>,
}

impl From<&PhoneCall> for SimCall {
    fn from(call: &PhoneCall) -> Self {
        Self {
            sid: call.sid.clone(),
            to: call.to.clone(),
            from: call.from.clone(),
            status: call.status.as_str().to_owned(),
            said: call.said.clone(),
            replies: call.replies.clone(),
            status_callback: call.status_callback.clone(),
        }
    }
}

/// Once a call is in progress, every action except `Press` hangs up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CalleeAction {
    Press(char),
    Voicemail,
    RingOut,
    Busy,
}

/// Ends the call if it's still ringing after `timeout`, or still in progress `time_limit` after that.
pub(crate) fn enforce_timeouts(sim: &Arc<Sim>, index: usize, timeout: Duration, time_limit: Duration) {
    let shared = Arc::clone(sim);
    sim.spawn(async move {
        tokio::time::sleep(timeout).await;
        end(&shared, index, Ringing, NoAnswer).await;
        tokio::time::sleep(time_limit).await;
        end(&shared, index, InProgress, Completed).await;
    });
}

pub(crate) async fn respond_to_call(
    sim: &Sim,
    sid: &str,
    action: CalleeAction,
) -> Result<SimCall, &'static str> {
    let (index, status) = {
        let state = sim.state();
        let index = state.calls.iter().position(|call| call.sid == sid && !call.has_ended());
        let index = index.ok_or("call not found or already ended")?;
        (index, state.calls[index].status.clone())
    };
    match action {
        CalleeAction::Press(key @ ('0'..='9' | '*' | '#')) => press(sim, index, key).await,
        CalleeAction::Press(_) => return Err("key must be 0-9, *, or #"),
        CalleeAction::RingOut if status == Ringing => end(sim, index, status, NoAnswer).await,
        CalleeAction::Busy if status == Ringing => end(sim, index, status, Busy).await,
        CalleeAction::Voicemail | CalleeAction::RingOut | CalleeAction::Busy => {
            end(sim, index, status, Completed).await;
        }
    }
    Ok(SimCall::from(&sim.state().calls[index]))
}

async fn press(sim: &Sim, index: usize, key: char) {
    let (action, mut form) = {
        let mut state = sim.state();
        let call = &mut state.calls[index];
        if call.has_ended() {
            return;
        }
        call.status = InProgress;
        (call.action.take(), call.form())
    };
    if let Some(action) = action {
        form.add("Digits", key);
        let Script { speech, action } = fetch_script(sim, &action, &form).await;
        let mut state = sim.state();
        let call = &mut state.calls[index];
        call.replies.push(speech);
        call.action = action;
        if call.action.is_some() {
            return;
        }
    }
    end(sim, index, InProgress, Completed).await;
}

async fn fetch_script(sim: &Sim, action: &Url, form: &Form) -> Script {
    let script = match sim.webhooks.post(action.as_str(), form, false).await {
        Some((200..=299, twiml)) => Script::parse(&twiml, Some(action)),
        _ => None,
    };
    script.unwrap_or_else(|| Script { speech: APPLICATION_ERROR.to_owned(), action: None })
}

/// Does nothing unless the call still has the status `from`.
async fn end(sim: &Sim, index: usize, from: CallStatus, to: CallStatus) {
    let (call, mode) = {
        let mut state = sim.state();
        if state.calls[index].status != from {
            return;
        }
        state.calls[index].status = to;
        let call = state.calls[index].clone();
        let mode = state.rules.get(&call.to).and_then(|rule| rule.callbacks);
        (call, mode.unwrap_or(state.behavior.callbacks))
    };
    let Some(url) = &call.status_callback else { return };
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
