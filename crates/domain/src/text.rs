//! Cleanup and comparison of user input.

pub mod clean_input;
pub(crate) mod simplify;
