//! Notification routing: groups, rotations, time off, calls, and the routing preview.

pub(crate) mod add_absence;
pub(crate) mod pass_on;
pub(crate) mod rehearse;
pub(crate) mod remove_absence;
pub(crate) mod save;
pub(crate) mod show;
pub(crate) mod show_duty;
pub(crate) mod test_call;
