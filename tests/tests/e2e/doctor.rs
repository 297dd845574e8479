use std::process::Output;

use deskbell_e2e::{Deployment, EVENTUALLY, Mode, SOON, Service, Setup, e2e_tests, eventually, is_ready};
use deskbell_testkit::{TestDatabase, WebhookReceiver, shared_servers};
use serde_json::json;

e2e_tests! {
    proxy_that_limits_uploads_is_reported,
    healthy_deployment_passes,
    newer_schema_is_reported,
    misdirected_public_url_is_reported,
}

fn combined_output(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr)
}

async fn healthy_deployment_passes(deskbell: &mut Deployment) {
    let output = deskbell.run_cli(&["doctor"]);
    let report = combined_output(&output);
    assert!(output.status.success(), "{report}");
    for check in [
        "Database",
        "Message queue",
        "Twilio account",
        "Recipients",
        "Team",
        "Notification queue",
        "Failed events",
    ] {
        let found = report.lines().any(|line| line.starts_with("ok") && line.contains(check));
        assert!(found, "{check} is not reported as ok:\n{report}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn failures_include_suggested_fix() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    assert!(deskbell.run_cli(&["migrate"]).status.success());
    let mut command = deskbell.command("deskbell");
    command.arg("doctor").env("TWILIO_AUTH_TOKEN", "not-the-token");
    let output = command.output().unwrap();
    let report = combined_output(&output);
    assert!(!output.status.success(), "{report}");
    for remedy in ["TWILIO_AUTH_TOKEN", "OWNER_PHONE_NUMBER", "deskbell admin create"] {
        assert!(report.contains(remedy), "{remedy} is not mentioned:\n{report}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn restricted_database_user_gets_skipped_check_note() {
    let deskbell = Deployment::prepare(Mode::Services, Setup::standard()).await;
    let database = shared_servers::postgres().create_test_database().unwrap();
    let user = format!("{}_blind", database.name());
    let password = "blind";
    let mut migrate = deskbell.command("deskbell");
    assert!(migrate.arg("migrate").env("DATABASE_URL", database.url()).status().unwrap().success());
    create_restricted_role(&database, &user, password);

    let url = database.url().replace("postgres@", &format!("{user}:{password}@"));
    let mut command = deskbell.command("deskbell");
    let output = command.arg("doctor").env("DATABASE_URL", url).output().unwrap();
    database.execute(&format!("DROP OWNED BY {user}; DROP ROLE {user}")).unwrap();

    let report = combined_output(&output);
    assert!(output.status.success(), "{report}");
    assert!(
        report.contains("note  Recipients: couldn't run this check") && report.contains("deskbell migrate"),
        "{report}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn service_without_twilio_credentials_does_not_advise_turning_off_calls() {
    let deskbell = Deployment::start(Mode::Services, Setup::standard()).await;
    deskbell.admin().await.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;

    let mut command = deskbell.command("deskbell");
    command.arg("doctor").env_remove("TWILIO_ACCOUNT_SID").env_remove("TWILIO_AUTH_TOKEN");
    let report = combined_output(&command.output().unwrap());

    assert!(report.contains("Only sms-notifier sends texts and places calls"), "{report}");
    assert!(!report.contains("calls can't be placed"), "{report}");
}

fn create_restricted_role(database: &TestDatabase, user: &str, password: &str) {
    let grant = format!("GRANT SELECT ON __diesel_schema_migrations TO {user}");
    database
        .execute(&format!("CREATE ROLE {user} LOGIN PASSWORD '{password}'; {grant}"))
        .expect("role is created");
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_folder_passes_and_stays_empty() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let report = deskbell.run(&["doctor"]).unwrap();
    assert!(report.contains("note  Database: no database at"), "{report}");
    for command in [&["backup", "copy"][..], &["admin", "reset", "a@example.com"], &["dead-letters", "list"]]
    {
        assert!(deskbell.run(command).unwrap_err().contains("no database found at"), "{command:?}");
    }
    assert_eq!(std::fs::read_dir(deskbell.folder()).unwrap().count(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn stopped_process_is_reported_as_not_running() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let is_running =
        async || deskbell.run(&["doctor"]).ok().filter(|report| report.contains("all services are running"));
    eventually("doctor reports the services running", SOON, is_running).await;
    deskbell.stop();
    let report = deskbell.run(&["doctor"]).unwrap();
    assert!(report.contains("Deskbell is not running"), "{report}");
}

async fn misdirected_public_url_is_reported(deskbell: &mut Deployment) {
    let is_running =
        async || deskbell.run(&["doctor"]).ok().filter(|report| report.contains("all services are running"));
    let healthy = eventually("doctor reports the services running", SOON, is_running).await;
    assert!(
        !healthy.contains("for typos") && healthy.contains("a simulator doesn't text real phones"),
        "{healthy}"
    );
    let chat = deskbell.url(Service::ChatApi);
    let panel = deskbell.url(Service::AdminApi);
    let wrong = [("PUBLIC_CHAT_URL", &panel), ("PUBLIC_ADMIN_URL", &chat), ("PUBLIC_NOTIFIER_URL", &chat)];
    let mixed_up = combined_output(
        &deskbell.command("deskbell").arg("doctor").envs(wrong).output().expect("doctor runs"),
    );
    for (setting, _) in wrong {
        assert!(mixed_up.contains(&format!("Check {setting} for typos")), "{mixed_up}");
    }
}

async fn newer_schema_is_reported(deskbell: &mut Deployment) {
    deskbell
        .database()
        .execute("INSERT INTO __diesel_schema_migrations (version) VALUES ('29990101000001')")
        .await;
    let report = deskbell.run(&["doctor"]).expect_err("the schema is too new");
    assert!(report.contains("a newer release has upgraded the database"), "{report}");
}

#[tokio::test(flavor = "multi_thread")]
async fn config_file_is_read_instead_of_dotenv() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    std::fs::write(deskbell.folder().join(".env"), "DESKBELL__OF__ANOTHER=program").unwrap();
    let doctor_with = |content: &[u8]| {
        std::fs::write(deskbell.folder().join("deskbell.env"), content).unwrap();
        let mut command = deskbell.command("deskbell");
        combined_output(&command.arg("doctor").env("DESKBELL_CONFIG", "deskbell.env").output().unwrap())
    };
    let report = doctor_with(b"ENABLE_SMS_NOTIFICATIONS=false\r\n");
    assert!(report.contains("texts aren't sent"), "{report}");
    for other_encoding in [&b"A\0=\0b\0"[..], b"\xff\xfeA\0=\0b\0", b"BUSINESS_NAME=M\xfcller"] {
        assert!(doctor_with(other_encoding).contains("save it as UTF-8"), "{other_encoding:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn missing_grant_fails_readiness_and_logs_fix() {
    let mut deskbell = Deployment::start(Mode::Services, Setup::standard()).await;
    deskbell.database().execute("REVOKE INSERT ON messages FROM chat_api").await;
    let url = deskbell.url(Service::ChatApi);
    eventually("chat-api is not ready", EVENTUALLY, async || (!is_ready(&url).await).then_some(())).await;
    deskbell.process(Service::ChatApi).wait_for_line("apply deploy/postgres/roles.sql", SOON);
}

#[tokio::test(flavor = "multi_thread")]
async fn failing_migration_is_named_with_its_remedy() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    deskbell.run(&["migrate"]).unwrap();
    let database = deskbell.database();
    database.execute("DELETE FROM __diesel_schema_migrations WHERE version = '20270103000003'").await;

    let report = combined_output(&deskbell.run_cli(&["doctor"]));
    assert!(
        report.contains("already exists") && report.contains("reinstall the previous release"),
        "{report}"
    );

    database.execute("DROP TABLE password_resets").await;
    let report = combined_output(&deskbell.run_cli(&["doctor"]));
    assert!(report.contains("migrations are pending. Start Deskbell"), "{report}");
}

async fn proxy_that_limits_uploads_is_reported(deskbell: &mut Deployment) {
    let finding = "rejects a 2 MB upload";
    assert!(!combined_output(&deskbell.run_cli(&["doctor"])).contains(finding));

    let proxy = WebhookReceiver::start().await;
    // The first request is for the widget's script, and the second is the upload.
    proxy.queue_statuses([Some(200), Some(413)]);

    let output = deskbell.command("deskbell").arg("doctor").env("PUBLIC_CHAT_URL", &proxy.url).output();
    let report = combined_output(&output.expect("doctor runs"));
    assert!(report.contains(finding) && report.contains("client_max_body_size"), "{report}");
}
