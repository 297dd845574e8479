//! The inbox: lists, search, counts and notes.

use std::collections::HashMap;

use deskbell_domain::conversations::quick_reply::{QuickReplies, QuickReply};
use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ClientNoteId, ConversationId, NoteId, QuickReplyId, UserId};
use deskbell_store::model::conversation::{
    Assignee, ConversationChange, ConversationCounts, ConversationFilter, ConversationOrder, Preview,
};
use deskbell_store::model::note::{Note, NoteOutcome};
use deskbell_store::{StartConversation, Visitor};

use crate::conversation_list::list_ids;
use crate::fixtures::{append, create_chat, expect_created, reply, start, urgent_append, user};
use crate::test_database::Db;

on_both_databases![
    list_filters_by_assignee,
    list_filters_by_urgency,
    urgent_chat_stays_listed_until_its_reply_is_delivered,
    longest_waiting_sorts_first,
    claimed_chat_needs_reply_until_replied_to,
    search_matches_messages_and_names,
    phone_search_ignores_formatting,
    search_paginates_without_duplicates,
    counts_exclude_closed_chats,
    preview_is_truncated_last_message,
    add_note_is_idempotent,
    quick_replies_are_seeded_and_versioned,
    away_status_can_be_set_and_cleared,
];

/// Reads the whole list in pages of two.
async fn list_ids_paged(db: &Db, mut filter: ConversationFilter) -> Vec<ConversationId> {
    let mut seen = Vec::new();
    loop {
        let page = db.store.conversations(&filter, 2).await.unwrap();
        assert!(page.len() <= 2);
        let Some(last) = page.last() else { return seen };
        filter.after = Some(filter.order.sort_key(last));
        seen.extend(page.into_iter().map(|conversation| conversation.id));
    }
}

async fn start_chat(db: &Db, name: &str, body: &str) -> StartConversation {
    let visitor = Visitor { name: Some(name.to_owned()), ..Visitor::default() };
    let chat = StartConversation { visitor, ..start(db, body) };
    expect_created(db.store.start_conversation(chat.clone()).await);
    db.advance_s(1);
    chat
}

async fn apply_change(db: &Db, chat: &StartConversation, change: ConversationChange) {
    db.store
        .change_conversation(chat.conversation_id, change, &db.audit_entry("conversation"))
        .await
        .unwrap();
}

async fn list_filters_by_assignee(db: Db) {
    let ann = user(&db, "ann@example.com").id;
    let bo = user(&db, "bo@example.com").id;
    let anns = start_chat(&db, "A", "1").await;
    let bos = start_chat(&db, "B", "2").await;
    let unassigned = start_chat(&db, "C", "3").await;
    apply_change(&db, &anns, ConversationChange::Claim(ann)).await;
    apply_change(&db, &bos, ConversationChange::Claim(bo)).await;
    let list_by = async |assignee| list_ids(&db, ConversationFilter { assignee, ..Default::default() }).await;
    assert_eq!(list_by(Some(Some(Assignee::User(ann)))).await, [anns.conversation_id]);
    assert_eq!(list_by(Some(None)).await, [unassigned.conversation_id]);
    assert_eq!(list_by(None).await.len(), 3);
}

async fn list_filters_by_urgency(db: Db) {
    start_chat(&db, "A", "Hello").await;
    let urgent = start_chat(&db, "B", "Hello").await;
    expect_created(db.store.append_message(urgent_append(&db, &urgent, "It burns")).await);
    let filter = ConversationFilter { urgent: true, ..Default::default() };
    assert_eq!(list_ids(&db, filter).await, [urgent.conversation_id]);
}

