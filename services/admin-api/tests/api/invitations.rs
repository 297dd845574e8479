//! Invitation and password reset links.

use deskbell_testkit::in_process_service::Database;
use std::time::Duration;

use deskbell_domain::team::bearer_token::InvitationToken;
use serde_json::{Value, json};

use crate::api_tokens::token_client_for;
use crate::client::Client;
use crate::harness::{ADMIN_EMAIL, TestApp};
use crate::team::audit_entries;

const PATH: &str = "/api/v1/invitations";
const SHOW: &str = "/api/v1/invitations/show";
const ACCEPT: &str = "/api/v1/invitations/accept";
const RECIPIENTS: &str = "/api/v1/notifications/recipients";
const DAY: Duration = Duration::from_secs(86_400);

fn ada() -> Value {
    json!({ "email": " Ada@Example.com", "name": "Ada", "role": "agent" })
}

fn accept_body(token: &str) -> Value {
    json!({ "token": token, "password": "a long password" })
}

pub(crate) fn token_from_link(link: &Value) -> String {
    let url = link["url"].as_str().unwrap();
    url.strip_prefix("http://panel.example/invite#").unwrap().to_owned()
}

async fn invite(admin: &Client<'_>, body: Value) -> (String, String) {
    let link = admin.post(PATH, body).await.ok(201);
    (link["id"].as_str().unwrap().to_owned(), token_from_link(&link))
}

async fn login_status(app: &TestApp, email: &str, password: &str) -> u16 {
    let body = json!({ "email": email, "password": password });
    app.anonymous().post("/api/v1/session", body).await.status
}

async fn accepting_invitation_creates_user_and_logs_in(app: TestApp) {
    let admin = app.admin().await;
    let (_, token) = invite(&admin, ada()).await;
    let listed = admin.get(PATH).await;
    let pending = listed.ok(200)["invitations"][0].clone();
    assert_eq!((&pending["email"], &pending["role"]), (&json!("ada@example.com"), &json!("agent")));
    assert!(!listed.text.contains(&token), "the link is shown once");

    let shown = app.anonymous().post(SHOW, json!({ "token": token })).await.ok(200);
    assert_eq!(shown["purpose"], "invitation");
    assert_eq!((&shown["email"], &shown["name"]), (&json!("ada@example.com"), &json!("Ada")));

    let planted = "A".repeat(43);
    let mut client = app.anonymous().with_cookie("deskbell", &planted);
    let body = json!({ "token": token, "name": "Ada Lovelace", "password": "a long password" });
    let accepted = client.post(ACCEPT, body).await;
    accepted.ok(204);
    client.store_cookies(&accepted);
    assert_ne!(client.cookies["deskbell"], planted);
    let me = client.get("/api/v1/me").await.ok(200);
    assert_eq!((&me["name"], &me["role"]), (&json!("Ada Lovelace"), &json!("agent")));
    assert_eq!(login_status(&app, "ada@example.com", "a long password").await, 204);

    app.anonymous().post(ACCEPT, accept_body(&token)).await.assert_problem(410, "invitation_used");
    app.anonymous().post(SHOW, json!({ "token": token })).await.assert_problem(410, "invitation_used");
    assert_eq!(admin.get(PATH).await.ok(200)["invitations"], json!([]));
    let audit = admin.get("/api/v1/audit").await;
    assert_eq!(audit_entries(&admin, "user.invite").await[0]["actor"], ADMIN_EMAIL);
    let created = audit_entries(&admin, "user.create").await;
    assert!(created.iter().any(|line| line["actor"] == "ada@example.com"), "{created:?}");
    assert!(!audit.text.contains(&token) && !audit.text.contains("argon2"), "{audit:?}");
}

