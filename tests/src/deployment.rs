//! A running Deskbell: its processes, database, broker, and Twilio simulator.

mod addresses;
mod backends;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, ExitStatus, Output};
use std::sync::Arc;
use std::time::Duration;

use deskbell_testkit::{Process, SmtpSecurity, SmtpServer, TestVhost, wait_until, workspace_binary};
use deskbell_twilio_sim::{
    AcceptedMessage, Account, Behavior, NumberWebhooks, RequestRecord, SimHandle, SimSettings, TwilioSim,
};
use tempfile::TempDir;

use crate::database::{Backlog, Database};
use crate::deployment_settings::{ACCOUNT_SID, ADMIN_EMAIL, ADMIN_PASSWORD, AUTH_TOKEN};
use crate::invariant_checker::{self, DatabaseSnapshot, Violation};
use crate::message_ledger::Ledger;
use crate::{Admin, EVENTUALLY, Mode, SOON, Setup, TestResponse, Website, eventually, http_client};
use addresses::Addresses;
use backends::Backends;
use deskbell_testkit::postgres_roles::{apply_roles, url_as};
use serde_json::json;

/// Delay between an SMS's status changes.
const STATUS_STEP_MS: u64 = 30;
const STOP_TIMEOUT: Duration = Duration::from_secs(30);
/// Lines of each log that are shown when a test fails.
const LOG_LINES_SHOWN: usize = 80;

/// In embedded mode all three share a process, so they start and stop together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Service {
    ChatApi,
    AdminApi,
    SmsNotifier,
}

impl Service {
    const ALL: [Self; 3] = [Self::AdminApi, Self::ChatApi, Self::SmsNotifier];

    const fn program(self) -> &'static str {
        match self {
            Self::ChatApi => "chat-api",
            Self::AdminApi => "admin-api",
            Self::SmsNotifier => "sms-notifier",
        }
    }
}

#[derive(Debug)]
pub struct Deployment {
    pub twilio: SimHandle,
    pub smtp: SmtpServer,
    pub website: Website,
    mode: Mode,
    setup: Setup,
    ledger: Arc<Ledger>,
    addresses: Addresses,
    backends: Backends,
    folder: TempDir,
    processes: BTreeMap<&'static str, Process>,
    /// Kept for their logs.
    exited: Vec<(&'static str, Process)>,
}

impl Deployment {
    /// Starts everything and waits until it is ready.
    pub async fn start(mode: Mode, setup: Setup) -> Self {
        let mut deployment = Self::prepare(mode, setup).await;
        deployment.start_all().await;
        deployment
    }

    /// Sets up the database (migrated in services mode), broker, and Twilio simulator, without starting any
    /// service.
    pub async fn prepare(mode: Mode, setup: Setup) -> Self {
        let folder = tempfile::tempdir().expect("temp directory is created");
        let addresses = Addresses::allocate();
        let ledger = Arc::new(Ledger::default());
        let deployment = Self {
            twilio: start_twilio(&addresses).await,
            smtp: SmtpServer::start(SmtpSecurity::StartTls).await,
            website: Website::new(addresses.chat_url(), Arc::clone(&ledger)),
            mode,
            ledger,
            addresses,
            backends: Backends::provision(mode, &setup, folder.path()),
            setup,
            folder,
            processes: BTreeMap::new(),
            exited: Vec::new(),
        };

        if mode == Mode::Services {
            let migrated = deployment.run_cli(&["migrate"]);
            assert!(migrated.status.success(), "deskbell migrate: {}", combined_output(&migrated));
            apply_roles(deployment.backends.database_url());
        }
        deployment
    }

    /// Starts any service that is not running, and waits until all are ready.
    pub async fn start_all(&mut self) {
        for service in Service::ALL {
            self.start_service(service).await;
        }
    }

    /// Starts a service if needed and waits until it's ready. The first start also disables auto-replies.
    pub async fn start_service(&mut self, service: Service) {
        let is_first = self.processes.is_empty() && self.exited.is_empty();
        self.spawn(service, self.program(service), &[]);
        self.wait_until_ready(service).await;
        if is_first && self.setup.settings().all(|(name, _)| name != "DATABASE_URL") {
            self.database().disable_auto_replies().await;
        }
    }

    /// Starts `binary` as `service`, unless the service is already running.
    pub fn spawn(&mut self, service: Service, binary: &str, arguments: &[&str]) {
        let program = self.program(service);
        if self.processes.contains_key(program) {
            return;
        }
        let mut command = self.command(binary);
        if self.mode == Mode::Services {
            command.env("DATABASE_URL", url_as(&program.replace('-', "_"), self.backends.database_url()));
        }
        // As with Compose and Kubernetes, only the notifier gets the Twilio account.
        if self.mode == Mode::Services && service != Service::SmsNotifier {
            for (name, _) in self.setup.settings().filter(|(name, _)| name.starts_with("TWILIO_")) {
                command.env_remove(name);
            }
        }
        let process = Process::spawn(program, command.args(arguments));
        self.processes.insert(program, process);
    }

