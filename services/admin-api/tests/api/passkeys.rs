use deskbell_testkit::in_process_service::Database;
use std::time::Duration;

use serde_json::{Value, json};

use crate::client::{Client, TestResponse};
use crate::fake_authenticator::{Authenticator, PRESENT};
use crate::harness::{ADMIN_PASSWORD, TestApp};
use crate::team::audit_entries;

const PASSKEYS: &str = "/api/v1/me/passkeys";
const BEGIN: &str = "/api/v1/me/passkeys/begin";
const LOG_IN: &str = "/api/v1/session/passkey";
const BEGIN_LOG_IN: &str = "/api/v1/session/passkey/begin";

fn password() -> Value {
    json!({ "password": ADMIN_PASSWORD })
}

async fn register_passkey(client: &Client<'_>, name: &str) -> (Authenticator, String) {
    let mut device = Authenticator::new();
    let challenge = client.post(BEGIN, password()).await.ok(200);
    let credential = device.create(&challenge["options"]);
    let passkey =
        client.post(PASSKEYS, challenge_response(&challenge, &credential, Some(name))).await.ok(201);
    assert_eq!(passkey["name"], name);
    (device, passkey["id"].as_str().unwrap().to_owned())
}

fn challenge_response(challenge: &Value, credential: &Value, name: Option<&str>) -> Value {
    let mut body = json!({ "challenge_id": challenge["challenge_id"], "credential": credential });
    if let Some(name) = name {
        body["name"] = name.into();
    }
    body
}

pub(crate) async fn log_in(app: &TestApp, device: &mut Authenticator) -> TestResponse {
    let challenge = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&challenge["options"]);
    app.anonymous().post(LOG_IN, challenge_response(&challenge, &credential, None)).await
}

async fn passkey_logs_in_without_email_password_or_code(app: TestApp) {
    let admin = app.admin().await;
    crate::totp::enable_totp(&app, &admin).await;
    admin.post(BEGIN, json!({ "password": "a browser left open" })).await.assert_field("/password");
    let challenge = admin.post(BEGIN, password()).await.ok(200);
    let options = &challenge["options"];
    assert_eq!(options["rp"]["id"], "panel.example");
    assert_eq!(options["authenticatorSelection"]["residentKey"], "required");
    assert_eq!(options["authenticatorSelection"]["userVerification"], "required");
    let (mut device, _) = register_passkey(&admin, "Phone").await;
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["passkeys"], 1);

    let planted = "A".repeat(43);
    let mut client = app.anonymous().with_cookie("deskbell", &planted);
    let challenge = client.post(BEGIN_LOG_IN, json!({})).await.ok(200);
    assert_eq!(challenge["options"]["userVerification"], "required");
    let credential = device.get(&challenge["options"]);
    let done = client.post(LOG_IN, challenge_response(&challenge, &credential, None)).await;
    done.ok(204);
    client.store_cookies(&done);
    assert_ne!(client.cookies["deskbell"], planted);
    assert_eq!(client.get("/api/v1/me").await.ok(200)["email"], "owner@example.com");
    log_in(&app, &mut device).await.ok(204);

    let listed = admin.get(PASSKEYS).await.ok(200);
    assert!(listed["passkeys"][0]["last_used_at"].is_string(), "{listed}");
    let lines = audit_entries(&admin, "passkey.add").await;
    assert_eq!(lines.len(), 1);
    assert_eq!(lines[0]["detail"]["name"], "Phone");
}

async fn only_own_passkey_confirms_identity(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let (mut own, _) = register_passkey(&admin, "Phone").await;
    let (mut foreign, _) = register_passkey(&agent, "Phone").await;
    app.clock.advance(Duration::from_secs(601));
    let confirm = async |device: &mut Authenticator| {
        let challenge = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
        let credential = device.get(&challenge["options"]);
        admin
            .post(
                "/api/v1/session/confirm",
                json!({ "passkey": challenge_response(&challenge, &credential, None) }),
            )
            .await
    };
    confirm(&mut foreign).await.assert_problem(401, "wrong_passkey");
    admin.post("/api/v1/me/totp", json!({})).await.assert_problem(403, "confirm_first");
    confirm(&mut own).await.ok(204);
    admin.post("/api/v1/me/totp", json!({})).await.ok(200);
}

