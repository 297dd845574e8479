//! Reminders, escalations, and announcements for the chats that are due.

use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, Timestamp};

use crate::backend::methods;
use crate::model::wait::CheckedWaits;

methods! {
    in wait_reminders:

    /// Checks the waits that are due. Returns the events written, leased until `lease_until`.
    pub change check_waits(
        now: Timestamp, lease_until: Timestamp, limit: i64, default_country: Country, clock: &dyn Clock,
    ) -> CheckedWaits;
}
