//! Live state for open widgets: conversation views, presence, and read receipts.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_store::model::conversation::{Assignee, ConversationChange, NewReply};
use deskbell_store::model::user::User;
use deskbell_store::model::widget_state::{FirstReply, LiveView};

use crate::fixtures::{append, create_chat, expect_created, random_hash, recipient, reply, user};
use crate::test_database::Db;

on_both_databases![
    live_view_reflects_conversation_state,
    live_view_requires_matching_token,
    live_view_names_the_replier_until_the_chat_changes_hands,
    live_view_names_a_teammate_whose_phone_is_linked,
    live_views_handles_large_batches,
    seen_seq_is_monotonic_and_bounded,
    reply_marks_earlier_messages_seen,
    first_replies_sort_newest_first,
    epoch_is_stable_and_unique_per_database,
    visitor_stays_online_after_reconnecting_to_another_process,
];

async fn visitor_stays_online_after_reconnecting_to_another_process(db: Db) {
    let id = create_chat(&db, "Hello").await.conversation_id;
    let local_expiry = db.in_s(60);
    let remote_expiry = db.in_s(90);
    let online_until = async || db.store.visitors_online_until(&[id]).await.unwrap()[&id];
    db.store.set_visitors_online_until(&[id], remote_expiry).await.unwrap();
    db.store.record_visitors_left(&[id], db.now(), local_expiry).await.unwrap();
    assert_eq!(online_until().await, remote_expiry);
    db.store.record_visitors_left(&[id], db.now(), remote_expiry).await.unwrap();
    assert_eq!(online_until().await, db.now());
}

async fn live_view_reflects_conversation_state(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let id = chat.conversation_id;
    let expected = LiveView {
        id,
        last_seq: 1,
        status: ConversationStatus::Waiting,
        urgent_since: None,
        agent: None,
        seen_by_visitor: 0,
        seen_by_agent: 0,
        is_claimed: false,
        safety_seq: None,
        is_opened_by_link: false,
        proven_after: None,
    };
    assert_eq!(db.store.live_view(id, chat.token_hash, db.now()).await.unwrap(), Some(expected.clone()));

    let agent = user(&db, "ann@example.com");
    assert!(db.store.add_user(&agent, &db.audit_entry("user.add")).await.unwrap());
    db.store
        .change_conversation(id, ConversationChange::Claim(agent.id), &db.audit_entry("conversation"))
        .await
        .unwrap();
    expect_created(db.store.append_message(append(&db, &chat, "Are you there?")).await);
    let expected = LiveView {
        last_seq: 2,
        status: ConversationStatus::Open,
        agent: Some(agent.name),
        is_claimed: true,
        ..expected
    };
    assert_eq!(db.store.live_view(id, chat.token_hash, db.now()).await.unwrap(), Some(expected));
}

async fn live_view_requires_matching_token(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let other = create_chat(&db, "Hello").await;
    let id = chat.conversation_id;
    for hash in [other.token_hash, random_hash()] {
        assert_eq!(db.store.live_view(id, hash, db.now()).await.unwrap(), None);
    }
    let unknown_id = ConversationId::mint(&db.clock);
    assert_eq!(db.store.live_view(unknown_id, chat.token_hash, db.now()).await.unwrap(), None);
}

async fn live_views_handles_large_batches(db: Db) {
    let mut ids = Vec::new();
    for _ in 0..20 {
        ids.push(create_chat(&db, "Hello").await.conversation_id);
    }
    let mut requested = ids.clone();
    requested.extend((0..6_000).map(|_| ConversationId::mint(&db.clock)));
    let mut seen: Vec<ConversationId> =
        db.store.live_views(&requested).await.unwrap().into_iter().map(|view| view.id).collect();
    seen.sort();
    ids.sort();
    assert_eq!(seen, ids);
    assert_eq!(db.store.live_views(&[]).await.unwrap(), []);
}

async fn seen_seq_is_monotonic_and_bounded(db: Db) {
    let chat = create_chat(&db, "One").await;
    expect_created(db.store.append_message(append(&db, &chat, "Two")).await);
    let id = chat.conversation_id;
    for (by, seq, changes) in [
        (Author::Visitor, 0, false),
        (Author::Visitor, 3, false),
        (Author::Visitor, 2, true),
        (Author::Visitor, 1, false),
        (Author::Visitor, 2, false),
        (Author::Agent, 1, true),
    ] {
        assert_eq!(db.store.mark_seen(id, by, seq).await.unwrap(), changes, "{by} {seq}");
    }
    let view = db.store.live_view(id, chat.token_hash, db.now()).await.unwrap().unwrap();
    assert_eq!((view.seen_by_visitor, view.seen_by_agent), (2, 1));
    assert!(!db.store.mark_seen(ConversationId::mint(&db.clock), Author::Agent, 1).await.unwrap());
}

