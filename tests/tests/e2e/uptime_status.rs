//! `/statusz`. Its result is cached for ten seconds, so each test sets the scene before its first request.

use deskbell_e2e::{
    Admin, Deployment, EVENTUALLY, FirstMessage, MANAGER, MobileApp, Mode, OWNER, SOON, Service, Setup,
    e2e_tests, eventually, is_ready, services_e2e_tests,
};
use deskbell_twilio_sim::{FaultKind, FaultSpec, Registration};
use reqwest::Method;
use serde_json::json;

use crate::incoming_calls::quiet_for_days;
use crate::offline_replies::{enable_offline_replies, wait_for_reply_state};
use crate::staff_texts::sms;

e2e_tests! {
    unregistered_number_is_down_until_a_text_is_delivered with Setup::standard().with_email(),
}

services_e2e_tests! {
    stopped_notifier_is_down_until_restarted,
}

pub async fn status(deskbell: &Deployment, method: Method) -> u16 {
    let request =
        deskbell_e2e::client().request(method, format!("{}/statusz", deskbell.url(Service::AdminApi)));
    request.send().await.expect("admin-api responds").status().as_u16()
}

pub async fn wait_for_status(deskbell: &Deployment, expected: u16) {
    let has_status = async || (status(deskbell, Method::GET).await == expected).then_some(());
    eventually(&format!("/statusz returns {expected}"), EVENTUALLY, has_status).await;
}

/// Waits until every service has written a heartbeat.
async fn start(setup: Setup) -> (Deployment, Admin) {
    let deskbell = Deployment::start(Mode::Embedded, setup).await;
    eventually("all services are up", SOON, async || {
        (deskbell.database().count("heartbeats WHERE service LIKE '%-%'").await == 3).then_some(())
    })
    .await;
    let admin = deskbell.admin().await;
    (deskbell, admin)
}

#[tokio::test(flavor = "multi_thread")]
async fn quiet_hours_one_opt_out_and_customer_limit_are_not_outages() {
    let (deskbell, admin) =
        start(Setup::standard().with("MANAGER_PHONE_NUMBERS", &format!("{MANAGER},+14155552673"))).await;
    deskbell.twilio.receive(sms(MANAGER, "STOP")).await.expect("simulator accepts the text");
    enable_offline_replies(&deskbell, json!(["text"])).await;
    let change = admin.change_settings(|settings| {
        settings["quiet_hours"] = quiet_for_days();
        settings["customer_texts"]["daily_cap_segments"] = json!(1);
    });
    change.await;
    for (phone, state) in [("+14155550101", "delivered"), ("+14155550102", "not_reached")] {
        let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(phone, true)).await;
        admin.reply_now(chat.id, "Hi").await;
        wait_for_reply_state(&admin, chat.id, state).await;
    }
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    assert_eq!([status(&deskbell, Method::GET).await, status(&deskbell, Method::HEAD).await], [200; 2]);
}

