use std::collections::BTreeMap;

use deskbell_domain::company::site::SiteSettings;
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::settings::NotificationSettings;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::site::{Installation, SiteChange, VersionedSite, WidgetLoad};

impl Store {
    pub async fn site(&self) -> StoreResult<VersionedSite> {
        read!(self, |conn, queries| queries::company::site::read(conn))
    }

    pub async fn site_section(&self) -> StoreResult<(SiteSettings, i64)> {
        read!(self, |conn, queries| queries::company::site::section(conn))
    }

    pub async fn change_site(&self, change: &SiteChange<'_>) -> StoreResult<Option<i64>> {
        change!(self, |conn, queries| queries::company::site::change(conn, change))
    }

    pub async fn note_installation(&self, seen: &WidgetLoad) -> StoreResult<()> {
        change!(self, |conn, queries| queries::company::site::note_installation(conn, seen))
    }

    pub async fn installations(&self) -> StoreResult<Vec<Installation>> {
        read!(self, |conn, queries| queries::company::site::installations(conn))
    }

    /// Segments that the provider accepted or may have accepted, per company-local day (counted from 1970-01-01)
    /// from day `first` on. Days without any are omitted.
    pub async fn segments_by_day(
        &self,
        first: i64,
        only: Option<&[NoticeKind]>,
        settings: &NotificationSettings,
    ) -> StoreResult<BTreeMap<i64, u64>> {
        read!(self, |conn, queries| queries::company::site::segments_by_day(conn, first, only, settings))
    }
}
