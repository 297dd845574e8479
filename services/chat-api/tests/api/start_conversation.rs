use serde_json::json;

use crate::harness::{TestApp, message, token};

async fn first_message_is_stored_and_acknowledged(app: TestApp) {
    let response = app.start(&message("  Hello, my sink is leaking \n")).await;
    assert_eq!(response.status, 201, "{response:?}");
    let body = response.json();
    assert_eq!(body["visitor_token"].as_str().unwrap().len(), 43);
    assert_eq!(body["message"]["seq"], 1);
    assert_eq!(body["message"]["author"], "visitor");
    assert_eq!(body["message"]["body"], "Hello, my sink is leaking");
    assert_eq!(body["message"]["created_at"], "2026-05-28T20:26:40Z");

    let chat = crate::harness::Chat::from_response(&response);
    assert_eq!(app.messages(&chat).await, [body["message"].clone()]);
}

async fn body_alone_starts_a_chat(app: TestApp) {
    let with_token = json!({ "body": "Hello", "visitor_token": "A".repeat(43) });
    for request in [json!({ "body": "Hello" }), json!({ "body": "Hello" }), with_token.clone(), with_token] {
        let response = app.start(&request).await;
        assert_eq!(response.status, 201, "{response:?}");
    }
    assert_eq!(app.conversation_count().await, 4);
}

async fn visitor_details_are_normalized(app: TestApp) {
    let chat = app
        .start_chat(&json!({
            "client_message_id": "0190b2f4-6a5e-7c3d-8e9f-0a1b2c3d4e5f",
            "body": "Hello",
            "name": " Maria\n Lopez ",
            "email": "maria@Example.COM",
            "phone": "(415) 555-2671",
            "page_url": "https://user:secret@example.com/plumbing?q=1#token",
            "locale": "en-us",
        }))
        .await;
    let stored = app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap();
    assert_eq!(stored.name.as_deref(), Some("Maria Lopez"));
    assert_eq!(stored.email.as_deref(), Some("maria@example.com"));
    assert_eq!(stored.phone.as_deref(), Some("(415) 555-2671"));
    assert_eq!(stored.page_url.as_deref(), Some("https://example.com/plumbing?q=1"));
    assert_eq!(stored.locale.as_deref(), Some("en-US"));
}

async fn invalid_details_do_not_reject_message(app: TestApp) {
    let long = "a".repeat(5_000);
    for (field, input, expected) in [
        ("phone", "415–5550101", Some("415–5550101")),
        ("phone", "415 555 0101, after 5", Some("415 555 0101, after 5")),
        ("phone", "\u{202d}+1 415 555 0101\u{202c}", Some("+1 415 555 0101")),
        ("phone", "٠٥٠١٢٣٤٥٦٧", Some("0501234567")),
        ("phone", "<script>", Some("<script>")),
        ("email", "maria@example.com.", Some("maria@example.com")),
        ("email", "maria", Some("maria")),
        ("name", &long, Some(&long[..100])),
        ("page_url", "about:srcdoc", None),
        ("page_url", "javascript:alert(1)", None),
        ("locale", "en_US", Some("en-US")),
        ("locale", "english, please", None),
    ] {
        let mut request = message("My sink is leaking");
        request[field] = json!(input);
        let chat = app.start_chat(&request).await;
        let stored = app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap();
        let found = match field {
            "phone" => stored.phone,
            "email" => stored.email,
            "name" => stored.name,
            "page_url" => stored.page_url,
            _ => stored.locale,
        };
        assert_eq!(found.as_deref(), expected, "{field}: {input}");
    }
}

async fn blank_and_null_details_are_ignored(app: TestApp) {
    let mut request = message("Hello");
    for field in ["name", "email", "phone"] {
        request[field] = json!("  ");
    }
    for field in ["page_url", "locale", "visitor_token"] {
        request[field] = json!(null);
    }
    let chat = app.start_chat(&request).await;
    let stored = app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap();
    assert_eq!((stored.name, stored.email, stored.phone), (None, None, None));
    assert_eq!((stored.page_url, stored.locale), (None, None));
}

async fn client_can_supply_token(app: TestApp) {
    let mut request = message("Hello");
    request["visitor_token"] = json!(token('x'));
    let chat = app.start_chat(&request).await;
    assert_eq!(chat.token, token('x'));
    assert_eq!(app.messages(&chat).await.len(), 1);
}

async fn message_body_round_trips_unchanged(app: TestApp) {
    for body in
        ["🔥".repeat(4_000), "e\u{301}\r\n\t\u{7}\u{200d}<b>\u{202e}x".to_owned(), "\\u0000".to_owned()]
    {
        let chat = app.start_chat(&message(&body)).await;
        assert_eq!(app.messages(&chat).await[0]["body"], body);
    }
}

on_each_database!(
    first_message_is_stored_and_acknowledged,
    body_alone_starts_a_chat,
    visitor_details_are_normalized,
    invalid_details_do_not_reject_message,
    blank_and_null_details_are_ignored,
    client_can_supply_token,
    message_body_round_trips_unchanged,
);

#[tokio::test]
async fn chat_is_never_saved_without_its_consent_record() {
    let app = TestApp::on_sqlite().await;
    let mut request = message("Please don't text me");
    request["phone"] = "+14155550101".into();
    request["sms_consent"] = false.into();
    app.execute(
        "CREATE TRIGGER fail BEFORE INSERT ON customer_reach BEGIN SELECT RAISE(ABORT, 'crash'); END",
    )
    .await;
    assert!(app.start(&request).await.status >= 500);
    assert_eq!(app.conversation_count().await, 0);
    app.execute("DROP TRIGGER fail").await;
    app.start_chat(&request).await;
}
