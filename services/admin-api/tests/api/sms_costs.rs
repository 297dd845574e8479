//! Notice previews, prices and spend.

use std::time::Duration;

use deskbell_domain::delivery::ProviderStatus;
use serde_json::{Value, json};

use crate::access::add_recipient;
use crate::client::Client;
use crate::fake_notifier;
use crate::harness::TestApp;

const SETTINGS: &str = "/api/v1/notifications/settings";

async fn preview(client: &Client<'_>, request: Value) -> Value {
    client.post("/api/v1/notifications/preview", request).await.ok(200)
}

async fn set_price(client: &Client<'_>, price: Value, currency: &str) {
    let mut settings = client.get(SETTINGS).await.ok(200);
    settings["price_per_segment"] = price;
    settings["currency"] = currency.into();
    client.put(SETTINGS, settings).await.ok(200);
}

async fn preview_matches_text_that_would_be_sent(app: TestApp) {
    let agent = app.agent("Ada").await;
    let first = preview(&agent, json!({})).await;
    let text = first["text"].as_str().unwrap();
    assert!(text.starts_with("Deskbell: New chat from Maria Lopez: Hello, my sink"), "{text}");
    assert!(text.contains("http://panel.example/r/"), "{text}");
    assert_eq!(
        (&first["encoding"], &first["segments"], &first["max_in_segment"]),
        (&json!("GSM-7"), &json!(1), &json!(160))
    );
    assert_eq!(first["septets_or_units"], text.len());
    assert_eq!(first["cost"], json!({ "amount": "0.0083", "currency": "USD" }));

    let request = json!({ "type": "unassigned_chat", "business_name": "Bücher “Müller”", "customer": "Zoë 🚿", "body": "x".repeat(4_000) });
    let long = preview(&agent, request).await;
    let text = long["text"].as_str().unwrap();
    assert!(text.starts_with("Bücher \"Müller\": Still waiting (5 min): Zoe"), "{text}");
    assert_eq!((&long["segments"], &long["encoding"]), (&json!(3), &json!("GSM-7")), "{text}");
    let test = preview(&agent, json!({ "type": "test_notification" })).await;
    assert!(
        test["text"].as_str().unwrap().starts_with("Deskbell: Test notification http://panel.example/?test="),
        "{test}"
    );

    let arabic = async |other_scripts: Value| {
        let request = json!({ "customer": "أحمد 😀", "body": "الماء يتسرب", "other_scripts": other_scripts });
        let response = preview(&agent, request).await;
        let text = response["text"].as_str().unwrap().rsplit_once(' ').unwrap().0.to_owned();
        (text, response["encoding"].clone(), response["segments"].clone())
    };
    let as_written =
        ("Deskbell: New chat from أحمد\u{200e}: الماء يتسرب".to_owned(), json!("UCS-2"), json!(2));
    let named = ("Deskbell: New chat in Arabic".to_owned(), json!("GSM-7"), json!(1));
    assert_eq!(arabic(Value::Null).await, as_written);
    assert_eq!(arabic(json!("named")).await, named);
    let mut settings = app.admin().await.get(SETTINGS).await.ok(200);
    settings["other_scripts"] = json!("named");
    app.admin().await.put(SETTINGS, settings).await.ok(200);
    assert_eq!(arabic(Value::Null).await, named, "defaults to the saved setting");

    let invalid = json!({ "type": "new_chats" });
    agent.post("/api/v1/notifications/preview", invalid).await.assert_field("/type");
    agent
        .post("/api/v1/notifications/preview", json!({ "body": "x".repeat(4_001) }))
        .await
        .assert_field("/body");
}

async fn spend_totals_sent_segments(app: TestApp) {
    add_recipient(&app).await;
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    set_price(&admin, json!("0.05"), "EUR").await;
    let get_spend = async || agent.get("/api/v1/notifications/spend").await.ok(200);
    let zero = json!({ "amount": "0.00", "currency": "EUR" });
    assert_eq!(
        get_spend().await["today"],
        json!({ "segments": 0, "customer_segments": 0, "cap_segments": 500, "customer_cap_segments": 600, "cost": zero })
    );

    for _ in 0..2 {
        let chat = app.chat("Maria", "Hello").await;
        let notice = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
        fake_notifier::mark_accepted(&app, &notice).await;
        fake_notifier::report_status(&app, &notice, ProviderStatus::Delivered, None).await;
        app.clock.advance(Duration::from_secs(86_400));
    }
    let money = |amount: &str| json!({ "amount": amount, "currency": "EUR" });
    let now = get_spend().await;
    assert_eq!(
        now["today"],
        json!({ "segments": 0, "customer_segments": 0, "cap_segments": 500, "customer_cap_segments": 600, "cost": money("0.00") })
    );
    assert_eq!(now["month"], json!({ "segments": 2, "customer_segments": 0, "cost": money("0.10") }));
    assert_eq!(now["price_per_segment"], money("0.05"));
    let days = now["days"].as_array().unwrap();
    assert_eq!(days.len(), 30);
    let on = |date: &str| days.iter().find(|day| day["date"] == date).unwrap();
    assert_eq!(on("2026-05-29"), &json!({ "date": "2026-05-29", "segments": 1, "cost": money("0.05") }));
    assert_eq!(days.last(), Some(on("2026-05-30")), "{days:?}");

    set_price(&admin, Value::Null, "EUR").await;
    let now = get_spend().await;
    assert_eq!(
        (&now["month"]["segments"], &now["month"]["cost"], &now["price_per_segment"]),
        (&json!(2), &Value::Null, &Value::Null)
    );
    assert_eq!(preview(&agent, json!({})).await["cost"], Value::Null);
}

async fn price_and_currency_are_validated(app: TestApp) {
    let admin = app.admin().await;
    let before = admin.get(SETTINGS).await.ok(200);
    assert_eq!((&before["price_per_segment"], &before["currency"]), (&json!("0.0083"), &json!("USD")));
    for (field, value) in [
        ("price_per_segment", json!("-1")),
        ("price_per_segment", json!("1,5")),
        ("price_per_segment", json!("1001")),
        ("price_per_segment", json!("0.00000001")),
        ("currency", json!("$")),
        ("currency", json!("usd")),
    ] {
        let mut settings = before.clone();
        settings[field] = value;
        admin.put(SETTINGS, settings).await.assert_field(&format!("/{field}"));
    }
    assert_eq!(admin.get(SETTINGS).await.ok(200), before);
}

on_each_database! { preview_matches_text_that_would_be_sent, spend_totals_sent_segments, price_and_currency_are_validated }
