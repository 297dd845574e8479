//! All settings of all Deskbell processes: embedded defaults, then `deskbell.toml` (or the file named by
//! `DESKBELL_CONFIG`), then `.env`, then the environment.
//!
//! This is the one place that reads the environment. A key that does not exist or a value that cannot be used stops
//! the process, with a message that names each such key, where it was set and what is expected.

mod admin;
mod backup;
mod bucket;
mod deserializers;
mod dotenv;
mod email;
mod env_names;
mod error;
mod files;
mod first_start;
mod layers;
mod listeners;
mod notifier;
mod process;
mod push;
mod saved_connections;
pub mod sms_provider;
mod storage;
mod stray_variables;
mod twilio;
mod url_reachability;
mod validation;
mod warnings;
mod webhooks;

use std::io::ErrorKind;
use std::path::Path;

use serde::de::DeserializeOwned;

pub use admin::AdminSettings;
pub use backup::BackupSettings;
pub use bucket::Bucket;
pub use email::EmailSettings;
pub use env_names::{SHORT_NAMES, environment_name};
pub use error::{SettingProblem, SettingsError};
pub use files::{FileLocation, FilesSettings};
pub use first_start::{FirstStartSettings, SeedRecipients};
pub use layers::{SettingsFile, SettingsFormat, keys};
pub use listeners::{
    AdminApiSettings, ChatApiSettings, DemoPage, ForwardedHeader, HttpSettings, MonitoringSettings,
    PublicSettings, SmsNotifierSettings,
};
pub use notifier::NotifierSettings;
pub use process::{LogFormat, ProcessSettings, TelemetrySettings};
pub use push::PushSettings;
pub use saved_connections::ConnectionSettings;
pub use storage::{BusSettings, DatabaseSettings, OutboxSettings, RetentionSettings};
pub use stray_variables::COMPOSE_VARIABLES;
pub use twilio::TwilioSettings;
pub use url_reachability::Reachability;
pub use warnings::{SettingsWarning, WarningTopic};
pub use webhooks::OutgoingSettings;

use env_names::FILE_VARIABLE;
use layers::{Layers, Misspelling};
use sms_provider::{SmsProviderSettings, SmsSections};
use validation::{Section, Validator};

const DEFAULT_FILE: &str = "deskbell.toml";
const DOTENV_FILE: &str = ".env";

#[derive(Debug, Clone)]
pub struct Settings {
    pub process: ProcessSettings,
    pub telemetry: TelemetrySettings,
    pub database: DatabaseSettings,
    pub backup: BackupSettings,
    pub files: FilesSettings,
    pub bus: BusSettings,
    pub outbox: OutboxSettings,
    pub http: HttpSettings,
    pub public: PublicSettings,
    pub chat_api: ChatApiSettings,
    pub admin_api: AdminApiSettings,
    pub admin: AdminSettings,
    pub sms_notifier: SmsNotifierSettings,
    pub monitoring: MonitoringSettings,
    pub sms: SmsSections,
    pub email: EmailSettings,
    pub push: PushSettings,
    pub outgoing: OutgoingSettings,
    pub notifications: FirstStartSettings,
    pub notifier: NotifierSettings,
    pub retention: RetentionSettings,
    pub connections: ConnectionSettings,
    source_files: Vec<String>,
    /// Unknown variables that look like misspelled settings.
    misspelled: Vec<Misspelling>,
    strays: Vec<SettingProblem>,
}

impl Settings {
    /// Reads the settings files, the process's environment, and the accounts saved in the admin panel.
    pub fn load() -> Result<Self, SettingsError> {
        Self::load_files_and_environment().map(Self::with_saved_connections)
    }

    fn load_files_and_environment() -> Result<Self, SettingsError> {
        let environment: Vec<(String, String)> = std::env::vars_os()
            .filter_map(|(name, value)| {
                Some((name.into_string().ok()?, value.to_string_lossy().into_owned()))
            })
            .collect();
        let config_path =
            environment.iter().find(|(name, _)| name == FILE_VARIABLE).map(|(_, path)| path.clone());

        // An installed Deskbell can run from any directory, so ignore local files, which may belong to
        // another program.
        if let Some(path) = config_path.as_deref()
            && path.ends_with(DOTENV_FILE)
        {
            return Self::from_sources(
                [read_file(path, SettingsFormat::DotEnv, FILE_VARIABLE)?],
                environment,
            );
        }

        let dotenv = read_if_exists(DOTENV_FILE, SettingsFormat::DotEnv)?;
        let config_path = config_path.or_else(|| dotenv::value_of(dotenv.as_ref()?, FILE_VARIABLE));
        let file = match config_path.filter(|path| !path.is_empty()) {
            Some(path) => Some(read_file(&path, SettingsFormat::Toml, FILE_VARIABLE)?),
            None => read_if_exists(DEFAULT_FILE, SettingsFormat::Toml)?,
        };
        Self::from_sources(file.into_iter().chain(dotenv), environment)
    }

    /// Later sources override earlier ones. Unrelated variables are ignored.
    pub fn from_sources(
        files: impl IntoIterator<Item = SettingsFile>,
        environment: impl IntoIterator<Item = (String, String)>,
    ) -> Result<Self, SettingsError> {
        let mut layers = Layers::defaults();
        for file in files {
            layers.add_file(&file);
        }
        layers.add_environment(environment);
        let settings = Self::read(&mut layers);
        layers.finish()?;
        Ok(settings.expect("unreadable sections are reported above"))
    }

