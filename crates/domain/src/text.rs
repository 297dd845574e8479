//! Cleanup and comparison of user input.

pub(crate) mod simplify;
pub mod typed;
