//! Authentication: passwords, passkeys, two-factor codes, sessions, and cookies.

pub(crate) mod cookies;
pub(crate) mod credentials;
pub(crate) mod identity;
pub(crate) mod known_browser;
pub(crate) mod passkeys;
pub(crate) mod passwords;
pub(crate) mod reset;
pub(crate) mod sessions;
pub(crate) mod two_factor;
