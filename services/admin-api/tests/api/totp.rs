//! Authenticator app codes and recovery codes.

use std::time::Duration;

use deskbell_domain::Clock as _;
use reqwest::Method;
use serde_json::json;
use totp_rs::{Builder, Secret};

use crate::client::{Client, TestResponse};
use crate::harness::{ADMIN_EMAIL, ADMIN_PASSWORD, TestApp};
use crate::team::audit_entries;

const PATH: &str = "/api/v1/me/totp";
const CONFIRM: &str = "/api/v1/me/totp/confirm";
const STEP: Duration = Duration::from_secs(30);

/// A user's authenticator app.
pub(crate) struct TotpApp {
    secret: String,
    pub(crate) recovery_codes: Vec<String>,
}

impl TotpApp {
    fn code(&self, app: &TestApp) -> String {
        let secret = Secret::try_from_base32(&self.secret).unwrap();
        let totp = Builder::new().with_secret(secret).build().unwrap();
        totp.generate(app.clock.now().as_unix_millis() / 1_000).to_string()
    }
}

/// Enrolls a new authenticator app and confirms it with a code.
pub(crate) async fn enable_totp(app: &TestApp, client: &Client<'_>) -> TotpApp {
    let enrollment = client.post(PATH, json!({})).await.ok(200);
    let mut phone =
        TotpApp { secret: enrollment["secret"].as_str().unwrap().to_owned(), recovery_codes: Vec::new() };
    let confirmed = client.post(CONFIRM, json!({ "code": phone.code(app) })).await.ok(200);
    let codes = confirmed["recovery_codes"].as_array().unwrap().iter();
    phone.recovery_codes = codes.map(|code| code.as_str().unwrap().to_owned()).collect();
    phone
}

pub(crate) async fn log_in(app: &TestApp, password: &str, code: Option<&str>) -> TestResponse {
    let mut body = json!({ "email": ADMIN_EMAIL, "password": password });
    if let Some(code) = code {
        body["code"] = code.into();
    }
    app.anonymous().post("/api/v1/session", body).await
}

async fn login_requires_code_after_confirmation(app: TestApp) {
    let admin = app.admin().await;
    let enrollment = admin.post(PATH, json!({})).await.ok(200);
    let url = enrollment["otpauth_url"].as_str().unwrap();
    assert!(url.starts_with("otpauth://totp/"), "{url}");
    assert!(
        url.contains(enrollment["secret"].as_str().unwrap()) && url.contains("owner%40example.com"),
        "{url}"
    );
    log_in(&app, ADMIN_PASSWORD, None).await.ok(204);
    admin.post(CONFIRM, json!({ "code": "000000" })).await.assert_field("/code");

    let phone = enable_totp(&app, &admin).await;
    assert_eq!(phone.recovery_codes.len(), 10);
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["totp"], true);
    admin.post(PATH, json!({})).await.assert_problem(409, "totp_on");
    admin.post(CONFIRM, json!({ "code": phone.code(&app) })).await.assert_problem(409, "totp_not_begun");

    app.clock.advance(STEP);
    for blank in [None, Some(""), Some(" ")] {
        log_in(&app, ADMIN_PASSWORD, blank).await.assert_problem(401, "code_required");
    }
    log_in(&app, ADMIN_PASSWORD, Some("000000")).await.assert_problem(401, "wrong_code");
    let wrong = log_in(&app, "wrong password", Some(&phone.code(&app))).await;
    wrong.assert_problem(401, "wrong_credentials");
    let without_code = log_in(&app, "wrong password", None).await;
    assert_eq!(wrong.text, without_code.text, "a wrong password does not reveal that TOTP is enabled");
    let spaced = phone.code(&app);
    log_in(&app, ADMIN_PASSWORD, Some(&format!("{} {}", &spaced[..3], &spaced[3..]))).await.ok(204);
}