async fn unknown_replaced_revoked_or_expired_link_is_rejected(app: TestApp) {
    let admin = app.admin().await;
    let unknown = InvitationToken::generate(&mut rand::rng()).reveal();
    for invalid_token in [unknown.as_str(), "", "../../etc/passwd"] {
        app.anonymous()
            .post(ACCEPT, accept_body(invalid_token))
            .await
            .assert_problem(404, "invitation_not_found");
        app.anonymous()
            .post(SHOW, json!({ "token": invalid_token }))
            .await
            .assert_problem(404, "invitation_not_found");
    }

    let (_, older) = invite(&admin, ada()).await;
    let (id, newer) = invite(&admin, ada()).await;
    app.anonymous().post(ACCEPT, accept_body(&older)).await.assert_problem(404, "invitation_not_found");
    admin.delete(&format!("{PATH}/{id}")).await.ok(204);
    admin.delete(&format!("{PATH}/{id}")).await.assert_problem(404, "invitation_not_found");
    app.anonymous().post(ACCEPT, accept_body(&newer)).await.assert_problem(404, "invitation_not_found");

    let (_, expired) = invite(&admin, ada()).await;
    app.clock.advance(DAY * 7);
    app.anonymous().post(ACCEPT, accept_body(&expired)).await.assert_problem(410, "invitation_expired");
    assert_eq!(app.store.count_users().await.unwrap(), 1);
}

async fn invitation_fields_are_validated(app: TestApp) {
    let admin = app.admin().await;
    let with = |key: &str, value: &str| {
        let mut body = ada();
        body[key] = value.into();
        body
    };
    admin.post(PATH, with("email", "nobody")).await.assert_field("/email");
    admin.post(PATH, with("name", "\n")).await.assert_field("/name");
    admin.post(PATH, with("role", "OWNER")).await.assert_field("/role");
    admin.post(PATH, with("email", ADMIN_EMAIL)).await.assert_problem(409, "email_taken");
    let (_, token) = invite(&admin, ada()).await;
    let short = json!({ "token": token, "password": "short" });
    app.anonymous().post(ACCEPT, short).await.assert_field("/password");

    // The address is taken before the invitation is accepted.
    let other =
        json!({ "email": "ada@example.com", "name": "A", "role": "agent", "password": "long enough" });
    admin.post("/api/v1/users", other).await.ok(201);
    app.anonymous().post(ACCEPT, accept_body(&token)).await.assert_problem(409, "email_taken");
    assert_eq!(login_status(&app, "ada@example.com", "a long password").await, 401);
}

async fn concurrent_accepts_create_one_user(app: TestApp) {
    let (_, token) = invite(&app.admin().await, ada()).await;
    let attempts = (0..4).map(|_| {
        let client = app.anonymous();
        let body = accept_body(&token);
        async move { client.post(ACCEPT, body).await.status }
    });
    let statuses = futures_util::future::join_all(attempts).await;
    assert_eq!(statuses.iter().filter(|status| **status == 204).count(), 1, "{statuses:?}");
    assert_eq!(app.store.count_users().await.unwrap(), 2);
}

async fn reset_sets_password_and_clears_sessions_and_second_factors(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let id = agent.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    crate::totp::enable_totp(&app, &agent).await;
    let reset = format!("/api/v1/users/{id}/reset");
    agent.post(&reset, json!({})).await.assert_problem(403, "forbidden");
    let first = token_from_link(&admin.post(&reset, json!({})).await.ok(200));
    let second = token_from_link(&admin.post(&reset, json!({})).await.ok(200));
    app.anonymous().post(ACCEPT, accept_body(&first)).await.assert_problem(404, "invitation_not_found");
    assert_eq!(app.anonymous().post(SHOW, json!({ "token": second })).await.ok(200)["purpose"], "reset");
    assert_eq!(
        admin.get(PATH).await.ok(200)["invitations"],
        json!([]),
        "resets are not listed as invitations"
    );
    agent.get("/api/v1/me").await.assert_problem(401, "unauthorized");

    let mut renewed = app.anonymous();
    let body = json!({ "token": second, "name": "Eve", "password": "a long password" });
    let accepted = renewed.post(ACCEPT, body).await;
    accepted.ok(204);
    renewed.store_cookies(&accepted);
    let me = renewed.get("/api/v1/me").await.ok(200);
    assert_eq!((&me["name"], &me["totp"], &me["passkeys"]), (&json!("Ada"), &json!(false), &json!(0)));
    assert_eq!(login_status(&app, "ada@example.com", "a long password").await, 204);
    app.anonymous().post(ACCEPT, accept_body(&second)).await.assert_problem(410, "invitation_used");
}

