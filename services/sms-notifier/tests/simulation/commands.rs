//! What `1`, `0`, and `PASS` do when questions, urgent alerts, and calls overlap, as the phone shows it.

use deskbell_domain::conversations::Author;
use deskbell_domain::delivery::CALL;
use deskbell_store::model::conversation::Conversation;

use crate::nameless_customers::{rename, respond_to};
use crate::reply_routing::STAFF;
use crate::reply_routing::system_under_test::System;
use crate::staff_texts::{business, texts_after};
use crate::world::setup::save_settings;

const ADA: usize = 0;
const BOB: usize = 1;
const MIA: &str = STAFF[1].1;
const LEO: &str = STAFF[2].1;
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
async fn open_question_does_not_block_a_claim() {
    let mut system = business().await;
    announce(&mut system, ADA, "My sink drips").await;
    system.run_after(1_000).await;
    system.run_after(20).await;
    expect(&mut system, &[("Omw", r#"who gets "Omw"? Text Ada, or No"#)]).await;

    announce(&mut system, BOB, "I smell gas").await;
    let receipt = r#"you claimed the chat with Bob. Can't go? Text PASS. Still not sent: who gets "Omw"?"#;
    expect(&mut system, &[("1", receipt), ("Ada", "")]).await;
    assert_eq!(replies(&system, ADA).await, ["Omw"]);
}

#[tokio::test]
async fn receipts_say_what_went_out_while_a_question_was_open() {
    let mut system = business().await;
    announce(&mut system, BOB, "My sink drips").await;
    announce(&mut system, ADA, "My tub is slow").await;

    let steps = [
        ("At ten", "who gets"),
        ("Ada please", r#""Ada please" sent to Ada. Still not sent: who gets "At ten"?"#),
        ("Ada", "sent to Ada"),
    ];
    expect(&mut system, &steps).await;
}

#[tokio::test]
async fn one_after_declining_our_call_only_claims_the_chat() {
    let mut system = business().await;
    announce(&mut system, ADA, BURST_PIPE).await;
    system.run_after(160).await;
    system.run_after(10).await;

    expect(&mut system, &[(DECLINE, "Text Ada (URGENT), or No"), ("1", &format!("Not sent: \"{DECLINE}\""))])
        .await;
    assert!(replies(&system, ADA).await.is_empty());
    assert_eq!(texts_after(&mut system, 1_000).await, [""; 0]);
}

#[tokio::test]
async fn zero_that_crosses_an_alert_means_the_earlier_one() {
    let mut system = business().await;
    announce(&mut system, BOB, SPAM).await;
    system.customer_text(ADA, "I smell gas").await;
    system.run_after(0).await;
    system.run_after(3).await;

    let question = format!(r#"Bob wrote "{SPAM}". To confirm that it can wait, text "Bob not urgent""#);
    expect(&mut system, &[("0", &question), ("Bob not urgent", "Bob is marked not urgent")]).await;
    assert!(chat(&system, ADA).await.urgent_since.is_some());
}

#[tokio::test]
async fn sales_pitch_that_keeps_saying_urgent_may_be_spam_by_text() {
    let mut system = business().await;
    announce(&mut system, ADA, SPAM).await;
    expect(&mut system, &[("Ada not urgent", r#"To block them, text "Ada spam""#)]).await;

    announce(&mut system, ADA, SPAM).await;
    expect(&mut system, &[("Ada spam", "blocked the chat with Ada, except for safety hazards. To undo:")])
        .await;
    assert!(chat(&system, ADA).await.is_blocked);

    system.customer_text(ADA, SPAM).await;
    assert_eq!(texts_after(&mut system, 600).await, [""; 0]);
}

/// Mia's refusal has reached Ada, and stopped the alerts.
async fn mia_has_refused() -> System {
    let mut system = business().await;
    system.settings.routing.urgent.call_after_min = None;
    save_settings(&system.store, &system.clock, &system.settings).await;

    // The text about her shift is no longer on her mind.
    system.run_after(1_000).await;
    announce(&mut system, ADA, BURST_PIPE).await;
    expect(
        &mut system,
        &[("Can't take this one, someone else?", "sent to Ada. It's yours now. Can't go? Text PASS")],
    )
    .await;
    system
}

#[tokio::test]
async fn pass_alerts_everyone_else_at_once_and_they_can_just_reply() {
    let mut system = mia_has_refused().await;

    system.text(MIA, "PASS").await;
    let mut texts = texts_after(&mut system, 1).await;
    texts.sort();
    let alert = format!(
        "Deskbell: URGENT chat (Mia can't take it) from Ada: {BURST_PIPE} - Text 1 to claim, 0 if not urgent."
    );
    let receipt = "Mia < Deskbell: Your reply: alerting everyone else about Ada".to_owned();
    assert_eq!(texts, [format!("Leo < {alert}"), receipt], "Sam is off duty");

    system.run_after(20).await;
    system.text(LEO, "On my way").await;
    assert_eq!(replies(&system, ADA).await[1..], ["On my way"]);
}

#[tokio::test]
async fn passers_own_reply_does_not_stop_the_alerts() {
    let mut system = mia_has_refused().await;
    expect(&mut system, &[("PASS", "alerting"), ("Ada someone else will call you", "It's still unclaimed")])
        .await;

    assert!(texts_after(&mut system, 180).await.iter().any(|text| text.contains("URGENT, waiting")));
    expect(&mut system, &[("1", "you claimed"), ("Ada I can come after all", "")]).await;
    assert_eq!(chat(&system, ADA).await.waiting_since, None);
}

#[tokio::test]
async fn passers_reply_leaves_the_chat_with_the_teammate_who_took_it() {
    for leos_text in ["1", "Ada on my way"] {
        let mut system = mia_has_refused().await;
        expect(&mut system, &[("PASS", "alerting")]).await;
        respond_to(&mut system, LEO, leos_text).await;
        announce(&mut system, ADA, "How long?").await;

        let receipt = respond_to(&mut system, MIA, "Ada someone will call you shortly").await;
        assert!(receipt.contains("Your teammate still has it"), "{receipt}");

        system.customer_text(ADA, "We are at 15 Lake Dr").await;
        let texts = texts_after(&mut system, 15).await;
        assert!(texts.iter().any(|text| text.starts_with("Leo <") && text.contains("Lake Dr")), "{texts:#?}");
    }
}

#[tokio::test]
async fn passer_can_reply_to_what_the_customer_needs_later() {
    let mut system = mia_has_refused().await;
    expect(&mut system, &[("PASS", "alerting")]).await;
    respond_to(&mut system, LEO, "Ada on my way").await;
    system.run_after(3 * 3_600).await;

    announce(&mut system, ADA, "Now I smell gas").await;
    expect(&mut system, &[("Ada get out, on my way", "")]).await;
    assert_eq!(chat(&system, ADA).await.waiting_since, None);
}

#[tokio::test]
async fn question_about_a_refusal_offers_pass_and_ends_with_it() {
    let mut system = business().await;
    announce(&mut system, BOB, "My sink drips").await;
    announce(&mut system, ADA, BURST_PIPE).await;

    expect(&mut system, &[("Can't take this one", "or No. Can't go? Text PASS")]).await;
    expect(&mut system, &[("PASS", r#"about Ada. Not sent: "Can't take this one""#)]).await;
}

#[tokio::test]
async fn pass_is_not_offered_to_someone_who_got_no_alert() {
    let mut system = business().await;
    announce(&mut system, ADA, BURST_PIPE).await;

    let question = respond_to(&mut system, LEO, "Ada: on my way").await;
    assert!(question.contains("who gets") && !question.contains("PASS"), "{question}");
    assert!(respond_to(&mut system, LEO, "PASS").await.contains("nothing changed"));
}

#[tokio::test]
async fn first_repeat_after_a_pass_rings_everyone_else() {
    let mut system = mia_has_refused().await;
    system.settings.routing.urgent.call_after_min = Some(3);
    save_settings(&system.store, &system.clock, &system.settings).await;
    expect(&mut system, &[("PASS", "alerting")]).await;

    let first_repeat = system.run_after(180).await;
    assert!(first_repeat.iter().all(|sent| sent.to != MIA), "Mia is on call, but she has passed");
    assert!(first_repeat.iter().any(|sent| sent.to == LEO && sent.channel == CALL), "Leo's phone rings");

    let second_repeat = texts_after(&mut system, 420).await;
    assert!(second_repeat.iter().any(|text| text.starts_with("Mia <")), "she learns that no one took it");
}

#[tokio::test]
async fn pass_outlasts_a_new_hazard() {
    let mut system = mia_has_refused().await;
    expect(&mut system, &[("PASS", "alerting")]).await;

    announce(&mut system, ADA, "Now I smell gas too").await;
    expect(&mut system, &[("Ada get outside, someone will call you", "It's still unclaimed")]).await;
}

#[tokio::test]
async fn customers_messages_after_a_pass_reach_everyone_else() {
    for message in ["Now I smell gas too", "Is anyone coming?"] {
        let mut system = mia_has_refused().await;
        expect(&mut system, &[("PASS", "alerting")]).await;

        system.customer_text(ADA, message).await;
        let texts = texts_after(&mut system, 15).await;
        let to_leo = texts.iter().filter(|text| text.starts_with("Leo <") && text.contains(message));
        assert_eq!(to_leo.count(), 1, "{texts:#?}");
    }
}

#[tokio::test]
async fn neither_of_two_passers_stops_the_alerts_by_apologizing() {
    let mut system = mia_has_refused().await;
    for text in ["PASS", "Ada sorry, I can't come"] {
        for phone in [MIA, LEO] {
            respond_to(&mut system, phone, text).await;
        }
    }

    let chat = chat(&system, ADA).await;
    assert!(chat.assignee().is_none() && chat.waiting_since.is_some());
    assert_eq!(replies(&system, ADA).await.len(), 3);
}

#[tokio::test]
async fn second_pass_alerts_everyone_else_again() {
    let mut system = mia_has_refused().await;
    expect(&mut system, &[("PASS", "alerting")]).await;
    respond_to(&mut system, LEO, "1").await;
    expect(&mut system, &[("PASS", "Leo claimed the chat with Ada")]).await;

    system.text(LEO, "PASS").await;
    assert_eq!(
        texts_after(&mut system, 1).await,
        [
            "Mia < Deskbell: URGENT chat (Leo can't take it) from Ada: A pipe has burst - Text 1 to claim, 0 if not urgent.",
            "Leo < Deskbell: Your reply: alerting everyone else about Ada",
        ]
    );
    assert!(texts_after(&mut system, 180).await.iter().any(|text| text.contains("URGENT")));
}

#[tokio::test]
async fn pass_changes_nothing_if_no_one_else_can_be_alerted() {
    let mut system = mia_has_refused().await;
    for teammate in [system.staff[0], system.staff[2]] {
        system.store.remove_recipient(teammate, &system.entry()).await.unwrap();
    }

    expect(&mut system, &[("PASS", "there's no one else to alert about Ada")]).await;
    let chat = chat(&system, ADA).await;
    assert!(chat.assignee().is_some() && chat.waiting_since.is_none());
}

#[tokio::test]
async fn repeat_does_not_take_a_text_for_an_earlier_customer() {
    let mut system = business().await;
    system.settings.routing.urgent.call_after_min = None;
    save_settings(&system.store, &system.clock, &system.settings).await;
    announce(&mut system, ADA, BURST_PIPE).await;
    for seconds in [160, 420, 20] {
        system.run_after(seconds).await;
    }

    let question = respond_to(&mut system, LEO, "Running 20 minutes late").await;
    assert!(question.starts_with("who gets"), "{question}");
    assert!(chat(&system, ADA).await.waiting_since.is_some());
}

#[tokio::test]
async fn customers_name_cannot_make_their_label_unusable() {
    for name in ["Kim, Bob", "Al? Text Bob", "No", "STOP", "Kim”, Bob “"] {
        let mut system = business().await;
        announce(&mut system, ADA, "Hi”), Bob (“").await;
        rename(&system, ADA, name).await;

        let question = respond_to(&mut system, MIA, "I'm driving").await;
        let (_, choices) = question.split_once("? Text ").unwrap();
        let (label, _) = choices.split_once(" (").unwrap();
        system.text(MIA, label).await;
        assert_eq!(replies(&system, ADA).await, ["I'm driving"], "{question}");
    }
}
