//! Rechecks a notice against changes since it was planned, as read in the transaction that leases it.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use super::{BusinessSnapshot, FilteredChat, ShownMessage, UrgentHistory};
use crate::conversations::wait_check::Occasion;
use crate::delivery::{Delivery, DeliveryReason, DeliveryState};
use crate::ids::{ConversationId, DeliveryId, EventId, RecipientId};
use crate::notice_facts::Content;
use crate::notice_facts::excerpt::QuoteExtent;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::call_limits::RecentCalls;
use crate::notices::recipients::{ChatChanges, recheck};
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

/// Notices about events more recent than this are not checked again.
const FRESH_WINDOW: Duration = Duration::from_secs(5);

/// The current state of the due notices' conversations. Empty if all the notices are fresh.
#[derive(Debug, Default)]
pub struct RecheckContext {
    /// Conversations where the customer is no longer waiting.
    pub settled: HashSet<ConversationId>,
    /// Chats whose last notice no one has read. An "OK" starts no wait, but its notice is still due.
    pub unread: Vec<ConversationId>,
    /// When each claimed chat was last claimed or replied to.
    pub claimed_at: HashMap<ConversationId, Timestamp>,
    /// When each chat was marked not urgent, unless it has become urgent again.
    pub not_urgent_since: HashMap<ConversationId, Timestamp>,
    /// Emails whose corresponding text was delivered.
    pub delivered_by_text: Vec<DeliveryId>,
    /// Undelivered replies that no one has followed up on.
    pub undelivered: Vec<(ConversationId, i64)>,
    /// The blocked chats among those with an assignment due.
    pub blocked: Vec<ConversationId>,
    /// Unacknowledged assignments and unfinished follow-ups.
    pub pending_assignments: Vec<EventId>,
    pub latest: LatestNotices,
    /// The last word on each job for each recipient, even if it wasn't sent.
    pub latest_job_notices: HashMap<(ConversationId, RecipientId), EventId>,
    /// Loaded only for texts that recap earlier messages, even fresh ones.
    pub shown: Vec<ShownMessage>,
    /// Loaded only for texts that may repeat earlier words, even fresh ones.
    pub filtered: HashMap<ConversationId, FilteredChat>,
    /// Loaded for every urgent notice, except a fresh one that begins its emergency.
    pub urgent_history: UrgentHistory,
    /// Loaded only when leasing calls.
    pub calls: RecentCalls,
}

/// The notices that were sent or are due, by conversation and recipient. One that doesn't record which messages it
/// quotes never replaces another, and is never replaced.
#[derive(Debug, Default)]
pub struct LatestNotices(HashMap<(ConversationId, RecipientId), Vec<KnownNotice>>);

#[derive(Debug)]
struct KnownNotice {
    order: (Timestamp, DeliveryId),
    is_urgent: bool,
    was_sent: bool,
    extents: Vec<QuoteExtent>,
}

impl LatestNotices {
    pub fn from_deliveries<'a>(notices: impl Iterator<Item = &'a Delivery>) -> Self {
        let mut known = Self::default();
        for notice in notices.filter(|notice| matches!(notice.kind, NoticeKind::Chat(_))) {
            let Some(key) = notice.conversation_id.zip(notice.recipient_id) else { continue };
            let Some(extents) = notice.facts.extents() else { continue };
            known.0.entry(key).or_default().push(KnownNotice {
                order: sort_key(notice),
                is_urgent: notice.kind.is_urgent(),
                was_sent: notice.state != DeliveryState::Ready,
                extents,
            });
        }
        known
    }

    /// A false alarm's repeats are about to be dropped, so they mustn't replace its first notice.
    #[must_use]
    pub fn without_unsent_alarms(mut self, not_urgent_since: &HashMap<ConversationId, Timestamp>) -> Self {
        for ((chat, _), notices) in &mut self.0 {
            notices.retain(|notice| {
                notice.was_sent || !notice.is_urgent || !not_urgent_since.contains_key(chat)
            });
        }
        self
    }

    /// A reminder is no repeat for someone who hears about the chat for the first time.
    pub(super) fn is_repeated_by(&self, notice: &Delivery) -> bool {
        notice.facts.is_overdue() && self.is_quoted(notice, |other| other.was_sent)
    }

    /// Only an urgent notice replaces an urgent one, and a message is replaced only by notices that quote it.
    fn supersede(&self, notice: &Delivery) -> bool {
        let is_newer = |other: &KnownNotice| {
            other.order > sort_key(notice) && (other.is_urgent || !notice.kind.is_urgent())
        };
        match notice.facts.occasion() {
            Some(occasion) if occasion.is_announcement() => self.is_quoted(notice, is_newer),
            _ => {
                let lacks_seqs = notice.facts.chat().is_some() && notice.facts.extents().is_none();
                !lacks_seqs && self.alongside(notice).any(is_newer)
            }
        }
    }

    fn is_quoted(&self, notice: &Delivery, counts: impl Fn(&KnownNotice) -> bool) -> bool {
        let others = || self.alongside(notice).filter(|other| counts(other)).flat_map(|other| &other.extents);
        let is_covered = |own| others().any(|other| other.covers(own));
        notice.facts.extents().is_some_and(|extents| extents.into_iter().all(is_covered))
    }

    fn alongside(&self, notice: &Delivery) -> impl Iterator<Item = &KnownNotice> {
        notice.conversation_id.zip(notice.recipient_id).and_then(|key| self.0.get(&key)).into_iter().flatten()
    }
}

impl RecheckContext {
    fn is_reminder_before_claim(&self, delivery: &Delivery) -> bool {
        let claimed_at = delivery.conversation_id.and_then(|chat| self.claimed_at.get(&chat));
        let was_claimed_since = claimed_at.is_some_and(|at| *at > delivery.created_at);
        delivery.facts.occasion().is_some_and(Occasion::is_reminder) && was_claimed_since
    }