async fn urgent_chat_stays_listed_until_its_reply_is_delivered(db: Db) {
    let chat = start_chat(&db, "A", "Hello").await;
    let me = user(&db, "ann@example.com").id;
    expect_created(db.store.append_message(urgent_append(&db, &chat, "It burns")).await);
    apply_change(&db, &chat, ConversationChange::Claim(me)).await;
    db.store.create_reply(&reply(&db, &chat, None, "On our way")).await.unwrap();
    for (undelivered_seq, expected) in [(3, 1), (0, 0)] {
        db.execute(&format!("UPDATE conversations SET unreached_seq = {undelivered_seq}")).await;
        for assignee in [None, Some(Some(Assignee::User(me)))] {
            let filter = ConversationFilter { urgent: true, assignee, ..Default::default() };
            assert_eq!(list_ids(&db, filter).await, vec![chat.conversation_id; expected]);
        }
        assert_eq!(usize::try_from(db.store.conversation_counts(me).await.unwrap().urgent), Ok(expected));
    }
}

async fn longest_waiting_sorts_first(db: Db) {
    let mut chats = Vec::new();
    for number in 0..7 {
        chats.push(start_chat(&db, "A", &number.to_string()).await);
    }
    // Another customer message doesn't restart the wait. A reply ends it.
    expect_created(db.store.append_message(append(&db, &chats[0], "Are you there?")).await);
    db.store.create_reply(&reply(&db, &chats[3], None, "Yes")).await.unwrap();
    let mut expected: Vec<_> = chats.iter().map(|chat| chat.conversation_id).collect();
    expected.remove(3);
    let filter = ConversationFilter {
        needs_reply: Some(true),
        order: ConversationOrder::Waiting,
        ..Default::default()
    };
    assert_eq!(list_ids(&db, filter.clone()).await, expected);
    assert_eq!(list_ids_paged(&db, filter).await, expected);
}

async fn claimed_chat_needs_reply_until_replied_to(db: Db) {
    let ann = user(&db, "ann@example.com").id;
    let claimed = start_chat(&db, "A", "1").await;
    let asks_again = start_chat(&db, "B", "2").await;
    let answered = start_chat(&db, "C", "3").await;
    let closed = start_chat(&db, "D", "4").await;
    apply_change(&db, &claimed, ConversationChange::Claim(ann)).await;
    apply_change(&db, &closed, ConversationChange::Close { seen: None, request_rating: true }).await;
    for chat in [&asks_again, &answered] {
        db.store.create_reply(&reply(&db, chat, Some(ann), "When are you at home?")).await.unwrap();
    }
    expect_created(db.store.append_message(append(&db, &asks_again, "After five")).await);
    let list_by = async |needs_answer, order| {
        list_ids(&db, ConversationFilter { needs_reply: Some(needs_answer), order, ..Default::default() })
            .await
    };
    let waiting = [claimed.conversation_id, asks_again.conversation_id];
    assert_eq!(list_by(true, ConversationOrder::Waiting).await, waiting);
    assert_eq!(list_by(false, ConversationOrder::Recent).await, [answered.conversation_id]);
    let counts = db.store.conversation_counts(ann).await.unwrap();
    assert_eq!((counts.waiting, counts.answered), (2, 1));
    assert_eq!(db.store.waiting_count(3).await.unwrap(), 2);
    assert_eq!(db.store.waiting_count(1).await.unwrap(), 1);
}

async fn phone_search_ignores_formatting(db: Db) {
    for phone in ["(503) 555-0101, after five", "+1 503.555.0101", "503-555-0199"] {
        let visitor = Visitor { phone: Some(phone.to_owned()), ..Visitor::default() };
        expect_created(
            db.store.start_conversation(StartConversation { visitor, ..start(&db, "Hello") }).await,
        );
    }
    for (text, count) in [
        ("503-555-0101", 2),
        ("+15035550101", 2),
        ("5550101", 2),
        ("(503) 555", 3),
        ("555-0102", 0),
        ("Room 5550101", 0),
    ] {
        let filter = ConversationFilter { text: Some(text.to_owned()), ..Default::default() };
        assert_eq!(list_ids(&db, filter).await.len(), count, "{text}");
    }
}

