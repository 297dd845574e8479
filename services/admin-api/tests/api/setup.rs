//! First run: the setup code creates the first user, once.

use deskbell_domain::Clock as _;
use deskbell_domain::team::bearer_token::SetupCode;
use deskbell_events::EventName;
use deskbell_events::v1::Envelope;
use deskbell_testkit::in_process_service::Database;
use serde_json::{Value, json};

use crate::harness::TestApp;
use crate::team::audit_entries;

const PATH: &str = "/api/v1/setup";
pub(crate) const NO_ADMIN_ENV: [(&str, &str); 3] =
    [("ADMIN_EMAIL", ""), ("ADMIN_PASSWORD", ""), ("BUSINESS_NAME", "Acme")];

pub(crate) async fn create_setup_code(app: &TestApp) -> String {
    let code = SetupCode::generate(&mut rand::rng());
    app.store.add_setup_code(code.hash(), app.clock.now()).await.unwrap();
    code.reveal()
}

pub(crate) fn setup_body(code: &str) -> Value {
    json!({
        "code": code,
        "business_name": " Acme Plumbing ",
        "name": "Olga Owner",
        "email": "Olga@Example.com",
        "password": "correct horse battery",
    })
}

fn with_field(mut body: Value, key: &str, value: &str) -> Value {
    body[key] = value.into();
    body
}

async fn assert_code_creates_first_user_once(database: std::sync::Arc<Database>) {
    let mut app = TestApp::with(database, &NO_ADMIN_ENV).await;
    let first = create_setup_code(&app).await;
    let second = create_setup_code(&app).await;
    assert_eq!(
        app.anonymous().get(PATH).await.ok(200),
        json!({ "needed": true, "business_name": "Acme", "can_email_resets": false })
    );

    let planted = "A".repeat(43);
    let mut client = app.anonymous().with_cookie("deskbell", &planted);
    let response = client.post(PATH, setup_body(&first)).await;
    response.ok(204);
    client.store_cookies(&response);
    assert_ne!(client.cookies["deskbell"], planted);
    let me = client.get("/api/v1/me").await.ok(200);
    assert_eq!(
        (&me["email"], &me["name"], &me["role"]),
        (&json!("olga@example.com"), &json!("Olga Owner"), &json!("admin"))
    );
    assert_eq!(
        app.anonymous().get(PATH).await.ok(200),
        json!({ "needed": false, "business_name": "Acme Plumbing", "can_email_resets": false })
    );

    for code in [first, second] {
        app.anonymous().post(PATH, setup_body(&code)).await.assert_problem(409, "setup_done");
    }
    let audit = client.get("/api/v1/audit").await;
    assert_eq!(audit.ok(200)["entries"].as_array().unwrap().len(), 3);
    for action in ["user.create", "settings.update", "user.log_in"] {
        assert_eq!(audit_entries(&client, action).await[0]["actor"], "olga@example.com");
    }
    assert!(!audit.text.contains("horse") && !audit.text.contains("argon2"), "{audit:?}");
    let events = app.stop_and_drain_events().await;
    assert_eq!(events.iter().map(Envelope::name).collect::<Vec<_>>(), [Some(EventName::SettingsChanged)]);
}

#[tokio::test]
async fn code_creates_first_user_once_on_sqlite() {
    assert_code_creates_first_user_once(Database::sqlite()).await;
}

#[tokio::test]
async fn code_creates_first_user_once_on_postgres() {
    assert_code_creates_first_user_once(Database::postgres().await).await;
}

#[tokio::test]
async fn invalid_code_or_field_creates_no_user() {
    let app = TestApp::with(Database::sqlite(), &NO_ADMIN_ENV).await;
    let valid = create_setup_code(&app).await;
    let client = app.anonymous();
    let unknown = SetupCode::generate(&mut rand::rng()).reveal();
    for wrong in [unknown.as_str(), "", "no code at all"] {
        client.post(PATH, setup_body(wrong)).await.assert_problem(403, "wrong_setup_code");
    }
    for (field, value) in [("email", "nobody"), ("name", " "), ("password", "short"), ("business_name", "")] {
        client
            .post(PATH, with_field(setup_body(&valid), field, value))
            .await
            .assert_field(&format!("/{field}"));
    }
    assert_eq!(app.store.count_users().await.unwrap(), 0);
    assert_eq!(client.get(PATH).await.ok(200)["business_name"], "Acme", "settings are unchanged");
    client.post(PATH, setup_body(&valid)).await.ok(204);
}

#[tokio::test]
async fn code_attempts_are_rate_limited() {
    let app = TestApp::with(
        Database::sqlite(),
        &[("ADMIN_EMAIL", ""), ("ADMIN_PASSWORD", ""), ("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "3")],
    )
    .await;
    let valid = create_setup_code(&app).await;
    for _ in 0..3 {
        app.anonymous().post(PATH, setup_body("guess")).await.assert_problem(403, "wrong_setup_code");
    }
    app.anonymous().post(PATH, setup_body(&valid)).await.assert_problem(429, "too_many_requests");
}

#[tokio::test]
async fn owner_phone_takes_the_name_from_setup_or_the_profile() {
    let phone = [("OWNER_PHONE_NUMBER", "+14155552671")];
    let app = TestApp::with(Database::sqlite(), &[&NO_ADMIN_ENV[..], &phone].concat()).await;
    app.anonymous().post(PATH, setup_body(&create_setup_code(&app).await)).await.ok(204);
    assert_eq!(app.store.recipients().await.unwrap()[0].name, "Olga Owner");

    let app = TestApp::with(Database::sqlite(), &phone).await;
    app.admin().await.put("/api/v1/me", json!({ "name": "Dana" })).await.ok(200);
    assert_eq!(app.store.recipients().await.unwrap()[0].name, "Dana");
}

#[tokio::test]
async fn code_expires_after_a_week() {
    let app = TestApp::with(Database::sqlite(), &NO_ADMIN_ENV).await;
    let code = create_setup_code(&app).await;
    app.clock.advance(std::time::Duration::from_hours(7 * 24));
    app.anonymous().post(PATH, setup_body(&code)).await.assert_problem(403, "wrong_setup_code");
}
