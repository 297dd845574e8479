//! Decides whether each due notice is sent, bundled, delayed, or dropped.
//!
//! The store reads the rows, calls [`decide`], and writes the result in one transaction under the sender's
//! lock.

mod batch;
mod blocked_networks;
mod bundle;
mod candidates;
pub mod composer;
mod daily_cap;
pub mod failover;
mod filtered;
mod instructions;
mod lease_request;
mod recap;
mod recent_texts;
mod recheck;
mod send_order;
mod urgent_history;

pub use batch::{BusinessSnapshot, Decisions, DueBatch, DueCustomerTexts, UnsentOutcome};
pub use bundle::{Bundle, can_be_bundled};
pub use candidates::Candidates;
pub use filtered::FilteredChat;
pub use instructions::CommandHints;
pub use lease_request::LeaseRequest;
pub use recap::{ShownMessage, may_recap};
pub use recent_texts::RecentTexts;
pub use recheck::{LatestNotices, RecheckContext, is_fresh};
pub use send_order::{ORDER_WAIT_MAX, keeps_order};
pub use urgent_history::UrgentHistory;

use std::collections::HashSet;
use std::time::Duration;

use self::send_order::{ORDER_RECHECK_DELAY, must_wait_for};
use crate::delivery::{
    Channel, Delivery, DeliveryReason, NewAttempt, Transition, begin_attempt, cancel_obsolete,
    fail_if_expired, hold_back, postpone, suppress,
};
use crate::ids::DeliveryId;
use crate::notice_facts::TextLength;
use crate::notice_kinds::FULL_TEXT_SEGMENTS;
use crate::notices::budget::{Admission, CapWarning, SenderBudget, SpendRules};
use crate::notices::call_limits::{RecentCalls, UrgentCall};
use crate::offline_replies::CustomerChecks;
use crate::time::Timestamp;

const OPT_OUT_REPLAY_WAIT: Duration = Duration::from_secs(5);

/// Notices to staff go first. Texts to customers use the capacity that's left.
pub fn decide(
    request: &LeaseRequest<'_>,
    business: &BusinessSnapshot,
    budget: SenderBudget,
    batch: DueBatch<'_>,
) -> Decisions {
    let mut dispatch = Dispatch::new(request, business, budget, batch.unsaved, batch.unfinished);

    dispatch.dispatch_to_staff(batch.to_staff, &batch.chats, batch.recent_texts);
    if let Some(DueCustomerTexts { texts, checks }) = batch.to_customers {
        dispatch.dispatch_to_customers(texts, checks);
    }

    dispatch.finish()
}

/// What to do with a due notice instead of sending it.
struct Unsent {
    transition: Transition,
    outcome: UnsentOutcome,
}

impl Unsent {
    const fn held_back(transition: Transition) -> Self {
        Self { transition, outcome: UnsentOutcome::HeldBack }
    }

    const fn dropped(transition: Transition) -> Self {
        Self { transition, outcome: UnsentOutcome::Dropped }
    }

    fn canceled(delivery: &Delivery, reason: DeliveryReason) -> Self {
        Self { transition: cancel_obsolete(&delivery.progress(), reason), outcome: UnsentOutcome::Canceled }
    }
}

/// The decisions so far.
struct Dispatch<'a> {
    request: &'a LeaseRequest<'a>,
    business: &'a BusinessSnapshot,
    /// Candidates that are not stored yet.
    unsaved: HashSet<DeliveryId>,
    /// Texts from earlier batches that are being sent or are about to be retried.
    unfinished: Vec<Delivery>,
    budget: SenderBudget,
    granted: Vec<(Bundle, NewAttempt)>,
    unsent: Vec<(Delivery, UnsentOutcome)>,
    /// When sending can resume, if the budget delayed a notice.
    wait_until: Option<Timestamp>,
    /// Whether a text is waiting for an earlier one to the same number.
    is_keeping_order: bool,
    is_cap_reached: bool,
    has_neared_customer_cap: bool,
}

