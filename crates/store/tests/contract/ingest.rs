//! Customer message ingestion: idempotency, gapless sequence numbers, and emitted events.

use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::{AppendMessage, IngestError, IngestedMessage, StartConversation, Visitor};
use futures_util::future::join_all;

use crate::fixtures::{
    append, create_chat, expect_created, expect_repeated, random_hash, reply, retried_append, retried_start,
    start, urgent_append,
};
use crate::test_database::Db;

on_both_databases![
    first_message_creates_waiting_conversation,
    start_is_idempotent,
    start_with_different_token_or_body_conflicts,
    append_is_idempotent,
    concurrent_duplicates_store_one_message,
    reused_client_id_conflicts,
    wrong_token_cannot_read_or_write,
    urgent_event_fires_at_most_every_30_minutes,
    urgency_clears_when_customer_returns_next_day,
    message_reopens_closed_conversation,
    message_body_round_trips_exactly,
    clock_skew_does_not_rewind_last_message_at,
];

async fn first_message_creates_waiting_conversation(db: Db) {
    let command = StartConversation {
        visitor: Visitor {
            group_id: None,
            network: None,
            consent: None,
            consent_label: None,
            is_blocked: false,
            verified: None,
            name: Some("Zoë".to_owned()),
            email: Some("zoe@example.com".to_owned()),
            phone: Some("0151 23".to_owned()),
            page_url: Some("https://example.com/a?b=c".to_owned()),
            locale: Some("de-CH".to_owned()),
        },
        ..start(&db, "Hello")
    };
    let message = expect_created(db.store.start_conversation(command.clone()).await);
    assert_eq!((message.seq, message.author, message.author_id), (1, Author::Visitor, None));
    assert_eq!((message.id, message.created_at), (command.message_id, db.now()));

    let stored = db.store.conversation(command.conversation_id).await.unwrap().unwrap();
    assert_eq!(stored.status, ConversationStatus::Waiting);
    assert_eq!((stored.last_seq, stored.waiting_since), (1, Some(db.now())));
    assert_eq!(stored.name.as_deref(), Some("Zoë"));
    assert_eq!(stored.email.as_deref(), Some("zoe@example.com"));
    assert_eq!(stored.phone.as_deref(), Some("0151 23"));
    assert_eq!(stored.page_url.as_deref(), Some("https://example.com/a?b=c"));
    assert_eq!(stored.locale.as_deref(), Some("de-CH"));
    assert_eq!((stored.created_at, stored.last_message_at), (db.now(), db.now()));
    assert_eq!((stored.assignee_id, stored.first_reply_at, stored.closed_at), (None, None, None));
    assert_eq!(stored.urgent_since, None);

    let page = db.store.messages(command.conversation_id, 0, 10).await.unwrap();
    assert_eq!((page.messages, page.has_more), (vec![message], false));
    assert_eq!(db.count("outbox WHERE name = 'new_chat'").await, 1);
}

async fn start_is_idempotent(db: Db) {
    let command = start(&db, "Hello");
    let first = expect_created(db.store.start_conversation(command.clone()).await);
    db.advance_s(5);
    assert_eq!(expect_repeated(db.store.start_conversation(retried_start(&db.clock, &command)).await), first);
    // Still idempotent after later messages.
    expect_created(db.store.append_message(append(&db, &command, "more")).await);
    assert_eq!(expect_repeated(db.store.start_conversation(retried_start(&db.clock, &command)).await), first);
    assert_eq!((db.count("conversations").await, db.count("messages").await), (1, 2));
    assert_eq!(db.count("outbox").await, 1, "a retry emits no event");
}

async fn start_with_different_token_or_body_conflicts(db: Db) {
    let command = create_chat(&db, "Hello").await;
    let wrong_token = StartConversation { token_hash: random_hash(), ..retried_start(&db.clock, &command) };
    assert_eq!(db.store.start_conversation(wrong_token).await, Err(IngestError::Conflict));
    let rewritten = StartConversation { body: "Goodbye".to_owned(), ..retried_start(&db.clock, &command) };
    assert_eq!(db.store.start_conversation(rewritten).await, Err(IngestError::Conflict));
    assert_eq!((db.count("conversations").await, db.count("messages").await), (1, 1));
    assert_eq!(db.count("outbox").await, 1);
}

