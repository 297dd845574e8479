//! Cleanup, comparison, and quoting of user input.

pub mod clean_input;
pub mod labels;
pub(crate) mod simplify;
