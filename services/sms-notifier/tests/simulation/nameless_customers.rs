//! What staff see of a customer who has only texted.

use deskbell_store::model::offline_reply::ContactChange;

use crate::reply_routing::STAFF;
use crate::reply_routing::system_under_test::System;
use crate::staff_texts::{business, texts_after};

const HANK: usize = 0;
const MIA: &str = STAFF[1].1;
const LABEL: &str = r#"3450 ("Hi Mia this is Hank, my toilet runs")"#;

pub async fn rename(system: &System, customer: usize, name: &str) {
    let change = ContactChange { name: Some(Some(name.to_owned())), ..ContactChange::default() };
    system
        .store
        .update_contact_as_staff(system.chat_of(customer).unwrap(), &change, None, &system.entry())
        .await
        .unwrap();
}

async fn hank_has_texted() -> System {
    let mut system = business().await;
    system.customer_text(HANK, "Hi Mia this is Hank, my toilet runs").await;
    rename(&system, HANK, "Phone 3450").await;
    system.run_after(0).await;
    system.run_after(20).await;
    system
}

/// Returns the receipt or question.
pub async fn respond_to(system: &mut System, phone: &str, text: &str) -> String {
    system.text(phone, text).await;
    let response = texts_after(system, 1).await.concat();
    system.run_after(10).await;
    response.split_once("Your reply: ").unwrap_or_default().1.to_owned()
}

#[tokio::test]
async fn name_that_a_nameless_customer_wrote_only_offers_their_digits() {
    let mut system = hank_has_texted().await;
    assert_eq!(
        respond_to(&mut system, MIA, "Hank: Late").await,
        format!("who gets \"Hank: Late\"? Text {LABEL}, or No")
    );

    system.text(MIA, "3450").await;
    let chat = system.store.conversation(system.chat_of(HANK).unwrap()).await.unwrap().unwrap();
    assert_eq!(chat.name.unwrap(), "Phone 3450");
    assert_eq!(system.messages(chat.id).await[1].body, "Hank: Late");
}

#[tokio::test]
async fn question_about_a_text_with_a_name_shows_whose_name_it_is() {
    const MARIA: usize = 1;
    let mut system = hank_has_texted().await;
    system.customer_text(MARIA, "My shower drips").await;
    rename(&system, MARIA, "Maria Lopez").await;
    system.run_after(0).await;
    system.run_after(20).await;
    respond_to(&mut system, MIA, "Maria: Tomorrow at 9").await;
    system.run_after(120).await;

    let question = respond_to(&mut system, MIA, "Hi Maria as discussed").await;
    assert!(question.contains(r#"Maria (Maria Lopez, "My shower drips")"#), "{question}");
}

#[tokio::test]
async fn senders_own_name_is_not_offered() {
    let question = respond_to(&mut hank_has_texted().await, MIA, "Mia: Late").await;
    assert!(question.starts_with(&format!("who gets \"Mia: Late\"? Text {LABEL}, or No")), "{question}");
}

#[tokio::test]
async fn guessing_digits_reveals_words_only_to_someone_with_a_login() {
    let mut system = hank_has_texted().await;
    for (staff, label) in [(0, LABEL), (2, "3450")] {
        let question = respond_to(&mut system, STAFF[staff].1, "3450: Late").await;
        assert_eq!(question, format!("who gets \"Late\"? Text {label}, or No"));
    }
}

#[tokio::test]
async fn deleted_customers_words_are_not_sent_even_after_a_rename() {
    let mut system = hank_has_texted().await;
    system.customer_text(1, "My sink drips").await;
    system.run_after(10).await;
    system.text(MIA, "At ten").await;
    system.consume_events().await;
    rename(&system, HANK, "Henry").await;
    let entry = system.entry();
    system.store.erase_conversations(&[system.chat_of(HANK).unwrap()], entry.at, &entry).await.unwrap();
    let question = texts_after(&mut system, 1).await.concat();
    assert!(question.contains("a chat was just deleted") && !question.contains("toilet"), "{question}");
}

#[tokio::test]
async fn vague_or_shared_opening_gets_more_words() {
    const POLITE: &str = "Good morning, I was wondering if you could";
    for (messages, expected) in [
        (vec![format!("{POLITE} fix a gate")], r#"wondering if you..." / "fix a gate")"#),
        (
            vec!["Is this the plumber".to_owned(), "My kitchen sink has been dripping all week".to_owned()],
            r#"3450 ("Is this the plumber" / "My kitchen sink has...")"#,
        ),
    ] {
        let mut system = business().await;
        for message in &messages {
            system.customer_text(HANK, message).await;
        }
        system.customer_text(1, &format!("{POLITE} paint")).await;
        rename(&system, HANK, "Phone 3450").await;
        rename(&system, 1, "Phone 3451").await;
        system.run_after(0).await;
        let question = respond_to(&mut system, MIA, "At ten").await;
        assert!(question.contains(expected), "{question}");
    }
}