    /// A false alarm's calls and repeats are dropped. Its other notices become ordinary ones, which quiet hours hold.
    fn lower_false_alarm(&self, delivery: &mut Delivery) -> Result<(), DeliveryReason> {
        let Some(since) = delivery.conversation_id.and_then(|chat| self.not_urgent_since.get(&chat)) else {
            return Ok(());
        };

        if delivery.kind.is_urgent() {
            if delivery.is_call() || delivery.facts.occasion().is_some_and(Occasion::is_reminder) {
                return Err(DeliveryReason::AlreadyHandled);
            }
            let is_first = delivery.facts.occasion().is_none();
            delivery.kind =
                NoticeKind::Chat(if is_first { NoticeType::NewChat } else { NoticeType::CustomerReply });
        }

        let was_planned_during_alarm = delivery.created_at <= *since;
        if was_planned_during_alarm {
            delivery.facts.respect_quiet_hours();
        }
        Ok(())
    }

    /// Updates the notice to its recipient's current number or address. Returns when it may be sent.
    pub(super) fn recheck(
        &self,
        delivery: &mut Delivery,
        BusinessSnapshot { settings, recipients }: &BusinessSnapshot,
        now: Timestamp,
    ) -> Result<Timestamp, DeliveryReason> {
        if is_fresh(delivery, now) {
            return Ok(now);
        }
        let Some(recipient) = delivery.recipient_id else { return Ok(now) };

        self.lower_false_alarm(delivery)?;
        let chat = match delivery.conversation_id {
            Some(chat) => self.chat_changes(delivery, chat),
            None => teammate_changes(delivery, recipients),
        };

        let person = recipients.iter().find(|person| person.id == recipient);
        let non_sms = if delivery.is_text() { None } else { person.map(Recipient::for_non_sms) };
        // Evaluate a text that follows a push as of the push, so quiet hours that began since don't delay it.
        let (to, not_before) = recheck(
            delivery.kind,
            &delivery.facts,
            settings,
            non_sms.as_ref().or(person),
            recipients,
            chat,
            now.minus(delivery.text_after()),
        )?;

        let was_seen = (delivery.text_after_s > 0 || delivery.is_call()) && delivery.seen_at.is_some();
        if was_seen || self.is_reminder_before_claim(delivery) {
            return Err(DeliveryReason::AlreadyHandled);
        }
        if self.delivered_by_text.contains(&delivery.id) && to.uses_email_as_fallback(delivery.kind) {
            return Err(DeliveryReason::TextArrived);
        }

        let address = if delivery.is_email() {
            // Someone who opted out of texts is told so even if they chose no emails.
            let is_own_opt_out =
                matches!(delivery.facts.content, Content::UnreachableTeammate { is_own_opt_out: true, .. });
            let fallback = if is_own_opt_out { to.email.as_deref() } else { None };
            to.notification_email().or(fallback).ok_or(DeliveryReason::MailOff)?
        } else {
            to.phone.as_e164()
        };
        address.clone_into(&mut delivery.phone);
        Ok(not_before.plus(delivery.text_after()))
    }

    fn chat_changes(&self, delivery: &Delivery, chat: ConversationId) -> ChatChanges {
        let is_settled = match delivery.kind {
            NoticeKind::ReplyUndelivered => !self.undelivered.contains(&(chat, delivery.reply_seq())),
            // The office may close a chat as soon as it's booked, and the technician still needs the address.
            NoticeKind::Assigned if delivery.facts.has_job_details() => self.blocked.contains(&chat),
            NoticeKind::Assigned | NoticeKind::FollowUp => {
                !self.pending_assignments.contains(&delivery.event_id)
            }
            NoticeKind::Chat(NoticeType::CustomerReply) if self.unread.contains(&chat) => false,
            // A blocked chat was closed all along.
            _ => self.settled.contains(&chat) && !delivery.facts.is_about_blocked_chat(),
        };

        let is_superseded = if delivery.kind.is_about_job() {
            let latest = delivery.recipient_id.and_then(|to| self.latest_job_notices.get(&(chat, to)));
            latest.is_some_and(|latest| *latest != delivery.event_id)
        } else {
            self.latest.supersede(delivery)
        };
        ChatChanges { is_settled, is_superseded }
    }
}

/// A notice about an unreachable recipient is obsolete once they are reachable again.
fn teammate_changes(delivery: &Delivery, recipients: &[Recipient]) -> ChatChanges {
    let Content::UnreachableTeammate { name, .. } = &delivery.facts.content else {
        return ChatChanges::default();
    };

    let named: Vec<_> = recipients.iter().filter(|person| person.name == *name).collect();
    let is_reachable = !named.is_empty() && !named.iter().any(|person| person.is_sms_unreachable());
    ChatChanges { is_superseded: is_reachable, ..ChatChanges::default() }
}

/// Orders a chat's notices. Time comes first because erasing a chat moves its bundle's delivery, including
/// the ID, to another chat.
fn sort_key(delivery: &Delivery) -> (Timestamp, DeliveryId) {
    (delivery.created_at, delivery.id)
}

/// Whether the notice was just planned for immediate sending. Calls and reminders are always rechecked.
pub fn is_fresh(delivery: &Delivery, now: Timestamp) -> bool {
    let happened_at = delivery.event_id.minted_at();
    delivery.due_at <= delivery.created_at
        && !delivery.is_call()
        && !delivery.facts.is_overdue()
        && happened_at.is_some_and(|at| now.since(at.min(delivery.created_at)) < FRESH_WINDOW)
}