    fn read(layers: &mut Layers) -> Option<Self> {
        let process = section(layers, "process");
        let telemetry = section(layers, "telemetry");
        let database = section(layers, "database");
        let backup = section(layers, "backup");
        let files = section(layers, "files");
        let bus = section(layers, "bus");
        let outbox = section(layers, "outbox");
        let http = section(layers, "http");
        let public = section(layers, "public");
        let chat_api = section(layers, "chat_api");
        let admin_api = section(layers, "admin_api");
        let admin = section(layers, "admin");
        let sms_notifier = section(layers, "sms_notifier");
        let monitoring = section(layers, "monitoring");
        let sms = SmsSections::read(layers);
        let email = section(layers, "mail");
        let push = section(layers, "push");
        let outgoing = section(layers, "outgoing");
        let notifications = section(layers, "notifications");
        let notifier = section(layers, "notifier");
        let retention = section(layers, "retention");

        let mut settings = Self {
            process: process?,
            telemetry: telemetry?,
            database: database?,
            backup: backup?,
            files: files?,
            bus: bus?,
            outbox: outbox?,
            http: http?,
            public: public?,
            chat_api: chat_api?,
            admin_api: admin_api?,
            admin: admin?,
            sms_notifier: sms_notifier?,
            monitoring: monitoring?,
            sms: sms?,
            email: email?,
            push: push?,
            outgoing: outgoing?,
            notifications: notifications?,
            notifier: notifier?,
            retention: retention?,
            connections: ConnectionSettings::default(),
            source_files: layers.files().to_vec(),
            misspelled: layers.misspelled(),
            strays: layers.strays().to_vec(),
        };

        settings.notifications.are_types_set = !layers.is_unset("notifications.types");
        settings.notifications.are_managers_assigned =
            layers.is_assigned("notifications.manager_phone_numbers");
        settings.public.default_to_bind_addresses(layers, &settings.chat_api, &settings.admin_api);
        settings.connections = ConnectionSettings::new(layers, settings.notifications.enabled);
        sms_provider::check(&settings, layers);
        // On PostgreSQL, only the backup commands use the bucket, so the services don't need its keys.
        if settings.database.is_sqlite() {
            settings.backup.check_keys(&mut Validator::new("backup", layers));
        }

        // These stop only the first start, but they shouldn't be a surprise once the other problems are fixed.
        if layers.has_problems() {
            let (_, number_problems) = settings.notifications.parse_numbers();
            for (key, detail) in number_problems {
                layers.report(key, detail);
            }
        }
        Some(settings)
    }

    /// Where the settings come from, for the log.
    pub fn sources(&self) -> String {
        let absolute = |name: &String| std::path::absolute(name).unwrap_or_else(|_| name.into());
        let paths: Vec<String> =
            self.source_files.iter().map(|name| absolute(name).display().to_string()).collect();
        paths.into_iter().chain(["the environment".to_owned()]).collect::<Vec<_>>().join(", ")
    }

    pub fn was_read_from(&self, file: &str) -> bool {
        self.source_files.iter().any(|name| name == file)
    }

    /// Fails if a variable was meant as a setting, but does nothing. A service only warns about that, because it shares
    /// its environment with other programs.
    pub fn reject_stray_variables(&self) -> Result<(), SettingsError> {
        if self.strays.is_empty() { Ok(()) } else { Err(SettingsError::new(self.strays.clone())) }
    }

    /// Rejects SQLite and the in-process bus, which several processes cannot share.
    pub fn require_servers(&self) -> Result<(), SettingsError> {
        let database = self.database.is_sqlite().then_some((
            "database.url",
            "running services separately requires PostgreSQL, such as \
             postgres://user:password@host/database (to use SQLite, run `deskbell` with no command)",
        ));
        let bus = self.bus.is_memory().then_some((
            "bus.url",
            "running services separately requires RabbitMQ, such as \
             amqp://user:password@host:5672/%2f (to run without it, use `deskbell` with no command)",
        ));
        if database.or(bus).is_none() {
            Ok(())
        } else {
            Err(SettingsError::missing(database.into_iter().chain(bus)))
        }
    }

    /// The configured provider, or a dry run if there is no account or notifications are off. Fails on incomplete credentials.
    pub fn sms_provider(&self) -> Result<SmsProviderSettings, SettingsError> {
        sms_provider::choose(self).map_err(SettingsError::missing)
    }
}

fn section<T: DeserializeOwned + Section>(layers: &mut Layers, name: &'static str) -> Option<T> {
    let section: T = layers.section(name)?;
    section.check(&mut Validator::new(name, layers));
    Some(section)
}

fn read_if_exists(path: &str, format: SettingsFormat) -> Result<Option<SettingsFile>, SettingsError> {
    if !Path::new(path).exists() {
        return Ok(None);
    }
    read_file(path, format, path).map(Some)
}

/// Errors are reported under `setting_name`.
fn read_file(path: &str, format: SettingsFormat, setting_name: &str) -> Result<SettingsFile, SettingsError> {
    let detail = match std::fs::read_to_string(path) {
        // UTF-16 without a byte order mark passes for UTF-8.
        Ok(text) if !text.contains('\0') => return Ok(SettingsFile { name: path.to_owned(), text, format }),
        Err(error) if error.kind() == ErrorKind::PermissionDenied => {
            "permission denied. Run commands with sudo. For the packaged service, the file needs group \
             deskbell and mode 640"
                .to_owned()
        }
        Err(error) if error.kind() != ErrorKind::InvalidData => error.to_string(),
        _ => "save it as UTF-8".to_owned(),
    };

    Err(SettingsError::new(vec![SettingProblem {
        name: setting_name.to_owned(),
        origin: path.to_owned(),
        detail: format!("couldn't read the settings file: {detail}"),
    }]))
}
