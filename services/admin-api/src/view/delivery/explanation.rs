//! Says why a notification is waiting, was skipped, or failed.

use deskbell_domain::delivery::{BATCH_DELAY, Channel, Delivery, DeliveryReason, DeliveryState};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_twilio::{UNKNOWN_CODE_REMEDY, lookup_code, needs_attention};
use serde::Serialize;
use utoipa::ToSchema;

/// A human-readable explanation of a delivery status.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct Explanation {
    /// A summary of what happened.
    title: String,
    /// The suggested fix.
    remedy: &'static str,
    /// True if this is part of normal operation, so there's no need to show `remedy`.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_routine: bool,
}

impl Explanation {
    pub(super) fn of(delivery: &Delivery) -> Option<Self> {
        explain_away(delivery)
            .or(explain_quiet_hours(delivery))
            .or(explain_push_delay(delivery))
            .or(explain_routing(delivery))
            .or(explain_blocked_network(delivery))
            .or(delivery.reason.map(|reason| explanation(reason, delivery.code)))
    }

    fn new(title: String, remedy: &'static str) -> Self {
        Self { title, remedy, is_routine: remedy == DeliveryReason::NO_ACTION }
    }
}

/// The provider's code has the more precise title, but only the reason's remedy describes what happens
/// automatically.
fn explanation(reason: DeliveryReason, code: Option<i32>) -> Explanation {
    let Some(code) = code.and_then(|code| u32::try_from(code).ok()) else {
        return Explanation::new(reason.title().to_owned(), reason.remedy());
    };

    let (title, remedy) = match lookup_code(code) {
        None => (reason.title(), UNKNOWN_CODE_REMEDY),
        Some(error) if needs_attention(code) => (error.title, error.remedy),
        Some(error) => (error.title, reason.remedy()),
    };
    Explanation::new(title.to_owned(), remedy)
}

fn explain_routing(text: &Delivery) -> Option<Explanation> {
    let is_skipped = text.reason == Some(DeliveryReason::RoutedToOthers);
    let cause = text.facts.routing.skip_cause.as_ref().filter(|_| is_skipped)?;
    Some(Explanation::new(cause.explanation(), DeliveryReason::RoutedToOthers.remedy()))
}

fn explain_blocked_network(text: &Delivery) -> Option<Explanation> {
    let is_held = text.reason == Some(DeliveryReason::ManyChats) && text.facts.blocked_network().is_some();
    let title = "This chat has the same IP address as a blocked chat, so it waits for the next hourly text.";
    is_held.then(|| {
        Explanation::new(title.to_owned(), "Open the chat to check whether it's from a real customer.")
    })
}

pub(super) fn explain_away(notice: &Delivery) -> Option<Explanation> {
    let is_waiting =
        notice.state == DeliveryState::Ready && notice.reason.is_none() && notice.seen_at.is_none();
    let title =
        "The recipient was away when the message came in. This is on hold until they're back.".to_owned();
    (is_waiting && notice.facts.routing.waits_for_return)
        .then(|| Explanation::new(title, DeliveryReason::AlreadyHandled.remedy()))
}

/// Quiet hours are the only long wait for a text or push notification about a chat that records no reason.
fn explain_quiet_hours(notice: &Delivery) -> Option<Explanation> {
    let is_waiting =
        notice.state == DeliveryState::Ready && notice.reason.is_none() && notice.seen_at.is_none();
    let is_about_a_chat = matches!(notice.kind, NoticeKind::Chat(_))
        && matches!(Channel::of(&notice.provider), Channel::Sms | Channel::Push);
    let is_postponed = notice.due_without_push() > notice.updated_at.plus(BATCH_DELAY);

    let title = "This is on hold until the recipient's quiet hours end.";
    (is_waiting && is_about_a_chat && is_postponed)
        .then(|| Explanation::new(title.to_owned(), DeliveryReason::NO_ACTION))
}

