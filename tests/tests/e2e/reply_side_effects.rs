//! Interactions between replies, notifications, and the widget.

use deskbell_e2e::{Chat, Deployment, FirstMessage, OWNER, SOON, Setup, e2e_tests, eventually};
use serde_json::json;

use crate::offline_replies::{enable_offline_replies, link_token, wait_for_reply_state};
use crate::staff_texts::sms;
use crate::websocket_floods::open_socket;

const TOM: &str = "+14155550101";

e2e_tests! {
    only_phone_owner_sees_replies_to_texts with Setup::standard().with_email(),
    safety_advice_appears_without_notifications with Setup::standard().without("TWILIO_ACCOUNT_SID").without("TWILIO_AUTH_TOKEN"),
    calling_off_a_hazard_unpins_the_advice,
    claim_by_text_updates_widget_and_assigns_linked_user,
    owner_is_warned_of_shortened_reply_and_daily_cap,
    busy_owner_still_gets_receipts,
}

async fn send_sms(deskbell: &Deployment, from: &str, body: &str) {
    deskbell.twilio.receive(sms(from, body)).await.expect("simulator accepts the text");
}

pub async fn wait_for_text(deskbell: &Deployment, to: &str, needle: &str) -> String {
    eventually(needle, SOON, async || {
        deskbell.texts_to(to).into_iter().find(|text| text.body.contains(needle))
    })
    .await
    .body
}

async fn shows(chat: &Chat, needle: &str) -> bool {
    json!(chat.messages().await).to_string().contains(needle)
}

async fn only_phone_owner_sees_replies_to_texts(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text", "mail"])).await;
    // Otherwise the final check would wait for the delayed "not delivered" notification.
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let eve = deskbell.website.start_chat(FirstMessage::new("Hello").with_email("eve@example.com")).await;
    eve.set_phone("(415) 555-0101").await;
    send_sms(deskbell, TOM, "My code is 4471").await;
    eventually("the text is added to the chat", SOON, async || eve.read().await.into_iter().nth(1)).await;
    eve.send("Are you there?").await;
    assert_eq!(eve.set_contact(&json!({})).await["email"], json!(null));
    admin.reply_now(eve.id, "OK Tom, code 4471").await;
    let link = wait_for_text(deskbell, TOM, "code 4471").await;
    assert!(!shows(&eve, "code 4471").await);
    assert_eq!(wait_for_reply_state(&admin, eve.id, "delivered").await["next"]["text_only"], true);

    let tom = deskbell.website.open_link(link_token(&link)).await.expect("link opens");
    assert!(shows(&tom, "code 4471").await);
    let widgets = [(open_socket(deskbell, &eve).await, ""), (open_socket(deskbell, &tom).await, "At 9 Elm")];
    send_sms(deskbell, TOM, "Cancel").await;
    eventually("the text is added to the chat", SOON, async || eve.read().await.into_iter().nth(4)).await;
    admin.reply_now(eve.id, "At 9 Elm").await;
    for (mut widget, body) in widgets {
        while widget.frame_of_type("message").await["seq"] != 5 {}
        assert_eq!(widget.frame_of_type("message").await["body"], body);
    }
    assert_eq!(wait_for_reply_state(&admin, eve.id, "not_reached").await["next"]["reason"], "silenced");
    assert!(deskbell.smtp.emails().is_empty());

    let path = format!("/api/v1/conversations/{}", eve.id);
    let other = "+14155550102";
    let contact = json!({ "phone": other });
    admin.send(reqwest::Method::PUT, &format!("{path}/contact"), Some(&contact)).await.assert_success();
    admin.post(&format!("{path}/consent"), &json!({})).await;
    admin.reply_now(eve.id, "Hello Eve").await;
    let link = wait_for_text(deskbell, other, "Hello Eve").await;
    let verified = deskbell.website.open_link(link_token(&link)).await.expect("link opens");
    assert!(
        !link.contains("9 Elm") && !shows(&verified, "code 4471").await && shows(&eve, "Hello Eve").await
    );
}

