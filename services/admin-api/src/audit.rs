//! Audit log entries. They never contain a secret or a full phone number.

use deskbell_domain::conversations::message_input::mask_email;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{Clock, ConversationId, InvitationId, UserId};
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::user::User;
use serde_json::{Map, Value, json};

pub(crate) use deskbell_store::model::settings_and_audit::conversation_target;

/// Who made a change.
#[derive(Clone, Debug)]
pub struct Actor {
    id: Option<UserId>,
    name: String,
}

impl Actor {
    pub(crate) fn user(id: UserId, email: &str) -> Self {
        Self { id: Some(id), name: email.to_owned() }
    }

    pub(crate) fn link_recipient(recipient_name: &str) -> Self {
        Self { id: None, name: format!("{recipient_name} (by SMS link)") }
    }

    pub fn command_line() -> Self {
        Self::system("command line")
    }

    pub(crate) fn system(name: &str) -> Self {
        Self { id: None, name: name.to_owned() }
    }

    pub(crate) const fn user_id(&self) -> Option<UserId> {
        self.id
    }
}

/// Write the entry in the same transaction as the change it records.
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

pub(crate) fn conversation_entry(
    clock: &dyn Clock,
    actor: &Actor,
    id: ConversationId,
    change: ConversationChange,
    detail: Value,
) -> AuditEntry {
    entry(clock, actor, change.audit_action(), conversation_target(id), detail)
}

pub(crate) fn target_conversation_id(entry: &AuditEntry) -> Option<ConversationId> {
    entry.target.strip_prefix("conversation:")?.parse().ok()
}

pub(crate) fn invitation_target(id: InvitationId) -> String {
    format!("invitation:{id}")
}

pub(crate) fn user_target(id: UserId) -> String {
    format!("user:{id}")
}

pub(crate) fn recipient_detail(recipient: &Recipient) -> Value {
    json!({
        "name": recipient.name,
        "user_id": recipient.user_id,
        "phone": recipient.phone.masked(),
        "email": recipient.email.as_deref().map(mask_email),
        "email_when": recipient.email_when,
        "role": recipient.role,
        "types": recipient.types,
        "quiet_hours": recipient.quiet_hours,
        "text_after_s": recipient.text_after_s,
        "position": recipient.position,
        "verified": recipient.verified_at.is_some(),
        "disabled_reason": recipient.disabled_reason,
    })
}

pub(crate) fn user_detail(user: &User) -> Value {
    json!({
        "email": user.email,
        "name": user.name,
        "role": user.role.as_str(),
        "active": user.disabled_at.is_none(),
    })
}

/// The fields that differ between two objects, each as `{from, to}`.
pub(crate) fn diff(before: &Value, after: &Value) -> Value {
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
    fn diff_reports_changed_added_and_removed_fields() {
        let before = json!({ "a": 1, "b": [1, 2], "gone": true });
        let after = json!({ "a": 1, "b": [2], "new": null });
        assert_eq!(
            diff(&before, &after),
            json!({
                "b": { "from": [1, 2], "to": [2] },
                "gone": { "from": true, "to": null },
                "new": { "from": null, "to": null },
            })
        );
    }
}
