use std::sync::Arc;

use deskbell_bus::{Bus, BusSettings, Role};
use deskbell_runtime::Settings;
use deskbell_runtime::startup_retry::{AttemptError, with_backoff};
use deskbell_store::{Store, StoreError, StoreOptions};
use secrecy::ExposeSecret as _;
use tokio_util::sync::CancellationToken;

use crate::SharedClock;

/// Opens the database and checks its schema, waiting up to `process.startup_timeout_ms` for it to come up.
pub async fn open_store(settings: &Settings, shutdown: &CancellationToken) -> anyhow::Result<Store> {
    let store = open_store_unchecked(settings, shutdown).await?;
    store.check_schema().await?;
    Ok(store)
}

/// Opens the database, broker and clock for a service in its own process. Rejects SQLite and the in-process bus.
pub async fn open_servers(
    settings: &Settings,
    service: &str,
    role: Role,
    shutdown: &CancellationToken,
) -> anyhow::Result<(Store, Bus, Arc<SharedClock>)> {
    settings.require_servers()?;
    settings.log_warnings();
    let store = open_store(settings, shutdown).await?;
    let clock = SharedClock::sync_with_database(&store, shutdown.clone()).await;
    Ok((store, open_bus(settings, service, role)?, clock))
}

/// Like [`open_store`], without the schema check.
pub async fn open_store_unchecked(
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<Store> {
    let options = StoreOptions {
        url: settings.database.url.expose_secret().to_owned(),
        pool_size: usize::try_from(settings.database.pool_size).unwrap_or(usize::MAX),
        connect_timeout: settings.database.connect_timeout(),
    };
    let store = Store::open(&options)?;

    with_backoff("the database (DATABASE_URL)", settings.process.startup_timeout(), shutdown, || async {
        store.ping().await.map_err(|error| match error {
            StoreError::Unavailable(_) => AttemptError::from(error),
            _ => AttemptError::permanent(error),
        })
    })
    .await?;
    Ok(store)
}

/// Succeeds while the broker is down: events wait in the outbox, and `/readyz` reports it.
pub fn open_bus(settings: &Settings, connection_name: &str, role: Role) -> anyhow::Result<Bus> {
    let mut options = BusSettings::new(settings.bus.url.expose_secret(), connection_name).with_role(role);
    options.prefetch = settings.bus.prefetch;
    options.publish_timeout = settings.bus.publish_timeout();
    Ok(Bus::open(&options)?)
}
