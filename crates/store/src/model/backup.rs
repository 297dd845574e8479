use deskbell_domain::{FileId, Timestamp};
use serde::{Deserialize, Serialize};

/// Stored for Health, since admin-api can't see the folder of PostgreSQL's nightly backups.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct NightlyStatus {
    /// When the newest backup was written.
    pub created_at: Option<Timestamp>,
    /// Whether it lacks some attachments.
    pub is_incomplete: bool,
    /// Why the latest attempt failed.
    pub error: Option<String>,
}

/// Stored for Health, since a separate admin-api has no access to the bucket.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct OffsiteStatus {
    pub uploaded_at: Option<Timestamp>,
    /// The URL of the folder that it went to.
    pub destination: String,
    /// Why the latest attempt failed.
    pub error: Option<String>,
    /// The first object that the latest upload couldn't read, with the reason.
    pub first_skipped: Option<String>,
    /// The bucket's folders that hold another database's backups.
    pub other_folders: Vec<String>,
}

#[derive(Clone, Copy, Debug, diesel::Queryable)]
pub struct StoredFile {
    pub key: FileId,
    pub bytes: i64,
    /// 0 if there is no thumbnail.
    pub thumbnail_bytes: i64,
}
