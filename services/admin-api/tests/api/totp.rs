//! Authenticator app codes and recovery codes.

use std::time::Duration;

use deskbell_domain::Clock as _;
use reqwest::Method;
use serde_json::json;
use totp_rs::{Builder, Secret};

use crate::app::{ADMIN_EMAIL, ADMIN_PASSWORD, TestApp};
use crate::client::{Answer, Client};
use crate::team::audited;

const PATH: &str = "/api/v1/me/totp";
const CONFIRM: &str = "/api/v1/me/totp/confirm";
const STEP: Duration = Duration::from_secs(30);

/// A user's authenticator app.
pub(crate) struct App {
    secret: String,
    pub(crate) recovery_codes: Vec<String>,
}

impl App {
    fn code(&self, app: &TestApp) -> String {
        let secret = Secret::try_from_base32(&self.secret).unwrap();
        let totp = Builder::new().with_secret(secret).build().unwrap();
        totp.generate(app.clock.now().as_unix_millis() / 1_000).to_string()
    }
}

/// Enrolls a new authenticator app and confirms it with a code.
pub(crate) async fn switched_on(app: &TestApp, client: &Client<'_>) -> App {
    let begun = client.post(PATH, json!({})).await.ok(200);
    let mut phone = App { secret: begun["secret"].as_str().unwrap().to_owned(), recovery_codes: Vec::new() };
    let confirmed = client.post(CONFIRM, json!({ "code": phone.code(app) })).await.ok(200);
    let codes = confirmed["recovery_codes"].as_array().unwrap().iter();
    phone.recovery_codes = codes.map(|code| code.as_str().unwrap().to_owned()).collect();
    phone
}

async fn log_in(app: &TestApp, password: &str, code: Option<&str>) -> Answer {
    let mut body = json!({ "email": ADMIN_EMAIL, "password": password });
    if let Some(code) = code {
        body["code"] = code.into();
    }
    app.anonymous().post("/api/v1/session", body).await
}

async fn once_confirmed_a_code_is_asked_for(app: TestApp) {
    let admin = app.admin().await;
    let begun = admin.post(PATH, json!({})).await.ok(200);
    let url = begun["otpauth_url"].as_str().unwrap();
    assert!(url.starts_with("otpauth://totp/"), "{url}");
    assert!(url.contains(begun["secret"].as_str().unwrap()) && url.contains("owner%40example.com"), "{url}");
    log_in(&app, ADMIN_PASSWORD, None).await.ok(204);
    admin.post(CONFIRM, json!({ "code": "000000" })).await.assert_field("/code");

    let phone = switched_on(&app, &admin).await;
    assert_eq!(phone.recovery_codes.len(), 10);
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["totp"], true);
    admin.post(PATH, json!({})).await.assert_problem(409, "totp_on");
    admin.post(CONFIRM, json!({ "code": phone.code(&app) })).await.assert_problem(409, "totp_not_begun");

    app.clock.advance(STEP);
    for nothing in [None, Some(""), Some(" ")] {
        log_in(&app, ADMIN_PASSWORD, nothing).await.assert_problem(401, "code_required");
    }
    log_in(&app, ADMIN_PASSWORD, Some("000000")).await.assert_problem(401, "wrong_code");
    let wrong = log_in(&app, "wrong password", Some(&phone.code(&app))).await;
    wrong.assert_problem(401, "wrong_credentials");
    let unasked = log_in(&app, "wrong password", None).await;
    assert_eq!(wrong.text, unasked.text, "a wrong password does not reveal that TOTP is enabled");
    let spaced = phone.code(&app);
    log_in(&app, ADMIN_PASSWORD, Some(&format!("{} {}", &spaced[..3], &spaced[3..]))).await.ok(204);
}

