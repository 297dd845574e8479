use deskbell_bus::Role;
use deskbell_http::monitoring;
use deskbell_relay::open_servers;
use deskbell_runtime::{CancellationToken, Settings};

use crate::Application;

/// Runs the chat API as its own process until `shutdown`. Requires PostgreSQL and RabbitMQ.
pub async fn run(settings: Settings, shutdown: CancellationToken) -> anyhow::Result<()> {
    let (store, bus, clock) = open_servers(&settings, "chat-api", Role::Publisher, &shutdown).await?;
    let application = Application::build(&settings, store, bus.clone(), clock, shutdown.clone()).await?;
    monitoring::start(&settings, vec![application.probes()], shutdown)?;
    application.run_until_stopped().await?;
    bus.close().await;
    Ok(())
}
