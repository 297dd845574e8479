//! Cleaning and comparing what people type.

pub(crate) mod simplify;
pub mod typed;
