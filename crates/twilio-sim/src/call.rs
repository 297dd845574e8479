//! Simulated phone calls, and what the people on them can do.

mod flow;

use std::sync::Arc;

use deskbell_domain::{Clock as _, SystemClock, Timestamp};
use deskbell_twilio::CallStatus::{self, Busy, Completed, NoAnswer, Ringing};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

pub(crate) use self::flow::enforce_timeouts;
use crate::account::DEMO_VOICE_URL;
use crate::api::is_phone_number;
use crate::state::{Sim, new_sid};
use crate::twiml::{Dial, Script};
use crate::webhooks::Form;

const DEMO_GREETING: &str = "This is Twilio's demo greeting. Configure this number's webhook to change it.";

#[derive(Clone)]
pub(crate) enum Leg {
    /// Created through the API.
    Outbound,
    /// From a phone to one of the account's numbers.
    Inbound { forwarded_from: Option<String> },
    /// Started by the `<Dial>` of the call at index `parent`.
    Dialed { parent: usize, dial: Box<Dial>, is_bridged: bool },
}

#[derive(Clone)]
pub(crate) struct PhoneCall {
    pub sid: String,
    pub account_sid: String,
    pub leg: Leg,
    pub from: String,
    pub to: String,
    pub status: CallStatus,
    /// The text of each script that the phone has heard.
    pub heard: Vec<String>,
    /// The script that's waiting for input.
    pub script: Script,
    pub status_callback: Option<String>,
    pub created_at: Timestamp,
    pub listed_from: Instant,
}

impl PhoneCall {
    /// A call that has just started ringing.
    pub fn new(account_sid: &str, leg: Leg, from: &str, to: &str) -> Self {
        Self {
            sid: new_sid().replace("SM", "CA"),
            account_sid: account_sid.to_owned(),
            leg,
            from: from.to_owned(),
            to: to.to_owned(),
            status: Ringing,
            heard: Vec::new(),
            script: Script::default(),
            status_callback: None,
            created_at: SystemClock.now(),
            listed_from: Instant::now(),
        }
    }

    pub fn has_ended(&self) -> bool {
        self.status.has_ended()
    }

    pub const fn direction(&self) -> &'static str {
        match self.leg {
            Leg::Outbound => "outbound-api",
            Leg::Inbound { .. } => "inbound",
            Leg::Dialed { .. } => "outbound-dial",
        }
    }

    fn form(&self) -> Form {
        let mut form = Form::new(&self.account_sid, &self.from, &self.to);
        form.add("CallSid", &self.sid);
        form.add("CallStatus", self.status.as_str());
        form.add("Direction", self.direction());
        if let Leg::Inbound { forwarded_from: Some(number) } = &self.leg {
            form.add("ForwardedFrom", number);
        }
        form
    }
}

/// A call snapshot for tests and `/control/calls`.
#[derive(Clone, Debug, Serialize)]
pub struct SimCall {
    pub sid: String,
    /// `outbound-api`, `inbound`, or `outbound-dial`.
    pub direction: &'static str,
    pub to: String,
    pub from: String,
    pub status: String,
    /// One repetition of the first spoken text, joined by spaces.
    pub said: String,
    /// The text spoken after each input.
    pub replies: Vec<String>,
    /// Whether this dialed phone was connected to the caller.
    pub is_bridged: bool,
    pub status_callback: Option<String>,
}

impl From<&PhoneCall> for SimCall {
    fn from(call: &PhoneCall) -> Self {
        Self {
            sid: call.sid.clone(),
            direction: call.direction(),
            to: call.to.clone(),
            from: call.from.clone(),
            status: call.status.as_str().to_owned(),
            said: call.heard.first().cloned().unwrap_or_default(),
            replies: call.heard.iter().skip(1).cloned().collect(),
            is_bridged: matches!(call.leg, Leg::Dialed { is_bridged: true, .. }),
            status_callback: call.status_callback.clone(),
        }
    }
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct NewIncomingCall {
    /// A phone number, or `anonymous`.
    pub from: String,
    pub to: String,
    /// The number that the caller dialed, if it forwarded the call.
    pub forwarded_from: Option<String>,
}

/// Once a call is in progress, `RingOut` and `Busy` hang up.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum CallAction {
    Press(char),
    /// Speaks after the greeting, if one is playing.
    Say(String),
    /// Like `Say`, but hangs up before the final transcript.
    SayAndHangUp(String),
    /// Speaks during the current prompt, which ends it if it takes speech.
    TalkOver(String),
    /// The phone's call screening answers, and its owner presses the key 20 seconds later.
    PressAfterScreening(char),
    /// Stays silent until the current prompt times out.
    Wait,
    /// Picks up, but gives no input.
    Voicemail,
    RingOut,
    Busy,
    HangUp,
}

pub(crate) async fn place(sim: &Arc<Sim>, new: NewIncomingCall) -> Result<SimCall, &'static str> {
    let is_valid_caller = is_phone_number(&new.from) || new.from == "anonymous";
    if !is_phone_number(&new.to) || !is_valid_caller {
        return Err("from and to must be phone numbers in international format");
    }

    let (index, voice_url) = {
        let mut state = sim.state();
        let account_sid = sim.owner_sid(&state);
        let webhooks = state.account.webhooks(&new.to).clone();
        let leg = Leg::Inbound { forwarded_from: new.forwarded_from };
        let call = PhoneCall::new(&account_sid, leg, &new.from, &new.to);
        state.calls.push(PhoneCall { status_callback: webhooks.status_callback, ..call });
        (state.calls.len() - 1, webhooks.voice_url)
    };

    match voice_url.as_deref() {
        None => flow::run(sim, index, Script { rejects: true, ..Script::default() }).await,
        Some(DEMO_VOICE_URL) => {
            flow::run(sim, index, Script { speech: DEMO_GREETING.to_owned(), ..Script::default() }).await;
        }
        Some(url) => flow::request(sim, index, url, &[]).await,
    }
    Ok(SimCall::from(&sim.state().calls[index]))
}

pub(crate) async fn respond(sim: &Arc<Sim>, sid: &str, action: CallAction) -> Result<SimCall, &'static str> {
    let (index, is_ringing) = {
        let state = sim.state();
        let index = state.calls.iter().position(|call| call.sid == sid && !call.has_ended());
        let index = index.ok_or("call not found or already ended")?;
        (index, state.calls[index].status == Ringing)
    };

    match action {
        CallAction::Press(key @ ('0'..='9' | '*' | '#')) => {
            flow::give_input(sim, index, Some(("Digits", &key.to_string()))).await;
        }
        CallAction::Press(_) => return Err("key must be 0-9, *, or #"),
        CallAction::Say(words) => {
            flow::speak(sim, index, &words).await;
            flow::give_input(sim, index, Some(("SpeechResult", &words))).await;
        }
        CallAction::SayAndHangUp(words) => {
            flow::speak(sim, index, &words).await;
            flow::end(sim, index, Completed).await;
        }
        CallAction::PressAfterScreening(key) => flow::press_after_screening(sim, index, key).await,
        CallAction::TalkOver(words) => flow::give_input(sim, index, Some(("SpeechResult", &words))).await,
        CallAction::Wait | CallAction::Voicemail => flow::give_input(sim, index, None).await,
        CallAction::RingOut | CallAction::HangUp if is_ringing => flow::end(sim, index, NoAnswer).await,
        CallAction::Busy if is_ringing => flow::end(sim, index, Busy).await,
        CallAction::RingOut | CallAction::Busy | CallAction::HangUp => flow::end(sim, index, Completed).await,
    }
    Ok(SimCall::from(&sim.state().calls[index]))
}
