//! Startup, and the messages and exit codes when it fails.

use std::process::{Command, ExitStatus};
use std::time::Duration;

use deskbell_e2e::{BUSINESS, Deployment, FirstMessage, Mode, SOON, Service, Setup};
use deskbell_testkit::{Process, TestDatabase, free_port, shared_servers};
use serde_json::Value;

/// `EX_UNAVAILABLE` of `sysexits.h`.
const UNAVAILABLE: i32 = 69;
/// `EX_CONFIG`.
const CONFIG: i32 = 78;
const PROGRAMS: [&str; 3] = ["chat-api", "admin-api", "sms-notifier"];

/// Runs a program that should exit by itself; returns its status and output.
fn run_to_exit(name: &str, command: &mut Command, within: Duration) -> (ExitStatus, String) {
    let mut process = Process::spawn(name, command);
    let status = process.wait(within);
    (status, process.log())
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_setting_is_named_in_error() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    for (name, value) in [
        ("DATABASE_URL", "mysql://localhost/deskbell"),
        ("AMQP_URL", "kafka://localhost"),
        ("CHAT_API_BIND", "everywhere"),
        ("SMS_NOTIFICATION_TYPES", "new_chat,no_such_type"),
        ("DESKBELL__NOTIFIER__LEASE_MS", "soon"),
        ("DESKBELL__NOTIFIER__LEASE", "1000"),
        ("TWILIO_ACCOUNT_SID", "AC123"),
    ] {
        for program in ["deskbell"].iter().chain(&PROGRAMS) {
            let mut command = deskbell.command(program);
            let (status, log) = run_to_exit(program, command.env(name, value), SOON);
            assert_eq!(status.code(), Some(CONFIG), "{program} with {name}={value}:\n{log}");
            assert!(log.contains(name), "{program} doesn't mention {name}:\n{log}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_phone_number_fails_first_start() {
    for (name, value) in [("OWNER_PHONE_NUMBER", "+1234567890"), ("MANAGER_PHONE_NUMBERS", "0800-PLUMBER")] {
        let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
        let mut command = deskbell.command("deskbell");
        let (status, log) = run_to_exit("deskbell", command.env(name, value), SOON);
        assert_eq!(status.code(), Some(CONFIG), "{name}={value}:\n{log}");
        assert!(log.contains(name), "{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn all_invalid_settings_are_reported_together() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let mut command = deskbell.command("deskbell");
    command.env("CHAT_API_BIND", "everywhere").env("ADMIN_API_BIND", "nowhere");
    let (_, log) = run_to_exit("deskbell", &mut command, SOON);
    assert!(log.contains("CHAT_API_BIND") && log.contains("ADMIN_API_BIND"), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn business_name_is_available_on_first_request() {
    let deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let widget = deskbell.website.get("/api/v1/widget").await.unwrap();
    assert_eq!(widget.json()["business_name"], BUSINESS, "{}", widget.text);
}

#[tokio::test(flavor = "multi_thread")]
async fn standalone_services_reject_sqlite() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    for program in PROGRAMS {
        let (status, log) = run_to_exit(program, &mut deskbell.command(program), SOON);
        assert_eq!(status.code(), Some(CONFIG), "{log}");
        assert!(log.contains("DATABASE_URL"), "{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_database_fails_startup() {
    let url = format!("postgres://deskbell@127.0.0.1:{}/deskbell", free_port());
    let setup = Setup::standard()
        .with("DATABASE_URL", &url)
        .with("AMQP_URL", &format!("amqp://127.0.0.1:{}", free_port()))
        .with("DESKBELL__PROCESS__STARTUP_TIMEOUT_MS", "1000");
    let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
    for program in ["deskbell"].iter().chain(&PROGRAMS) {
        let (status, log) = run_to_exit(program, &mut deskbell.command(program), SOON);
        assert_eq!(status.code(), Some(UNAVAILABLE), "{program}:\n{log}");
        assert!(log.contains("DATABASE_URL"), "{program}:\n{log}");
        assert!(log.contains("retrying"), "{program} should retry:\n{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unmigrated_database_fails_startup() {
    let empty = shared_servers::database();
    let setup = Setup::standard()
        .with("DATABASE_URL", TestDatabase::url(&empty))
        .with("AMQP_URL", "amqp://127.0.0.1:1");
    let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
    for program in PROGRAMS {
        let (status, log) = run_to_exit(program, &mut deskbell.command(program), SOON);
        assert!(!status.success(), "{program}:\n{log}");
        assert!(log.contains("deskbell migrate"), "{program}:\n{log}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn single_binary_runs_each_service_and_healthcheck() {
    let deskbell = Deployment::prepare(Mode::Services, Setup::standard()).await;
    let none_running = deskbell.run_cli(&["healthcheck"]);
    let log = String::from_utf8_lossy(&none_running.stderr);
    assert!(!none_running.status.success() && log.contains("no Deskbell services"), "{log}");

    let services = [Service::AdminApi, Service::ChatApi, Service::SmsNotifier];
    for (service, name) in services.into_iter().zip(["admin-api", "chat-api", "sms-notifier"]) {
        let mut process = Process::spawn(name, deskbell.command("deskbell").arg(name));
        let url = deskbell.url(service);
        deskbell_e2e::eventually(name, SOON * 2, async || deskbell_e2e::is_ready(&url).await.then_some(()))
            .await;
        for other in services {
            assert_eq!(
                deskbell_e2e::is_ready(&deskbell.url(other)).await,
                other == service,
                "{name}: {other:?}"
            );
        }
        let alive = deskbell.run_cli(&["healthcheck"]);
        assert!(alive.status.success(), "{name}: {}", String::from_utf8_lossy(&alive.stderr));

        process.freeze();
        let stuck = deskbell.run_cli(&["healthcheck"]);
        let log = String::from_utf8_lossy(&stuck.stderr);
        assert!(
            !stuck.status.success() && log.contains(name),
            "healthcheck should report frozen {name}: {log}"
        );
        process.thaw();
        assert!(process.terminate(SOON * 2).success(), "{name}:\n{}", process.log());
    }
}

async fn http_get(url: &str) -> (u16, String) {
    let response = reqwest::get(url).await.expect("server responds");
    (response.status().as_u16(), response.text().await.expect("response is text"))
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_and_readiness_details_are_only_on_monitoring_port() {
    let monitoring = format!("127.0.0.1:{}", free_port());
    let setup = Setup::standard().with("MONITORING_BIND", &monitoring);
    let deskbell = Deployment::start(Mode::Embedded, setup).await;

    for service in [Service::ChatApi, Service::AdminApi, Service::SmsNotifier] {
        let url = deskbell.url(service);
        assert_eq!(
            http_get(&format!("{url}/readyz")).await,
            (200, r#"{"status":"ok"}"#.to_owned()),
            "{service:?}"
        );
        assert_eq!(http_get(&format!("{url}/metrics")).await.0, 404, "{service:?}");
    }

    let (status, reasons) = http_get(&format!("http://{monitoring}/readyz")).await;
    let reasons: Value = serde_json::from_str(&reasons).unwrap();
    let services =
        reasons["services"].as_array().unwrap().iter().map(|entry| entry["service"].as_str().unwrap());
    assert_eq!((status, services.collect::<Vec<_>>()), (200, vec!["chat-api", "admin-api", "sms-notifier"]));
    deskbell_e2e::eventually("notification metrics appear", SOON, async || {
        let (_, metrics) = http_get(&format!("http://{monitoring}/metrics")).await;
        let has_metric = |name| metrics.contains(name);
        (has_metric("http_requests_total") && has_metric("notices_oldest_due_seconds")).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn messages_are_accepted_while_broker_is_down() {
    let unreachable_url = format!("amqp://127.0.0.1:{}", free_port());
    let monitoring = format!("127.0.0.1:{}", free_port());
    let setup = Setup::standard().with("AMQP_URL", &unreachable_url).with("MONITORING_BIND", &monitoring);
    let mut deskbell = Deployment::prepare(Mode::Services, setup).await;
    deskbell.spawn(Service::ChatApi, "chat-api", &[]);
    let ready = deskbell_e2e::eventually("chat-api is ready", SOON, async || {
        deskbell.website.get("/readyz").await.ok().filter(|response| response.status.is_success())
    })
    .await;
    let is_warning = ready.text.contains("warning") && !ready.text.contains("broker");
    assert!(is_warning, "failure details must not be public: {}", ready.text);
    let reasons = http_get(&format!("http://{monitoring}/readyz")).await.1;
    let reasons: Value = serde_json::from_str(&reasons).unwrap();
    let broker = reasons["services"][0]["dependencies"].as_array().cloned().unwrap_or_default();
    let broker = broker.iter().find(|dependency| dependency["name"] == "broker").cloned().unwrap_or_default();
    assert!(broker["remedy"].as_str().is_some_and(|remedy| remedy.contains("AMQP_URL")), "{reasons}");

    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;

    assert_eq!(chat.read().await.len(), 1);
    assert_eq!(
        deskbell.database().count("outbox WHERE published_at IS NULL").await,
        1,
        "event stays in the outbox"
    );
    assert!(deskbell.terminate(Service::ChatApi).success());
}

#[tokio::test(flavor = "multi_thread")]
async fn notifier_is_ready_while_broker_is_down() {
    let setup = Setup::standard().with("AMQP_URL", &format!("amqp://127.0.0.1:{}", free_port()));
    let mut deskbell = Deployment::prepare(Mode::Services, setup).await;
    deskbell.spawn(Service::SmsNotifier, "sms-notifier", &[]);
    let url = deskbell.url(Service::SmsNotifier);
    deskbell_e2e::eventually("sms-notifier is ready", SOON, async || {
        deskbell_e2e::is_ready(&url).await.then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn help_prints_usage_without_starting_server() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    for program in ["twilio-sim", "chat-api", "admin-api", "sms-notifier"] {
        let output =
            deskbell.command(program).env("TWILIO_SIM_BIND", "invalid").arg("--help").output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.success() && text.contains(&format!("Usage: {program}")), "{text}");
    }
}