async fn safety_advice_appears_without_notifications(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let chat = deskbell.website.start_chat(FirstMessage::new("A pipe has burst")).await;
    admin.post(&format!("/api/v1/conversations/{}/claim", chat.id), &json!({})).await;
    let mut widget = open_socket(deskbell, &chat).await;
    chat.send("Now I smell gas").await;
    while widget.frame_of_type("status").await["safety_seq"].is_null() {}
    eventually("the advice appears", SOON, async || shows(&chat, "Call 911").await.then_some(())).await;
    assert_eq!(admin.get("/api/v1/health").await["staff_reach"]["obstacle"], "texts_not_set_up");
    assert_eq!(
        deskbell.website.get("/api/v1/widget").await.expect("chat-api responds").json()["can_notify"],
        false
    );
    let preview = admin.post("/api/v1/routing/preview", &json!({ "message": "Hello" })).await;
    assert_eq!(preview["steps"][0]["told"][0]["warning"], "Texting isn't set up.");
}

async fn calling_off_a_hazard_unpins_the_advice(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("I smell gas")).await;
    let mut widget = open_socket(deskbell, &chat).await;
    while widget.frame_of_type("status").await["safety_seq"].is_null() {}

    chat.send("It can wait").await;
    let mut status = widget.frame_of_type("status").await;
    while status["alerted"] == true {
        status = widget.frame_of_type("status").await;
    }
    assert!(status["safety_seq"].is_null(), "{status}");

    chat.send("I smell gas again").await;
    while widget.frame_of_type("status").await["safety_seq"].is_null() {}
}

async fn claim_by_text_updates_widget_and_assigns_linked_user(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("A pipe has burst")).await;
    let mut widget = open_socket(deskbell, &chat).await;
    deskbell.first_text(OWNER).await;
    send_sms(deskbell, OWNER, "1").await;
    let is_handled = |status: serde_json::Value| status["claimed"] == true && status["can_notify"] == true;
    while !is_handled(widget.frame_of_type("status").await) {}
    let claimed = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await;
    assert_eq!(claimed["assignee"]["id"], admin.get("/api/v1/me").await["id"]);

    // An ordinary receipt may use only half of this.
    admin.change_settings(|settings| settings["customer_texts"]["daily_cap_segments"] = 3.into()).await;
    send_sms(deskbell, TOM, "The dryer is on fire").await;
    wait_for_text(deskbell, TOM, "Call 911").await;
}

async fn owner_is_warned_of_shortened_reply_and_daily_cap(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["customer_texts"]["daily_cap_segments"] = 5.into()).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("How much?").with_name("Tom")).await;
    chat.set_phone(TOM).await;
    deskbell.first_text(OWNER).await;
    send_sms(deskbell, OWNER, &format!("Tom: {}", "word ".repeat(90))).await;
    wait_for_text(deskbell, OWNER, "shortened to 400 characters").await;
    admin.post(&format!("/api/v1/conversations/{}/send-now", chat.id), &json!({})).await;
    wait_for_text(deskbell, OWNER, "80% used for texts to customers").await;
    assert_eq!(wait_for_reply_state(&admin, chat.id, "delivered").await["shortened"], true);
}

async fn busy_owner_still_gets_receipts(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("How much?").with_name("Tom")).await;
    let mut widget = open_socket(deskbell, &chat).await;
    deskbell.first_text(OWNER).await;
    for item in 1..=21 {
        send_sms(deskbell, OWNER, &format!("Tom: item {item}")).await;
    }
    while widget.frame_of_type("message").await["seq"] != 22 {}

    // The response to this is the same whether or not Tom's chat has been flagged as undelivered by now.
    send_sms(deskbell, OWNER, "PASS").await;
    wait_for_text(deskbell, OWNER, "only for urgent chats").await;
}
