//! Startup, and the messages and exit codes when it fails.

use std::process::{Command, ExitStatus};
use std::time::Duration;

use deskbell_e2e::{BUSINESS, Deployment, Mode, Opening, SOON, Service, Setup};
use deskbell_testkit::{Process, TestDatabase, free_port, shared};
use serde_json::Value;

/// `EX_UNAVAILABLE` of `sysexits.h`.
const UNAVAILABLE: i32 = 69;
/// `EX_CONFIG`.
const CONFIG: i32 = 78;
const PROGRAMS: [&str; 3] = ["chat-api", "admin-api", "sms-notifier"];

/// Runs a program that should exit by itself; returns its status and output.
fn outcome(name: &str, command: &mut Command, within: Duration) -> (ExitStatus, String) {
    let mut process = Process::spawn(name, command);
    let status = process.wait(within);
    (status, process.log())
}

#[tokio::test(flavor = "multi_thread")]
async fn a_setting_that_makes_no_sense_is_named() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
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
            let (status, said) = outcome(program, command.env(name, value), SOON);
            assert_eq!(status.code(), Some(CONFIG), "{program} with {name}={value}:\n{said}");
            assert!(said.contains(name), "{program} doesn't mention {name}:\n{said}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_number_that_is_none_is_named_at_the_first_start() {
    for (name, value) in [("OWNER_PHONE_NUMBER", "+1234567890"), ("MANAGER_PHONE_NUMBERS", "0800-PLUMBER")] {
        let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
        let mut command = deskbell.command("deskbell");
        let (status, said) = outcome("deskbell", command.env(name, value), SOON);
        assert_eq!(status.code(), Some(CONFIG), "{name}={value}:\n{said}");
        assert!(said.contains(name), "{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn several_broken_settings_are_all_named_at_once() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    let mut command = deskbell.command("deskbell");
    command.env("CHAT_API_BIND", "everywhere").env("ADMIN_API_BIND", "nowhere");
    let (_, said) = outcome("deskbell", &mut command, SOON);
    assert!(said.contains("CHAT_API_BIND") && said.contains("ADMIN_API_BIND"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn the_very_first_visitor_reads_the_name_of_the_business() {
    let deskbell = Deployment::start(Mode::Embedded, Setup::ordinary()).await;
    let widget = deskbell.website.get("/api/v1/widget").await.unwrap();
    assert_eq!(widget.json()["business_name"], BUSINESS, "{}", widget.text);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_service_refuses_a_database_that_others_cannot_reach() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    for program in PROGRAMS {
        let (status, said) = outcome(program, &mut deskbell.command(program), SOON);
        assert_eq!(status.code(), Some(CONFIG), "{said}");
        assert!(said.contains("DATABASE_URL"), "{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_database_that_stays_away_ends_the_start() {
    let url = format!("postgres://deskbell@127.0.0.1:{}/deskbell", free_port());
    let setup = Setup::ordinary()
        .with("DATABASE_URL", &url)
        .with("AMQP_URL", &format!("amqp://127.0.0.1:{}", free_port()))
        .with("DESKBELL__PROCESS__STARTUP_TIMEOUT_MS", "1000");
    let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
    for program in ["deskbell"].iter().chain(&PROGRAMS) {
        let (status, said) = outcome(program, &mut deskbell.command(program), SOON);
        assert_eq!(status.code(), Some(UNAVAILABLE), "{program}:\n{said}");
        assert!(said.contains("DATABASE_URL"), "{program}:\n{said}");
        assert!(said.contains("retrying"), "{program} should retry:\n{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_database_without_tables_is_not_touched() {
    let empty = shared::database();
    let setup = Setup::ordinary()
        .with("DATABASE_URL", TestDatabase::url(&empty))
        .with("AMQP_URL", "amqp://127.0.0.1:1");
    let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
    for program in PROGRAMS {
        let (status, said) = outcome(program, &mut deskbell.command(program), SOON);
        assert!(!status.success(), "{program}:\n{said}");
        assert!(said.contains("deskbell migrate"), "{program}:\n{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn one_program_is_every_service_and_tells_whether_it_is_alive() {
    let deskbell = Deployment::prepare(Mode::Services, Setup::ordinary()).await;
    let nobody = deskbell.deskbell(&["healthcheck"]);
    let said = String::from_utf8_lossy(&nobody.stderr);
    assert!(!nobody.status.success() && said.contains("no Deskbell services"), "{said}");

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
        let alive = deskbell.deskbell(&["healthcheck"]);
        assert!(alive.status.success(), "{name}: {}", String::from_utf8_lossy(&alive.stderr));

        process.freeze();
        let stuck = deskbell.deskbell(&["healthcheck"]);
        let said = String::from_utf8_lossy(&stuck.stderr);
        assert!(
            !stuck.status.success() && said.contains(name),
            "healthcheck should report frozen {name}: {said}"
        );
        process.thaw();
        assert!(process.terminate(SOON * 2).success(), "{name}:\n{}", process.log());
    }
}

async fn asked(url: &str) -> (u16, String) {
    let response = reqwest::get(url).await.expect("server responds");
    (response.status().as_u16(), response.text().await.expect("response is text"))
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_and_reasons_are_for_who_runs_it_and_nobody_else() {
    let monitoring = format!("127.0.0.1:{}", free_port());
    let setup = Setup::ordinary().with("MONITORING_BIND", &monitoring);
    let deskbell = Deployment::start(Mode::Embedded, setup).await;

    for service in [Service::ChatApi, Service::AdminApi, Service::SmsNotifier] {
        let url = deskbell.url(service);
        assert_eq!(
            asked(&format!("{url}/readyz")).await,
            (200, r#"{"status":"ok"}"#.to_owned()),
            "{service:?}"
        );
        assert_eq!(asked(&format!("{url}/metrics")).await.0, 404, "{service:?}");
    }

    let (status, reasons) = asked(&format!("http://{monitoring}/readyz")).await;
    let reasons: Value = serde_json::from_str(&reasons).unwrap();
    let services = reasons["services"].as_array().unwrap().iter().map(|one| one["service"].as_str().unwrap());
    assert_eq!((status, services.collect::<Vec<_>>()), (200, vec!["chat-api", "admin-api", "sms-notifier"]));
    deskbell_e2e::eventually("notification metrics appear", SOON, async || {
        let (_, metrics) = asked(&format!("http://{monitoring}/metrics")).await;
        let is_told = |name| metrics.contains(name);
        (is_told("http_requests_total") && is_told("notices_oldest_due_seconds")).then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_broker_that_is_away_keeps_no_message_from_being_taken() {
    let away = format!("amqp://127.0.0.1:{}", free_port());
    let monitoring = format!("127.0.0.1:{}", free_port());
    let setup = Setup::ordinary().with("AMQP_URL", &away).with("MONITORING_BIND", &monitoring);
    let mut deskbell = Deployment::prepare(Mode::Services, setup).await;
    deskbell.spawn(Service::ChatApi, "chat-api", &[]);
    let ready = deskbell_e2e::eventually("chat-api is ready", SOON, async || {
        deskbell.website.get("/readyz").await.ok().filter(|answer| answer.status.is_success())
    })
    .await;
    let is_warning = ready.text.contains("warning") && !ready.text.contains("broker");
    assert!(is_warning, "the reasons are not for the internet: {}", ready.text);
    let reasons = asked(&format!("http://{monitoring}/readyz")).await.1;
    let reasons: Value = serde_json::from_str(&reasons).unwrap();
    let broker = reasons["services"][0]["dependencies"].as_array().cloned().unwrap_or_default();
    let broker = broker.iter().find(|dependency| dependency["name"] == "broker").cloned().unwrap_or_default();
    assert!(broker["remedy"].as_str().is_some_and(|remedy| remedy.contains("AMQP_URL")), "{reasons}");

    let chat = deskbell.website.begin(Opening::saying("Hello")).await;

    assert_eq!(chat.read().await.len(), 1);
    assert_eq!(
        deskbell.database().count("outbox WHERE published_at IS NULL").await,
        1,
        "event stays in the outbox"
    );
    assert!(deskbell.terminate(Service::ChatApi).success());
}

#[tokio::test(flavor = "multi_thread")]
async fn help_prints_usage_instead_of_starting_a_server() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    for program in ["twilio-sim", "chat-api", "admin-api", "sms-notifier"] {
        let output =
            deskbell.command(program).env("TWILIO_SIM_BIND", "invalid").arg("--help").output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert!(output.status.success() && text.contains(&format!("Usage: {program}")), "{text}");
    }
}
