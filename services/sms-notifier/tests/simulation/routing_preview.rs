//! Checks that the routing preview predicts the actual recipients, times, and texts for random businesses.

mod random_business;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::delivery::{CALL, ProviderStatus, SendOutcome, TWILIO};
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::notices::first_message::notice_for_first_message;
use deskbell_domain::notices::routing_preview::{PreviewInput, preview_routing};
use deskbell_domain::notices::templates::{CallScript, ComposeInput, SmsText};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::urgency::detect::{Urgency, detect_urgency};
use deskbell_domain::{
    ClientMessageId, Clock as _, ConversationId, EventId, ManualClock, MessageId, Timestamp,
};
use deskbell_events::NewEvent;
use deskbell_events::v1::{ChatEvent, Event};
use deskbell_sms_notifier::engine::{Engine, RawEvent};
use deskbell_sms_notifier::fault_injection::Faults;
use deskbell_sms_notifier::providers::{Provider, SendRequest, SendResult, SmsProvider};
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::{StartConversation, Store, StoreOptions, Visitor};
use rand::rngs::StdRng;
use rand::{RngExt as _, SeedableRng as _};

use crate::world::setup::engine_options;

const SEEDS_PER_SHARD: u64 = 100;
const SEEDS_PER_DATABASE: u64 = 50;
/// Covers a night and the next morning.
const COMPARISON_WINDOW: Duration = Duration::from_secs(20 * 3_600);
const DAY: Duration = Duration::from_secs(86_400);
/// The same length as a real link.
const LINK: &str = "https://chat.acme.example/r/Ab3dEf6hIj9lMn2pQr5tUv";

/// Time, phone number, and body without the link.
type NoticeLog = BTreeSet<(String, String, String)>;

fn log_entry(at: Timestamp, phone: &str, body: &str) -> (String, String, String) {
    let body = body.replace("PASS to hand off, ", "").replace(" - Text 1 to claim, 0 if not urgent.", "");
    (at.to_string(), phone.to_owned(), body.split(" https://").next().unwrap_or_default().to_owned())
}

#[derive(Debug)]
struct RecordingProvider {
    name: &'static str,
    clock: Arc<ManualClock>,
    log: Arc<Mutex<NoticeLog>>,
}

#[async_trait]
impl Provider for RecordingProvider {
    fn name(&self) -> &'static str {
        self.name
    }

    async fn send(&self, text: &SendRequest<'_>) -> SendResult {
        assert!(self.log.lock().unwrap().insert(log_entry(self.clock.now(), text.to, text.body)));
        let outcome = SendOutcome::Accepted {
            sid: text.attempt_id.to_string(),
            report: ProviderStatus::Delivered.into(),
        };
        SendResult { outcome, status: None, code: None }
    }
}

impl SmsProvider for RecordingProvider {
    fn sender(&self) -> &str {
        self.name
    }

    fn kind(&self) -> SenderKind {
        SenderKind::TwoWay
    }
}

#[tokio::main(flavor = "current_thread")]
async fn compare(shard: u64) {
    let mut calls = 0;
    let mut texts = 0;
    let count = crate::env_u64("DESKBELL_SIM_SEEDS").unwrap_or(SEEDS_PER_SHARD);
    for first in (0..count).step_by(SEEDS_PER_DATABASE.try_into().unwrap()) {
        let store = Store::open(&StoreOptions::new("sqlite::memory:")).unwrap();
        store.migrate().await.unwrap();
        let clock = Arc::new(ManualClock::new("2026-10-01T00:00:00Z".parse().unwrap()));
        for seed in (first..count.min(first + SEEDS_PER_DATABASE)).map(|seed| seed + shard * count) {
            let mut rng = StdRng::seed_from_u64(seed);
            clock.advance(DAY * 3 + Duration::from_secs(rng.random_range(0..86_400)));
            let settings = random_business::generate(&store, &clock, &mut rng).await;
            let scenario = PreviewInput {
                at: clock.now(),
                message: ["Burst pipe", "A new tap", "A socket", "The socket is on fire"]
                    [rng.random_range(0..4)],
                page_url: [None, Some("https://acme.example/electric")][rng.random_range(0..2)],
                is_marked: rng.random_range(0..8) == 0,
            };
            let predicted = predict_notices(&store, &settings, scenario).await;
            let actual = simulate_notices(&store, &clock, &settings, scenario).await;
            let diff = (
                predicted.difference(&actual).collect::<Vec<_>>(),
                actual.difference(&predicted).collect::<Vec<_>>(),
            );
            assert!(predicted == actual, "seed {seed}: (only predicted, only sent): {diff:#?}\n{scenario:?}");
            calls += actual.iter().filter(|(.., body)| body.starts_with("Urgent chat for")).count();
            texts += actual.len();
        }
    }
    let seeds = usize::try_from(count).unwrap();
    assert!(
        calls > seeds * 2 / 5 && texts > seeds * 4,
        "sample too small: {calls} calls among {texts} notices"
    );
}

