//! A fake notifier: plans deliveries, creates attempts with links, and records their outcomes.

use deskbell_domain::delivery::{
    AttemptOutcome, Delivery, DeliveryPolicy, DeliveryRecipient, DeliveryState, Jitter, Lookup, NewAttempt,
    NewDelivery, ProviderStatus, SendOutcome, StatusReport, Update,
};
use deskbell_domain::notices::bundling::{FloodRules, Summary};
use deskbell_domain::notices::dispatch::ClaimRequest;
use deskbell_domain::notices::facts::NoticeFacts;
use deskbell_domain::notices::kind::{NoticeKind, NoticeType};
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::token::LinkToken;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AttemptId, Clock as _, ConversationId, DeliveryId, EventId};
use deskbell_store::{AttemptEnd, DeliveryChange};
use std::sync::Mutex;
use std::time::Duration;

use crate::app::TestApp;

const SENDER: &str = "test";
const LINK_TTL: Duration = Duration::from_secs(172_800);

pub(crate) struct Texted {
    pub(crate) recipient_name: String,
    pub(crate) attempt_id: AttemptId,
    pub(crate) link: LinkToken,
}

impl Texted {
    pub(crate) fn path(&self) -> String {
        format!("/r/{}", self.link.reveal())
    }
}

pub(crate) async fn tell_of_chat(app: &TestApp, chat: ConversationId) -> Vec<Texted> {
    let kind = NoticeKind::Chat(NoticeType::NewChat);
    tell(app, EventId::mint(&*app.clock), Some(chat), kind).await
}

pub(crate) async fn tell_of_urgent_chat(app: &TestApp, chat: ConversationId) -> Vec<Texted> {
    let kind = NoticeKind::Chat(NoticeType::UrgentChat);
    tell(app, EventId::mint(&*app.clock), Some(chat), kind).await
}

pub(crate) async fn tell_of_test(app: &TestApp, event: EventId) -> Vec<Texted> {
    tell(app, event, None, NoticeKind::Test).await
}

/// Holds after-hours notices for an hour, then sends them to every recipient.
pub(crate) async fn tell_in_the_morning(app: &TestApp, chats: &[ConversationId]) -> Vec<Texted> {
    let night = Duration::from_secs(3_600);
    let kind = NoticeKind::Chat(NoticeType::OfflineHours);
    for chat in chats {
        plan(app, EventId::mint(&*app.clock), Some(*chat), kind, night).await;
    }
    app.clock.advance(night);
    send_what_is_due(app).await
}

async fn tell(app: &TestApp, event: EventId, chat: Option<ConversationId>, kind: NoticeKind) -> Vec<Texted> {
    plan(app, event, chat, kind, Duration::ZERO).await;
    send_what_is_due(app).await
}

async fn plan(
    app: &TestApp,
    event: EventId,
    chat: Option<ConversationId>,
    kind: NoticeKind,
    held_back: Duration,
) {
    let now = app.clock.now();
    let plan = |event_id: EventId, _: &_, people: &[Recipient]| {
        let to = |person: &Recipient| NewDelivery {
            id: DeliveryId::mint(&*app.clock),
            event_id,
            conversation_id: chat,
            recipient: Some(DeliveryRecipient {
                id: person.id,
                name: person.name.clone(),
                role: person.role,
                phone: person.phone.as_e164().to_owned(),
            }),
            provider: "twilio",
            kind,
            facts: NoticeFacts {
                business_name: "Acme".to_owned(),
                preview: "Hello".to_owned(),
                ..NoticeFacts::default()
            },
            suppressed: None,
            due_at: now.plus(held_back),
            text_after_s: 0,
        };
        people.iter().map(to).collect()
    };
    app.store.record_events("sms-notifier", &[event], now, &plan).await.unwrap();
}

async fn send_what_is_due(app: &TestApp) -> Vec<Texted> {
    let now = app.clock.now();
    let texted = Mutex::new(Vec::new());
    let prepare = |delivery: &Delivery, _: Option<&Summary>, _: &NotificationSettings| {
        let (id, link) = (AttemptId::mint(&*app.clock), LinkToken::generate(&mut rand::rng()));
        let body = format!("Acme: New chat http://panel.example/r/{}", link.reveal());
        let attempt = NewAttempt {
            id,
            stored_body: link.hide_in(&body),
            body,
            reference: link.reference(),
            segments: 1,
            link_hash: Some(*link.hash().as_bytes()),
            chat_number: None,
            link_expires_at: now.plus(LINK_TTL),
        };
        let recipient_name = delivery.recipient_name.clone();
        texted.lock().unwrap().push(Texted { recipient_name, attempt_id: id, link });
        attempt
    };
    let request = ClaimRequest {
        chat_numbers: &[],
        sender: SENDER,
        providers: &["twilio"],
        limit: 100,
        urgent_only: false,
        segment_time: Duration::ZERO,
        flood: FloodRules { texts_max: 0 },
        policy: &DeliveryPolicy::default(),
        now,
        default_country: "US".parse().unwrap(),
        prepare: &prepare,
        plan_cap_warning: &|_, _, _| Vec::new(),
    };
    app.store.claim(&request).await.unwrap();
    texted.into_inner().unwrap()
}

/// Simulates the provider accepting the text.
pub(crate) async fn accepted(app: &TestApp, texted: &Texted) {
    let outcome = SendOutcome::Accepted { sid: "SM1".to_owned(), report: ProviderStatus::Accepted.into() };
    apply(app, texted, Update::Ended(outcome, Jitter(0))).await;
}

/// Simulates an interrupted request that the provider has no record of.
pub(crate) async fn lost(app: &TestApp, texted: &Texted) {
    apply(app, texted, Update::Interrupted).await;
    apply(app, texted, Update::LookedUp { lookup: Lookup::Missing, started_at: app.clock.now() }).await;
}

/// Simulates a status report from the carrier.
pub(crate) async fn reported(app: &TestApp, texted: &Texted, status: ProviderStatus, code: Option<u32>) {
    apply(app, texted, Update::Reported(StatusReport { code, ..status.into() })).await;
}

async fn apply(app: &TestApp, texted: &Texted, update: Update) {
    let change = DeliveryChange {
        attempt_id: texted.attempt_id,
        end: AttemptEnd {
            outcome: Some(AttemptOutcome::Accepted),
            sid: Some("SM1".to_owned()),
            ..AttemptEnd::default()
        },
        update,
        policy: DeliveryPolicy {
            resend_when_unresolved: false,
            reconcile_window: Duration::ZERO,
            ..DeliveryPolicy::default()
        },
        now: app.clock.now(),
    };
    let moved = app.store.apply(SENDER, &[change]).await.unwrap();
    assert!(moved[0].is_some_and(|applied| applied.progress.state != DeliveryState::Ready));
}
