//! A deleted customer leaves no trace in held staff texts, or in our responses to them.

use deskbell_store::model::delivery::DeliveryFilter;

use crate::nameless_customers::{rename, respond_to};
use crate::reply_routing::STAFF;
use crate::reply_routing::system_under_test::System;
use crate::staff_texts::{business, texts_after};

const ADA: usize = 0;
const BOB: usize = 1;
const MIA: &str = STAFF[1].1;
const QUESTION_EXPIRY_S: u64 = 15 * 60;

async fn two_customers_waiting() -> System {
    let mut system = business().await;
    for (customer, message) in [(ADA, "My sink drips at 9 Elm St"), (BOB, "Do you sell valves?")] {
        system.customer_text(customer, message).await;
        system.run_after(0).await;
        system.run_after(20).await;
    }
    system
}

async fn delete(system: &System, customer: usize) {
    let entry = system.entry();
    system.store.erase_conversations(&[system.chat_of(customer).unwrap()], entry.at, &entry).await.unwrap();
}

/// What every notification and receipt in the delivery log says. Random IDs are left out, since they may contain "4471".
async fn log(system: &System) -> String {
    let deliveries = system.store.deliveries(&DeliveryFilter::default(), 200).await.unwrap();
    deliveries.iter().map(|delivery| format!("{:?}\n", delivery.facts)).collect::<Vec<_>>().concat()
}

#[tokio::test]
async fn held_text_for_a_deleted_customer_is_erased_and_reported() {
    for (text, deleted) in [("Ada's gate code is 4471", ADA), ("Gate code is 4471", BOB)] {
        let mut system = two_customers_waiting().await;
        assert!(respond_to(&mut system, MIA, text).await.contains("4471"));

        delete(&system, deleted).await;
        let answer = respond_to(&mut system, MIA, "Ada").await;
        let later = texts_after(&mut system, QUESTION_EXPIRY_S).await.concat();

        assert!(answer.contains("Not sent"), "{answer}");
        assert!(![answer, later, log(&system).await].concat().contains("4471"), "{text}");
    }
}

#[tokio::test]
async fn held_text_that_names_someone_else_can_still_be_sent() {
    const TEXT: &str = "I'll be there at ten Ada";
    let mut system = two_customers_waiting().await;
    assert!(respond_to(&mut system, MIA, TEXT).await.contains("Bob"));

    delete(&system, BOB).await;
    respond_to(&mut system, MIA, "Ada").await;

    let messages = system.messages(system.chat_of(ADA).unwrap()).await;
    assert_eq!(messages.last().unwrap().body, TEXT);
}

#[tokio::test]
async fn receipts_are_erased_whatever_the_customer_is_called_later() {
    for is_by_retention in [false, true] {
        let mut system = two_customers_waiting().await;
        respond_to(&mut system, MIA, "Gate code is 4471").await;
        assert!(respond_to(&mut system, MIA, "0").await.contains("4471"));
        rename(&system, ADA, "Mrs. King").await;
        system.customer_text(BOB, "Hello?").await;

        if is_by_retention {
            let now = system.entry().at;
            assert_eq!(system.store.purge_conversations(now, now).await.unwrap(), 1);
        } else {
            delete(&system, ADA).await;
        }

        let log = log(&system).await;
        assert!(log.contains("valves") && !log.contains("Ada") && !log.contains("4471"), "{log}");
    }
}

#[tokio::test]
async fn receipt_that_only_shares_a_word_with_the_customer_stays() {
    let mut system = business().await;
    system.customer_text(ADA, "My sink drips").await;
    system.run_after(0).await;
    system.run_after(3 * 3_600).await;
    assert!(respond_to(&mut system, MIA, "Omw").await.contains("Ada"));
    system.customer_text(BOB, "Do you sell valves?").await;
    rename(&system, BOB, "Omw").await;

    delete(&system, BOB).await;

    assert!(log(&system).await.contains("Omw"));
}