impl<'a> Dispatch<'a> {
    const fn new(
        request: &'a LeaseRequest<'a>,
        business: &'a BusinessSnapshot,
        budget: SenderBudget,
        unsaved: HashSet<DeliveryId>,
        unfinished: Vec<Delivery>,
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
    fn dispatch_to_staff(&mut self, due: Vec<Delivery>, context: &RecheckContext, mut recent: RecentTexts) {
        // Set aside the notices that are obsolete or early, and combine the rest into texts.
        let mut texts = Vec::new();
        let mut calls = context.calls.clone();
        for mut delivery in due {
            let checked = self
                .recheck(&mut delivery, context, &recent)
                .and_then(|()| self.check_call_limits(&delivery, &context.urgent_history, &mut calls));
            match checked {
                Ok(()) => Bundle::add(&mut texts, delivery),
                Err(unsent) => self.record_unsent(delivery, &unsent),
            }
        }

        for text in texts {
            self.dispatch_staff_text(text, context, &mut recent);
        }
    }

    fn dispatch_staff_text(&mut self, text: Bundle, context: &RecheckContext, recent: &mut RecentTexts) {
        let now = self.request.now;
        let Some(mut text) = self.hold_blocked_networks(text) else { return };

        // Texts come in order of priority, so none may pass one that's waiting for the budget.
        if let Some(until) = self.wait_until {
            self.leave_for_next_batch(text, until);
            return;
        }

        // Notices loaded along with a bundle can push the number of texts over the limit.
        if self.is_full() {
            self.leave_for_next_batch(text, now);
            return;
        }

        if self.is_behind_another_text(&text.delivery) {
            self.is_keeping_order = true;
            self.leave_for_next_batch(text, now);
            return;
        }

        // A phone that's being flooded gets one summary later.
        if let Some(until) = recent.held_until(&text, now) {
            let unsent = Unsent::held_back(hold_back(DeliveryReason::ManyChats, until, now));
            for delivery in text.into_deliveries() {
                self.record_unsent(delivery, &unsent);
            }
            return;
        }

        // The cost depends on the wording, so the text is composed before it's known to fit the budget.
        text.merge_quotes(&context.shown);
        let length = self.length(&text, context);
        let attempt = self.compose(&mut text, length, context);
        match self.admit(&text, |budget, rules| budget.admit(attempt.segments, text.reserve(), rules, now)) {
            Admission::Granted => self.grant(text, attempt),
            Admission::CapReached => self.dispatch_over_cap(text, context),
            Admission::Wait(until) => {
                self.wait_until = Some(until);
                self.leave_for_next_batch(text, until);
            }
        }
    }

    fn dispatch_to_customers(&mut self, due: Vec<Delivery>, mut checks: CustomerChecks<'_>) {
        let request = self.request;
        let settings = checks.texting.settings;
        let rules = request.rules(settings);
        let now = request.now;

        for delivery in due {
            if self.is_full() {
                break;
            }

            let attempt = request.composer.compose(&delivery, None, self.business);
            if let Err(reason) = checks.check(&delivery, attempt.segments) {
                let unsent = Unsent::canceled(&delivery, reason);
                self.record_unsent(delivery, &unsent);
                continue;
            }

            // After a restore, we don't yet know who has opted out since the backup.
            if checks.awaits_opt_outs {
                self.record_unsent(delivery, &Unsent::held_back(postpone(now.plus(OPT_OUT_REPLAY_WAIT))));
                continue;
            }

            // Texts to customers are already stored, so skipping one leaves it due.
            if self.is_behind_another_text(&delivery) {
                self.is_keeping_order = true;
                continue;
            }

            // They share the sender's rate with staff texts, but `checks` enforces their own daily cap.
            if let Admission::Wait(until) = self.budget.admit_uncapped(attempt.segments, &rules, now) {
                self.wait_until = Some(until);
                continue;
            }

            let was_near_cap = checks.is_near_cap();
            checks.record_sent(&delivery, attempt.segments);
            self.has_neared_customer_cap |= !was_near_cap && checks.is_near_cap();

            self.grant(Bundle { delivery, others: Vec::new() }, attempt);
        }
    }

    /// Returns the daily cap warning that is now due, if any, and records it in the budget.
    fn cap_warning(&mut self) -> Option<CapWarning> {
        if self.has_neared_customer_cap && !self.request.is_email() {
            return Some(CapWarning::CustomersNear);
        }

        let rules = self.request.rules(&self.business.settings);
        let warning = self.budget.cap_warning(self.is_cap_reached, &rules);
        let is_about_texts = Channel::of(self.request.sender) == Channel::Sms;
        if is_about_texts { warning } else { None }
    }

    fn finish(mut self) -> Decisions {
        let request = self.request;
        let planner = request.planner.planner(&self.business.settings, &self.business.recipients);
        let cap_warnings = self.cap_warning().map_or_default(|warning| planner.daily_limit(warning));

        let recheck_at = self.is_keeping_order.then(|| request.now.plus(ORDER_RECHECK_DELAY));
        let resume_at = self.wait_until.or(recheck_at);

        let Self { granted, unsent, budget, unsaved, .. } = self;
        Decisions { granted, unsent, budget, cap_warnings, resume_at, unsaved }
    }

    fn is_behind_another_text(&self, text: &Delivery) -> bool {
        let starting_now = self.granted.iter().map(|(bundle, _)| &bundle.delivery);
        keeps_order(text)
            && self.unfinished.iter().chain(starting_now).any(|other| must_wait_for(text, other))
    }

    const fn is_full(&self) -> bool {
        self.granted.len() >= self.request.limit
    }

    /// Checks that the notice is still needed, and that its recipient may get it now.
    fn recheck(
        &self,
        delivery: &mut Delivery,
        context: &RecheckContext,
        recent: &RecentTexts,
    ) -> Result<(), Unsent> {
        let now = self.request.now;
        if let Some(failure) = fail_if_expired(&delivery.progress(), self.request.policy, now) {
            return Err(Unsent::dropped(failure));
        }

        let not_before = context
            .recheck(delivery, self.business, now)
            .map_err(|reason| Unsent::canceled(delivery, reason))?;
        if not_before > now {
            // A notice that was already held back keeps its reason in the delivery log.
            let wait = match delivery.reason {
                Some(reason) if reason.is_held_back() => hold_back(reason, not_before, now),
                _ => postpone(not_before),
            };
            return Err(Unsent::held_back(wait));
        }

        if let Some(until) = recent.reminder_waits_until(delivery, &self.business.settings, now) {
            return Err(Unsent::held_back(hold_back(DeliveryReason::ManyChats, until, now)));
        }
        Ok(())
    }

    /// Anything other than an urgent call passes.
    fn check_call_limits(
        &self,
        delivery: &Delivery,
        history: &UrgentHistory,
        recent: &mut RecentCalls,
    ) -> Result<(), Unsent> {
        let Some(call) = UrgentCall::from_delivery(delivery) else { return Ok(()) };

        let now = self.request.now;
        match recent.admit(call, history.is_networks_first(delivery), now) {
            Ok(at) if at <= now => Ok(()),
            Ok(later) => Err(Unsent::held_back(postpone(later))),
            Err(reason) => Err(Unsent::canceled(delivery, reason)),
        }
    }

    fn length(&self, text: &Bundle, context: &RecheckContext) -> TextLength {
        let rules = self.request.rules(&self.business.settings);

        if text.others.is_empty() && context.latest.is_repeated_by(&text.delivery) {
            TextLength::Repeat
        } else if self.budget.would_pass_half(FULL_TEXT_SEGMENTS, &rules) {
            TextLength::Rationed
        } else {
            TextLength::Full
        }
    }

    fn compose(&self, text: &mut Bundle, length: TextLength, context: &RecheckContext) -> NewAttempt {
        let request = self.request;
        let settings = &self.business.settings;

        text.delivery.facts.length = length;
        text.redact_filtered(&context.filtered, settings.country.unwrap_or(request.default_country));
        text.name_visitors();
        request.composer.compose(&text.delivery, text.summary(settings, request).as_ref(), self.business)
    }

    /// A configuration error pauses sending, by opening the budget's circuit breaker. An urgent notice's first attempt
    /// ignores the pause, in case the problem has been fixed.
    fn admit(
        &mut self,
        text: &Bundle,
        admit: impl FnOnce(&mut SenderBudget, &SpendRules) -> Admission,
    ) -> Admission {
        let ignores_pause = text.delivery.kind.is_urgent() && text.delivery.attempts == 0;
        let lifted_pause = if ignores_pause { self.budget.circuit_until.take() } else { None };

        let admission = admit(&mut self.budget, &self.request.rules(&self.business.settings));

        // The pause still applies to other notices.
        self.budget.circuit_until = self.budget.circuit_until.or(lifted_pause);
        admission
    }

    /// Starts the attempt. The bundle's other notices end here, and point to the one that carries them.
    fn grant(&mut self, mut text: Bundle, attempt: NewAttempt) {
        let now = self.request.now;
        self.record_blocked_networks(&text, &attempt);
        text.delivery.apply(&begin_attempt(self.request.policy, now), now);

        for other in &mut text.others {
            other.apply(&suppress(DeliveryReason::Superseded), now);
            other.bundled_with = Some(text.delivery.id);
        }
        self.granted.push((text, attempt));
    }

    fn record_unsent(&mut self, mut delivery: Delivery, unsent: &Unsent) {
        delivery.apply(&unsent.transition, self.request.now);
        self.unsent.push((delivery, unsent.outcome));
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
