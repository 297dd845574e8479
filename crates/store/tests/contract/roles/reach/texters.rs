//! Inbound customer texts: receipts and blocking.

use deskbell_store::AppendMessage;
use deskbell_store::model::conversation::{NewReply, Replied};

use super::*;

on_both_databases![
    health_tells_a_started_text_from_a_waiting_one,
    the_forecast_knows_of_landlines_and_limits,
    a_thank_you_does_not_hold_back_a_queued_reply,
    a_receipt_goes_once_a_day_to_whoever_still_waits,
    a_chat_is_blocked_with_the_number_that_began_it,
    a_number_that_was_only_typed_is_not_blocked,
    whoever_asks_who_this_is_is_not_blocked,
    no_answer_follows_a_chat_that_was_blocked_meanwhile,
    texts_move_to_another_chat_only_when_staff_reply_there,
    a_number_that_has_texted_is_not_the_visitors_to_replace,
    an_answer_to_a_text_is_not_reached_whatever_a_window_has_shown,
];

impl Services {
    async fn begun_by_text(&self, phone: &str) -> StartConversation {
        let chat = StartConversation {
            token_hash: TokenHash::NONE,
            ..crate::drafts::start(&self.db, "My tap drips")
        };
        self.db.store.start_conversation(chat.clone()).await.unwrap();
        self.text(phone, phone, chat.conversation_id).await;
        chat
    }

    /// Stores a text in the conversation `into`. Returns the conversation the store matched it to.
    async fn text(&self, phone: &str, words: &str, into: ConversationId) -> Option<ConversationId> {
        assert!(self.notifier.keep_sms_answer(&self.sms(phone, words)).await.unwrap());
        let text = self.chat.inbound_texts(1).await.unwrap().remove(0);
        let found = self.chat.chat_of_text(&text, Country::US).await.unwrap();
        let message = self.chat.messages(into, 0, 1).await.unwrap().messages.remove(0);
        self.chat.settle_text(&text, &message, self.db.now()).await.unwrap();
        self.look().await;
        found.map(|chat| chat.id)
    }

    /// Boris's number is entered in the widget, he gets an offline reply, and he texts back.
    async fn going_on_by_text(&self) -> StartConversation {
        let chat = self.answered(BORIS).await;
        self.sent().await;
        let words = crate::drafts::append(&self.db, &chat, "Who is this?");
        let words = AppendMessage { by_text: Some(TextPrivacy::Withheld), ..words };
        self.db.store.append_message(words).await.unwrap();
        self.text(BORIS, "Who is this?", chat.conversation_id).await;
        chat
    }

    async fn change(&self, id: ConversationId, change: ConversationChange) {
        self.admin.change_conversation(id, change, &self.db.entry("conversation.block")).await.unwrap();
    }

    /// Whether the conversation is blocked, and whether Boris's number is.
    async fn blocked(&self, id: ConversationId) -> (bool, bool) {
        (
            self.admin.conversation(id).await.unwrap().unwrap().is_blocked,
            self.chat.is_number_blocked(BORIS).await.unwrap(),
        )
    }
}

async fn a_receipt_goes_once_a_day_to_whoever_still_waits(db: Db) {
    let at = Services::of(db).await;
    let seen_to = at.begun_by_text("+447400123458").await.conversation_id;
    at.change(seen_to, ConversationChange::EndWait { seen: 1 }).await;
    assert_eq!(at.sent().await, []);

    let id = at.begun_by_text(BORIS).await.conversation_id;
    at.text(BORIS, "Hello?", id).await;
    assert_eq!(at.db.words("SELECT phone AS value FROM deliveries WHERE state = 'ready'").await, [BORIS]);
    assert_eq!(
        told(&at.sent().await),
        [(BORIS, "Deskbell: Thanks! We'll text you back. Reply STOP to opt out.")]
    );

    let over_half_the_limit = at.begun_by_text(OTHER).await.conversation_id;
    assert_eq!((at.sent().await, at.unreached(over_half_the_limit).await), (vec![], None));
    at.answered(OTHER).await;
    assert_eq!(told(&at.sent().await), [(OTHER, "At ten")]);
}

async fn a_chat_is_blocked_with_the_number_that_began_it(db: Db) {
    let at = Services::of(db).await;
    let chat = at.begun_by_text(BORIS).await;
    let (id, entry) = (chat.conversation_id, || at.db.entry("number.block"));
    at.change(id, ConversationChange::Block).await;
    at.notifier.heed_sms(&at.sms(BORIS, "START"), SmsWish::Start).await.unwrap();
    assert_eq!((at.blocked(id).await, at.sent().await), ((true, true), vec![]));
    assert_eq!(at.text(BORIS, "Cheap watches", id).await, Some(id));
    assert_eq!(at.unreached(at.answered(BORIS).await.conversation_id).await, Some(DeliveryReason::Blocked));

    assert_eq!(at.admin.unblock_number(BORIS, &entry()).await.unwrap(), [id]);
    assert_eq!(at.blocked(id).await, (false, false));
    at.admin.block_number(BORIS, &entry()).await.unwrap();
    assert_eq!(at.blocked(id).await, (true, true));
    at.answer(&chat, "Sorry").await;
    assert_eq!(at.blocked(id).await, (false, false));

    at.change(id, ConversationChange::Block).await;
    at.admin.erase_conversations(&[id], at.db.now(), &entry()).await.unwrap();
    assert_eq!(at.admin.blocked_numbers().await.unwrap(), [(BORIS.to_owned(), at.db.now())]);
}

