use std::sync::Arc;

use deskbell_bus::Bus;
use deskbell_domain::offline_replies::OfflineReplyPolicy;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId};
use deskbell_files::Files;
use deskbell_store::{IngestWriter, Store};

use crate::background::settings_watch::{SendCapabilities, SettingsWatch};
use crate::intake::urgent_chat_limits::EmergencyLimiter;
use crate::live::Live;
use crate::rate_limits::RateLimits;
use crate::widget::installations::Installations;
use crate::widget::typical_reply_time::ReplyTimeCache;

pub(crate) struct AppState {
    /// For reading; messages go through `ingest`.
    pub(crate) store: Store,
    pub(crate) ingest: IngestWriter,
    pub(crate) files: Files,
    /// For hints to live connections, never for events.
    pub(crate) bus: Bus,
    /// For phone numbers without a country code, unless the owner has set a country.
    pub(crate) default_country: Country,
    pub(crate) settings: SettingsWatch,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) limits: RateLimits,
    pub(crate) emergency_limiter: EmergencyLimiter,
    pub(crate) live: Live,
    pub(crate) installations: Installations,
    pub(crate) reply_time: ReplyTimeCache,
}

impl AppState {
    /// The offline reply rules as shown to customers. Omits recipients, so customers can't probe for staff or
    /// opted-out numbers.
    pub(crate) fn texting<'a>(&self, settings: &'a NotificationSettings) -> OfflineReplyPolicy<'a> {
        let SendCapabilities { sender, email, .. } = self.settings.capabilities();
        OfflineReplyPolicy { settings, default_country: self.default_country, sender, email, recipients: &[] }
    }

    pub(crate) fn accepts_files(&self) -> bool {
        self.files.has_storage() && !self.settings.site().widget.refuses_files
    }

    pub(crate) fn record_visit(&self, id: ConversationId) {
        self.live.visits.record(id, self.clock.now());
    }
}