async fn append_is_idempotent(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let command = urgent_append(&db, &chat, "Help");
    let first = expect_created(db.store.append_message(command.clone()).await);
    assert_eq!(first.seq, 2);
    db.advance_s(5);
    assert_eq!(expect_repeated(db.store.append_message(retried_append(&db, &command)).await), first);
    // The first message is also deduplicated when it's resent as an append.
    let as_append =
        AppendMessage { client_message_id: chat.client_message_id, ..append(&db, &chat, "Hello") };
    assert_eq!(expect_repeated(db.store.append_message(as_append).await).seq, 1);
    assert_eq!(expect_created(db.store.append_message(append(&db, &chat, "third")).await).seq, 3);
    assert_eq!(db.count("outbox").await, 2, "one new_chat and one urgent_chat event");
}

async fn concurrent_duplicates_store_one_message(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let other = db.open_second_store();
    let message = append(&db, &chat, "still leaking");
    let write = |number: usize| {
        let store = if number.is_multiple_of(2) { &db.store } else { &other };
        store.append_message(message.clone())
    };
    let outcomes = join_all((0..20).map(write)).await;
    let new = outcomes.iter().filter(|outcome| matches!(outcome, Ok(IngestedMessage::Created(_)))).count();
    let duplicates =
        outcomes.iter().filter(|outcome| matches!(outcome, Ok(IngestedMessage::Duplicate(_)))).count();
    assert_eq!((new, duplicates), (1, 19), "{outcomes:?}");
    assert_eq!(expect_created(db.store.append_message(append(&db, &chat, "third")).await).seq, 3);
}

async fn reused_client_id_conflicts(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let command = append(&db, &chat, "Help");
    expect_created(db.store.append_message(command.clone()).await);
    let rewritten = AppendMessage { body: "help".to_owned(), ..retried_append(&db, &command) };
    assert_eq!(db.store.append_message(rewritten).await, Err(IngestError::Conflict));

    // Customer messages and staff replies share one client ID namespace.
    let staff_reply = reply(&db, &chat, None, "Help");
    db.store.create_reply(&staff_reply).await.unwrap();
    let reused_id =
        AppendMessage { client_message_id: staff_reply.client_message_id, ..append(&db, &chat, "Help") };
    assert_eq!(db.store.append_message(reused_id).await, Err(IngestError::Conflict));
    assert_eq!(expect_created(db.store.append_message(append(&db, &chat, "next")).await).seq, 4);
}

async fn wrong_token_cannot_read_or_write(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let other = create_chat(&db, "Hi").await;
    let wrong_token = AppendMessage { token_hash: other.token_hash, ..append(&db, &chat, "psst") };
    assert_eq!(db.store.append_message(wrong_token).await, Err(IngestError::NotFound));
    let unknown_chat =
        AppendMessage { conversation_id: ConversationId::mint(&db.clock), ..append(&db, &chat, "psst") };
    assert_eq!(db.store.append_message(unknown_chat).await, Err(IngestError::NotFound));
    assert_eq!(db.count("messages").await, 2);

    assert!(db.store.visitor_may_read(chat.conversation_id, chat.token_hash, db.now()).await.unwrap());
    assert!(!db.store.visitor_may_read(chat.conversation_id, other.token_hash, db.now()).await.unwrap());
    let unknown = ConversationId::mint(&db.clock);
    assert!(!db.store.visitor_may_read(unknown, chat.token_hash, db.now()).await.unwrap());
}

