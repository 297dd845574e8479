//! What happens after a chat, and the secret with which a website vouches for its customers.

pub(crate) mod end_identity;
pub(crate) mod renew_identity;
pub(crate) mod save;
pub(crate) mod show;
pub(crate) mod show_identity;