async fn a_number_that_was_only_typed_is_not_blocked(db: Db) {
    let at = Services::of(db).await;
    let id = at.answered(BORIS).await.conversation_id;
    let refused = rejected(&at.db, at.sent().await[0].attempt_id, 21_602, Rejection::Request);
    at.change(id, ConversationChange::Block).await;
    at.notifier.apply(SENDER, &[refused]).await.unwrap();
    assert_eq!((at.unreached(id).await, at.blocked(id).await), (None, (true, false)));

    let own = started(&at.db, "My tap drips").await.conversation_id;
    assert_eq!(at.text(BORIS, "My tap drips", own).await, None);
}

async fn whoever_asks_who_this_is_is_not_blocked(db: Db) {
    let at = Services::of(db).await;
    let id = at.going_on_by_text().await.conversation_id;
    at.change(id, ConversationChange::Block).await;
    assert_eq!(at.blocked(id).await, (true, false));

    let own = started(&at.db, "A pipe has burst").await.conversation_id;
    assert_eq!(at.text(BORIS, "A pipe has burst", own).await, None);
}

async fn texts_move_to_another_chat_only_when_staff_reply_there(db: Db) {
    let at = Services::of(db).await;
    let own = at.going_on_by_text().await.conversation_id;
    at.db.advance_s(60);
    let other = started(&at.db, "My tap drips").await;
    let typed = other.conversation_id;
    at.give(typed, "07400 123456").await;
    assert_eq!(at.text(BORIS, "12 Elm Street", own).await, Some(own));

    at.answer(&other, "At ten").await;
    assert_eq!(told(&at.sent().await), [(BORIS, "At ten")]);
    assert_eq!(at.text(BORIS, "Now about the tap", typed).await, Some(typed));
}

async fn a_number_that_has_texted_is_not_the_visitors_to_replace(db: Db) {
    let at = Services::of(db).await;
    let id = at.going_on_by_text().await.conversation_id;
    assert_eq!(at.give(id, OTHER).await, ContactChanged::TooOften);
    assert!(matches!(at.give(id, "+44 7400 123456").await, ContactChanged::Done(_)));
}

async fn an_answer_to_a_text_is_not_reached_whatever_a_window_has_shown(db: Db) {
    let at = Services::of(db).await;
    let owner = recipient(&at.db, Owner, 1);
    at.admin.add_recipient(&owner, &at.db.entry("recipient.add")).await.unwrap();
    let chat = at.going_on_by_text().await;
    at.answer(&chat, "The plumber").await;
    at.chat.mark_seen(chat.conversation_id, Author::Visitor, 4).await.unwrap();
    let refused = rejected(&at.db, at.sent().await[0].attempt_id, 21_602, Rejection::Request);
    at.notifier.apply(SENDER, &[refused]).await.unwrap();

    assert!(at.unreached(chat.conversation_id).await.is_some());
    at.db.advance_s(15 * 60);
    assert_eq!(told(&at.sent().await), [(owner.phone.as_e164(), "sending failed. Call 07400 123456")]);
}

async fn no_answer_follows_a_chat_that_was_blocked_meanwhile(db: Db) {
    let at = Services::of(db).await;
    let chat = started(&at.db, "Cheap watches").await;
    at.give(chat.conversation_id, BORIS).await;
    at.admin.reply(&reply(&at.db, &chat, None, "No, thanks")).await.unwrap();
    at.change(chat.conversation_id, ConversationChange::Block).await;
    at.db.advance_s(30);
    at.look().await;
    assert_eq!(at.sent().await, []);
}

async fn the_forecast_knows_of_landlines_and_limits(db: Db) {
    let at = Services::of(db).await;
    let obstacle = async |id| {
        let chat = at.admin.conversation(id).await.unwrap().unwrap();
        at.admin.reach_of(&[chat], Country::US, at.db.now()).await.unwrap()[0].next.err()
    };
    let landline = at.answered(OTHER).await.conversation_id;
    let refused = rejected(&at.db, at.sent().await[0].attempt_id, 21_614, Rejection::Recipient);
    at.notifier.apply(SENDER, &[refused]).await.unwrap();
    assert_eq!(obstacle(landline).await, Some(DeliveryReason::BadNumber));
    for expected in [None, Some(DeliveryReason::CustomerCap)] {
        let id = at.answered(BORIS).await.conversation_id;
        at.sent().await;
        assert_eq!(obstacle(id).await, expected);
    }
}

async fn a_thank_you_does_not_hold_back_a_queued_reply(db: Db) {
    for (words, is_held) in [("thanks!", false), ("Thanks, but don't come", true)] {
        let chat = started(&db, "My tap drips").await;
        db.store.append_message(crate::drafts::append(&db, &chat, words)).await.unwrap();
        let queued = NewReply { last_seen_seq: Some(1), ..reply(&db, &chat, None, "At ten") };
        assert_eq!(db.store.reply(&queued).await.unwrap() == Replied::Overtaken, is_held, "{words}");
    }
}

async fn health_tells_a_started_text_from_a_waiting_one(db: Db) {
    let at = Services::of(db).await;
    at.answered(BORIS).await;
    let is_started = async || at.admin.notice_health(at.db.now()).await.unwrap().is_oldest_started;
    assert!(!is_started().await);
    at.sent().await;
    assert!(is_started().await);
}