    pub async fn wait_until_ready(&mut self, service: Service) {
        let program = self.program(service);
        let url = self.url(service);
        let process = self.processes.get_mut(program).expect("service was started");
        eventually(&format!("{program} is ready"), SOON * 2, async || {
            if let Some(status) = process.status() {
                panic!("{program} exited during startup ({status}):\n{}", process.log());
            }
            is_ready(&url).await.then_some(())
        })
        .await;
    }

    pub fn process(&mut self, service: Service) -> &mut Process {
        let program = self.program(service);
        self.processes.get_mut(program).unwrap_or_else(|| panic!("{program} is not running"))
    }

    pub fn log(&self, service: Service) -> String {
        self.processes[self.program(service)].log()
    }

    pub fn kill9(&mut self, service: Service) {
        self.process(service).kill9();
        self.mark_exited(service);
    }

    pub fn terminate(&mut self, service: Service) -> ExitStatus {
        let status = self.process(service).terminate(STOP_TIMEOUT);
        self.mark_exited(service);
        status
    }

    /// Records that a service has exited, so that it can be started again.
    pub fn mark_exited(&mut self, service: Service) {
        let program = self.program(service);
        let process = self.processes.remove(program).expect("service was started");
        self.exited.push((program, process));
    }

    /// Sends `SIGTERM` to every service and asserts a clean exit.
    pub fn stop(&mut self) {
        for service in Service::ALL {
            if self.processes.contains_key(self.program(service)) {
                let status = self.terminate(service);
                assert!(status.success(), "{service:?} exited with {status} on SIGTERM");
            }
        }
        // Permission errors in background work only show up in the log.
        for (program, process) in &self.exited {
            assert!(!process.log().contains("permission denied"), "{program} lacks a grant in roles.sql");
        }
    }

    /// Runs `deskbell` to completion.
    pub fn run_cli(&self, arguments: &[&str]) -> Output {
        self.command("deskbell").args(arguments).output().expect("deskbell runs")
    }

    /// Runs `deskbell` and returns its output, as `Err` if it failed.
    pub fn run(&self, arguments: &[&str]) -> Result<String, String> {
        let output = self.run_cli(arguments);
        if output.status.success() { Ok(combined_output(&output)) } else { Err(combined_output(&output)) }
    }

    /// A command with this deployment's settings.
    pub fn command(&self, program: &str) -> Command {
        let mut command = Command::new(workspace_binary(program));
        command.env_clear().env("RUST_BACKTRACE", "1").current_dir(self.folder.path());
        if self.setup.settings().any(|(name, _)| name == "MAIL_FROM") {
            command.env("MAIL_URL", self.smtp.url());
        }
        command
            .envs(self.addresses.settings())
            .env("TWILIO_API_BASE_URL", &self.twilio.url)
            .env("DESKBELL__PUSH__SERVICES", &self.twilio.url)
            .env("DESKBELL__PUSH__EXPO_URL", &self.twilio.url)
            .env("DATABASE_URL", self.backends.database_url())
            .env("AMQP_URL", self.backends.amqp_url())
            .envs(self.setup.settings());
        command
    }

    pub const fn mode(&self) -> Mode {
        self.mode
    }

    pub fn url(&self, service: Service) -> String {
        self.addresses.url(service)
    }

    pub fn vhost(&self) -> &TestVhost {
        self.backends.vhost.as_ref().expect("the deployment uses the shared broker")
    }

    pub fn amqp_url(&self) -> &str {
        self.backends.amqp_url()
    }

    /// The first admin, logged in.
    pub async fn admin(&self) -> Admin {
        Admin::log_in(
            self.url(Service::AdminApi),
            &json!({ "email": ADMIN_EMAIL, "password": ADMIN_PASSWORD }),
        )
        .await
    }

    /// Applies to processes started after this call.
    pub fn use_database(&mut self, url: &str) {
        url.clone_into(&mut self.backends.database_url);
    }

    /// Applies to processes started after this call.
    pub fn set_env(&mut self, name: &str, value: &str) {
        self.setup = self.setup.clone().with(name, value);
    }

    /// The contents of each file in the file store.
    pub fn files(&self) -> Vec<Vec<u8>> {
        let entries = std::fs::read_dir(self.folder().join("files")).into_iter().flatten().flatten();
        let entries =
            entries.filter(|entry| entry.path().extension().is_some_and(|extension| extension != "probe"));
        entries.filter_map(|entry| std::fs::read(entry.path()).ok()).collect()
    }

    /// The processes' working directory, which holds the SQLite file.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    pub fn ledger(&self) -> &Arc<Ledger> {
        &self.ledger
    }

    pub fn database(&self) -> Database {
        Database::from_url(self.backends.database_url())
    }

    /// The requests to send an SMS, oldest first.
    pub fn send_requests(&self) -> Vec<RequestRecord> {
        self.twilio.requests().into_iter().filter(|request| request.method == "POST").collect()
    }