async fn code_is_single_use(app: TestApp) {
    let admin = app.admin().await;
    let phone = enable_totp(&app, &admin).await;
    let used = phone.code(&app);
    log_in(&app, ADMIN_PASSWORD, Some(&used)).await.assert_problem(401, "wrong_code");
    app.clock.advance(STEP);
    log_in(&app, ADMIN_PASSWORD, Some(&used)).await.assert_problem(401, "wrong_code");

    let next = phone.code(&app);
    let attempts = (0..4).map(|_| log_in(&app, ADMIN_PASSWORD, Some(&next)));
    let statuses: Vec<u16> =
        futures_util::future::join_all(attempts).await.iter().map(|response| response.status).collect();
    assert_eq!(statuses.iter().filter(|status| **status == 204).count(), 1, "{statuses:?}");
    log_in(&app, ADMIN_PASSWORD, Some(&next)).await.assert_problem(401, "wrong_code");
    app.clock.advance(STEP);
    log_in(&app, ADMIN_PASSWORD, Some(&phone.code(&app))).await.ok(204);
}

async fn clock_skew_is_limited_to_one_step(app: TestApp) {
    let phone = enable_totp(&app, &app.admin().await).await;
    app.clock.advance(STEP * 10);
    let old = phone.code(&app);
    app.clock.advance(STEP * 2);
    log_in(&app, ADMIN_PASSWORD, Some(&old)).await.assert_problem(401, "wrong_code");
    let slow = phone.code(&app);
    app.clock.advance(STEP);
    log_in(&app, ADMIN_PASSWORD, Some(&slow)).await.ok(204);
}

async fn recovery_code_is_single_use(app: TestApp) {
    let admin = app.admin().await;
    let phone = enable_totp(&app, &admin).await;
    let typed = phone.recovery_codes[3].to_uppercase().replace('-', " ");
    log_in(&app, ADMIN_PASSWORD, Some(&typed)).await.ok(204);
    log_in(&app, ADMIN_PASSWORD, Some(&typed)).await.assert_problem(401, "wrong_code");
    log_in(&app, ADMIN_PASSWORD, Some(&phone.recovery_codes[4])).await.ok(204);
    log_in(&app, ADMIN_PASSWORD, Some("0000-0000-0000-0000")).await.assert_problem(401, "wrong_code");

    let other = app.agent("Ada").await;
    let others = enable_totp(&app, &other).await;
    log_in(&app, ADMIN_PASSWORD, Some(&others.recovery_codes[0])).await.assert_problem(401, "wrong_code");

    assert_eq!(audit_entries(&admin, "user.recovery_code").await.len(), 2);
    let audit = admin.get("/api/v1/audit").await;
    for secret in phone.recovery_codes.iter().chain([&phone.secret]) {
        assert!(!audit.text.contains(secret.as_str()), "{audit:?}");
    }
}

async fn disabling_totp_requires_password(app: TestApp) {
    let admin = app.admin().await;
    let phone = enable_totp(&app, &admin).await;
    let disable =
        async |password: &str| admin.call(Method::DELETE, PATH, Some(json!({ "password": password }))).await;
    disable("wrong password").await.assert_field("/password");
    admin.delete(PATH).await.assert_problem(415, "unsupported_media_type");
    disable(ADMIN_PASSWORD).await.ok(204);
    assert_eq!(admin.get("/api/v1/me").await.ok(200)["totp"], false);
    log_in(&app, ADMIN_PASSWORD, None).await.ok(204);

    let renewed = enable_totp(&app, &admin).await;
    assert_ne!(renewed.secret, phone.secret);
    log_in(&app, ADMIN_PASSWORD, Some(&phone.recovery_codes[0])).await.assert_problem(401, "wrong_code");
    let entries = audit_entries(&admin, "user.totp").await;
    let on = entries.iter().filter(|line| line["detail"]["on"] == true).count();
    assert_eq!((entries.len(), on), (3, 2), "{entries:?}");
}

async fn assert_code_attempts_are_rate_limited(app: TestApp) {
    enable_totp(&app, &app.admin().await).await;
    let mut rejected = None;
    for attempt in 0..70 {
        let response = log_in(&app, ADMIN_PASSWORD, Some("000000")).await;
        if response.status == 429 {
            rejected = Some(attempt);
            break;
        }
        response.assert_problem(401, "wrong_code");
    }
    assert!(rejected.is_some(), "code attempts were never rate limited");
}

on_each_database! {
    login_requires_code_after_confirmation,
    code_is_single_use,
    clock_skew_is_limited_to_one_step,
    recovery_code_is_single_use,
    disabling_totp_requires_password,
}

#[tokio::test]
async fn code_attempts_are_rate_limited() {
    assert_code_attempts_are_rate_limited(TestApp::on_sqlite().await).await;
}
