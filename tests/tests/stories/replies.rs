//! Interactions between replies, notifications, and the widget.

use deskbell_e2e::{Chat, Deployment, OWNER, Opening, SOON, Setup, eventually, stories};
use serde_json::json;

use crate::floods::open;
use crate::reaching::{reach_in, token_in, with_terms};
use crate::sms_answers::sms;

const TOM: &str = "+14155550101";

stories! {
    only_the_phones_owner_reads_replies_to_its_texts with Setup::ordinary().with_mail(),
    safety_advice_needs_no_notification with Setup::ordinary().without("TWILIO_ACCOUNT_SID").without("TWILIO_AUTH_TOKEN"),
    a_claim_by_text_shows_in_the_widget_and_counts_as_the_admins,
    the_owner_hears_of_a_shortened_reply_and_of_the_cap,
    a_busy_owner_still_gets_receipts,
}

async fn text(deskbell: &Deployment, from: &str, body: &str) {
    deskbell.twilio.receive(sms(from, body)).await.expect("simulator accepts the text");
}

async fn text_with(deskbell: &Deployment, to: &str, words: &str) -> String {
    eventually(words, SOON, async || deskbell.phone(to).into_iter().find(|text| text.body.contains(words)))
        .await
        .body
}

async fn shows(chat: &Chat, words: &str) -> bool {
    json!(chat.messages().await).to_string().contains(words)
}

async fn only_the_phones_owner_reads_replies_to_its_texts(deskbell: &mut Deployment) {
    let admin = with_terms(deskbell, json!(["text", "mail"])).await;
    // Otherwise the final check would wait for the delayed "not delivered" notification.
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let eve = deskbell.website.begin(Opening::saying("Hello").reached_at("eve@example.com")).await;
    eve.give_number("(415) 555-0101").await;
    text(deskbell, TOM, "My code is 4471").await;
    eventually("the text is added to the chat", SOON, async || eve.read().await.into_iter().nth(1)).await;
    eve.write("Are you there?").await;
    assert_eq!(eve.give(&json!({})).await["email"], json!(null));
    admin.answer_now(eve.id, "OK Tom, code 4471").await;
    let link = text_with(deskbell, TOM, "code 4471").await;
    assert!(!shows(&eve, "code 4471").await);
    assert_eq!(reach_in(&admin, eve.id, "delivered").await["next"]["text_only"], true);

    let tom = deskbell.website.open_link(token_in(&link)).await.expect("link opens");
    assert!(shows(&tom, "code 4471").await);
    let widgets = [(open(deskbell, &eve).await, ""), (open(deskbell, &tom).await, "At 9 Elm")];
    text(deskbell, TOM, "Cancel").await;
    eventually("the text is added to the chat", SOON, async || eve.read().await.into_iter().nth(4)).await;
    admin.answer_now(eve.id, "At 9 Elm").await;
    for (mut widget, body) in widgets {
        while widget.frame_of("message").await["seq"] != 5 {}
        assert_eq!(widget.frame_of("message").await["body"], body);
    }
    assert_eq!(reach_in(&admin, eve.id, "not_reached").await["next"]["reason"], "silenced");
    assert!(deskbell.smtp.mails().is_empty());

    let (path, other) = (format!("/api/v1/conversations/{}/contact", eve.id), "+14155550102");
    admin.send(reqwest::Method::PUT, &path, Some(&json!({ "phone": other }))).await.succeeded();
    admin.answer_now(eve.id, "Hello Eve").await;
    let link = text_with(deskbell, other, "Hello Eve").await;
    let verified = deskbell.website.open_link(token_in(&link)).await.expect("link opens");
    assert!(
        !link.contains("9 Elm") && !shows(&verified, "code 4471").await && shows(&eve, "Hello Eve").await
    );
}

async fn safety_advice_needs_no_notification(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let chat = deskbell.website.begin(Opening::saying("A pipe has burst")).await;
    admin.post(&format!("/api/v1/conversations/{}/claim", chat.id), &json!({})).await;
    let mut widget = open(deskbell, &chat).await;
    chat.write("Now I smell gas").await;
    while widget.frame_of("status").await["safety_seq"].is_null() {}
    eventually("the advice appears", SOON, async || shows(&chat, "Call 911").await.then_some(())).await;
    assert_eq!(admin.get("/api/v1/health").await["staff_reach"]["obstacle"], "texts_not_set_up");
    assert_eq!(
        deskbell.website.get("/api/v1/widget").await.expect("chat-api responds").json()["can_notify"],
        false
    );
    let preview = admin.post("/api/v1/routing/rehearse", &json!({ "message": "Hello" })).await;
    assert_eq!(preview["steps"][0]["told"][0]["warning"], "Texting isn't set up.");
}

async fn a_claim_by_text_shows_in_the_widget_and_counts_as_the_admins(deskbell: &mut Deployment) {
    let admin = with_terms(deskbell, json!(["text"])).await;
    let chat = deskbell.website.begin(Opening::saying("A pipe has burst")).await;
    let mut widget = open(deskbell, &chat).await;
    deskbell.first_text(OWNER).await;
    text(deskbell, OWNER, "1").await;
    let is_handled = |status: serde_json::Value| status["claimed"] == true && status["can_notify"] == true;
    while !is_handled(widget.frame_of("status").await) {}
    let claimed = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await;
    assert_eq!(claimed["assignee"]["id"], admin.get("/api/v1/me").await["id"]);

    // An ordinary receipt may use only half of this.
    admin.change_settings(|settings| settings["customer_texts"]["daily_cap_segments"] = 3.into()).await;
    text(deskbell, TOM, "The dryer is on fire").await;
    text_with(deskbell, TOM, "Call 911").await;
}

async fn the_owner_hears_of_a_shortened_reply_and_of_the_cap(deskbell: &mut Deployment) {
    let admin = with_terms(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["customer_texts"]["daily_cap_segments"] = 5.into()).await;
    let chat = deskbell.website.begin(Opening::saying("How much?").by("Tom")).await;
    chat.give_number(TOM).await;
    deskbell.first_text(OWNER).await;
    text(deskbell, OWNER, &format!("Tom: {}", "word ".repeat(90))).await;
    text_with(deskbell, OWNER, "shortened to 400 characters").await;
    admin.post(&format!("/api/v1/conversations/{}/send-now", chat.id), &json!({})).await;
    text_with(deskbell, OWNER, "80% used for texts to customers").await;
    assert_eq!(reach_in(&admin, chat.id, "delivered").await["shortened"], true);
}

async fn a_busy_owner_still_gets_receipts(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("How much?").by("Tom")).await;
    let mut widget = open(deskbell, &chat).await;
    deskbell.first_text(OWNER).await;
    for item in 1..=21 {
        text(deskbell, OWNER, &format!("Tom: item {item}")).await;
    }
    while widget.frame_of("message").await["seq"] != 22 {}
    text(deskbell, OWNER, "0").await;
    text_with(deskbell, OWNER, "nothing to discard").await;
}
