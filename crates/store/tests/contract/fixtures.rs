//! Test fixtures: plausible, unique values for tests to adjust.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::{MessageUrgency, ReplySource};
use deskbell_domain::delivery::{DeliveryRecipient, NewDelivery};
use deskbell_domain::notice_facts::NoticeFacts;
use deskbell_domain::notice_kinds::{NoticeKind, NoticeType};
use deskbell_domain::notices::planner::PlannerOptions;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ClientMessageId, Clock, ConversationId, DeliveryId, EventId, MessageId, UserId};
use deskbell_events::v1::{ChatEvent, Event};
use deskbell_events::{DecodedEvent, NewEvent};
use deskbell_store::model::conversation::{Message, NewReply};
use deskbell_store::model::delivery_lease::EventBatch;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::user::User;
use deskbell_store::{AppendMessage, IngestError, IngestedMessage, StartConversation, Visitor};
use uuid::Uuid;

use crate::test_database::Db;

pub fn random_hash() -> TokenHash {
    let one = Uuid::new_v4();
    let other = Uuid::new_v4();
    let bytes: Vec<u8> = one.as_bytes().iter().chain(other.as_bytes()).copied().collect();
    TokenHash::from_bytes(bytes.try_into().expect("two UUIDs are 32 bytes"))
}

fn new_chat_event(clock: &dyn Clock) -> OutboxEvent {
    NewEvent::new(EventId::mint(clock), clock.now(), Event::NewChat(ChatEvent::default())).into()
}

pub fn start(db: &Db, body: &str) -> StartConversation {
    start_with_clock(&db.clock, body)
}

pub fn start_with_clock(clock: &dyn Clock, body: &str) -> StartConversation {
    StartConversation {
        conversation_id: ConversationId::mint(clock),
        message_id: MessageId::mint(clock),
        client_message_id: ClientMessageId::mint(clock),
        token_hash: random_hash(),
        channel: MessageChannel::Widget,
        body: body.to_owned(),
        files: Default::default(),
        visitor: Visitor::default(),
        now: clock.now(),
        repeat_at: None,
        urgency: None,
        event: new_chat_event(clock),
    }
}

pub fn append(db: &Db, to: &StartConversation, body: &str) -> AppendMessage {
    AppendMessage {
        conversation_id: to.conversation_id,
        message_id: MessageId::mint(&db.clock),
        client_message_id: ClientMessageId::mint(&db.clock),
        token_hash: to.token_hash,
        body: body.to_owned(),
        files: Default::default(),
        now: db.now(),
        needs_reply: true,
        is_acknowledgment: false,
        raises_priority: false,
        can_roll_over: false,
        urgency: None,
        channel: MessageChannel::Widget,
        privacy: None,
        urgent_event: None,
    }
}

pub fn urgent_append(db: &Db, to: &StartConversation, body: &str) -> AppendMessage {
    AppendMessage {
        urgency: Some(MessageUrgency::Guessed),
        urgent_event: Some(NewEvent::new(
            EventId::mint(&db.clock),
            db.now(),
            Event::UrgentChat(ChatEvent::default()),
        )),
        ..append(db, to, body)
    }
}

/// A client retry of the same request, with new server-generated IDs.
pub fn retried_start(clock: &dyn Clock, first: &StartConversation) -> StartConversation {
    StartConversation {
        conversation_id: ConversationId::mint(clock),
        message_id: MessageId::mint(clock),
        event: new_chat_event(clock),
        ..first.clone()
    }
}

pub fn retried_append(db: &Db, first: &AppendMessage) -> AppendMessage {
    AppendMessage { message_id: MessageId::mint(&db.clock), ..first.clone() }
}

pub fn reply(db: &Db, to: &StartConversation, author_id: Option<UserId>, body: &str) -> NewReply {
    NewReply {
        conversation_id: to.conversation_id,
        id: MessageId::mint(&db.clock),
        client_message_id: ClientMessageId::mint(&db.clock),
        author_id,
        recipient_id: None,
        body: body.to_owned(),
        files: Default::default(),
        last_seen_seq: None,
        source: ReplySource::Person,
        now: db.now(),
    }
}

pub async fn create_chat(db: &Db, body: &str) -> StartConversation {
    let command = start(db, body);
    expect_created(db.store.start_conversation(command.clone()).await);
    command
}

#[track_caller]
pub fn expect_created(outcome: Result<IngestedMessage, IngestError>) -> Message {
    match outcome {
        Ok(IngestedMessage::Created(message)) => message,
        other => panic!("expected a new message, got {other:?}"),
    }
}

