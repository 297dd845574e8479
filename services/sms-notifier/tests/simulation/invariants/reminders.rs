//! Checks notices about waiting customers, and quiet hours.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::business::business_hours::is_quiet;
use deskbell_domain::delivery::{Delivery, DeliveryState};
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::{DeliveryId, Timestamp};

use crate::world::{ChatHistory, IDLE_PERIOD, World};

/// A text may already be in flight when someone replies.
const IN_FLIGHT_GRACE: Duration = Duration::from_secs(5);

const FAILED: [DeliveryState; 4] =
    [DeliveryState::Failed, DeliveryState::Undelivered, DeliveryState::Unknown, DeliveryState::Suppressed];

/// Start times of each delivery's own texts.
pub type SendTimes = HashMap<DeliveryId, Vec<Timestamp>>;

/// Every recipient is notified of a day-long wait, and reminded if it's the conversation's first. No notice
/// follows a reply that arrived.
pub fn check_wait_notices(
    world: &World,
    history: &ChatHistory,
    deliveries: &[Delivery],
    texts: &SendTimes,
) -> Result<(), String> {
    for recipient in &world.recipients {
        let own = deliveries
            .iter()
            .filter(|delivery| delivery.recipient_id == Some(recipient.id) && delivery.is_text());
        let notified_at: Vec<Timestamp> = own
            .filter(|delivery| matches!(delivery.kind, NoticeKind::Chat(_)))
            .flat_map(|delivery| {
                let texts = [Some(delivery.id), delivery.bundled_with]
                    .into_iter()
                    .flatten()
                    .filter_map(|id| texts.get(&id));
                // A resent text may bundle other notices too.
                texts.flatten().copied().filter(|at| *at >= delivery.created_at)
            })
            .collect();
        for (number, (since, until)) in history.waits.iter().enumerate() {
            // For later waits, the first notice goes only to the recipient in the conversation.
            let minimum = if number == 0 { 2 } else { 1 };
            let until = until.expect("every wait has ended");
            let times = notified_at.iter().filter(|at| **at >= *since && **at <= until).count();
            if until.since(*since) >= IDLE_PERIOD && times < minimum {
                return Err(format!(
                    "{} got only {times} notices about a customer waiting since {since}",
                    recipient.name
                ));
            }
        }
        let is_waiting_at = |at: Timestamp| {
            history.waits.iter().any(|(since, until)| {
                at >= *since && until.is_none_or(|until| at < until.plus(IN_FLIGHT_GRACE))
            })
        };
        let had_failed_reply = |at| {
            deliveries.iter().any(|reply| {
                reply.is_to_customer() && FAILED.contains(&reply.state) && reply.created_at <= at
            })
        };
        if let Some(at) = notified_at.iter().find(|at| !is_waiting_at(**at) && !had_failed_reply(**at)) {
            return Err(format!(
                "{} was notified at {at} about a customer who wasn't waiting: {:?}",
                recipient.name, history.waits
            ));
        }
    }
    Ok(())
}

/// During quiet hours, only urgent chats and active conversations may notify a recipient.
pub fn check_quiet_hours(world: &World, delivery: &Delivery, sent_at: Timestamp) -> Result<(), String> {
    let is_exempt = delivery.kind.is_urgent()
        || delivery.is_to_customer()
        || (delivery.kind == NoticeKind::ReplyUndelivered && delivery.facts.ignores_quiet_hours())
        || matches!(delivery.kind, NoticeKind::Chat(NoticeType::CustomerReply) | NoticeKind::DailyLimit);
    if !is_exempt && is_quiet(world.settings.quiet_hours.as_ref(), sent_at.minus(delivery.text_after())) {
        return Err(format!(
            "{:?}, planned at {}, was sent during quiet hours at {sent_at}",
            delivery.kind, delivery.created_at
        ));
    }
    Ok(())
}
