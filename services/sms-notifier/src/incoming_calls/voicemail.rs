//! Takes a message: the greeting, the caller's turns to speak, and the consent question.

use std::time::Duration;

use deskbell_domain::auto_replies::AutoReplyRules;
use deskbell_domain::business::business_hours::is_open;
use deskbell_domain::incoming_calls::{CallerPrompts, Voicemail, is_valid_caller_id};
use deskbell_domain::phone::{PhoneNumber, extract_number};
use deskbell_domain::urgency::detect::{EmergencyKey, detect_call_urgency};
use deskbell_domain::urgent_keywords::is_hazard;
use deskbell_store::model::incoming_call::{CallContext, CallEvent};
use deskbell_twilio::callback::IncomingCall;
use deskbell_twilio::twiml::{self, Speech};
use url::Url;

use super::{CallStep, IncomingCalls};
use crate::engine::StepError;

const GREETING_PAUSE: Duration = Duration::from_secs(1);
const CONSENT_PAUSE: Duration = Duration::from_secs(5);

pub(super) fn begin(context: &CallContext) -> Voicemail {
    let offers_key = context.can_notify && context.rules.settings.visitor_may_mark_urgent;
    Voicemail { key: offers_key.then_some(EmergencyKey::Offered), turn: 0 }
}

impl IncomingCalls {
    pub(super) fn greet(&self, call: &IncomingCall, context: &CallContext) -> String {
        let rules = &context.rules;
        let voicemail = begin(context);
        let voice = Voice::new(rules);
        let business = &rules.settings.business_name;
        if self.is_own(call) {
            return twiml::say_all(&[voice.say(&voice.prompts.hidden_number(business))]);
        }
        let is_open = is_open(rules.settings.opening_hours.as_ref(), self.engine.clock().now());
        let can_respond_soon = is_open && context.can_notify;
        let phone = if can_respond_soon { None } else { emergency_phone(rules, call) };
        let greeting = voice.prompts.greeting(business, is_open, voicemail.key.is_some(), phone.as_deref());
        twiml::ask_for_key(
            voice.say(&greeting),
            GREETING_PAUSE,
            &self.caller_url(CallStep::Greeted, voicemail),
        )
    }

    pub(super) async fn take_message(
        &self,
        step: CallStep,
        call: &IncomingCall,
        before: Voicemail,
    ) -> Result<String, StepError> {
        let digits = call.digits.as_deref();
        let speech = call.speech.as_deref().unwrap_or_default();
        let voicemail = before.after_digits(digits);
        let record = |event| self.record(call, voicemail, event);
        if voicemail != before {
            record(CallEvent::PressedEmergencyKey).await?;
        }

        let next_turn = match step {
            CallStep::Greeted if voicemail.is_emergency() || self.may_leave_message(call).await => {
                Some(voicemail)
            }
            CallStep::Speech => {
                let next = before.next_turn(digits, speech);
                record(if next.is_some() { CallEvent::Paused(speech) } else { CallEvent::Spoke(speech) })
                    .await?;
                next
            }
            _ => None,
        };

        let CallContext { rules, asks_for_consent, .. } = self.context(call).await?;
        if let Some(turn) = next_turn {
            return Ok(self.listen(call, &rules, turn));
        }

        let voice = Voice::new(&rules);
        let now = self.engine.clock().now();
        let advice = rules.safety_advice(&[speech.to_owned()], Some(voice.prompts.language), None, now);
        // A key pressed during speech may be ignored, so it's offered again.
        let key_offer = voicemail
            .key
            .filter(|key| detect_call_urgency(speech, *key, &rules.settings).is_none())
            .map(|_| voice.prompts.emergency_key.to_owned());
        let consent = asks_for_consent.then(|| voice.prompts.consent(&rules.settings.business_name));
        let question = key_offer.into_iter().chain(consent).collect::<Vec<_>>().join(" ");

        // In an emergency, neither the caller nor the team should wait for another question.
        let asks_question = step == CallStep::Speech
            && !question.is_empty()
            && !is_hazard(speech)
            && !voicemail.is_emergency();
        if asks_question {
            return Ok(twiml::ask_for_key(
                voice.say(&question),
                CONSENT_PAUSE,
                &self.caller_url(CallStep::Consent, voicemail),
            ));
        }

        let agrees_to_texts = step == CallStep::Consent && asks_for_consent && digits == Some("1");
        record(CallEvent::Finished { agrees_to_texts }).await?;
        let advice = advice.map_or_default(|advice| advice.text);
        Ok(twiml::say_all(&[voice.say(&advice), voice.say(voice.prompts.goodbye(voicemail))]))
    }

    /// Over the limit, the call is still recorded as missed.
    async fn may_leave_message(&self, call: &IncomingCall) -> bool {
        let caller = self.caller(call);
        let allowed = self.limits().try_voicemail(
            &call.call_sid,
            caller.as_ref().map(PhoneNumber::as_e164),
            self.engine.clock().now(),
        );
        self.report_limit(allowed.err()).await;
        allowed.is_ok()
    }

    fn listen(&self, call: &IncomingCall, rules: &AutoReplyRules, voicemail: Voicemail) -> String {
        let voice = Voice::new(rules);
        twiml::ask_for_speech(
            voice.say(&voice.prompts.question(voicemail, is_valid_caller_id(&call.from))),
            rules.settings.urgent_words.by_language().get(voice.prompts.language).map_or(&[], Vec::as_slice),
            &self.caller_url(CallStep::Speech, voicemail),
            &self.caller_url(CallStep::Partial, voicemail),
        )
    }

    fn caller_url(&self, step: CallStep, Voicemail { key, turn }: Voicemail) -> Url {
        let mut url = self.url(step);
        url.query_pairs_mut()
            .append_pair("turn", &turn.to_string())
            .extend_pairs(key.map(|key| ("key", key.as_str())));
        url
    }
}

/// `None` if it's the number that the caller just dialed.
fn emergency_phone(rules: &AutoReplyRules, call: &IncomingCall) -> Option<String> {
    let country = rules.settings.country.unwrap_or(rules.default_country);
    let number = extract_number(rules.site.emergency_phone.as_deref()?, country)
        .filter(|number| *number != call.to && Some(number) != call.forwarded_from.as_ref())?;
    Some(PhoneNumber::from_e164_stored(&number).map_or(number, |number| number.format_for(country)))
}

/// The prompts in the widget's language, and that language as spoken in the business's country.
struct Voice {
    prompts: &'static CallerPrompts,
    locale: String,
}

impl Voice {
    fn new(rules: &AutoReplyRules) -> Self {
        let prompts = CallerPrompts::for_locale(rules.site.widget.locale.as_deref());
        let country = rules.settings.country.unwrap_or(rules.default_country);
        Self { prompts, locale: format!("{}-{}", prompts.language, country.code()) }
    }

    fn say<'a>(&'a self, text: &'a str) -> Speech<'a> {
        Speech { text, locale: Some(&self.locale) }
    }
}
