//! Decides whether each due notice is sent, bundled, delayed, or dropped.
//!
//! The store reads the rows, runs [`Dispatch`], and writes the result in one transaction under the sender's
//! lock.

mod bundle;
mod conversations_now;
mod first_urgent;
mod recent_texts;

pub use bundle::{Bundle, can_be_bundled};
pub use conversations_now::{ConversationsNow, LatestNotices, is_fresh};
pub use first_urgent::FirstUrgentChats;
pub use recent_texts::RecentTexts;

use std::collections::HashSet;
use std::time::Duration;

use super::budget::{Admission, CapWarning, MAILS_PER_DAY, SenderBudget, SpendRules};
use super::bundling::{FloodRules, Summary};
use super::calls::RecentCalls;
use crate::delivery::{
    BESIDE_TEXTS, Delivery, DeliveryPolicy, DeliveryReason, MAIL, NewAttempt, NewDelivery, Transition, begin,
    hold_back, if_too_old, no_longer_due, postpone, withdraw,
};
use crate::ids::DeliveryId;
use crate::people::recipient::Recipient;
use crate::phone::Country;
use crate::reaching::CustomerChecks;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// How long a notice waits for room under the daily cap. Only a tiny cap makes it wait more than a day.
const OVER_CAP_MAX: Duration = Duration::from_secs(3 * 86_400);

/// Composes the text of a delivery or a bundle.
pub type PrepareText<'a> =
    dyn Fn(&Delivery, Option<&Summary>, &NotificationSettings) -> NewAttempt + Send + Sync + 'a;

/// Plans the notices about the daily cap.
pub type PlanCapWarning<'a> =
    dyn Fn(CapWarning, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

pub struct ClaimRequest<'a> {
    /// The sender whose budget is charged.
    pub sender: &'a str,
    /// The sender's per-chat numbers. Each represents one chat on a recipient's phone.
    pub chat_numbers: &'a [String],
    /// Only these providers' notices are claimed; the rest are left to notifiers with credentials for them.
    pub providers: &'a [&'a str],
    pub limit: usize,
    pub urgent_only: bool,
    /// Send time per segment. The daily cap comes from the stored settings.
    pub segment_time: Duration,
    /// Rate limit per phone.
    pub flood: FloodRules,
    /// Sets the attempt's lease and the maximum age of notices.
    pub policy: &'a DeliveryPolicy,
    pub now: Timestamp,
    /// Used if the business hasn't set a country.
    pub default_country: Country,
    pub prepare: &'a PrepareText<'a>,
    pub plan_cap_warning: &'a PlanCapWarning<'a>,
}

impl ClaimRequest<'_> {
    pub fn is_mail(&self) -> bool {
        self.sender == MAIL
    }

    /// Whether the delivery uses the channel being claimed: text, email, push, or call.
    pub fn is_same_way(&self, delivery: &Delivery) -> bool {
        if BESIDE_TEXTS.contains(&self.sender) {
            delivery.provider == self.sender
        } else {
            delivery.is_text()
        }
    }

    fn rules(&self, settings: &NotificationSettings) -> SpendRules {
        SpendRules {
            segment_time: self.segment_time,
            // A low cap is meant for texts: emails are free, and calls have their own limits.
            daily_cap: settings.daily_cap_segments.max(if BESIDE_TEXTS.contains(&self.sender) {
                MAILS_PER_DAY
            } else {
                0
            }),
            today: settings.day_at(self.now),
        }
    }
}

/// The settings and recipients as read in one transaction.
#[derive(Debug, Default)]
pub struct Company {
    pub settings: NotificationSettings,
    pub recipients: Vec<Recipient>,
}

/// The outcome for a due notice that isn't sent now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// Waits for a bundle, the end of quiet hours or tomorrow's cap.
    HeldBack,
    /// No longer needed.
    Withdrawn,
    /// Expired, or over the cap and useless by tomorrow.
    GivenUp,
    /// Stays due for a later claim.
    Left,
}

/// Merges newly planned deliveries that are due into `due`, by priority and up to the limit. Returns the rest.
pub fn choose(due: &mut Vec<Delivery>, planned: Vec<Delivery>, request: &ClaimRequest<'_>) -> Vec<Delivery> {
    let is_due = |delivery: &Delivery| {
        delivery.next_at.is_some_and(|at| at <= request.now)
            && request.providers.contains(&&*delivery.provider)
    };
    let (now, mut later): (Vec<_>, Vec<_>) = planned.into_iter().partition(is_due);
    let written = due.len();
    let mut candidates: Vec<(bool, Delivery)> = due.drain(..).map(|delivery| (false, delivery)).collect();
    candidates.extend(now.into_iter().map(|delivery| (true, delivery)));
    if candidates.len() > written {
        candidates.sort_by_key(|(_, delivery)| (delivery.priority(), delivery.next_at));
    }
    for (is_new, delivery) in candidates {
        if due.len() < request.limit {
            due.push(delivery);
        } else if is_new {
            later.push(delivery);
        }
    }
    later
}

