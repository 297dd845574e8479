//! Handles each step of a customer's call, and returns the TwiML for the next.
//!
//! No step depends on this process having handled the one before, so a call survives a restart.

use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use deskbell_domain::conversations::auto_replies::AutoReplyRules;
use deskbell_domain::incoming_calls::{
    CALL_TIME_LIMIT, CallState, CallerPrompts, ForwardingLimits, RECIPIENT_PROMPT, RING_TIME,
    SCREENING_PROMPT, caller_number, person_to_ring,
};
use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_runtime::Settings;
use deskbell_store::model::incoming_call::{Call, CallContext, CallEvent};
use deskbell_twilio::callback::IncomingCall;
use deskbell_twilio::twiml::{self, Forward, Speech};
use serde::Deserialize;
use url::Url;

use crate::engine::{Engine, StepError};

/// How long a teammate who pressed 1 waits for the database before they're connected anyway.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(1);

/// A step after the first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize, utoipa::ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum CallStep {
    /// The teammate's phone picked up.
    Screen,
    /// The teammate pressed a key, or didn't.
    Accept,
    /// Ringing or the conversation ended.
    Dialed,
    /// The caller said what they need, or stayed silent.
    Speech,
    /// The caller pressed a key, or didn't.
    Consent,
    /// The call ended.
    Status,
}

deskbell_domain::stable_names!(CallStep {
    Screen = "screen",
    Accept = "accept",
    Dialed = "dialed",
    Speech = "speech",
    Consent = "consent",
    Status = "status",
});

pub(crate) struct IncomingCalls {
    engine: Engine,
    /// sms-notifier's public URL.
    base_url: Url,
    default_country: Country,
    /// The caller ID of calls about urgent chats.
    own_number: Option<String>,
    limits: Mutex<ForwardingLimits>,
}

impl IncomingCalls {
    pub(crate) fn new(engine: Engine, base_url: Url, settings: &Settings) -> Self {
        let own_number = settings.sms_provider().ok().and_then(|provider| provider.call_number());
        Self {
            engine,
            base_url,
            default_country: settings.notifications.default_country(),
            own_number,
            limits: Mutex::default(),
        }
    }

    pub(crate) async fn start(&self, call: &IncomingCall) -> Result<String, StepError> {
        let (store, now, number) = (self.engine.store(), self.engine.clock().now(), self.caller(call));
        let stored = number.as_ref().map(|number| Call { sid: &call.call_sid, from: number.as_e164() });
        let context = self.context(number.as_ref()).await?;
        if context.recipients.iter().any(|person| Some(&person.phone) == number.as_ref()) {
            return Ok(twiml::say(RECIPIENT_PROMPT));
        }
        // A teammate's phone that forwards calls here must not answer its own ringing.
        let is_loop = match stored {
            Some(stored) => store.is_ringing_for(stored, now).await?,
            None => false,
        };
        if context.is_blocked || is_loop || call.from == call.to {
            return Ok(twiml::REJECT.to_owned());
        }
        let person =
            person_to_ring(&context.rules.settings, &context.recipients, call.forwarded_from.as_deref(), now)
                .filter(|_| {
                    let mut limits = self.limits.lock().unwrap_or_else(PoisonError::into_inner);
                    limits.try_forward(&call.call_sid, &call.from, now)
                });
        if let Some(stored) = stored {
            let state = if person.is_some() { CallState::Ringing } else { CallState::Missed };
            store.start_call(stored, state, now).await?;
        }
        let Some(person) = person else { return Ok(self.take_message(&context.rules, number.is_some())) };
        store.start_forwarded_call(&call.call_sid, person.id, stored.map(|call| call.from), now).await?;
        Ok(twiml::forward(Forward {
            to: person.phone.as_e164(),
            caller_id: number.as_ref().map_or(&call.to, PhoneNumber::as_e164),
            ring_time: RING_TIME,
            time_limit: CALL_TIME_LIMIT,
            screening_url: &self.teammate_url(CallStep::Screen, &call.call_sid),
            action: &self.url(CallStep::Dialed),
        }))
    }

