//! Staff actions on conversations: replying, claiming, assigning, and closing.

use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ConversationId, RecipientId, UserId};
use deskbell_store::StartConversation;
use deskbell_store::model::conversation::{
    Assignee, Changed, Conversation, ConversationChange, ConversationFilter, NewReply, Replied,
};
use futures_util::future::join_all;

use crate::db::Db;
use crate::drafts::{append, created, reply, start, started};

on_both_databases![
    an_answer_opens_the_conversation_and_ends_the_wait,
    a_repeated_answer_is_the_same_answer,
    an_answer_with_a_used_id_is_a_conflict,
    an_answer_to_nothing_is_not_found,
    visitors_and_agents_share_one_numbering,
    of_many_who_claim_a_conversation_one_has_it,
    a_conversation_can_be_given_to_somebody_and_to_nobody,
    of_those_who_were_texted_one_has_the_conversation,
    what_is_closed_by_mistake_waits_as_before,
    a_conversation_is_closed_and_reopened,
    messages_are_read_page_by_page,
];

async fn conversation(db: &Db, chat: &StartConversation) -> Conversation {
    db.store.conversation(chat.conversation_id).await.unwrap().expect("conversation should exist")
}

async fn change(db: &Db, chat: &StartConversation, change: ConversationChange) -> Changed {
    db.store.change_conversation(chat.conversation_id, change, &db.entry("conversation")).await.unwrap()
}

#[track_caller]
fn done(changed: Changed) -> Conversation {
    match changed {
        Changed::Done(conversation) => *conversation,
        other => panic!("expected the change to succeed, got {other:?}"),
    }
}

async fn an_answer_opens_the_conversation_and_ends_the_wait(db: Db) {
    let urgent =
        StartConversation { urgent: true, unassigned_due_at: Some(db.in_s(60)), ..start(&db, "Fire") };
    created(db.store.start_conversation(urgent.clone()).await);
    let began_at = db.now();
    db.advance_s(10);
    let agent = Some(UserId::mint(&db.clock));
    let answer = reply(&db, &urgent, agent, "On our way 🚒");
    let Replied::Created(message) = db.store.reply(&answer).await.unwrap() else {
        panic!("expected a new reply")
    };
    assert_eq!((message.seq, message.author, message.author_id), (2, Author::Agent, agent));
    assert_eq!((message.body.as_str(), message.created_at), ("On our way 🚒", db.now()));

    let first_reply_at = db.now();
    let stored = conversation(&db, &urgent).await;
    assert_eq!((stored.status, stored.last_seq), (ConversationStatus::Open, 2));
    assert_eq!((stored.waiting_since, stored.urgent_since), (None, Some(began_at)));
    assert_eq!((stored.first_reply_at, stored.last_message_at), (Some(first_reply_at), first_reply_at));
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 0);

    db.advance_s(10);
    db.store.reply(&reply(&db, &urgent, agent, "Nearly there")).await.unwrap();
    assert_eq!(
        conversation(&db, &urgent).await.first_reply_at,
        Some(first_reply_at),
        "later replies don't change first_reply_at"
    );
}

async fn a_repeated_answer_is_the_same_answer(db: Db) {
    let chat = started(&db, "Hello").await;
    let answer = reply(&db, &chat, None, "Hi");
    let answers = join_all((0..10).map(|_| db.store.reply(&answer))).await;
    let (mut new, mut known) = (Vec::new(), Vec::new());
    for replied in answers {
        match replied.unwrap() {
            Replied::Created(message) => new.push(message),
            Replied::Repeated(message) => known.push(message),
            other => panic!("{other:?}"),
        }
    }
    assert_eq!((new.len(), known.len()), (1, 9));
    assert!(known.iter().all(|message| *message == new[0]));
    assert_eq!(conversation(&db, &chat).await.last_seq, 2, "duplicates use no sequence number");
}

async fn an_answer_with_a_used_id_is_a_conflict(db: Db) {
    let chat = started(&db, "Hello").await;
    let answer = reply(&db, &chat, Some(UserId::mint(&db.clock)), "Hi");
    db.store.reply(&answer).await.unwrap();
    let rewritten = NewReply { body: "Bye".to_owned(), ..answer.clone() };
    assert_eq!(db.store.reply(&rewritten).await.unwrap(), Replied::Conflict);
    let of_another = NewReply { author_id: Some(UserId::mint(&db.clock)), ..answer.clone() };
    assert_eq!(db.store.reply(&of_another).await.unwrap(), Replied::Conflict);
    // A customer's message isn't mistaken for a reply sent by link, which also has no author ID.
    let of_the_visitor =
        NewReply { client_message_id: chat.client_message_id, ..reply(&db, &chat, None, "Hello") };
    assert_eq!(db.store.reply(&of_the_visitor).await.unwrap(), Replied::Conflict);
    let stored = conversation(&db, &chat).await;
    assert_eq!((stored.last_seq, db.count("messages").await), (2, 2));
}

