//! What is known of photos, PDFs and voice messages. Their bytes are in the file store.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::Attachment;
use deskbell_domain::{ConversationId, FileId, Timestamp};

use crate::backend::methods;
use crate::model::admin::AuditEntry;
use crate::model::file::{FileFacts, FileUsage, MmsFile, PlacedFile};

methods! {
    in files:

    /// `by` keeps a customer from sending the bytes of the company's files and of texts, and the other way round.
    pub read announced_file(id: ConversationId, file: FileId, by: Option<Author>) -> Option<PlacedFile> = announced;
    /// `None` unless a message still has it.
    pub read file_by_key(key: FileId) -> Option<Attachment> = by_key;
    /// Of one conversation, or of all.
    pub read file_usage(of: Option<ConversationId>) -> FileUsage = usage;
    /// Of those that a chat has.
    pub read newest_file() -> Option<FileId> = newest;
    /// Call it before the bytes are written. Unless the file is attached within an hour, it is swept.
    pub change begin_file(key: FileId, place: &PlacedFile, facts: &FileFacts, now: Timestamp) -> () = begin;
    /// Leaves the file to be swept if its place is taken or its conversation is gone.
    pub change attach_file(key: FileId, place: &PlacedFile, now: Timestamp) -> bool = attach;
    /// Lets the other side know that it is not on its way any more.
    pub change refuse_file(place: &PlacedFile, key: FileId, now: Timestamp) -> () = refuse;
    /// Keeps its place, and leaves its bytes to be swept.
    pub change remove_file(place: &PlacedFile, key: FileId, entry: &AuditEntry) -> () = remove;
    /// Those whose bytes are to be deleted.
    pub read files_to_sweep(now: Timestamp, limit: i64) -> Vec<FileId> = to_sweep;
    pub change forget_file(key: FileId) -> usize = forget;

    /// The MMS whose files are due to be fetched.
    pub read mms_due(now: Timestamp, limit: i64) -> Vec<String> = mms::due;
    /// Its files in their order; none if another process has leased them.
    pub change lease_mms(sid: &str, now: Timestamp, until: Timestamp) -> Vec<MmsFile> = mms::lease;
    pub change fetch_mms_at(sid: &str, at: Timestamp) -> usize = mms::fetch_at;
    /// Those of its files that have not come count as refused.
    pub change end_mms(sid: &str, now: Timestamp) -> usize = mms::end;
    /// A file of an MMS that could not be had, with its conversation and message. It stays the next until it is settled.
    pub read next_missed_mms() -> Option<(FileId, ConversationId, i64)> = mms::next_missed;
    pub change settle_missed_mms(id: ConversationId, seq: i64) -> usize = mms::settle_missed;
    /// The conversation and message, as far as they are known; `None` if the file was swept meanwhile.
    pub change note_fetched(key: FileId, facts: &FileFacts) -> Option<(Option<ConversationId>, Option<i64>)> = mms::fetched;
}
