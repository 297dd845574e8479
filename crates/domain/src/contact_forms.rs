//! Turns a contact form submission into a lead. No field name or value is a reason to reject one.
//!
//! A request body is parsed into a [`Payload`], reduced to the questions and answers of a [`Submission`], and read as a
//! [`Lead`] once each field has a [`FieldRole`].

mod answers;
mod charset;
mod field;
mod field_roles;
mod lead;
mod payload;
mod senders;
mod submission;
mod text_budget;
mod urgency;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

pub use self::charset::FormField;
pub use self::field::Field;
pub use self::field_roles::{ChosenRole, FieldRole};
pub use self::lead::Lead;
pub use self::payload::{FormBody, Payload};
pub use self::submission::{Submission, file_id};
use crate::team::bearer_token::{FormKey, TokenHash};

/// The same submission within this time is a double click or a retry.
pub const DUPLICATE_WINDOW: Duration = Duration::from_mins(10);
pub const CHOSEN_ROLES_MAX: usize = 500;

/// The owner's corrections, by [`Field::key`].
pub type ChosenRoles = BTreeMap<String, ChosenRole>;

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct FormSettings {
    /// `None` while forms are off.
    pub key_hash: Option<[u8; 32]>,
    pub roles: ChosenRoles,
}

impl FormSettings {
    pub fn accepts(&self, key: &str) -> bool {
        FormKey::parse(key)
            .ok()
            .zip(self.key_hash)
            .is_some_and(|(key, hash)| key.hash().matches(&TokenHash::from_bytes(hash)))
    }
}

#[cfg(test)]
mod tests;