async fn search_matches_messages_and_names(db: Db) {
    let leak = start_chat(&db, "Maria", "My sink is leaking, please come").await;
    let cold = start_chat(&db, "Tom", "The heating is cold").await;
    db.store.create_reply(&reply(&db, &cold, None, "A plumber comes at NOON")).await.unwrap();
    let search = async |text: &str| {
        list_ids(&db, ConversationFilter { text: Some(text.to_owned()), ..Default::default() }).await
    };
    assert_eq!(search("sink").await, [leak.conversation_id]);
    assert_eq!(
        search("sink is LEAK").await,
        [leak.conversation_id],
        "search is case-insensitive and matches prefixes"
    );
    assert_eq!(search("noon").await, [cold.conversation_id], "replies are searched");
    assert_eq!(search("tom").await, [cold.conversation_id], "names are searched");
    assert_eq!(search("is").await.len(), 2);
    for query in ["bathtub", "sink heating", "' OR 1=1 --", ":*", "<b>", "!", "%", "& | !", "\\"] {
        assert_eq!(search(query).await, [], "{query}");
    }
    let filter = ConversationFilter {
        text: Some("sink".to_owned()),
        status: Some(ConversationStatus::Open),
        ..Default::default()
    };
    assert_eq!(list_ids(&db, filter).await, [], "other filters still apply");
}

async fn search_paginates_without_duplicates(db: Db) {
    let mut expected = Vec::new();
    for number in 0..9 {
        // Matches by name, by message, or by both.
        let name = if number % 3 == 0 { "Bob" } else { "Pipe" };
        let body = if number % 3 == 1 { "Hello" } else { "The pipe" };
        expected.insert(0, start_chat(&db, name, body).await.conversation_id);
    }
    let filter = ConversationFilter { text: Some("pipe".to_owned()), ..Default::default() };
    assert_eq!(list_ids_paged(&db, filter).await, expected);
}

async fn counts_exclude_closed_chats(db: Db) {
    let ann = user(&db, "ann@example.com").id;
    assert_eq!(db.store.conversation_counts(ann).await.unwrap(), ConversationCounts::default());
    let mut chats = Vec::new();
    for _ in 0..4 {
        chats.push(start_chat(&db, "A", "Hello").await);
    }
    apply_change(&db, &chats[0], ConversationChange::Claim(ann)).await;
    apply_change(&db, &chats[1], ConversationChange::Claim(ann)).await;
    apply_change(&db, &chats[1], ConversationChange::Close { seen: None, request_rating: true }).await;
    expect_created(db.store.append_message(urgent_append(&db, &chats[2], "It burns")).await);
    let counts = db.store.conversation_counts(ann).await.unwrap();
    let expected = ConversationCounts { waiting: 3, answered: 0, mine: 1, unassigned: 2, urgent: 1 };
    assert_eq!(counts, expected);
}

async fn preview_is_truncated_last_message(db: Db) {
    let short = start_chat(&db, "A", "Hello").await;
    let long = start_chat(&db, "B", "Hello").await;
    db.store.create_reply(&reply(&db, &long, None, &"🔥".repeat(300))).await.unwrap();
    let ids = [short.conversation_id, long.conversation_id, ConversationId::mint(&db.clock)];
    let expected = HashMap::from([
        (
            short.conversation_id,
            Preview {
                author: Author::Visitor,
                author_id: None,
                recipient_id: None,
                body: "Hello".to_owned(),
            },
        ),
        (
            long.conversation_id,
            Preview { author: Author::Agent, author_id: None, recipient_id: None, body: "🔥".repeat(120) },
        ),
    ]);
    assert_eq!(db.store.previews(&ids).await.unwrap(), expected);
    let existing = db.store.conversations_by_ids(&ids).await.unwrap();
    let mut existing: Vec<_> = existing.into_iter().map(|conversation| conversation.id).collect();
    existing.sort();
    assert_eq!(existing, ids[..2]);
}

