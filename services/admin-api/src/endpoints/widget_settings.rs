//! Chat widget settings and installation.

mod body;

pub(crate) mod list_installations;
pub(crate) mod patch;
pub(crate) mod save;
pub(crate) mod show;
pub(crate) mod show_snippet;
