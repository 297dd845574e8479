//! Raises events for customers waiting for a reply. The rules are in [`deskbell_domain::notices::reminders`].
//!
//! The next check time is stored on the conversation, so it survives restarts. Concurrent instances skip each
//! other's locked rows.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::incoming_calls::MISSED_CALL_PREFIX;
use deskbell_domain::notices::reminders::extra_messages::{ExtraMessages, ExtraMessagesCheck};
use deskbell_domain::notices::reminders::{Wait, WaitCheck};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, Timestamp};
use deskbell_runtime::Schedule;
use deskbell_store::model::conversation::{AddedMessages, Assignee, Message, WaitingCustomer};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{Store, StoreResult};
use tokio::sync::mpsc;

use crate::outbox_events;
use crate::settings_watch::SettingsWatch;

pub(crate) const SCHEDULE: Schedule = Schedule::every(Duration::from_secs(1)).starting_now();
/// Maximum conversations per transaction.
const BATCH_SIZE: u8 = 100;

pub(crate) struct WaitReminders {
    pub(crate) store: Store,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) settings: SettingsWatch,
    pub(crate) events: mpsc::Sender<OutboxEvent>,
    /// How long the relay holds events before a sweeper may take them.
    pub(crate) publish_lease: Duration,
}

impl WaitReminders {
    /// Processes batches until one is not full.
    pub(crate) async fn poll(&self) -> StoreResult<()> {
        loop {
            let settings = self.settings.current();
            let now = self.clock.now();
            let plan = |waiting: &WaitingCustomer| check_wait(waiting, &settings, &*self.clock, now);
            let (lease_until, limit) = (now.plus(self.publish_lease), BATCH_SIZE.into());
            let waits = self.store.check_waits(now, lease_until, limit, &plan).await?;
            let plan = |added: &AddedMessages| check_added_messages(added, &settings, &*self.clock, now);
            let added = self.store.check_added_messages(now, lease_until, limit, &plan).await?;
            let is_full = waits.len().max(added.len()) == usize::from(BATCH_SIZE);
            for event in waits.into_iter().chain(added) {
                if self.events.try_send(event).is_err() {
                    metrics::counter!("outbox_left_to_sweeper_total").increment(1);
                }
            }
            if !is_full {
                return Ok(());
            }
        }
    }
}

/// Returns the event to raise for a wait, if one is due, and when to check again.
pub fn check_wait(
    waiting: &WaitingCustomer,
    settings: &NotificationSettings,
    clock: &dyn Clock,
    now: Timestamp,
) -> (Option<OutboxEvent>, Option<Timestamp>) {
    let Some(first) = waiting.unanswered.first() else { return (None, None) };
    let Some(since) = waiting.conversation.open_wait() else { return (None, None) };
    let is_silent =
        waiting.unanswered.iter().all(|message| message.is_call() && message.body == MISSED_CALL_PREFIX);
    let check = if is_silent { Wait::check_silent_calls } else { Wait::check };
    let WaitCheck { notice, next_check_at } = check(&wait(waiting, first, since), settings, now);
    let event =
        |notice| outbox_events::wait_event(clock, waiting, first, notice, &settings.urgent_words, now);
    (notice.map(event), next_check_at)
}

/// Like `check_wait`, for messages added since the last notice.
pub fn check_added_messages(
    AddedMessages { waiting, notified_unread, is_reminder_due }: &AddedMessages,
    settings: &NotificationSettings,
    clock: &dyn Clock,
    now: Timestamp,
) -> (Option<OutboxEvent>, ExtraMessagesCheck) {
    let Some(first) = waiting.unanswered.first() else { return Default::default() };
    let added = ExtraMessages {
        since: first.created_at.min(now),
        notified_unread: *notified_unread,
        is_reminder_due: *is_reminder_due,
    };
    let check = match waiting.conversation.open_wait() {
        Some(since) => wait(waiting, first, since).check_extra_messages(added, settings, now),
        None => wait(waiting, first, added.since).check_acknowledgment(settings, now),
    };
    let event =
        |notice| outbox_events::wait_event(clock, waiting, first, notice, &settings.urgent_words, now);
    (check.notice.map(event), check)
}

fn wait(waiting: &WaitingCustomer, first: &Message, since: Timestamp) -> Wait {
    let WaitingCustomer { conversation: chat, last_reply, .. } = waiting;
    Wait {
        since,
        is_first: first.seq == 1,
        urgent_since: chat.urgent_since,
        is_claimed: chat.assignee().is_some(),
        claimed_by_phone: match chat.assignee() {
            Some(Assignee::Recipient(recipient)) => Some(recipient),
            _ => None,
        },
        is_read: chat.seen_by_agent >= chat.last_seq,
        replied_by_phone: last_reply.as_ref().and_then(|reply| Some((reply.recipient_id?, reply.created_at))),
        last_message_at: chat.last_message_at,
        notice_count: u32::try_from(chat.unassigned_repeat).unwrap_or(0),
    }
}
