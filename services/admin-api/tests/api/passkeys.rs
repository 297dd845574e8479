use deskbell_testkit::service::Database;
use std::time::Duration;

use serde_json::{Value, json};

use crate::app::{ADMIN_PASSWORD, TestApp};
use crate::authenticator::{Authenticator, PRESENT};
use crate::client::{Answer, Client};
use crate::team::audited;

const MINE: &str = "/api/v1/me/passkeys";
const BEGIN: &str = "/api/v1/me/passkeys/begin";
const LOG_IN: &str = "/api/v1/session/passkey";
const BEGIN_LOG_IN: &str = "/api/v1/session/passkey/begin";

fn password() -> Value {
    json!({ "password": ADMIN_PASSWORD })
}

async fn added(client: &Client<'_>, name: &str) -> (Authenticator, String) {
    let mut device = Authenticator::new();
    let begun = client.post(BEGIN, password()).await.ok(200);
    let credential = device.create(&begun["options"]);
    let passkey = client.post(MINE, answer(&begun, &credential, Some(name))).await.ok(201);
    assert_eq!(passkey["name"], name);
    (device, passkey["id"].as_str().unwrap().to_owned())
}

fn answer(begun: &Value, credential: &Value, name: Option<&str>) -> Value {
    let mut body = json!({ "challenge_id": begun["challenge_id"], "credential": credential });
    if let Some(name) = name {
        body["name"] = name.into();
    }
    body
}

async fn log_in(app: &TestApp, device: &mut Authenticator) -> Answer {
    let begun = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&begun["options"]);
    app.anonymous().post(LOG_IN, answer(&begun, &credential, None)).await
}

async fn a_passkey_logs_in_without_address_password_or_code(app: TestApp) {
    let admin = app.admin().await;
    crate::totp::switched_on(&app, &admin).await;
    admin.post(BEGIN, json!({ "password": "a browser left open" })).await.assert_field("/password");
    let begun = admin.post(BEGIN, password()).await.ok(200);
    let options = &begun["options"];
    assert_eq!(options["rp"]["id"], "panel.example");
    assert_eq!(options["authenticatorSelection"]["residentKey"], "required");
    assert_eq!(options["authenticatorSelection"]["userVerification"], "required");
    let (mut device, _) = added(&admin, "Phone").await;
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["passkeys"], 1);

    let planted = "A".repeat(43);
    let mut client = app.anonymous().with_cookie("deskbell", &planted);
    let begun = client.post(BEGIN_LOG_IN, json!({})).await.ok(200);
    assert_eq!(begun["options"]["userVerification"], "required");
    let credential = device.get(&begun["options"]);
    let done = client.post(LOG_IN, answer(&begun, &credential, None)).await;
    done.ok(204);
    client.keep_cookies(&done);
    assert_ne!(client.cookies["deskbell"], planted);
    assert_eq!(client.get("/api/v1/me").await.ok(200)["email"], "owner@example.com");
    log_in(&app, &mut device).await.ok(204);

    let listed = admin.get(MINE).await.ok(200);
    assert!(listed["passkeys"][0]["last_used_at"].is_string(), "{listed}");
    let lines = audited(&admin, "passkey.add").await;
    assert_eq!(lines.len(), 1);
    assert_eq!(lines[0]["detail"]["name"], "Phone");
}

async fn a_passkey_shows_who_sits_there_and_nobody_else_does(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    let (mut own, _) = added(&admin, "Phone").await;
    let (mut foreign, _) = added(&agent, "Phone").await;
    app.clock.advance(Duration::from_secs(601));
    let confirm = async |device: &mut Authenticator| {
        let begun = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
        let credential = device.get(&begun["options"]);
        admin.post("/api/v1/session/confirm", json!({ "passkey": answer(&begun, &credential, None) })).await
    };
    confirm(&mut foreign).await.assert_problem(401, "wrong_passkey");
    admin.post("/api/v1/me/totp", json!({})).await.assert_problem(403, "confirm_first");
    confirm(&mut own).await.ok(204);
    admin.post("/api/v1/me/totp", json!({})).await.ok(200);
}