async fn urgent_event_fires_at_most_every_30_minutes(db: Db) {
    let urgent_event_count = async || db.count("outbox WHERE name = 'urgent_chat'").await;
    let chat = create_chat(&db, "Hello").await;
    for body in ["Urgent!", "Urgent!!", "Urgent!!!"] {
        expect_created(db.store.append_message(urgent_append(&db, &chat, body)).await);
    }
    assert_eq!(urgent_event_count().await, 1);
    let stored = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    assert_eq!(stored.urgent_since, Some(db.now()));

    db.store.create_reply(&reply(&db, &chat, None, "Coming")).await.unwrap();
    expect_created(db.store.append_message(urgent_append(&db, &chat, "Urgent again")).await);
    assert_eq!(urgent_event_count().await, 1, "treated as an ordinary customer reply");
    db.advance_s(30 * 60);
    expect_created(db.store.append_message(urgent_append(&db, &chat, "Where are you?")).await);
    assert_eq!(urgent_event_count().await, 2);

    let urgent_from_the_start =
        StartConversation { urgency: Some(MessageUrgency::Certain), ..start(&db, "Fire") };
    expect_created(db.store.start_conversation(urgent_from_the_start.clone()).await);
    expect_created(db.store.append_message(urgent_append(&db, &urgent_from_the_start, "Fire!")).await);
    assert_eq!(urgent_event_count().await, 2, "the first message was already urgent");
}

async fn urgency_clears_when_customer_returns_next_day(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    expect_created(db.store.append_message(urgent_append(&db, &chat, "Urgent!")).await);
    db.store.create_reply(&reply(&db, &chat, None, "Coming")).await.unwrap();
    let is_urgent = async |body| {
        expect_created(db.store.append_message(append(&db, &chat, body)).await);
        db.store.conversation(chat.conversation_id).await.unwrap().unwrap().urgent_since.is_some()
    };
    assert!(is_urgent("12 Elm Street").await);
    db.store.create_reply(&reply(&db, &chat, None, "See you")).await.unwrap();
    db.advance_s(86_400);
    assert!(!is_urgent("Can you send me the bill?").await);
}

async fn message_reopens_closed_conversation(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let close = ConversationChange::Close { seen: None, request_rating: true };
    db.store.change_conversation(chat.conversation_id, close, &db.audit_entry("conversation")).await.unwrap();
    db.advance_s(60);
    assert_eq!(expect_created(db.store.append_message(append(&db, &chat, "One more thing")).await).seq, 2);

    let stored = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    assert_eq!((stored.status, stored.closed_at), (ConversationStatus::Waiting, None));
    assert_eq!((stored.waiting_since, stored.last_message_at), (Some(db.now()), db.now()));
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);
}

async fn message_body_round_trips_exactly(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let bodies = [
        "👩‍👩‍👧‍👦 family, é and e\u{301}, \u{202e}turned\u{202c}, \u{feff}".to_owned(),
        "𝄞".repeat(4_000),
        "'; DROP TABLE messages; -- \"quoted\" \\ back \\' $1 ? {\"a\":1} %s".to_owned(),
        "tab\tnew\r\nline \u{1}\u{7f}\u{85}".to_owned(),
        " \u{a0}NULL".to_owned(),
    ];
    for body in &bodies {
        expect_created(db.store.append_message(append(&db, &chat, body)).await);
    }
    let stored = db.store.messages(chat.conversation_id, 1, 50).await.unwrap().messages;
    assert_eq!(stored.into_iter().map(|message| message.body).collect::<Vec<_>>(), bodies);
}

async fn clock_skew_does_not_rewind_last_message_at(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let latest = db.in_s(60);
    let message = AppendMessage { now: latest, ..append(&db, &chat, "from a server that is ahead") };
    expect_created(db.store.append_message(message).await);
    let late =
        AppendMessage { client_message_id: ClientMessageId::mint(&db.clock), ..append(&db, &chat, "behind") };
    expect_created(db.store.append_message(late).await);
    let stored = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    assert_eq!(stored.last_message_at, latest);
    db.store.create_reply(&reply(&db, &chat, None, "an answer from a server that is behind")).await.unwrap();
    let stored = db.store.conversation(chat.conversation_id).await.unwrap().unwrap();
    assert_eq!(stored.last_message_at, latest);
}
