//! Cleanup, comparison, and quoting of user input.

pub mod clean_input;
pub mod labels;
pub mod language;
pub mod line;
pub(crate) mod simplify;
