//! Customers who leave the consent checkbox empty.

use super::*;
use crate::fixtures::{retried_start, start};

on_both_databases![
    declined_customer_is_not_texted_until_they_agree,
    declined_customer_is_emailed_instead,
    declined_customer_who_texts_first_gets_a_reply,
    visitor_cannot_decline_for_a_number_that_has_texted,
    queued_text_is_dropped_when_customer_declines,
];

impl Services {
    pub(super) async fn submit_checkbox(&self, id: ConversationId, is_checked: bool) {
        let consent = Some(TextConsent::from_checkbox(is_checked));
        let author = ContactAuthor { token: random_hash(), consent, now: self.db.now() };
        self.chat.update_contact_as_visitor(id, &phone_change(BORIS), author).await.unwrap();
    }

    pub(super) async fn declined_chat(&self) -> StartConversation {
        let chat = create_chat(&self.db, "My tap drips").await;
        self.submit_checkbox(chat.conversation_id, false).await;
        chat
    }

    async fn change_as_staff(&self, id: ConversationId, change: &ContactChange) {
        self.admin
            .update_contact_as_staff(id, change, None, &self.db.audit_entry("conversation.contact"))
            .await
            .unwrap();
    }
}

async fn declined_customer_is_not_texted_until_they_agree(db: Db) {
    let services = Services::new(db).await;
    let mut chat = start(&services.db, "My tap drips");
    chat.visitor.phone = Some(BORIS.to_owned());
    chat.visitor.consent = Some(TextConsent::CheckboxDeclined);
    services.chat.start_conversation(chat.clone()).await.unwrap();
    let id = chat.conversation_id;
    services.change_as_staff(id, &phone_change(OTHER)).await;
    services.send_reply(&chat, "At ten").await;
    assert_eq!(previews(&services.lease_texts().await), []);
    assert_eq!(services.undelivered_reason(id).await, Some(DeliveryReason::NoConsent));
    let stored = "SELECT unreached_reason AS value FROM customer_reach \
                  UNION SELECT reason FROM deliveries WHERE kind = 'customer_answer'";
    assert_eq!(services.db.query_strings(stored).await, ["no_consent"]);
    services.db.execute("UPDATE customer_reach SET unreached_reason = 'customer_texts_off'").await;
    assert_eq!(services.undelivered_reason(id).await, Some(DeliveryReason::NoConsent));

    services.submit_checkbox(id, true).await;
    // A retried first message must not undo the later choice.
    services.chat.start_conversation(retried_start(&services.db.clock, &chat)).await.unwrap();
    services.change_as_staff(id, &phone_change(OTHER)).await;
    services.send_reply(&chat, "At eleven").await;
    assert_eq!(services.lease_texts().await[0].delivery.phone, OTHER);
}

async fn declined_customer_is_emailed_instead(db: Db) {
    let services = Services::new(db).await;
    services.notifier.announce_email(Some(EmailAudience::Everyone), services.db.now()).await.unwrap();
    let chat = services.declined_chat().await;
    let email =
        ContactChange { email: Some(Some("boris@example.com".to_owned())), ..ContactChange::default() };
    services.change_as_staff(chat.conversation_id, &email).await;
    services.send_reply(&chat, "At ten").await;
    assert_eq!(previews(&services.lease_texts().await), []);
    assert_eq!(previews(&services.lease_emails().await), [("boris@example.com", "At ten")]);
}

async fn declined_customer_who_texts_first_gets_a_reply(db: Db) {
    let services = Services::new(db).await;
    let chat = services.declined_chat().await;
    let id = chat.conversation_id;
    assert_eq!(services.receive_text(BORIS, "Any news?", id).await, Some(id));
    services.send_reply(&chat, "At ten").await;
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "At ten")]);
}

async fn visitor_cannot_decline_for_a_number_that_has_texted(db: Db) {
    let services = Services::new(db).await;
    let chat = services.chat_continued_by_text().await;
    services.submit_checkbox(chat.conversation_id, false).await;
    services.send_reply(&chat, "The plumber").await;
    assert_eq!(previews(&services.lease_texts().await), [(BORIS, "The plumber")]);
}

async fn queued_text_is_dropped_when_customer_declines(db: Db) {
    let services = Services::new(db).await;
    let id = services.replied_chat(BORIS).await.conversation_id;
    services.submit_checkbox(id, false).await;
    assert_eq!(previews(&services.lease_texts().await), []);
    assert_eq!(services.undelivered_reason(id).await, Some(DeliveryReason::NoConsent));
}
