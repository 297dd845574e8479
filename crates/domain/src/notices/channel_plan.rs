//! Plans one notice across text, email, and push.
//!
//! A text is planned together with its push notification, with a later due time, so it never depends on the
//! push succeeding.

use std::time::Duration;

use crate::delivery::{Channel, DRY_RUN, DeliveryRecipient, EMAIL, NewDelivery, PUSH};
use crate::notice_kinds::NoticeKind;
use crate::team::recipient::Recipient;

/// Plans a notice's texts to a list of people.
pub(super) type PlanTexts<'a> = dyn Fn(&[Recipient]) -> Vec<NewDelivery> + 'a;

pub(crate) fn plan_all_channels(
    recipients: &[Recipient],
    has_email: bool,
    texts: &PlanTexts<'_>,
) -> Vec<NewDelivery> {
    let mut planned = texts(recipients);
    let has_devices = recipients.iter().any(|person| person.has_device);
    if !has_email && !has_devices {
        return planned;
    }

    let people: Vec<_> = recipients.iter().map(Recipient::for_non_sms).collect();
    let base_deliveries = |is_wanted: bool| {
        let texts = if is_wanted { texts(&people) } else { Vec::new() };
        texts.into_iter().filter(|text| text.suppressed.is_none()).filter_map(|text| {
            let to = text.recipient.as_ref()?.id;
            Some((text, people.iter().find(|person| person.id == to)?))
        })
    };

    planned.extend(base_deliveries(has_email).filter_map(|(text, person)| plan_email(text, person)));

    for (text, person) in base_deliveries(has_devices).filter(|(text, person)| is_pushed(text.kind, person)) {
        let mut push = NewDelivery { provider: PUSH, ..text };
        for other in planned.iter_mut().filter(|other| is_to(other, person)) {
            // The delivery log is in order of ID, and the push comes first.
            if other.id < push.id {
                std::mem::swap(&mut push.id, &mut other.id);
            }
            delay_after_push(other, person);
        }
        planned.push(push);
    }

    planned
}

fn plan_email(text: NewDelivery, person: &Recipient) -> Option<NewDelivery> {
    let due_at = text.due_at.plus(person.email_delay(text.kind, text.provider != DRY_RUN)?);
    let recipient = DeliveryRecipient { phone: person.notification_email()?.to_owned(), ..person.into() };
    Some(NewDelivery { provider: EMAIL, recipient: Some(recipient), due_at, ..text })
}

/// SMS reply receipts and replacement links belong in the SMS thread, so they aren't pushed.
fn is_pushed(kind: NoticeKind, person: &Recipient) -> bool {
    person.has_device && !matches!(kind, NoticeKind::ReplyReceipt | NoticeKind::NewLink)
}

fn is_to(notice: &NewDelivery, person: &Recipient) -> bool {
    notice.suppressed.is_none() && notice.recipient.as_ref().is_some_and(|to| to.id == person.id)
}

/// Gives the push a head start over the text and any fallback email. Urgent notices are never delayed.
fn delay_after_push(notice: &mut NewDelivery, person: &Recipient) {
    let is_ordinary = matches!(notice.kind, NoticeKind::Chat(_)) && !notice.kind.is_urgent();
    let is_text_or_fallback =
        Channel::of(notice.provider) != Channel::Email || person.uses_email_as_fallback(notice.kind);
    if is_ordinary && is_text_or_fallback {
        notice.text_after_s = person.text_after_s;
        notice.due_at = notice.due_at.plus(Duration::from_secs(person.text_after_s.unsigned_abs().into()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::delivery::{DeliveryReason, TWILIO};
    use crate::ids::{DeliveryId, EventId};
    use crate::notice_kinds::NoticeType::{NewChat, UrgentChat};
    use crate::notices::recipients::tests::{NOW, recipient};
    use crate::team::recipient::{DisabledReason, EmailPolicy, RecipientRole};
    use crate::time::ManualClock;

    /// Returns each channel used, with the seconds until it's due.
    fn channel_delays(kind: NoticeKind, person: Recipient) -> Vec<(&'static str, u64)> {
        let clock = ManualClock::new(NOW);
        let text = |person: &Recipient| NewDelivery {
            id: DeliveryId::mint(&clock),
            event_id: EventId::mint(&clock),
            conversation_id: None,
            recipient: Some(person.into()),
            provider: TWILIO,
            kind,
            facts: Default::default(),
            suppressed: person.disabled_reason.map(|_| DeliveryReason::RecipientDisabled),
            due_at: NOW,
            text_after_s: 0,
        };
        let planned = plan_all_channels(&[person], true, &|people| people.iter().map(text).collect());
        let sent = planned.iter().filter(|delivery| delivery.suppressed.is_none());
        sent.map(|delivery| (delivery.provider, delivery.due_at.since(NOW).as_secs())).collect()
    }

    #[test]
    fn only_non_urgent_chat_texts_wait_for_push() {
        let sam = Recipient {
            has_device: true,
            text_after_s: 60,
            ..recipient("+14155552671", RecipientRole::Owner)
        };
        let with_email =
            |email_when| Recipient { email: Some("sam@example.com".to_owned()), email_when, ..sam.clone() };
        let opted_out = Recipient { disabled_reason: Some(DisabledReason::OptedOut), ..sam.clone() };
        let new = NoticeKind::Chat(NewChat);
        assert_eq!(channel_delays(new, sam.clone()), [(TWILIO, 60), (PUSH, 0)]);
        assert_eq!(channel_delays(new, Recipient { has_device: false, ..sam.clone() }), [(TWILIO, 0)]);
        assert_eq!(channel_delays(new, opted_out), [(PUSH, 0)]);
        assert_eq!(
            channel_delays(new, with_email(EmailPolicy::AtOnce)),
            [(TWILIO, 60), (EMAIL, 0), (PUSH, 0)]
        );
        assert_eq!(
            channel_delays(new, with_email(EmailPolicy::IfTextFails)),
            [(TWILIO, 60), (EMAIL, 360), (PUSH, 0)]
        );
        assert_eq!(channel_delays(NoticeKind::Chat(UrgentChat), sam.clone()), [(TWILIO, 0), (PUSH, 0)]);
        assert_eq!(channel_delays(NoticeKind::Assigned, sam.clone()), [(TWILIO, 0), (PUSH, 0)]);
        assert_eq!(channel_delays(NoticeKind::ReplyReceipt, sam), [(TWILIO, 0)]);
    }
}