async fn reset_expires_after_one_day_or_when_user_is_disabled(app: TestApp) {
    let admin = app.admin().await;
    let id = app.agent("Ada").await.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    let user = format!("/api/v1/users/{id}");
    let reset = format!("/api/v1/users/{id}/reset");
    let expired = token_from_link(&admin.post(&reset, json!({})).await.ok(200));
    app.clock.advance(DAY);
    app.anonymous().post(ACCEPT, accept_body(&expired)).await.assert_problem(410, "invitation_expired");

    let admin = app.admin().await;
    let token = token_from_link(&admin.post(&reset, json!({})).await.ok(200));
    admin.patch(&user, json!({ "active": false })).await.ok(200);
    app.anonymous().post(ACCEPT, accept_body(&token)).await.assert_problem(404, "invitation_not_found");
    admin.post(&reset, json!({})).await.assert_problem(409, "user_disabled");
    let nobody = "/api/v1/users/01919191-9191-7191-9191-919191919191/reset";
    admin.post(nobody, json!({})).await.assert_problem(404, "user_not_found");
}

async fn reset_ends_access_before_it_is_used(app: TestApp) {
    let admin = app.admin().await;
    let eve =
        json!({ "email": "eve@example.com", "name": "Eve", "role": "admin", "password": "long enough" });
    let id = admin.post("/api/v1/users", eve).await.ok(201)["id"].as_str().unwrap().to_owned();
    let script = token_client_for(&app, &app.logged_in(id.parse().unwrap()).await, "agent").await;
    let other_script = token_client_for(&app, &admin, "agent").await;

    admin.post(&format!("/api/v1/users/{id}/reset"), json!({})).await.ok(200);

    assert_eq!(login_status(&app, "eve@example.com", "long enough").await, 401);
    script.get("/api/v1/conversations").await.ok(401);
    other_script.get("/api/v1/conversations").await.ok(200);

    app.clock.advance(DAY);
    assert_eq!(login_status(&app, "eve@example.com", "long enough").await, 401, "even once the link expires");
}

#[tokio::test]
async fn admin_cannot_reset_their_own_password() {
    let app = TestApp::on_sqlite().await;
    let admin = app.admin().await;
    let id = admin.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();

    admin.post(&format!("/api/v1/users/{id}/reset"), json!({})).await.assert_problem(409, "own_account");
}

async fn demoting_admin_revokes_their_invitations(app: TestApp) {
    let owner = app.admin().await;
    let add =
        json!({ "email": "eve@example.com", "name": "Eve", "role": "admin", "password": "long enough" });
    let eve_path =
        format!("/api/v1/users/{}", owner.post("/api/v1/users", add).await.ok(201)["id"].as_str().unwrap());
    let mut eve = app.anonymous();
    let credentials = json!({ "email": "eve@example.com", "password": "long enough" });
    eve.store_cookies(&eve.post("/api/v1/session", credentials).await);
    let (_, eve_token) =
        invite(&eve, json!({ "email": "x@example.com", "name": "X", "role": "admin" })).await;
    let (_, owner_token) = invite(&owner, ada()).await;
    owner.patch(&eve_path, json!({ "role": "agent" })).await.ok(200);
    app.anonymous().post(ACCEPT, accept_body(&eve_token)).await.assert_problem(404, "invitation_not_found");
    app.anonymous().post(ACCEPT, accept_body(&owner_token)).await.ok(204);
}

