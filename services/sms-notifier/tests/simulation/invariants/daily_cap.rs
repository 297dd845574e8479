//! The daily cap bounds what a day costs, but never silences a new emergency.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::delivery::{Delivery, DeliveryReason};

use crate::flaky_provider::AcceptedMessage;
use crate::world::World;

const GAP: Duration = Duration::from_mins(10);

/// An emergency's first text waits at most ten minutes for the cap, and is never dropped because of it.
pub fn check_emergency_deadline(delivery: &Delivery) -> Result<(), String> {
    let is_first_text = delivery.kind.is_urgent() && delivery.facts.occasion().is_none();
    if !is_first_text || delivery.reason != Some(DeliveryReason::DailyCap) {
        return Ok(());
    }

    match delivery.next_at {
        Some(next_at) if next_at.since(delivery.updated_at) <= GAP => Ok(()),
        _ => Err(format!("the daily cap silences a new emergency: {delivery:?}")),
    }
}

/// Regardless of concurrency, a day exceeds its cap only by one urgent text per phone and slot every ten minutes.
pub async fn check_cost(world: &mut World, accepted: &[AcceptedMessage]) -> Result<(), String> {
    let mut texts = Vec::new();
    for message in accepted {
        texts.push(world.store.attempt(message.attempt_id).await.unwrap().unwrap());
    }
    texts.sort_by_key(|(attempt, _)| attempt.started_at);

    let mut last_allowed_at = HashMap::new();
    let mut days: HashMap<i64, (u32, u32)> = HashMap::new();
    for (attempt, delivery) in texts {
        let (sent, allowed_over_cap) = days.entry(attempt.started_at.utc_day()).or_default();
        *sent += 1;

        let slot = if delivery.facts.is_claimed() { None } else { Some(delivery.facts.is_hazard()) };
        let lane = (attempt.started_at.utc_day(), delivery.recipient_id, slot);
        let has_gap = last_allowed_at.get(&lane).is_none_or(|at| attempt.started_at.since(*at) >= GAP);
        if delivery.kind.is_urgent() && has_gap {
            last_allowed_at.insert(lane, attempt.started_at);
            *allowed_over_cap += 1;
        }
    }

    for (sent, allowed_over_cap) in days.into_values() {
        if sent > world.cap + allowed_over_cap {
            return Err(format!("{sent} texts in one day exceed the cap of {}", world.cap));
        }
        world.fault_counts.days_over_cap += usize::from(sent > world.cap);
    }
    Ok(())
}
