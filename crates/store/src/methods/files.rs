//! Metadata for photos, PDFs and voice messages. Their contents are in the file store.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::Attachment;
use deskbell_domain::{ConversationId, FileId, Timestamp};

use crate::backend::methods;
use crate::model::file::{FileMetadata, FileUsage, MessageFile, MmsFile};
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in files:

    /// `by` keeps a customer from uploading the contents of staff or MMS files, and vice versa.
    pub read announced_file(id: ConversationId, file: FileId, by: Option<Author>) -> Option<MessageFile>;
    /// `None` unless the file is still attached to a message.
    pub read file_by_key(key: FileId) -> Option<Attachment>;
    /// Usage for one conversation, or in total.
    pub read file_usage(conversation: Option<ConversationId>) -> FileUsage;
    /// Considers only files attached to a chat.
    pub read newest_file() -> Option<FileId>;
    /// Call this before writing the contents. The file is swept unless it is attached within an hour.
    pub change begin_file(key: FileId, placed: &MessageFile, metadata: &FileMetadata, now: Timestamp) -> ();
    /// Leaves the file to be swept if its slot is already filled or its conversation is gone.
    pub change attach_file(key: FileId, placed: &MessageFile, now: Timestamp) -> bool;
    /// Marks the upload as rejected, so the other side stops waiting for it.
    pub change reject_file(placed: &MessageFile, key: FileId, now: Timestamp) -> ();
    /// Leaves a placeholder in the message; the contents are swept later.
    pub change remove_file(placed: &MessageFile, key: FileId, entry: &AuditEntry) -> ();
    /// Files whose contents are due for deletion.
    pub read files_to_sweep(now: Timestamp, limit: i64) -> Vec<FileId>;
    pub change purge_file(key: FileId) -> usize;

    /// The MMS whose files are due to be fetched.
    pub read mms_due(now: Timestamp, limit: i64) -> Vec<String> => mms;
    /// Returns the MMS's files in order; empty if another process has leased them.
    pub change lease_mms(sid: &str, now: Timestamp, until: Timestamp) -> Vec<MmsFile> => mms;
    pub change schedule_mms_fetch(sid: &str, at: Timestamp) -> usize => mms;
    /// Marks any files that weren't fetched as rejected.
    pub change finish_mms(sid: &str, now: Timestamp) -> usize => mms;
    /// An MMS file that couldn't be fetched, with its conversation and message. Returned repeatedly until
    /// settled.
    pub read next_missed_mms() -> Option<(FileId, ConversationId, i64)> => mms;
    pub change settle_missed_mms(id: ConversationId, seq: i64) -> usize => mms;
    /// Returns the conversation and message, if known; `None` if the file has since been swept.
    pub change record_mms_fetched(key: FileId, metadata: &FileMetadata) -> Option<(Option<ConversationId>, Option<i64>)> => mms;
}
