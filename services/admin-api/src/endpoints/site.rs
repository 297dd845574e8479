//! Chat widget settings and installation.

mod site_body;

pub(crate) mod list_installations;
pub(crate) mod save_site;
pub(crate) mod show_site;
pub(crate) mod show_snippet;
