//! Links that create a user or reset a user's password.

pub(crate) mod accept;
pub(crate) mod invite;
pub(crate) mod list;
pub(crate) mod revoke;
pub(crate) mod show;
