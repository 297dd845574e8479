//! Saved replies that agents send with one tap.

mod body;

pub(crate) mod list;
pub(crate) mod save;
