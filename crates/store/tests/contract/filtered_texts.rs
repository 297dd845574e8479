//! After a carrier filters a customer's words, later texts to staff leave them out.

use deskbell_domain::delivery::NewDelivery;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::assignment::{AssignmentNotice, Topic};
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_domain::{ConversationId, EventId};
use deskbell_testkit::postgres_roles::apply_roles;

use crate::delivery_leases::{LeaseOptions, lease_due};
use crate::fixtures::{NEW_CHAT, create_chat, delivery, plan_deliveries, recipient};
use crate::roles::store_as;
use crate::staff_texts::{receive_reply, settle_with_details};
use crate::test_database::Db;

const FILTERED_WORDS: &str = "Bitcoin is all I have, is that OK?";

fn notice(db: &Db, to: &Recipient, chat: ConversationId, kind: NoticeKind) -> NewDelivery {
    NewDelivery { conversation_id: Some(chat), ..delivery(db, EventId::mint(&db.clock), to, kind) }
}

#[tokio::test]
async fn assignment_and_question_leave_out_filtered_words() {
    let db = Db::postgres().await;
    apply_roles(&db.url());
    let owner = recipient(&db, RecipientRole::Owner, 1);
    let chat = create_chat(&db, FILTERED_WORDS).await.conversation_id;
    db.execute("UPDATE conversations SET name = NULL, phone = '+14155550199'").await;

    let mut first = notice(&db, &owner, chat, NEW_CHAT);
    first.facts.preview = FILTERED_WORDS.to_owned();
    plan_deliveries(&db, vec![first]).await;
    lease_due(&db).await;
    db.execute("UPDATE deliveries SET state = 'undelivered', code = 30007, next_at = NULL").await;

    let assigned = AssignmentNotice::Assigned { assigner: "Sam", details: None };
    for customer in ["Visitor 4821", "Ada"] {
        db.advance_s(60);
        let facts = assigned.facts(Topic { customer, first_message: FILTERED_WORDS, is_urgent: false });
        plan_deliveries(&db, vec![NewDelivery { facts, ..notice(&db, &owner, chat, assigned.kind()) }]).await;

        let lease = LeaseOptions::default().lease(&db, &store_as("sms_notifier", &db)).await;
        let facts = &lease.attempts[0].delivery.facts;
        assert_eq!(facts.words(), "Sam assigned it to you.");
        assert!(facts.customer_name().unwrap().ends_with("0199"), "{facts:?}");
        db.execute("UPDATE deliveries SET state = 'sent', next_at = NULL WHERE state = 'sending'").await;
    }

    db.advance_s(3_600);
    receive_reply(&db, &db.store, &owner, "SM1", "Omw").await;
    let settled = settle_with_details(&db, &store_as("admin_api", &db), "SM1").await.unwrap();
    let customer = &settled.open_question.unwrap().options[0].customer;
    assert!(customer.introduction.is_empty() && customer.last_message.is_none(), "{customer:?}");
    assert_eq!(customer.name.as_deref(), Some("Phone 0199"));
}
