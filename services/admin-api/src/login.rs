//! Login flows: sessions, cookies, two-factor codes, and password resets.

pub(crate) mod cookies;
pub(crate) mod known_browser;
pub(crate) mod passkey_challenge;
pub(crate) mod reauthentication;
pub(crate) mod reset;
pub(crate) mod sessions;
pub(crate) mod two_factor;
