//! A customer's opt-out holds however it's worded and wherever the data goes.

use deskbell_e2e::{Deployment, OWNER, Opening, SENDER, stories};
use deskbell_twilio_sim::NewInbound;
use serde_json::json;

use crate::reaching::with_terms;

const BORIS: &str = "+14155550101";

stories! {
    an_opt_out_in_plain_words_is_honored_and_staff_are_notified,
}

async fn boris_texts(deskbell: &Deployment, words: &str) {
    let text = NewInbound {
        from: BORIS.into(),
        to: Some(SENDER.into()),
        body: words.into(),
        ..NewInbound::default()
    };
    deskbell.twilio.receive(text).await.expect("the simulator accepts it");
}

async fn assert_boris_is_not_texted(deskbell: &Deployment) {
    let admin = with_terms(deskbell, json!(["text"])).await;
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    chat.give_number(BORIS).await;
    admin.answer_now(chat.id, "We can come at ten").await;
    admin.delivery_because(&chat, "silenced").await;
    assert_eq!(deskbell.phone(BORIS).len(), 0);
}

async fn an_opt_out_in_plain_words_is_honored_and_staff_are_notified(deskbell: &mut Deployment) {
    boris_texts(deskbell, "Don't text me again").await;
    let text = deskbell.first_text(OWNER).await.body;
    assert!(text.contains("(Opted out of texts) Don't text me"), "{text}");
    assert_boris_is_not_texted(deskbell).await;
}
