//! In the US, without the URLs of terms and a privacy policy, no one is asked for consent. Those who gave it anyway
//! are texted.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, e2e_tests};
use serde_json::json;

use crate::offline_replies::wait_for_reply_state;
use crate::staff_texts::{deliver_sms, sms};

const BORIS: &str = "+14155550101";

e2e_tests! {
    customer_who_texts_gets_advice_and_replies,
    only_recorded_consent_lets_a_website_number_be_texted,
    number_with_no_consent_record_is_not_texted,
}

async fn customer_who_texts_gets_advice_and_replies(deskbell: &mut Deployment) {
    deliver_sms(deskbell, sms(BORIS, "I smell gas")).await;
    assert!(deskbell.first_text(BORIS).await.body.contains("get everyone outside"));

    deskbell.first_text(OWNER).await;
    deliver_sms(deskbell, sms(OWNER, "0101: On my way")).await;
    assert!(deskbell.wait_for_texts(BORIS, 2).await[1].body.contains("On my way"));

    let widget = deskbell.website.get("/api/v1/widget").await.expect("chat-api responds").json();
    assert_eq!((&widget["answers_by"], &widget["sms_consent_required"]), (&json!([]), &json!(false)));
}

async fn only_recorded_consent_lets_a_website_number_be_texted(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let chat =
        deskbell.website.start_chat(FirstMessage::new("My faucet drips").with_phone(BORIS, false)).await;

    admin.reply_now(chat.id, "At ten").await;
    let reach = wait_for_reply_state(&admin, chat.id, "not_reached").await;
    assert_eq!(reach["next"]["reason"], "terms_missing");
    assert!(reach["why"].as_str().expect("there's a reason").contains("Settings > Replies"), "{reach}");

    admin.post(&format!("/api/v1/conversations/{}/consent", chat.id), &json!({})).await;
    admin.reply_now(chat.id, "At eleven").await;
    assert!(deskbell.first_text(BORIS).await.body.contains("At eleven"));
}

/// With the checkbox off, nothing records a refusal.
async fn number_with_no_consent_record_is_not_texted(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin
        .change_settings(|settings| {
            settings["types"] = json!(["new_chat"]);
            settings["require_text_consent"] = json!(false);
        })
        .await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My faucet drips")).await;
    let is_textable_after = async |change| chat.set_contact(&change).await["answers_to"].is_string();

    assert!(!is_textable_after(json!({ "phone": BORIS, "agrees_to_texts": true })).await);
    admin.reply_now(chat.id, "At ten").await;
    assert_eq!(wait_for_reply_state(&admin, chat.id, "not_reached").await["next"]["reason"], "terms_missing");
    assert!(deskbell.texts_to(BORIS).is_empty());

    assert!(is_textable_after(json!({ "phone": BORIS, "sms_consent": true })).await);
    assert!(
        !is_textable_after(json!({ "phone": "415 555 0102" })).await,
        "the consent was for another number"
    );
}