    /// Oldest first.
    pub fn texts_to(&self, number: &str) -> Vec<AcceptedMessage> {
        let texts = self.twilio.messages().into_iter();
        texts.filter(|text| text.to == number && text.direction != "inbound").collect()
    }

    /// Waits for the first SMS to `number`.
    pub async fn first_text(&self, number: &str) -> AcceptedMessage {
        self.wait_for_texts(number, 1).await.remove(0)
    }

    /// Waits until `number` has received at least `count` texts.
    pub async fn wait_for_texts(&self, number: &str, count: usize) -> Vec<AcceptedMessage> {
        let what = format!("{count} SMS to {number}");
        wait_until(&what, SOON, async || self.texts_to(number).len() >= count).await;
        self.texts_to(number)
    }

    /// Waits until every event is published and recorded and every notice is settled. The timeout restarts
    /// whenever the backlog shrinks.
    pub async fn wait_until_settled(&self) {
        let database = self.database();
        let mut smallest = None::<Backlog>;
        while smallest.is_none_or(|smallest| smallest.total() > 0) {
            let what = format!("the backlog drops below {smallest:?}");
            let smaller = eventually(&what, EVENTUALLY, async || {
                let backlog = database.backlog().await?;
                smallest.is_none_or(|smallest| backlog.total() < smallest.total()).then_some(backlog)
            });
            smallest = Some(smaller.await);
        }
    }

    /// Compares what customers wrote with what is stored and with what Twilio was asked to send.
    pub async fn check_invariants(&self) {
        // A reminder can come due just after the backlog has emptied.
        let violations = eventually("no event or notice is in flight", EVENTUALLY, async || {
            let violations = invariant_checker::violations(&self.snapshot().await);
            let is_in_flight = |violation: &Violation| {
                matches!(
                    violation,
                    Violation::Unpublished(_) | Violation::Unrecorded(_) | Violation::Unsettled(..)
                )
            };
            (!violations.iter().any(is_in_flight)).then_some(violations)
        })
        .await;
        let lines: Vec<String> = violations.iter().map(ToString::to_string).collect();
        assert!(lines.is_empty(), "{} invariant violations:\n{}", lines.len(), lines.join("\n"));
    }

    pub async fn snapshot(&self) -> DatabaseSnapshot {
        let sent = self.ledger.sent();
        let mut texts = invariant_checker::texts(&self.twilio.messages());
        let emails = self.smtp.emails();
        let stored = self.database().snapshot().await;
        let transcripts = self.database().outbound_job_ids().await;
        // The self-check's emails bypass the delivery log.
        let health_page = format!("{}/health", self.url(Service::AdminApi));
        let emails = emails.into_iter().filter(|email| !email.body.contains(&health_page));
        let notices = emails.map(|email| invariant_checker::Text::from_email(email, &stored));
        texts.extend(notices.filter(|email| !transcripts.iter().any(|id| email.sid.contains(id))));
        let placed = self.twilio.calls().into_iter().filter(|call| call.direction == "outbound-api");
        texts.extend(placed.map(invariant_checker::Text::from_call));
        DatabaseSnapshot { sent, stored, texts }
    }

    fn program(&self, service: Service) -> &'static str {
        match self.mode {
            Mode::Embedded => "deskbell",
            Mode::Services => service.program(),
        }
    }

    fn show_logs(&self) {
        let running = self.processes.iter();
        let exited = self.exited.iter().map(|(program, process)| (program, process));
        for (program, process) in exited.chain(running) {
            let log = process.log();
            let lines: Vec<&str> = log.lines().filter(|line| !line.contains("/readyz")).collect();
            let shown = lines[lines.len().saturating_sub(LOG_LINES_SHOWN)..].join("\n");
            eprintln!("---- {program} ({}), log tail\n{shown}", process.id());
        }
    }
}

impl Drop for Deployment {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.show_logs();
        }
    }
}

pub async fn is_ready(url: &str) -> bool {
    let response = TestResponse::fetch(http_client::client().get(format!("{url}/readyz"))).await;
    response.is_ok_and(|response| response.status.is_success())
}

pub(crate) fn combined_output(output: &Output) -> String {
    [&output.stdout, &output.stderr].map(|stream| String::from_utf8_lossy(stream)).concat()
}

async fn start_twilio(addresses: &Addresses) -> SimHandle {
    let behavior = Behavior { step_ms: STATUS_STEP_MS, ..Behavior::default() };
    let default_webhooks = NumberWebhooks::for_deskbell(&addresses.url(Service::SmsNotifier));
    let settings = SimSettings {
        account_sid: Some(ACCOUNT_SID.to_owned()),
        auth_token: AUTH_TOKEN.into(),
        account: Account { default_webhooks, ..Account::default() },
        behavior,
        ..SimSettings::default()
    };
    TwilioSim::start(settings).await.expect("Twilio simulator starts")
}
