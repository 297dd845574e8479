//! The conversation list: paging without gaps or duplicates, and search.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::job::JobDetails;
use deskbell_domain::conversations::search::SearchDocument;
use deskbell_domain::phone::Country;
use deskbell_store::model::conversation::{ConversationChange, ConversationFilter};
use deskbell_store::model::job::DetailsEdit;
use deskbell_store::model::offline_reply::ContactChange;
use deskbell_store::{StartConversation, Visitor};

use crate::fixtures::{append, create_chat, expect_created, start};
use crate::test_database::Db;

on_both_databases![
    pagination_has_no_gaps_or_duplicates,
    list_filters_by_status,
    new_message_moves_conversation_to_top,
    search_escapes_wildcards,
    search_ignores_case_and_accents,
    search_finds_words_in_any_order_in_old_chats,
    search_merges_word_and_partial_matches_by_recency,
    search_matches_words_joined_or_apart,
    search_finds_the_current_job_details,
    search_index_follows_changes_and_deletions,
    search_index_keeps_changes_made_while_indexing,
];

pub(crate) async fn list_ids(db: &Db, filter: ConversationFilter) -> Vec<ConversationId> {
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
    let waiting = create_chat(&db, "Hello").await;
    let closed = create_chat(&db, "Hello").await;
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

/// Adds enough newer chats that the substring scan doesn't reach the existing ones.
async fn bury_chats(db: &Db) {
    db.advance_s(60);
    start_chat_as(db, "Newer", "").await;
    let id = if db.is_postgres() { "gen_random_uuid()" } else { "randomblob(16)" };
    let columns = "token_hash, status, created_at, last_seq, last_message_at, unassigned_repeat";
    db.execute(&format!(
        "WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 2000) \
         INSERT INTO conversations (id, start_client_message_id, {columns}) \
         SELECT {id}, {id}, {columns} FROM numbers, conversations WHERE name = 'Newer'; \
         INSERT INTO search_documents (conversation_id, part, words, content) \
         SELECT id, 9, 'common filler', '' FROM conversations WHERE id NOT IN (SELECT conversation_id FROM messages)"
    ))
    .await;
}

async fn search_finds_words_in_any_order_in_old_chats(db: Db) {
    let cases: [(&str, &[&str]); 8] = [
        ("My water heater is leaking", &["heater leaking", "LEAK, heater"]),
        ("Call me at 212-555-0151", &["2125550151", "+1 (212) 555 0151", "0151 call"]),
        ("It's 4155550199", &["415.555.0199", "٤١٥٥٥٥٠١٩٩"]),
        ("Ask for Rene\u{301}e O’Neill", &["Renee", "oneill renée", "o'neill"]),
        ("The A/C quote was $1,200 at 10:30", &["ac 1200", "$1,200", "10:30"]),
        ("Near or not", &["NOT \"or\" NEAR(*", "!near & 'not':*"]),
        ("أنا مُحَمَّد", &["محمد"]),
        ("Write to ann@example.org", &["Ann@Example.org"]),
    ];
    let mut ids = Vec::new();
    for (written, _) in cases {
        ids.push(create_chat(&db, written).await.conversation_id);
    }
    let mary = start_chat_as(&db, "Mary Ann Holt", "holt@example.org").await;
    assert_eq!(search(&db, "eate").await, [ids[0]]);
    bury_chats(&db).await;

    for (id, (_, searches)) in ids.into_iter().zip(cases) {
        for typed in searches {
            assert_eq!(search(&db, typed).await, [id], "{typed}");
            assert!(db.store.search_hit(id, typed).await.unwrap().is_some(), "{typed}");
        }
    }
    for typed in ["Mary Holt", "hello holt", "olt"] {
        assert_eq!(search(&db, typed).await, [mary], "{typed}");
    }
    for typed in ["eate", "heater holt", "2125550152"] {
        assert_eq!(search(&db, typed).await, [], "{typed}");
    }
    assert_eq!(search(&db, "filler common").await.len(), 50);
}

async fn search_merges_word_and_partial_matches_by_recency(db: Db) {
    let mut newest_first = Vec::new();
    for name in ["Holt", "Reinholt", "Holt", "Reinholt"] {
        newest_first.insert(0, start_chat_as(&db, name, "").await);
        db.advance_s(1);
    }
    let filter = ConversationFilter { text: Some("holt".to_owned()), ..Default::default() };
    for limit in 1..=4 {
        let page = db.store.conversations(&filter, limit).await.unwrap();
        assert_eq!(Vec::from_iter(page.iter().map(|chat| chat.id)), newest_first[..limit.into()]);
    }
}

async fn search_matches_words_joined_or_apart(db: Db) {
    create_chat(&db, "The AC is old, and its wifi thermostat too. Water heater at 1420 Birch Street apt 12")
        .await;
    for (text, count) in [("A/C", 1), ("wi-fi water-heater", 1), ("birch 1420 12", 1), ("birch 1420 13", 0)] {
        let filter = ConversationFilter { text: Some(text.to_owned()), ..ConversationFilter::default() };
        assert_eq!(db.store.conversations(&filter, 10).await.unwrap().len(), count, "{text}");
    }
}

async fn search_finds_the_current_job_details(db: Db) {
    let id = create_chat(&db, "Hello").await.conversation_id;
    for street in ["Quimby Lane", "Zwicky Road"] {
        let details = JobDetails::parse(street).unwrap();
        let edit = DetailsEdit { details, by_name: "Ben".to_owned(), entry: db.audit_entry("edit") };
        db.store.edit_job_details(id, &edit, &db.clock, Country::US).await.unwrap();
        assert_eq!(search(&db, street).await, [id]);
    }

    assert_eq!(search(&db, "Quimby").await, []);
    assert_eq!(db.store.search_hit(id, "zwicky").await.unwrap().unwrap().after, " Road");
}

async fn search_index_follows_changes_and_deletions(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let id = chat.conversation_id;
    for name in ["Ada Quimby", "Ada Zwicky"] {
        let change = ContactChange { name: Some(Some(name.to_owned())), ..ContactChange::default() };
        db.store.update_contact_as_staff(id, &change, None, &db.audit_entry("edit")).await.unwrap();
        assert_eq!(search(&db, &format!("hello {name}")).await, [id]);
    }
    assert_eq!(search(&db, "Quimby").await, []);

    db.execute("UPDATE conversations SET last_seq = 198").await;
    for word in ["boiler", "furnace"] {
        expect_created(db.store.append_message(append(&db, &chat, word)).await);
        assert!(db.open_second_store().update_search_index().await.unwrap());
        assert_eq!(search(&db, word).await, [id], "{word}");
    }

    let in_index = if db.is_postgres() {
        "search_documents"
    } else {
        "search_words_data WHERE instr(block, CAST('wicky' AS blob))"
    };
    assert!(db.count(in_index).await > 0);
    expect_created(db.store.append_message(append(&db, &chat, "Zwicky again")).await);
    db.store.erase_conversations(&[id], db.now(), &db.audit_entry("erase")).await.unwrap();
    assert!(db.store.update_search_index().await.unwrap());
    assert_eq!((db.count(in_index).await, db.count("search_queue").await), (0, 0));
}

async fn search_index_keeps_changes_made_while_indexing(db: Db) {
    for (word, is_indexed_elsewhere) in [("boiler", false), ("furnace", true)] {
        let chat = create_chat(&db, "Hello").await;
        let part = db.store.unindexed_parts().await.unwrap().remove(0);
        let outdated = SearchDocument::new(&part.text);

        expect_created(db.store.append_message(append(&db, &chat, word)).await);
        if is_indexed_elsewhere {
            assert!(db.open_second_store().update_search_index().await.unwrap());
        }
        db.store.index_parts(&[(part, outdated)]).await.unwrap();
        assert_eq!(search(&db, word).await, [chat.conversation_id], "{word}");
    }
}
