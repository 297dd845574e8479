//! The result of one diagnostic check.

use serde::{Deserialize, Serialize};

use crate::conditions::servers::SERVICES;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    pub subject: Subject,
    pub status: Status,
    /// The finding.
    pub title: String,
    pub remedy: Option<String>,
    /// Whether the remedy takes access to the server, rather than to the admin panel or the Twilio Console.
    pub needs_server_access: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Status {
    Ok,
    /// Working, but needs attention.
    Warning,
    Failed,
}

impl Check {
    pub fn ok(subject: Subject, title: impl Into<String>) -> Self {
        Self {
            subject,
            status: Status::Ok,
            title: title.into(),
            remedy: None,
            needs_server_access: subject.is_fixed_on_server(),
        }
    }

    pub fn warning(subject: Subject, title: impl Into<String>) -> Self {
        Self { status: Status::Warning, ..Self::ok(subject, title) }
    }

    pub fn failed(subject: Subject, title: impl Into<String>) -> Self {
        Self { status: Status::Failed, ..Self::ok(subject, title) }
    }

    /// The title with a capital letter and a period.
    pub fn sentence(&self) -> String {
        if self.title.starts_with("http") || SERVICES.iter().any(|name| self.title.starts_with(name)) {
            return format!("{}.", self.title);
        }
        let mut characters = self.title.chars();
        characters.next().into_iter().flat_map(char::to_uppercase).chain(characters).chain(['.']).collect()
    }

    pub(crate) fn with_server_remedy(self, remedy: &str) -> Self {
        Self { needs_server_access: true, ..self.with_remedy(remedy) }
    }

    #[must_use]
    pub fn with_remedy(mut self, remedy: impl Into<String>) -> Self {
        self.remedy = Some(remedy.into());
        self
    }
}

macro_rules! subjects {
    ($($variant:ident = $id:literal, $label:literal, $name:literal;)+) => {
        /// What a check is about.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum Subject { $($variant),+ }

        impl Subject {
            pub const fn id(self) -> &'static str {
                match self { $(Self::$variant => $id),+ }
            }

            /// For `deskbell doctor` and the admin panel.
            pub const fn label(self) -> &'static str {
                match self { $(Self::$variant => $label),+ }
            }

            /// The API's `name` field, which must not change.
            pub const fn released_name(self) -> &'static str {
                match self { $(Self::$variant => $name),+ }
            }
        }
    };
}

subjects! {
    Alerts = "alerts", "Outage alerts", "Outage alerts";
    Backup = "backup", "Backup", "Backup";
    Broker = "broker", "Message queue", "Broker";
    Calls = "calls", "Calls", "Calls";
    ChatNumbers = "chat_numbers", "Per-chat phone numbers", "Chat numbers";
    Clock = "clock", "Clock", "Clock";
    Database = "database", "Database", "Database";
    DeadLetters = "dead_letters", "Failed events", "Dead letters";
    Disk = "disk", "Disk space", "Disk space";
    Email = "email", "Email", "Mails";
    EmailServer = "email_server", "Email server", "Mail server";
    Files = "files", "Attachments", "Files";
    IncomingCalls = "incoming_calls", "Incoming calls", "Incoming calls";
    IncomingTexts = "incoming_texts", "Incoming texts", "Incoming texts";
    Integrations = "integrations", "Integrations", "Connections";
    Notices = "notices", "Notification queue", "Notices";
    OfflineReplies = "offline_replies", "Offline replies", "Customers who have left";
    OffsiteBackup = "offsite_backup", "Off-site backup", "Off-site backup";
    Proxies = "proxies", "Proxies", "Proxies";
    PublicUrls = "public_urls", "Public URLs", "Public addresses";
    Push = "push", "Push notifications", "Alerts in the app";
    Recipients = "recipients", "Recipients", "Recipients";
    Registration = "registration", "Carrier registration", "Carrier registration";
    Services = "services", "Services", "Services";
    Settings = "settings", "Server settings", "Settings";
    Sms = "sms", "Texts", "SMS";
    TimeZone = "time_zone", "Time zone", "Times in texts";
    TwilioAccount = "twilio_account", "Twilio account", "Twilio account";
    TwilioCallbacks = "twilio_callbacks", "Twilio callbacks", "Twilio callbacks";
    TwilioSender = "twilio_sender", "Sending number", "Twilio sender";
    TwilioWebhooks = "twilio_webhooks", "Twilio webhooks", "Twilio webhooks";
    Users = "users", "Team", "Users";
    Websites = "websites", "Websites", "Websites";
}

impl Subject {
    pub const fn is_fixed_on_server(self) -> bool {
        matches!(
            self,
            Self::Backup
                | Self::Broker
                | Self::ChatNumbers
                | Self::Clock
                | Self::Database
                | Self::Disk
                | Self::Files
                | Self::OffsiteBackup
                | Self::Proxies
                | Self::PublicUrls
                | Self::Services
                | Self::Settings
                | Self::TwilioCallbacks
                | Self::Users
        )
    }
}
