//! Chooses the automatic texts that a customer gets after they text or call.
//!
//! The store loads a [`Situation`] whenever something may be due. Each rule looks at what was already sent, so
//! choosing twice is harmless.

use std::time::Duration;

use super::is_opt_out_request;
use crate::auto_replies::AutoReplyRules;
use crate::business::business_hours::is_open;
use crate::delivery::SEND_DEADLINE;
use crate::notice_facts::TextPurpose;
use crate::notices::templates;
use crate::time::Timestamp;
use crate::urgency::can_wait::CorrectionOffer;
use crate::urgent_keywords::{hazard_language, is_hazard};

/// No receipt is sent within this time of any other text, so that two auto-responders can't loop.
pub const COOLDOWN: Duration = Duration::from_hours(24);
/// Per chat, within the cooldown.
const REFUSALS_MAX: usize = 3;

#[derive(Debug)]
pub struct AutomaticText {
    pub purpose: TextPurpose,
    pub body: String,
}

pub struct Situation<'a> {
    pub rules: &'a AutoReplyRules,
    pub locale: &'a str,
    /// What was queued for the customer within the [`COOLDOWN`], whether or not it arrived.
    pub earlier: Vec<EarlierText>,
    /// Whether they just wrote, need a reply, and have none on its way.
    pub is_waiting: bool,
    /// Whether they started the chat by phone, or asked for texts during a call.
    pub expects_text: bool,
    /// Their recent texts, which may report a hazard.
    pub messages: Vec<String>,
    /// Whether they've reported a different hazard since the last safety advice.
    pub has_new_hazard: bool,
    /// When the chat was marked not urgent, if that was recent. A hazard that's reported after that is a new one.
    pub lowered_at: Option<Timestamp>,
    pub opt_out: Option<OptOut<'a>>,
    /// When they last texted a file that was refused. `None` for a blocked number.
    pub file_refused_at: Option<Timestamp>,
    pub emergency: Option<NewEmergency>,
    pub due_offer: Option<TextOffer>,
    /// Whether an urgent chat would reach anyone. Matters only with an `emergency` or a `due_offer`.
    pub can_notify_staff: bool,
    pub now: Timestamp,
}

#[derive(Clone, Copy, Debug)]
pub struct EarlierText {
    pub at: Timestamp,
    /// `None` for a staff reply.
    pub purpose: Option<TextPurpose>,
}

#[derive(Clone, Copy, Debug)]
pub struct OptOut<'a> {
    pub at: Timestamp,
    pub words: &'a str,
}

/// An emergency that the customer just began by text, or in a call where they asked for texts.
#[derive(Clone, Copy, Debug)]
pub struct NewEmergency {
    /// When the wait began, or the chat was last marked not urgent. A receipt before that was for another emergency.
    pub since: Timestamp,
    /// `None` unless they may take it back by texting LATER.
    pub correction: Option<CorrectionOffer>,
}

/// Why a customer is offered a way to make their chat urgent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextOffer {
    /// No one is likely to see their message soon.
    WhileWaiting,
    /// They texted LATER, and the offer confirms it.
    AfterLater,
    /// They wrote again after the chat was marked not urgent.
    AfterNotUrgent,
}

