//! Business settings.

use std::collections::BTreeMap;

use deskbell_domain::Timestamp;
use deskbell_domain::auto_replies::{AutoReplyRules, AutoReplySettings};
use deskbell_domain::business::widget_settings::WidgetSettings;
use deskbell_domain::conversations::quick_reply::QuickReplies;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;

use crate::backend::methods;
use crate::model::settings_and_audit::{AuditEntry, VersionedReplies, VersionedSettings};
use crate::model::widget_settings::{
    Installation, VersionedWidgetSettings, WidgetLoad, WidgetSettingsChange,
};

methods! {
    in business:

    /// Also returns the auto-replies' version, which is 0 until they are first changed.
    pub read auto_reply_rules(default_country: Country) -> (AutoReplyRules, i64) => auto_reply_rules;
    /// Returns the new version, or `None` if `version` is stale.
    pub change update_auto_replies(replies: &AutoReplySettings, version: i64, entry: &AuditEntry) -> Option<i64> => auto_reply_rules;
    /// Does nothing if auto-replies are already stored.
    pub change seed_auto_replies(replies: &AutoReplySettings, now: Timestamp) -> () => auto_reply_rules;

    pub read quick_replies() -> VersionedReplies => quick_replies;
    pub change seed_quick_replies(replies: &QuickReplies) -> () => quick_replies;
    pub change update_quick_replies(replies: &QuickReplies, version: i64, entry: &AuditEntry) -> Option<i64> => quick_replies;

    pub read settings() -> VersionedSettings => settings;

    pub read widget_settings() -> VersionedWidgetSettings => widget_settings;
    pub read widget_settings_section() -> (WidgetSettings, i64) => widget_settings;
    pub change update_widget_settings(change: &WidgetSettingsChange<'_>) -> Option<i64> => widget_settings;
    pub change record_installation(load: &WidgetLoad) -> () => widget_settings;
    pub read installations() -> Vec<Installation> => widget_settings;
    /// Segments that the provider accepted or may have accepted, per day in the business's time zone (counted
    /// from 1970-01-01), starting at day `first`. Days without any are omitted.
    pub read segments_by_day(
        first: i64, only: Option<&[NoticeKind]>, settings: &NotificationSettings,
    ) -> BTreeMap<i64, u64> => widget_settings;
}
