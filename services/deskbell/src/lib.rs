//! Deskbell in one process: the three services on one store and one bus.

mod exclusive_store;
mod scheduled_backups;
mod services;
mod sqlite_maintenance;

pub use exclusive_store::{ExclusiveStore, back_up_and_migrate, open_exclusive_store};
pub use scheduled_backups::run_postgres_backups;

use std::sync::Arc;

use deskbell_doctor::Subject;
use deskbell_domain::delivery::EMAIL;
use deskbell_domain::{Clock, Timestamp};
use deskbell_http::KeptSockets;
use deskbell_runtime::{Settings, Tasks};
use deskbell_store::Store;
use deskbell_store::model::marker::Marker;
use tokio_util::sync::CancellationToken;

use crate::services::Services;

/// Runs all three services until `shutdown`. If one fails, the others are stopped.
pub async fn run_services(
    settings: &Settings,
    store: ExclusiveStore,
    clock: Arc<dyn Clock>,
    shutdown: CancellationToken,
) -> anyhow::Result<()> {
    // Takes the write lock, so run it before the services start writing.
    let _retried_on_schedule = sqlite_maintenance::checkpoint(&store).await;
    let store = Arc::new(store);
    let mut maintenance = Tasks::new(shutdown.clone());

    let mut addresses = vec![settings.chat_api.bind, settings.admin_api.bind, settings.sms_notifier.bind];
    addresses.extend(settings.monitoring.bind);
    let sockets = KeptSockets::new(&addresses);
    let services = Services::build(settings, &store, Arc::clone(&clock), shutdown.child_token()).await?;

    let stopping = shutdown.clone().cancelled_owned();
    maintenance.spawn("listening sockets", async move {
        stopping.await;
        drop(sockets);
    });
    sqlite_maintenance::start(&mut maintenance, &store);
    scheduled_backups::start_for_sqlite(&mut maintenance, &store, settings)?;

    let result = Box::pin(run_with_restarts(services, settings.clone(), &store, &clock, &shutdown)).await;
    shutdown.cancel();
    let result = result.and(maintenance.finish().await);
    // Releases the lock file; only now may another process use the database.
    drop(store);
    result
}

/// admin-api stops the services after saving a Twilio or email account. They then start again with it.
async fn run_with_restarts(
    mut services: Services,
    mut settings: Settings,
    store: &Store,
    clock: &Arc<dyn Clock>,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    loop {
        services.run_until_stopped().await?;

        let previous = settings.connections.clone();
        let Some(file) = previous.file else { return Ok(()) };
        settings = settings.with_saved_connections();
        let saved = &settings.connections.saved;

        if saved.revision > previous.saved.revision {
            // An account that an admin disconnected isn't missing.
            if previous.saved.twilio.is_some() && saved.twilio.is_none() {
                store.set_marker(Marker::TwilioInUse, None).await?;
            }
            if previous.saved.email.is_some() && saved.email.is_none() {
                let (mut state, version) = store.self_check_state().await?;
                state.accept_change(Subject::EmailServer.id());
                store.save_self_check_state(&state, version, clock.now()).await?;
            }
        }

        if shutdown.is_cancelled() || saved.revision == previous.saved.revision {
            return Ok(());
        }

        tracing::info!("restarting with the new Twilio and email settings");
        if settings.bus.is_memory() {
            store.reclaim(clock.now()).await?;
            // Otherwise, email would count as connected for two more minutes, in case another notifier has it.
            store.heartbeat(EMAIL, Timestamp::default()).await?;
        }

        services = match Services::build(&settings, store, Arc::clone(clock), shutdown.child_token()).await {
            Ok(services) => services,
            Err(error) => {
                previous.saved.write(&file)?;
                return Err(error.context("couldn't restart, so the previous settings were restored"));
            }
        };
    }
}
