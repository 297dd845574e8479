//! The server settings that request handlers need.

use std::time::Duration;

use deskbell_doctor::Doctor;
use deskbell_domain::Timestamp;
use deskbell_domain::phone::Country;
use deskbell_push::ServiceAllowlist;
use deskbell_runtime::Settings;
use url::Url;

pub(crate) struct SiteConfig {
    /// The admin panel's origin, as browsers serialize it.
    pub(crate) origin: String,
    pub(crate) secure: bool,
    pub(crate) session_ttl: Duration,
    pub(crate) session_lifetime: Duration,
    pub(crate) publish_lease: Duration,
    pub(crate) default_country: Country,
    /// The panel's URL, without a trailing slash.
    pub(crate) url: String,
    /// The chat's public URL.
    pub(crate) chat_url: Url,
    /// Days that deleted data stays in backups, or 0 if Deskbell doesn't create backups.
    pub(crate) backup_days: u16,
    /// Days that a chat is kept after its last message, or 0 to keep it forever.
    pub(crate) chat_retention_days: u32,
    pub(crate) doctor: Doctor,
    pub(crate) push_disabled_reason: Option<&'static str>,
    pub(crate) native_push_disabled_reason: Option<&'static str>,
    pub(crate) push_services: ServiceAllowlist,
    pub(crate) call_number: Option<String>,
    /// The business's Twilio numbers, in E.164 form.
    pub(crate) own_numbers: Vec<String>,
}

impl SiteConfig {
    pub(crate) fn new(settings: &Settings) -> Self {
        let url = &settings.public.admin_url;
        let has_nightly_backups = settings.database.is_sqlite() || settings.backup.folder.is_some();
        Self {
            url: url.as_str().trim_end_matches('/').to_owned(),
            origin: url.origin().ascii_serialization(),
            secure: url.scheme() == "https",
            session_ttl: settings.admin.session_ttl(),
            session_lifetime: settings.admin.session_lifetime(),
            publish_lease: settings.outbox.lease(),
            default_country: settings.notifications.default_country(),
            chat_url: settings.public.chat_url.clone(),
            backup_days: if has_nightly_backups { settings.backup.days } else { 0 },
            chat_retention_days: settings.retention.conversations_days,
            doctor: Doctor::new(settings).for_single_service(),
            call_number: settings.sms_provider().ok().and_then(|provider| provider.call_number()),
            own_numbers: settings.sms_provider().map_or_default(|provider| provider.own_numbers()),
            push_disabled_reason: settings.push_contact().err(),
            native_push_disabled_reason: settings.native_push_disabled_reason(),
            push_services: ServiceAllowlist::new(&settings.push.services),
        }
    }

    /// CSP directives that allow photos and recordings, both uploaded and not yet sent.
    pub(crate) fn media_csp(&self) -> String {
        let chat = self.chat_url.origin().ascii_serialization();
        format!("img-src 'self' data: blob: {chat}; media-src blob: {chat}")
    }

    /// Derived from the expiry, since using a session extends it.
    pub(crate) fn last_seen(&self, expires_at: Timestamp) -> Timestamp {
        expires_at.minus(self.session_ttl)
    }
}
