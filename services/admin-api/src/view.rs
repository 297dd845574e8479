//! API response types. They are built from rows and decide what each role may see.

pub(crate) mod alerts;
pub(crate) mod chat_line;
pub(crate) mod conversation;
pub(crate) mod cost;
pub(crate) mod customers;
pub(crate) mod delivery;
pub(crate) mod duty;
pub(crate) mod health;
pub(crate) mod hook;
pub(crate) mod invitation;
pub(crate) mod me;
pub(crate) mod note;
pub(crate) mod passkey;
pub(crate) mod reach;
pub(crate) mod recipient;
pub(crate) mod rehearsal;
pub(crate) mod routing;
pub(crate) mod token;
pub(crate) mod user;
