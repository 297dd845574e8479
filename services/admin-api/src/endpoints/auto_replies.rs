//! Auto-reply settings.

mod body;

pub(crate) mod save;
pub(crate) mod show;
