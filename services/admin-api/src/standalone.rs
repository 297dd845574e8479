//! Runs the admin API as its own process.

use deskbell_bus::Role;
use deskbell_http::monitoring;
use deskbell_relay::open_servers;
use deskbell_runtime::{CancellationToken, Settings};

use crate::Application;

/// Runs until `shutdown`. Fails if PostgreSQL or RabbitMQ is not configured, the database stays unreachable, or
/// an address cannot be bound.
pub async fn run(settings: Settings, shutdown: CancellationToken) -> anyhow::Result<()> {
    let (store, bus, clock) = open_servers(&settings, "admin-api", Role::Publisher, &shutdown).await?;
    let application = Application::build(&settings, store, bus.clone(), clock, shutdown.clone()).await?;
    monitoring::start(&settings, vec![application.probes()], shutdown)?;
    application.run_until_stopped().await?;
    bus.close().await;
    Ok(())
}
