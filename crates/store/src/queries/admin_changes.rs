//! Changes to settings and people that also affect chats, links, or rotations.

use super::*;

pub(crate) mod accept_invitation;
pub(crate) mod configuration_changes;
pub(crate) mod password_reset;
pub(crate) mod recipient_changes;
pub(crate) mod settings_changes;
pub(crate) mod user_changes;