async fn challenge_is_single_use_expires_and_is_bound_to_user(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let (mut device, _) = register_passkey(&admin, "Phone").await;
    let challenge = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&challenge["options"]);
    let body = challenge_response(&challenge, &credential, None);
    let clients = [app.anonymous(), app.anonymous()];
    let (one, other) =
        tokio::join!(clients[0].post(LOG_IN, body.clone()), clients[1].post(LOG_IN, body.clone()));
    let mut statuses = [one.status, other.status];
    statuses.sort_unstable();
    assert_eq!(statuses, [204, 409]);
    app.anonymous().post(LOG_IN, body).await.assert_problem(409, "challenge_gone");

    let challenge = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&challenge["options"]);
    app.clock.advance(Duration::from_secs(300));
    app.anonymous()
        .post(LOG_IN, challenge_response(&challenge, &credential, None))
        .await
        .assert_problem(409, "challenge_gone");

    // An agent's registration challenge works neither for the admin nor for a login.
    for foreign in [true, false] {
        let challenge = agent.post(BEGIN, password()).await.ok(200);
        let mut other = Authenticator::new();
        let created = other.create(&challenge["options"]);
        let rejected = if foreign {
            admin.post(PASSKEYS, challenge_response(&challenge, &created, Some("Stolen"))).await
        } else {
            app.anonymous()
                .post(
                    LOG_IN,
                    challenge_response(
                        &challenge,
                        &other.get(
                            &json!({ "challenge": challenge["options"]["challenge"], "rpId": "panel.example" }),
                        ),
                        None,
                    ),
                )
                .await
        };
        rejected.assert_problem(409, "challenge_gone");
        agent
            .post(PASSKEYS, challenge_response(&challenge, &created, Some("Late")))
            .await
            .assert_problem(409, "challenge_gone");
    }
}

async fn invalid_assertions_are_rejected(app: TestApp) {
    let admin = app.admin().await;
    let (device, id) = register_passkey(&admin, "Phone").await;
    let rejected = async |change: &dyn Fn(&mut Authenticator), label: &str| {
        let mut device = device.clone();
        change(&mut device);
        let response = log_in(&app, &mut device).await;
        assert_eq!(
            (response.status, response.json()["code"].as_str()),
            (401, Some("wrong_passkey")),
            "{label}: {response:?}"
        );
        assert!(response.cookies().is_empty());
        response.text
    };
    let first =
        rejected(&|device| device.origin = "http://panel.example.evil.example".to_owned(), "another site")
            .await;
    let texts = [
        rejected(&|device| device.flags = PRESENT, "user not verified").await,
        rejected(&|device| *device = Authenticator::new(), "unknown").await,
        rejected(&|device| device.user_handle = "AZGRkZGRcZGRkZGRkZGRkQ".to_owned(), "another user").await,
        rejected(&|device| device.origin = "https://panel.example".to_owned(), "another scheme").await,
    ];
    assert!(texts.iter().all(|text| *text == first), "rejections are indistinguishable: {texts:?}");

    let mut device = device;
    let challenge = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let mut credential = device.get(&challenge["options"]);
    let other = Authenticator::new().get(&challenge["options"]);
    credential["response"]["signature"] = other["response"]["signature"].clone();
    app.anonymous()
        .post(LOG_IN, challenge_response(&challenge, &credential, None))
        .await
        .assert_problem(401, "wrong_passkey");

    log_in(&app, &mut device).await.ok(204);
    device.counter = 0;
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
    device.counter = 10;
    log_in(&app, &mut device).await.ok(204);

    let path = format!("{PASSKEYS}/{id}");
    let own = app.agent("Ada").await;
    own.delete(&path).await.assert_problem(404, "passkey_not_found");
    admin.delete(&path).await.ok(204);
    admin.delete(&path).await.assert_problem(404, "passkey_not_found");
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
}

