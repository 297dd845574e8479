//! The current user's name, sessions, second factor and passkeys.

pub(crate) mod add_passkey;
pub(crate) mod begin_passkey;
pub(crate) mod begin_totp;
pub(crate) mod confirm_totp;
pub(crate) mod disable_totp;
pub(crate) mod edit_me;
pub(crate) mod end_session;
pub(crate) mod list_passkeys;
pub(crate) mod list_sessions;
pub(crate) mod log_out_everywhere;
pub(crate) mod remove_passkey;
