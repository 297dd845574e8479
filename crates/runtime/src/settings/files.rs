use std::path::PathBuf;

use secrecy::SecretString;
use serde::Deserialize;
use url::Url;

use super::Settings;
use super::validation::{Section, Validator};

const S3: &str = "s3://";

/// `[files]`: where photos, PDFs and voice messages are kept.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FilesSettings {
    /// A folder that all services share, or `s3://bucket/prefix`.
    store: Option<String>,
    s3_endpoint: Option<Url>,
    s3_region: String,
    s3_access_key: Option<String>,
    s3_secret_key: Option<SecretString>,
    max_total_mb: u32,
    /// The binary that decodes uploads, if not the running one. Only in-process tests set it.
    #[serde(skip)]
    pub decoder: Option<PathBuf>,
}

#[derive(Debug, Clone)]
pub enum FileLocation {
    Folder(PathBuf),
    Bucket(Box<Bucket>),
}

#[derive(Debug, Clone)]
pub struct Bucket {
    pub endpoint: Url,
    pub region: String,
    pub name: String,
    /// Empty, or ends with a slash.
    pub prefix: String,
    pub access_key: String,
    pub secret_key: SecretString,
}

impl FilesSettings {
    pub fn max_total_bytes(&self) -> i64 {
        i64::from(self.max_total_mb) * 1_000_000
    }

    fn bucket(&self) -> Option<Bucket> {
        let path = self.store.as_ref()?.strip_prefix(S3)?.trim_end_matches('/');
        let (name, prefix) =
            path.split_once('/').map_or((path, String::new()), |(name, prefix)| (name, format!("{prefix}/")));
        Some(Bucket {
            endpoint: self.s3_endpoint.clone()?,
            region: self.s3_region.clone(),
            name: name.to_owned(),
            prefix,
            access_key: self.s3_access_key.clone()?,
            secret_key: self.s3_secret_key.clone()?,
        })
    }
}

impl Settings {
    /// Defaults to `files` next to the SQLite database. PostgreSQL has no default: the services may run on
    /// several machines, or in containers with ephemeral disks.
    pub fn file_location(&self) -> Option<FileLocation> {
        if let Some(bucket) = self.files.bucket() {
            return Some(FileLocation::Bucket(Box::new(bucket)));
        }
        let beside_database = || self.database.file().map(|file| file.with_file_name("files"));
        let folder = self.files.store.as_ref().map(PathBuf::from).or_else(beside_database)?;
        Some(FileLocation::Folder(std::path::absolute(&folder).unwrap_or(folder)))
    }

    /// `None` unless files are stored on disk.
    pub fn file_folder(&self) -> Option<PathBuf> {
        match self.file_location()? {
            FileLocation::Folder(folder) => Some(folder),
            FileLocation::Bucket(_) => None,
        }
    }
}

impl Section for FilesSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.positive("max_total_mb", self.max_total_mb.into());
        let Some(store) = self.store.as_ref().filter(|store| store.contains(":/") || store.starts_with('~'))
        else {
            return;
        };
        let has_bucket = store.strip_prefix(S3).is_some_and(|path| path.starts_with(char::is_alphanumeric));
        check.expect(
            "store",
            has_bucket,
            "expected a folder such as /var/lib/deskbell/files, or s3://bucket/prefix",
        );
        match &self.s3_endpoint {
            Some(endpoint) => check.base_url("s3_endpoint", endpoint),
            None => check.expect(
                "s3_endpoint",
                !has_bucket,
                "expected an S3 endpoint, such as https://s3.eu-west-1.amazonaws.com",
            ),
        }
        for (key, is_set) in
            [("s3_access_key", self.s3_access_key.is_some()), ("s3_secret_key", self.s3_secret_key.is_some())]
        {
            check.expect(key, is_set || !has_bucket, "required when files are stored in S3");
        }
    }
}
