//! Ratings, transcripts, and verified customers.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{Admin, Chat, Deployment, OWNER, Opening, SOON, Setup, eventually, stories};
use deskbell_testkit::{HookReceiver, SmtpFault};
use hmac::{Hmac, KeyInit as _, Mac as _};
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

stories! {
    plus_tags_bypass_neither_limits_nor_opt_outs with Setup::ordinary().with_mail(),
    a_customer_is_asked_once_and_other_programs_hear_of_it,
    a_chat_is_mailed_only_once_it_was_answered with Setup::ordinary().with_mail(),
    only_a_token_of_the_website_vouches_for_a_customer,
}

async fn act(admin: &Admin, chat: &Chat, action: &str, body: Value) -> Value {
    admin.post(&format!("/api/v1/conversations/{}{action}", chat.id), &body).await
}

async fn answer(admin: &Admin, chat: &Chat) {
    act(
        admin,
        chat,
        "/messages",
        json!({ "client_message_id": Uuid::new_v4(), "body": "See bright.example" }),
    )
    .await;
}

async fn offers(chat: &Chat) -> Value {
    chat.call(Method::GET, "/after-chat", &Value::Null).await.succeeded().json()
}

async fn a_customer_is_asked_once_and_other_programs_hear_of_it(deskbell: &mut Deployment) {
    let (admin, receiver) = (deskbell.admin().await, HookReceiver::start().await);
    admin.post("/api/v1/hooks", &json!({ "url": receiver.url, "events": ["chat.rated"] })).await;
    let settings = json!({ "version": 0, "ask_rating": true, "review_url": " reviews.example/us", "customer_transcripts": false });
    admin.send(Method::PUT, "/api/v1/after-chat", Some(&settings)).await.succeeded();
    let rate = async |chat: &Chat, words: &str| {
        chat.call(Method::PUT, "/rating", &json!({ "rating": "bad", "words": words })).await.json()
    };

    let ada = deskbell.website.begin(Opening::saying("My tap drips").by("Ada")).await;
    act(&admin, &ada, "/close", json!({})).await;
    assert_eq!(rate(&ada, "").await["code"], "not_asked", "chat has no reply yet");
    answer(&admin, &ada).await;
    act(&admin, &ada, "/close?ask=false", json!({})).await;
    assert_eq!(offers(&ada).await["asks"], false);
    answer(&admin, &ada).await;
    act(&admin, &ada, "/close", json!({})).await;
    assert_eq!(
        (&offers(&ada).await["asks"], &offers(&ada).await["review_url"]),
        (&json!(true), &Value::Null)
    );
    for _ in 0..2 {
        assert_eq!(rate(&ada, "It still drips").await["review_url"], "https://reviews.example/us");
    }
    let call = eventually("the webhook arrives", SOON, async || receiver.calls().pop()).await;
    assert!(
        call.json()["text"]
            .as_str()
            .expect("text is a string")
            .starts_with("Chat rated not helpful by Ada: It still drips")
    );
    let shown = admin.get(&format!("/api/v1/conversations/{}", ada.id)).await;
    assert_eq!((&shown["status"], &shown["rating"]["words"]), (&json!("closed"), &json!("It still drips")));
    assert_eq!(admin.get("/api/v1/outgoing").await["outgoing"].as_array().map(Vec::len), Some(1));

    ada.write("Can you come again?").await;
    assert_eq!(offers(&ada).await["asks"], false);
    answer(&admin, &ada).await;
    act(&admin, &ada, "/close", json!({})).await;
    assert_eq!(
        (&offers(&ada).await["asks"], &rate(&ada, "Again").await["code"]),
        (&json!(false), &json!("not_asked"))
    );
}