    /// On the teammate's side, `call.call_sid` must be the customer's call.
    pub(crate) async fn advance(&self, step: CallStep, call: &IncomingCall) -> Result<String, StepError> {
        let (number, pressed_1) = (self.caller(call), call.digits.as_deref() == Some("1"));
        let speech = call.speech.as_deref().unwrap_or_default();
        let event = match step {
            CallStep::Screen => {
                let prompt = Speech { text: SCREENING_PROMPT, locale: None };
                return Ok(twiml::announce(
                    &[prompt],
                    Some(&self.teammate_url(CallStep::Accept, &call.call_sid)),
                ));
            }
            CallStep::Accept if pressed_1 => {
                // If this fails, `Dialed` records the answer.
                let _best_effort =
                    tokio::time::timeout(ANSWER_TIMEOUT, self.record(call, CallEvent::Answered)).await;
                return Ok(twiml::CONNECT.to_owned());
            }
            CallStep::Accept => return Ok(hang_up()),
            CallStep::Dialed if call.was_bridged => CallEvent::Connected,
            CallStep::Dialed => CallEvent::NotConnected,
            CallStep::Speech => CallEvent::Spoke(speech),
            CallStep::Consent => CallEvent::Finished { agrees_to_texts: pressed_1 },
            CallStep::Status if call.status.has_ended() => CallEvent::Ended,
            CallStep::Status => return Ok(hang_up()),
        };
        self.record(call, event).await?;
        if matches!(step, CallStep::Dialed | CallStep::Status) {
            self.engine.store().end_forwarded_call(&call.call_sid, self.engine.clock().now()).await?;
        }
        if call.status.has_ended() || call.was_bridged {
            return self.record(call, CallEvent::Ended).await.map(|()| hang_up());
        }
        let context = self.context(number.as_ref()).await?;
        match step {
            CallStep::Dialed => Ok(self.take_message(&context.rules, number.is_some())),
            CallStep::Speech => self.after_speech(call, speech, &context).await,
            _ => {
                let (prompts, locale) = prompts(&context.rules);
                Ok(twiml::say_all(&[Speech { text: prompts.goodbye, locale: Some(&locale) }]))
            }
        }
    }

    fn take_message(&self, rules: &AutoReplyRules, has_number: bool) -> String {
        let ((prompts, locale), business) = (prompts(rules), &rules.settings.business_name);
        let locale = Some(locale.as_str());
        if !has_number {
            return twiml::say_all(&[Speech { text: &prompts.hidden_number(business), locale }]);
        }
        let keywords = rules.settings.urgent_words.by_language().get(prompts.language);
        let greeting = Speech { text: &prompts.greeting(business), locale };
        twiml::ask_for_speech(greeting, keywords.map_or(&[], Vec::as_slice), &self.url(CallStep::Speech))
    }

    /// Gives safety advice if it's needed, then offers texts if the caller can get them.
    async fn after_speech(
        &self,
        call: &IncomingCall,
        speech: &str,
        context: &CallContext,
    ) -> Result<String, StepError> {
        let (rules, now) = (&context.rules, self.engine.clock().now());
        let (prompts, locale) = prompts(rules);
        let spoken = |text| Speech { text, locale: Some(&locale) };
        let advice = rules.safety_advice(&[speech.to_owned()], Some(prompts.language), None, now);
        // Someone in danger should leave, and the team should hear of it, without waiting for another question.
        if context.is_textable && advice.is_none() {
            let question = prompts.consent(&rules.settings.business_name);
            return Ok(twiml::ask_for_key(spoken(&question), &self.url(CallStep::Consent)));
        }
        self.record(call, CallEvent::Finished { agrees_to_texts: false }).await?;
        let advice = advice.map(|advice| advice.text).unwrap_or_default();
        Ok(twiml::say_all(&[spoken(&advice), spoken(prompts.goodbye)]))
    }

    /// Our own number counts as hidden: it's our call that a teammate's phone forwarded back, or a main line that
    /// doesn't pass on the caller's number.
    fn caller(&self, call: &IncomingCall) -> Option<PhoneNumber> {
        caller_number(&call.from).filter(|number| Some(number.as_e164()) != self.own_number.as_deref())
    }

    async fn context(&self, number: Option<&PhoneNumber>) -> Result<CallContext, StepError> {
        Ok(self.engine.store().call_context(number.map(PhoneNumber::as_e164), self.default_country).await?)
    }

    /// Calls from hidden numbers aren't stored.
    async fn record(&self, call: &IncomingCall, event: CallEvent<'_>) -> Result<(), StepError> {
        let Some(number) = self.caller(call) else { return Ok(()) };
        let stored = Call { sid: &call.call_sid, from: number.as_e164() };
        Ok(self.engine.store().record_call_event(stored, event, self.engine.clock().now()).await?)
    }

    fn url(&self, step: CallStep) -> Url {
        let mut url = self.base_url.clone();
        url.set_path(&format!("{}/twilio/voice/{step}", self.base_url.path().trim_end_matches('/')));
        url
    }

    /// The teammate's side is a separate call at Twilio, so its URLs name the customer's.
    fn teammate_url(&self, step: CallStep, call_sid: &str) -> Url {
        let mut url = self.url(step);
        url.query_pairs_mut().append_pair("call", call_sid);
        url
    }
}

/// The prompts in the widget's language, and that language as spoken in the business's country.
fn prompts(rules: &AutoReplyRules) -> (&'static CallerPrompts, String) {
    let prompts = CallerPrompts::for_locale(rules.site.widget.locale.as_deref());
    let country = rules.settings.country.unwrap_or(rules.default_country);
    (prompts, format!("{}-{}", prompts.language, country.code()))
}

fn hang_up() -> String {
    twiml::say_all(&[])
}
