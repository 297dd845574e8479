//! A chat, a texted reply, a customer's text, a call, a form, emergencies, the admin panel, a deletion, and an idle
//! minute.

use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{Admin, Chat, ChatLink, Deployment, EVENTUALLY, FirstMessage, OWNER, SENDER, client};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::{CallAction, NewInbound, NewIncomingCall};
use reqwest::Method;
use serde_json::json;

use super::seed;

const ADA: &str = "+14155550101";
const TEXTER: &str = "+14155550102";
const CALLER: &str = "+14155550103";
/// Each wait lasts about five seconds.
const IDLE_SELF_CHECKS: usize = 12;

pub async fn play(deskbell: &Deployment) {
    let admin = deskbell.admin().await;
    let add_terms = admin.change_settings(|settings| {
        settings["customer_texts"]["terms_url"] = json!("https://acme.example/terms");
        settings["customer_texts"]["privacy_url"] = json!("https://acme.example/privacy");
    });
    add_terms.await;
    let chat = chat_and_reply(deskbell).await;

    text(deskbell, TEXTER, "Do you fix disposals?").await;
    wait_for_text(deskbell, OWNER, "disposals").await;
    text(deskbell, OWNER, "0102: We do, for ninety dollars").await;
    wait_for_text(deskbell, TEXTER, "ninety").await;

    miss_call(deskbell).await;
    submit_form(deskbell, &admin).await;
    chat.send_urgent("A pipe burst").await;
    wait_for_text(deskbell, OWNER, "burst").await;
    use_admin_panel(&admin, &chat).await;

    let emergency = alert_large_team(deskbell, &admin).await;
    admin.post(&format!("/api/v1/conversations/{}/claim", emergency.id), &json!({})).await;
    let same_customer = format!("/api/v1/conversations/{}?same_customer=true", chat.id);
    admin.send(Method::DELETE, &same_customer, None).await.assert_success();

    for _ in 0..IDLE_SELF_CHECKS {
        deskbell.wait_for_self_checks(0).await;
    }
}

async fn chat_and_reply(deskbell: &Deployment) -> Chat {
    deskbell.website.get("/api/v1/widget").await.expect("chat-api responds").assert_success();
    let first = FirstMessage::new("I need a quote").with_name("Ada").with_phone(ADA, true);
    let chat = deskbell.website.start_chat(first).await;
    let link = ChatLink::find(&deskbell.first_text(OWNER).await.body);
    ChatLink::open(&link).await.expect("the link opens").read().await;
    text(deskbell, OWNER, "What do you need done?").await;
    wait_for_text(deskbell, OWNER, "who gets").await;
    text(deskbell, OWNER, "Ada").await;
    let has_reply = async || chat.read().await.iter().any(|(_, body)| body.contains("need done"));
    wait_until("the reply arrives", EVENTUALLY, has_reply).await;
    chat.send("Can you install a softener?").await;
    chat
}

async fn miss_call(deskbell: &Deployment) {
    let twilio = &deskbell.twilio;
    let call = NewIncomingCall { from: CALLER.to_owned(), to: SENDER.to_owned(), forwarded_from: None };
    let customer = twilio.place_call(call).await;
    let owner = twilio.calls().pop().expect("the owner's phone rings");
    twilio.respond_to_call(&owner.sid, CallAction::RingOut).await;
    twilio.respond_to_call(&customer.sid, CallAction::SayAndHangUp("My faucet drips".to_owned())).await;
    wait_for_text(deskbell, OWNER, "drips").await;
}

async fn submit_form(deskbell: &Deployment, admin: &Admin) {
    let form = admin.post("/api/v1/contact-forms", &json!({})).await;
    let lead =
        json!({ "submission_id": "7", "name": "Ben", "phone": "4155550104", "message": "New bathtub" });
    let request = client().post(form["url"].as_str().expect("the form has a URL")).body(lead.to_string());
    request.send().await.expect("chat-api responds");
    wait_for_text(deskbell, OWNER, "bathtub").await;
}

async fn use_admin_panel(admin: &Admin, chat: &Chat) {
    for page in [
        "health",
        "conversations",
        "conversations?needs_answer=true",
        "conversations?needs_answer=true&order=waiting",
        "conversations?urgent=true",
        "conversations?gone_quiet=true",
        "conversations/waiting-count",
        "conversations/text-preview?phone=4155550105",
        "notifications/deliveries",
        &format!("notifications/deliveries?from={}", SystemClock.now()),
    ] {
        admin.get(&format!("/api/v1/{page}")).await;
    }
    for part in ["", "/messages", "/notes", "/same-customer", "/timeline"] {
        admin.get(&format!("/api/v1/conversations/{}{part}", chat.id)).await;
    }
    admin.reply_now(chat.id, "On our way").await;
}

/// SQLite may choose another index for a longer list of IDs.
async fn alert_large_team(deskbell: &Deployment, admin: &Admin) -> Chat {
    seed::add_managers(&deskbell.database()).await;
    let mut auto_replies = admin.get("/api/v1/auto-replies").await;
    auto_replies["urgent"]["on"] = json!(true);
    admin.send(Method::PUT, "/api/v1/auto-replies", Some(&auto_replies)).await.assert_success();

    let chat = deskbell.website.start_chat(FirstMessage::new("The basement is flooding")).await;

    let has_auto_reply = async || chat.read().await.len() > 1;
    wait_until("the customer hears that the team was notified", EVENTUALLY, has_auto_reply).await;
    chat
}

async fn text(deskbell: &Deployment, from: &str, body: &str) {
    let text = NewInbound {
        from: from.to_owned(),
        to: Some(SENDER.to_owned()),
        body: body.to_owned(),
        ..NewInbound::default()
    };
    deskbell.twilio.receive(text).await.expect("simulator accepts the text");
}

async fn wait_for_text(deskbell: &Deployment, to: &str, word: &str) {
    let has_arrived = async || deskbell.texts_to(to).iter().any(|text| text.body.contains(word));
    wait_until(&format!("a text mentions {word:?}"), EVENTUALLY, has_arrived).await;
}
