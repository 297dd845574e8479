//! The company's websites, and what notices have cost.

use std::collections::BTreeMap;

use deskbell_domain::notice::NoticeKind;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::site::SiteSettings;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::site::{Installation, SiteChange, VersionedSite, WidgetLoad};

impl Store {
    /// The chat on websites, with the company's name.
    pub async fn site(&self) -> StoreResult<VersionedSite> {
        read!(self, |conn, queries| queries::site::read(conn))
    }

    /// The chat on websites alone, with the version of that alone.
    pub async fn site_section(&self) -> StoreResult<(SiteSettings, i64)> {
        read!(self, |conn, queries| queries::site::section(conn))
    }

    /// Stores the chat on websites, if nothing has changed since the given version; tells the new version.
    pub async fn change_site(&self, change: &SiteChange<'_>) -> StoreResult<Option<i64>> {
        change!(self, |conn, queries| queries::site::change(conn, change))
    }

    /// Notes that a website has loaded the chat.
    pub async fn note_installation(&self, seen: &WidgetLoad) -> StoreResult<()> {
        change!(self, |conn, queries| queries::site::note_installation(conn, seen))
    }

    /// The websites that have loaded the chat, the one seen last first.
    pub async fn installations(&self) -> StoreResult<Vec<Installation>> {
        read!(self, |conn, queries| queries::site::installations(conn))
    }

    /// Segments that the provider has taken or may have taken, for each day of the company's (counted from 1970-01-01) on
    /// which there were any; from the day `first` on.
    pub async fn segments_by_day(
        &self,
        first: i64,
        only: Option<&[NoticeKind]>,
        settings: &NotificationSettings,
    ) -> StoreResult<BTreeMap<i64, u64>> {
        read!(self, |conn, queries| queries::site::segments_by_day(conn, first, only, settings))
    }
}
