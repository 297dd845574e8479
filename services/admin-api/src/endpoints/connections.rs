//! Post-chat settings and the identity verification secret.

pub(crate) mod end_identity;
pub(crate) mod renew_identity;
pub(crate) mod save;
pub(crate) mod show;
pub(crate) mod show_identity;
