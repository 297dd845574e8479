//! A notice that has failed for all whose turn it was goes to those who were passed over.

use std::collections::HashSet;

use crate::delivery::DeliveryReason::{Answered, Away, NotInTurn, Overtaken, TakenUp};
use crate::delivery::{Delivery, DeliveryState};
use crate::notices::kind::NoticeKind;
use crate::people::recipient::RecipientRole;

/// Which of a chat's deliveries to send after all: the owner's, or else everybody's, and last of those who are away.
/// Only the latest notice counts.
pub fn next_in_line(of_chat: &[Delivery]) -> Vec<&Delivery> {
    let notices = || of_chat.iter().filter(|delivery| matches!(delivery.kind, NoticeKind::Chat(_)));
    let latest = notices().max_by_key(|delivery| delivery.id).map(|delivery| delivery.event_id);
    let latest = || notices().filter(|delivery| Some(delivery.event_id) == latest);
    if !latest().all(was_in_vain) {
        return Vec::new();
    }
    let place = |delivery: &Delivery| match delivery.reason? {
        NotInTurn => Some(u8::from(delivery.recipient_role != RecipientRole::Owner.as_str())),
        Away => Some(2),
        _ => None,
    };
    let Some(next) = latest().filter_map(place).min() else { return Vec::new() };
    let mut phones = HashSet::new();
    latest().filter(|delivery| place(delivery) == Some(next) && phones.insert(&delivery.phone)).collect()
}

const fn was_in_vain(delivery: &Delivery) -> bool {
    match delivery.state {
        DeliveryState::Failed | DeliveryState::Undelivered => true,
        DeliveryState::Suppressed => !matches!(delivery.reason, Some(Answered | Overtaken | TakenUp)),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::delivery::DeliveryState::{Accepted, Failed, Ready, Suppressed, Undelivered};
    use crate::delivery::{DeliveryReason, NewDelivery, TWILIO};
    use crate::ids::{DeliveryId, EventId};
    use crate::notices::kind::NoticeType;
    use crate::notices::recipients::tests::{NOW, recipient};
    use crate::time::ManualClock;

    type Fate = (DeliveryState, Option<DeliveryReason>);
    const PASSED_OVER: Fate = (Suppressed, Some(NotInTurn));
    const AWAY: Fate = (Suppressed, Some(Away));
    const FAILED: Fate = (Failed, None);

    /// Each notice has the fates of four people, the owner's first. Returns who is next, by their places.
    fn next(notices: &[[Fate; 4]]) -> String {
        let (clock, mut all) = (ManualClock::new(NOW), Vec::new());
        for fates in notices {
            let event_id = EventId::mint(&clock);
            for (place, (state, reason)) in fates.iter().copied().enumerate() {
                clock.advance(std::time::Duration::from_secs(1));
                let role = if place == 0 { RecipientRole::Owner } else { RecipientRole::Manager };
                let planned = NewDelivery {
                    id: DeliveryId::mint(&clock),
                    event_id,
                    conversation_id: None,
                    recipient: Some((&recipient(&format!("+1415555267{place}"), role)).into()),
                    provider: TWILIO,
                    kind: NoticeKind::Chat(NoticeType::NewChat),
                    facts: Default::default(),
                    suppressed: None,
                    due_at: NOW,
                    text_after_s: 0,
                };
                all.push(Delivery { state, reason, ..Delivery::planned(planned, NOW) });
            }
        }
        next_in_line(&all).iter().filter_map(|delivery| delivery.phone.chars().last()).collect()
    }

    #[test]
    fn the_owner_follows_then_everybody_then_whoever_is_away() {
        let removed = (Suppressed, Some(DeliveryReason::RecipientRemoved));
        assert_eq!(next(&[[PASSED_OVER, (Undelivered, None), PASSED_OVER, AWAY]]), "0");
        assert_eq!(next(&[[FAILED, removed, PASSED_OVER, PASSED_OVER]]), "23");
        assert_eq!(next(&[[AWAY, FAILED, PASSED_OVER, AWAY]]), "2");
        assert_eq!(next(&[[AWAY, FAILED, FAILED, AWAY]]), "03");
        assert_eq!(next(&[[FAILED; 4]]), "");
    }

    #[test]
    fn nobody_follows_while_somebody_is_told_or_may_still_be() {
        for fate in
            [(Ready, None), (Accepted, None), (Suppressed, Some(TakenUp)), (Suppressed, Some(Overtaken))]
        {
            let notice = [PASSED_OVER, FAILED, fate, PASSED_OVER];
            assert_eq!(next(&[notice]), "", "{fate:?}");
            assert_eq!(next(&[[PASSED_OVER, FAILED, PASSED_OVER, PASSED_OVER], notice]), "", "{fate:?}");
        }
    }
}
