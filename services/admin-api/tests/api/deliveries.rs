//! The delivery log, and the timeline of a chat with its receipts.

use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::delivery::ProviderStatus;
use serde_json::{Value, json};

use crate::access::add_recipient;
use crate::fake_notifier;
use crate::harness::TestApp;

const PATH: &str = "/api/v1/notifications/deliveries";

async fn only_admins_see_message_text_and_full_numbers(app: TestApp) {
    add_recipient(&app).await;
    let chat = app.chat("Maria", "Hello").await;
    let texted = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
    let unmasked = app.admin().await.get(PATH).await;
    let delivery = &unmasked.ok(200)["deliveries"][0];
    assert_eq!(delivery["recipient"]["phone"], "+14155552671");
    assert!(delivery["attempts"][0]["text"].as_str().unwrap().starts_with("Acme: New chat"));
    assert!(!unmasked.text.contains(&texted.link.reveal()), "the log must not expose the link token");

    let masked = app.agent("Ada").await.get(PATH).await;
    assert_eq!(masked.ok(200)["deliveries"][0]["recipient"]["phone"], "+1••••••••71");
    assert!(!masked.text.contains("4155552671") && !masked.text.contains("New chat http"), "{masked:?}");
}

async fn log_supports_filtering_and_pagination(app: TestApp) {
    add_recipient(&app).await;
    let admin = app.admin().await;
    let mut chats = Vec::new();
    for number in 0..5 {
        app.clock.advance(Duration::from_secs(1));
        let chat = app.chat("Maria", &format!("Hello {number}")).await;
        let texted = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
        if number == 3 {
            fake_notifier::mark_accepted(&app, &texted).await;
        }
        chats.push(chat.id.to_string());
    }
    let mut seen = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = admin.get(&format!("{PATH}?limit=2{cursor}")).await.ok(200);
        seen.extend(
            page["deliveries"]
                .as_array()
                .unwrap()
                .iter()
                .map(|item| item["conversation_id"].as_str().unwrap().to_owned()),
        );
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    chats.reverse();
    assert_eq!(seen, chats, "newest first, each once");
    let filtered = admin.get(&format!("{PATH}?conversation_id={}", chats[0])).await.ok(200);
    assert_eq!(filtered["deliveries"].as_array().unwrap().len(), 1);
    let accepted = admin.get(&format!("{PATH}?status=accepted")).await.ok(200);
    assert_eq!(accepted["deliveries"][0]["conversation_id"], chats[1].as_str());
    for query in ["status=lost", "cursor=x", "limit=0", "limit=201", "surprise=1", "conversation_id=x"] {
        admin.get(&format!("{PATH}?{query}")).await.assert_problem(400, "invalid_query");
    }
}

async fn log_is_searchable_by_name_and_date(app: TestApp) {
    add_recipient(&app).await;
    let mut times = Vec::new();
    for name in ["Jürgen Maß", "Tom 100%", "Uma"] {
        app.clock.advance(Duration::from_secs(60));
        fake_notifier::notify_new_chat(&app, app.chat(name, "Hello").await.id).await;
        times.push(json!(app.clock.now()).as_str().unwrap().to_owned());
    }
    let agent = app.agent("Ada").await;
    for (query, customers) in [
        ("q=jurgen%20MASS".to_owned(), &["Jürgen Maß"][..]),
        ("q=%25".to_owned(), &["Tom 100%"]),
        ("q=olga".to_owned(), &["Uma", "Tom 100%", "Jürgen Maß"]),
        ("q=Hello".to_owned(), &[]),
        (format!("from={}", times[1]), &["Uma", "Tom 100%"]),
        (format!("from={}&until={}", times[1], times[2]), &["Tom 100%"]),
    ] {
        let page = agent.get(&format!("{PATH}?{query}")).await.ok(200);
        let found =
            page["deliveries"].as_array().unwrap().iter().map(|item| item["customer"].as_str().unwrap());
        assert_eq!(found.collect::<Vec<_>>(), customers, "{query}");
    }
    for query in ["q=%00", "from=yesterday"] {
        agent.get(&format!("{PATH}?{query}")).await.assert_problem(400, "invalid_query");
    }
}

