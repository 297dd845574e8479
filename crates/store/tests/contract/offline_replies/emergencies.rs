//! Correcting a chat's urgency, and what keeps a real emergency going.

use deskbell_domain::EventId;
use deskbell_domain::conversations::MessageUrgency::{self, Certain, Guessed, Withdrawn};
use deskbell_domain::conversations::ReplySource;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::delivery::{CALL, NewDelivery};
use deskbell_store::AppendMessage;
use deskbell_store::model::conversation::{Conversation, NewReply};

use super::*;
use crate::fixtures::{URGENT_CHAT, append, delivery, expect_created, plan_deliveries, start, urgent_append};
use crate::reminders::poll_reminders;

on_both_databases![
    not_urgent_cancels_calls_and_leaves_an_ordinary_text,
    not_urgent_is_refused_only_over_an_unseen_urgent_message,
    marked_chat_escalates_and_later_messages_are_announced,
    customer_corrects_only_their_own_mistake,
    claim_is_released_when_its_phone_opts_out,
    failed_automatic_reply_changes_nothing,
];

impl Services {
    async fn emergency(&self, urgency: MessageUrgency) -> StartConversation {
        let chat = StartConversation { urgency: Some(urgency), ..start(&self.db, "Burst pipe") };
        self.chat.start_conversation(chat.clone()).await.unwrap();
        self.db.advance_s(1);
        chat
    }

    async fn load(&self, id: ConversationId) -> Conversation {
        self.admin.conversation(id).await.unwrap().unwrap()
    }

    async fn notices_after_s(&self, seconds: u64) -> Vec<String> {
        self.db.advance_s(seconds);
        poll_reminders(&self.db, &self.chat).await.1
    }

    /// Returns whether that ended the emergency.
    async fn say_later(&self, chat: &StartConversation, privacy: Option<TextPrivacy>) -> bool {
        let later = AppendMessage {
            urgency: Some(Withdrawn),
            needs_reply: false,
            privacy,
            channel: privacy.map_or(MessageChannel::Widget, |_| MessageChannel::Sms),
            ..append(&self.db, chat, "LATER")
        };
        let later = expect_created(self.chat.append_message(later).await);
        self.chat.correct_by_customer(&later, &NotificationSettings::default(), self.db.now()).await.unwrap();
        self.load(chat.conversation_id).await.urgent_since.is_none()
    }
}

async fn not_urgent_cancels_calls_and_leaves_an_ordinary_text(db: Db) {
    let services = Services::new(db).await;
    let db = &services.db;
    let id = services.emergency(Certain).await.conversation_id;
    let owner = recipient(db, Owner, 1);
    for provider in ["twilio", CALL] {
        let notice = delivery(db, EventId::mint(&db.clock), &owner, URGENT_CHAT);
        plan_deliveries(db, vec![NewDelivery { conversation_id: Some(id), provider, ..notice }]).await;
    }
    services.change(id, ConversationChange::NotUrgent { seen: 1 }).await;
    db.advance_s(10);

    let calls = LeaseOptions { sender: CALL, providers: &[CALL], ..LeaseOptions::default() };
    assert_eq!(calls.lease(db, &services.notifier).await.attempts, []);
    services.lease_texts().await;
    assert_eq!(
        db.query_strings("SELECT kind || ' ' || state AS value FROM deliveries ORDER BY kind").await,
        ["new_chat sending", "urgent_chat suppressed"]
    );
    assert_eq!(services.notices_after_s(300).await, ["TeamReminder: Burst pipe"]);
    assert!(
        services.admin.extras_by_conversation(&[id]).await.unwrap().values().all(|extras| !extras.was_urgent)
    );
}

