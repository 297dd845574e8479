//! Who is told of a chat: groups, turns, absences, calls, and the rehearsal of it all.

pub(crate) mod add_absence;
pub(crate) mod pass_on;
pub(crate) mod rehearse;
pub(crate) mod remove_absence;
pub(crate) mod save;
pub(crate) mod show;
pub(crate) mod show_duty;
pub(crate) mod test_call;