/// Explains a text that is delayed after a push notification, or was canceled during that delay.
fn explain_push_delay(text: &Delivery) -> Option<Explanation> {
    let is_waiting = text.state == DeliveryState::Ready && text.reason.is_none();
    if text.text_after_s == 0 || !(is_waiting || text.reason == Some(DeliveryReason::AlreadyHandled)) {
        return None;
    }
    let title = match (&text.taken_by, text.seen_at) {
        (Some(name), _) => format!("{name} claimed this chat."),
        (None, Some(_)) => "The recipient already viewed the chat in the app.".to_owned(),
        (None, None) => "We'll send this unless the recipient views the chat in the app.".to_owned(),
    };
    Some(Explanation::new(title, DeliveryReason::AlreadyHandled.remedy()))
}

#[cfg(test)]
mod tests {
    use deskbell_domain::delivery::{NewDelivery, TWILIO};
    use deskbell_domain::notice_facts::{NoticeFacts, RoutingFacts};
    use deskbell_domain::notice_kinds::NoticeType;
    use deskbell_domain::routing::SkipCause;
    use deskbell_domain::time::{Clock, SystemClock};

    use deskbell_domain::{DeliveryId, EventId};

    use super::*;

    #[test]
    fn explanation_combines_code_title_and_reason_remedy() {
        let explain = |reason, code| {
            let Explanation { title, remedy, .. } = explanation(reason, code);
            (&*title.leak(), remedy)
        };
        let busy = DeliveryReason::CarrierBusy;
        let rejected = DeliveryReason::CarrierRefused;
        let unreachable = lookup_code(30_003).unwrap();
        assert_eq!(explain(busy, Some(30_003)), (unreachable.title, busy.remedy()));
        assert_eq!(explain(rejected, Some(30_003)), (unreachable.title, rejected.remedy()), "not retried");
        let unregistered = lookup_code(30_034).unwrap();
        assert_eq!(explain(rejected, Some(30_034)), (unregistered.title, unregistered.remedy));
        let registering = lookup_code(30_035).unwrap();
        assert_eq!(
            explain(busy, Some(30_035)),
            (registering.title, registering.remedy),
            "although it's retried"
        );
        assert_eq!(explain(rejected, Some(39_999)), (rejected.title(), UNKNOWN_CODE_REMEDY));
        assert_eq!(explain(rejected, None), (rejected.title(), rejected.remedy()));
    }

    #[test]
    fn only_a_postponed_text_is_blamed_on_quiet_hours() {
        let now = SystemClock.now();
        let title = |provider, delay_s, text_after_s| {
            let kind = NoticeKind::Chat(NoticeType::NewChat);
            let text = NewDelivery::new(provider, kind, NoticeFacts::default(), &SystemClock);
            let due_at = now.plus(std::time::Duration::from_secs(delay_s));
            let delivery = Delivery::planned(NewDelivery { due_at, text_after_s, ..text }, now);
            Explanation::of(&delivery).map_or_default(|explanation| explanation.title)
        };
        assert!(title(TWILIO, 3_600, 0).contains("quiet hours"));
        assert!(title(TWILIO, 3_660, 60).contains("quiet hours"));
        assert!(title(TWILIO, 60, 60).contains("in the app"));
        assert_eq!(title(TWILIO, 1, 0), "");
        assert_eq!(title(deskbell_domain::delivery::EMAIL, 300, 0), "");
    }

    #[test]
    fn on_call_explanation_applies_only_to_skipped_texts() {
        let planned = NewDelivery {
            id: DeliveryId::mint(&SystemClock),
            event_id: EventId::mint(&SystemClock),
            conversation_id: None,
            recipient: None,
            provider: TWILIO,
            kind: NoticeKind::Chat(NoticeType::NewChat),
            facts: NoticeFacts {
                routing: RoutingFacts {
                    skip_cause: Some(SkipCause::OnCall("Ann".to_owned())),
                    ..RoutingFacts::default()
                },
                ..NoticeFacts::default()
            },
            suppressed: Some(DeliveryReason::RoutedToOthers),
            due_at: SystemClock.now(),
            text_after_s: 0,
        };
        let text = Delivery::planned(planned, SystemClock.now());
        assert_eq!(
            explain_routing(&text).map(|explanation| explanation.title).as_deref(),
            Some("Ann is on call.")
        );
        assert!(
            explain_routing(&Delivery { reason: Some(DeliveryReason::CarrierRefused), ..text }).is_none()
        );
    }
}
