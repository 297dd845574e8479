//! Invariants, checked at every step and at the end of each seed.

mod daily_cap;
mod push_fallback;
mod reminders;

pub use daily_cap::check_emergency_deadline;
pub use push_fallback::check_fallback_deadline;

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{DeliveryId, EventId};
use deskbell_store::Store;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::delivery::Attempt;

use crate::flaky_provider::AcceptedMessage;
use crate::world::{Chat, IDLE_PERIOD, World};

/// More than any seed plans for one conversation.
pub const PAGE_SIZE: i64 = 400;

/// The last state seen for each delivery.
#[derive(Default)]
pub struct StateTracker(HashMap<DeliveryId, (DeliveryState, Option<DeliveryReason>)>);

fn rank(state: DeliveryState) -> u8 {
    match state {
        DeliveryState::Accepted => 1,
        DeliveryState::Sent => 2,
        state if state.is_unsettled() || state == DeliveryState::Unknown => 0,
        _ => 3,
    }
}

impl StateTracker {
    /// A status never regresses, unless the notice is flagged as resent, was in a bundle that was not sent, or
    /// stands in for the handler's failed text.
    pub fn record(&mut self, delivery: &Delivery) -> Result<(), String> {
        let Some((before, reason)) = self.0.insert(delivery.id, (delivery.state, delivery.reason)) else {
            return Ok(());
        };
        let may_regress = delivery.resend.is_some()
            || matches!(reason, Some(DeliveryReason::Superseded | DeliveryReason::RoutedToOthers));
        if rank(delivery.state) < rank(before) && !may_regress {
            return Err(format!("delivery regressed from {before:?} to {:?}", delivery.state));
        }
        Ok(())
    }
}

pub async fn check_final_state(world: &mut World) -> Result<(), String> {
    let accepted = world.provider.records.lock().unwrap().accepted.clone();
    let mut counted = count_cap_warnings(&world.store, &accepted).await;
    let mut known = HashMap::new();
    let mut texts = reminders::SendTimes::new();
    for Chat { event_id, conversation_id, is_external } in world.started.clone() {
        let messages = world.store.messages(conversation_id, 0, 100).await.unwrap().messages;
        let written = world.histories.get(&conversation_id).map_or(1, |history| history.messages);
        if !is_external && !messages.iter().map(|message| message.seq).eq((1..).take(written)) {
            return Err(format!("acknowledged messages in {conversation_id} are missing or duplicated"));
        }
        let deliveries = world.store.conversation_deliveries(conversation_id, PAGE_SIZE).await.unwrap();
        let (pushes, deliveries): (Vec<_>, Vec<_>) = deliveries.into_iter().partition(Delivery::is_push);
        if let Some(push) = pushes.iter().find(|push| push.state.is_unsettled()) {
            return Err(format!("push notification never settled: {push:?}"));
        }
        world.fault_counts.failed_pushes +=
            pushes.iter().filter(|push| push.state == DeliveryState::Failed).count();
        check_one_per_recipient(&deliveries, event_id, world)?;
        world.fault_counts.customer_texts += check_replies_sent_once(&messages, &deliveries)?;
        let attempts = world.store.delivery_attempts(&deliveries).await.unwrap();
        for delivery in &deliveries {
            let own: Vec<&Attempt> =
                attempts.iter().filter(|attempt| attempt.delivery_id == delivery.id).collect();
            let sent: Vec<&AcceptedMessage> = accepted
                .iter()
                .filter(|accepted| own.iter().any(|attempt| attempt.id == accepted.attempt_id))
                .collect();
            counted += sent.len();
            check_delivery(delivery, &sent)?;
            let sent_attempts =
                own.iter().filter(|attempt| sent.iter().any(|accepted| accepted.attempt_id == attempt.id));
            for attempt in sent_attempts {
                texts.entry(delivery.id).or_default().push(attempt.started_at);
                reminders::check_quiet_hours(world, delivery, attempt.started_at)?;
            }
            if push_fallback::is_canceled(world, delivery)? {
                world.fault_counts.canceled += 1;
            } else if !has_outwaited_daily_cap(delivery) {
                known.insert(delivery.id, (delivery.state, delivery.bundled_with));
            }
            world.fault_counts.emailed += usize::from(delivery.is_email() && !sent.is_empty());
            world.fault_counts.flagged += usize::from(delivery.resend.is_some());
        }
        world.fault_counts.notices += deliveries.len();
    }
    let waits = world.histories.values().flat_map(|history| &history.waits);
    world.fault_counts.day_long_waits +=
        waits.filter(|wait| wait.1.is_some_and(|end| end.since(wait.0) >= IDLE_PERIOD)).count();
    for (id, history) in &world.histories {
        let deliveries = world.store.conversation_deliveries(*id, PAGE_SIZE).await.unwrap();
        reminders::check_wait_notices(world, history, &deliveries, &texts)?;
    }
    if world.histories.is_empty() {
        world.fault_counts.bundled += check_all_notified(&known)?;
    }
    if counted != accepted.len() {
        return Err(format!("{} messages were sent, but {counted} are accounted for", accepted.len()));
    }
    daily_cap::check_cost(world, &accepted).await?;
    let records = world.provider.records.lock().unwrap();
    world.fault_counts.texts += accepted.len();
    world.fault_counts.ambiguous += records.ambiguous;
    world.fault_counts.rate_limited += records.rate_limited;
    world.fault_counts.early_receipts += records.early_receipts;
    world.fault_counts.failed_lookups += records.failed_lookups;
    Ok(())
}

