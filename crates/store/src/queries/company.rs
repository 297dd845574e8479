//! The company's settings, each section one JSON document.

use super::*;

pub(crate) mod auto_rules;
pub(crate) mod quick_replies;
pub(crate) mod settings;
pub(crate) mod site;
