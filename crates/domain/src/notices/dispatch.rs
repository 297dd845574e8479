//! Decides whether each due notice is sent, bundled, delayed, or dropped.
//!
//! The store reads the rows, runs [`Dispatch`], and writes the result in one transaction under the sender's
//! lock.

mod bundle;
mod filtered;
mod first_urgent_chats;
mod recap;
mod recent_texts;
mod recheck;
mod send_order;

pub use bundle::{Bundle, can_be_bundled};
pub use filtered::FilteredChat;
pub use first_urgent_chats::FirstUrgentChats;
pub use recap::SentText;
pub use recent_texts::RecentTexts;
pub use recheck::{LatestNotices, RecheckContext, is_fresh};
pub use send_order::{ORDER_WAIT_MAX, keeps_order};

use std::collections::HashSet;
use std::time::Duration;

use self::send_order::{ORDER_RECHECK_DELAY, must_wait_for};
use super::budget::{Admission, CapWarning, EMAILS_PER_DAY, SenderBudget, SpendRules};
use super::bundling::{BundleSummary, FloodRules};
use super::call_limits::{RecentCalls, UrgentCall};
use super::kind::FULL_TEXT_SEGMENTS;
use super::template_facts::TextLength;
use crate::delivery::{
    Channel, Delivery, DeliveryPolicy, DeliveryReason, NewAttempt, NewDelivery, Transition, begin_attempt,
    cancel_obsolete, fail_if_expired, hold_back, postpone, suppress,
};
use crate::ids::DeliveryId;
use crate::offline_replies::CustomerChecks;
use crate::phone::Country;
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

const OPT_OUT_REPLAY_WAIT: Duration = Duration::from_secs(5);

/// How long a notice waits for room under the daily cap. Only a tiny cap makes it wait more than a day.
const MAX_CAP_WAIT: Duration = Duration::from_secs(3 * 86_400);

/// Composes the text of a delivery or a bundle.
pub type PrepareText<'a> =
    dyn Fn(&Delivery, Option<&BundleSummary>, &NotificationSettings) -> NewAttempt + Send + Sync + 'a;

/// Plans the notices about the daily cap.
pub type PlanCapWarning<'a> =
    dyn Fn(CapWarning, &NotificationSettings, &[Recipient]) -> Vec<NewDelivery> + Send + Sync + 'a;

pub struct LeaseRequest<'a> {
    /// The sender whose budget is charged.
    pub sender: &'a str,
    /// The sender's per-chat numbers. Each represents one chat on a recipient's phone.
    pub chat_numbers: &'a [String],
    /// Only these providers' notices are leased; the rest are left to notifiers with credentials for them.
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

impl LeaseRequest<'_> {
    pub fn is_email(&self) -> bool {
        Channel::of(self.sender) == Channel::Email
    }

    /// Whether the delivery uses the channel being leased: text, email, push, or call.
    pub fn is_same_channel(&self, delivery: &Delivery) -> bool {
        delivery.channel() == Channel::of(self.sender)
    }

    fn rules(&self, settings: &NotificationSettings) -> SpendRules {
        // A low cap is meant for texts: emails are free, and calls have their own limits.
        let cap_min = if Channel::of(self.sender) == Channel::Sms { 0 } else { EMAILS_PER_DAY };
        SpendRules {
            segment_time: self.segment_time,
            daily_cap: settings.daily_cap_segments.max(cap_min),
            today: settings.day_at(self.now),
        }
    }
}

/// The settings and recipients as read in one transaction.
#[derive(Debug, Default)]
pub struct BusinessSnapshot {
    pub settings: NotificationSettings,
    pub recipients: Vec<Recipient>,
}

/// The outcome for a due notice that isn't sent now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnsentOutcome {
    /// Waits for a bundle, the end of quiet hours or tomorrow's cap.
    HeldBack,
    /// No longer needed.
    Canceled,
    /// Expired, or over the cap and useless by tomorrow.
    Dropped,
    /// Stays due for a later batch.
    StillDue,
}

