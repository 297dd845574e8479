//! An in-process cache of the notification and widget settings.
//!
//! Loaded at startup, on every change hint, and every few seconds in case a hint is lost. While the store is
//! unavailable, the last known settings apply.

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::{Bus, Hint};
use deskbell_domain::business::widget_settings::WidgetSettings;
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_domain::settings::NotificationSettings;
use deskbell_http::Origins;
use deskbell_live::hint;
use deskbell_runtime::CancellationToken;
use deskbell_store::{Store, StoreResult};
use tokio::sync::broadcast::error::RecvError;
use tokio::sync::{broadcast, watch};
use tokio::time::{Instant, sleep_until};

const REFRESH_INTERVAL: Duration = Duration::from_secs(5);
/// A new installation gets its first settings from admin-api, which starts at the same time.
const INITIAL_REFRESH_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Clone, Copy, Debug)]
pub(crate) struct SendCapabilities {
    pub(crate) sender: Option<SenderKind>,
    pub(crate) email: Option<EmailAudience>,
    /// Whether an urgent chat notifies staff.
    pub(crate) can_notify: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct SettingsWatch {
    settings: watch::Receiver<Arc<NotificationSettings>>,
    site: watch::Receiver<Arc<WidgetSettings>>,
    sender: watch::Receiver<SendCapabilities>,
}

pub(crate) struct SettingsRefresher {
    store: Store,
    hints: broadcast::Receiver<Hint>,
    settings: watch::Sender<Arc<NotificationSettings>>,
    version: i64,
    site: watch::Sender<Arc<WidgetSettings>>,
    site_version: i64,
    sender: watch::Sender<SendCapabilities>,
    origins: Origins,
    failing: bool,
}

impl SettingsWatch {
    /// Loads the settings, and keeps `origins` in sync with the websites they list.
    pub(crate) async fn load(
        store: Store,
        bus: &Bus,
        origins: Origins,
    ) -> StoreResult<(Self, SettingsRefresher)> {
        // Subscribe before reading, so a change in between is not missed.
        let hints = bus.hints();
        let stored = store.settings().await?;
        let (stored_site, site_version) = store.widget_settings_section().await?;
        origins.set_additional_origins(allowed_origins(&stored_site));

        let (settings, watched) = watch::channel(Arc::new(stored.settings));
        let (site, watched_site) = watch::channel(Arc::new(stored_site));
        let (sender, watched_sender) = watch::channel(load_capabilities(&store).await?);

        let version = stored.version;
        let refresher = SettingsRefresher {
            store,
            hints,
            settings,
            version,
            site,
            site_version,
            sender,
            origins,
            failing: false,
        };
        Ok((Self { settings: watched, site: watched_site, sender: watched_sender }, refresher))
    }

    pub(crate) fn current(&self) -> Arc<NotificationSettings> {
        Arc::clone(&self.settings.borrow())
    }

    /// The channels available to the notifier.
    pub(crate) fn capabilities(&self) -> SendCapabilities {
        *self.sender.borrow()
    }

    pub(crate) fn site(&self) -> Arc<WidgetSettings> {
        Arc::clone(&self.site.borrow())
    }
}

impl SettingsRefresher {
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        // Cancellation is the normal exit.
        let _stopped = stop.run_until_cancelled(self.watch_changes()).await;
    }

    async fn watch_changes(&mut self) {
        let mut listening = true;
        let mut deadline = self.next_refresh_at();

        loop {
            tokio::select! {
                () = sleep_until(deadline) => {}
                hint = self.hints.recv(), if listening => match hint {
                    Ok(hint) if hint::is_settings_changed(&hint) || hint.is_resync() => {}
                    Ok(_unrelated) => continue,
                    Err(RecvError::Lagged(_)) => {}
                    Err(RecvError::Closed) => {
                        listening = false;
                        continue;
                    }
                },
            }

            self.refresh().await;
            deadline = self.next_refresh_at();
        }
    }

    fn next_refresh_at(&self) -> Instant {
        Instant::now() + if self.version == 0 { INITIAL_REFRESH_INTERVAL } else { REFRESH_INTERVAL }
    }

    async fn refresh(&mut self) {
        match self.reload().await {
            Ok(()) => self.failing = false,
            Err(error) if !self.failing => {
                self.failing = true;
                tracing::warn!(error = %error, "failed to reload settings; keeping previous values");
            }
            Err(_already_logged) => {}
        }
    }

    async fn reload(&mut self) -> StoreResult<()> {
        let stored = self.store.settings().await?;
        if stored.version != self.version {
            tracing::info!(settings.version = stored.version, "notification settings changed");
            self.version = stored.version;
            self.settings.send_replace(Arc::new(stored.settings));
        }
        self.sender.send_replace(load_capabilities(&self.store).await?);
        let (site, version) = self.store.widget_settings_section().await?;
        if version != self.site_version {
            tracing::info!(settings.version = version, "website settings changed");
            self.site_version = version;
            self.origins.set_additional_origins(allowed_origins(&site));
            self.site.send_replace(Arc::new(site));
        }
        Ok(())
    }
}

async fn load_capabilities(store: &Store) -> StoreResult<SendCapabilities> {
    Ok(SendCapabilities {
        sender: store.sender_kind().await?,
        email: store.email_audience().await?,
        can_notify: store.can_notify().await?,
    })
}

fn allowed_origins(site: &WidgetSettings) -> Vec<String> {
    site.allowed_origins.iter().map(ToString::to_string).collect()
}