async fn no_code_is_good_twice(app: TestApp) {
    let admin = app.admin().await;
    let phone = switched_on(&app, &admin).await;
    let used = phone.code(&app);
    log_in(&app, ADMIN_PASSWORD, Some(&used)).await.assert_problem(401, "wrong_code");
    app.clock.advance(STEP);
    log_in(&app, ADMIN_PASSWORD, Some(&used)).await.assert_problem(401, "wrong_code");

    let next = phone.code(&app);
    let tries = (0..4).map(|_| log_in(&app, ADMIN_PASSWORD, Some(&next)));
    let statuses: Vec<u16> =
        futures_util::future::join_all(tries).await.iter().map(|answer| answer.status).collect();
    assert_eq!(statuses.iter().filter(|status| **status == 204).count(), 1, "{statuses:?}");
    log_in(&app, ADMIN_PASSWORD, Some(&next)).await.assert_problem(401, "wrong_code");
    app.clock.advance(STEP);
    log_in(&app, ADMIN_PASSWORD, Some(&phone.code(&app))).await.ok(204);
}

async fn a_clock_may_be_a_step_off_and_no_more(app: TestApp) {
    let phone = switched_on(&app, &app.admin().await).await;
    app.clock.advance(STEP * 10);
    let old = phone.code(&app);
    app.clock.advance(STEP * 2);
    log_in(&app, ADMIN_PASSWORD, Some(&old)).await.assert_problem(401, "wrong_code");
    let slow = phone.code(&app);
    app.clock.advance(STEP);
    log_in(&app, ADMIN_PASSWORD, Some(&slow)).await.ok(204);
}

async fn each_recovery_code_is_good_once(app: TestApp) {
    let admin = app.admin().await;
    let phone = switched_on(&app, &admin).await;
    let typed = phone.recovery_codes[3].to_uppercase().replace('-', " ");
    log_in(&app, ADMIN_PASSWORD, Some(&typed)).await.ok(204);
    log_in(&app, ADMIN_PASSWORD, Some(&typed)).await.assert_problem(401, "wrong_code");
    log_in(&app, ADMIN_PASSWORD, Some(&phone.recovery_codes[4])).await.ok(204);
    log_in(&app, ADMIN_PASSWORD, Some("0000-0000-0000-0000")).await.assert_problem(401, "wrong_code");

    let other = app.agent("Ada").await;
    let others = switched_on(&app, &other).await;
    log_in(&app, ADMIN_PASSWORD, Some(&others.recovery_codes[0])).await.assert_problem(401, "wrong_code");

    assert_eq!(audited(&admin, "user.recovery_code").await.len(), 2);
    let audit = admin.get("/api/v1/audit").await;
    for secret in phone.recovery_codes.iter().chain([&phone.secret]) {
        assert!(!audit.text.contains(secret.as_str()), "{audit:?}");
    }
}

async fn the_password_switches_it_off(app: TestApp) {
    let admin = app.admin().await;
    let phone = switched_on(&app, &admin).await;
    let off =
        async |password: &str| admin.call(Method::DELETE, PATH, Some(json!({ "password": password }))).await;
    off("wrong password").await.assert_field("/password");
    admin.delete(PATH).await.assert_problem(415, "unsupported_media_type");
    off(ADMIN_PASSWORD).await.ok(204);
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["totp"], false);
    log_in(&app, ADMIN_PASSWORD, None).await.ok(204);

    let renewed = switched_on(&app, &admin).await;
    assert_ne!(renewed.secret, phone.secret);
    log_in(&app, ADMIN_PASSWORD, Some(&phone.recovery_codes[0])).await.assert_problem(401, "wrong_code");
    let told = audited(&admin, "user.totp").await;
    let on = told.iter().filter(|line| line["detail"]["on"] == true).count();
    assert_eq!((told.len(), on), (3, 2), "{told:?}");
}

async fn codes_are_tried_only_so_often(app: TestApp) {
    switched_on(&app, &app.admin().await).await;
    let mut refused = None;
    for attempt in 0..70 {
        let answer = log_in(&app, ADMIN_PASSWORD, Some("000000")).await;
        if answer.status == 429 {
            refused = Some(attempt);
            break;
        }
        answer.assert_problem(401, "wrong_code");
    }
    assert!(refused.is_some(), "code attempts were never rate limited");
}

on_each_database! {
    once_confirmed_a_code_is_asked_for,
    no_code_is_good_twice,
    a_clock_may_be_a_step_off_and_no_more,
    each_recovery_code_is_good_once,
    the_password_switches_it_off,
}

#[tokio::test]
async fn a_thief_of_the_password_cannot_guess_on() {
    codes_are_tried_only_so_often(TestApp::on_sqlite().await).await;
}