async fn not_urgent_is_refused_only_over_an_unseen_urgent_message(db: Db) {
    let services = Services::new(db).await;
    let chat = services.emergency(Guessed).await;
    let id = chat.conversation_id;
    services.chat.append_message(urgent_append(&services.db, &chat, "Flood")).await.unwrap();
    services.chat.append_message(append(&services.db, &chat, "12 Elm St")).await.unwrap();
    for (seen, stays_urgent) in [(1, true), (2, false)] {
        services.change(id, ConversationChange::NotUrgent { seen }).await;
        assert_eq!(services.load(id).await.urgent_since.is_some(), stays_urgent);
    }
}

async fn marked_chat_escalates_and_later_messages_are_announced(db: Db) {
    let services = Services::new(db).await;
    let chat = services.replied_chat(BORIS).await;
    services.change(chat.conversation_id, ConversationChange::MarkUrgent).await;
    assert_eq!(services.notices_after_s(1).await, ["MarkedUrgent: My tap drips"]);
    assert_eq!(services.notices_after_s(180).await, ["Escalation: My tap drips"]);
    services.chat.append_message(append(&services.db, &chat, "12 Elm St")).await.unwrap();
    assert_eq!(services.notices_after_s(10).await, ["Message: 12 Elm St"]);
}

async fn customer_corrects_only_their_own_mistake(db: Db) {
    let services = Services::new(db).await;
    let hazard = services.emergency(Certain).await;
    services.db.advance_s(3_600);
    services.chat.append_message(urgent_append(&services.db, &hazard, "I smell gas")).await.unwrap();
    assert!(!services.say_later(&hazard, None).await);

    let marked = services.emergency(Guessed).await;
    services.change(marked.conversation_id, ConversationChange::MarkUrgent).await;
    assert!(!services.say_later(&marked, None).await);

    let guess = services.emergency(Guessed).await;
    assert!(!services.say_later(&guess, Some(TextPrivacy::Withheld)).await, "the phone may be a stranger's");
    assert!(services.say_later(&guess, None).await);
    assert_eq!(services.admin.all_clears_due(10).await.unwrap(), [guess.conversation_id]);
    let entry = services.db.audit_entry("conversation.not_urgent");
    services.admin.settle_all_clear(guess.conversation_id, &entry).await.unwrap();
    assert_eq!(services.admin.all_clears_due(10).await.unwrap(), []);

    let tapped = services.emergency(Certain).await;
    assert!(services.say_later(&tapped, None).await);
}

async fn claim_is_released_when_its_phone_opts_out(db: Db) {
    let services = Services::new(db).await;
    let Services { db, admin, notifier, .. } = &services;
    let owner = recipient(db, Owner, 1);
    admin.add_recipient(&owner, &db.audit_entry("recipient.add")).await.unwrap();
    let id = services.emergency(Certain).await.conversation_id;
    services.change(id, ConversationChange::ClaimByLink(owner.id)).await;
    assert_eq!(admin.abandoned_claims(db.now()).await.unwrap(), []);

    db.advance_s(480);
    notifier.apply_sms_keyword(&services.sms(owner.phone.as_e164(), "STOP"), SmsKeyword::Stop).await.unwrap();
    admin.release_abandoned_claim(id, &db.audit_entry("conversation.assign")).await.unwrap();
    assert_eq!(services.notices_after_s(1).await, ["Escalation: Burst pipe"]);

    services.change(id, ConversationChange::ClaimByLink(owner.id)).await;
    assert_eq!(admin.abandoned_claims(db.now()).await.unwrap(), []);
}

async fn failed_automatic_reply_changes_nothing(db: Db) {
    let services = Services::new(db).await;
    for phone in [BORIS, "020 7946 0001"] {
        let chat = services.emergency(Certain).await;
        services.set_phone(chat.conversation_id, phone).await;
        let ticket = NewReply {
            source: ReplySource::AutomaticToken,
            ..reply(&services.db, &chat, None, "Ticket 4412")
        };
        services.admin.create_reply(&ticket).await.unwrap();
        services.db.advance_s(30);
        assert_eq!(services.undelivered_reason(chat.conversation_id).await, None);
        assert_eq!(services.load(chat.conversation_id).await.open_wait(), Some(chat.now));
    }
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "Ticket 4412")]);
}
