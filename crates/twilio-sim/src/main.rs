//! The simulator binary, configured by `TWILIO_SIM_…` variables.

use std::io::Write as _;

use anyhow::ensure;
use deskbell_twilio_sim::{SimSettings, TwilioSim};
use tokio::signal::unix::{SignalKind, signal};
use tracing_subscriber::EnvFilter;

const HELP: &str = "Simulates Twilio for local testing. Open its address in a browser to see the phones.

Usage: twilio-sim

Environment:
  TWILIO_SIM_BIND                Address to listen on (default 127.0.0.1:8090)
  TWILIO_SIM_ALLOW_NON_LOOPBACK  Set to true to listen on and call other addresses
  TWILIO_SIM_AUTH_TOKEN          Token that clients must send; also signs webhooks
  TWILIO_SIM_INBOUND_URL         Webhook for incoming texts; if it's Deskbell's, calls go there too
  TWILIO_SIM_NEW_ACCOUNT         Set to true to start with demo webhooks and a campaign in review
  TWILIO_SIM_CALLBACK_TARGET     Send webhooks to this host instead, as a reverse proxy would";

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    if let Some(argument) = std::env::args_os().nth(1) {
        ensure!(argument == "--help" || argument == "-h", "unexpected argument {argument:?}: try --help");
        return Ok(writeln!(std::io::stdout(), "{HELP}")?);
    }

    tracing_subscriber::fmt()
        .with_env_filter(EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new("info")))
        .with_ansi(std::io::IsTerminal::is_terminal(&std::io::stdout()))
        .init();

    let sim = TwilioSim::start(SimSettings::from_variables(std::env::vars())?).await?;
    tracing::info!(url = %sim.url, "Twilio simulator listening; open the URL in a browser to see the phones");

    let mut terminate = signal(SignalKind::terminate())?;
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        _ = terminate.recv() => {}
    }
    Ok(())
}
