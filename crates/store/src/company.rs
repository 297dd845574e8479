//! Business settings.

use std::collections::BTreeMap;

use deskbell_domain::Timestamp;
use deskbell_domain::company::site::SiteSettings;
use deskbell_domain::conversations::auto_answer::{AutoAnswers, AutoRules};
use deskbell_domain::conversations::quick_reply::QuickReplies;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;

use crate::backend::methods;
use crate::model::admin::{AuditEntry, SettingsChange, VersionedReplies, VersionedSettings};
use crate::model::site::{Installation, SiteChange, VersionedSite, WidgetLoad};

methods! {
    in company:

    /// Also returns the auto-replies' version, which is 0 until they are first changed.
    pub read auto_rules(default_country: Country) -> (AutoRules, i64) = auto_rules::read;
    /// Returns the new version, or `None` if `version` is stale.
    pub change change_auto_answers(answers: &AutoAnswers, version: i64, entry: &AuditEntry) -> Option<i64>
        = auto_rules::change;
    /// Does nothing if auto-replies are already stored.
    pub change seed_auto_answers(answers: &AutoAnswers, now: Timestamp) -> () = auto_rules::seed;

    pub read quick_replies() -> VersionedReplies = quick_replies::read;
    pub change seed_quick_replies(replies: &QuickReplies) -> () = quick_replies::seed;
    pub change change_quick_replies(replies: &QuickReplies, version: i64, entry: &AuditEntry) -> Option<i64>
        = quick_replies::change;

    pub change change_settings(change: &SettingsChange<'_>) -> Option<i64> = settings::change_settings;
    pub change seed(settings: &NotificationSettings, recipients: &[Recipient], now: Timestamp) -> bool = settings::seed;
    pub read settings() -> VersionedSettings = settings::settings;

    pub read site() -> VersionedSite = site::read;
    pub read site_section() -> (SiteSettings, i64) = site::section;
    pub change change_site(change: &SiteChange<'_>) -> Option<i64> = site::change;
    pub change note_installation(seen: &WidgetLoad) -> () = site::note_installation;
    pub read installations() -> Vec<Installation> = site::installations;
    /// Segments that the provider accepted or may have accepted, per day in the business's time zone (counted
    /// from 1970-01-01), starting at day `first`. Days without any are omitted.
    pub read segments_by_day(
        first: i64, only: Option<&[NoticeKind]>, settings: &NotificationSettings,
    ) -> BTreeMap<i64, u64> = site::segments_by_day;
}
