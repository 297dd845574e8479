//! Auto-reply settings.

mod answers_body;

pub(crate) mod save;
pub(crate) mod show;
