use deskbell_domain::conversations::files::{Attachment, StoredFile, UploadState};
use deskbell_domain::{ConversationId, FileId, Timestamp};
use diesel::prelude::*;

use crate::schema::files;

/// A file declared by a message, whether or not it has been uploaded.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageFile {
    pub conversation_id: ConversationId,
    pub seq: i64,
    /// Zero-based index among the message's files.
    pub position: i32,
    pub file: Attachment,
}

/// Available once the file is uploaded.
#[derive(Clone, Debug, Default, PartialEq, Eq, Queryable, Selectable, Insertable, AsChangeset)]
#[diesel(table_name = files)]
pub struct FileMetadata {
    pub media_type: Option<String>,
    pub bytes: i64,
    pub small_bytes: i64,
    pub width: Option<i32>,
    pub height: Option<i32>,
    pub duration_ms: Option<i32>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct FileUsage {
    pub files: i64,
    pub bytes: i64,
}

/// A file attached to an MMS.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Queryable)]
pub struct MmsFile {
    pub key: FileId,
    pub position: i32,
    pub is_fetched: bool,
}

#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = files)]
pub(crate) struct FileRow {
    key: FileId,
    pub(crate) conversation_id: Option<ConversationId>,
    pub(crate) seq: Option<i64>,
    pub(crate) position: i32,
    secret: Vec<u8>,
    removed_at: Option<Timestamp>,
    refused_at: Option<Timestamp>,
    #[diesel(embed)]
    facts: FileMetadata,
}

impl From<FileRow> for UploadState {
    fn from(FileRow { key, secret, removed_at, refused_at, facts, .. }: FileRow) -> Self {
        let FileMetadata { media_type, bytes, small_bytes, width, height, duration_ms } = facts;
        match media_type {
            Some(media_type) => Self::Stored(StoredFile {
                key,
                secret,
                media_type,
                bytes,
                small_bytes,
                width,
                height,
                duration_ms,
            }),
            None if removed_at.is_some() => Self::Removed,
            None if refused_at.is_some() => Self::Rejected,
            None => Self::Pending,
        }
    }
}