fn check_one_per_recipient(deliveries: &[Delivery], event_id: EventId, world: &World) -> Result<(), String> {
    for recipient in &world.recipients {
        let own = deliveries
            .iter()
            .filter(|delivery| delivery.event_id == event_id && delivery.recipient_id == Some(recipient.id))
            .count();
        if own != 1 + usize::from(world.is_multi_day && recipient.notification_email().is_some()) {
            return Err(format!("event {event_id} has {own} deliveries to one recipient"));
        }
    }
    Ok(())
}

/// Returns how many texts to the customer were attempted.
fn check_replies_sent_once(messages: &[Message], deliveries: &[Delivery]) -> Result<usize, String> {
    let texts = || deliveries.iter().filter(|delivery| delivery.kind == NoticeKind::OfflineReply);
    let receipts = deliveries.iter().filter(|delivery| delivery.kind == NoticeKind::CustomerReceipt).count();
    if receipts > messages.iter().filter(|message| message.privacy.is_some()).count() {
        return Err(format!("more receipts ({receipts}) than texts from the customer"));
    }
    for reply in messages.iter().filter(|message| message.author == Author::Agent) {
        let matching = || texts().filter(|text| text.facts.preview.lines().any(|line| line == reply.body));
        let planned = matching().count();
        let live = matching().filter(|text| !text.is_email() && !text.is_definitely_undelivered()).count();
        if planned == 0 || live > 1 {
            return Err(format!(
                "{reply:?} appears in {planned} deliveries, of which {live} texts may arrive"
            ));
        }
    }
    for email in texts().filter(|email| email.is_email()) {
        let same: Vec<_> =
            texts().filter(|other| other.id != email.id && other.facts == email.facts).collect();
        if !matches!(same[..], [text] if !text.is_email() && text.acknowledged_at.is_some()) {
            return Err(format!("{email:?} is not the fallback for exactly one failed text"));
        }
    }
    if let Some(missed) = texts().find(|text| text.reason.is_some() && text.acknowledged_at.is_none()) {
        return Err(format!("undelivered reply was never handled: {missed:?}"));
    }
    Ok(texts().filter(|text| text.attempts > 0).count())
}

/// Counts the texts about the daily cap, which belong to no conversation.
async fn count_cap_warnings(store: &Store, accepted: &[AcceptedMessage]) -> usize {
    let mut counted = 0;
    for message in accepted {
        let (_, delivery) = store.attempt(message.attempt_id).await.unwrap().unwrap();
        counted += usize::from(delivery.kind == NoticeKind::DailyLimit);
    }
    counted
}

/// A tiny daily cap lets one text through a day, so the last in line is dropped, with that reason, after three days.
fn has_outwaited_daily_cap(delivery: &Delivery) -> bool {
    let was_dropped = delivery.state == DeliveryState::Suppressed;
    let waited = delivery.updated_at.since(delivery.created_at);

    was_dropped && delivery.reason == Some(DeliveryReason::DailyCap) && waited >= Duration::from_hours(72)
}

/// In a seed without replies, every notice must be sent alone or in a bundle. Returns how many were bundled.
fn check_all_notified(
    known: &HashMap<DeliveryId, (DeliveryState, Option<DeliveryId>)>,
) -> Result<usize, String> {
    let suppressed = known.values().filter(|(state, _)| *state == DeliveryState::Suppressed);
    let mut bundled = 0;
    for (_, bundled_with) in suppressed {
        let carrier = bundled_with.and_then(|id| known.get(&id));
        if carrier.is_none_or(|(state, _)| *state == DeliveryState::Suppressed) {
            return Err(format!("suppressed notice's bundle is missing or also suppressed: {carrier:?}"));
        }
        bundled += 1;
    }
    Ok(bundled)
}

/// A delivery has a final state with a reason, at most one message unless flagged, and counts as sent only if it was.
fn check_delivery(delivery: &Delivery, sent: &[&AcceptedMessage]) -> Result<(), String> {
    let state = delivery.state;
    if state.is_unsettled() {
        return Err(format!("delivery never settled: {state:?}"));
    }
    if sent.len() > 1 && delivery.resend.is_none() {
        return Err(format!("{} messages for one notice without a resend flag", sent.len()));
    }
    if sent.len() > 2 {
        return Err(format!("{} messages for one notice", sent.len()));
    }
    let is_marked_sent = matches!(
        state,
        DeliveryState::Accepted | DeliveryState::Sent | DeliveryState::Delivered | DeliveryState::Undelivered
    );
    if is_marked_sent && sent.is_empty() {
        return Err(format!("delivery is {state:?}, but nothing was sent"));
    }
    let is_marked_unsent = matches!(state, DeliveryState::Suppressed | DeliveryState::Unknown);
    if is_marked_unsent && delivery.resend.is_none() && !sent.is_empty() {
        return Err(format!("delivery is {state:?}, but a message was sent"));
    }
    let needs_reason = matches!(
        state,
        DeliveryState::Failed
            | DeliveryState::Undelivered
            | DeliveryState::Suppressed
            | DeliveryState::Unknown
    );
    if needs_reason && delivery.reason.is_none() {
        return Err(format!("delivery is {state:?} without a reason"));
    }
    Ok(())
}