async fn deactivation_or_reset_invalidates_passkey(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let (mut device, _) = register_passkey(&agent, "Phone").await;
    log_in(&app, &mut device).await.ok(204);
    let id = agent.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    admin.patch(&format!("/api/v1/users/{id}"), json!({ "active": false })).await.ok(200);
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
    admin.patch(&format!("/api/v1/users/{id}"), json!({ "active": true })).await.ok(200);
    let reset = admin.post(&format!("/api/v1/users/{id}/reset"), json!({})).await.ok(200);
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
    let body = json!({ "token": crate::invitations::token_from_link(&reset), "password": "a long password" });
    app.anonymous().post("/api/v1/invitations/accept", body).await.ok(204);
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
}

async fn registration_rejects_duplicate_or_unverified_device(app: TestApp) {
    let admin = app.admin().await;
    let agent = app.agent("Ada").await;
    let (mut device, _) = register_passkey(&admin, "Phone").await;
    let challenge = agent.post(BEGIN, password()).await.ok(200);
    let credential = device.create(&challenge["options"]);
    agent
        .post(PASSKEYS, challenge_response(&challenge, &credential, Some("Same")))
        .await
        .assert_problem(409, "passkey_known");

    for (flags, origin) in [(PRESENT, "http://panel.example"), (5, "http://evil.example")] {
        let mut device = Authenticator::new();
        device.flags = flags;
        device.origin = origin.to_owned();
        let challenge = admin.post(BEGIN, password()).await.ok(200);
        let known = &challenge["options"]["excludeCredentials"];
        assert_eq!(known.as_array().unwrap().len(), 1, "existing credentials are excluded");
        let credential = device.create(&challenge["options"]);
        admin
            .post(PASSKEYS, challenge_response(&challenge, &credential, Some("Bad")))
            .await
            .assert_field("/credential");
    }
    let challenge = admin.post(BEGIN, password()).await.ok(200);
    let credential = Authenticator::new().create(&challenge["options"]);
    admin.post(PASSKEYS, challenge_response(&challenge, &credential, Some(""))).await.assert_field("/name");
    admin
        .post(PASSKEYS, challenge_response(&challenge, &json!({}), Some("x")))
        .await
        .assert_problem(422, "invalid_body");
}

on_each_database! {
    passkey_logs_in_without_email_password_or_code,
    challenge_is_single_use_expires_and_is_bound_to_user,
    invalid_assertions_are_rejected,
    deactivation_or_reset_invalidates_passkey,
    registration_rejects_duplicate_or_unverified_device,
    only_own_passkey_confirms_identity,
}

#[tokio::test]
async fn challenge_can_be_completed_on_another_instance() {
    let database = Database::postgres().await;
    let (one, other) =
        tokio::join!(TestApp::with(database.clone(), &[]), TestApp::with(database.clone(), &[]));
    let (mut device, _) = register_passkey(&one.admin().await, "Phone").await;
    let challenge = one.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&challenge["options"]);
    other.anonymous().post(LOG_IN, challenge_response(&challenge, &credential, None)).await.ok(204);
}

#[tokio::test]
async fn passkeys_require_hostname() {
    let app = TestApp::with(Database::sqlite(), &[("PUBLIC_ADMIN_URL", "http://127.0.0.1:8081")]).await;
    app.anonymous().post(BEGIN_LOG_IN, json!({})).await.assert_problem(409, "passkeys_unavailable");
    app.admin().await.post(BEGIN, password()).await.assert_problem(409, "passkeys_unavailable");
}

#[tokio::test]
async fn challenges_are_rate_limited_per_ip() {
    let app = TestApp::on_sqlite().await;
    // The limit refills by one request every three seconds, so a slow machine gets more through.
    let mut request_count = 0;
    let rejected = loop {
        let response = app.anonymous().post(BEGIN_LOG_IN, json!({})).await;
        if response.status != 200 || request_count == 1_000 {
            break response;
        }
        request_count += 1;
    };
    rejected.assert_problem(429, "too_many_requests");
    assert!(request_count >= 20, "{request_count}");
}
