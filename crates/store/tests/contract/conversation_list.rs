//! The conversation list: paging without gaps or duplicates, and literal search.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_store::model::conversation::{ConversationChange, ConversationFilter};
use deskbell_store::{StartConversation, Visitor};

use crate::fixtures::{append, create_chat, expect_created, start};
use crate::test_database::Db;

on_both_databases![
    pagination_has_no_gaps_or_duplicates,
    list_filters_by_status,
    new_message_moves_conversation_to_top,
    search_escapes_wildcards,
    search_ignores_case_and_accents,
];

async fn list_ids(db: &Db, filter: ConversationFilter) -> Vec<ConversationId> {
    let list = db.store.conversations(&filter, 50).await.unwrap();
    list.into_iter().map(|conversation| conversation.id).collect()
}

async fn pagination_has_no_gaps_or_duplicates(db: Db) {
    let mut all = Vec::new();
    for number in 0..17 {
        all.push(create_chat(&db, "Hello").await.conversation_id);
        if number % 5 == 0 {
            // Advance only occasionally, so that some conversations share a timestamp.
            db.advance_s(1);
        }
    }
    let mut seen = Vec::new();
    let mut before = None;
    loop {
        let filter = ConversationFilter { after: before, ..Default::default() };
        let page = db.store.conversations(&filter, 4).await.unwrap();
        let Some(last) = page.last() else { break };
        before = Some((last.last_message_at, last.id));
        seen.extend(page);
    }
    assert!(seen.is_sorted_by(|newer, older| {
        (newer.last_message_at, newer.id) > (older.last_message_at, older.id)
    }));
    let mut seen: Vec<_> = seen.into_iter().map(|conversation| conversation.id).collect();
    seen.sort();
    all.sort();
    assert_eq!(seen, all);
}

async fn list_filters_by_status(db: Db) {
    let (waiting, closed) = (create_chat(&db, "Hello").await, create_chat(&db, "Hello").await);
    let close = ConversationChange::Close { seen: None, request_rating: true };
    db.store
        .change_conversation(closed.conversation_id, close, &db.audit_entry("conversation"))
        .await
        .unwrap();
    let list_by =
        async |status| list_ids(&db, ConversationFilter { status: Some(status), ..Default::default() }).await;
    assert_eq!(list_by(ConversationStatus::Waiting).await, [waiting.conversation_id]);
    assert_eq!(list_by(ConversationStatus::Closed).await, [closed.conversation_id]);
    assert_eq!(list_by(ConversationStatus::Open).await, []);
}

async fn new_message_moves_conversation_to_top(db: Db) {
    let first = create_chat(&db, "Hello").await;
    db.advance_s(1);
    let second = create_chat(&db, "Hello").await;
    let all = async || list_ids(&db, ConversationFilter::default()).await;
    assert_eq!(all().await, [second.conversation_id, first.conversation_id]);
    db.advance_s(1);
    expect_created(db.store.append_message(append(&db, &first, "more")).await);
    assert_eq!(all().await, [first.conversation_id, second.conversation_id]);
}

async fn start_chat_as(db: &Db, name: &str, email: &str) -> ConversationId {
    let visitor = Visitor {
        group_id: None,
        name: Some(name.to_owned()),
        email: Some(email.to_owned()),
        phone: Some("+49 151/23".to_owned()),
        ..Default::default()
    };
    let command = StartConversation { visitor, ..start(db, "Hello") };
    expect_created(db.store.start_conversation(command.clone()).await).conversation_id
}

async fn search(db: &Db, text: &str) -> Vec<ConversationId> {
    list_ids(db, ConversationFilter { text: Some(text.to_owned()), ..Default::default() }).await
}

async fn search_escapes_wildcards(db: Db) {
    let percent = start_chat_as(&db, "100% cotton", "a@example.com").await;
    let underscore = start_chat_as(&db, "first_last", "b@example.com").await;
    let backslash = start_chat_as(&db, r"back\slash", "c@example.com").await;
    let quote = start_chat_as(&db, "O'Neill", "d@example.com").await;
    create_chat(&db, "of somebody without a name").await;
    assert_eq!(search(&db, "%").await, [percent]);
    assert_eq!(search(&db, "_").await, [underscore]);
    assert_eq!(search(&db, r"\").await, [backslash]);
    assert_eq!(search(&db, "'").await, [quote]);
    assert_eq!(search(&db, "0%_").await, []);
    assert_eq!(search(&db, "b@example.com").await, [underscore]);
    assert_eq!(search(&db, "151/23").await.len(), 4);
}

async fn search_ignores_case_and_accents(db: Db) {
    let zoe = start_chat_as(&db, "Zoë Smith", "Zoe.Smith@example.com").await;
    for text in ["smith", "SMITH", "zOE.sMITH", "Zoë"] {
        assert_eq!(search(&db, text).await, [zoe], "{text}");
    }
    for (written, typed) in [
        ("José", "jose"),
        ("Renee", "RENÉE"),
        ("Émile Müller", "emile muller"),
        ("Hauptstraße", "strasse"),
        ("Strassburg", "straßb"),
        ("Łukasz Søren", "lukasz soren"),
        ("Nguyễn", "nguyen"),
        ("O’Neill", "o'neill"),
        ("Ольга", "ольга"),
        ("أحمد", "احمد"),
        ("田中さん", "田中"),
        ("a [b]^-c *?", "[b]^-c *?"),
    ] {
        let named = start_chat_as(&db, written, "").await;
        db.advance_s(1);
        let mentioned = create_chat(&db, &format!("Ask for {written}.")).await.conversation_id;
        assert_eq!(search(&db, typed).await, [mentioned, named], "{written}");
        assert!(db.store.search_hit(mentioned, typed).await.unwrap().is_some(), "{written}");
        assert_eq!(db.store.search_hit(named, typed).await.unwrap(), None);
    }
}
