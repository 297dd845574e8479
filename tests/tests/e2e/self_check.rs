//! Who hears about an outage, and when. Problems that wait for the morning are in `days/self_check.rs`.

use std::os::unix::fs::FileExt as _;

use deskbell_e2e::{
    ACCOUNT_SID, ADMIN_EMAIL, AUTH_TOKEN, Deployment, EVENTUALLY, FirstMessage, MobileApp, Mode, OWNER, SOON,
    Service, Setup, e2e_tests, eventually,
};
use deskbell_testkit::{WebhookReceiver, wait_until};
use deskbell_twilio_sim::{FaultKind, FaultSpec, Operation, Outcome, RecipientRule, Registration};
use reqwest::Method;
use serde_json::{Value, json};

use crate::offline_replies::enable_offline_replies;
use crate::opt_outs::BORIS;
use crate::reply_side_effects::wait_for_text;
use crate::staff_texts::sms;
use crate::uptime_status::status;

/// With the five minutes that it can take to notice an outage, this makes the promised fifteen.
const ALERT_RUNS: u64 = 9;
const TEXTS_BROKEN: &str = "Deskbell needs attention: Texts";
const TEXTS_FIXED: &str = "Deskbell problem fixed: Texts";
const DATABASE_BROKEN: &str = "Deskbell needs attention: Database";
const DATABASE_FIXED: &str = "Deskbell problem fixed: Database";
const ROUTINE: &str = "A customer is waiting";
const URGENT: &str = "URGENT chat: a customer is waiting";

e2e_tests! {
    rotated_token_is_reported_by_email_and_push with setup(),
    lost_twilio_settings_are_an_outage_unless_texts_are_off with setup(),
    blocked_leads_are_emailed_and_then_texted_in_one_summary with setup(),
    emergency_that_the_carrier_filters_is_emailed with setup(),
    disabled_co_owner_gets_no_outage_emails with setup(),
}

/// The self-check starts out slow, because a fast one would report the services that are still starting.
fn setup() -> Setup {
    Setup::standard().with_email()
}

pub async fn restart_with_fast_self_check(deskbell: &mut Deployment) {
    wait_for_marker(deskbell, "twilio_in_use").await;
    deskbell.stop();
    deskbell.set_env("DESKBELL__ADMIN_API__SELF_CHECK_INTERVAL_MS", "200");
    deskbell.start_all().await;
}

pub async fn wait_for_marker(deskbell: &Deployment, name: &str) {
    let row = format!("heartbeats WHERE service = '{name}'");
    wait_until(name, SOON, async || deskbell.database().count(&row).await == 1).await;
}

async fn assert_down_everywhere(deskbell: &Deployment, cause: &str) {
    assert_eq!(status(deskbell, Method::GET).await, 503);
    let admin = deskbell.admin().await;
    let health = admin.get("/api/v1/health").await;
    assert!(health["status"] == "alarm" && health["words"].to_string().contains(cause), "{health:#}");
    let diagnostics = admin.get("/api/v1/doctor").await;
    assert!(diagnostics.to_string().contains(cause), "{diagnostics:#}");
    assert!(deskbell.run(&["doctor"]).is_err());
    let email = &deskbell.smtp.emails()[0].body;
    assert!(email.contains(cause) && email.contains("What to do: "), "{email}");
}

async fn assert_emails(deskbell: &Deployment, subjects: &[&str]) {
    deskbell.wait_for_self_checks(ALERT_RUNS).await;
    assert_eq!(deskbell.subjects_to(ADMIN_EMAIL), subjects);
}

