//! Texts that form a conversation reach Twilio in order, even if the first one has to be retried.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, e2e_tests, eventually};
use deskbell_twilio_sim::{FaultKind, FaultSpec};
use serde_json::json;

use crate::offline_replies::enable_offline_replies;
use crate::staff_texts::{deliver_sms, sms};

const BORIS: &str = "+14155550101";

e2e_tests! {
    replies_reach_a_customer_in_order,
    questions_reach_the_owner_in_order,
    safety_advice_does_not_wait,
    opt_out_is_confirmed_while_another_text_is_due,
}

/// Long enough for the next text to pass, if it didn't wait.
fn delay_next_text(deskbell: &Deployment, to: &str) {
    deskbell.twilio.inject_fault(FaultSpec {
        to: Some(to.to_owned()),
        times: Some(1),
        retry_after: Some("3".to_owned()),
        ..FaultSpec::new(FaultKind::RateLimited)
    });
}

async fn replies_reach_a_customer_in_order(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    chat.set_phone(BORIS).await;

    delay_next_text(deskbell, BORIS);
    admin.reply_now(chat.id, "Tuesday").await;
    admin.reply_now(chat.id, "Sorry, Wednesday").await;

    let texts = deskbell.wait_for_texts(BORIS, 2).await;
    assert!(texts[0].body.contains("Tuesday") && texts[1].body.contains("Wednesday"), "{texts:?}");
}

async fn questions_reach_the_owner_in_order(deskbell: &mut Deployment) {
    for name in ["Ada", "Ben"] {
        deskbell.website.start_chat(FirstMessage::new("Hello").with_name(name)).await;
    }
    deskbell.wait_for_texts(OWNER, 2).await;

    delay_next_text(deskbell, OWNER);
    deliver_sms(deskbell, sms(OWNER, "On my way")).await;
    deliver_sms(deskbell, sms(OWNER, "No")).await;

    let texts = deskbell.wait_for_texts(OWNER, 4).await;
    assert!(texts[2].body.contains("who gets") && texts[3].body.contains("discarded"), "{texts:?}");
}

/// Returns once the receipt for Boris's first text has been refused, and is waiting for its retry.
async fn delay_receipt(deskbell: &Deployment) {
    enable_offline_replies(deskbell, json!(["text"])).await;
    delay_next_text(deskbell, BORIS);
    deliver_sms(deskbell, sms(BORIS, "I need a quote")).await;

    let retries = "deliveries WHERE kind = 'customer_receipt' AND state = 'ready' AND attempts = 1";
    eventually("the receipt is refused", SOON, async || {
        (deskbell.database().count(retries).await == 1).then_some(())
    })
    .await;
}

async fn safety_advice_does_not_wait(deskbell: &mut Deployment) {
    delay_receipt(deskbell).await;

    deliver_sms(deskbell, sms(BORIS, "I smell gas in the kitchen")).await;

    let first = deskbell.first_text(BORIS).await.body;
    assert!(first.contains("911"), "{first}");
}

async fn opt_out_is_confirmed_while_another_text_is_due(deskbell: &mut Deployment) {
    delay_receipt(deskbell).await;

    deliver_sms(deskbell, sms(BORIS, "Don't text this number again")).await;

    let first = deskbell.first_text(BORIS).await.body;
    assert!(first.contains("We won't text you again"), "{first}");
}
