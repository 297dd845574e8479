//! API tokens. `access.rs` tests them against every route.

use std::time::Duration;

use deskbell_domain::Clock as _;
use serde_json::json;

use crate::client::Client;
use crate::harness::{ADMIN_EMAIL, TestApp};

const TOKENS: &str = "/api/v1/tokens";
const CHATS: &str = "/api/v1/conversations";

/// Returns a client with an API token that expires in 30 days.
pub(crate) async fn token_client<'a>(app: &'a TestApp, role: &str) -> Client<'a> {
    token_client_for(app, &app.admin().await, role).await
}

pub(crate) async fn token_client_for<'a>(app: &'a TestApp, creator: &Client<'_>, role: &str) -> Client<'a> {
    let created = creator.post(TOKENS, json!({ "name": "Website", "role": role, "days": 30 })).await.ok(201);
    app.anonymous().with_header("authorization", &format!("Bearer {}", created["token"].as_str().unwrap()))
}

async fn token_is_audited_by_name_and_expires(app: TestApp) {
    let website = token_client(&app, "admin").await;
    app.clock.advance(Duration::from_secs(20 * 86_400));
    let olga = json!({ "name": "Olga", "phone": "+14155552671", "role": "owner", "verified": true });
    website.post("/api/v1/notifications/recipients", olga).await.ok(201);
    let admin = app.admin().await;
    let entry = admin.get("/api/v1/audit").await.ok(200)["entries"][0].take();
    assert_eq!(entry["actor"], format!("Website (token of {ADMIN_EMAIL})"));
    assert_eq!(admin.get(TOKENS).await.ok(200)["tokens"][0]["last_used_at"], json!(app.clock.now()));
    assert!(
        admin.get("/api/v1/health").await.text.contains("The API token “Website” expires within two weeks")
    );
    app.clock.advance(Duration::from_secs(10 * 86_400));
    assert!(website.get(CHATS).await.ok(401)["detail"].as_str().unwrap().contains("has expired"));
}

#[tokio::test]
async fn token_lasts_a_year_by_default() {
    let app = TestApp::on_sqlite().await;
    let created = app.admin().await.post(TOKENS, json!({ "name": "Website", "role": "agent" })).await.ok(201);
    assert_eq!(created["expires_at"], json!(app.clock.now().plus(Duration::from_hours(365 * 24))));
}

#[tokio::test]
async fn token_needs_a_visible_name() {
    let app = TestApp::on_sqlite().await;
    let admin = app.admin().await;
    for name in ["\u{200b}", " \u{feff}\u{200d}"] {
        admin.post(TOKENS, json!({ "name": name, "role": "agent" })).await.ok(422);
    }
}

#[tokio::test]
async fn number_for_an_enum_is_a_field_error() {
    let app = TestApp::on_sqlite().await;
    let problem = app.admin().await.post(TOKENS, json!({ "name": "Website", "role": 1 })).await.ok(422);
    assert!(problem.to_string().contains("/role"), "{problem}");
}

async fn only_an_automatic_tokens_reply_leaves_the_customer_waiting(app: TestApp) {
    let new = json!({ "name": "Help desk", "role": "agent", "days": 30, "automatic_replies": false });
    let token = app.admin().await.post(TOKENS, new).await.ok(201)["token"].take();
    let person = app.anonymous().with_header("authorization", &format!("Bearer {}", token.as_str().unwrap()));
    for (client, is_automatic) in [(token_client(&app, "agent").await, true), (person, false)] {
        let chat = app.urgent_chat("I smell gas").await;
        let reply = json!({ "client_message_id": uuid::Uuid::new_v4(), "body": "Created ticket 4412", "claim": true });
        client.post(&chat.path("/messages"), reply).await.ok(201);
        let shown = client.get(&chat.path("")).await.ok(200);
        assert_eq!(shown["escalating"] == true, is_automatic);
        assert_eq!(shown["seen_by_agent"] == 0, is_automatic);
        assert_eq!(shown["first_reply_at"].is_null(), is_automatic);
    }
}

