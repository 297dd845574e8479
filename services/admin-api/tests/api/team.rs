//! User management by admins, and users' own profiles and sessions.

use serde_json::{Value, json};

use crate::app::{ADMIN_EMAIL, TestApp};
use crate::client::Client;

const USERS: &str = "/api/v1/users";

async fn path_of(client: &Client<'_>) -> String {
    format!("{USERS}/{}", client.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap())
}

/// Audit entries for one action. The clock is frozen, so their order is meaningless.
pub(crate) async fn audited(admin: &Client<'_>, action: &str) -> Vec<Value> {
    let log = admin.get("/api/v1/audit?limit=200").await.ok(200);
    let lines = log["entries"].as_array().unwrap();
    lines.iter().filter(|line| line["action"] == action).cloned().collect()
}

async fn an_admin_changes_names_and_roles_at_once(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    let path = path_of(&agent).await;
    agent.patch(&path, json!({ "role": "admin" })).await.assert_problem(403, "forbidden");
    let changed = admin.patch(&path, json!({ "name": " Ada L. ", "role": "admin" })).await.ok(200);
    assert_eq!((&changed["name"], &changed["role"]), (&json!("Ada L."), &json!("admin")));
    agent.get("/api/v1/audit").await.ok(200);
    admin.patch(&path, json!({ "role": "agent" })).await.ok(200);
    agent.get("/api/v1/audit").await.assert_problem(403, "forbidden");

    admin.patch(&path, json!({ "name": "" })).await.assert_field("/name");
    admin.patch(&path, json!({ "role": "OWNER" })).await.assert_field("/role");
    admin.patch(&path, json!({ "email": "x@example.com" })).await.assert_problem(422, "invalid_body");
    let nobody = format!("{USERS}/01919191-9191-7191-9191-919191919191");
    admin.patch(&nobody, json!({ "active": false })).await.assert_problem(404, "user_not_found");
    let lines = audited(&admin, "user.update").await;
    let demoted = json!({ "role": { "from": "admin", "to": "agent" } });
    assert!(lines.iter().any(|line| line["detail"] == demoted), "{lines:?}");
    assert!(lines.iter().all(|line| line["actor"] == ADMIN_EMAIL), "{lines:?}");
}

async fn whoever_is_switched_off_is_out_at_once_and_for_good(app: TestApp) {
    let admin = app.admin().await;
    let add =
        json!({ "email": "ada@example.com", "name": "Ada", "role": "agent", "password": "long enough" });
    let path = format!("{USERS}/{}", admin.post(USERS, add).await.ok(201)["id"].as_str().unwrap());
    let credentials = json!({ "email": "ada@example.com", "password": "long enough" });
    let mut agent = app.anonymous();
    agent.keep_cookies(&agent.post("/api/v1/session", credentials.clone()).await);
    agent.get("/api/v1/me").await.ok(200);

    assert_eq!(admin.patch(&path, json!({ "active": false })).await.ok(200)["active"], false);
    agent.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    let refused = app.anonymous().post("/api/v1/session", credentials.clone()).await;
    refused.assert_problem(401, "wrong_credentials");

    admin.patch(&path, json!({ "active": true })).await.ok(200);
    agent.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    app.anonymous().post("/api/v1/session", credentials).await.ok(204);
}

async fn one_admin_always_stays(app: TestApp) {
    let admin = app.admin().await;
    let own = path_of(&admin).await;
    for change in [json!({ "role": "agent" }), json!({ "active": false })] {
        admin.patch(&own, change).await.assert_problem(409, "last_admin");
    }
    admin.patch(&own, json!({ "name": "Olga" })).await.ok(200);

    let second = app.agent("Ada").await;
    let theirs = path_of(&second).await;
    admin.patch(&theirs, json!({ "role": "admin" })).await.ok(200);
    admin.patch(&theirs, json!({ "active": false })).await.ok(200);
    admin.patch(&own, json!({ "role": "agent" })).await.assert_problem(409, "last_admin");
    admin.patch(&theirs, json!({ "active": true })).await.ok(200);
    admin.patch(&own, json!({ "role": "agent" })).await.ok(200);
    admin.patch(&own, json!({ "role": "admin" })).await.assert_problem(403, "forbidden");
}

async fn one_names_oneself(app: TestApp) {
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

async fn one_sees_ones_sessions_and_ends_them_all(app: TestApp) {
    let (one, other, agent) = (app.admin().await, app.admin().await, app.agent("Ada").await);
    app.clock.advance(std::time::Duration::from_secs(300));
    one.get("/api/v1/me").await.ok(200);
    let listed = one.get("/api/v1/me/sessions").await;
    let sessions = listed.ok(200)["sessions"].clone();
    let sessions = sessions.as_array().unwrap();
    assert_eq!(sessions.len(), 2, "{listed:?}");
    assert_eq!(sessions.iter().filter(|session| session["current"] == true).count(), 1);
    let here = sessions.iter().find(|session| session["current"] == true).unwrap();
    assert!(here["last_seen_at"].as_str() > here["created_at"].as_str(), "{here}");
    assert_ne!(sessions[0]["id"], sessions[1]["id"]);
    assert!(!one.cookies.values().any(|token| listed.text.contains(token)));

    let out = one.delete("/api/v1/me/sessions").await;
    out.ok(204);
    assert!(out.cookies()[0].contains("Max-Age=0"), "{out:?}");
    for client in [&one, &other] {
        client.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    }
    agent.get("/api/v1/me").await.ok(200);
}

async fn one_browser_is_logged_out_alone(app: TestApp) {
    let (here, lost, agent) = (app.admin().await, app.admin().await, app.agent("Ada").await);
    let listed = here.get("/api/v1/me/sessions").await.ok(200)["sessions"].clone();
    let other = listed.as_array().unwrap().iter().find(|session| session["current"] == false).unwrap();
    let path = format!("/api/v1/me/sessions/{}", other["id"].as_str().unwrap());
    agent.delete(&path).await.assert_problem(404, "session_not_found");
    here.delete(&path).await.ok(204);
    here.delete(&path).await.assert_problem(404, "session_not_found");
    lost.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    assert_eq!(audited(&here, "user.log_out_browser").await.len(), 1);
}

async fn how_people_log_in_is_for_admins(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    crate::totp::switched_on(&app, &agent).await;
    let of = |users: Value, email: &str| {
        users["users"].as_array().unwrap().iter().find(|user| user["email"] == email).unwrap().clone()
    };
    let seen = of(admin.get(USERS).await.ok(200), "ada@example.com");
    assert_eq!((&seen["totp"], &seen["passkeys"]), (&json!(true), &json!(0)));
    assert!(seen["last_seen_at"].is_string());
    let hidden = of(agent.get(USERS).await.ok(200), ADMIN_EMAIL);
    assert_eq!((&hidden["totp"], &hidden["last_seen_at"]), (&Value::Null, &Value::Null));
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["totp"], false);
    assert_eq!(agent.get("/api/v1/me").await.ok(200)["totp"], true);
}

on_each_database! {
    an_admin_changes_names_and_roles_at_once,
    whoever_is_switched_off_is_out_at_once_and_for_good,
    one_admin_always_stays,
    one_names_oneself,
    one_sees_ones_sessions_and_ends_them_all,
    one_browser_is_logged_out_alone,
    how_people_log_in_is_for_admins,
}
