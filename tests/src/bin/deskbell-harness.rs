//! A harness for non-Rust tests, such as browser tests. Starts Deskbell and the Twilio simulator, prints
//! their addresses as one line of JSON, then reads commands from stdin:
//!
//! ```text
//! kill chat-api          kill -9
//! start chat-api         restart on the same port
//! ```
//!
//! Prints `done` after each command and shuts down cleanly at EOF.
//! `deskbell-harness services` runs three services on PostgreSQL and RabbitMQ; the default is one process.
//! `deskbell-harness unconfigured` runs one process with no users, recipients, or Twilio account.
//! Adding `slow` after the mode limits customer uploads to 200 kbit/s and drops the first connection to send
//! 40 kB.

use std::io::{BufRead as _, Write as _};

use anyhow::{Context as _, Result, bail};
use deskbell_e2e::{
    ACCOUNT_SID, ADMIN_EMAIL, ADMIN_PASSWORD, AUTH_TOKEN, Deployment, Mode, OWNER, Service, Setup,
};
use deskbell_testkit::TcpProxy;
use deskbell_twilio_sim::{Account, Registration};
use serde_json::json;

#[tokio::main]
async fn main() -> Result<()> {
    let argument = std::env::args().nth(1);
    let mode = match argument.as_deref() {
        Some("services") => Mode::Services,
        None | Some("embedded" | "unconfigured") => Mode::Embedded,
        Some(other) => bail!("unknown mode {other}: expected `services`, `embedded`, or `unconfigured`"),
    };

    let mut setup = Setup::standard()
        .with("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "1000")
        // A browser can starve the server of CPU for longer than the standard timeout.
        .with("DESKBELL__TWILIO__REQUEST_TIMEOUT_MS", "5000")
        .with("DESKBELL__NOTIFIER__LEASE_MS", "8000");
    let is_unconfigured = argument.as_deref() == Some("unconfigured");
    if is_unconfigured {
        let first_start = ["ADMIN_EMAIL", "ADMIN_PASSWORD", "BUSINESS_NAME", "OWNER_PHONE_NUMBER"];
        setup = first_start.into_iter().fold(setup.without_twilio(), Setup::without);
    }

    let mut deskbell = Deployment::prepare(mode, setup).await;
    let mut info = connection_info(&deskbell);
    if std::env::args().nth(2).is_some_and(|line| line == "slow") {
        let proxy = TcpProxy::start(&deskbell.url(Service::ChatApi)).await;
        proxy.throttle(200);
        proxy.break_after(40_000);
        deskbell.set_env("PUBLIC_CHAT_URL", &proxy.url());
        info["chat"] = proxy.url().into();
    }

    deskbell.start_all().await;
    if is_unconfigured {
        deskbell.twilio.update_account(|account| {
            *account = Account { registration: Registration::Approved, ..Account::unconfigured() }
        });
        let log = deskbell.process(Service::AdminApi).log();
        info["setupLink"] = log.split_whitespace().find(|word| word.contains("/setup#")).into();
    }

    print_line(&info.to_string())?;
    for line in std::io::stdin().lock().lines() {
        run_command(&mut deskbell, &line?).await?;
        print_line("done")?;
    }
    deskbell.stop();
    Ok(())
}

fn connection_info(deskbell: &Deployment) -> serde_json::Value {
    json!({
        "chat": deskbell.url(Service::ChatApi),
        "admin": deskbell.url(Service::AdminApi),
        "twilio": deskbell.twilio.url,
        "accountSid": ACCOUNT_SID,
        "authToken": AUTH_TOKEN,
        "owner": OWNER,
        "email": ADMIN_EMAIL,
        "password": ADMIN_PASSWORD,
    })
}

async fn run_command(deskbell: &mut Deployment, line: &str) -> Result<()> {
    let (verb, name) = line.split_once(' ').context("expected a command followed by a service")?;
    let service = match name {
        "chat-api" => Service::ChatApi,
        "admin-api" => Service::AdminApi,
        "sms-notifier" => Service::SmsNotifier,
        _ => bail!("unknown service {name}"),
    };
    match verb {
        "kill" => deskbell.kill9(service),
        "start" => deskbell.start_service(service).await,
        _ => bail!("unknown command {verb}"),
    }
    Ok(())
}

fn print_line(line: &str) -> Result<()> {
    let mut out = std::io::stdout().lock();
    writeln!(out, "{line}")?;
    Ok(out.flush()?)
}
