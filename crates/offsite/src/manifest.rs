//! The stored description of a backup, and the names of its objects.

use std::collections::BTreeMap;
use std::fmt;

use deskbell_domain::conversations::files::FileVariant;
use deskbell_domain::{FileId, Timestamp};
use serde::{Deserialize, Serialize};

const FOLDER_PREFIX: &str = "deskbell-";
const FOLDER_ID_CHARS: usize = 12;

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Manifest {
    pub(crate) created_at: Timestamp,
    pub(crate) format: Format,
    pub(crate) chats: i64,
    /// Of the compressed object.
    pub(crate) database: Checksum,
    pub(crate) files: BTreeMap<String, Checksum>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Format {
    Sqlite,
    PgDump,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Checksum {
    pub(crate) bytes: u64,
    pub(crate) sha256: String,
}

impl Manifest {
    /// The attachments' names become paths, so any other name counts as damage.
    pub(crate) fn parse(json: &[u8]) -> Option<Self> {
        let manifest: Self = serde_json::from_slice(json).ok()?;
        manifest.files.keys().all(|name| is_attachment(name)).then_some(manifest)
    }
}

pub(crate) fn is_attachment(name: &str) -> bool {
    name.split_once('.')
        .is_some_and(|(key, variant)| key.parse::<FileId>().is_ok() && variant.parse::<FileVariant>().is_ok())
}

/// One database's part of the bucket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Folder(pub(crate) String);

impl Folder {
    /// The epoch is random, and changes with every restore.
    pub(crate) fn for_epoch(epoch: &str) -> Self {
        let id: String = epoch.chars().filter(char::is_ascii_alphanumeric).take(FOLDER_ID_CHARS).collect();
        Self(format!("{FOLDER_PREFIX}{id}"))
    }

    pub(crate) fn parse(name: String) -> Option<Self> {
        (name.strip_prefix(FOLDER_PREFIX)?.len() == FOLDER_ID_CHARS).then_some(Self(name))
    }

    pub(crate) fn files(&self) -> String {
        format!("{}/files/", self.0)
    }

    pub(crate) fn databases(&self) -> String {
        format!("{}/databases/", self.0)
    }

    pub(crate) fn manifests(&self) -> String {
        format!("{}/manifests/", self.0)
    }

    pub(crate) fn database(&self, name: &BackupName) -> String {
        format!("{}{name}.gz", self.databases())
    }

    pub(crate) fn manifest(&self, name: &BackupName) -> String {
        format!("{}{name}.json", self.manifests())
    }
}

/// Ordered by number, so that a wrong clock can't make an old backup the newest.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct BackupName {
    number: u32,
    /// In UTC.
    pub(crate) date: String,
}

impl BackupName {
    pub(crate) fn after(previous: Option<&Self>, now: Timestamp) -> Self {
        Self {
            number: previous.map_or(1, |previous| previous.number.saturating_add(1)),
            date: now.to_string().chars().take_while(|letter| *letter != 'T').collect(),
        }
    }

    pub(crate) fn parse(object: &str, extension: &str) -> Option<Self> {
        let (number, date) = object.strip_suffix(extension)?.split_once('-')?;
        Some(Self { number: number.parse().ok()?, date: date.to_owned() })
    }
}

impl fmt::Display for BackupName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:06}-{}", self.number, self.date)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn manifest_can_name_only_attachments() {
        let parse = |name: &str| {
            let checksum = serde_json::json!({ "bytes": 1, "sha256": "" });
            let manifest = serde_json::json!({
                "created_at": "2027-01-31T03:00:00Z", "format": "sqlite", "chats": 1,
                "database": checksum, "files": { name: checksum },
            });
            Manifest::parse(manifest.to_string().as_bytes())
        };
        let name = FileVariant::Full.object_name(FileId::from_uuid(Default::default()));
        assert!(parse(&name).is_some());
        assert!(parse(&format!("../{name}")).is_none());
    }
}