async fn read_only_token_reads_but_changes_nothing(app: TestApp) {
    let admin = app.admin().await;
    let new = json!({ "name": "Dashboard", "role": "admin", "days": 30, "read_only": true });
    let token = admin.post(TOKENS, new).await.ok(201)["token"].take();
    let dashboard =
        app.anonymous().with_header("authorization", &format!("Bearer {}", token.as_str().unwrap()));
    let chat = format!("{CHATS}/{}", app.chat("Ada", "Hello").await.id);
    let settings = dashboard.get("/api/v1/notifications/settings").await.ok(200);
    dashboard.get(&chat).await.ok(200);
    for refused in [
        dashboard.put("/api/v1/notifications/settings", settings).await,
        dashboard.post(&format!("{chat}/close"), json!({})).await,
        dashboard.delete(&chat).await,
    ] {
        assert_eq!(refused.ok(403)["detail"], "This API token is read-only.");
    }
    assert_eq!(admin.get(TOKENS).await.ok(200)["tokens"][0]["read_only"], true);
}

async fn token_is_limited_to_creators_permissions(app: TestApp) {
    let admin = app.admin().await;
    let ben = app.agent("Ben").await;
    let ben_path = format!("/api/v1/users/{}", ben.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap());
    admin.patch(&ben_path, json!({ "role": "admin" })).await.ok(200);
    let website = token_client_for(&app, &ben, "admin").await;
    website.get("/api/v1/audit").await.ok(200);
    admin.patch(&ben_path, json!({ "role": "agent" })).await.ok(200);
    assert_eq!([website.get("/api/v1/audit").await.status, website.get(CHATS).await.status], [403, 200]);
    admin.patch(&ben_path, json!({ "active": false })).await.ok(200);
    website.get(CHATS).await.ok(401);
    admin.patch(&ben_path, json!({ "active": true })).await.ok(200);
    website.get(CHATS).await.ok(401);
    let website = token_client(&app, "agent").await;
    let listed = admin.get(TOKENS).await.ok(200)["tokens"][0].take();
    admin.delete(&format!("{TOKENS}/{}", listed["id"].as_str().unwrap())).await.ok(204);
    website.get(CHATS).await.ok(401);
    admin.with_header("authorization", "Bearer of-a-proxy").get(CHATS).await.ok(200);
}

on_each_database! {
    token_is_audited_by_name_and_expires,
    only_an_automatic_tokens_reply_leaves_the_customer_waiting,
    read_only_token_reads_but_changes_nothing,
    token_is_limited_to_creators_permissions,
}

#[tokio::test]
async fn user_access_lists_only_resources_they_created() {
    let settings = [
        ("DESKBELL__OUTGOING__PRIVATE_HOSTS", "127.0.0.1"),
        ("MAIL_URL", "smtp://127.0.0.1:1"),
        ("MAIL_FROM", "chat@example.com"),
    ];
    let app =
        TestApp::with(deskbell_testkit::in_process_service::Database::postgres().await, &settings).await;
    let admin = app.admin().await;
    let ben = app.agent("Ben").await;
    let ben_path = format!("/api/v1/users/{}", ben.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap());
    admin.patch(&ben_path, json!({ "role": "admin" })).await.ok(200);
    for (index, user) in [&admin, &ben].into_iter().enumerate() {
        let access = admin.get(&format!("{ben_path}/access")).await.ok(200);
        assert_eq!(
            access,
            json!({ "tokens": [], "users": [], "webhooks": [], "recipients": [], "copies_to": null })
        );
        let account = json!({ "name": "Spare", "email": format!("{index}@example.com"), "role": "admin", "password": "granite otter lantern 92" });
        user.post("/api/v1/users", account).await.ok(201);
        let phone = json!({ "name": "Spare", "phone": format!("+1415555010{index}"), "role": "manager" });
        token_client_for(&app, user, "admin")
            .await
            .post("/api/v1/notifications/recipients", phone)
            .await
            .ok(201);
        user.post(
            "/api/v1/webhooks",
            json!({ "url": format!("http://127.0.0.1:1/{index}"), "events": ["chat.closed"] }),
        )
        .await
        .ok(201);
        let copies = json!({ "version": index, "ask_rating": false, "customer_transcripts": false, "copies_to": format!("{index}@example.com") });
        user.put("/api/v1/after-chat", copies).await.ok(200);
    }
    let access = admin.get(&format!("{ben_path}/access")).await.ok(200);
    assert_eq!(
        ["tokens", "users", "webhooks", "recipients"].map(|list| access[list].as_array().unwrap().len()),
        [1; 4]
    );
    assert_eq!([&access["recipients"][0]["phone"], &access["copies_to"]], ["+14155550101", "1@example.com"]);

    let copies = json!({ "version": 2, "ask_rating": false, "customer_transcripts": false, "copies_to": "ben@example.com" });
    admin.put("/api/v1/after-chat", copies).await.ok(200);
    assert_eq!(admin.get(&format!("{ben_path}/access")).await.ok(200)["copies_to"], "ben@example.com");
}