async fn an_answer_to_nothing_is_not_found(db: Db) {
    let chat = start(&db, "never stored");
    assert_eq!(db.store.reply(&reply(&db, &chat, None, "Hi")).await.unwrap(), Replied::NotFound);
    let claim = ConversationChange::Claim(UserId::mint(&db.clock));
    assert_eq!(change(&db, &chat, claim).await, Changed::NotFound);
    assert_eq!(db.store.conversation(ConversationId::mint(&db.clock)).await.unwrap(), None);
}

async fn visitors_and_agents_share_one_numbering(db: Db) {
    let chat = started(&db, "Hello").await;
    let other = db.opened_again();
    let write = async |number: usize| {
        if number.is_multiple_of(2) {
            created(other.append_message(append(&db, &chat, "question")).await);
        } else {
            let replied = db.store.reply(&reply(&db, &chat, None, "answer")).await.unwrap();
            assert!(matches!(replied, Replied::Created(_)), "{replied:?}");
        }
    };
    join_all((0..40).map(write)).await;
    let stored = db.store.messages(chat.conversation_id, 0, 100).await.unwrap().messages;
    let numbers: Vec<i64> = stored.into_iter().map(|message| message.seq).collect();
    assert_eq!(numbers, (1..=41).collect::<Vec<_>>());
}

async fn of_many_who_claim_a_conversation_one_has_it(db: Db) {
    let chat = started(&db, "Hello").await;
    let users: Vec<_> = (0..12).map(|_| UserId::mint(&db.clock)).collect();
    let claims = users.iter().map(|user| change(&db, &chat, ConversationChange::Claim(*user)));
    let answers = join_all(claims).await;
    let winner = conversation(&db, &chat).await.assignee_id.expect("chat should be assigned");
    for (user, answer) in users.iter().zip(answers) {
        match answer {
            Changed::Done(conversation) => {
                assert_eq!((winner, conversation.status), (*user, ConversationStatus::Open));
            }
            answer => {
                assert_eq!((answer, *user == winner), (Changed::TakenBy(Assignee::User(winner)), false));
            }
        }
    }
    done(change(&db, &chat, ConversationChange::Claim(winner)).await);
}

async fn a_conversation_can_be_given_to_somebody_and_to_nobody(db: Db) {
    let chat = StartConversation { urgent: true, unassigned_due_at: Some(db.in_s(60)), ..start(&db, "Fire") };
    created(db.store.start_conversation(chat.clone()).await);
    let (ann, bob) = (UserId::mint(&db.clock), UserId::mint(&db.clock));
    done(change(&db, &chat, ConversationChange::Claim(ann)).await);
    let given = done(change(&db, &chat, ConversationChange::Assign(Assignee::User(bob))).await);
    assert_eq!((given.assignee_id, given.status), (Some(bob), ConversationStatus::Open));
    assert_eq!(given.urgent_since, Some(db.now()), "chat stays urgent");
    assert_eq!(given.waiting_since, Some(db.now()), "customer is still waiting");
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);
    let free = done(change(&db, &chat, ConversationChange::Release).await);
    assert_eq!(
        (free.assignee_id, free.status),
        (None, ConversationStatus::Waiting),
        "unanswered chat returns to waiting"
    );
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 1);

    db.store.reply(&reply(&db, &chat, Some(ann), "Hello")).await.unwrap();
    done(change(&db, &chat, ConversationChange::Claim(ann)).await);
    let free = done(change(&db, &chat, ConversationChange::Release).await);
    assert_eq!((free.assignee_id, free.status), (None, ConversationStatus::Open), "answered chat stays open");
    assert_eq!(db.count("conversations WHERE unassigned_due_at IS NOT NULL").await, 0);
}

