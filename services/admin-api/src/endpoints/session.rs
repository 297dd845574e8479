pub(crate) mod begin_passkey_login;
pub(crate) mod change_password;
pub(crate) mod confirm_session;
pub(crate) mod log_in;
pub(crate) mod log_in_with_passkey;
pub(crate) mod log_out;
pub(crate) mod set_availability;
pub(crate) mod show_me;
