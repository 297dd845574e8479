//! `deskbell healthcheck`: built in because the container image has no other HTTP client.

use std::net::{Ipv4Addr, SocketAddr};
use std::time::Duration;

use anyhow::{Context as _, ensure};
use deskbell_runtime::Settings;

const TIMEOUT: Duration = Duration::from_secs(2);

/// Fails if a listening service is unhealthy, or if none listens. A service that refuses the connection is
/// assumed to run elsewhere.
pub(super) async fn execute(settings: &Settings) -> anyhow::Result<()> {
    let client = reqwest::Client::builder().timeout(TIMEOUT).no_proxy().build()?;

    let mut healthy = 0;
    for (service, bind) in [
        ("chat-api", settings.chat_api.bind),
        ("admin-api", settings.admin_api.bind),
        ("sms-notifier", settings.sms_notifier.bind),
    ] {
        match client.get(format!("http://{}/healthz", connect_address(bind))).send().await {
            Err(error) if error.is_connect() => {}
            response => {
                response
                    .and_then(reqwest::Response::error_for_status)
                    .with_context(|| format!("{service} on {bind} is unhealthy"))?;
                healthy += 1;
            }
        }
    }

    ensure!(healthy > 0, "no Deskbell services are listening on this host");
    Ok(())
}

/// Maps a wildcard address to IPv4 loopback, which `[::]` also covers and every container has.
pub(super) fn connect_address(bind: SocketAddr) -> SocketAddr {
    let ip = if bind.ip().is_unspecified() { Ipv4Addr::LOCALHOST.into() } else { bind.ip() };
    SocketAddr::new(ip, bind.port())
}