#[tokio::test(flavor = "multi_thread")]
async fn email_without_twilio_is_up() {
    let setup = Setup::standard().with_email().without("TWILIO_ACCOUNT_SID").without("TWILIO_AUTH_TOKEN");
    let (deskbell, admin) = start(setup).await;
    admin
        .edit_owner(&json!({ "email": "sam@bright.example", "email_when": "at_once" }))
        .await
        .assert_success();
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    eventually("an email arrives", SOON, async || deskbell.smtp.emails().pop()).await;
    assert_eq!(status(&deskbell, Method::GET).await, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_credentials_are_down_while_ready() {
    let (deskbell, admin) = start(Setup::standard()).await;
    deskbell.twilio.inject_fault(FaultSpec::new(FaultKind::Unauthorized));
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    admin.wait_for_delivery_reason(&chat, "configuration").await;
    assert_eq!(status(&deskbell, Method::HEAD).await, 503);
    assert!(
        is_ready(&deskbell.url(Service::AdminApi)).await && is_ready(&deskbell.url(Service::ChatApi)).await
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn daily_limit_for_recipients_is_down() {
    let (deskbell, admin) = start(Setup::standard()).await;
    admin.change_settings(|settings| settings["daily_cap_segments"] = json!(6)).await;
    for body in ["One", "Two", "Three"] {
        let chat = deskbell.website.start_chat(FirstMessage::new(body)).await;
        admin.wait_for_delivery_state(&chat, "delivered").await;
    }
    let over_limit = deskbell.website.start_chat(FirstMessage::new("Four")).await;
    admin.wait_for_delivery_reason(&over_limit, "daily_cap").await;
    assert_eq!(status(&deskbell, Method::GET).await, 503);
}

#[tokio::test(flavor = "multi_thread")]
async fn overdue_text_is_down() {
    let (deskbell, admin) = start(Setup::standard()).await;
    deskbell.twilio.inject_fault(FaultSpec {
        retry_after: Some("600".to_owned()),
        ..FaultSpec::new(FaultKind::RateLimited)
    });
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    admin.wait_for_delivery_reason(&chat, "rate_limited").await;
    let database = deskbell.database();
    database.execute(&format!("UPDATE deliveries SET due_at = {}", database.seconds_ago(301))).await;
    assert_eq!(status(&deskbell, Method::GET).await, 503);
}

async fn unregistered_number_is_down_until_a_text_is_delivered(deskbell: &mut Deployment) {
    let app = MobileApp::install(deskbell, "Sam", OWNER, 0).await;
    let admin = deskbell.admin().await;
    admin
        .edit_owner(&json!({ "email": "sam@bright.example", "email_when": "at_once" }))
        .await
        .assert_success();
    deskbell.twilio.update_account(|account| account.registration = Registration::InReview);
    for count in 1..=4 {
        deskbell.website.start_chat(FirstMessage::new(format!("Chat {count}"))).await;
        eventually(&format!("push and email {count} arrive"), SOON, async || {
            let has_email =
                deskbell.smtp.emails().iter().any(|email| email.body.contains(&format!("Chat {count}")));
            (has_email && deskbell.twilio.pushes(app.device).len() >= count).then_some(())
        })
        .await;
    }
    assert_eq!(status(deskbell, Method::GET).await, 503);
    let health = admin.get("/api/v1/health").await;
    assert!(health["status"] == "alarm" && health["words"].to_string().contains("three weeks"), "{health:#}");

    deskbell.twilio.update_account(|account| account.registration = Registration::Approved);
    deskbell.website.start_chat(FirstMessage::new("Approved")).await;
    let delivered = async || deskbell.texts_to(OWNER).into_iter().find(|text| text.status == "delivered");
    eventually("a text is delivered", EVENTUALLY, delivered).await;
    wait_for_status(deskbell, 200).await;
}

async fn stopped_notifier_is_down_until_restarted(deskbell: &mut Deployment) {
    deskbell.kill9(Service::SmsNotifier);
    age_notifier_heartbeat(deskbell).await;
    assert_eq!(status(deskbell, Method::GET).await, 503);
    let health = deskbell.admin().await.get("/api/v1/health").await;
    assert_eq!(health["staff_reach"]["obstacle"], "notifier_down");
    deskbell.start_all().await;
    wait_for_status(deskbell, 200).await;
}

/// After a pause or a clock jump, admin-api's heartbeat may be written before the notifier's.
#[tokio::test(flavor = "multi_thread")]
async fn late_notifier_heartbeat_in_one_process_is_not_an_outage() {
    let (deskbell, admin) = start(Setup::standard()).await;
    deskbell.website.wait_until_staff_can_be_notified().await;
    age_notifier_heartbeat(&deskbell).await;
    let health = admin.get("/api/v1/health").await;
    assert_eq!(health["staff_reach"]["urgent"], true, "{health:#}");
    assert_eq!(status(&deskbell, Method::GET).await, 200);
}

async fn age_notifier_heartbeat(deskbell: &Deployment) {
    let database = deskbell.database();
    let earlier = database.seconds_ago(61);
    database
        .execute(&format!("UPDATE heartbeats SET beat_at = {earlier} WHERE service = 'sms-notifier'"))
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn database_that_refuses_writes_is_down() {
    let deskbell = &Deployment::start(Mode::Services, Setup::standard()).await;
    wait_for_status(deskbell, 200).await;
    deskbell.database().execute("REVOKE INSERT ON audit FROM admin_api").await;
    wait_for_status(deskbell, 503).await;
}
