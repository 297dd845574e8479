//! Saved replies that agents send with one tap.

mod replies_body;

pub(crate) mod save;
pub(crate) mod show;
