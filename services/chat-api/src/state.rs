//! What every endpoint can reach.

use std::sync::Arc;

use deskbell_bus::Bus;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::Texting;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId};
use deskbell_store::{IngestWriter, Store};

use crate::answer_time::AnswerTime;
use crate::installations::Installations;
use crate::limits::Limits;
use crate::live::Live;
use crate::networks::Networks;
use crate::settings_watch::SettingsWatch;

/// One for the service, shared by its workers.
pub(crate) struct AppState {
    /// For reading; messages go through `ingest`.
    pub(crate) store: Store,
    /// Where messages are written.
    pub(crate) ingest: IngestWriter,
    /// For hints to live connections, never for events.
    pub(crate) bus: Bus,
    /// The country of telephone numbers that are written without one, unless the owner has said which.
    pub(crate) default_country: Country,
    /// What the owner has decided.
    pub(crate) settings: SettingsWatch,
    /// The time.
    pub(crate) clock: Arc<dyn Clock>,
    /// The rate limits.
    pub(crate) limits: Limits,
    /// The emergencies of each network.
    pub(crate) networks: Networks,
    /// Open chat windows.
    pub(crate) live: Live,
    /// Where the chat was seen.
    pub(crate) installations: Installations,
    /// How long a first answer takes.
    pub(crate) answer_time: AnswerTime,
}

impl AppState {
    /// What visitors may be promised. Which numbers are the company's own, or want no texts, is not for them to find out.
    pub(crate) fn texting<'a>(&self, settings: &'a NotificationSettings) -> Texting<'a> {
        let (sender, mail) = self.settings.senders();
        Texting { settings, default_country: self.default_country, sender, mail, recipients: &[] }
    }

    /// Notes that the visitor of a conversation is on the website, or was until now.
    pub(crate) fn note_visit(&self, id: ConversationId) {
        self.live.visits.note(id, self.clock.now());
    }
}
