//! Follow-up reminders ("Remind me"), private to each user.

pub(crate) mod list;
pub(crate) mod remove;
pub(crate) mod set;

/// Per user.
const FOLLOW_UPS_MAX: u16 = 200;