impl Situation<'_> {
    /// The texts that are due, in the order to send them.
    pub fn choose_texts(&self) -> Vec<AutomaticText> {
        let mut texts = Vec::new();
        texts.extend(self.opt_out_confirmation());
        texts.extend(self.safety_advice().or_else(|| self.urgent_receipt()));
        texts.extend(self.file_refusal());

        // Any other text already shows that their message arrived.
        let has_heard_from_us = !texts.is_empty() || !self.earlier.is_empty();
        let wants_receipt = self.is_waiting && self.expects_text && self.rules.settings.acknowledge_texts;
        if wants_receipt && !has_heard_from_us {
            texts.push(self.receipt());
        } else {
            texts.extend(self.offer());
        }
        texts
    }

    fn opt_out_confirmation(&self) -> Option<AutomaticText> {
        let OptOut { at, words } = self.opt_out?;
        let purpose = TextPurpose::OptOutConfirmation { opted_out_at: at };

        // Twilio confirms keywords such as STOP itself.
        let is_in_own_words = is_opt_out_request(words);
        let is_recent = self.now.since(at) < COOLDOWN;
        let was_confirmed = !self.times_sent(|sent| sent == purpose).is_empty();
        if !is_in_own_words || !is_recent || was_confirmed {
            return None;
        }

        Some(AutomaticText { purpose, body: templates::opt_out_confirmation(self.business(), self.locale) })
    }

    /// The advice also acknowledges the emergency, so that someone leaving their house has only one text to read.
    fn safety_advice(&self) -> Option<AutomaticText> {
        let advised_at = self.times_sent(TextPurpose::is_safety_advice);
        let was_advised = advised_at.into_iter().any(|at| Some(at) >= self.lowered_at);
        if was_advised && !self.has_new_hazard {
            return None;
        }

        let hazard = self.messages.iter().find(|text| is_hazard(text))?;
        let language = hazard_language(hazard, self.locale).unwrap_or(self.locale);
        let advice =
            self.rules.safety_advice(std::slice::from_ref(hazard), Some(language), None, self.now)?;

        let is_also_urgent_receipt = self.emergency_to_acknowledge().is_some();
        let is_alerting = is_also_urgent_receipt && self.can_notify_staff;
        let offers_later =
            self.can_notify_staff && self.emergency.is_some_and(|emergency| emergency.correction.is_some());
        Some(AutomaticText {
            purpose: TextPurpose::SafetyAdvice { is_also_urgent_receipt },
            body: templates::safety_text(self.business(), language, &advice.text, is_alerting, offers_later),
        })
    }

    fn urgent_receipt(&self) -> Option<AutomaticText> {
        let emergency = self.emergency_to_acknowledge()?;
        let phone = self.rules.emergency_phone();

        let body = if self.can_notify_staff {
            templates::urgent_receipt(self.business(), self.locale, phone.as_deref(), emergency.correction)
        } else {
            // Saying that we're notifying the team would be untrue.
            let offers_keyword = false;
            templates::urgent_offer(self.business(), self.locale, phone.as_deref(), offers_keyword)
        };
        Some(AutomaticText { purpose: TextPurpose::UrgentReceipt, body })
    }

    fn emergency_to_acknowledge(&self) -> Option<NewEmergency> {
        let emergency = self.emergency?;
        let was_acknowledged =
            self.times_sent(TextPurpose::is_urgent_receipt).iter().any(|at| *at >= emergency.since);

        (self.rules.settings.acknowledge_texts && !was_acknowledged).then_some(emergency)
    }

    fn file_refusal(&self) -> Option<AutomaticText> {
        let refused_at = self.file_refused_at?;
        let reported_at = self.times_sent(|sent| sent == TextPurpose::FileRefusal);

        let is_recent = self.now.since(refused_at) < SEND_DEADLINE;
        let was_reported = reported_at.iter().any(|at| *at >= refused_at);
        if !is_recent || was_reported || reported_at.len() >= REFUSALS_MAX {
            return None;
        }

        let body = templates::file_refusal(self.business(), self.locale, self.phone_to_show().as_deref());
        Some(AutomaticText { purpose: TextPurpose::FileRefusal, body })
    }

    /// Includes the offer, if one is due.
    fn receipt(&self) -> AutomaticText {
        AutomaticText {
            purpose: self.offer_purpose().unwrap_or(TextPurpose::Receipt),
            body: templates::receipt(
                self.business(),
                self.locale,
                self.phone_to_show().as_deref(),
                self.offers_keyword(),
            ),
        }
    }

    fn offer(&self) -> Option<AutomaticText> {
        let purpose = self.offer_purpose()?;
        let phone = self.phone_to_show();

        let body = if self.due_offer == Some(TextOffer::AfterLater) {
            templates::later_confirmation(
                self.business(),
                self.locale,
                phone.as_deref(),
                self.offers_keyword(),
            )
        } else {
            templates::urgent_offer(self.business(), self.locale, phone.as_deref(), self.offers_keyword())
        };
        Some(AutomaticText { purpose, body })
    }

    /// `None` if no offer is due, or there's neither a keyword nor a number to offer.
    fn offer_purpose(&self) -> Option<TextPurpose> {
        if !self.offers_keyword() && self.phone_to_show().is_none() {
            return None;
        }

        Some(match self.due_offer? {
            TextOffer::WhileWaiting => TextPurpose::UrgentOffer,
            TextOffer::AfterLater | TextOffer::AfterNotUrgent => TextPurpose::UndoOffer,
        })
    }

    /// Whether to say "Reply URGENT", which helps only if that would reach someone.
    const fn offers_keyword(&self) -> bool {
        self.due_offer.is_some() && self.can_notify_staff
    }

    /// The emergency number, after hours or in place of the keyword.
    fn phone_to_show(&self) -> Option<String> {
        let is_closed = !is_open(self.rules.settings.opening_hours.as_ref(), self.now);
        let replaces_keyword = self.due_offer.is_some() && !self.can_notify_staff;

        if is_closed || replaces_keyword { self.rules.emergency_phone() } else { None }
    }

    fn times_sent(&self, matches: impl Fn(TextPurpose) -> bool) -> Vec<Timestamp> {
        self.earlier.iter().filter(|text| text.purpose.is_some_and(&matches)).map(|text| text.at).collect()
    }

    fn business(&self) -> &str {
        &self.rules.settings.business_name
    }
}

#[cfg(test)]
mod tests;
