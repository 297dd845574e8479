//! Deskbell in one process: the three services on one store and one bus.

mod exclusive_store;
mod sqlite_maintenance;

pub use exclusive_store::{ExclusiveStore, open_exclusive_store};

use std::sync::Arc;

use deskbell_bus::Role;
use deskbell_domain::Clock;
use deskbell_http::monitoring;
use deskbell_relay::open_bus;
use deskbell_runtime::{Settings, Tasks};
use deskbell_sms_notifier::fault_injection::Faults;
use tokio_util::sync::CancellationToken;

/// Runs all three services until `shutdown`. If one fails, the others are stopped.
pub async fn run_services(
    settings: &Settings,
    store: ExclusiveStore,
    clock: Arc<dyn Clock>,
    shutdown: CancellationToken,
) -> anyhow::Result<()> {
    // Takes the write lock, so run it before the services start writing.
    let _retried_on_schedule = sqlite_maintenance::checkpoint(&store).await;
    let bus = open_bus(settings, "deskbell", Role::Consumer)?;
    // admin-api goes first: it seeds an empty database with the settings that the others read.
    let admin = deskbell_admin_api::Application::build(
        settings,
        store.clone(),
        bus.clone(),
        Arc::clone(&clock),
        shutdown.clone(),
    )
    .await?;
    let chat = deskbell_chat_api::Application::build(
        settings,
        store.clone(),
        bus.clone(),
        Arc::clone(&clock),
        shutdown.clone(),
    )
    .await?;
    let notifier = deskbell_sms_notifier::Application::build(
        settings,
        store.clone(),
        bus.clone(),
        clock,
        Faults::none(),
        shutdown.clone(),
    )?;
    let services = vec![chat.probes(), admin.probes(), notifier.probes()];
    monitoring::start(settings, services, shutdown.clone())?;
    tracing::info!(
        chat_port = chat.port(),
        admin_port = admin.port(),
        notifier_port = notifier.port(),
        "Deskbell is running: chat API {}, admin panel {}",
        settings.public.chat_url,
        settings.public.admin_url,
    );
    let (mut maintenance, store) = (Tasks::new(shutdown.clone()), Arc::new(store));
    sqlite_maintenance::start(&mut maintenance, &store);
    let result = run_all(chat, admin, notifier, &shutdown).await.and(maintenance.finish().await);
    bus.close().await;
    // Releases the lock file; only now may another process use the database.
    drop(store);
    result
}

/// When one service ends, for any reason, the others are stopped.
async fn run_all(
    chat: deskbell_chat_api::Application,
    admin: deskbell_admin_api::Application,
    notifier: deskbell_sms_notifier::Application,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let stop = |result: anyhow::Result<()>| {
        shutdown.cancel();
        result
    };
    let (chat, admin, notifier) = tokio::join!(
        async { stop(chat.run_until_stopped().await) },
        async { stop(admin.run_until_stopped().await) },
        async { stop(notifier.run_until_stopped().await) },
    );
    chat.and(admin).and(notifier)
}
