//! Saved replies that agents send with one tap.

mod body;

pub(crate) mod save;
pub(crate) mod show;
