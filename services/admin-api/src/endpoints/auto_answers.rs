//! What a machine tells customers who wait.

mod answers_body;

pub(crate) mod save;
pub(crate) mod show;