on_each_database! {
    accepting_invitation_creates_user_and_logs_in,
    accepting_links_the_invitees_phone_even_after_corrections,
    second_invitation_to_an_address_does_not_inherit_the_phone,
    unknown_replaced_revoked_or_expired_link_is_rejected,
    invitation_fields_are_validated,
    concurrent_accepts_create_one_user,
    reset_sets_password_and_clears_sessions_and_second_factors,
    reset_expires_after_one_day_or_when_user_is_disabled,
    reset_ends_access_before_it_is_used,
    demoting_admin_revokes_their_invitations,
}

#[tokio::test]
async fn link_attempts_are_rate_limited() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "4")]).await;
    for path in [SHOW, ACCEPT, SHOW, ACCEPT] {
        let mut body = accept_body("guess");
        if path == SHOW {
            body.as_object_mut().unwrap().remove("password");
        }
        app.anonymous().post(path, body).await.assert_problem(404, "invitation_not_found");
    }
    app.anonymous().post(ACCEPT, accept_body("guess")).await.assert_problem(429, "too_many_requests");
}

async fn accepting_links_the_invitees_phone_even_after_corrections(app: TestApp) {
    let admin = app.admin().await;
    for (name, email, phone) in [
        ("Office", "kim@example.com", "+14155550101"),
        ("Kim", "other@example.com", "+14155550102"),
        ("Kim", "Kim@example.com", "+14155550103"),
    ] {
        admin
            .post(RECIPIENTS, json!({ "name": name, "email": email, "phone": phone, "role": "manager" }))
            .await
            .ok(201);
    }
    invite(&admin, json!({ "name": "Kim", "email": "kim@example.com", "role": "agent" })).await;
    let pending = admin.get("/api/v1/invitations").await.ok(200);
    let id = pending["invitations"][0]["recipient_id"].as_str().unwrap();
    let corrected =
        json!({ "name": "Kym Park", "email": "kim@example.com", "role": "agent", "recipient_id": id });
    let (_, token) = invite(&admin, corrected).await;
    admin
        .patch(&format!("{RECIPIENTS}/{id}"), json!({ "name": "Kym", "email": "kym@example.com" }))
        .await
        .ok(200);
    let accept = json!({ "token": token, "name": "Office", "password": "four words in a row" });
    assert_eq!(app.anonymous().post("/api/v1/invitations/accept", accept).await.status, 204);

    let listed = admin.get(RECIPIENTS).await.ok(200);
    let managers =
        listed["recipients"].as_array().unwrap().iter().filter(|person| person["role"] == "manager");
    let linked: Vec<_> =
        managers.filter(|person| !person["user_id"].is_null()).map(|person| &person["phone"]).collect();
    assert_eq!(linked, ["+14155550103"]);
}

async fn second_invitation_to_an_address_does_not_inherit_the_phone(app: TestApp) {
    const OFFICE: &str = "office@example.com";
    let admin = app.admin().await;
    let bob = json!({ "name": "Bob", "email": OFFICE, "phone": "+14155550101", "role": "manager" });
    let bobs_phone = admin.post(RECIPIENTS, bob).await.ok(201)["id"].take();
    invite(&admin, json!({ "name": "Bob", "email": OFFICE, "role": "agent", "recipient_id": bobs_phone }))
        .await;

    let (_, token) = invite(&admin, json!({ "name": "Carol", "email": OFFICE, "role": "agent" })).await;
    app.anonymous().post(ACCEPT, accept_body(&token)).await.ok(204);

    let listed = admin.get(RECIPIENTS).await.ok(200);
    let bob = listed["recipients"].as_array().unwrap().iter().find(|person| person["id"] == bobs_phone);
    assert_eq!(bob.unwrap()["user_id"], Value::Null);
}