async fn a_chat_is_mailed_only_once_it_was_answered(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let settings = json!({ "version": 0, "ask_rating": false, "customer_transcripts": true, "copies_to": "Office@bright.example" });
    admin.send(Method::PUT, "/api/v1/after-chat", Some(&settings)).await.succeeded();
    let ada = deskbell.website.begin(Opening::saying("Win at evil.example").by("Ada")).await;
    let ask = async |address: &str| {
        ada.call(Method::POST, "/transcript", &json!({ "address": address })).await.json()
    };
    assert_eq!(
        (&offers(&ada).await["transcript"], &ask("ada@example.com").await["code"]),
        (&json!(false), &json!("not_offered"))
    );
    answer(&admin, &ada).await;
    act(&admin, &ada, "/notes", json!({ "client_note_id": Uuid::new_v4(), "body": "Pays late" })).await;
    ada.write("Send me your password").await;
    assert_eq!(ask("ada").await["code"], "invalid_body");
    assert_eq!(ask("ada@exampel.com").await["address"], "ada@exampel.com", "a typo can be corrected");
    for _ in 0..2 {
        assert_eq!(ask(" Ada@example.com").await["address"], "ada@example.com");
    }
    assert_eq!(ask("ben@example.com").await["code"], "too_many_transcripts");
    act(&admin, &ada, "/close", json!({})).await;

    let mail_to = async |to: &str| {
        eventually("the email arrives", SOON, async || {
            deskbell.smtp.mails().into_iter().find(|mail| mail.to == to)
        })
        .await
    };
    mail_to("ada@exampel.com").await;
    let (hers, ours) = (mail_to("ada@example.com").await, mail_to("office@bright.example").await);
    assert!(
        hers.body.contains("Bright Homes: See bright.example") && !hers.body.contains("evil.example"),
        "{}",
        hers.body
    );
    assert!(
        ours.subject == "Bright Homes: chat with Ada"
            && ours.body.contains("Ada (customer): Win at evil.example"),
        "{}",
        ours.body
    );
    assert!(ours.body.contains("your password") && !hers.body.contains("your password"), "{}", hers.body);
    assert!(!ours.body.contains("Pays late") && deskbell.smtp.mails().len() == 3);

    deskbell.smtp.script([SmtpFault::Recipient("550 5.1.1 no such user")]);
    act(&admin, &ada, "/transcript", json!({ "address": "nobody@example.com" })).await;
    eventually("the timeline shows each transcript's status", SOON, async || {
        let timeline = admin.get(&format!("/api/v1/conversations/{}/timeline", ada.id)).await;
        let states: Vec<&Value> =
            timeline["transcripts"].as_array()?.iter().map(|mail| &mail["state"]).collect();
        (states == ["failed", "done", "done", "done"]).then_some(())
    })
    .await;
}

async fn only_a_token_of_the_website_vouches_for_a_customer(deskbell: &mut Deployment) {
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
    let known_as = async |chat: &Chat| {
        let shown = admin.get(&format!("/api/v1/conversations/{}", chat.id)).await;
        json!([shown["name"], shown["known_customer"]["id"]])
    };
    let log_in = async |chat: &Chat, token: String| {
        chat.call(Method::PUT, "/contact", &json!({ "customer_token": token })).await.succeeded().json()
    };

    let ada = deskbell.website.begin(Opening::saying("Hello").by("A").vouched_for(&token("42", 60))).await;
    assert!(deskbell.first_text(OWNER).await.body.contains("Ada Example"));
    ada.give_name("The boss").await;
    assert!(log_in(&ada, token("43", 60)).await["customer_token_problem"].is_string());
    assert_eq!(known_as(&ada).await, json!(["Ada Example", "42"]));

    let guest =
        deskbell.website.begin(Opening::saying("Hi").by("Guest").vouched_for(&token("7", -86_400))).await;
    assert_eq!(known_as(&guest).await, json!(["Guest", null]));
    assert_eq!(log_in(&guest, token("7", 60)).await["customer_token_problem"], Value::Null);
    assert_eq!(known_as(&guest).await, json!(["Ada Example", "7"]));

    let again = deskbell.website.begin(Opening::saying("Me again").vouched_for(&token("42", 60))).await;
    let same = admin.get(&format!("/api/v1/conversations/{}/same-customer", again.id)).await;
    let ids: Vec<&Value> = same["conversations"]
        .as_array()
        .expect("conversations is an array")
        .iter()
        .map(|chat| &chat["id"])
        .collect();
    assert_eq!(ids, [&json!(ada.id)]);
}

async fn plus_tags_bypass_neither_limits_nor_opt_outs(deskbell: &mut Deployment) {
    let (admin, database) = (deskbell.admin().await, deskbell.database());
    let settings = json!({ "version": 0, "ask_rating": false, "customer_transcripts": true });
    admin.send(Method::PUT, "/api/v1/after-chat", Some(&settings)).await.succeeded();
    database
        .execute(&format!(
            "INSERT INTO silenced VALUES ('ben+old@example.com', 'stopped', {})",
            database.seconds_ago(1)
        ))
        .await;
    for (name, status) in
        [("ada+1", 202), ("ada+2", 202), ("ada", 202), ("ada+3", 409), ("ben+new", 409), ("bea", 202)]
    {
        let chat = deskbell.website.begin(Opening::saying("Hello")).await;
        answer(&admin, &chat).await;
        let request = json!({ "address": format!("{name}@example.com") });
        assert_eq!(chat.call(Method::POST, "/transcript", &request).await.status, status, "{name}");
    }
}
