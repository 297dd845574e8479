use std::path::PathBuf;

use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use super::bucket::{Bucket, BucketFields};
use super::validation::{Section, Validator};

/// `[backup]`: nightly and off-site backups.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BackupSettings {
    /// How many backups to keep on this server; 0 disables them.
    pub days: u16,
    /// With PostgreSQL, setting this says that `deskbell nightly-backups` is meant to be running.
    pub folder: Option<PathBuf>,
    /// `s3://bucket/prefix`, or `none`.
    store: Option<String>,
    s3_endpoint: Option<Url>,
    s3_region: String,
    s3_access_key: Option<String>,
    s3_secret_key: Option<SecretString>,
}

impl BackupSettings {
    /// Where off-site backups go.
    pub fn bucket(&self) -> Option<Bucket> {
        self.bucket_at(self.store.as_deref()?)
    }

    /// Any bucket, with the configured endpoint and keys.
    pub fn bucket_at(&self, url: &str) -> Option<Bucket> {
        self.bucket_fields(url).bucket()
    }

    /// Whether the server administrator has said that Deskbell needn't make off-site backups.
    pub fn declines_offsite(&self) -> bool {
        self.store.as_ref().is_some_and(|store| store.eq_ignore_ascii_case("none"))
    }

    pub(super) fn check_keys(&self, check: &mut Validator<'_>) {
        if let Some(url) = &self.store {
            self.bucket_fields(url).check_keys(check);
        }
    }

    fn bucket_fields<'a>(&'a self, url: &'a str) -> BucketFields<'a> {
        BucketFields {
            url: Some(url),
            endpoint: self.s3_endpoint.as_ref(),
            region: &self.s3_region,
            access_key: self.s3_access_key.as_deref(),
            secret_key: self.s3_secret_key.as_ref(),
        }
    }
}

impl Section for BackupSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("days", self.days, 0, 366);
        if !self.declines_offsite()
            && let Some(url) = &self.store
        {
            self.bucket_fields(url)
                .check_location(check, "expected s3://bucket, s3://bucket/prefix, or none");
        }
    }
}
