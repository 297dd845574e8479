//! Turns a reason to notify someone into deliveries. The caller stores them in its own transaction.

mod system_notices;

use std::time::Duration;

use super::channel_plan::plan_all_channels;
use super::recipients::{ChatChanges, Disposition, Notice, RecipientPlan, plan, recheck};
use crate::delivery::{BATCH_DELAY, CALL, DRY_RUN, DeliveryReason, NewDelivery};
use crate::ids::{ConversationId, EventId, RecipientId};
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::NoticeKind;
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::{Clock, Timestamp};

/// An event this old was held up by the broker or the notifier.
const LATE_THRESHOLD: Duration = Duration::from_secs(5);

#[derive(Clone, Debug)]
pub struct Notification {
    pub notice: Notice,
    pub conversation_id: Option<ConversationId>,
    /// The business name is filled in during planning.
    pub facts: NoticeFacts,
}

#[derive(Clone, Copy)]
pub struct Planner<'a> {
    pub settings: &'a NotificationSettings,
    pub recipients: &'a [Recipient],
    /// The provider that texts are planned for.
    pub sms_provider: &'static str,
    pub has_email: bool,
    /// Whether overdue notices are briefly delayed, so that a backlog is sent as one bundle.
    pub bundles_backlog: bool,
    /// Only used for IDs.
    pub clock: &'a dyn Clock,
    pub now: Timestamp,
}

/// The part of a [`Planner`] that comes from the server. The store adds the rest, as read in its transaction.
#[derive(Clone, Copy)]
pub struct PlannerOptions<'a> {
    pub sms_provider: &'static str,
    pub has_email: bool,
    pub bundles_backlog: bool,
    pub clock: &'a dyn Clock,
}

impl<'a> PlannerOptions<'a> {
    pub fn planner(self, settings: &'a NotificationSettings, recipients: &'a [Recipient]) -> Planner<'a> {
        let Self { sms_provider, has_email, bundles_backlog, clock } = self;
        Planner { settings, recipients, sms_provider, has_email, bundles_backlog, clock, now: clock.now() }
    }
}

/// A notice about a chat, before it has a recipient.
#[derive(Clone, Copy, Debug)]
pub struct ChatNotice<'a> {
    pub event_id: EventId,
    pub chat: ConversationId,
    pub kind: NoticeKind,
    pub facts: &'a NoticeFacts,
}

impl Planner<'_> {
    /// Plans an event's texts, emails, pushes, and calls according to the routing rules.
    pub fn event(
        &self,
        id: EventId,
        notification: &Notification,
        occurred_at: Timestamp,
    ) -> Vec<NewDelivery> {
        let Self { settings, recipients, now, .. } = *self;
        let notice = &notification.notice;
        let text = |to: &RecipientPlan<'_>| self.routed_text(id, notification, to, now.since(occurred_at));

        let mut deliveries = Vec::new();
        let may_be_spam =
            notification.facts.blocked_network().is_some() || notification.facts.is_about_blocked_chat();
        let deserves_calls = notice.kind.is_urgent() && !may_be_spam;
        if deserves_calls && settings.routing.urgent.call_after_min.is_some() {
            let called = plan(notice, settings, recipients, now).into_iter().filter(|to| to.is_called);
            // Suppress calls now: without an account, no notifier may be running to reject them.
            let suppressed = (self.sms_provider == DRY_RUN).then_some(DeliveryReason::NoCaller);
            deliveries.extend(called.map(|to| NewDelivery { provider: CALL, suppressed, ..text(&to) }));
        }

        let texts = |people: &[Recipient]| plan(notice, settings, people, now).iter().map(text).collect();
        deliveries.extend(plan_all_channels(recipients, self.has_email, &texts));
        deliveries
    }

    /// Plans a notice about a chat for one recipient, bypassing routing. Opt-outs, verification, and quiet hours
    /// still apply.
    pub fn direct(
        &self,
        notice: ChatNotice<'_>,
        recipient: RecipientId,
        not_before: Timestamp,
    ) -> Vec<NewDelivery> {
        let text = |to: &Recipient| {
            let checked = recheck(
                notice.kind,
                notice.facts,
                self.settings,
                Some(to),
                &[],
                ChatChanges::default(),
                not_before,
            );
            self.text_to(to, notice, checked.map(|(_, due_at)| due_at))
        };

        plan_all_channels(self.recipients, self.has_email, &|people| {
            people.iter().filter(|to| to.id == recipient).map(text).collect()
        })
    }

    fn routed_text(
        &self,
        event_id: EventId,
        notification: &Notification,
        to: &RecipientPlan<'_>,
        late: Duration,
    ) -> NewDelivery {
        let Notification { notice, conversation_id, mut facts } = notification.clone();
        let now = self.now;
        let (kind, mut due_at, suppressed) = match to.disposition {
            Disposition::Send { kind, not_before } => (kind, not_before, None),
            Disposition::Suppress(reason) => (notice.kind, now, Some(reason)),
        };

        facts.waiting_s = facts.waiting_s.saturating_add(late.as_secs() / 60 * 60);
        let is_backlog = facts.is_overdue() || late >= LATE_THRESHOLD;
        if self.bundles_backlog && is_backlog {
            due_at = due_at.max(now.plus(BATCH_DELAY));
        }

        facts.routing.goes_first = to.goes_first;
        facts.routing.skip_cause.clone_from(&to.skip_cause);
        if let Some(person) = to.recipient {
            facts.routing.waits_for_return =
                person.away_until(now).is_some_and(|at| now < at && at <= due_at);
            facts.adapt_to(person, &notice, self.recipients);
        }

        let recipient = to.recipient.map(Into::into);
        NewDelivery { event_id, conversation_id, recipient, suppressed, due_at, ..self.text(kind, facts) }
    }

    pub(crate) fn text_to(
        &self,
        to: &Recipient,
        ChatNotice { event_id, chat, kind, facts }: ChatNotice<'_>,
        due_at: Result<Timestamp, DeliveryReason>,
    ) -> NewDelivery {
        NewDelivery {
            event_id,
            conversation_id: Some(chat),
            recipient: Some(to.into()),
            suppressed: due_at.err(),
            due_at: due_at.unwrap_or(self.now),
            ..self.text(kind, facts.clone())
        }
    }

    pub(crate) fn text(&self, kind: NoticeKind, facts: NoticeFacts) -> NewDelivery {
        let facts = NoticeFacts { business_name: self.settings.business_name.clone(), ..facts };
        NewDelivery { due_at: self.now, ..NewDelivery::new(self.sms_provider, kind, facts, self.clock) }
    }
}
