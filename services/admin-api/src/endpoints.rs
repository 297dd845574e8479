//! The JSON API, one file per endpoint.

pub(crate) mod alerts;
pub(crate) mod auto_answers;
pub(crate) mod blocked_numbers;
pub(crate) mod connections;
pub(crate) mod conversations;
pub(crate) mod export;
pub(crate) mod follow;
pub(crate) mod follow_ups;
pub(crate) mod hooks;
pub(crate) mod invitations;
pub(crate) mod me;
pub(crate) mod notifications;
pub(crate) mod numbers;
pub(crate) mod operations;
pub(crate) mod people;
pub(crate) mod quick_replies;
pub(crate) mod routing;
pub(crate) mod session;
pub(crate) mod setup;
pub(crate) mod site;
pub(crate) mod tokens;
