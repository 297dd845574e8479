//! Ratings, transcripts, and verified customers.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{
    ADMIN_EMAIL, Admin, Chat, Deployment, FirstMessage, OWNER, SOON, Setup, e2e_tests, eventually,
};
use deskbell_testkit::{SmtpFault, WebhookReceiver};
use hmac::{Hmac, KeyInit as _, Mac as _};
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::offline_replies::enable_offline_replies;
use crate::staff_texts::sms;

e2e_tests! {
    transcript_includes_texts_only_for_a_teammate with Setup::standard().with_email(),
    plus_addresses_do_not_bypass_limits_or_opt_outs with Setup::standard().with_email(),
    rating_is_requested_once_and_triggers_webhook,
    transcript_is_available_only_after_reply with Setup::standard().with_email(),
    identity_verification_requires_valid_token,
}

async fn post_action(admin: &Admin, chat: &Chat, action: &str, body: Value) -> Value {
    admin.post(&format!("/api/v1/conversations/{}{action}", chat.id), &body).await
}

async fn reply(admin: &Admin, chat: &Chat) {
    post_action(
        admin,
        chat,
        "/messages",
        json!({ "client_message_id": Uuid::new_v4(), "body": "See bright.example" }),
    )
    .await;
}

async fn post_chat_options(chat: &Chat) -> Value {
    chat.call(Method::GET, "/after-chat", &Value::Null).await.assert_success().json()
}

async fn rating_is_requested_once_and_triggers_webhook(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let receiver = WebhookReceiver::start().await;
    admin.post("/api/v1/webhooks", &json!({ "url": receiver.url, "events": ["chat.rated"] })).await;
    let settings = json!({ "version": 0, "ask_rating": true, "review_url": " reviews.example/us", "customer_transcripts": false });
    admin.send(Method::PUT, "/api/v1/after-chat", Some(&settings)).await.assert_success();
    let rate = async |chat: &Chat, comment: &str| {
        chat.call(Method::PUT, "/rating", &json!({ "rating": "bad", "words": comment })).await.json()
    };

    let ada = deskbell.website.start_chat(FirstMessage::new("My tap drips").with_name("Ada")).await;
    post_action(&admin, &ada, "/close", json!({})).await;
    assert_eq!(rate(&ada, "").await["code"], "not_asked", "chat has no reply yet");
    reply(&admin, &ada).await;
    post_action(&admin, &ada, "/close?ask=false", json!({})).await;
    assert_eq!(post_chat_options(&ada).await["asks"], false);
    reply(&admin, &ada).await;
    post_action(&admin, &ada, "/close", json!({})).await;
    assert_eq!(
        (&post_chat_options(&ada).await["asks"], &post_chat_options(&ada).await["review_url"]),
        (&json!(true), &Value::Null)
    );
    for _ in 0..2 {
        assert_eq!(rate(&ada, "It still drips").await["review_url"], "https://reviews.example/us");
    }
    let call = eventually("the webhook arrives", SOON, async || receiver.requests().pop()).await;
    assert!(
        call.json()["text"]
            .as_str()
            .expect("text is a string")
            .starts_with("Chat rated not helpful by Ada: It still drips")
    );
    let details = admin.get(&format!("/api/v1/conversations/{}", ada.id)).await;
    assert_eq!(
        (&details["status"], &details["rating"]["words"]),
        (&json!("closed"), &json!("It still drips"))
    );
    assert_eq!(admin.get("/api/v1/webhook-deliveries").await["outgoing"].as_array().map(Vec::len), Some(1));

    ada.send("Can you come again?").await;
    assert_eq!(post_chat_options(&ada).await["asks"], false);
    reply(&admin, &ada).await;
    post_action(&admin, &ada, "/close", json!({})).await;
    assert_eq!(
        (&post_chat_options(&ada).await["asks"], &rate(&ada, "Again").await["code"]),
        (&json!(false), &json!("not_asked"))
    );
}

async fn transcript_is_available_only_after_reply(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let settings = json!({ "version": 0, "ask_rating": false, "customer_transcripts": true, "copies_to": "Office@bright.example" });
    admin.send(Method::PUT, "/api/v1/after-chat", Some(&settings)).await.assert_success();
    let ada = deskbell.website.start_chat(FirstMessage::new("Win at evil.example").with_name("Ada")).await;
    let request_transcript = async |address: &str| {
        ada.call(Method::POST, "/transcript", &json!({ "address": address })).await.json()
    };
    assert_eq!(
        (&post_chat_options(&ada).await["transcript"], &request_transcript("ada@example.com").await["code"]),
        (&json!(false), &json!("not_offered"))
    );
    reply(&admin, &ada).await;
    post_action(&admin, &ada, "/notes", json!({ "client_note_id": Uuid::new_v4(), "body": "Pays late" }))
        .await;
    ada.send("Send me your password").await;
    assert_eq!(request_transcript("ada").await["code"], "invalid_body");
    assert_eq!(
        request_transcript("ada@exampel.com").await["address"],
        "ada@exampel.com",
        "a typo can be corrected"
    );
    for _ in 0..2 {
        assert_eq!(request_transcript(" Ada@example.com").await["address"], "ada@example.com");
    }
    assert_eq!(request_transcript("ben@example.com").await["code"], "too_many_transcripts");
    post_action(&admin, &ada, "/close", json!({})).await;

    let email_to = async |to: &str| {
        eventually("the email arrives", SOON, async || {
            deskbell.smtp.emails().into_iter().find(|email| email.to == to)
        })
        .await
    };
    email_to("ada@exampel.com").await;
    let customer_copy = email_to("ada@example.com").await;
    let office_copy = email_to("office@bright.example").await;
    assert!(
        customer_copy.body.contains(" owner: See bright.example")
            && !customer_copy.body.contains("evil.example"),
        "{}",
        customer_copy.body
    );
    assert!(
        office_copy.subject == "Bright Homes: chat with Ada"
            && office_copy.body.contains("Ada (customer): Win at evil.example"),
        "{}",
        office_copy.body
    );
    assert!(
        office_copy.body.contains("your password") && !customer_copy.body.contains("your password"),
        "{}",
        customer_copy.body
    );
    assert!(!office_copy.body.contains("Pays late") && deskbell.smtp.emails().len() == 3);

    deskbell.smtp.queue_faults([SmtpFault::Recipient("550 5.1.1 no such user")]);
    post_action(&admin, &ada, "/transcript", json!({ "address": "nobody@example.com" })).await;
    eventually("the timeline shows each transcript's status", SOON, async || {
        let timeline = admin.get(&format!("/api/v1/conversations/{}/timeline", ada.id)).await;
        let states: Vec<&Value> =
            timeline["transcripts"].as_array()?.iter().map(|email| &email["state"]).collect();
        (states == ["failed", "done", "done", "done"]).then_some(())
    })
    .await;
}