async fn live_view_names_a_teammate_whose_phone_is_linked(db: Db) {
    let teammate = user(&db, "dana@example.com");
    assert!(db.store.add_user(&teammate, &db.audit_entry("user.add")).await.unwrap());

    for (position, user_id, expected) in [(1, Some(teammate.id), Some(teammate.name)), (2, None, None)] {
        let phone = Recipient { user_id, ..recipient(&db, RecipientRole::Manager, position) };
        db.store.add_recipient(&phone, &db.audit_entry("recipient.add")).await.unwrap();
        let chat = create_chat(&db, "Hello").await;
        let by_text = NewReply { recipient_id: Some(phone.id), ..reply(&db, &chat, None, "At ten") };
        db.store.create_reply(&by_text).await.unwrap();

        let view =
            db.store.live_view(chat.conversation_id, chat.token_hash, db.now()).await.unwrap().unwrap();
        assert_eq!(view.agent, expected);
    }
}

async fn live_view_names_the_replier_until_the_chat_changes_hands(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let id = chat.conversation_id;
    let [tina, sam, luis] = ["Tina", "Sam", "Luis"].map(|name| User {
        name: name.to_owned(),
        ..user(&db, &format!("{}@example.com", name.to_lowercase()))
    });
    for teammate in [&tina, &sam, &luis] {
        assert!(db.store.add_user(teammate, &db.audit_entry("user.add")).await.unwrap());
    }
    let assign = async |to: &User| {
        let change = ConversationChange::Assign(Assignee::User(to.id));
        db.store.change_conversation(id, change, &db.audit_entry("conversation")).await.unwrap();
    };
    let name =
        async || db.store.live_view(id, chat.token_hash, db.now()).await.unwrap().unwrap().agent.unwrap();

    assign(&tina).await;
    db.store
        .create_reply(&NewReply { author_id: Some(sam.id), ..reply(&db, &chat, None, "At ten") })
        .await
        .unwrap();
    assert_eq!(name().await, "Sam");

    assign(&luis).await;
    assert_eq!(name().await, "Luis");
}

async fn reply_marks_earlier_messages_seen(db: Db) {
    let chat = create_chat(&db, "One").await;
    expect_created(db.store.append_message(append(&db, &chat, "Two")).await);
    db.store.create_reply(&reply(&db, &chat, None, "Three")).await.unwrap();
    let view = db.store.live_view(chat.conversation_id, chat.token_hash, db.now()).await.unwrap().unwrap();
    assert_eq!((view.seen_by_visitor, view.seen_by_agent), (0, 3));
}

async fn first_replies_sort_newest_first(db: Db) {
    let mut expected = Vec::new();
    for wait in [10, 20, 30] {
        let asked_at = db.now();
        let chat = create_chat(&db, "Hello").await;
        db.advance_s(wait);
        db.store.create_reply(&reply(&db, &chat, None, "Hi")).await.unwrap();
        expected.insert(0, FirstReply { asked_at, replied_at: db.now() });
        db.advance_s(1);
        db.store.create_reply(&reply(&db, &chat, None, "Still here?")).await.unwrap();
    }
    create_chat(&db, "Nobody answers this").await;
    let since = expected[1].replied_at;
    assert_eq!(db.store.first_replies(since, 10).await.unwrap(), expected[..2]);
    assert_eq!(db.store.first_replies(since, 1).await.unwrap(), expected[..1]);
}

async fn epoch_is_stable_and_unique_per_database(db: Db) {
    let epoch = db.store.epoch().await.unwrap();
    assert!(epoch.len() >= 32, "{epoch}");
    assert_eq!(db.open_second_store().epoch().await.unwrap(), epoch);
    // Start from an empty database, since copies of the template share an epoch.
    let other = if db.is_postgres() { Db::empty_postgres() } else { Db::empty_sqlite() };
    other.store.migrate().await.unwrap();
    assert_ne!(other.store.epoch().await.unwrap(), epoch);
}