#[track_caller]
pub fn expect_repeated(outcome: Result<IngestedMessage, IngestError>) -> Message {
    match outcome {
        Ok(IngestedMessage::Duplicate(message)) => message,
        other => panic!("expected a repeated message, got {other:?}"),
    }
}

pub fn event(db: &Db, name: &str) -> OutboxEvent {
    OutboxEvent { id: EventId::mint(&db.clock), name: name.to_owned(), payload: vec![0, 1, 255] }
}

/// The phone number ends in `number`.
pub fn recipient(db: &Db, role: RecipientRole, number: u32) -> Recipient {
    let phone = PhoneNumber::from_e164_stored(&format!("+1415555{number:04}")).unwrap();
    Recipient {
        position: i32::try_from(number).unwrap(),
        verified_at: Some(db.now()),
        ..Recipient::new(&db.clock, format!("Person {number}"), phone, role)
    }
}

pub const NEW_CHAT: NoticeKind = NoticeKind::Chat(NoticeType::NewChat);
pub const URGENT_CHAT: NoticeKind = NoticeKind::Chat(NoticeType::UrgentChat);

/// A notice that is due now.
pub fn delivery(db: &Db, event_id: EventId, to: &Recipient, kind: NoticeKind) -> NewDelivery {
    NewDelivery {
        id: DeliveryId::mint(&db.clock),
        event_id,
        conversation_id: Some(ConversationId::mint(&db.clock)),
        recipient: Some(DeliveryRecipient {
            id: to.id,
            name: to.name.clone(),
            role: to.role,
            phone: to.phone.as_e164().to_owned(),
        }),
        provider: "twilio",
        kind,
        // Short enough for one segment. Copies of one message would count as spam.
        facts: NoticeFacts {
            business_name: "Bücher".to_owned(),
            ..NoticeFacts::first_message(Some("Ann"), &format!("Order {}", &event_id.to_string()[24..]))
        },
        suppressed: None,
        due_at: db.now(),
        text_after_s: 0,
    }
}

/// Records one event with these deliveries, adding any missing recipients.
pub async fn plan_deliveries(db: &Db, rows: Vec<NewDelivery>) {
    let existing = db.store.recipients().await.unwrap();
    let is_new = |person: &&DeliveryRecipient| existing.iter().all(|known| known.id != person.id);
    for person in rows.iter().filter_map(|row| row.recipient.as_ref()).filter(is_new) {
        let phone = PhoneNumber::from_e164_stored(&person.phone).unwrap();
        let person = Recipient { id: person.id, phone, ..recipient(db, person.role, 0) };
        db.store.add_recipient(&person, &db.audit_entry("recipient.add")).await.unwrap();
    }
    let event_id = rows.first().expect("rows should not be empty").event_id;
    assert_eq!(record_events(db, "notifier", &[event_id]).await, [event_id]);
    db.store.enqueue_planned(&rows, db.now()).await.unwrap();
}

pub fn planner_options(db: &Db) -> PlannerOptions<'_> {
    PlannerOptions { sms_provider: "twilio", has_email: false, bundles_backlog: false, clock: &db.clock }
}

/// Records events that notify no one, and returns those that were new.
pub async fn record_events(db: &Db, consumer: &str, ids: &[EventId]) -> Vec<EventId> {
    let event = |&event_id| DecodedEvent { event_id, occurred_at: None, notification: None, trace_id: None };
    let events: Vec<_> = ids.iter().map(event).collect();
    let batch = EventBatch { consumer, events: &events, now: db.now(), planner: planner_options(db) };
    db.store.record_events(&batch).await.unwrap().into_iter().map(|event| event.event_id).collect()
}

/// Each notice has its own event.
pub async fn plan_notices(db: &Db, to: &Recipient, kind: NoticeKind, count: usize) {
    for _ in 0..count {
        let event_id = EventId::mint(&db.clock);
        plan_deliveries(db, vec![delivery(db, event_id, to, kind)]).await;
    }
}

pub async fn plan_two_segment_notices(db: &Db, to: &Recipient, count: usize) {
    for _ in 0..count {
        let mut notice = delivery(db, EventId::mint(&db.clock), to, NEW_CHAT);
        notice.facts.preview = "My sink drips. ".repeat(10);
        plan_deliveries(db, vec![notice]).await;
    }
}

pub fn user(db: &Db, email: &str) -> User {
    User {
        id: UserId::mint(&db.clock),
        email: email.to_owned(),
        name: "Agent".to_owned(),
        role: UserRole::Agent,
        password_hash: "$argon2id$…".to_owned(),
        created_at: db.now(),
        disabled_at: None,
    }
}
