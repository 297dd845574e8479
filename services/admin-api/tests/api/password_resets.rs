//! "Forgot password".

use std::sync::Arc;
use std::time::Duration;

use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::{SmtpFault, SmtpSecurity, SmtpServer, wait_until};
use serde_json::json;

use crate::harness::{ADMIN_EMAIL, ADMIN_PASSWORD, TestApp, postgres_with_admin};
use crate::invitations::token_from_link;
use crate::totp::enable_totp;

const REQUEST: &str = "/api/v1/password-resets";
const FINISH: &str = "/api/v1/password-resets/finish";
const NEW_PASSWORD: &str = "four words in a row";
const TIMEOUT: Duration = Duration::from_secs(10);

struct Site {
    app: TestApp,
    smtp: SmtpServer,
}

impl Site {
    async fn start(database: Arc<Database>) -> Self {
        let smtp = SmtpServer::start(SmtpSecurity::Plain).await;
        let settings = [("MAIL_URL", &*smtp.url()), ("MAIL_FROM", "chat@bright.example")];
        Self { app: TestApp::with(database, &settings).await, smtp }
    }

    async fn request(&self, email: &str) {
        let response = self.app.anonymous().post(REQUEST, json!({ "email": email })).await;
        assert_eq!((response.status, &*response.text), (202, ""));
    }

    fn emailed_tokens(&self) -> Vec<String> {
        let token_in = |body: &str| Some(body.split_once("/reset-password#")?.1.lines().next()?.to_owned());
        self.smtp.emails().iter().filter_map(|email| token_in(&email.body)).collect()
    }

    async fn request_token(&self, email: &str) -> String {
        let before = self.emailed_tokens().len();
        self.request(email).await;
        wait_until("the link arrives", TIMEOUT, async || self.emailed_tokens().len() > before).await;
        self.emailed_tokens().remove(before)
    }

    async fn finish(&self, token: &str) -> u16 {
        self.app.anonymous().post(FINISH, json!({ "token": token, "password": NEW_PASSWORD })).await.status
    }
}

async fn link_changes_the_password_and_nothing_else(database: Arc<Database>) {
    let site = Site::start(database).await;
    let admin = site.app.admin().await;
    admin.post("/api/v1/tokens", json!({ "name": "CRM", "role": "agent", "days": 30 })).await.ok(201);
    enable_totp(&site.app, &admin).await;
    let log_in = async |password| {
        site.app
            .anonymous()
            .post("/api/v1/session", json!({ "email": ADMIN_EMAIL, "password": password }))
            .await
    };

    let first = site.request_token(" Owner@Example.com").await;
    let second = site.request_token(ADMIN_EMAIL).await;
    admin.get("/api/v1/me").await.ok(200);
    log_in(ADMIN_PASSWORD).await.assert_problem(401, "code_required");

    let weak = site.app.anonymous().post(FINISH, json!({ "token": first, "password": "password" })).await;
    weak.assert_field("/password");
    let as_admins_reset = json!({ "token": first, "password": NEW_PASSWORD });
    site.app.anonymous().post("/api/v1/invitations/accept", as_admins_reset).await.ok(404);
    assert_eq!(
        [site.finish(&first).await, site.finish(&first).await, site.finish(&second).await],
        [204, 410, 410]
    );

    admin.get("/api/v1/me").await.assert_problem(401, "unauthorized");
    log_in(ADMIN_PASSWORD).await.assert_problem(401, "wrong_credentials");
    log_in(NEW_PASSWORD).await.assert_problem(401, "code_required");
    assert_eq!(site.app.store.api_tokens().await.unwrap().len(), 1);
    wait_until("the user is told", TIMEOUT, async || {
        site.smtp.emails().iter().any(|email| email.subject == "Your Deskbell password was changed")
    })
    .await;
}

#[tokio::test]
async fn link_changes_the_password_and_nothing_else_on_sqlite() {
    link_changes_the_password_and_nothing_else(Database::sqlite()).await;
}

#[tokio::test]
async fn link_changes_the_password_and_nothing_else_on_postgres() {
    link_changes_the_password_and_nothing_else(postgres_with_admin().await).await;
}

#[tokio::test]
async fn only_active_users_are_emailed_and_only_three_times() {
    let site = Site::start(Database::sqlite()).await;
    let admin = site.app.admin().await;
    let ada = site.app.agent("Ada").await.get("/api/v1/me").await.ok(200);
    let bob = "bob@example.com";
    site.app.agent("Bob").await;

    let adas_link = site.request_token("ada@example.com").await;
    let path = format!("/api/v1/users/{}", ada["id"].as_str().unwrap());
    admin.patch(&path, json!({ "active": false })).await.ok(200);
    assert_eq!(site.finish(&adas_link).await, 410);

    for _ in 0..3 {
        site.request_token(ADMIN_EMAIL).await;
    }
    for email in [ADMIN_EMAIL, "ada@example.com", "nobody@example.com"] {
        site.request(email).await;
    }
    let bobs_link = site.request_token(bob).await;
    let addresses: Vec<String> = site.smtp.emails().into_iter().map(|email| email.to).collect();
    assert_eq!(addresses, ["ada@example.com", ADMIN_EMAIL, ADMIN_EMAIL, ADMIN_EMAIL, bob]);

    site.app.clock.advance(Duration::from_mins(30));
    assert_eq!(site.finish(&bobs_link).await, 410);
    assert_eq!(site.finish(&site.request_token(ADMIN_EMAIL).await).await, 204);
}

#[tokio::test]
async fn emailed_link_cannot_cancel_an_admins_reset() {
    let site = Site::start(Database::sqlite()).await;
    let ada = site.app.agent("Ada").await.get("/api/v1/me").await.ok(200);
    let path = format!("/api/v1/users/{}/reset", ada["id"].as_str().unwrap());
    let full_reset = token_from_link(&site.app.admin().await.post(&path, json!({})).await.ok(200));

    assert_eq!(site.finish(&site.request_token("ada@example.com").await).await, 204);

    let body = json!({ "token": full_reset, "password": "granite otter lantern 92" });
    site.app.anonymous().post("/api/v1/invitations/accept", body).await.ok(204);
}

#[tokio::test]
async fn is_not_offered_without_email() {
    let app = TestApp::on_sqlite().await;
    assert_eq!(app.anonymous().get("/api/v1/setup").await.ok(200)["can_email_resets"], false);
    app.anonymous().post(REQUEST, json!({ "email": ADMIN_EMAIL })).await.assert_problem(409, "not_connected");
}

#[tokio::test]
async fn rejected_email_is_reported_until_one_is_sent() {
    let site = Site::start(postgres_with_admin().await).await;
    let admin = site.app.admin().await;
    let is_reported = async |page: &str| {
        let response = admin.get(&format!("/api/v1/{page}")).await;
        response.text.to_lowercase().contains("couldn't email a password reset")
            && response.text.contains("not verified")
    };

    site.smtp.queue_faults([SmtpFault::Content("554 Message rejected: Email address is not verified")]);
    site.request(ADMIN_EMAIL).await;
    wait_until("Health has the server's reason", TIMEOUT, async || is_reported("health").await).await;
    assert!(is_reported("doctor").await);

    site.request_token(ADMIN_EMAIL).await;
    wait_until("the warning clears", TIMEOUT, async || !is_reported("health").await).await;
}
