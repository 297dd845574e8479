//! First run: creating the first user with the setup code from the log.

pub(crate) mod finish_setup;
pub(crate) mod show_setup;
