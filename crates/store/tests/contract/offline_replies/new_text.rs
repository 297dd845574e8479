//! Texts that staff send first, and the names of repeat customers.

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::phone::PhoneNumber;
use deskbell_store::model::conversation::Assignee;
use deskbell_store::model::new_text::{NewText, NewTextOutcome};

use super::*;
use crate::fixtures::start;

on_both_databases![
    concurrent_texts_share_one_chat_and_retries_are_ignored,
    chat_with_only_a_typed_number_gives_neither_its_thread_nor_its_name,
    simultaneous_incoming_text_keeps_its_chat_and_its_wait,
    staff_consent_replaces_a_declined_box_but_not_stop_or_a_block,
    new_texts_exceed_three_a_day_but_leave_room_for_replies,
    new_text_waits_for_morning,
];

impl Services {
    async fn with_daily_cap(db: Db, segments: u32) -> Self {
        db.clock.set("2027-03-01T12:00:00Z".parse().unwrap());
        let services = Self::new(db).await;
        let mut stored = services.admin.settings().await.unwrap();
        stored.settings.customer_texts.daily_cap_segments = segments;
        services.db.save_settings(&stored.settings, stored.version).await.unwrap();
        services
    }

    fn new_text(&self, body: &str) -> NewText {
        let user = UserId::mint(&self.db.clock);
        NewText {
            phone: PhoneNumber::from_e164_stored(BORIS).unwrap(),
            name: Some("Boris".to_owned()),
            reply: reply(&self.db, &start(&self.db, ""), Some(user), body),
            sender: Assignee::User(user),
            source: ReplySource::Person,
            consent: Some(self.db.audit_entry("conversation.record_consent")),
            default_country: Country::US,
        }
    }

    async fn try_text(&self, body: &str) -> NewTextOutcome {
        self.admin.send_new_text(&self.new_text(body)).await.unwrap()
    }

    async fn text_first(&self, body: &str) -> ConversationId {
        let outcome = self.try_text(body).await;
        let NewTextOutcome::Created(message) = outcome else { panic!("{outcome:?}") };
        self.db.advance_s(10);
        self.poll().await;
        message.conversation_id
    }
}

async fn concurrent_texts_share_one_chat_and_retries_are_ignored(db: Db) {
    let services = Services::with_daily_cap(db, 100).await;
    let first = services.new_text("On my way");
    let second = services.new_text("Outside");
    let send = |text| services.admin.send_new_text(text);
    tokio::try_join!(send(&first), send(&first), send(&second), send(&second)).unwrap();
    assert_eq!((services.db.count("conversations").await, services.db.count("messages").await), (1, 2));
    assert_eq!(
        services
            .db
            .count("customer_reach WHERE consent_sentence = 'staff-2' AND consent_by IS NOT NULL")
            .await,
        1
    );
    assert_eq!(services.chat.first_replies(services.db.now(), 10).await.unwrap().len(), 0);
    let to_other = NewText { phone: PhoneNumber::from_e164_stored(OTHER).unwrap(), ..second.clone() };
    assert_eq!(send(&to_other).await.unwrap(), NewTextOutcome::Conflict);
}

async fn chat_with_only_a_typed_number_gives_neither_its_thread_nor_its_name(db: Db) {
    let services = Services::with_daily_cap(db, 100).await;
    let typed = services.replied_chat(BORIS).await.conversation_id;
    services.lease_texts().await;
    services.db.execute("UPDATE conversations SET name = 'Stranger'").await;
    assert_eq!(services.chat.name_for_number(BORIS).await.unwrap(), "Phone 3456");

    let own = services.text_first("Is the key still under the mat?").await;
    assert_ne!(own, typed);
    services.outwait_previous_text();
    services.lease_texts().await;
    assert_eq!(services.receive_text(BORIS, "Yes", own).await, Some(own));
    assert_eq!(services.chat.name_for_number(BORIS).await.unwrap(), "Boris");
}

async fn simultaneous_incoming_text_keeps_its_chat_and_its_wait(db: Db) {
    let services = Services::with_daily_cap(db, 100).await;
    services.notifier.store_inbound_sms(&services.sms(BORIS, "Hello?")).await.unwrap();
    assert_eq!(services.try_text("See you Tuesday").await, NewTextOutcome::Busy);

    let id = services.start_chat_by_text(BORIS).await.conversation_id;
    assert_eq!(services.text_first("See you Tuesday").await, id);
    let chat = services.admin.conversation(id).await.unwrap().unwrap();
    assert_eq!((chat.open_wait(), chat.seen_by_agent, chat.assignee()), (Some(chat.created_at), 0, None));

    services.admin.mark_seen(id, Author::Agent, chat.last_seq).await.unwrap();
    for source in [ReplySource::AutomaticToken, ReplySource::Token, ReplySource::Person] {
        services.admin.send_new_text(&NewText { source, ..services.new_text("On my way") }).await.unwrap();
        assert_eq!(
            services.admin.conversation(id).await.unwrap().unwrap().open_wait().is_some(),
            source != ReplySource::Person
        );
    }
}

async fn staff_consent_replaces_a_declined_box_but_not_stop_or_a_block(db: Db) {
    let services = Services::with_daily_cap(db, 100).await;
    let declined = services.declined_chat().await;
    let chat = services.admin.conversation(declined.conversation_id).await.unwrap().unwrap();
    assert!(
        services.admin.record_staff_consent(&chat, BORIS, &services.db.audit_entry("consent")).await.unwrap()
    );
    services.send_reply(&declined, "At ten").await;
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "At ten")]);

    services.change(services.text_first("Hello").await, ConversationChange::Block).await;
    assert_eq!(services.try_text("Hello").await, NewTextOutcome::Refused(DeliveryReason::Blocked));
    services.notifier.apply_sms_keyword(&services.sms(BORIS, "STOP"), SmsKeyword::Stop).await.unwrap();
    assert_eq!(services.try_text("Hello").await, NewTextOutcome::Refused(DeliveryReason::Silenced));
}

async fn new_texts_exceed_three_a_day_but_leave_room_for_replies(db: Db) {
    let services = Services::with_daily_cap(db, 10).await;
    for body in ["Booked", "On my way", "Running late", "At your door"] {
        services.text_first(body).await;
        assert_eq!(previews(&services.lease_texts().await), [(BORIS, body)]);
        services.outwait_previous_text();
    }
    assert_eq!(services.try_text("Done").await, NewTextOutcome::Refused(DeliveryReason::KeptForAnswers));
    services.replied_chat(OTHER).await;
    assert_eq!(previews(&services.lease_texts().await), [(OTHER, "At ten")]);
}

async fn new_text_waits_for_morning(db: Db) {
    let services = Services::with_daily_cap(db, 100).await;
    services.db.clock.set("2027-03-01T23:00:00Z".parse().unwrap());
    let preview = services.admin.preview_new_text(BORIS, Country::US, services.db.now()).await.unwrap();
    assert_eq!(preview.held_until, "2027-03-02T08:00:00Z".parse().ok());
    services.text_first("See you at ten").await;
    assert_eq!(services.lease_texts().await, []);
    services.db.advance_s(9 * 3_600);
    services.poll().await;
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "See you at ten")]);
}
