//! Records which websites load the widget, so the owner can confirm an installation works.
//!
//! Recording never blocks a request. Each website is recorded at most once a minute, for up to 100 websites;
//! other loads are dropped. Origins can be forged, so a per-network limit keeps fake websites from crowding
//! out real ones.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use actix_web::http::header;
use actix_web::http::header::{HeaderMap, HeaderName};
use deskbell_domain::business::widget_settings::WebOrigin;
use deskbell_domain::{Clock, Timestamp};
use deskbell_http::{NetworkKey, Origins, RateLimiter};
use deskbell_runtime::CancellationToken;
use deskbell_store::Store;
use deskbell_store::model::widget_settings::WidgetLoad;
use tokio::sync::mpsc;

const RECORD_INTERVAL: Duration = Duration::from_secs(60);
const MAX_ORIGINS: usize = 100;
/// Per network, at its widest prefix. Leaves room for an agency checking the websites it has built.
const LOADS_PER_HOUR: u32 = 30;

#[derive(Clone)]
pub(crate) struct Installations {
    clock: Arc<dyn Clock>,
    origins: Origins,
    last_recorded: Arc<Mutex<HashMap<WebOrigin, Timestamp>>>,
    by_network: Arc<RateLimiter<NetworkKey>>,
    own_origin: String,
    loads: mpsc::Sender<WidgetLoad>,
}

pub(crate) struct InstallationRecorder {
    store: Store,
    loads: mpsc::Receiver<WidgetLoad>,
}

impl Installations {
    /// `own_origin` is this API's origin, as browsers serialize it.
    pub(crate) fn new(
        store: Store,
        clock: Arc<dyn Clock>,
        origins: Origins,
        own_origin: String,
    ) -> (Self, InstallationRecorder) {
        let (sender, loads) = mpsc::channel(MAX_ORIGINS);
        let installations = Self {
            clock,
            origins,
            last_recorded: Arc::default(),
            by_network: Arc::new(RateLimiter::per_hour(LOADS_PER_HOUR)),
            own_origin,
            loads: sender,
        };
        (installations, InstallationRecorder { store, loads })
    }

    /// Records the request's origin unless it is our own.
    pub(crate) fn record(&self, headers: &HeaderMap, network: NetworkKey) {
        let host = headers.get(header::HOST);
        let Some(origin) = request_origin(headers) else { return };
        if origin.as_str() == self.own_origin || Origins::is_same_host(origin.as_str(), host) {
            return;
        }

        let now = self.clock.now();
        if self.is_due(&origin, now, network) {
            let allowed = self.origins.allow_str(origin.as_str(), host);
            if !allowed {
                tracing::warn!(
                    %origin,
                    "chat widget blocked on {origin}; if this is your website, add it under Settings > \
                     Chat widget > Allowed websites, or to ALLOWED_ORIGINS"
                );
            }

            // Dropped if the database is slow; the website is recorded again a minute later.
            let _dropped = self.loads.try_send(WidgetLoad { origin, allowed, at: now });
        }
    }

    fn is_due(&self, origin: &WebOrigin, now: Timestamp, network: NetworkKey) -> bool {
        let mut last_recorded = self.last_recorded.lock().unwrap_or_else(PoisonError::into_inner);
        if last_recorded.get(origin).is_some_and(|last| now.since(*last) < RECORD_INTERVAL) {
            return false;
        }
        if last_recorded.len() >= MAX_ORIGINS {
            last_recorded.retain(|_, last| now.since(*last) < RECORD_INTERVAL);
        }
        if last_recorded.len() >= MAX_ORIGINS || self.by_network.check(&network.widest()).is_err() {
            return false;
        }
        last_recorded.insert(origin.clone(), now);
        true
    }
}

/// Browsers send `Origin` for modules and API calls, but only `Referer` for the loader's classic script.
fn request_origin(headers: &HeaderMap) -> Option<WebOrigin> {
    let text = |name: HeaderName| headers.get(name).and_then(|value| value.to_str().ok());
    WebOrigin::from_page_url(text(header::ORIGIN).or_else(|| text(header::REFERER))?).ok()
}

impl InstallationRecorder {
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        while let Some(Some(load)) = stop.run_until_cancelled(self.loads.recv()).await {
            if let Err(error) = self.store.record_installation(&load).await {
                tracing::warn!(error = %error, "failed to record widget installation");
            }
        }
    }
}
