//! Puts Caddy in front of Deskbell. Deskbell's sites have their own file, so other sites are never touched.

use std::io::ErrorKind;
use std::net::TcpListener;

use anyhow::Context as _;
use deskbell_runtime::Settings;

use super::hostnames::Hostnames;
use super::system;
use crate::command::healthcheck::connect_address;
use crate::command::print_line;

const MAIN_FILE: &str = "/etc/caddy/Caddyfile";
const SITES_FILE: &str = "/etc/caddy/deskbell.caddy";
const UNIT_OVERRIDES: &str = "/etc/systemd/system/caddy.service.d";
const MAIN_TEMPLATE: &str = include_str!("main.caddy");
/// The welcome page that Caddy's packages come with.
const STOCK_DIRECTIVES: &str = ":80 { root * /usr/share/caddy file_server }";

pub(super) enum Proxy {
    Configured,
    /// The server has its own proxy configuration, which may or may not forward to Deskbell yet.
    Manual {
        instructions: String,
    },
}

pub(super) async fn configure(hostnames: &Hostnames, settings: &Settings) -> anyhow::Result<Proxy> {
    let fill = |template: &str| {
        template
            .replace("@CHAT@", &hostnames.chat)
            .replace("@DESK@", &hostnames.desk)
            .replace("@CHAT_API@", &connect_address(settings.chat_api.bind).to_string())
            .replace("@ADMIN_API@", &connect_address(settings.admin_api.bind).to_string())
            .replace("@NOTIFIER@", &connect_address(settings.sms_notifier.bind).to_string())
    };

    let has_other_server = !system::is_active("caddy").await && [80, 443].into_iter().any(is_port_taken);
    if has_other_server {
        let instructions = fill(
            "Another web server is using port 80 or 443. Have it forward these addresses (see \"Other reverse \
             proxies\" in the installation guide):

  https://@CHAT@/twilio/ to @NOTIFIER@
  https://@CHAT@/ to @CHAT_API@
  https://@DESK@/ to @ADMIN_API@",
        );
        return Ok(Proxy::Manual { instructions });
    }

    if system::run("caddy", &["version"]).await.is_err() {
        install()
            .await
            .context("couldn't install Caddy. Install it yourself, then run this command again")?;
    }

    restart_after_crashes().await?;
    add_sites(&fill(include_str!("sites.caddy"))).await
}

async fn install() -> anyhow::Result<()> {
    print_line("Installing Caddy...")?;
    // A new server may still be installing its own updates.
    let arguments = ["install", "--yes", "--no-remove", "-o", "DPkg::Lock::Timeout=300", "caddy"];
    if system::run("apt-get", &arguments).await.is_err() {
        system::run("apt-get", &["update"]).await?;
        system::run("apt-get", &arguments).await?;
    }
    Ok(())
}

/// Debian's unit leaves Caddy stopped. An administrator's own `override.conf` sorts later, so it still wins.
async fn restart_after_crashes() -> anyhow::Result<()> {
    std::fs::create_dir_all(UNIT_OVERRIDES).with_context(|| format!("couldn't create {UNIT_OVERRIDES}"))?;
    system::replace_file(
        &format!("{UNIT_OVERRIDES}/deskbell.conf"),
        "[Service]\nRestart=on-failure\nRestartSec=5\n",
    )?;
    system::run("systemctl", &["daemon-reload"]).await
}

async fn add_sites(sites: &str) -> anyhow::Result<Proxy> {
    let old_main = read(MAIN_FILE)?;
    let old_sites = read(SITES_FILE)?;

    system::replace_file(SITES_FILE, sites)?;
    let directives = directives(&old_main);
    if directives == STOCK_DIRECTIVES {
        system::replace_file(MAIN_FILE, MAIN_TEMPLATE)?;
    } else if !directives.contains("deskbell.caddy") {
        let instructions = format!(
            "{MAIN_FILE} has your own settings, so it wasn't changed. Add these lines at the top, merging the \
             first block with any global options you have, and remove any older blocks for Deskbell:\n\n{}",
            MAIN_TEMPLATE.trim_end()
        );
        return Ok(Proxy::Manual { instructions });
    }

    // Caddy validates a configuration on reload, and keeps serving the old one if it's invalid.
    if let Err(error) = system::run("systemctl", &["reload-or-restart", "caddy"]).await {
        system::replace_file(MAIN_FILE, &old_main)?;
        system::replace_file(SITES_FILE, &old_sites)?;
        return Err(error.context("Caddy rejected the new configuration, so the old one was restored"));
    }

    system::run("systemctl", &["enable", "caddy"]).await?;
    Ok(Proxy::Configured)
}

fn read(path: &str) -> anyhow::Result<String> {
    match std::fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(String::new()),
        result => result.with_context(|| format!("couldn't read {path}")),
    }
}

/// The file on one line, without its comments.
fn directives(caddyfile: &str) -> String {
    let lines = caddyfile.lines().filter(|line| !line.trim_start().starts_with('#'));
    lines.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

fn is_port_taken(port: u16) -> bool {
    TcpListener::bind(("0.0.0.0", port)).is_err_and(|error| error.kind() == ErrorKind::AddrInUse)
}
