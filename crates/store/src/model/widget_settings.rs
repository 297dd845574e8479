use deskbell_domain::Timestamp;
use deskbell_domain::business::widget_settings::{WebOrigin, WidgetSettings};
use diesel::prelude::*;

use super::event::OutboxEvent;
use crate::model::settings_and_audit::AuditEntry;
use crate::schema::installations;

/// Widget settings plus the business name, which is stored in the notification settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VersionedWidgetSettings {
    pub business_name: String,
    pub settings: WidgetSettings,
    /// Increases with every change to the widget or notification settings.
    pub version: i64,
}

#[derive(Clone, Copy, Debug)]
pub struct WidgetSettingsChange<'a> {
    pub business_name: &'a str,
    pub settings: &'a WidgetSettings,
    /// The version being replaced.
    pub version: i64,
    pub entry: &'a AuditEntry,
    /// Notifies the services that cache the settings.
    pub event: &'a OutboxEvent,
    /// End of the lease on the event's first publication.
    pub lease_until: Timestamp,
}

/// A website that has loaded the widget.
#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = installations)]
pub struct Installation {
    pub origin: String,
    /// Whether it was allowed to use the chat when last seen.
    pub allowed: bool,
    pub first_seen_at: Timestamp,
    /// Accurate to the minute.
    pub last_seen_at: Timestamp,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WidgetLoad {
    pub origin: WebOrigin,
    pub allowed: bool,
    pub at: Timestamp,
}
