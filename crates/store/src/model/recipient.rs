use std::collections::BTreeSet;

use deskbell_domain::business::business_hours::QuietHours;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::recipient::{DisabledReason, Recipient, RecipientRole};
use deskbell_domain::{RecipientId, Timestamp, UserId};
use diesel::prelude::*;
use serde::de::DeserializeOwned;

use super::settings_and_audit::AuditEntry;
use crate::schema::{push_devices, recipients, time_off};
use crate::sql::SqlJson;

#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = recipients)]
pub(crate) struct RecipientRow {
    id: RecipientId,
    name: String,
    user_id: Option<UserId>,
    phone: String,
    email: Option<String>,
    email_when: String,
    role: RecipientRole,
    #[diesel(deserialize_as = SqlJson)]
    types: Stored<BTreeSet<NoticeType>>,
    #[diesel(deserialize_as = SqlJson)]
    quiet_hours: Stored<QuietHours>,
    position: i32,
    verified_at: Option<Timestamp>,
    disabled_reason: Option<DisabledReason>,
    texts_fail: bool,
    #[diesel(select_expression = has_device())]
    has_device: bool,
    text_after_s: i32,
    /// Loading time off takes a separate query, which most businesses never need.
    #[diesel(select_expression = has_absences())]
    pub(crate) has_absences: bool,
    created_at: Timestamp,
}

#[diesel::dsl::auto_type]
fn has_device() -> _ {
    diesel::dsl::exists(push_devices::table.filter(push_devices::user_id.nullable().eq(recipients::user_id)))
}

#[diesel::dsl::auto_type]
fn has_absences() -> _ {
    diesel::dsl::exists(time_off::table.filter(time_off::recipient_id.eq(recipients::id)))
}

/// A JSON column; `None` if this release cannot parse it. One recipient's unreadable setting must not block
/// notices to everybody else.
#[derive(Clone, Debug)]
struct Stored<T>(Option<T>);

impl<T: DeserializeOwned> From<SqlJson> for Stored<T> {
    fn from(doc: SqlJson) -> Self {
        Self(serde_json::from_value(doc.0).unwrap_or_default())
    }
}

impl TryFrom<RecipientRow> for Recipient {
    type Error = deskbell_domain::phone::PhoneError;

    fn try_from(row: RecipientRow) -> Result<Self, Self::Error> {
        Ok(Self {
            id: row.id,
            name: row.name,
            user_id: row.user_id,
            phone: PhoneNumber::from_e164_stored(&row.phone)?,
            email: row.email,
            email_when: row.email_when.parse().unwrap_or_default(),
            role: row.role,
            types: row.types.0,
            quiet_hours: row.quiet_hours.0,
            position: row.position,
            verified_at: row.verified_at,
            disabled_reason: row.disabled_reason,
            texts_fail: row.texts_fail,
            has_device: row.has_device,
            text_after_s: row.text_after_s,
            time_off: Vec::new(),
            created_at: row.created_at,
        })
    }
}

/// Edits a recipient under its row lock and returns the audit entry.
pub type EditRecipient<'a> = dyn Fn(&mut Recipient) -> AuditEntry + Send + Sync + 'a;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RecipientEditOutcome {
    Done(Box<Recipient>),
    NumberTaken,
    NotFound,
}