/// The decisions of one claim. A stored notice that appears in neither list is unchanged, and stays due.
pub struct Dispatch<'a> {
    request: &'a ClaimRequest<'a>,
    company: &'a Company,
    /// Candidates that are not stored yet.
    new: &'a HashSet<DeliveryId>,
    pub budget: SenderBudget,
    pub granted: Vec<(Bundle, NewAttempt)>,
    pub others: Vec<(Delivery, Fate)>,
    /// When sending can resume, if the budget delayed a notice.
    pub wait_until: Option<Timestamp>,
    is_cap_reached: bool,
    has_neared_customer_cap: bool,
}

impl<'a> Dispatch<'a> {
    pub fn new(
        request: &'a ClaimRequest<'a>,
        company: &'a Company,
        budget: SenderBudget,
        new: &'a HashSet<DeliveryId>,
    ) -> Self {
        Self {
            request,
            company,
            new,
            budget,
            granted: Vec::new(),
            others: Vec::new(),
            wait_until: None,
            is_cap_reached: false,
            has_neared_customer_cap: false,
        }
    }

    /// Processes notices to staff, in order.
    pub fn alerts(&mut self, due: Vec<Delivery>, conversations: &ConversationsNow, mut recent: RecentTexts) {
        let mut texts = Vec::new();
        let mut calls = conversations.calls.clone();
        for mut delivery in due {
            conversations.first_urgent.restore_share(&mut delivery);
            let objection = self.objection(&mut delivery, conversations, &recent);
            match objection
                .or_else(|| self.objection_to_call(&delivery, &conversations.first_urgent, &mut calls))
            {
                Some((transition, fate)) => self.put_aside(delivery, &transition, fate),
                None => Bundle::add(&mut texts, delivery),
            }
        }
        let now = self.request.now;
        for text in texts {
            // Notices loaded along with a bundle can push the number of texts over the limit.
            let is_full = self.granted.len() >= self.request.limit;
            if let Some(until) = self.wait_until.or(is_full.then_some(now)) {
                self.leave(text, until);
            } else if let Some(until) = recent.held_until(&text, now) {
                for delivery in text.into_deliveries() {
                    self.put_aside(
                        delivery,
                        &hold_back(DeliveryReason::ManyChats, until, now),
                        Fate::HeldBack,
                    );
                }
            } else {
                self.admit(text);
            }
        }
    }

    /// Processes texts to customers, using the send capacity left after staff notices.
    pub fn answers(&mut self, due: Vec<Delivery>, mut checks: CustomerChecks<'_>) {
        let (request, settings) = (self.request, checks.texting.settings);
        let (rules, now) = (request.rules(settings), request.now);
        for mut delivery in due {
            if self.granted.len() >= request.limit {
                break;
            }
            let attempt = (request.prepare)(&delivery, None, settings);
            if let Err(reason) = checks.check(&delivery, attempt.segments) {
                let end = no_longer_due(&delivery.progress(), reason);
                self.put_aside(delivery, &end, Fate::Withdrawn);
            } else if let Admission::Wait(until) = self.budget.admit_beside_cap(attempt.segments, &rules, now)
            {
                self.wait_until = Some(until);
            } else {
                let was_near = checks.is_near_cap();
                checks.count(&delivery, attempt.segments);
                self.has_neared_customer_cap |= !was_near && checks.is_near_cap();
                delivery.apply(&begin(request.policy, now), now);
                self.granted.push((Bundle { delivery, others: Vec::new() }, attempt));
            }
        }
    }

    /// Returns the daily cap warning that is now due, if any, and records it in the budget.
    pub fn cap_warning(&mut self) -> Option<CapWarning> {
        if self.has_neared_customer_cap && !self.request.is_mail() {
            return Some(CapWarning::CustomersNear);
        }
        let rules = self.request.rules(&self.company.settings);
        self.budget
            .cap_warning(self.is_cap_reached, &rules)
            .filter(|_| !BESIDE_TEXTS.contains(&self.request.sender))
    }