/// Merges newly planned deliveries that are due into `due`, by priority and up to the limit. Returns the rest.
pub fn merge_due(
    due: &mut Vec<Delivery>,
    planned: Vec<Delivery>,
    request: &LeaseRequest<'_>,
) -> Vec<Delivery> {
    let is_due = |delivery: &Delivery| {
        delivery.next_at.is_some_and(|at| at <= request.now)
            && request.providers.contains(&&*delivery.provider)
    };
    let (due_now, mut later): (Vec<_>, Vec<_>) = planned.into_iter().partition(is_due);
    let stored_count = due.len();
    let mut candidates: Vec<(bool, Delivery)> = due.drain(..).map(|delivery| (false, delivery)).collect();
    candidates.extend(due_now.into_iter().map(|delivery| (true, delivery)));
    if candidates.len() > stored_count {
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

/// The decisions of one batch. A stored notice that appears in neither list is unchanged, and stays due.
pub struct Dispatch<'a> {
    request: &'a LeaseRequest<'a>,
    business: &'a BusinessSnapshot,
    /// Candidates that are not stored yet.
    unsaved: &'a HashSet<DeliveryId>,
    /// Texts from earlier batches that are being sent or are about to be retried.
    unfinished: &'a [Delivery],
    pub budget: SenderBudget,
    pub granted: Vec<(Bundle, NewAttempt)>,
    pub unsent: Vec<(Delivery, UnsentOutcome)>,
    /// When sending can resume, if the budget delayed a notice.
    wait_until: Option<Timestamp>,
    /// Whether a text is waiting for an earlier one to the same number.
    is_keeping_order: bool,
    is_cap_reached: bool,
    has_neared_customer_cap: bool,
}

impl<'a> Dispatch<'a> {
    pub fn new(
        request: &'a LeaseRequest<'a>,
        business: &'a BusinessSnapshot,
        budget: SenderBudget,
        unsaved: &'a HashSet<DeliveryId>,
        unfinished: &'a [Delivery],
    ) -> Self {
        Self {
            request,
            business,
            unsaved,
            unfinished,
            budget,
            granted: Vec::new(),
            unsent: Vec::new(),
            wait_until: None,
            is_keeping_order: false,
            is_cap_reached: false,
            has_neared_customer_cap: false,
        }
    }

    /// Processes notices to staff, in order.
    pub fn dispatch_to_staff(
        &mut self,
        due: Vec<Delivery>,
        context: &RecheckContext,
        mut recent: RecentTexts,
    ) {
        let mut texts = Vec::new();
        let mut calls = context.calls.clone();
        for mut delivery in due {
            context.first_urgent.restore_quota(&mut delivery);
            let blocker = self.blocker(&mut delivery, context, &recent);
            match blocker.or_else(|| self.call_blocker(&delivery, &context.first_urgent, &mut calls)) {
                Some((transition, outcome)) => self.record_unsent(delivery, &transition, outcome),
                None => Bundle::add(&mut texts, delivery),
            }
        }
        let now = self.request.now;
        for text in texts {
            // Notices loaded along with a bundle can push the number of texts over the limit.
            let is_full = self.granted.len() >= self.request.limit;
            if let Some(until) = self.wait_until.or(is_full.then_some(now)) {
                self.leave_for_next_batch(text, until);
            } else if self.is_behind_another_text(&text.delivery) {
                self.is_keeping_order = true;
                self.leave_for_next_batch(text, now);
            } else if let Some(until) = recent.held_until(&text, now) {
                for delivery in text.into_deliveries() {
                    self.record_unsent(
                        delivery,
                        &hold_back(DeliveryReason::ManyChats, until, now),
                        UnsentOutcome::HeldBack,
                    );
                }
            } else {
                self.admit(text, context);
            }
        }
    }

    /// Processes texts to customers, using the send capacity left after staff notices.
    pub fn dispatch_to_customers(&mut self, due: Vec<Delivery>, mut checks: CustomerChecks<'_>) {
        let request = self.request;
        let settings = checks.texting.settings;
        let rules = request.rules(settings);
        let now = request.now;
        for mut delivery in due {
            if self.granted.len() >= request.limit {
                break;
            }
            let attempt = (request.prepare)(&delivery, None, settings);
            if let Err(reason) = checks.check(&delivery, attempt.segments) {
                let end = cancel_obsolete(&delivery.progress(), reason);
                self.record_unsent(delivery, &end, UnsentOutcome::Canceled);
            } else if checks.awaits_opt_outs {
                self.record_unsent(
                    delivery,
                    &postpone(now.plus(OPT_OUT_REPLAY_WAIT)),
                    UnsentOutcome::HeldBack,
                );
            } else if self.is_behind_another_text(&delivery) {
                self.is_keeping_order = true;
            } else if let Admission::Wait(until) = self.budget.admit_uncapped(attempt.segments, &rules, now) {
                self.wait_until = Some(until);
            } else {
                let was_near = checks.is_near_cap();
                checks.record_sent(&delivery, attempt.segments);
                self.has_neared_customer_cap |= !was_near && checks.is_near_cap();
                delivery.apply(&begin_attempt(request.policy, now), now);
                self.granted.push((Bundle { delivery, others: Vec::new() }, attempt));
            }
        }
    }

    /// Returns the daily cap warning that is now due, if any, and records it in the budget.
    pub fn cap_warning(&mut self) -> Option<CapWarning> {
        if self.has_neared_customer_cap && !self.request.is_email() {
            return Some(CapWarning::CustomersNear);
        }
        let rules = self.request.rules(&self.business.settings);
        self.budget
            .cap_warning(self.is_cap_reached, &rules)
            .filter(|_| Channel::of(self.request.sender) == Channel::Sms)
    }

    /// When to lease again, if a due notice was left waiting.
    pub fn resume_at(&self) -> Option<Timestamp> {
        let recheck_at = self.is_keeping_order.then(|| self.request.now.plus(ORDER_RECHECK_DELAY));
        self.wait_until.or(recheck_at)
    }

    /// Every delivery that has to be written.
    pub fn decided(&self) -> impl Iterator<Item = &Delivery> {
        let sending = self.granted.iter().flat_map(|(text, _)| text.deliveries());
        sending.chain(self.unsent.iter().map(|(delivery, _)| delivery))
    }

    pub fn count(&self, outcome: UnsentOutcome) -> usize {
        self.unsent.iter().filter(|(_, actual)| *actual == outcome).count()
    }

    fn is_behind_another_text(&self, text: &Delivery) -> bool {
        let starting_now = self.granted.iter().map(|(bundle, _)| &bundle.delivery);
        keeps_order(text)
            && self.unfinished.iter().chain(starting_now).any(|other| must_wait_for(text, other))
    }

    /// Returns the transition that delays or cancels a notice regardless of budget; `None` if it can be sent.
    fn blocker(
        &self,
        delivery: &mut Delivery,
        context: &RecheckContext,
        recent: &RecentTexts,
    ) -> Option<(Transition, UnsentOutcome)> {
        let now = self.request.now;
        if let Some(end) = fail_if_expired(&delivery.progress(), self.request.policy, now) {
            return Some((end, UnsentOutcome::Dropped));
        }
        let wait = match context.recheck(delivery, self.business, now) {
            Err(reason) => {
                return Some((cancel_obsolete(&delivery.progress(), reason), UnsentOutcome::Canceled));
            }
            Ok(not_before) if not_before > now => {
                match delivery.reason.filter(|reason| reason.is_held_back()) {
                    Some(reason) => hold_back(reason, not_before, now),
                    None => postpone(not_before),
                }
            }
            Ok(_) => {
                let until = recent.reminder_waits_until(delivery, &self.business.settings, now)?;
                hold_back(DeliveryReason::ManyChats, until, now)
            }
        };
        Some((wait, UnsentOutcome::HeldBack))
    }

    fn call_blocker(
        &self,
        call: &Delivery,
        first: &FirstUrgentChats,
        recent: &mut RecentCalls,
    ) -> Option<(Transition, UnsentOutcome)> {
        match recent.admit(UrgentCall::from_delivery(call)?, first.contains(call), self.request.now) {
            Ok(at) => (at > self.request.now).then(|| (postpone(at), UnsentOutcome::HeldBack)),
            Err(reason) => Some((cancel_obsolete(&call.progress(), reason), UnsentOutcome::Canceled)),
        }
    }

    /// Reserves budget for a text and, if granted, starts its attempt.
    fn admit(&mut self, mut text: Bundle, context: &RecheckContext) {
        let request = self.request;
        let settings = &self.business.settings;
        let rules = request.rules(settings);
        let now = request.now;
        let kind = text.delivery.kind;
        text.merge_quotes(&context.sent_texts);
        if text.others.is_empty() && context.latest.is_repeated_by(&text.delivery) {
            text.delivery.facts.length = TextLength::Repeat;
        } else if self.budget.would_pass_half(FULL_TEXT_SEGMENTS, &rules) {
            text.delivery.facts.length = TextLength::Rationed;
        }
        text.redact_filtered(&context.filtered, settings.country.unwrap_or(request.default_country));
        let attempt = (request.prepare)(&text.delivery, text.summary(settings, request).as_ref(), settings);
        // An urgent notice's first attempt bypasses an open circuit, in case the problem has been fixed.
        let bypasses_circuit = kind.is_urgent() && text.delivery.attempts == 0;
        let circuit = self.budget.circuit_until.take_if(|_| bypasses_circuit);
        let admission = self.budget.admit(attempt.segments, text.reserve(), &rules, now);
        self.budget.circuit_until = self.budget.circuit_until.or(circuit);
        match admission {
            Admission::Granted => {
                text.delivery.apply(&begin_attempt(request.policy, now), now);
                for other in &mut text.others {
                    other.apply(&suppress(DeliveryReason::Superseded), now);
                    other.bundled_with = Some(text.delivery.id);
                }
                self.granted.push((text, attempt));
            }
            Admission::CapReached => {
                self.is_cap_reached = true;
                for delivery in text.into_deliveries() {
                    if kind.rules().can_wait && now.since(delivery.created_at) < MAX_CAP_WAIT {
                        let wait = hold_back(DeliveryReason::DailyCap, rules.today.ends_at, now);
                        self.record_unsent(delivery, &wait, UnsentOutcome::HeldBack);
                    } else {
                        self.record_unsent(
                            delivery,
                            &suppress(DeliveryReason::DailyCap),
                            UnsentOutcome::Dropped,
                        );
                    }
                }
            }
            Admission::Wait(until) => {
                self.wait_until = Some(until);
                self.leave_for_next_batch(text, until);
            }
        }
    }

    fn record_unsent(&mut self, mut delivery: Delivery, transition: &Transition, outcome: UnsentOutcome) {
        delivery.apply(transition, self.request.now);
        self.unsent.push((delivery, outcome));
    }

    /// New notices, and those in a bundle being resent, must be saved so a later batch can find them.
    fn leave_for_next_batch(&mut self, text: Bundle, until: Timestamp) {
        for mut delivery in text.into_deliveries() {
            if delivery.next_at.is_none() || self.unsaved.contains(&delivery.id) {
                delivery.next_at.get_or_insert(until);
                self.unsent.push((delivery, UnsentOutcome::StillDue));
            }
        }
    }
}

#[cfg(test)]
mod tests;
