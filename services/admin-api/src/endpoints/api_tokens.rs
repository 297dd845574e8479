//! API tokens for the business's own integrations.

pub(crate) mod add;
pub(crate) mod list;
pub(crate) mod remove;