async fn of_those_who_were_texted_one_has_the_conversation(db: Db) {
    let chat = started(&db, "Hello").await;
    let (owner, manager) = (RecipientId::mint(&db.clock), RecipientId::mint(&db.clock));
    let taken = done(change(&db, &chat, ConversationChange::ClaimByLink(owner)).await);
    assert_eq!(
        (taken.assignee(), taken.status),
        (Some(Assignee::Recipient(owner)), ConversationStatus::Open)
    );
    let unassigned = ConversationFilter { assignee: Some(None), ..Default::default() };
    assert_eq!(db.store.conversations(&unassigned, 10).await.unwrap(), []);
    assert_eq!(db.store.conversation_counts(UserId::mint(&db.clock)).await.unwrap().unassigned, 0);
    let claim = ConversationChange::Claim(UserId::mint(&db.clock));
    for other in [ConversationChange::ClaimByLink(manager), claim] {
        assert_eq!(change(&db, &chat, other).await, Changed::TakenBy(Assignee::Recipient(owner)));
    }
    let by_the_other = NewReply { recipient_id: Some(manager), ..reply(&db, &chat, None, "Hi") };
    db.store.reply(&by_the_other).await.unwrap();
    assert_eq!(
        conversation(&db, &chat).await.assignee(),
        Some(Assignee::Recipient(owner)),
        "replying doesn't reassign the chat"
    );

    // A returning customer's conversation is unassigned.
    done(change(&db, &chat, ConversationChange::Close { seen: None, asks: true }).await);
    created(db.store.append_message(append(&db, &chat, "It leaks again")).await);
    assert_eq!(conversation(&db, &chat).await.assignee(), None);
    db.store.reply(&NewReply { recipient_id: Some(manager), ..reply(&db, &chat, None, "Hi") }).await.unwrap();
    assert_eq!(conversation(&db, &chat).await.assignee(), Some(Assignee::Recipient(manager)));
}

async fn what_is_closed_by_mistake_waits_as_before(db: Db) {
    let chat = StartConversation { urgent: true, ..start(&db, "Fire") };
    created(db.store.start_conversation(chat.clone()).await);
    let before = conversation(&db, &chat).await;
    db.advance_s(5);
    done(change(&db, &chat, ConversationChange::Close { seen: None, asks: true }).await);
    let urgent = ConversationFilter { urgent: true, ..Default::default() };
    assert_eq!(db.store.conversations(&urgent, 10).await.unwrap(), []);
    let again = done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!(again, before);
    assert_eq!(
        db.count("conversations WHERE unassigned_due_at IS NOT NULL").await,
        1,
        "reminder is scheduled"
    );

    // A message after an intended close starts a new wait.
    done(change(&db, &chat, ConversationChange::Close { seen: None, asks: true }).await);
    db.advance_s(5);
    created(db.store.append_message(append(&db, &chat, "Thank you")).await);
    let anew = conversation(&db, &chat).await;
    assert_eq!((anew.waiting_since, anew.urgent_since), (Some(db.now()), None));
}

async fn a_conversation_is_closed_and_reopened(db: Db) {
    let chat = started(&db, "Hello").await;
    db.advance_s(5);
    let closed = done(change(&db, &chat, ConversationChange::Close { seen: None, asks: true }).await);
    assert_eq!((closed.status, closed.closed_at), (ConversationStatus::Closed, Some(db.now())));
    let reopened = done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!((reopened.status, reopened.closed_at), (ConversationStatus::Waiting, None));

    done(change(&db, &chat, ConversationChange::Claim(UserId::mint(&db.clock))).await);
    let unchanged = done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!(unchanged.status, ConversationStatus::Open, "there is nothing to reopen");
    done(change(&db, &chat, ConversationChange::Close { seen: None, asks: true }).await);
    let reopened = done(change(&db, &chat, ConversationChange::Reopen).await);
    assert_eq!(reopened.status, ConversationStatus::Open, "chat is still assigned");
    done(change(&db, &chat, ConversationChange::Close { seen: None, asks: true }).await);
    db.store.reply(&reply(&db, &chat, None, "One more thing")).await.unwrap();
    let reopened = conversation(&db, &chat).await;
    assert_eq!((reopened.status, reopened.closed_at), (ConversationStatus::Open, None));
}

async fn messages_are_read_page_by_page(db: Db) {
    let chat = started(&db, "1").await;
    for number in 2..=5 {
        created(db.store.append_message(append(&db, &chat, &number.to_string())).await);
    }
    started(&db, "of another").await;
    let page = async |after_seq, limit| {
        let page = db.store.messages(chat.conversation_id, after_seq, limit).await.unwrap();
        (page.messages.into_iter().map(|message| message.body).collect::<Vec<_>>().concat(), page.has_more)
    };
    assert_eq!(page(0, 2).await, ("12".to_owned(), true));
    assert_eq!(page(2, 3).await, ("345".to_owned(), false));
    assert_eq!(page(5, 3).await, (String::new(), false));
    assert_eq!(page(-1, u16::MAX).await, ("12345".to_owned(), false));
    let unknown = db.store.messages(ConversationId::mint(&db.clock), 0, 10).await.unwrap();
    assert!(unknown.messages.is_empty());
}
