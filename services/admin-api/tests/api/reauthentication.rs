//! Actions that grant or remove access require recent authentication.

use std::time::Duration;

use reqwest::Method;
use serde_json::json;

use crate::harness::{ADMIN_PASSWORD, TestApp};

const CONFIRM: &str = "/api/v1/session/confirm";
const RECIPIENTS: &str = "/api/v1/notifications/recipients";
const TEN_MINUTES: Duration = Duration::from_secs(600);

on_each_database![access_changes_require_recent_authentication];

async fn access_changes_require_recent_authentication(app: TestApp) {
    let admin = app.admin().await;
    let ada = app.agent("Ada").await;
    let ada = ada.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    let ada = format!("/api/v1/users/{ada}");
    let ben = json!({ "email": "ben@example.com", "name": "Ben", "role": "admin" });
    let with_password =
        json!({ "email": "cleo@example.com", "name": "Cleo", "role": "admin", "password": "correct horse" });
    // Recipients get links that open chats without a login.
    let person = |name: &str, phone: &str| json!({ "name": name, "phone": phone, "role": "manager", "verified": true });
    let owner = admin.post(RECIPIENTS, person("Owner", "+14155552671")).await.ok(201);
    let owner = format!("{RECIPIENTS}/{}", owner["id"].as_str().unwrap());
    let phone = person("Mallory", "+14155552672");
    let changes = [
        (Method::POST, "/api/v1/invitations".to_owned(), Some(ben)),
        (Method::POST, "/api/v1/users".to_owned(), Some(with_password)),
        (Method::PATCH, ada.clone(), Some(json!({ "role": "admin" }))),
        (Method::POST, format!("{ada}/reset"), None),
        (Method::PATCH, ada.clone(), Some(json!({ "active": false }))),
        (Method::POST, "/api/v1/me/totp".to_owned(), None),
        (Method::POST, RECIPIENTS.to_owned(), Some(phone)),
    ];
    let assert_all_rejected = async || {
        app.clock.advance(TEN_MINUTES + Duration::from_secs(1));
        for (method, path, body) in &changes {
            let response = admin.call(method.clone(), path, body.clone()).await;
            response.assert_problem(403, "confirm_first");
        }
        let passkey = "/api/v1/me/passkeys/01919191-9191-7191-9191-919191919191";
        admin.delete(passkey).await.assert_problem(403, "confirm_first");
        let renumbered = admin.patch(&owner, json!({ "phone": "+14155552673" })).await;
        renumbered.assert_problem(403, "confirm_first");
    };
    assert_all_rejected().await;
    admin.patch(&ada, json!({ "name": "Ada L." })).await.ok(200);

    admin.post(CONFIRM, json!({ "password": "a browser left open" })).await.assert_field("/password");
    admin.post(CONFIRM, json!({})).await.assert_problem(422, "invalid_body");
    assert_all_rejected().await;
    admin.post(CONFIRM, json!({ "password": ADMIN_PASSWORD })).await.ok(204);
    app.clock.advance(TEN_MINUTES);
    for (method, path, body) in &changes {
        let response = admin.call(method.clone(), path, body.clone()).await;
        assert!(response.status < 300, "{path}: {response:?}");
    }
    assert_all_rejected().await;
}
