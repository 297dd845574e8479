//! When a notice fails for everyone it was routed to, sends it to the recipients who were skipped.

use std::collections::HashSet;

use crate::delivery::DeliveryReason::{
    AlreadyHandled, Answered, Away, CarrierBusy, RoutedToOthers, Superseded,
};
use crate::delivery::{Delivery, DeliveryState};
use crate::dispatch::BusinessSnapshot;
use crate::notice_kinds::NoticeKind;
use crate::quiet_hours;
use crate::team::recipient::{Recipient, RecipientRole};
use crate::time::Timestamp;

/// Picks which skipped deliveries of a chat's latest notice to send: the owner's, then everyone else's, then
/// those of people who are away. People who can be texted now come before those in quiet hours.
pub fn failover_deliveries<'a>(
    deliveries: &'a [Delivery],
    business: &BusinessSnapshot,
    now: Timestamp,
) -> Vec<&'a Delivery> {
    let notices = || deliveries.iter().filter(|delivery| matches!(delivery.kind, NoticeKind::Chat(_)));
    let latest = notices().max_by_key(|delivery| delivery.id).map(|delivery| delivery.event_id);
    let latest = || notices().filter(|delivery| Some(delivery.event_id) == latest);
    if !latest().all(did_not_notify) {
        return Vec::new();
    }

    let recipient_of = |delivery: &Delivery| {
        business.recipients.iter().find(|person| Some(person.id) == delivery.recipient_id)
    };
    let would_wait = |delivery: &Delivery| {
        !delivery.kind.is_urgent()
            && !delivery.facts.ignores_quiet_hours()
            && recipient_of(delivery)
                .is_some_and(|person| quiet_hours::next_allowed_at(person, &business.settings, now) > now)
    };
    let rank = |delivery: &Delivery| match delivery.reason? {
        RoutedToOthers => {
            Some((false, would_wait(delivery), delivery.recipient_role != RecipientRole::Owner.as_str()))
        }
        Away => Some((true, false, false)),
        _ => None,
    };

    let textable = || latest().filter(|delivery| recipient_of(delivery).is_some_and(Recipient::is_textable));
    let Some(next) = textable().filter_map(rank).min() else { return Vec::new() };
    let mut phones = HashSet::new();
    textable().filter(|delivery| rank(delivery) == Some(next) && phones.insert(&delivery.phone)).collect()
}

const fn did_not_notify(delivery: &Delivery) -> bool {
    match delivery.state {
        DeliveryState::Failed | DeliveryState::Undelivered => true,
        DeliveryState::Suppressed => !matches!(delivery.reason, Some(Answered | Superseded | AlreadyHandled)),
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
    use crate::notice_kinds::NoticeType;
    use crate::notices::recipients::tests::{NOW, hours, recipient};
    use crate::time::ManualClock;

    type Outcome = (DeliveryState, Option<DeliveryReason>);
    const SKIPPED: Outcome = (Suppressed, Some(RoutedToOthers));
    const AWAY: Outcome = (Suppressed, Some(Away));
    const FAILED: Outcome = (Failed, None);

    /// Each notice lists outcomes for four people, owner first. Returns the indexes of those notified next.
    fn next(notices: &[[Outcome; 4]]) -> String {
        next_while_quiet(&[], NoticeType::NewChat, notices)
    }

    fn next_while_quiet(quiet: &[usize], kind: NoticeType, notices: &[[Outcome; 4]]) -> String {
        let make_quiet = |index, person| Recipient {
            quiet_hours: quiet.contains(&index).then(|| hours("20:00", "22:00")),
            ..person
        };
        next_among(&make_quiet, kind, notices)
    }

    fn next_among(
        change: &dyn Fn(usize, Recipient) -> Recipient,
        kind: NoticeType,
        notices: &[[Outcome; 4]],
    ) -> String {
        let clock = ManualClock::new(NOW);
        let mut all = Vec::new();
        let person = |index| {
            let role = if index == 0 { RecipientRole::Owner } else { RecipientRole::Manager };
            change(index, recipient(&format!("+1415555267{index}"), role))
        };
        let business =
            BusinessSnapshot { recipients: (0..4).map(person).collect(), ..BusinessSnapshot::default() };
        for outcomes in notices {
            let event_id = EventId::mint(&clock);
            for (person, (state, reason)) in business.recipients.iter().zip(*outcomes) {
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
        failover_deliveries(&all, &business, NOW)
            .iter()
            .filter_map(|delivery| delivery.phone.chars().last())
            .collect()
    }

    #[test]
    fn failover_order_is_owner_then_everyone_then_away() {
        let removed = (Suppressed, Some(DeliveryReason::RecipientRemoved));
        assert_eq!(next(&[[SKIPPED, (Undelivered, None), SKIPPED, AWAY]]), "0");
        assert_eq!(next(&[[FAILED, removed, SKIPPED, SKIPPED]]), "23");
        assert_eq!(next(&[[AWAY, FAILED, SKIPPED, AWAY]]), "2");
        assert_eq!(next(&[[AWAY, FAILED, FAILED, AWAY]]), "03");
        assert_eq!(next(&[[FAILED; 4]]), "");
    }

    #[test]
    fn unconfirmed_owner_does_not_delay_failover() {
        let unconfirm_owner = |index, person| Recipient { verified_at: (index > 0).then_some(NOW), ..person };
        assert_eq!(
            next_among(&unconfirm_owner, NoticeType::UrgentChat, &[[SKIPPED, FAILED, SKIPPED, AWAY]]),
            "2"
        );
    }

    #[test]
    fn carrier_retry_does_not_delay_failover() {
        assert_eq!(next(&[[SKIPPED, (Ready, Some(CarrierBusy)), SKIPPED, AWAY]]), "0");
    }

    #[test]
    fn recipients_outside_quiet_hours_go_first() {
        let notice = [[SKIPPED, FAILED, SKIPPED, SKIPPED]];
        assert_eq!(next_while_quiet(&[0], NoticeType::NewChat, &notice), "23");
        assert_eq!(next_while_quiet(&[0, 2], NoticeType::NewChat, &notice), "3");
        assert_eq!(next_while_quiet(&[0, 2, 3], NoticeType::NewChat, &notice), "0");
        assert_eq!(next_while_quiet(&[0], NoticeType::UrgentChat, &notice), "0");
    }

    #[test]
    fn no_failover_while_delivery_is_pending_or_handled() {
        for outcome in [
            (Ready, None),
            (Accepted, None),
            (Suppressed, Some(AlreadyHandled)),
            (Suppressed, Some(Superseded)),
        ] {
            let notice = [SKIPPED, FAILED, outcome, SKIPPED];
            assert_eq!(next(&[notice]), "", "{outcome:?}");
            assert_eq!(next(&[[SKIPPED, FAILED, SKIPPED, SKIPPED], notice]), "", "{outcome:?}");
        }
    }
}
