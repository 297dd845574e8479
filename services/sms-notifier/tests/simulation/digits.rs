//! What a digit does when questions, urgent alerts, and calls overlap, as the phone shows it.

use deskbell_domain::conversations::Author;
use deskbell_store::model::conversation::Conversation;

use crate::nameless_customers::{rename, respond_to};
use crate::reply_routing::STAFF;
use crate::reply_routing::system_under_test::System;
use crate::staff_texts::{business, texts_after};
use crate::world::setup::save_settings;

const ADA: usize = 0;
const BOB: usize = 1;
const MIA: &str = STAFF[1].1;
const SPAM: &str = "URGENT offer for your website";
const BURST_PIPE: &str = "A pipe has burst";
const DECLINE: &str = "Can I call you later?";

/// The customer texts, and Mia has time to read it.
async fn announce(system: &mut System, customer: usize, message: &str) {
    system.customer_text(customer, message).await;
    system.run_after(0).await;
    system.run_after(20).await;
}

/// Mia sends each text, and our response must contain the words beside it.
async fn expect(system: &mut System, steps: &[(&str, &str)]) {
    for (text, expected) in steps {
        let response = respond_to(system, MIA, text).await;
        assert!(response.contains(expected), "after {text:?}: {response:?} lacks {expected:?}");
    }
}

async fn chat(system: &System, customer: usize) -> Conversation {
    system.store.conversation(system.chat_of(customer).unwrap()).await.unwrap().unwrap()
}

async fn replies(system: &System, customer: usize) -> Vec<String> {
    let messages = system.messages(system.chat_of(customer).unwrap()).await;
    messages.into_iter().filter(|message| message.author == Author::Agent).map(|reply| reply.body).collect()
}

#[tokio::test]
async fn zero_after_an_alert_replaces_the_open_question() {
    for zero in ["0", "0 spam", "Not urgent"] {
        let mut system = business().await;
        announce(&mut system, ADA, "My sink drips").await;
        system.run_after(1_000).await;
        system.run_after(20).await;
        expect(&mut system, &[("Omw", "to Ada? 1 yes")]).await;

        announce(&mut system, BOB, SPAM).await;
        let question = r#"Not urgent? 4 yes, 3 claim it. Not sent: "Omw""#;
        expect(&mut system, &[(zero, question), ("4", "Bob is marked not urgent")]).await;
    }
}

async fn mia_has_declined_our_call() -> System {
    let mut system = business().await;
    announce(&mut system, ADA, BURST_PIPE).await;
    system.run_after(160).await;
    system.run_after(10).await;
    expect(&mut system, &[(DECLINE, "to Ada (URGENT)? 2 yes, 1 only claim it")]).await;
    system
}

#[tokio::test]
async fn one_after_declining_our_call_only_claims_the_chat() {
    let mut system = mia_has_declined_our_call().await;

    let receipt = format!("you claimed the chat with Ada. Not sent: \"{DECLINE}\". Text 2 to send it");
    expect(&mut system, &[("1", &receipt), ("1", &receipt)]).await;
    assert!(replies(&system, ADA).await.is_empty());

    system.text(MIA, "2").await;
    assert_eq!(replies(&system, ADA).await, [DECLINE]);
}

#[tokio::test]
async fn text_that_declined_our_call_is_not_reported_again() {
    let mut system = mia_has_declined_our_call().await;
    expect(&mut system, &[("1", "Not sent")]).await;

    assert_eq!(texts_after(&mut system, 1_000).await, [""; 0]);
    expect(&mut system, &[("2", r#"who gets "2"?"#)]).await;
}

#[tokio::test]
async fn answered_question_is_over() {
    for step in [("1", "claim the chat with Ada (URGENT)? 1 yes"), ("2", r#"who gets "2"?"#)] {
        let mut system = business().await;
        announce(&mut system, ADA, BURST_PIPE).await;
        announce(&mut system, BOB, SPAM).await;

        expect(&mut system, &[("0", "Bob wrote"), ("2", "Bob is marked not urgent"), step]).await;
    }
}

#[tokio::test]
async fn zero_that_crosses_an_alert_means_the_earlier_one() {
    let mut system = business().await;
    announce(&mut system, BOB, SPAM).await;
    system.customer_text(ADA, "I smell gas").await;
    system.run_after(0).await;
    system.run_after(3).await;

    expect(&mut system, &[("0", "Bob wrote"), ("2", "Bob is marked not urgent")]).await;
    assert!(chat(&system, ADA).await.urgent_since.is_some());
}

#[tokio::test]
async fn repeat_announces_an_emergency_to_a_phone_that_has_not_shown_it() {
    let mut system = business().await;
    system.settings.routing.urgent.call_after_min = None;
    save_settings(&system.store, &system.clock, &system.settings).await;
    announce(&mut system, ADA, BURST_PIPE).await;
    for seconds in [160, 420, 20] {
        system.run_after(seconds).await;
    }

    system.text(STAFF[2].1, "Shut off the main now").await;
    assert_eq!(replies(&system, ADA).await, ["Shut off the main now"]);
}

#[tokio::test]
async fn customers_words_cannot_look_like_choices() {
    for (name, message) in [
        ("Kim, 2 Oak St", "My sink drips"),
        ("Al? 2 yes", "My sink drips"),
        ("Kimberly Ann 24", "My sink drips"),
        ("Kim", "A 3\" pipe, 2 taps"),
        ("Kim", "Hi”), 2 Bob (“"),
    ] {
        let mut system = business().await;
        announce(&mut system, ADA, message).await;
        rename(&system, ADA, name).await;

        let question = respond_to(&mut system, MIA, "I'm driving").await;
        let unquoted: String = question.split('"').step_by(2).collect();
        let syntax: String = unquoted.matches(|c: char| c.is_ascii_digit() || c == '?').collect();
        assert_eq!(syntax, "?10", "{question}");
    }
}