async fn timeline_lists_notifications_and_actions(app: TestApp) {
    add_recipient(&app).await;
    let manager = json!({ "name": "Mo", "phone": "+14155552672", "role": "manager" });
    let admin = app.admin().await;
    admin.post("/api/v1/notifications/recipients", manager).await.ok(201);
    let chat = app.chat("Maria", "My sink leaks").await;
    let tick = || app.clock.advance(Duration::from_secs(60));
    tick();
    let texted = fake_notifier::notify_new_chat(&app, chat.id).await;
    tick();
    for item in &texted {
        fake_notifier::mark_accepted(&app, item).await;
        let (status, code) = match item.recipient_name.as_str() {
            "Olga" => (ProviderStatus::Delivered, None),
            _ => (ProviderStatus::Undelivered, Some(30034)),
        };
        fake_notifier::report_status(&app, item, status, code).await;
    }
    admin.post(&chat.path("/claim"), json!({})).await.ok(200);
    tick();
    let reply = json!({ "client_message_id": "01919191-9191-7191-9191-919191919191", "body": "On our way" });
    admin.post(&chat.path("/messages"), reply).await.ok(201);

    let timeline = admin.get(&chat.path("/timeline")).await.ok(200);
    let entries: Vec<Value> = timeline["entries"]
        .as_array()
        .unwrap()
        .iter()
        .map(|entry| match entry["type"].as_str().unwrap() {
            "message" => json!([entry["message"]["author"], entry["message"]["body"]]),
            "notice" => {
                let notice = &entry["delivery"];
                json!([notice["recipient"]["name"], notice["step"], notice["code"], notice["updated_at"]])
            }
            _ => json!([entry["actor"], entry["action"]]),
        })
        .collect();
    assert_eq!(
        Value::from(entries),
        json!([
            ["visitor", "My sink leaks"],
            ["Olga", "delivered", null, "2026-05-28T20:28:40Z"],
            ["Mo", "failed", 30034, "2026-05-28T20:28:40Z"],
            ["owner@example.com", "conversation.claim"],
            ["agent", "On our way"],
        ])
    );
    let masked = app.agent("Ada").await.get(&chat.path("/timeline")).await;
    assert!(masked.status == 200 && !masked.text.contains("4155552671"), "{masked:?}");
}

async fn log_filters_by_recipient_kind_and_step(app: TestApp) {
    add_recipient(&app).await;
    let admin = app.admin().await;
    let manager = json!({ "name": "Mo", "phone": "+14155552672", "role": "manager", "verified": true });
    let manager = admin.post("/api/v1/notifications/recipients", manager).await.ok(201);
    let chat = app.chat("Maria", "Hello").await;
    let texted = fake_notifier::notify_new_chat(&app, chat.id).await;
    let to_owner = texted.iter().find(|item| item.recipient_name == "Olga").unwrap();
    fake_notifier::mark_accepted(&app, to_owner).await;
    fake_notifier::report_status(&app, to_owner, ProviderStatus::Delivered, None).await;

    let found = async |query: &str| -> Vec<String> {
        let page = admin.get(&format!("{PATH}?{query}")).await.ok(200);
        let names = page["deliveries"].as_array().unwrap().iter();
        names.map(|item| item["recipient"]["name"].as_str().unwrap().to_owned()).collect()
    };
    assert_eq!(found(&format!("recipient_id={}", manager["id"].as_str().unwrap())).await, ["Mo"]);
    assert_eq!(found("step=delivered").await, ["Olga"]);
    assert_eq!(found("step=sending").await, ["Mo"]);
    assert_eq!(found("step=failed").await, [""; 0]);
    assert_eq!(found("kind=new_chat").await.len(), 2);
    assert_eq!(found("kind=test_notification").await, [""; 0]);
    for invalid in ["kind=chat", "step=lost", "recipient_id=Mo", "step=sent&status=sent"] {
        admin.get(&format!("{PATH}?{invalid}")).await.assert_problem(400, "invalid_query");
    }
}

async fn unknown_delivery_warns_until_acknowledged(app: TestApp) {
    add_recipient(&app).await;
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let texted = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
    let delivery = async || agent.get(PATH).await.ok(200)["deliveries"][0].clone();
    let path = format!("{PATH}/{}/acknowledge", delivery().await["id"].as_str().unwrap());
    agent.post(&path, json!({})).await.assert_problem(404, "delivery_not_found");

    fake_notifier::mark_lost(&app, &texted).await;
    let unknown = async || agent.get("/api/v1/health").await.ok(200)["unknown"].clone();
    assert_eq!((unknown().await, &delivery().await["acknowledged_at"]), (json!(1), &Value::Null));
    for _ in 0..2 {
        agent.post(&path, json!({})).await.ok(204);
        assert_eq!(unknown().await, 0);
        assert!(delivery().await["acknowledged_at"].is_string());
    }
    let log = app.admin().await.get("/api/v1/audit").await;
    assert!(log.text.contains("delivery.acknowledge"), "{log:?}");
}

on_each_database! {
    unknown_delivery_warns_until_acknowledged,
    log_filters_by_recipient_kind_and_step,
    only_admins_see_message_text_and_full_numbers,
    log_supports_filtering_and_pagination,
    log_is_searchable_by_name_and_date,
    timeline_lists_notifications_and_actions,
}