async fn rotated_token_is_reported_by_email_and_push(deskbell: &mut Deployment) {
    let app = MobileApp::install(deskbell, "Sam", OWNER, 0).await;
    deskbell.set_env("TWILIO_AUTH_TOKEN", "no-longer-valid");
    restart_with_fast_self_check(deskbell).await;
    wait_for_marker(deskbell, "twilio_rejected").await;
    assert_emails(deskbell, &[TEXTS_BROKEN]).await;
    assert_down_everywhere(deskbell, "rejected your credentials").await;
    wait_until("the push arrives", SOON, async || deskbell.twilio.pushes(app.device).len() == 1).await;

    deskbell.website.start_chat(FirstMessage::new("A quote, please")).await;
    assert_emails(deskbell, &[TEXTS_BROKEN, ROUTINE]).await;
    deskbell.website.start_chat(FirstMessage::new("Water everywhere").urgent()).await;
    assert_emails(deskbell, &[TEXTS_BROKEN, ROUTINE, URGENT]).await;
    let urgent = deskbell.smtp.emails().pop().expect("an email was sent").body;
    assert!(urgent.contains("> Water everywhere") && !urgent.contains("quote"), "{urgent}");

    deskbell.set_env("TWILIO_AUTH_TOKEN", AUTH_TOKEN);
    restart_with_fast_self_check(deskbell).await;
    deskbell.wait_for_texts(OWNER, 2).await;
    deskbell.wait_until_settled().await;
    assert_emails(deskbell, &[TEXTS_BROKEN, ROUTINE, URGENT, TEXTS_FIXED]).await;
    assert!(deskbell.texts_to(OWNER).iter().all(|text| !text.body.contains("Deskbell")), "no stale alert");
}

async fn disabled_co_owner_gets_no_outage_emails(deskbell: &mut Deployment) {
    const PAT: &str = "pat@example.com";
    let admin = deskbell.admin().await;
    let login = json!({ "email": PAT, "name": "Pat", "role": "admin", "password": "four words in a row" });
    let id = admin.post("/api/v1/users", &login).await["id"].take();
    admin.edit_owner(&json!({ "user_id": id, "email": PAT, "email_when": "at_once" })).await.assert_success();
    let path = format!("/api/v1/users/{}", id.as_str().expect("the ID is a string"));
    admin.send(Method::PATCH, &path, Some(&json!({ "active": false }))).await.assert_success();
    let sam = json!({ "name": "Sam", "phone": "+14155550177", "role": "manager", "verified": true });
    admin.post("/api/v1/notifications/recipients", &sam).await;

    deskbell.set_env("TWILIO_AUTH_TOKEN", "no-longer-valid");
    restart_with_fast_self_check(deskbell).await;
    wait_for_marker(deskbell, "twilio_rejected").await;
    assert_emails(deskbell, &[TEXTS_BROKEN]).await;
    deskbell.website.start_chat(FirstMessage::new("I smell gas")).await;
    assert_emails(deskbell, &[TEXTS_BROKEN, URGENT]).await;

    deskbell.set_env("TWILIO_AUTH_TOKEN", AUTH_TOKEN);
    restart_with_fast_self_check(deskbell).await;
    assert_eq!(deskbell.subjects_to(PAT), [""; 0]);
}

async fn emergency_that_the_carrier_filters_is_emailed(deskbell: &mut Deployment) {
    restart_with_fast_self_check(deskbell).await;
    let admin = deskbell.admin().await;
    let delivered = deskbell.website.start_chat(FirstMessage::new("A pipe burst")).await;
    admin.wait_for_delivery_state(&delivered, "delivered").await;

    let outcome = Outcome { statuses: vec!["undelivered".to_owned()], error_code: Some(30_007) };
    deskbell.twilio.set_rule(OWNER, Some(RecipientRule { callbacks: None, outcome: Some(outcome) }));
    let filtered = deskbell.website.start_chat(FirstMessage::new("I smell gas")).await;
    admin.wait_for_delivery_state(&filtered, "undelivered").await;

    assert_emails(deskbell, &[URGENT]).await;
    let email = &deskbell.smtp.emails()[0].body;
    assert!(email.contains("> I smell gas") && !email.contains("burst"), "{email}");
}

