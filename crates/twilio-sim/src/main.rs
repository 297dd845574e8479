//! The stand-in as a program, configured by `TWILIO_SIM_…` variables.

use anyhow::anyhow;
use deskbell_twilio_sim::{SimSettings, TwilioSim};
use tokio::signal::unix::{SignalKind, signal};
use tracing_subscriber::EnvFilter;

#[tokio::main]
async fn main() -> anyhow::Result<()> {
    tracing_subscriber::fmt()
        .with_env_filter(EnvFilter::try_from_default_env().unwrap_or_else(|_| EnvFilter::new("info")))
        .with_ansi(std::io::IsTerminal::is_terminal(&std::io::stdout()))
        .init();
    let provider = rustls::crypto::ring::default_provider();
    provider.install_default().map_err(|_| anyhow!("a TLS provider is installed already"))?;
    let sim = TwilioSim::start(SimSettings::from_variables(std::env::vars())?).await?;
    tracing::info!(url = %sim.url, "the stand-in for Twilio listens; open it in a browser to see the phones");
    let mut terminate = signal(SignalKind::terminate())?;
    tokio::select! {
        _ = tokio::signal::ctrl_c() => {}
        _ = terminate.recv() => {}
    }
    Ok(())
}
