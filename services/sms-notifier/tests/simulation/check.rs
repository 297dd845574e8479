//! Invariants, checked at every step and at the end of each seed.

mod alerts;
mod waits;

pub use alerts::due_in_time;

use std::collections::HashMap;

use deskbell_domain::conversations::Author;
use deskbell_domain::delivery::{Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::{DeliveryId, EventId};
use deskbell_store::Store;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::delivery::Attempt;

use crate::provider::Taken;
use crate::world::{Chat, LEFT_ALONE, World};

/// More than any seed plans for one conversation.
pub const PAGE: i64 = 400;

/// The last state seen for each delivery.
#[derive(Default)]
pub struct Highest(HashMap<DeliveryId, (DeliveryState, Option<DeliveryReason>)>);

fn height(state: DeliveryState) -> u8 {
    match state {
        DeliveryState::Accepted => 1,
        DeliveryState::Sent => 2,
        state if state.is_unsettled() || state == DeliveryState::Unknown => 0,
        _ => 3,
    }
}

impl Highest {
    /// A status never regresses, unless the notice is flagged as resent or was in a bundle that was not sent.
    pub fn note(&mut self, delivery: &Delivery) -> Result<(), String> {
        let Some((before, reason)) = self.0.insert(delivery.id, (delivery.state, delivery.reason)) else {
            return Ok(());
        };
        let may_fall = delivery.resend.is_some() || reason == Some(DeliveryReason::Overtaken);
        if height(delivery.state) < height(before) && !may_fall {
            return Err(format!("a delivery fell from {before:?} to {:?}", delivery.state));
        }
        Ok(())
    }
}

pub async fn ended_well(world: &mut World) -> Result<(), String> {
    let taken = world.provider.records.lock().unwrap().taken.clone();
    let mut counted = about_the_cap(&world.store, &taken).await;
    let (mut known, mut texts) = (HashMap::new(), waits::Texts::new());
    for Chat { event_id, conversation_id, stranger } in world.started.clone() {
        let messages = world.store.messages(conversation_id, 0, 100).await.unwrap().messages;
        let written = world.talks.get(&conversation_id).map_or(1, |talk| talk.messages);
        if !stranger && !messages.iter().map(|message| message.seq).eq((1..).take(written)) {
            return Err(format!("the acknowledged messages of {conversation_id} are not there once"));
        }
        let deliveries = world.store.deliveries_of_conversation(conversation_id, PAGE).await.unwrap();
        let (pushes, deliveries): (Vec<_>, Vec<_>) = deliveries.into_iter().partition(Delivery::is_push);
        if let Some(push) = pushes.iter().find(|push| push.state.is_unsettled()) {
            return Err(format!("an alert never ended: {push:?}"));
        }
        world.totals.failed_alerts +=
            pushes.iter().filter(|push| push.state == DeliveryState::Failed).count();
        one_for_each(&deliveries, event_id, world)?;
        world.totals.followed += each_answer_follows_once(&messages, &deliveries)?;
        let attempts = world.store.attempts_of(&deliveries).await.unwrap();
        for delivery in &deliveries {
            let own: Vec<&Attempt> =
                attempts.iter().filter(|attempt| attempt.delivery_id == delivery.id).collect();
            let sent: Vec<&Taken> = taken
                .iter()
                .filter(|taken| own.iter().any(|attempt| attempt.id == taken.attempt_id))
                .collect();
            counted += sent.len();
            accounted(delivery, &sent)?;
            let began = own.iter().filter(|attempt| sent.iter().any(|taken| taken.attempt_id == attempt.id));
            for attempt in began {
                texts.entry(delivery.id).or_default().push(attempt.started_at);
                waits::sleeps_well(world, delivery, attempt.started_at)?;
            }
            if alerts::is_taken_back(world, delivery)? {
                world.totals.taken_back += 1;
            } else {
                known.insert(delivery.id, (delivery.state, delivery.told_with));
            }
            world.totals.mailed += usize::from(delivery.is_mail() && !sent.is_empty());
            world.totals.flagged += usize::from(delivery.resend.is_some());
        }
        world.totals.notices += deliveries.len();
    }
    let waits = world.talks.values().flat_map(|talk| &talk.waits);
    world.totals.days_waited +=
        waits.filter(|wait| wait.1.is_some_and(|end| end.since(wait.0) >= LEFT_ALONE)).count();
    for (id, talk) in &world.talks {
        let deliveries = world.store.deliveries_of_conversation(*id, PAGE).await.unwrap();
        waits::looked_after(world, talk, &deliveries, &texts)?;
    }
    if world.talks.is_empty() {
        world.totals.told_together += everybody_is_told(&known)?;
    }
    if counted != taken.len() {
        return Err(format!("{} messages went out, {counted} are accounted for", taken.len()));
    }
    within_cap(world, &taken)?;
    let records = world.provider.records.lock().unwrap();
    world.totals.texts += taken.len();
    world.totals.ambiguous += records.ambiguous;
    world.totals.limited += records.limited;
    world.totals.early += records.early;
    world.totals.silent += records.silent;
    Ok(())
}

fn one_for_each(deliveries: &[Delivery], event_id: EventId, world: &World) -> Result<(), String> {
    for recipient in &world.recipients {
        let own = deliveries
            .iter()
            .filter(|delivery| delivery.event_id == event_id && delivery.recipient_id == Some(recipient.id))
            .count();
        if own != 1 + usize::from(world.days_pass && recipient.mailed_at().is_some()) {
            return Err(format!("event {event_id} has {own} deliveries to one recipient"));
        }
    }
    Ok(())
}

/// Returns how many texts to the customer were attempted.
fn each_answer_follows_once(messages: &[Message], deliveries: &[Delivery]) -> Result<usize, String> {
    let texts = || deliveries.iter().filter(|delivery| delivery.kind == NoticeKind::CustomerAnswer);
    let receipts = deliveries.iter().filter(|delivery| delivery.kind == NoticeKind::CustomerReceipt).count();
    if receipts > messages.iter().filter(|message| message.by_text.is_some()).count() {
        return Err(format!("{receipts} receipts are more than the customer has sent texts"));
    }
    for answer in messages.iter().filter(|message| message.author == Author::Agent) {
        let its = || texts().filter(|text| text.facts.preview.lines().any(|line| line == answer.body));
        let (planned, live) =
            (its().count(), its().filter(|text| !text.is_mail() && !text.has_reached_nobody()).count());
        if planned == 0 || live > 1 {
            return Err(format!(
                "{answer:?} stands in {planned} deliveries, of which {live} texts may arrive"
            ));
        }
    }
    for mail in texts().filter(|mail| mail.is_mail()) {
        let same: Vec<_> = texts().filter(|other| other.id != mail.id && other.facts == mail.facts).collect();
        if !matches!(same[..], [text] if !text.is_mail() && text.acknowledged_at.is_some()) {
            return Err(format!("{mail:?} does not follow one text that failed"));
        }
    }
    if let Some(missed) = texts().find(|text| text.reason.is_some() && text.acknowledged_at.is_none()) {
        return Err(format!("nobody has followed up {missed:?}"));
    }
    Ok(texts().filter(|text| text.attempts > 0).count())
}

/// Counts the texts about the daily cap, which belong to no conversation.
async fn about_the_cap(store: &Store, taken: &[Taken]) -> usize {
    let mut counted = 0;
    for message in taken {
        let (_, delivery) = store.attempt(message.attempt_id).await.unwrap().unwrap();
        counted += usize::from(delivery.kind == NoticeKind::DailyLimit);
    }
    counted
}

/// In a seed without replies, every notice must be sent alone or in a bundle. Returns how many were bundled.
fn everybody_is_told(
    known: &HashMap<DeliveryId, (DeliveryState, Option<DeliveryId>)>,
) -> Result<usize, String> {
    let untold = known.values().filter(|(state, _)| *state == DeliveryState::Suppressed);
    let mut shared = 0;
    for (_, told_with) in untold {
        let carrier = told_with.and_then(|id| known.get(&id));
        if carrier.is_none_or(|(state, _)| *state == DeliveryState::Suppressed) {
            return Err(format!("no text tells of a customer; the one that should: {carrier:?}"));
        }
        shared += 1;
    }
    Ok(shared)
}

/// A delivery has a final state with a reason, at most one message unless flagged, and counts as sent only if it was.
fn accounted(delivery: &Delivery, sent: &[&Taken]) -> Result<(), String> {
    let state = delivery.state;
    if state.is_unsettled() {
        return Err(format!("a delivery never ended: {state:?}"));
    }
    if sent.len() > 1 && delivery.resend.is_none() {
        return Err(format!("{} messages for one notice, and nothing says so", sent.len()));
    }
    if sent.len() > 2 {
        return Err(format!("{} messages for one notice", sent.len()));
    }
    let claims_it_went_out = matches!(
        state,
        DeliveryState::Accepted | DeliveryState::Sent | DeliveryState::Delivered | DeliveryState::Undelivered
    );
    if claims_it_went_out && sent.is_empty() {
        return Err(format!("a delivery is {state:?}, and nothing was sent"));
    }
    let says_it_did_not = matches!(state, DeliveryState::Suppressed | DeliveryState::Unknown);
    if says_it_did_not && delivery.resend.is_none() && !sent.is_empty() {
        return Err(format!("a delivery is {state:?}, and a message went out"));
    }
    let must_say_why = matches!(
        state,
        DeliveryState::Failed
            | DeliveryState::Undelivered
            | DeliveryState::Suppressed
            | DeliveryState::Unknown
    );
    if must_say_why && delivery.reason.is_none() {
        return Err(format!("a delivery is {state:?} without a reason"));
    }
    Ok(())
}

/// No day exceeds its cap, regardless of concurrency.
fn within_cap(world: &World, taken: &[Taken]) -> Result<(), String> {
    let mut days: HashMap<i64, u32> = HashMap::new();
    for message in taken {
        *days.entry(message.at.as_micros().div_euclid(86_400 * 1_000_000)).or_default() += 1;
    }
    match days.values().find(|segments| **segments > world.cap) {
        Some(segments) => Err(format!("{segments} segments in a day, the cap is {}", world.cap)),
        None => Ok(()),
    }
}
