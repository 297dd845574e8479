//! Cleanup and comparison of user input.

pub mod input;
pub(crate) mod simplify;
