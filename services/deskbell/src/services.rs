//! One run of the three services, on one store and one bus.

use std::sync::Arc;

use deskbell_bus::{Bus, Role};
use deskbell_domain::Clock;
use deskbell_http::monitoring::{self, MonitoringServer};
use deskbell_relay::open_bus;
use deskbell_runtime::Settings;
use deskbell_sms_notifier::fault_injection::Faults;
use deskbell_store::Store;
use tokio_util::sync::CancellationToken;

pub(crate) struct Services {
    chat: deskbell_chat_api::Application,
    admin: deskbell_admin_api::Application,
    notifier: deskbell_sms_notifier::Application,
    monitoring: Option<MonitoringServer>,
    bus: Bus,
    shutdown: CancellationToken,
}

impl Services {
    pub(crate) async fn build(
        settings: &Settings,
        store: &Store,
        clock: Arc<dyn Clock>,
        shutdown: CancellationToken,
    ) -> anyhow::Result<Self> {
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
        )
        .await?;

        let services = vec![chat.probes(), admin.probes(), notifier.probes()];
        let monitoring = monitoring::start(settings, services, shutdown.clone())?;
        tracing::info!(
            chat_port = chat.port(),
            admin_port = admin.port(),
            notifier_port = notifier.port(),
            "Deskbell is running: chat API {}, admin panel {}",
            settings.public.chat_url,
            settings.public.admin_url,
        );

        Ok(Self { chat, admin, notifier, monitoring, bus, shutdown })
    }

    /// When one service ends, for any reason, the others are stopped.
    pub(crate) async fn run_until_stopped(self) -> anyhow::Result<()> {
        let stop = |result: anyhow::Result<()>| {
            self.shutdown.cancel();
            result
        };
        let (chat, admin, notifier) = tokio::join!(
            async { stop(self.chat.run_until_stopped().await) },
            async { stop(self.admin.run_until_stopped().await) },
            async { stop(self.notifier.run_until_stopped().await) },
        );
        self.bus.close().await;
        if let Some(monitoring) = self.monitoring {
            monitoring.task.await?;
        }
        chat.and(admin).and(notifier)
    }
}
