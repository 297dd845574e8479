//! Inbound customer texts: receipts and blocking.

use std::assert_matches;

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_store::AppendMessage;
use deskbell_store::model::conversation::{NewReply, ReplyOutcome};

use super::*;

on_both_databases![
    health_distinguishes_in_flight_from_queued_text,
    forecast_accounts_for_landlines_and_limits,
    thank_you_does_not_hold_queued_reply,
    receipt_is_sent_once_daily_to_waiting_customers,
    blocking_sms_chat_blocks_its_number,
    blocking_widget_chat_does_not_block_number,
    blocking_widget_chat_does_not_block_number_that_texted_back,
    blocking_chat_cancels_pending_reply,
    texts_route_to_new_chat_only_after_staff_reply,
    visitor_cannot_replace_number_that_has_texted,
    failed_sms_reply_is_undelivered_even_if_seen_in_widget,
];

impl Services {
    pub(super) async fn start_chat_by_text(&self, phone: &str) -> StartConversation {
        let chat = StartConversation {
            token_hash: TokenHash::NONE,
            channel: MessageChannel::Sms,
            ..crate::fixtures::start(&self.db, "My tap drips")
        };
        self.db.store.start_conversation(chat.clone()).await.unwrap();
        self.receive_text(phone, phone, chat.conversation_id).await;
        chat
    }

    /// Stores a text in the conversation `into`. Returns the conversation the store matched it to.
    pub(super) async fn receive_text(
        &self,
        phone: &str,
        body: &str,
        into: ConversationId,
    ) -> Option<ConversationId> {
        assert!(self.notifier.store_inbound_sms(&self.sms(phone, body)).await.unwrap());
        let text = self.chat.inbound_texts(self.db.now(), 1).await.unwrap().remove(0);
        let found = self.chat.find_chat_for_text(&text, Country::US).await.unwrap();
        let message = self.chat.messages(into, 0, 1).await.unwrap().messages.remove(0);
        self.chat.settle_text(&text, &message, self.db.now()).await.unwrap();
        self.poll().await;
        found.map(|chat| chat.id)
    }

    /// Boris's number is entered in the widget, he gets an offline reply, and he texts back.
    pub(super) async fn chat_continued_by_text(&self) -> StartConversation {
        let chat = self.replied_chat(BORIS).await;
        self.lease_texts().await;
        let message = crate::fixtures::append(&self.db, &chat, "Who is this?");
        let message =
            AppendMessage { channel: MessageChannel::Sms, privacy: Some(TextPrivacy::Withheld), ..message };
        self.db.store.append_message(message).await.unwrap();
        self.receive_text(BORIS, "Who is this?", chat.conversation_id).await;
        chat
    }

    pub(super) async fn change(&self, id: ConversationId, change: ConversationChange) {
        self.admin.change_conversation(id, change, &self.db.audit_entry("conversation.block")).await.unwrap();
    }

    /// Whether the conversation is blocked, and whether Boris's number is.
    pub(super) async fn block_status(&self, id: ConversationId) -> (bool, bool) {
        (
            self.admin.conversation(id).await.unwrap().unwrap().is_blocked,
            self.chat.is_number_blocked(BORIS).await.unwrap(),
        )
    }
}

async fn receipt_is_sent_once_daily_to_waiting_customers(db: Db) {
    let services = Services::new(db).await;
    let handled = services.start_chat_by_text("+447400123458").await.conversation_id;
    services.change(handled, ConversationChange::NoReplyNeeded { seen: 1 }).await;
    assert_eq!(services.lease_texts().await, []);

    let id = services.start_chat_by_text(BORIS).await.conversation_id;
    services.receive_text(BORIS, "Hello?", id).await;
    assert_eq!(
        services.db.query_strings("SELECT phone AS value FROM deliveries WHERE state = 'ready'").await,
        [BORIS]
    );
    assert_eq!(
        previews(&services.lease_texts().await),
        [(BORIS, "Deskbell: Thanks! We'll text you back. Reply STOP to opt out.")]
    );

    let over_half_the_limit = services.start_chat_by_text(OTHER).await.conversation_id;
    assert_eq!(
        (services.lease_texts().await, services.undelivered_reason(over_half_the_limit).await),
        (vec![], None)
    );
    services.replied_chat(OTHER).await;
    assert_eq!(previews(&services.lease_texts().await), [(OTHER, "At ten")]);
}

async fn blocking_sms_chat_blocks_its_number(db: Db) {
    let services = Services::new(db).await;
    let chat = services.start_chat_by_text(BORIS).await;
    let id = chat.conversation_id;
    let entry = || services.db.audit_entry("number.block");
    services.change(id, ConversationChange::Block).await;
    services.notifier.apply_sms_keyword(&services.sms(BORIS, "START"), SmsKeyword::Start).await.unwrap();
    assert_eq!((services.block_status(id).await, services.lease_texts().await), ((true, true), vec![]));
    assert_eq!(services.receive_text(BORIS, "Cheap watches", id).await, Some(id));
    assert_eq!(
        services.undelivered_reason(services.replied_chat(BORIS).await.conversation_id).await,
        Some(DeliveryReason::Blocked)
    );

    assert_eq!(services.admin.unblock_number(BORIS, &entry()).await.unwrap(), [id]);
    assert_eq!(services.block_status(id).await, (false, false));
    services.admin.block_number(BORIS, &entry()).await.unwrap();
    assert_eq!(services.block_status(id).await, (true, true));
    services.send_reply(&chat, "Sorry").await;
    assert_eq!(services.block_status(id).await, (false, false));

    services.change(id, ConversationChange::Block).await;
    services.admin.erase_conversations(&[id], services.db.now(), &entry()).await.unwrap();
    assert_eq!(services.admin.blocked_numbers().await.unwrap(), [(BORIS.to_owned(), services.db.now())]);
}

