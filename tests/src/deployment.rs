//! A running Deskbell: its processes, database, broker, and Twilio simulator.

mod addresses;
mod ground;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, ExitStatus, Output};
use std::sync::Arc;
use std::time::Duration;

use deskbell_testkit::{Process, SmtpSecurity, SmtpServer, wait_until, workspace_binary};
use deskbell_twilio_sim::{AcceptedMessage, Behaviour, RequestRecord, SimHandle, SimSettings, TwilioSim};
use tempfile::TempDir;

use crate::checker::{self, Facts};
use crate::database::{Backlog, Database};
use crate::ledger::Ledger;
use crate::setup::{ACCOUNT_SID, ADMIN_EMAIL, ADMIN_PASSWORD, AUTH_TOKEN};
use crate::{Admin, Answer, EVENTUALLY, Mode, SOON, Setup, Website, eventually, http};
use addresses::Addresses;
use deskbell_testkit::roles::{apply_roles, url_as};
use ground::Ground;
use serde_json::json;

/// Delay between an SMS's status changes.
const STATUS_STEP_MS: u64 = 30;
const STOPPED_WITHIN: Duration = Duration::from_secs(30);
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
    ground: Ground,
    folder: TempDir,
    processes: BTreeMap<&'static str, Process>,
    /// Kept for their logs.
    ended: Vec<(&'static str, Process)>,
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
        // Creating a client installs the TLS provider, which the callback client needs.
        let _installed = http::client();
        let folder = tempfile::tempdir().expect("temp directory is created");
        let addresses = Addresses::choose();
        let ledger = Arc::new(Ledger::default());
        let deployment = Self {
            twilio: twilio(&addresses).await,
            smtp: SmtpServer::start(SmtpSecurity::StartTls).await,
            website: Website::new(addresses.chat_url(), Arc::clone(&ledger)),
            mode,
            ledger,
            addresses,
            ground: Ground::take(mode, &setup, folder.path()),
            setup,
            folder,
            processes: BTreeMap::new(),
            ended: Vec::new(),
        };
        if mode == Mode::Services {
            let migrated = deployment.deskbell(&["migrate"]);
            assert!(migrated.status.success(), "deskbell migrate: {}", text_of(&migrated));
            apply_roles(deployment.ground.database_url());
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
        let is_first = self.processes.is_empty() && self.ended.is_empty();
        self.spawn(service, self.program(service), &[]);
        self.ready(service).await;
        if is_first && self.setup.settings().all(|(name, _)| name != "DATABASE_URL") {
            self.database().switch_off_auto_answers().await;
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
            command.env("DATABASE_URL", url_as(&program.replace('-', "_"), self.ground.database_url()));
        }
        let process = Process::spawn(program, command.args(arguments));
        self.processes.insert(program, process);
    }

    pub async fn ready(&mut self, service: Service) {
        let (program, url) = (self.program(service), self.url(service));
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

    pub fn kill9(&mut self, service: Service) {
        self.process(service).kill9();
        self.put_away(service);
    }

    pub fn terminate(&mut self, service: Service) -> ExitStatus {
        let status = self.process(service).terminate(STOPPED_WITHIN);
        self.put_away(service);
        status
    }

    /// Records that a service has exited, so that it can be started again.
    pub fn put_away(&mut self, service: Service) {
        let program = self.program(service);
        let process = self.processes.remove(program).expect("service was started");
        self.ended.push((program, process));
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
        for (program, process) in &self.ended {
            assert!(!process.log().contains("permission denied"), "{program} lacks a grant in roles.sql");
        }
    }

    /// Runs `deskbell` to completion.
    pub fn deskbell(&self, arguments: &[&str]) -> Output {
        self.command("deskbell").args(arguments).output().expect("deskbell runs")
    }

    /// Runs `deskbell` and returns its output, as `Err` if it failed.
    pub fn run(&self, arguments: &[&str]) -> Result<String, String> {
        let output = self.deskbell(arguments);
        if output.status.success() { Ok(text_of(&output)) } else { Err(text_of(&output)) }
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
            .env("DATABASE_URL", self.ground.database_url())
            .env("AMQP_URL", self.ground.amqp_url())
            .envs(self.setup.settings());
        command
    }

    pub fn url(&self, service: Service) -> String {
        self.addresses.url(service)
    }

    pub fn amqp_url(&self) -> &str {
        self.ground.amqp_url()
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
        url.clone_into(&mut self.ground.database_url);
    }

    /// Applies to processes started after this call.
    pub fn set(&mut self, name: &str, value: &str) {
        self.setup = self.setup.clone().with(name, value);
    }

    /// The contents of each file in the file store.
    pub fn files(&self) -> Vec<Vec<u8>> {
        let entries = std::fs::read_dir(self.folder().join("files")).into_iter().flatten().flatten();
        let entries =
            entries.filter(|entry| entry.path().extension().is_some_and(|ending| ending != "probe"));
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
        Database::at(self.ground.database_url())
    }

    /// The requests to send an SMS, oldest first.
    pub fn asked_to_send(&self) -> Vec<RequestRecord> {
        self.twilio.requests().into_iter().filter(|request| request.method == "POST").collect()
    }

    /// Oldest first.
    pub fn phone(&self, number: &str) -> Vec<AcceptedMessage> {
        let texts = self.twilio.messages().into_iter();
        texts.filter(|text| text.to == number && text.direction != "inbound").collect()
    }

    /// Waits for the first SMS to `number`.
    pub async fn first_text(&self, number: &str) -> AcceptedMessage {
        self.texts(number, 1).await.remove(0)
    }

    /// Waits until `number` has received at least `count` texts.
    pub async fn texts(&self, number: &str, count: usize) -> Vec<AcceptedMessage> {
        let what = format!("{count} SMS to {number}");
        wait_until(&what, SOON, async || self.phone(number).len() >= count).await;
        self.phone(number)
    }

    /// Waits until every event is published and recorded and every notice is settled. The timeout restarts
    /// whenever the backlog shrinks.
    pub async fn settled(&self) {
        let (database, mut shortest) = (self.database(), None::<Backlog>);
        while shortest.is_none_or(|shortest| shortest.total() > 0) {
            let what = format!("the backlog becomes shorter than {shortest:?}");
            let shorter = eventually(&what, EVENTUALLY, async || {
                let backlog = database.backlog().await?;
                shortest.is_none_or(|shortest| backlog.total() < shortest.total()).then_some(backlog)
            });
            shortest = Some(shorter.await);
        }
    }

    /// Compares what customers wrote with what is stored and with what Twilio was asked to send.
    pub async fn check(&self) {
        let facts = self.facts().await;
        let violations = checker::violations(&facts);
        let lines: Vec<String> = violations.iter().map(ToString::to_string).collect();
        assert!(lines.is_empty(), "{} things are wrong:\n{}", lines.len(), lines.join("\n"));
    }

    pub async fn facts(&self) -> Facts {
        let (sent, mut texts, mails) =
            (self.ledger.sent(), checker::texts(&self.twilio.messages()), self.smtp.mails());
        let stored = self.database().all().await;
        let transcripts = self.database().outgoing_ids().await;
        let notices = mails.into_iter().map(|mail| checker::Text::of_mail(mail, &stored));
        texts.extend(notices.filter(|mail| !transcripts.iter().any(|id| mail.sid.contains(id))));
        texts.extend(self.twilio.calls().into_iter().map(checker::Text::of_call));
        Facts { sent, stored, texts }
    }

    fn program(&self, service: Service) -> &'static str {
        match self.mode {
            Mode::Embedded => "deskbell",
            Mode::Services => service.program(),
        }
    }

    fn show_logs(&self) {
        let running = self.processes.iter();
        let ended = self.ended.iter().map(|(program, process)| (program, process));
        for (program, process) in ended.chain(running) {
            let log = process.log();
            let lines: Vec<&str> = log.lines().filter(|line| !line.contains("/readyz")).collect();
            let shown = lines[lines.len().saturating_sub(LOG_LINES_SHOWN)..].join("\n");
            eprintln!("---- {program} ({}), the last lines of its log\n{shown}", process.id());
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
    let answer = Answer::of(http::client().get(format!("{url}/readyz"))).await;
    answer.is_ok_and(|answer| answer.status.is_success())
}

pub(crate) fn text_of(output: &Output) -> String {
    [&output.stdout, &output.stderr].map(|stream| String::from_utf8_lossy(stream)).concat()
}

async fn twilio(addresses: &Addresses) -> SimHandle {
    let behaviour = Behaviour {
        step_ms: STATUS_STEP_MS,
        inbound_url: Some(format!("{}/twilio/inbound", addresses.url(Service::SmsNotifier))),
        ..Behaviour::default()
    };
    let settings = SimSettings {
        account_sid: Some(ACCOUNT_SID.to_owned()),
        auth_token: AUTH_TOKEN.into(),
        behaviour,
        ..SimSettings::default()
    };
    TwilioSim::start(settings).await.expect("Twilio simulator starts")
}
