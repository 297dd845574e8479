//! What a backup includes, and how the last one went.

use deskbell_domain::Timestamp;

use crate::backend::methods;
use crate::model::backup::{NightlyStatus, OffsiteStatus, StoredFile};

methods! {
    in backups:

    pub read nightly_status() -> NightlyStatus;
    pub heartbeat set_nightly_status(status: &NightlyStatus, now: Timestamp) -> ();
    pub read offsite_status() -> OffsiteStatus;
    pub heartbeat set_offsite_status(status: &OffsiteStatus, now: Timestamp) -> ();
    /// Oldest first.
    pub read stored_files() -> Vec<StoredFile>;
    pub read count_conversations() -> i64;
}
