//! Who is told, and who gets a chat.

use super::*;

pub(crate) mod duties;
pub(crate) mod groups;
pub(crate) mod offers;
pub(crate) mod passed_over;
