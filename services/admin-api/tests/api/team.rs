//! User management by admins, and users' own profiles and sessions.

use serde_json::{Value, json};

use crate::client::Client;
use crate::harness::{ADMIN_EMAIL, TestApp};

const USERS: &str = "/api/v1/users";

async fn user_path(client: &Client<'_>) -> String {
    format!("{USERS}/{}", client.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap())
}

/// Audit entries for one action. The clock is frozen, so their order is meaningless.
pub(crate) async fn audit_entries(admin: &Client<'_>, action: &str) -> Vec<Value> {
    let log = admin.get("/api/v1/audit?limit=200").await.ok(200);
    let entries = log["entries"].as_array().unwrap();
    entries.iter().filter(|entry| entry["action"] == action).cloned().collect()
}

async fn name_and_role_changes_apply_immediately(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let path = user_path(&agent).await;
    agent.patch(&path, json!({ "role": "admin" })).await.assert_problem(403, "forbidden");
    let changed = admin.patch(&path, json!({ "name": " Ada L. ", "role": "admin" })).await.ok(200);
    assert_eq!((&changed["name"], &changed["role"]), (&json!("Ada L."), &json!("admin")));
    agent.get("/api/v1/audit").await.ok(200);
    admin.patch(&path, json!({ "role": "agent" })).await.ok(200);
    agent.get("/api/v1/audit").await.assert_problem(403, "forbidden");

    admin.patch(&path, json!({ "name": "" })).await.assert_field("/name");
    admin.patch(&path, json!({ "role": "OWNER" })).await.assert_field("/role");
    admin.patch(&path, json!({ "email": "x@example.com" })).await.assert_problem(422, "invalid_body");
    let unknown_path = format!("{USERS}/01919191-9191-7191-9191-919191919191");
    admin.patch(&unknown_path, json!({ "active": false })).await.assert_problem(404, "user_not_found");
    let entries = audit_entries(&admin, "user.update").await;
    let demoted = json!({ "role": { "from": "admin", "to": "agent" } });
    assert!(entries.iter().any(|entry| entry["detail"] == demoted), "{entries:?}");
    assert!(entries.iter().all(|entry| entry["actor"] == ADMIN_EMAIL), "{entries:?}");
}

async fn deactivation_permanently_ends_sessions(app: TestApp) {
    let admin = app.admin().await;
    let add =
        json!({ "email": "ada@example.com", "name": "Ada", "role": "agent", "password": "long enough" });
    let path = format!("{USERS}/{}", admin.post(USERS, add).await.ok(201)["id"].as_str().unwrap());
    let credentials = json!({ "email": "ada@example.com", "password": "long enough" });
    let mut agent = app.anonymous();
    agent.store_cookies(&agent.post("/api/v1/session", credentials.clone()).await);
    agent.get("/api/v1/me").await.ok(200);

    assert_eq!(admin.patch(&path, json!({ "active": false })).await.ok(200)["active"], false);
    agent.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    let rejected = app.anonymous().post("/api/v1/session", credentials.clone()).await;
    rejected.assert_problem(401, "wrong_credentials");

    admin.patch(&path, json!({ "active": true })).await.ok(200);
    agent.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    app.anonymous().post("/api/v1/session", credentials).await.ok(204);
}

async fn last_admin_cannot_be_demoted_or_deactivated(app: TestApp) {
    let admin = app.admin().await;
    let own_path = user_path(&admin).await;
    for change in [json!({ "role": "agent" }), json!({ "active": false })] {
        admin.patch(&own_path, change).await.assert_problem(409, "last_admin");
    }
    admin.patch(&own_path, json!({ "name": "Olga" })).await.ok(200);

    let second = app.agent("Ada").await;
    let second_path = user_path(&second).await;
    admin.patch(&second_path, json!({ "role": "admin" })).await.ok(200);
    admin.patch(&second_path, json!({ "active": false })).await.ok(200);
    admin.patch(&own_path, json!({ "role": "agent" })).await.assert_problem(409, "last_admin");
    admin.patch(&second_path, json!({ "active": true })).await.ok(200);
    admin.patch(&own_path, json!({ "role": "agent" })).await.ok(200);
    admin.patch(&own_path, json!({ "role": "admin" })).await.assert_problem(403, "forbidden");
}

