//! What texts and screens call a teammate, who may have been removed since.

use std::collections::HashMap;

use crate::ids::{RecipientId, UserId};

pub const FORMER_USER: &str = "a former user";
pub const FORMER_RECIPIENT: &str = "a former recipient";

#[derive(Debug)]
pub struct TeamNames {
    pub users: HashMap<UserId, String>,
    pub recipients: HashMap<RecipientId, String>,
}

impl TeamNames {
    pub(crate) fn user(&self, id: UserId) -> &str {
        self.users.get(&id).map_or(FORMER_USER, String::as_str)
    }

    pub(crate) fn recipient(&self, id: RecipientId) -> &str {
        self.recipients.get(&id).map_or(FORMER_RECIPIENT, String::as_str)
    }
}
