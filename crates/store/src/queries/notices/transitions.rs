//! All state transitions of deliveries.

use std::collections::{BTreeMap, HashMap, HashSet};

use deskbell_domain::delivery::{
    BESIDE_TEXTS, Delivery, DeliveryReason, DeliveryState, Effect, Resend, Transition, or_from_main_number,
};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::people::recipient::{DisabledReason, TEXTS_FAIL_AFTER};
use deskbell_domain::{AttemptId, DeliveryId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::alerts::pushes;
use super::company::settings;
use super::{Conn, PipelinedConn, budgets};
use crate::model::claim::{AppliedChange, DeliveryChange};
use crate::model::delivery::{Attempt, delivery_columns};
use crate::model::rows::{AttemptUpdate, DeliveryUpdate};
use crate::schema::{attempts, deliveries, recipients};

pub(crate) async fn apply(
    conn: &mut Conn,
    sender: &str,
    changes: &[DeliveryChange],
) -> QueryResult<Vec<Option<AppliedChange>>> {
    in_transaction!(conn, async |conn| {
        let ids: Vec<AttemptId> = changes.iter().map(|change| change.attempt_id).collect();
        let served = attempts::table.filter(attempts::id.eq_any(ids.clone())).select(attempts::delivery_id);
        let served = deliveries::table
            .filter(deliveries::id.eq_any(served))
            .order(deliveries::id)
            .select(delivery_columns());
        let known = attempts::table.filter(attempts::id.eq_any(ids)).select(Attempt::as_select());
        // Lock the deliveries first, so that the read sees concurrent status updates.
        let (locked, known): (Vec<Delivery>, Vec<Attempt>) =
            run_all!(conn, locked!(served).load(conn), known.load(conn))?;
        let mut locked: HashMap<DeliveryId, Delivery> =
            locked.into_iter().map(|delivery| (delivery.id, delivery)).collect();
        let mut by_id: HashMap<AttemptId, Attempt> =
            known.into_iter().map(|attempt| (attempt.id, attempt)).collect();
        let mut consequences = Consequences::default();
        let (mut ended, mut moved) = (HashSet::new(), HashSet::new());
        let mut answers = Vec::with_capacity(changes.len());
        for change in changes {
            let Some(attempt) = by_id.get_mut(&change.attempt_id) else {
                answers.push(None);
                continue;
            };
            let Some(delivery) = locked.get_mut(&attempt.delivery_id) else {
                answers.push(None);
                continue;
            };
            let is_latest = attempt.number == delivery.attempts;
            let transition =
                change.update.transition(&delivery.progress(), is_latest, &change.policy, change.now);
            let transition = match attempt.chat_number {
                Some(_) => transition.map(|transition| or_from_main_number(transition, change.now)),
                None => transition,
            };
            end_attempt(attempt, change, transition.is_some());
            ended.insert(attempt.id);
            if let Some(transition) = &transition {
                delivery.apply(transition, change.now);
                moved.insert(delivery.id);
                consequences.note(transition, delivery, attempt);
            }
            answers.push(Some(AppliedChange {
                event_id: delivery.event_id,
                conversation_id: delivery.conversation_id,
                progress: delivery.progress(),
                moved: transition.is_some(),
            }));
        }
        let ended: Vec<_> = by_id.values().filter(|attempt| ended.contains(&attempt.id)).collect();
        let moved: Vec<_> = locked.values().filter(|delivery| moved.contains(&delivery.id)).collect();
        run_all!(conn, write_attempts(conn, &ended), write_deliveries(conn, &moved))?;
        consequences.write(conn, sender).await?;
        Ok(answers)
    })
    .await
}

fn end_attempt(attempt: &mut Attempt, change: &DeliveryChange, moved: bool) {
    let end = change.end.clone();
    attempt.ended_at = attempt.ended_at.or_else(|| end.outcome.map(|_| change.now));
    attempt.outcome = end.outcome.or(attempt.outcome);
    attempt.sid = end.sid.or(attempt.sid.take());
    attempt.code = end.code.and_then(|code| i32::try_from(code).ok()).or(attempt.code);
    if moved || attempt.status.is_none() {
        attempt.status = end.status.or(attempt.status.take());
    }
}

/// The outcome of the latest text to a recipient.
#[derive(Clone, Copy)]
enum Fate {
    Arrived,
    /// Texts will not arrive for a while.
    HeldUp,
    /// With a reason to disable the number, if the failure implies one.
    Failed(Option<DisabledReason>),
}

/// Side effects of a batch of transitions. Written after the deliveries and in a fixed lock order (recipients by
/// id, then the sender's budget), so that two batches cannot deadlock.
#[derive(Default)]
struct Consequences {
    phones: BTreeMap<(RecipientId, String), Fate>,
    refunds: Vec<(u32, Timestamp)>,
    circuit: Option<(Timestamp, Option<u32>)>,
    /// Pushes that no push service accepted, with their failure times.
    failed_alerts: Vec<(DeliveryId, Timestamp)>,
}

impl Consequences {
    fn note(&mut self, transition: &Transition, delivery: &Delivery, attempt: &Attempt) {
        // Customer texts don't count toward the staff cap, and their failures must not block staff
        // notifications.
        if delivery.is_to_customer() {
            return;
        }
        if delivery.is_push() {
            self.failed_alerts.extend(transition.reason.map(|_| (delivery.id, delivery.updated_at)));
            return;
        }
        if transition.refund {
            self.refunds.push((u32::try_from(attempt.segments).unwrap_or(0), attempt.started_at));
        }
        if let Effect::OpenCircuit(until) = transition.effect {
            self.circuit = Some((until, transition.code));
        }
        let fate = match (transition.state, transition.effect) {
            (DeliveryState::Delivered, _) => Fate::Arrived,
            (_, Effect::TextsFail) => Fate::HeldUp,
            (_, Effect::DisableRecipient(reason)) => Fate::Failed(Some(reason)),
            (DeliveryState::Failed | DeliveryState::Undelivered, _) => Fate::Failed(None),
            _ if transition.reason == Some(DeliveryReason::CarrierBusy) => Fate::Failed(None),
            _ => return,
        };
        if let Some(recipient) = delivery.recipient_id.filter(|_| delivery.is_text()) {
            self.phones.insert((recipient, delivery.phone.clone()), fate);
        }
    }

    async fn write(&self, conn: &mut Conn, sender: &str) -> QueryResult<()> {
        for (alert, at) in &self.failed_alerts {
            pushes::hasten_texts(conn, *alert, *at).await?;
        }
        for ((recipient, phone), fate) in &self.phones {
            note_fate(conn, *recipient, phone, *fate).await?;
        }
        self.settle(conn, sender).await
    }

    async fn settle(&self, conn: &mut Conn, sender: &str) -> QueryResult<()> {
        if self.refunds.is_empty() && self.circuit.is_none() {
            return Ok(());
        }
        let mut budget: SenderBudget = budgets::lock(conn, sender).await?;
        if !self.refunds.is_empty() {
            let settings = settings::settings(conn).await?.settings;
            for (segments, reserved_at) in &self.refunds {
                budget.refund(*segments, settings.day_at(*reserved_at));
            }
        }
        if let Some((until, code)) = self.circuit {
            budget.circuit_until = budget.circuit_until.max(Some(until));
            budgets::note_code(conn, sender, code).await?;
        }
        budgets::save(conn, sender, &budget).await
    }
}

/// A text's final state and reason.
type Ended = (String, Option<String>);

/// Records whether texts reach a recipient's number, and disables it on permanent failure.
async fn note_fate(conn: &mut Conn, recipient: RecipientId, phone: &str, fate: Fate) -> QueryResult<()> {
    let row = recipients::table.filter(recipients::id.eq(recipient)).filter(recipients::phone.eq(phone));
    let (texts_fail, disabled) = match fate {
        Fate::Arrived => (false, None),
        Fate::HeldUp => (true, None),
        Fate::Failed(reason) => {
            let last = last_ends(conn, recipient, phone).await?;
            let all =
                |is_such: &dyn Fn(&Ended) -> bool| last.len() == TEXTS_FAIL_AFTER && last.iter().all(is_such);
            let disabled = reason.filter(|reason| {
                reason.failures_needed() == 1 || all(&|(_, known)| known.as_deref() == Some(reason.as_str()))
            });
            let texts_fail =
                all(&|(state, _)| matches!(state.as_str(), "undelivered" | "failed" | "suppressed"));
            if !texts_fail && disabled.is_none() {
                return Ok(());
            }
            (texts_fail, disabled)
        }
    };
    diesel::update(row.filter(recipients::texts_fail.ne(texts_fail)))
        .set(recipients::texts_fail.eq(texts_fail))
        .execute(conn)
        .await?;
    if let Some(reason) = disabled {
        let disabled = recipients::disabled_reason.eq(Some(reason.as_str()));
        diesel::update(row).set(disabled).execute(conn).await?;
    }
    Ok(())
}

/// Returns the final statuses of the latest texts to a recipient's number, ignoring unsent ones.
async fn last_ends(conn: &mut Conn, recipient: RecipientId, phone: &str) -> QueryResult<Vec<Ended>> {
    let was_sent = deliveries::reason.is_null().or(deliveries::reason.ne(DeliveryReason::TooOld.as_str()));
    // The text failed, and someone replied before the retry.
    let was_not_retried =
        deliveries::state.eq("suppressed").and(deliveries::resend.eq(Resend::AfterCarrierFailure.as_str()));
    deliveries::table
        .filter(deliveries::recipient_id.eq(recipient))
        .filter(deliveries::phone.eq(phone).and(deliveries::provider.ne_all(BESIDE_TEXTS)))
        .filter(deliveries::state.eq_any(["sent", "delivered", "undelivered", "failed"]).or(was_not_retried))
        .filter(was_sent)
        .order(deliveries::id.desc())
        .limit(i64::try_from(TEXTS_FAIL_AFTER).unwrap_or(i64::MAX))
        .select((deliveries::state, deliveries::reason))
        .load(conn)
        .await
}

pub(crate) async fn write_deliveries(conn: &mut impl PipelinedConn, moved: &[&Delivery]) -> QueryResult<()> {
    if moved.is_empty() {
        return Ok(());
    }
    let rows: Vec<_> = moved.iter().map(|delivery| DeliveryUpdate::new(delivery)).collect();
    update_rows!(conn, deliveries::table, rows)
}

async fn write_attempts(conn: &mut impl PipelinedConn, ended: &[&Attempt]) -> QueryResult<()> {
    let rows: Vec<_> = ended.iter().map(|attempt| AttemptUpdate::new(attempt)).collect();
    update_rows!(conn, attempts::table, rows)
}
