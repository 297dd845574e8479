//! Checks notices about waiting customers, and quiet hours.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::company::opening_hours::is_quiet;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::{DeliveryId, Timestamp};

use crate::world::{LEFT_ALONE, Talk, World};

/// A text may already be in flight when someone replies.
const UNDER_WAY: Duration = Duration::from_secs(5);

/// Start times of each delivery's own texts.
pub type Texts = HashMap<DeliveryId, Vec<Timestamp>>;

/// Every recipient is notified of a day-long wait, and reminded if it's the conversation's first. No notice
/// follows a reply.
pub fn looked_after(
    world: &World,
    talk: &Talk,
    deliveries: &[Delivery],
    texts: &Texts,
) -> Result<(), String> {
    for recipient in &world.recipients {
        let own = deliveries
            .iter()
            .filter(|delivery| delivery.recipient_id == Some(recipient.id) && delivery.is_text());
        let told: Vec<Timestamp> = own
            .filter(|delivery| matches!(delivery.kind, NoticeKind::Chat(_)))
            .flat_map(|delivery| {
                let texts = [Some(delivery.id), delivery.told_with]
                    .into_iter()
                    .flatten()
                    .filter_map(|id| texts.get(&id));
                // A resent text may bundle other notices too.
                texts.flatten().copied().filter(|at| *at >= delivery.created_at)
            })
            .collect();
        for (number, (since, until)) in talk.waits.iter().enumerate() {
            // For later waits, the first notice goes only to the recipient in the conversation.
            let least = if number == 0 { 2 } else { 1 };
            let until = until.expect("every wait has ended");
            let times = told.iter().filter(|at| **at >= *since && **at <= until).count();
            if until.since(*since) >= LEFT_ALONE && times < least {
                return Err(format!("{} was told {times} times of who waited since {since}", recipient.name));
            }
        }
        let waits_at = |at: Timestamp| {
            talk.waits
                .iter()
                .any(|(since, until)| at >= *since && until.is_none_or(|until| at < until.plus(UNDER_WAY)))
        };
        if let Some(at) = told.iter().find(|at| !waits_at(**at)) {
            return Err(format!(
                "{} was told at {at} of a customer who did not wait: {:?}",
                recipient.name, talk.waits
            ));
        }
    }
    Ok(())
}

/// During quiet hours, only urgent chats and active conversations may notify a recipient.
pub fn sleeps_well(world: &World, delivery: &Delivery, sent_at: Timestamp) -> Result<(), String> {
    let may_ring = delivery.kind.is_urgent()
        || delivery.is_to_customer()
        || (delivery.kind == NoticeKind::CustomerUnreached && delivery.facts.is_in_conversation)
        || matches!(delivery.kind, NoticeKind::Chat(NoticeType::CustomerReply) | NoticeKind::DailyLimit);
    if !may_ring && is_quiet(world.settings.quiet_hours.as_ref(), sent_at.minus(delivery.text_after())) {
        return Err(format!("{:?}, planned at {}, rang at {sent_at}", delivery.kind, delivery.created_at));
    }
    Ok(())
}
