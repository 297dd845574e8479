//! When a notice fails for everyone it was routed to, sends it to the recipients who were skipped.

use std::collections::HashSet;

use crate::delivery::DeliveryReason::{Answered, Away, CarrierBusy, NotInTurn, Overtaken, TakenUp};
use crate::delivery::{Delivery, DeliveryState};
use crate::notices::dispatch::Company;
use crate::notices::kind::NoticeKind;
use crate::notices::quiet_hours;
use crate::people::recipient::RecipientRole;
use crate::time::Timestamp;

/// Picks which skipped deliveries of a chat's latest notice to send: the owner's, then everyone else's, then
/// those of people who are away. People who can be texted now come before those in quiet hours.
pub fn next_in_line<'a>(of_chat: &'a [Delivery], company: &Company, now: Timestamp) -> Vec<&'a Delivery> {
    let notices = || of_chat.iter().filter(|delivery| matches!(delivery.kind, NoticeKind::Chat(_)));
    let latest = notices().max_by_key(|delivery| delivery.id).map(|delivery| delivery.event_id);
    let latest = || notices().filter(|delivery| Some(delivery.event_id) == latest);
    if !latest().all(was_in_vain) {
        return Vec::new();
    }
    let would_wait = |delivery: &Delivery| {
        let person = company.recipients.iter().find(|person| Some(person.id) == delivery.recipient_id);
        !quiet_hours::rings_when_claimed(delivery.kind, &delivery.facts)
            && person.is_some_and(|person| quiet_hours::ends_for(person, &company.settings, now) > now)
    };
    let place = |delivery: &Delivery| match delivery.reason? {
        NotInTurn => {
            Some((false, would_wait(delivery), delivery.recipient_role != RecipientRole::Owner.as_str()))
        }
        Away => Some((true, false, false)),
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
        // The phone may be off, and the second try is a minute or more away.
        DeliveryState::Ready => matches!(delivery.reason, Some(CarrierBusy)),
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
    use crate::notices::recipients::tests::{NOW, hours, recipient};
    use crate::people::recipient::Recipient;
    use crate::time::ManualClock;

    type Fate = (DeliveryState, Option<DeliveryReason>);
    const PASSED_OVER: Fate = (Suppressed, Some(NotInTurn));
    const AWAY: Fate = (Suppressed, Some(Away));
    const FAILED: Fate = (Failed, None);

    /// Each notice lists outcomes for four people, owner first. Returns the indexes of those notified next.
    fn next(notices: &[[Fate; 4]]) -> String {
        next_while_quiet(&[], NoticeType::NewChat, notices)
    }

    fn next_while_quiet(quiet: &[usize], kind: NoticeType, notices: &[[Fate; 4]]) -> String {
        let (clock, mut all) = (ManualClock::new(NOW), Vec::new());
        let person = |place| {
            let role = if place == 0 { RecipientRole::Owner } else { RecipientRole::Manager };
            let quiet_hours = quiet.contains(&place).then(|| hours("20:00", "22:00"));
            Recipient { quiet_hours, ..recipient(&format!("+1415555267{place}"), role) }
        };
        let company = Company { recipients: (0..4).map(person).collect(), ..Company::default() };
        for fates in notices {
            let event_id = EventId::mint(&clock);
            for (person, (state, reason)) in company.recipients.iter().zip(*fates) {
                clock.advance(std::time::Duration::from_secs(1));
                let planned = NewDelivery {
                    id: DeliveryId::mint(&clock),
                    event_id,
                    conversation_id: None,
                    recipient: Some(person.into()),
                    provider: TWILIO,
                    kind: NoticeKind::Chat(kind),
                    facts: Default::default(),
                    suppressed: None,
                    due_at: NOW,
                    text_after_s: 0,
                };
                all.push(Delivery { state, reason, ..Delivery::planned(planned, NOW) });
            }
        }
        next_in_line(&all, &company, NOW)
            .iter()
            .filter_map(|delivery| delivery.phone.chars().last())
            .collect()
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
    fn a_phone_that_is_off_is_not_waited_for() {
        assert_eq!(next(&[[PASSED_OVER, (Ready, Some(CarrierBusy)), PASSED_OVER, AWAY]]), "0");
    }

    #[test]
    fn whoever_can_be_texted_now_goes_first() {
        let notice = [[PASSED_OVER, FAILED, PASSED_OVER, PASSED_OVER]];
        assert_eq!(next_while_quiet(&[0], NoticeType::NewChat, &notice), "23");
        assert_eq!(next_while_quiet(&[0, 2], NoticeType::NewChat, &notice), "3");
        assert_eq!(next_while_quiet(&[0, 2, 3], NoticeType::NewChat, &notice), "0");
        assert_eq!(next_while_quiet(&[0], NoticeType::UrgentChat, &notice), "0");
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
