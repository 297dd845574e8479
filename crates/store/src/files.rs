//! Metadata for photos, PDFs and voice messages. Their contents are in the file store.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::Attachment;
use deskbell_domain::{ConversationId, FileId, Timestamp};

use crate::backend::methods;
use crate::model::admin::AuditEntry;
use crate::model::file::{FileFacts, FileUsage, MmsFile, PlacedFile};

methods! {
    in files:

    /// `by` keeps a customer from uploading the contents of staff or MMS files, and vice versa.
    pub read announced_file(id: ConversationId, file: FileId, by: Option<Author>) -> Option<PlacedFile> = announced;
    /// `None` unless the file is still attached to a message.
    pub read file_by_key(key: FileId) -> Option<Attachment> = by_key;
    /// Usage for one conversation, or in total.
    pub read file_usage(of: Option<ConversationId>) -> FileUsage = usage;
    /// Considers only files attached to a chat.
    pub read newest_file() -> Option<FileId> = newest;
    /// Call this before writing the contents. The file is swept unless it is attached within an hour.
    pub change begin_file(key: FileId, place: &PlacedFile, facts: &FileFacts, now: Timestamp) -> () = begin;
    /// Leaves the file to be swept if its slot is already filled or its conversation is gone.
    pub change attach_file(key: FileId, place: &PlacedFile, now: Timestamp) -> bool = attach;
    /// Marks the upload as rejected, so the other side stops waiting for it.
    pub change refuse_file(place: &PlacedFile, key: FileId, now: Timestamp) -> () = refuse;
    /// Leaves a placeholder in the message; the contents are swept later.
    pub change remove_file(place: &PlacedFile, key: FileId, entry: &AuditEntry) -> () = remove;
    /// Files whose contents are due for deletion.
    pub read files_to_sweep(now: Timestamp, limit: i64) -> Vec<FileId> = to_sweep;
    pub change forget_file(key: FileId) -> usize = forget;

    /// The MMS whose files are due to be fetched.
    pub read mms_due(now: Timestamp, limit: i64) -> Vec<String> = mms::due;
    /// Returns the MMS's files in order; empty if another process has leased them.
    pub change lease_mms(sid: &str, now: Timestamp, until: Timestamp) -> Vec<MmsFile> = mms::lease;
    pub change fetch_mms_at(sid: &str, at: Timestamp) -> usize = mms::fetch_at;
    /// Marks any files that weren't fetched as rejected.
    pub change end_mms(sid: &str, now: Timestamp) -> usize = mms::end;
    /// An MMS file that couldn't be fetched, with its conversation and message. Returned repeatedly until
    /// settled.
    pub read next_missed_mms() -> Option<(FileId, ConversationId, i64)> = mms::next_missed;
    pub change settle_missed_mms(id: ConversationId, seq: i64) -> usize = mms::settle_missed;
    /// Returns the conversation and message, if known; `None` if the file has since been swept.
    pub change note_fetched(key: FileId, facts: &FileFacts) -> Option<(Option<ConversationId>, Option<i64>)> = mms::fetched;
}
