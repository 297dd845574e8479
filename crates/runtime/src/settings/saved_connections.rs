//! Applies the accounts saved in the admin panel. The server's own settings win as a group, so a saved secret is
//! never combined with a destination from somewhere else.

use std::path::PathBuf;

use super::Settings;
use super::layers::Layers;
use crate::connections::{Connections, FILE_NAME, TwilioConnection};

const TWILIO_KEYS: [&str; 6] = [
    "twilio.account_sid",
    "twilio.auth_token",
    "twilio.phone_number",
    "twilio.messaging_service_sid",
    "twilio.api_key_sid",
    "twilio.api_key_secret",
];

#[derive(Debug, Clone, Default)]
pub struct ConnectionSettings {
    /// `None` if accounts can't be saved, because the database isn't SQLite.
    pub file: Option<PathBuf>,
    pub saved: Connections,
    /// The setting that overrides a saved Twilio account, and where it's set.
    pub twilio_set_by: Option<String>,
    /// The setting that overrides a saved email account, and where it's set.
    pub email_set_by: Option<String>,
    /// Why the file is being ignored.
    pub(super) error: Option<String>,
}

impl ConnectionSettings {
    pub(super) fn new(layers: &Layers, are_texts_enabled: bool) -> Self {
        let switch = (!are_texts_enabled).then_some("notifications.enabled");
        Self {
            twilio_set_by: switch.into_iter().chain(TWILIO_KEYS).find_map(|key| layers.describe_source(key)),
            email_set_by: layers.describe_source("mail.url"),
            ..Self::default()
        }
    }
}

impl Settings {
    /// Reads the saved accounts. A damaged file is only a warning, because it's fixed in the admin panel.
    #[must_use]
    pub fn with_saved_connections(mut self) -> Self {
        let Some(database) = self.database.file() else { return self };
        let file = database.with_file_name(FILE_NAME);
        let saved = Connections::read(&file);
        self.connections.error =
            saved.as_ref().err().map(|error| format!("couldn't read {}: {error}", file.display()));
        self.connections.file = Some(file);
        self.with_connections(saved.unwrap_or_default())
    }

    #[must_use]
    pub fn with_connections(mut self, mut saved: Connections) -> Self {
        let twilio = &mut self.sms.twilio;
        for connection in [&mut saved.twilio, &mut saved.previous_twilio] {
            connection.take_if(|connection| connection.login.api_base_url != twilio.api_base_url);
        }
        saved.former_twilio.retain(|connection| connection.login.api_base_url == twilio.api_base_url);

        if self.connections.twilio_set_by.is_none() {
            let connection = saved.twilio.as_ref();
            twilio.account_sid = connection.map(|saved| saved.login.account_sid.clone());
            twilio.auth_token = connection.map(|saved| saved.login.auth_token.clone());
            twilio.phone_number = connection.map(|saved| saved.phone_number.clone());
        }
        if self.connections.email_set_by.is_none() {
            self.email.apply(saved.email.as_ref(), &self.outgoing);
        }

        self.connections.saved = saved;
        self
    }

    /// The saved Twilio account, if it's the one in use.
    pub fn twilio_connection(&self) -> Option<&TwilioConnection> {
        self.connections.saved.twilio.as_ref().filter(|_| self.connections.twilio_set_by.is_none())
    }
}
