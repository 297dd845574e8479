//! What an off-site backup includes, and how the last one went.

use deskbell_domain::Timestamp;

use crate::backend::methods;
use crate::model::offsite_backup::{OffsiteStatus, StoredFile};

methods! {
    in offsite_backups:

    pub read offsite_status() -> OffsiteStatus;
    pub heartbeat set_offsite_status(status: &OffsiteStatus, now: Timestamp) -> ();
    /// Oldest first.
    pub read stored_files() -> Vec<StoredFile>;
    pub read count_conversations() -> i64;
}
