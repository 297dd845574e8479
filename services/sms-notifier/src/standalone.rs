use deskbell_bus::Role;
use deskbell_http::monitoring;
use deskbell_relay::open_servers;
use deskbell_runtime::{CancellationToken, Settings};

use crate::Application;
use crate::fault_injection::Faults;

/// Runs the notifier as its own process until `shutdown`. Requires PostgreSQL and RabbitMQ.
pub async fn run(settings: Settings, faults: Faults, shutdown: CancellationToken) -> anyhow::Result<()> {
    let (store, bus, clock) = open_servers(&settings, "sms-notifier", Role::Consumer, &shutdown).await?;
    let application =
        Application::build(&settings, store, bus.clone(), clock, faults, shutdown.clone()).await?;
    monitoring::start(&settings, vec![application.probes()], shutdown)?;
    application.run_until_stopped().await?;
    bus.close().await;
    Ok(())
}
