//! Lines of the audit log: who did what to what, with what changed. Never a secret, never a whole phone number.

use deskbell_domain::body::masked_address;
use deskbell_domain::recipient::Recipient;
use deskbell_domain::{Clock, ConversationId, InvitationId, UserId};
use deskbell_store::model::admin::AuditEntry;
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::user::User;
use serde_json::{Map, Value, json};

/// Who did something.
#[derive(Clone, Debug)]
pub(crate) struct Actor {
    id: Option<UserId>,
    name: String,
}

impl Actor {
    /// Someone who is logged in, by mail address.
    pub(crate) fn user(id: UserId, email: &str) -> Self {
        Self { id: Some(id), name: email.to_owned() }
    }

    /// A recipient who opened the link in an SMS.
    pub(crate) fn link_recipient(recipient_name: &str) -> Self {
        Self { id: None, name: format!("{recipient_name} (by SMS link)") }
    }

    /// A recipient who answered an SMS.
    pub(crate) fn sms_sender(recipient_name: &str) -> Self {
        Self { id: None, name: format!("{recipient_name} (by SMS)") }
    }

    /// Something that is no person.
    pub(crate) fn system(name: &str) -> Self {
        Self { id: None, name: name.to_owned() }
    }
}

/// A line, to be written together with what it tells of.
pub(crate) fn entry(
    clock: &dyn Clock,
    actor: &Actor,
    action: &'static str,
    target: impl Into<String>,
    detail: Value,
) -> AuditEntry {
    AuditEntry {
        actor_id: actor.id,
        target: target.into(),
        detail,
        ..AuditEntry::new(clock, &actor.name, action)
    }
}

/// A line about a change of a conversation.
pub(crate) fn conversation_entry(
    clock: &dyn Clock,
    actor: &Actor,
    id: ConversationId,
    change: ConversationChange,
    detail: Value,
) -> AuditEntry {
    let action = match change {
        ConversationChange::Claim(_) | ConversationChange::ClaimByLink(_) => "conversation.claim",
        ConversationChange::Assign(_) | ConversationChange::Release => "conversation.assign",
        ConversationChange::EndWait { .. } => "conversation.end_wait",
        ConversationChange::Close { .. } => "conversation.close",
        ConversationChange::Reopen => "conversation.reopen",
        ConversationChange::Block => "conversation.block",
    };
    entry(clock, actor, action, of_conversation(id), detail)
}

/// How the log names a conversation.
pub(crate) fn of_conversation(id: ConversationId) -> String {
    format!("conversation:{id}")
}

/// How the log names an invitation.
pub(crate) fn of_invitation(id: InvitationId) -> String {
    format!("invitation:{id}")
}

/// How the log names a user.
pub(crate) fn of_user(id: UserId) -> String {
    format!("user:{id}")
}

/// What the log says of a recipient.
pub(crate) fn about(recipient: &Recipient) -> Value {
    json!({
        "name": recipient.name,
        "user_id": recipient.user_id,
        "phone": recipient.phone.masked(),
        "email": recipient.email.as_deref().map(masked_address),
        "email_when": recipient.email_when,
        "role": recipient.role,
        "types": recipient.types,
        "quiet_hours": recipient.quiet_hours,
        "position": recipient.position,
        "verified": recipient.verified_at.is_some(),
        "disabled_reason": recipient.disabled_reason,
    })
}

/// What the log says of a user.
pub(crate) fn about_user(user: &User) -> Value {
    json!({
        "email": user.email,
        "name": user.name,
        "role": user.role.as_str(),
        "active": user.disabled_at.is_none(),
    })
}

/// The fields that differ between two objects, each with what it was and what it is.
pub(crate) fn difference(before: &Value, after: &Value) -> Value {
    let (Some(before), Some(after)) = (before.as_object(), after.as_object()) else { return Value::Null };
    let keys = before.keys().chain(after.keys().filter(|key| !before.contains_key(*key)));
    let changed: Map<String, Value> = keys
        .filter(|key| before.get(*key) != after.get(*key))
        .map(|key| (key.clone(), json!({ "from": before.get(key), "to": after.get(key) })))
        .collect();
    Value::Object(changed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_names_what_changed_came_and_went() {
        let before = json!({ "a": 1, "b": [1, 2], "gone": true });
        let after = json!({ "a": 1, "b": [2], "new": null });
        assert_eq!(
            difference(&before, &after),
            json!({
                "b": { "from": [1, 2], "to": [2] },
                "gone": { "from": true, "to": null },
                "new": { "from": null, "to": null },
            })
        );
    }
}