async fn add_note_is_idempotent(db: Db) {
    let chat = create_chat(&db, "Hello").await;
    let other = create_chat(&db, "Hello").await;
    let ann = user(&db, "ann@example.com").id;
    let note = |body: &str| Note {
        id: NoteId::mint(&db.clock),
        conversation_id: chat.conversation_id,
        client_note_id: ClientNoteId::mint(&db.clock),
        author: Assignee::User(ann).into(),
        body: body.to_owned(),
        created_at: db.now(),
    };
    let first = note("Owes us money");
    assert_eq!(db.store.add_note(&first).await.unwrap(), NoteOutcome::Created(first.clone()));
    let again = Note { id: NoteId::mint(&db.clock), ..first.clone() };
    assert_eq!(db.store.add_note(&again).await.unwrap(), NoteOutcome::Duplicate(first.clone()));
    let other_text = Note { body: "Paid".to_owned(), ..again.clone() };
    assert_eq!(db.store.add_note(&other_text).await.unwrap(), NoteOutcome::Conflict);
    let by_another = Note { author: Assignee::User(UserId::mint(&db.clock)).into(), ..again };
    assert_eq!(db.store.add_note(&by_another).await.unwrap(), NoteOutcome::Conflict);
    let elsewhere = Note { conversation_id: ConversationId::mint(&db.clock), ..note("Lost") };
    assert_eq!(db.store.add_note(&elsewhere).await.unwrap(), NoteOutcome::NotFound);
    db.advance_s(1);
    let second = note("Paid");
    db.store.add_note(&second).await.unwrap();
    assert_eq!(db.store.notes(chat.conversation_id, 10).await.unwrap(), [first, second.clone()]);
    assert_eq!(
        db.store.notes(chat.conversation_id, 1).await.unwrap(),
        [second],
        "the limit keeps the newest note"
    );
    assert_eq!(db.store.notes(other.conversation_id, 10).await.unwrap(), []);
}

async fn quick_replies_are_seeded_and_versioned(db: Db) {
    let stored = db.store.quick_replies().await.unwrap();
    let titles: Vec<_> = stored.replies.as_slice().iter().map(|reply| reply.title.as_str()).collect();
    assert_eq!(
        titles,
        ["On my way", "Please send a photo", "What is your address?", "We will call you shortly"]
    );
    assert!(QuickReplies::parse(stored.replies.clone().into_vec()).is_ok());
    let id = QuickReplyId::mint(&db.clock);
    let mine = QuickReply { id, title: "Yes".to_owned(), body: "Yes, we can.".to_owned() };
    let mine = QuickReplies::parse(vec![mine]).unwrap();
    let entry = db.audit_entry("quick_replies.update");
    let apply_change = db.store.update_quick_replies(&mine, stored.version, &entry).await.unwrap();
    assert_eq!(apply_change, Some(stored.version + 1));
    let late = db.audit_entry("quick_replies.update");
    assert_eq!(db.store.update_quick_replies(&mine, stored.version, &late).await.unwrap(), None);
    db.store.seed_quick_replies(&QuickReplies::defaults(&db.clock)).await.unwrap();
    assert_eq!(db.store.quick_replies().await.unwrap().replies, mine);
    assert_eq!(db.store.audit_log(None, 10).await.unwrap().len(), 1, "rejected changes aren't audited");
}

async fn away_status_can_be_set_and_cleared(db: Db) {
    let ann = user(&db, "ann@example.com");
    db.store.add_user(&ann, &db.audit_entry("user.add")).await.unwrap();
    let until = async || db.store.teammates(10).await.unwrap().remove(0).away_until;
    assert_eq!(until().await, None);
    db.store.set_away(ann.id, Some(db.in_s(60)), &db.clock).await.unwrap();
    assert_eq!(until().await, Some(db.in_s(60)));
    db.store.set_away(ann.id, None, &db.clock).await.unwrap();
    assert_eq!(until().await, None);
}