    /// Every delivery that has to be written.
    pub fn decided(&self) -> impl Iterator<Item = &Delivery> {
        let told = self.granted.iter().flat_map(|(text, _)| text.deliveries());
        told.chain(self.others.iter().map(|(delivery, _)| delivery))
    }

    pub fn count(&self, fate: Fate) -> usize {
        self.others.iter().filter(|(_, its)| *its == fate).count()
    }

    /// Returns the transition that delays or cancels a notice regardless of budget; `None` if it can be sent.
    fn objection(
        &self,
        delivery: &mut Delivery,
        conversations: &ConversationsNow,
        recent: &RecentTexts,
    ) -> Option<(Transition, Fate)> {
        let now = self.request.now;
        if let Some(end) = if_too_old(&delivery.progress(), self.request.policy, now) {
            return Some((end, Fate::GivenUp));
        }
        let wait = match conversations.recheck(delivery, self.company, now) {
            Err(reason) => return Some((no_longer_due(&delivery.progress(), reason), Fate::Withdrawn)),
            Ok(not_before) if not_before > now => {
                match delivery.reason.filter(|reason| reason.is_held_back()) {
                    Some(reason) => hold_back(reason, not_before, now),
                    None => postpone(not_before),
                }
            }
            Ok(_) => {
                let until = recent.reminder_waits_until(delivery, &self.company.settings, now)?;
                hold_back(DeliveryReason::ManyChats, until, now)
            }
        };
        Some((wait, Fate::HeldBack))
    }

    fn objection_to_call(
        &self,
        call: &Delivery,
        first: &FirstUrgentChats,
        recent: &mut RecentCalls,
    ) -> Option<(Transition, Fate)> {
        let recipient = call.recipient_id.filter(|_| call.is_call() && call.kind.is_urgent())?;
        match recent.admit(recipient, call.conversation_id, first.call_reserve(call), self.request.now) {
            Ok(at) => (at > self.request.now).then(|| (postpone(at), Fate::HeldBack)),
            Err(reason) => Some((no_longer_due(&call.progress(), reason), Fate::Withdrawn)),
        }
    }

    /// Reserves budget for a text and, if granted, starts its attempt.
    fn admit(&mut self, mut text: Bundle) {
        let (request, settings) = (self.request, &self.company.settings);
        let (rules, now, kind) = (request.rules(settings), request.now, text.delivery.kind);
        let attempt = (request.prepare)(&text.delivery, text.summary(settings, request).as_ref(), settings);
        // An urgent notice's first attempt bypasses an open circuit, in case the problem has been fixed.
        let tries_anyway = kind.is_urgent() && text.delivery.attempts == 0;
        let circuit = self.budget.circuit_until.take_if(|_| tries_anyway);
        let admission = self.budget.admit(attempt.segments, text.reserve(), &rules, now);
        self.budget.circuit_until = self.budget.circuit_until.or(circuit);
        match admission {
            Admission::Granted => {
                text.delivery.apply(&begin(request.policy, now), now);
                for other in &mut text.others {
                    other.apply(&withdraw(DeliveryReason::Overtaken), now);
                    other.told_with = Some(text.delivery.id);
                }
                self.granted.push((text, attempt));
            }
            Admission::CapReached => {
                self.is_cap_reached = true;
                for delivery in text.into_deliveries() {
                    if kind.rules().can_wait && now.since(delivery.created_at) < OVER_CAP_MAX {
                        let wait = hold_back(DeliveryReason::DailyCap, rules.today.ends_at, now);
                        self.put_aside(delivery, &wait, Fate::HeldBack);
                    } else {
                        self.put_aside(delivery, &withdraw(DeliveryReason::DailyCap), Fate::GivenUp);
                    }
                }
            }
            Admission::Wait(until) => {
                self.wait_until = Some(until);
                self.leave(text, until);
            }
        }
    }

    fn put_aside(&mut self, mut delivery: Delivery, transition: &Transition, fate: Fate) {
        delivery.apply(transition, self.request.now);
        self.others.push((delivery, fate));
    }

    /// New notices, and those in a bundle being resent, must be saved so a later claim can find them.
    fn leave(&mut self, text: Bundle, until: Timestamp) {
        for mut delivery in text.into_deliveries() {
            if delivery.next_at.is_none() || self.new.contains(&delivery.id) {
                delivery.next_at.get_or_insert(until);
                self.others.push((delivery, Fate::Left));
            }
        }
    }
}

#[cfg(test)]
mod tests;