async fn a_challenge_is_answered_once_in_time_and_by_the_one_it_was_for(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    let (mut device, _) = added(&admin, "Phone").await;
    let begun = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&begun["options"]);
    let body = answer(&begun, &credential, None);
    let tries = [app.anonymous(), app.anonymous()];
    let (one, other) = tokio::join!(tries[0].post(LOG_IN, body.clone()), tries[1].post(LOG_IN, body.clone()));
    let mut statuses = [one.status, other.status];
    statuses.sort_unstable();
    assert_eq!(statuses, [204, 409]);
    app.anonymous().post(LOG_IN, body).await.assert_problem(409, "challenge_gone");

    let begun = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&begun["options"]);
    app.clock.advance(Duration::from_secs(300));
    app.anonymous()
        .post(LOG_IN, answer(&begun, &credential, None))
        .await
        .assert_problem(409, "challenge_gone");

    // An agent's registration challenge works neither for the admin nor for a login.
    for foreign in [true, false] {
        let begun = agent.post(BEGIN, password()).await.ok(200);
        let mut other = Authenticator::new();
        let created = other.create(&begun["options"]);
        let refused = if foreign {
            admin.post(MINE, answer(&begun, &created, Some("Stolen"))).await
        } else {
            app.anonymous()
                .post(
                    LOG_IN,
                    answer(
                        &begun,
                        &other.get(
                            &json!({ "challenge": begun["options"]["challenge"], "rpId": "panel.example" }),
                        ),
                        None,
                    ),
                )
                .await
        };
        refused.assert_problem(409, "challenge_gone");
        agent.post(MINE, answer(&begun, &created, Some("Late"))).await.assert_problem(409, "challenge_gone");
    }
}

async fn what_is_not_good_opens_nothing(app: TestApp) {
    let admin = app.admin().await;
    let (device, id) = added(&admin, "Phone").await;
    let refused = async |change: &dyn Fn(&mut Authenticator), what: &str| {
        let mut device = device.clone();
        change(&mut device);
        let answer = log_in(&app, &mut device).await;
        assert_eq!(
            (answer.status, answer.json()["code"].as_str()),
            (401, Some("wrong_passkey")),
            "{what}: {answer:?}"
        );
        assert!(answer.cookies().is_empty());
        answer.text
    };
    let first =
        refused(&|device| device.origin = "http://panel.example.evil.example".to_owned(), "another site")
            .await;
    let texts = [
        refused(&|device| device.flags = PRESENT, "nobody has checked who holds the phone").await,
        refused(&|device| *device = Authenticator::new(), "unknown").await,
        refused(&|device| device.user_handle = "AZGRkZGRcZGRkZGRkZGRkQ".to_owned(), "another user").await,
        refused(&|device| device.origin = "https://panel.example".to_owned(), "another scheme").await,
    ];
    assert!(texts.iter().all(|text| *text == first), "rejections are indistinguishable: {texts:?}");

    let mut device = device;
    let begun = app.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let mut credential = device.get(&begun["options"]);
    let other = Authenticator::new().get(&begun["options"]);
    credential["response"]["signature"] = other["response"]["signature"].clone();
    app.anonymous()
        .post(LOG_IN, answer(&begun, &credential, None))
        .await
        .assert_problem(401, "wrong_passkey");

    log_in(&app, &mut device).await.ok(204);
    device.counter = 0;
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
    device.counter = 10;
    log_in(&app, &mut device).await.ok(204);

    let (path, own) = (format!("{MINE}/{id}"), app.agent("Ada").await);
    own.delete(&path).await.assert_problem(404, "passkey_not_found");
    admin.delete(&path).await.ok(204);
    admin.delete(&path).await.assert_problem(404, "passkey_not_found");
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
}

