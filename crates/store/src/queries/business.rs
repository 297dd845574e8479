//! Business settings, stored as one JSON document per section.

use super::*;

pub(crate) mod auto_reply_rules;
pub(crate) mod quick_replies;
pub(crate) mod settings;
pub(crate) mod widget_settings;