async fn predict_notices(
    store: &Store,
    settings: &NotificationSettings,
    scenario: PreviewInput<'_>,
) -> NoticeLog {
    let recipients = store.recipients().await.unwrap();
    let mut all = NoticeLog::new();
    for round in preview_routing(scenario, settings, &recipients).rounds {
        let business_name = settings.business_name.clone();
        let preview = scenario.message.to_owned();
        let facts = NoticeFacts {
            business_name,
            preview,
            waiting_s: round.notice.waited_s,
            ..NoticeFacts::first_message(Some("Ada"), "")
        };
        let input = |kind, at: Timestamp| {
            ComposeInput::new(kind, &facts, at.since(round.at), LINK, settings.other_scripts)
        };
        for outcome in &round.people {
            let text =
                outcome.text.ok().map(|(kind, at)| (at, SmsText::compose(&input(kind, at)).into_body()));
            let call = outcome
                .call_at
                .map(|at| (at, CallScript::notice(&input(round.notice.kind, at), None).to_string()));
            let in_time =
                text.into_iter().chain(call).filter(|(at, _)| at.since(scenario.at) < COMPARISON_WINDOW);
            all.extend(in_time.map(|(at, body)| log_entry(at, outcome.recipient.phone.as_e164(), &body)));
        }
    }
    all
}

async fn simulate_notices(
    store: &Store,
    clock: &Arc<ManualClock>,
    settings: &NotificationSettings,
    scenario: PreviewInput<'_>,
) -> NoticeLog {
    let all = Arc::<Mutex<NoticeLog>>::default();
    let provider =
        |name| Arc::new(RecordingProvider { name, clock: Arc::clone(clock), log: Arc::clone(&all) });
    let texts = Engine::new(
        store.clone(),
        Arc::clone(clock) as _,
        provider(TWILIO),
        engine_options(false, 3),
        Faults::default(),
        rand::random(),
    );
    let calls = texts.with_provider(provider(CALL));
    let start = first_message(clock, settings, scenario);
    let id = start.conversation_id;
    let mut events = vec![start.event.payload.clone()];
    let mut next_check_at = start.repeat_at;
    store.start_conversation(start).await.unwrap();
    while clock.now().since(scenario.at) < COMPARISON_WINDOW {
        let now = clock.now();
        if next_check_at.is_some_and(|at| at <= now) {
            let checked = store.check_waits(now, now, 1, Country::US, &**clock).await.unwrap();
            next_check_at = checked.next_at;
            events.extend(checked.events.into_iter().map(|event| event.payload));
        }
        for body in std::mem::take(&mut events) {
            texts.consume(&[RawEvent { name: "", body: &body }], 0).await.unwrap();
        }
        while store.next_due_at(false).await.unwrap().is_some_and(|at| at <= now) {
            send_due(&texts).await;
            send_due(&calls).await;
        }
        let Some(next) = store.next_due_at(false).await.unwrap().into_iter().chain(next_check_at).min()
        else {
            break;
        };
        clock.set(next.min(scenario.at.plus(COMPARISON_WINDOW)));
    }
    let entry = AuditEntry::new(&**clock, "owner", "conversation.close");
    store
        .change_conversation(id, ConversationChange::Close { seen: None, request_rating: true }, &entry)
        .await
        .unwrap();
    all.lock().unwrap().clone()
}

pub async fn send_due(engine: &Engine) {
    let mut completed = Vec::new();
    for attempt in engine.lease(100, false).await.unwrap().attempts {
        completed.push(engine.send(&attempt).await.unwrap());
    }
    if !completed.is_empty() {
        engine.settle(&completed).await.unwrap();
    }
}

/// Builds the first message the way chat-api does.
fn first_message(
    clock: &ManualClock,
    settings: &NotificationSettings,
    scenario: PreviewInput<'_>,
) -> StartConversation {
    let PreviewInput { at: now, message, page_url, is_marked } = scenario;
    let raised = notice_for_first_message(detect_urgency(message, is_marked, settings), settings, now);
    let group_id = settings.routing.group_for(page_url, message).map(|group| group.id);
    let conversation_id = ConversationId::mint(clock);
    let message_id = MessageId::mint(clock);
    let event_id = EventId::mint(clock);
    let chat = ChatEvent {
        conversation_id: conversation_id.to_string(),
        seq: 1,
        hazard: raised.urgency.is_some_and(Urgency::is_hazard),
        preview: message.to_owned(),
        quotes: vec![deskbell_events::v1::Quote { seq: 1, excerpt: message.to_owned() }],
        customer_name: "Ada".to_owned(),
        group_id: group_id.map_or_default(|id| id.to_string()),
        ..ChatEvent::default()
    };
    let event = match raised.kind {
        NoticeType::UrgentChat => Event::UrgentChat(chat),
        NoticeType::OfflineHours => Event::OfflineHours(chat),
        _ => Event::NewChat(chat),
    };
    StartConversation {
        conversation_id,
        message_id,
        client_message_id: ClientMessageId::mint(clock),
        token_hash: TokenHash::from_bytes([1; 32]),
        channel: MessageChannel::Widget,
        body: message.to_owned(),
        files: Default::default(),
        visitor: Visitor { name: Some("Ada".to_owned()), group_id, ..Visitor::default() },
        now,
        repeat_at: settings.new_chat_reminder_at(raised.urgency.is_some(), now),
        urgency: raised.urgency.is_some().then_some(MessageUrgency::Guessed),
        event: NewEvent::new(event_id, now, event).into(),
    }
}

shards!(compare);
