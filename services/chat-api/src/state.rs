use std::sync::Arc;

use deskbell_bus::Bus;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::Texting;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId};
use deskbell_files::Files;
use deskbell_store::{IngestWriter, Store};

use crate::answer_time::AnswerTime;
use crate::installations::Installations;
use crate::limits::Limits;
use crate::live::Live;
use crate::networks::Networks;
use crate::settings_watch::{Senders, SettingsWatch};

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
    pub(crate) limits: Limits,
    pub(crate) networks: Networks,
    pub(crate) live: Live,
    pub(crate) installations: Installations,
    pub(crate) answer_time: AnswerTime,
}

impl AppState {
    /// The offline reply rules as shown to customers. Omits recipients, so customers can't probe for staff or
    /// opted-out numbers.
    pub(crate) fn texting<'a>(&self, settings: &'a NotificationSettings) -> Texting<'a> {
        let Senders { sender, mail, .. } = self.settings.senders();
        Texting { settings, default_country: self.default_country, sender, mail, recipients: &[] }
    }

    pub(crate) fn takes_files(&self) -> bool {
        self.files.has_place() && !self.settings.site().widget.refuses_files
    }

    pub(crate) fn note_visit(&self, id: ConversationId) {
        self.live.visits.note(id, self.clock.now());
    }
}
