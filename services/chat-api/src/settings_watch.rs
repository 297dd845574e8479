//! An in-process cache of the notification and widget settings.
//!
//! Loaded at startup, on every change hint, and every few seconds in case a hint is lost. While the store is
//! unavailable, the last known settings apply.

use std::sync::Arc;
use std::time::Duration;

use deskbell_bus::{Bus, Hint};
use deskbell_domain::company::site::SiteSettings;
use deskbell_domain::reaching::{MailAudience, SenderKind};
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
const FIRST_INTERVAL: Duration = Duration::from_millis(250);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Senders {
    pub(crate) sender: Option<SenderKind>,
    pub(crate) mail: Option<MailAudience>,
    /// Whether an urgent chat notifies staff.
    pub(crate) can_notify: bool,
}

#[derive(Debug, Clone)]
pub(crate) struct SettingsWatch {
    settings: watch::Receiver<Arc<NotificationSettings>>,
    site: watch::Receiver<Arc<SiteSettings>>,
    sender: watch::Receiver<Senders>,
}

pub(crate) struct Refresher {
    store: Store,
    hints: broadcast::Receiver<Hint>,
    settings: watch::Sender<Arc<NotificationSettings>>,
    version: i64,
    site: watch::Sender<Arc<SiteSettings>>,
    site_version: i64,
    sender: watch::Sender<Senders>,
    origins: Origins,
    failing: bool,
}

impl SettingsWatch {
    /// Loads the settings, and keeps `origins` in sync with the websites they list.
    pub(crate) async fn load(store: Store, bus: &Bus, origins: Origins) -> StoreResult<(Self, Refresher)> {
        // Subscribe before reading, so a change in between is not missed.
        let hints = bus.hints();
        let stored = store.settings().await?;
        let (stored_site, site_version) = store.site_section().await?;
        origins.set_additional_origins(names(&stored_site));
        let (settings, watched) = watch::channel(Arc::new(stored.settings));
        let (site, watched_site) = watch::channel(Arc::new(stored_site));
        let (sender, watched_sender) = watch::channel(senders(&store).await?);
        let version = stored.version;
        let refresher = Refresher {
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
    pub(crate) fn senders(&self) -> Senders {
        *self.sender.borrow()
    }

    pub(crate) fn site(&self) -> Arc<SiteSettings> {
        Arc::clone(&self.site.borrow())
    }
}

impl Refresher {
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        // Cancellation is the normal exit.
        let _stopped = stop.run_until_cancelled(self.follow()).await;
    }

    async fn follow(&mut self) {
        let mut listening = true;
        let mut next = self.next();
        loop {
            tokio::select! {
                () = sleep_until(next) => {}
                hint = self.hints.recv(), if listening => match hint {
                    Ok(hint) if hint::is_settings_changed(&hint) || hint.is_resync() => {}
                    Ok(_about_something_else) => continue,
                    Err(RecvError::Lagged(_)) => {}
                    Err(RecvError::Closed) => {
                        listening = false;
                        continue;
                    }
                },
            }
            self.refresh().await;
            next = self.next();
        }
    }

    fn next(&self) -> Instant {
        Instant::now() + if self.version == 0 { FIRST_INTERVAL } else { REFRESH_INTERVAL }
    }

    async fn refresh(&mut self) {
        match self.read().await {
            Ok(()) => self.failing = false,
            Err(error) if !self.failing => {
                self.failing = true;
                tracing::warn!(error = %error, "failed to reload settings; keeping previous values");
            }
            Err(_logged_before) => {}
        }
    }

    async fn read(&mut self) -> StoreResult<()> {
        let stored = self.store.settings().await?;
        if stored.version != self.version {
            tracing::info!(settings.version = stored.version, "notification settings changed");
            self.version = stored.version;
            self.settings.send_replace(Arc::new(stored.settings));
        }
        self.sender.send_replace(senders(&self.store).await?);
        let (site, version) = self.store.site_section().await?;
        if version != self.site_version {
            tracing::info!(settings.version = version, "website settings changed");
            self.site_version = version;
            self.origins.set_additional_origins(names(&site));
            self.site.send_replace(Arc::new(site));
        }
        Ok(())
    }
}

async fn senders(store: &Store) -> StoreResult<Senders> {
    Ok(Senders {
        sender: store.sender_kind().await?,
        mail: store.mail_audience().await?,
        can_notify: store.can_notify().await?,
    })
}

fn names(site: &SiteSettings) -> Vec<String> {
    site.allowed_origins.iter().map(ToString::to_string).collect()
}