async fn user_can_change_own_name(app: TestApp) {
    let agent = app.agent("Ada").await;
    let me = agent.put("/api/v1/me", json!({ "name": "  Ada L.  " })).await.ok(200);
    assert_eq!(me["name"], "Ada L.");
    assert_eq!(agent.get("/api/v1/me").await.ok(200), me);
    agent.put("/api/v1/me", json!({ "name": "a\nb" })).await.assert_field("/name");
    agent
        .put("/api/v1/me", json!({ "name": "A", "role": "admin" }))
        .await
        .assert_problem(422, "invalid_body");
}

async fn user_can_list_and_end_all_sessions(app: TestApp) {
    let one = app.admin().await;
    let other = app.admin().await;
    let agent = app.agent("Ada").await;
    app.clock.advance(std::time::Duration::from_secs(300));
    one.get("/api/v1/me").await.ok(200);
    let listed = one.get("/api/v1/me/sessions").await;
    let sessions = listed.ok(200)["sessions"].clone();
    let sessions = sessions.as_array().unwrap();
    assert_eq!(sessions.len(), 2, "{listed:?}");
    assert_eq!(sessions.iter().filter(|session| session["current"] == true).count(), 1);
    let current = sessions.iter().find(|session| session["current"] == true).unwrap();
    assert!(current["last_seen_at"].as_str() > current["created_at"].as_str(), "{current}");
    assert_ne!(sessions[0]["id"], sessions[1]["id"]);
    assert!(!one.cookies.values().any(|token| listed.text.contains(token)));

    let logout = one.delete("/api/v1/me/sessions").await;
    logout.ok(204);
    assert!(logout.cookies()[0].contains("Max-Age=0"), "{logout:?}");
    for client in [&one, &other] {
        client.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    }
    agent.get("/api/v1/me").await.ok(200);
}

async fn user_can_end_single_session(app: TestApp) {
    let current = app.admin().await;
    let lost = app.admin().await;
    let agent = app.agent("Ada").await;
    let listed = current.get("/api/v1/me/sessions").await.ok(200)["sessions"].clone();
    let other = listed.as_array().unwrap().iter().find(|session| session["current"] == false).unwrap();
    let path = format!("/api/v1/me/sessions/{}", other["id"].as_str().unwrap());
    agent.delete(&path).await.assert_problem(404, "session_not_found");
    current.delete(&path).await.ok(204);
    current.delete(&path).await.assert_problem(404, "session_not_found");
    lost.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    assert_eq!(audit_entries(&current, "user.log_out_browser").await.len(), 1);
}

async fn login_methods_are_visible_only_to_admins(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    crate::totp::enable_totp(&app, &agent).await;
    let find_user = |users: Value, email: &str| {
        users["users"].as_array().unwrap().iter().find(|user| user["email"] == email).unwrap().clone()
    };
    let seen = find_user(admin.get(USERS).await.ok(200), "ada@example.com");
    assert_eq!((&seen["totp"], &seen["passkeys"]), (&json!(true), &json!(0)));
    assert!(seen["last_seen_at"].is_string());
    let hidden = find_user(agent.get(USERS).await.ok(200), ADMIN_EMAIL);
    assert_eq!((&hidden["totp"], &hidden["last_seen_at"]), (&Value::Null, &Value::Null));
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["totp"], false);
    assert_eq!(agent.get("/api/v1/me").await.ok(200)["totp"], true);
}

on_each_database! {
    name_and_role_changes_apply_immediately,
    deactivation_permanently_ends_sessions,
    last_admin_cannot_be_demoted_or_deactivated,
    user_can_change_own_name,
    user_can_list_and_end_all_sessions,
    user_can_end_single_session,
    login_methods_are_visible_only_to_admins,
}