async fn blocking_widget_chat_does_not_block_number(db: Db) {
    let services = Services::new(db).await;
    let id = services.replied_chat(BORIS).await.conversation_id;
    let rejection =
        rejected(&services.db, services.lease_texts().await[0].attempt_id, 21_602, Rejection::Request);
    services.change(id, ConversationChange::Block).await;
    services.notifier.apply_delivery_changes(SENDER, &[rejection]).await.unwrap();
    assert_eq!(
        (services.undelivered_reason(id).await, services.block_status(id).await),
        (None, (true, false))
    );

    let own = create_chat(&services.db, "My tap drips").await.conversation_id;
    assert_eq!(services.receive_text(BORIS, "My tap drips", own).await, None);
}

async fn blocking_widget_chat_does_not_block_number_that_texted_back(db: Db) {
    let services = Services::new(db).await;
    let id = services.chat_continued_by_text().await.conversation_id;
    services.change(id, ConversationChange::Block).await;
    assert_eq!(services.block_status(id).await, (true, false));

    let own = create_chat(&services.db, "A pipe has burst").await.conversation_id;
    assert_eq!(services.receive_text(BORIS, "A pipe has burst", own).await, None);
}

async fn texts_route_to_new_chat_only_after_staff_reply(db: Db) {
    let services = Services::new(db).await;
    let own = services.chat_continued_by_text().await.conversation_id;
    services.db.advance_s(60);
    let other = create_chat(&services.db, "My tap drips").await;
    let typed = other.conversation_id;
    services.set_phone(typed, "07400 123456").await;
    assert_eq!(services.receive_text(BORIS, "12 Elm Street", own).await, Some(own));

    services.send_reply(&other, "At ten").await;
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "At ten")]);
    assert_eq!(services.receive_text(BORIS, "Now about the tap", typed).await, Some(typed));
}

async fn visitor_cannot_replace_number_that_has_texted(db: Db) {
    let services = Services::new(db).await;
    let id = services.chat_continued_by_text().await.conversation_id;
    assert_eq!(services.set_phone(id, OTHER).await, ContactChangeOutcome::LimitReached);
    assert_matches!(services.set_phone(id, "+44 7400 123456").await, ContactChangeOutcome::Done(_));
}

async fn failed_sms_reply_is_undelivered_even_if_seen_in_widget(db: Db) {
    let services = Services::new(db).await;
    let owner = recipient(&services.db, Owner, 1);
    services.admin.add_recipient(&owner, &services.db.audit_entry("recipient.add")).await.unwrap();
    let chat = services.chat_continued_by_text().await;
    services.send_reply(&chat, "The plumber").await;
    services.chat.mark_seen(chat.conversation_id, Author::Visitor, 4).await.unwrap();
    let rejection =
        rejected(&services.db, services.lease_texts().await[0].attempt_id, 21_602, Rejection::Request);
    services.notifier.apply_delivery_changes(SENDER, &[rejection]).await.unwrap();

    assert!(services.undelivered_reason(chat.conversation_id).await.is_some());
    services.db.advance_s(15 * 60);
    assert_eq!(
        previews(&services.lease_texts().await),
        [(owner.phone.as_e164(), "sending failed. Call 07400 123456")]
    );
}

async fn blocking_chat_cancels_pending_reply(db: Db) {
    let services = Services::new(db).await;
    let chat = create_chat(&services.db, "Cheap watches").await;
    services.set_phone(chat.conversation_id, BORIS).await;
    services.admin.create_reply(&reply(&services.db, &chat, None, "No, thanks")).await.unwrap();
    services.change(chat.conversation_id, ConversationChange::Block).await;
    services.db.advance_s(30);
    services.poll().await;
    assert_eq!(services.lease_texts().await, []);
}

async fn forecast_accounts_for_landlines_and_limits(db: Db) {
    let services = Services::new(db).await;
    let forecast_error = async |id| {
        let chat = services.admin.conversation(id).await.unwrap().unwrap();
        services.admin.customer_reachability(&[chat], Country::US, services.db.now()).await.unwrap()[0]
            .next
            .err()
    };
    let landline = services.replied_chat(OTHER).await.conversation_id;
    let rejection =
        rejected(&services.db, services.lease_texts().await[0].attempt_id, 21_614, Rejection::Recipient);
    services.notifier.apply_delivery_changes(SENDER, &[rejection]).await.unwrap();
    assert_eq!(forecast_error(landline).await, Some(DeliveryReason::BadNumber));
    for expected in [None, Some(DeliveryReason::CustomerCap)] {
        let id = services.replied_chat(BORIS).await.conversation_id;
        services.lease_texts().await;
        assert_eq!(forecast_error(id).await, expected);
    }
}

async fn thank_you_does_not_hold_queued_reply(db: Db) {
    for (body, is_held) in [("thanks!", false), ("Thanks, but don't come", true)] {
        let chat = create_chat(&db, "My tap drips").await;
        db.store.append_message(crate::fixtures::append(&db, &chat, body)).await.unwrap();
        let queued = NewReply { last_seen_seq: Some(1), ..reply(&db, &chat, None, "At ten") };
        assert_eq!(db.store.create_reply(&queued).await.unwrap() == ReplyOutcome::Stale, is_held, "{body}");
    }
}

async fn health_distinguishes_in_flight_from_queued_text(db: Db) {
    let services = Services::new(db).await;
    services.replied_chat(BORIS).await;
    let is_started =
        async || services.admin.notice_health(services.db.now()).await.unwrap().is_oldest_started;
    assert!(!is_started().await);
    services.lease_texts().await;
    assert!(is_started().await);
}