async fn blocked_leads_are_emailed_and_then_texted_in_one_summary(deskbell: &mut Deployment) {
    restart_with_fast_self_check(deskbell).await;
    let admin = deskbell.admin().await;
    let start_chat = async |name, state| {
        let chat = deskbell.website.start_chat(FirstMessage::new("A quote, please").with_name(name)).await;
        admin.wait_for_delivery_state(&chat, state).await;
        chat
    };
    start_chat("Earlier", "delivered").await;
    deskbell.twilio.update_account(|account| account.registration = Registration::InReview);
    start_chat("Ada", "undelivered").await;
    start_chat("Ben", "undelivered").await;
    let answered = start_chat("Cleo", "undelivered").await;
    wait_for_marker(deskbell, "sender_broken").await;
    deskbell.wait_for_self_checks(11).await;
    let emails: String = deskbell.smtp.emails().into_iter().map(|email| email.body).collect();
    assert_eq!(
        ["Earlier", "Ada", "Ben", "Cleo"].map(|name| emails.matches(name).count()),
        [0, 1, 1, 1],
        "{emails}"
    );

    admin.post(&format!("/api/v1/conversations/{}/close", answered.id), &json!({})).await;
    deskbell.twilio.update_account(|account| account.registration = Registration::Approved);
    wait_for_text(deskbell, OWNER, "2 chats waiting").await;
    deskbell.wait_for_self_checks(ALERT_RUNS).await;
    let texts = deskbell.texts_to(OWNER);
    assert!(texts.len() == 5 && texts[4].body.contains("Ada, Ben"), "{texts:#?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn emergency_is_emailed_while_another_process_holds_the_lease() {
    let deskbell = &mut Deployment::start(Mode::Services, setup().with("TWILIO_AUTH_TOKEN", "wrong")).await;
    let lease = "jsonb_build_object('holder', gen_random_uuid(), 'renewed_at', now())";
    let renew = format!(
        "UPDATE settings SET version = version + 1, value = jsonb_build_object('lease', {lease}) WHERE section = 'self_check'"
    );
    restart_with_fast_self_check(deskbell).await;
    deskbell.wait_for_self_checks(1).await;
    deskbell.database().execute(&renew).await;
    deskbell.website.start_chat(FirstMessage::new("I smell gas")).await;
    wait_until("the admin is emailed", SOON, async || {
        deskbell.database().execute(&renew).await;
        deskbell.subjects_to(ADMIN_EMAIL).contains(&URGENT.to_owned())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn emergency_is_emailed_before_twilios_server_errors_count_as_an_outage() {
    let deskbell = &mut Deployment::start(Mode::Embedded, setup()).await;
    restart_with_fast_self_check(deskbell).await;
    for on in [Operation::Create, Operation::List] {
        deskbell.twilio.inject_fault(FaultSpec { on, ..FaultSpec::new(FaultKind::Error500) });
    }
    let chat = deskbell.website.start_chat(FirstMessage::new("I smell gas")).await;
    deskbell.admin().await.wait_for_delivery_state(&chat, "ambiguous").await;
    let database = deskbell.database();
    database.execute(&format!("UPDATE deliveries SET due_at = {}", database.seconds_ago(45))).await;
    assert_emails(deskbell, &[URGENT]).await;
}

async fn lost_twilio_settings_are_an_outage_unless_texts_are_off(deskbell: &mut Deployment) {
    deskbell.set_env("TWILIO_ACCOUNT_SID", "");
    deskbell.set_env("TWILIO_AUTH_TOKEN", "");
    restart_with_fast_self_check(deskbell).await;
    let database = deskbell.database();
    let earlier = database.seconds_ago(90);
    database
        .execute(&format!("UPDATE heartbeats SET beat_at = {earlier} WHERE service = 'twilio_in_use'"))
        .await;
    assert_emails(deskbell, &[TEXTS_BROKEN]).await;
    assert_down_everywhere(deskbell, "Twilio settings are missing").await;

    deskbell.set_env("ENABLE_SMS_NOTIFICATIONS", "false");
    restart_with_fast_self_check(deskbell).await;
    assert_emails(deskbell, &[TEXTS_BROKEN, TEXTS_FIXED]).await;
    assert_eq!(status(deskbell, Method::GET).await, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn texts_wait_until_a_restored_server_has_its_twilio_settings() {
    let deskbell = &mut Deployment::start(Mode::Embedded, Setup::standard()).await;
    enable_offline_replies(deskbell, json!(["text"])).await;
    wait_for_marker(deskbell, "twilio_in_use").await;
    deskbell.stop();
    deskbell.run(&["backup", "copy.sqlite"]).unwrap();
    deskbell.run(&["restore", "copy.sqlite"]).unwrap();
    deskbell.set_env("TWILIO_ACCOUNT_SID", "");
    deskbell.set_env("TWILIO_AUTH_TOKEN", "");
    deskbell.start_all().await;
    let admin = deskbell.admin().await;
    let answered = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(BORIS, true)).await;
    admin.reply_now(answered.id, "We can come at ten").await;
    deskbell.website.start_chat(FirstMessage::new("Water everywhere").urgent()).await;
    let planned = "deliveries WHERE kind IN ('urgent_chat', 'customer_answer') AND provider = 'twilio'";
    wait_until("both texts are queued", SOON, async || deskbell.database().count(planned).await == 2).await;
    assert_eq!(admin.get("/api/v1/health").await["staff_reach"]["by_text"], 0);

    deskbell.stop();
    deskbell.set_env("TWILIO_ACCOUNT_SID", ACCOUNT_SID);
    deskbell.set_env("TWILIO_AUTH_TOKEN", AUTH_TOKEN);
    deskbell.start_all().await;
    // Both chats' texts are sent concurrently, so either can arrive first.
    wait_for_text(deskbell, OWNER, "Water everywhere").await;
    assert!(deskbell.first_text(BORIS).await.body.contains("We can come at ten"));
}

/// Overwrites a table's first page while Deskbell is stopped.
async fn damage(deskbell: &mut Deployment, table: &str) {
    const PAGE_BYTES: usize = 4_096;
    wait_for_marker(deskbell, "twilio_in_use").await;
    deskbell.stop();
    deskbell.run(&["backup", "copy.sqlite"]).expect("backup succeeds");
    let database = deskbell.database();
    database.execute("PRAGMA wal_checkpoint(TRUNCATE)").await;
    let rows: Vec<Value> =
        database.rows("'page', rootpage", &format!("FROM sqlite_schema WHERE name = '{table}'")).await;
    let offset = (rows[0]["page"].as_u64().expect("the table exists") - 1) * PAGE_BYTES as u64;
    let file = std::fs::OpenOptions::new().write(true).open(deskbell.folder().join("deskbell.sqlite"));
    file.and_then(|file| file.write_all_at(&[0xff; PAGE_BYTES], offset)).expect("the file is writable");
}

#[tokio::test(flavor = "multi_thread")]
async fn damage_that_no_query_touches_is_found_by_the_scan() {
    let deskbell = &mut Deployment::start(Mode::Embedded, setup().with("DESKBELL__BACKUP__DAYS", "0")).await;
    damage(deskbell, "notes").await;
    restart_with_fast_self_check(deskbell).await;
    assert_emails(deskbell, &[DATABASE_BROKEN]).await;
    assert_down_everywhere(deskbell, "database is damaged").await;
    assert!(deskbell.first_text(OWNER).await.body.contains("The database is damaged"));

    deskbell.stop();
    deskbell.run(&["restore", "copy.sqlite"]).unwrap();
    deskbell.start_all().await;
    assert_emails(deskbell, &[DATABASE_BROKEN, DATABASE_FIXED]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn corruption_error_from_any_query_is_an_outage() {
    let deskbell = &mut Deployment::start(Mode::Embedded, setup().with("DESKBELL__BACKUP__DAYS", "0")).await;
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    damage(deskbell, "conversations").await;
    deskbell.start_all().await;
    let admin = deskbell.admin().await;
    assert!(admin.send(Method::GET, "/api/v1/conversations", None).await.status.is_server_error());
    assert_eq!(status(deskbell, Method::GET).await, 503);
    assert!(admin.get("/api/v1/health").await["words"].to_string().contains("database is damaged"));
}

#[tokio::test(flavor = "multi_thread")]
async fn email_works_without_the_database() {
    let deskbell = &mut Deployment::start(Mode::Services, setup()).await;
    restart_with_fast_self_check(deskbell).await;
    deskbell.wait_for_self_checks(1).await;
    deskbell.database().execute("ALTER SCHEMA public RENAME TO gone").await;
    eventually("the admin is emailed", EVENTUALLY, async || deskbell.smtp.emails().pop()).await;
    deskbell.database().execute("ALTER SCHEMA gone RENAME TO public").await;
    wait_until("the recovery is announced", EVENTUALLY, async || deskbell.smtp.emails().len() > 1).await;
    assert_emails(deskbell, &[DATABASE_BROKEN, DATABASE_FIXED]).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn heartbeat_url_is_tested_and_pinged_only_while_healthy() {
    let deskbell = &mut Deployment::start(Mode::Services, setup()).await;
    restart_with_fast_self_check(deskbell).await;
    let monitor = WebhookReceiver::start().await;
    let admin = deskbell.admin().await;
    let save =
        async |url: &str| admin.send(Method::PUT, "/api/v1/heartbeat", Some(&json!({ "url": url }))).await;
    monitor.queue_statuses([Some(404)]);
    assert_eq!(save(&monitor.url).await.status, 422);
    assert_eq!(save(&monitor.url.replace("127.0.0.1", "localhost")).await.status, 422, "not an allowed host");
    save(&format!(" {} ", monitor.url)).await.assert_success();
    assert!(!admin.get("/api/v1/audit").await.to_string().contains("/hook"));
    wait_until("the monitor is pinged", SOON, async || monitor.requests().len() > 3).await;

    monitor.queue_statuses([Some(410); 10]);
    let is_reported =
        async || admin.get("/api/v1/health").await.to_string().contains("The monitor returned 410");
    wait_until("Health shows the failed ping", SOON, is_reported).await;
    wait_until("a good ping clears it", SOON, async || !is_reported().await).await;

    // A restart makes the self-check see the chat's URL working.
    deskbell.terminate(Service::AdminApi);
    deskbell.start_all().await;
    deskbell.wait_for_self_checks(1).await;
    deskbell.kill9(Service::ChatApi);
    deskbell.wait_for_self_checks(2).await;
    let pings = monitor.requests().len();
    deskbell.wait_for_self_checks(3).await;
    assert_eq!(monitor.requests().len(), pings);
    deskbell.start_all().await;
    wait_until("the pings resume", SOON, async || monitor.requests().len() > pings).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn urgent_and_new_texts_go_ahead_of_a_backlog() {
    let deskbell = &mut Deployment::start(Mode::Services, setup()).await;
    deskbell.kill9(Service::ChatApi);
    for number in 10..25 {
        deskbell.twilio.receive(sms(&format!("+141555502{number}"), "A quote, please")).await.unwrap();
    }
    for body in ["This is Boris", "I smell gas"] {
        deskbell.twilio.receive(sms(BORIS, body)).await.unwrap();
    }
    let database = deskbell.database();
    database.execute("UPDATE customer_texts SET received_at = received_at - interval '10 minutes'").await;
    deskbell.twilio.receive(sms("+14155550299", "Are you open?")).await.unwrap();
    deskbell.start_all().await;
    wait_until("the queue is empty", EVENTUALLY, async || database.count("customer_texts").await == 0).await;
    let first = "FROM (SELECT * FROM messages WHERE author = 'visitor' ORDER BY created_at LIMIT 3) AS first";
    let rows: Vec<Value> = database.rows("'body', body", first).await;
    assert_eq!(
        Vec::from_iter(rows.iter().map(|row| &row["body"])),
        ["This is Boris", "I smell gas", "Are you open?"]
    );
}