async fn a_passkey_of_somebody_who_is_switched_off_opens_nothing(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    let (mut device, _) = added(&agent, "Phone").await;
    log_in(&app, &mut device).await.ok(204);
    let id = agent.get("/api/v1/me").await.ok(200)["id"].as_str().unwrap().to_owned();
    admin.patch(&format!("/api/v1/users/{id}"), json!({ "active": false })).await.ok(200);
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
    admin.patch(&format!("/api/v1/users/{id}"), json!({ "active": true })).await.ok(200);
    let reset = admin.post(&format!("/api/v1/users/{id}/reset"), json!({})).await.ok(200);
    let body = json!({ "token": crate::invitations::token_in(&reset), "password": "a long password" });
    app.anonymous().post("/api/v1/invitations/accept", body).await.ok(204);
    log_in(&app, &mut device).await.assert_problem(401, "wrong_passkey");
}

async fn a_device_is_added_once_and_only_with_its_user_verified(app: TestApp) {
    let (admin, agent) = (app.admin().await, app.agent("Ada").await);
    let (mut device, _) = added(&admin, "Phone").await;
    let begun = agent.post(BEGIN, password()).await.ok(200);
    let credential = device.create(&begun["options"]);
    agent.post(MINE, answer(&begun, &credential, Some("Same"))).await.assert_problem(409, "passkey_known");

    for (flags, origin) in [(PRESENT, "http://panel.example"), (5, "http://evil.example")] {
        let mut device = Authenticator::new();
        (device.flags, device.origin) = (flags, origin.to_owned());
        let begun = admin.post(BEGIN, password()).await.ok(200);
        let known = &begun["options"]["excludeCredentials"];
        assert_eq!(known.as_array().unwrap().len(), 1, "existing credentials are excluded");
        let credential = device.create(&begun["options"]);
        admin.post(MINE, answer(&begun, &credential, Some("Bad"))).await.assert_field("/credential");
    }
    let begun = admin.post(BEGIN, password()).await.ok(200);
    let credential = Authenticator::new().create(&begun["options"]);
    admin.post(MINE, answer(&begun, &credential, Some(""))).await.assert_field("/name");
    admin.post(MINE, answer(&begun, &json!({}), Some("x"))).await.assert_problem(422, "invalid_body");
}

on_each_database! {
    a_passkey_logs_in_without_address_password_or_code,
    a_challenge_is_answered_once_in_time_and_by_the_one_it_was_for,
    what_is_not_good_opens_nothing,
    a_passkey_of_somebody_who_is_switched_off_opens_nothing,
    a_device_is_added_once_and_only_with_its_user_verified,
    a_passkey_shows_who_sits_there_and_nobody_else_does,
}

#[tokio::test]
async fn any_instance_checks_what_another_one_asked() {
    let database = Database::postgres().await;
    let (one, other) =
        tokio::join!(TestApp::with(database.clone(), &[]), TestApp::with(database.clone(), &[]));
    let (mut device, _) = added(&one.admin().await, "Phone").await;
    let begun = one.anonymous().post(BEGIN_LOG_IN, json!({})).await.ok(200);
    let credential = device.get(&begun["options"]);
    other.anonymous().post(LOG_IN, answer(&begun, &credential, None)).await.ok(204);
}

#[tokio::test]
async fn without_a_host_name_there_are_no_passkeys() {
    let app = TestApp::with(Database::sqlite(), &[("PUBLIC_ADMIN_URL", "http://127.0.0.1:8081")]).await;
    app.anonymous().post(BEGIN_LOG_IN, json!({})).await.assert_problem(409, "passkeys_unavailable");
    app.admin().await.post(BEGIN, password()).await.assert_problem(409, "passkeys_unavailable");
}

#[tokio::test]
async fn one_address_is_asked_only_so_often() {
    let app = TestApp::on_sqlite().await;
    // The limit refills by one request every three seconds, so a slow machine gets more through.
    let mut asked = 0;
    let refused = loop {
        let answer = app.anonymous().post(BEGIN_LOG_IN, json!({})).await;
        if answer.status != 200 || asked == 1_000 {
            break answer;
        }
        asked += 1;
    };
    refused.assert_problem(429, "too_many_requests");
    assert!(asked >= 20, "{asked}");
}
