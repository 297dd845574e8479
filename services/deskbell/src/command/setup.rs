//! `deskbell setup`: takes an installed package to a working HTTPS address. The rest happens in the browser.

mod caddy;
mod dns;
mod hostnames;
mod settings_file;
mod simulator;
mod system;

use std::time::Duration;

use anyhow::{Context as _, bail, ensure};
use clap::Args;
use deskbell_doctor::Doctor;
use deskbell_domain::SystemClock;
use deskbell_runtime::Settings;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;

use self::caddy::Proxy;
use self::hostnames::Hostnames;
use self::settings_file::SettingsFile;
use super::{healthcheck, open_database, print_line};

const STARTUP_TIMEOUT: Duration = Duration::from_secs(30);
const CERTIFICATE_TIMEOUT: Duration = Duration::from_secs(90);
const POLL_INTERVAL: Duration = Duration::from_millis(500);

#[derive(Debug, Args)]
pub(super) struct SetupArgs {
    /// Your website's domain, such as example.com. The website itself isn't affected.
    #[arg(value_parser = hostnames::parse)]
    domain: String,
    /// The chat widget's hostname [default: chat.DOMAIN]
    #[arg(long, value_name = "HOSTNAME", value_parser = hostnames::parse)]
    chat: Option<String>,
    /// The admin panel's hostname [default: desk.DOMAIN]
    #[arg(long, value_name = "HOSTNAME", value_parser = hostnames::parse)]
    desk: Option<String>,
    /// Send texts to simulated phones. Rerun without this option to use Twilio.
    #[arg(long)]
    simulator: bool,
    /// Don't check DNS or HTTPS, for a server behind a CDN or one that can't reach its own address.
    #[arg(long)]
    skip_checks: bool,
}

pub(super) async fn execute(
    args: SetupArgs,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let finished = shutdown.run_until_cancelled(Box::pin(run(&args, settings, shutdown))).await;
    finished.context("interrupted; run this command again to finish")?
}

async fn run(args: &SetupArgs, settings: &Settings, shutdown: &CancellationToken) -> anyhow::Result<()> {
    ensure!(
        settings.was_read_from(settings_file::PATH),
        "this command configures the installed package, with DESKBELL_CONFIG={}. See docs/installation.md",
        settings_file::PATH
    );
    ensure!(rustix::process::geteuid().is_root(), "run this command with sudo");
    ensure!(
        !(args.simulator && settings.sms_provider()?.reaches_real_phones()),
        "--simulator would stop your real texts. Disconnect Twilio first"
    );

    let hostnames = Hostnames::choose(args, &settings.public)?;
    if !args.skip_checks {
        dns::check(&hostnames).await?;
    }

    let proxy = caddy::configure(&hostnames, settings).await?;
    let settings = apply_settings(args, &hostnames, settings).await?;

    if !args.skip_checks {
        check_https(&settings, &proxy).await?;
    } else if let Proxy::Manual { instructions } = &proxy {
        print_line(instructions)?;
    }
    if args.simulator {
        print_line(simulator::instructions())?;
    }

    let store = open_database::open(&settings, shutdown).await?;
    if store.count_users().await? > 0 {
        return print_line(format_args!("\nDeskbell is ready. Log in at {}", settings.public.admin_url));
    }
    let link = deskbell_admin_api::setup_link(&settings, &store, &SystemClock).await?;
    print_line(format_args!("\nOpen this link to create your account. Don't share it.\n\n  {link}\n"))
}

/// Returns the new settings once Deskbell is running with them.
async fn apply_settings(
    args: &SetupArgs,
    hostnames: &Hostnames,
    before: &Settings,
) -> anyhow::Result<Settings> {
    let mut file = SettingsFile::read()?;
    file.set("PUBLIC_CHAT_URL", &format!("https://{}", hostnames.chat));
    file.set("PUBLIC_NOTIFIER_URL", &format!("https://{}", hostnames.chat));
    file.set("PUBLIC_ADMIN_URL", &format!("https://{}", hostnames.desk));
    if args.simulator {
        simulator::start(&mut file, before).await?;
    } else {
        simulator::stop(&mut file, before).await?;
    }
    file.write()?;

    let settings = Settings::load()?;
    system::run("systemctl", &["restart", "deskbell"]).await?;
    retry_for(STARTUP_TIMEOUT, async || healthcheck::execute(&settings).await)
        .await
        .context("Deskbell didn't start. Check its log with `sudo journalctl -u deskbell -n 20`")?;

    if before.public.chat_url.scheme() == "https" && before.public.chat_url != settings.public.chat_url {
        print_line(
            "The chat's address changed. Update the widget code on your website, and select Fix webhooks \
             in Settings > Twilio and email.",
        )?;
    }
    Ok(settings)
}

async fn check_https(settings: &Settings, proxy: &Proxy) -> anyhow::Result<()> {
    let doctor = Doctor::new(settings);
    let probe = async || match doctor.probe_public_urls().await.first() {
        Some(problem) => bail!("{}", problem.title),
        None => Ok(()),
    };

    if let Proxy::Manual { instructions } = proxy {
        if let Err(error) = probe().await {
            bail!("{error}.\n\n{instructions}\n\nThen run this command again.");
        }
    } else {
        print_line("Waiting for the HTTPS certificates...")?;
        if let Err(error) = retry_for(CERTIFICATE_TIMEOUT, probe).await {
            bail!(
                "{error}.\n\nCheck that both hostnames point to this server and that its firewall allows ports 80 \
                 and 443, then run this command again. For details, run `sudo journalctl -u caddy -n 20`. If the \
                 address opens in your browser, add --skip-checks."
            );
        }
    }

    print_line("HTTPS is working.")
}

async fn retry_for(limit: Duration, attempt: impl AsyncFn() -> anyhow::Result<()>) -> anyhow::Result<()> {
    let deadline = Instant::now() + limit;
    loop {
        match attempt().await {
            Err(_) if Instant::now() < deadline => sleep(POLL_INTERVAL).await,
            result => return result,
        }
    }
}
