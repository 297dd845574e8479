//! A fake notifier: plans deliveries, creates attempts with links, and records their outcomes.

use std::sync::Mutex;
use std::time::Duration;

use deskbell_domain::delivery::{
    AttemptEvent, AttemptOutcome, Channel, DeliveryPolicy, DeliveryState, Jitter, Lookup, NewDelivery,
    ProviderStatus, SendOutcome, StatusReport,
};
use deskbell_domain::dispatch::LeaseRequest;
use deskbell_domain::dispatch::composer::Composer;
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::bundling::FloodRules;
use deskbell_domain::notices::planner::PlannerOptions;
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::phone::Country;
use deskbell_domain::team::bearer_token::LinkToken;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{AttemptId, Clock as _, ConversationId, EventId};
use deskbell_events::DecodedEvent;
use deskbell_store::model::delivery_lease::{EventBatch, NOTIFIER};
use deskbell_store::{AttemptEnd, DeliveryChange, LeasedAttempt};
use rand::SeedableRng as _;
use rand::rngs::StdRng;

use crate::harness::TestApp;

const SENDER: &str = "test";
const LINK_TTL: Duration = Duration::from_secs(172_800);

pub(crate) struct SentNotice {
    pub(crate) recipient_name: String,
    pub(crate) attempt_id: AttemptId,
    pub(crate) link: LinkToken,
}

impl SentNotice {
    pub(crate) fn path(&self) -> String {
        format!("/r/{}", self.link.reveal())
    }
}

pub(crate) async fn notify_new_chat(app: &TestApp, chat: ConversationId) -> Vec<SentNotice> {
    let kind = NoticeKind::Chat(NoticeType::NewChat);
    notify(app, EventId::mint(&*app.clock), Some(chat), kind).await
}

pub(crate) async fn notify_urgent_chat(app: &TestApp, chat: ConversationId) -> Vec<SentNotice> {
    let kind = NoticeKind::Chat(NoticeType::UrgentChat);
    notify(app, EventId::mint(&*app.clock), Some(chat), kind).await
}

pub(crate) async fn notify_test(app: &TestApp, event: EventId) -> Vec<SentNotice> {
    notify(app, event, None, NoticeKind::Test).await
}

/// Holds after-hours notices for an hour, then sends them to every recipient.
pub(crate) async fn notify_morning_summary(app: &TestApp, chats: &[ConversationId]) -> Vec<SentNotice> {
    let night = Duration::from_secs(3_600);
    let kind = NoticeKind::Chat(NoticeType::OfflineHours);
    for chat in chats {
        plan(app, EventId::mint(&*app.clock), Some(*chat), kind, night).await;
    }
    app.clock.advance(night);
    send_due(app).await
}

async fn notify(
    app: &TestApp,
    event: EventId,
    chat: Option<ConversationId>,
    kind: NoticeKind,
) -> Vec<SentNotice> {
    plan(app, event, chat, kind, Duration::ZERO).await;
    send_due(app).await
}

async fn plan(
    app: &TestApp,
    event: EventId,
    chat: Option<ConversationId>,
    kind: NoticeKind,
    delay: Duration,
) {
    let now = app.clock.now();
    let business_name = "Acme".to_owned();
    let preview = "Hello".to_owned();
    let facts = NoticeFacts { business_name, preview, ..NoticeFacts::default() };
    let to = |recipient: &Recipient| NewDelivery {
        event_id: event,
        conversation_id: chat,
        recipient: Some(recipient.into()),
        due_at: now.plus(delay),
        ..NewDelivery::new("twilio", kind, facts.clone(), &*app.clock)
    };
    let planned: Vec<_> = app.store.recipients().await.unwrap().iter().map(to).collect();

    let events = &[DecodedEvent { event_id: event, occurred_at: None, notification: None, trace_id: None }];
    let batch = EventBatch { consumer: NOTIFIER, events, now, planner: planner_options(app) };
    app.store.record_events(&batch).await.unwrap();
    app.store.enqueue_planned(&planned, now).await.unwrap();
}

pub(crate) fn planner_options(app: &TestApp) -> PlannerOptions<'_> {
    PlannerOptions { sms_provider: "twilio", has_email: false, bundles_backlog: false, clock: &*app.clock }
}

async fn send_due(app: &TestApp) -> Vec<SentNotice> {
    let request = LeaseRequest {
        chat_numbers: &[],
        sender: SENDER,
        providers: vec!["twilio"],
        limit: 100,
        urgent_only: false,
        segment_time: Duration::ZERO,
        flood: FloodRules { texts_max: 0 },
        policy: &DeliveryPolicy::default(),
        now: app.clock.now(),
        default_country: Country::US,
        composer: Composer {
            channel: Channel::Sms,
            sender_kind: SenderKind::TwoWay,
            call_capability: None,
            admin_url: "http://panel.example",
            link_ttl: LINK_TTL,
            chat_url: "http://chat.example",
            customer_link_ttl: LINK_TTL,
            default_country: Country::US,
            rng: &Mutex::new(StdRng::from_rng(&mut rand::rng())),
            clock: &*app.clock,
        },
        planner: planner_options(app),
    };

    let sent = |attempt: LeasedAttempt| {
        let mut parts = attempt.body.split(['/', '=', ' ', '\n']);
        let link = parts.find_map(|part| LinkToken::parse(part).ok()).expect("the text should have a link");
        SentNotice { recipient_name: attempt.delivery.recipient_name, attempt_id: attempt.attempt_id, link }
    };
    app.store.lease(&request).await.unwrap().attempts.into_iter().map(sent).collect()
}

/// Simulates the provider accepting the text.
pub(crate) async fn mark_accepted(app: &TestApp, sent: &SentNotice) {
    let outcome = SendOutcome::Accepted { sid: "SM1".to_owned(), report: ProviderStatus::Accepted.into() };
    apply(app, sent, AttemptEvent::Ended(outcome, Jitter(0))).await;
}

/// Simulates an interrupted request that the provider has no record of.
pub(crate) async fn mark_lost(app: &TestApp, sent: &SentNotice) {
    apply(app, sent, AttemptEvent::Interrupted).await;
    apply(app, sent, AttemptEvent::LookedUp { lookup: Lookup::Missing, started_at: app.clock.now() }).await;
}

/// Simulates a status report from the carrier.
pub(crate) async fn report_status(
    app: &TestApp,
    sent: &SentNotice,
    status: ProviderStatus,
    code: Option<u32>,
) {
    apply(app, sent, AttemptEvent::Reported(StatusReport { code, ..status.into() })).await;
}

async fn apply(app: &TestApp, sent: &SentNotice, update: AttemptEvent) {
    let change = DeliveryChange {
        attempt_id: sent.attempt_id,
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
    let results = app.store.apply_delivery_changes(SENDER, &[change]).await.unwrap();
    assert!(results[0].is_some_and(|applied| applied.progress.state != DeliveryState::Ready));
}