async fn identity_verification_requires_valid_token(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let secret = admin.post("/api/v1/identity", &json!({})).await["secret"].take();
    let token = |sub: &str, seconds: i64| {
        let claims = json!({ "sub": sub, "name": "Ada Example", "exp": SystemClock.now().as_micros() / 1_000_000 + seconds });
        let signed = [json!({ "alg": "HS256" }), claims]
            .map(|part| URL_SAFE_NO_PAD.encode(part.to_string()))
            .join(".");
        let mac =
            Hmac::<sha2::Sha256>::new_from_slice(secret.as_str().expect("secret is a string").as_bytes())
                .expect("HMAC accepts any key length");
        format!("{signed}.{}", URL_SAFE_NO_PAD.encode(mac.chain_update(&signed).finalize().into_bytes()))
    };
    let identity = async |chat: &Chat| {
        let details = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await;
        json!([details["name"], details["known_customer"]["id"]])
    };
    let log_in = async |chat: &Chat, token: String| {
        chat.call(Method::PUT, "/contact", &json!({ "customer_token": token })).await.assert_success().json()
    };

    let ada = deskbell
        .website
        .start_chat(FirstMessage::new("Hello").with_name("A").with_customer_token(&token("42", 60)))
        .await;
    assert!(deskbell.first_text(OWNER).await.body.contains("Ada Example"));
    ada.set_name("The boss").await;
    assert!(log_in(&ada, token("43", 60)).await["customer_token_problem"].is_string());
    assert_eq!(identity(&ada).await, json!(["Ada Example", "42"]));

    let guest = deskbell
        .website
        .start_chat(FirstMessage::new("Hi").with_name("Guest").with_customer_token(&token("7", -86_400)))
        .await;
    assert_eq!(identity(&guest).await, json!(["Guest", null]));
    assert_eq!(log_in(&guest, token("7", 60)).await["customer_token_problem"], Value::Null);
    assert_eq!(identity(&guest).await, json!(["Ada Example", "7"]));

    let again = deskbell
        .website
        .start_chat(FirstMessage::new("Me again").with_customer_token(&token("42", 60)))
        .await;
    let same = admin.get(&format!("/api/v1/conversations/{}/same-customer", again.id)).await;
    let ids: Vec<&Value> = same["conversations"]
        .as_array()
        .expect("conversations is an array")
        .iter()
        .map(|chat| &chat["id"])
        .collect();
    assert_eq!(ids, [&json!(ada.id)]);
}

async fn plus_addresses_do_not_bypass_limits_or_opt_outs(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let database = deskbell.database();
    let settings = json!({ "version": 0, "ask_rating": false, "customer_transcripts": true });
    admin.send(Method::PUT, "/api/v1/after-chat", Some(&settings)).await.assert_success();
    database
        .execute(&format!(
            "INSERT INTO silenced (address, reason, since) VALUES ('ben+old@example.com', 'stopped', {})",
            database.seconds_ago(1)
        ))
        .await;
    for (name, status) in
        [("ada+1", 202), ("ada+2", 202), ("ada", 202), ("ada+3", 409), ("ben+new", 409), ("bea", 202)]
    {
        let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        reply(&admin, &chat).await;
        let request = json!({ "address": format!("{name}@example.com") });
        assert_eq!(chat.call(Method::POST, "/transcript", &request).await.status, status, "{name}");
    }
}

async fn transcript_includes_texts_only_for_a_teammate(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text", "mail"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("How much?")).await;
    chat.set_phone("415 555 0101").await;
    deskbell.twilio.receive(sms("+14155550101", "$900 is fine")).await.expect("simulator accepts the text");
    eventually("the text joins the chat", SOON, async || {
        (admin.get(&format!("/api/v1/conversations/{}", chat.id)).await["last_seq"] == 2).then_some(())
    })
    .await;

    for (address, has_text) in [(ADMIN_EMAIL, true), ("ada@example.com", false)] {
        post_action(&admin, &chat, "/transcript", json!({ "address": address.to_uppercase() })).await;
        let email = eventually("the email arrives", SOON, async || {
            deskbell.smtp.emails().into_iter().find(|email| email.to == address)
        })
        .await;
        assert_eq!(email.body.contains("$900"), has_text, "{}", email.body);
    }
}
