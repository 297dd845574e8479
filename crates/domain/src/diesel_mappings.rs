//! Diesel mappings, so domain types can be read and written without wrappers.
//!
//! PostgreSQL stores IDs, timestamps, and documents as `uuid`, `timestamptz`, and `jsonb`; SQLite as 16
//! bytes, microseconds, and text. Enums are text in both. A value that can't be decoded is an error, never a
//! default. Each type also derives `AsExpression` and `FromSqlRow` where it's defined.

use std::io::Write as _;

use diesel::backend::Backend;
use diesel::deserialize::{self, FromSql, FromSqlRow, FromStaticSqlRow, Queryable};
use diesel::expression::AsExpression;
use diesel::pg::{Pg, PgValue};
use diesel::serialize::{self, IsNull, Output, ToSql};
use diesel::sql_types::{BigInt, Binary, Text};
use diesel::sqlite::{Sqlite, SqliteValue};
use uuid::Uuid;

use crate::ids::*;
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::call_limits::CallCapability;
use crate::sql_types::{Id, Instant, Json};
use crate::time::Timestamp;
use crate::{conversations, delivery, incoming_calls, integrations, offline_replies, team};

macro_rules! ids {
    ($($id:ident)*) => {$(
        impl FromSql<Id, Pg> for $id {
            fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
                Ok(Self(Uuid::from_slice(value.as_bytes())?))
            }
        }

        impl ToSql<Id, Pg> for $id {
            fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
                out.write_all(self.0.as_bytes())?;
                Ok(IsNull::No)
            }
        }

        impl FromSql<Id, Sqlite> for $id {
            fn from_sql(value: SqliteValue<'_, '_, '_>) -> deserialize::Result<Self> {
                Ok(Self(Uuid::from_slice(&<Vec<u8> as FromSql<Binary, Sqlite>>::from_sql(value)?)?))
            }
        }

        impl ToSql<Id, Sqlite> for $id {
            fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
                out.set_value(self.0.as_bytes().as_slice());
                Ok(IsNull::No)
            }
        }
    )*};
}

ids! {
    ApiTokenId WebhookId TeammateId OutboundJobId
    TimeOffId AttemptId AuditId ChallengeId ClientMessageId ClientNoteId ConversationId DeadLetterId DeliveryId
    DeviceId EventId FileId GroupId InvitationId MessageId NoteId PasskeyId RecipientId UserId
}

/// Enums are stored as their stable names.
macro_rules! enums {
    ($($type:ty)*) => {$(
        impl<DB: Backend> FromSql<Text, DB> for $type
        where
            String: FromSql<Text, DB>,
        {
            fn from_sql(value: DB::RawValue<'_>) -> deserialize::Result<Self> {
                Ok(String::from_sql(value)?.parse()?)
            }
        }

        impl<DB: Backend> ToSql<Text, DB> for $type
        where
            str: ToSql<Text, DB>,
        {
            fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, DB>) -> serialize::Result {
                self.as_str().to_sql(out)
            }
        }
    )*};
}

enums! {
    conversations::Author conversations::ConversationStatus conversations::TextPrivacy conversations::files::FileKind
    crate::auto_replies::AutoReplyKind conversations::job::Outcome conversations::rating::Rating
    incoming_calls::CallState
    incoming_calls::CallOutcome crate::urgency::detect::EmergencyKey integrations::webhooks::WebhookDisabledReason
    delivery::AttemptOutcome delivery::DeliveryReason delivery::DeliveryState delivery::Resend NoticeKind
    team::recipient::DisabledReason team::recipient::RecipientRole team::user::UserRole
    conversations::channel::ChatSource conversations::channel::MessageChannel
    team::push_device::Platform team::recipient::EmailPolicy NoticeType CallCapability conversations::MessageUrgency
    offline_replies::EmailAudience offline_replies::SenderKind offline_replies::TextConsent
    crate::staff_texts::StaffTextState
}

/// Microseconds from the Unix epoch to PostgreSQL's, 2000-01-01.
const PG_EPOCH_US: i64 = 946_684_800 * 1_000_000;

impl FromSql<Instant, Pg> for Timestamp {
    fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
        let micros = <i64 as FromSql<BigInt, Pg>>::from_sql(value)?;
        Ok(Self::from_micros(micros.saturating_add(PG_EPOCH_US)))
    }
}

impl ToSql<Instant, Pg> for Timestamp {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
        let micros = self.as_micros().saturating_sub(PG_EPOCH_US);
        <i64 as ToSql<BigInt, Pg>>::to_sql(&micros, &mut out.reborrow())
    }
}

impl FromSql<Instant, Sqlite> for Timestamp {
    fn from_sql(value: SqliteValue<'_, '_, '_>) -> deserialize::Result<Self> {
        Ok(Self::from_micros(<i64 as FromSql<BigInt, Sqlite>>::from_sql(value)?))
    }
}

impl ToSql<Instant, Sqlite> for Timestamp {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
        out.set_value(self.as_micros());
        Ok(IsNull::No)
    }
}

#[derive(AsExpression, Clone, Debug, FromSqlRow, PartialEq)]
#[diesel(sql_type = Json)]
pub struct SqlJson(pub serde_json::Value);

/// `jsonb` on the wire: a version byte, 1, before the text.
const JSONB_VERSION: u8 = 1;

impl FromSql<Json, Pg> for SqlJson {
    fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
        match value.as_bytes() {
            [JSONB_VERSION, text @ ..] => Ok(Self(serde_json::from_slice(text)?)),
            _ => Err("unsupported jsonb version".into()),
        }
    }
}

impl ToSql<Json, Pg> for SqlJson {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
        out.write_all(&[JSONB_VERSION])?;
        serde_json::to_writer(out, &self.0)?;
        Ok(IsNull::No)
    }
}

impl FromSql<Json, Sqlite> for SqlJson {
    fn from_sql(value: SqliteValue<'_, '_, '_>) -> deserialize::Result<Self> {
        let text = <String as FromSql<Text, Sqlite>>::from_sql(value)?;
        Ok(Self(serde_json::from_str(&text)?))
    }
}

impl ToSql<Json, Sqlite> for SqlJson {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
        out.set_value(self.0.to_string());
        Ok(IsNull::No)
    }
}

/// Reads a delivery's `kind` and `facts` columns.
impl<DB: Backend> Queryable<(Text, Json), DB> for NoticeFacts
where
    (String, SqlJson): FromStaticSqlRow<(Text, Json), DB>,
{
    type Row = (String, SqlJson);

    fn build((kind, json): Self::Row) -> deserialize::Result<Self> {
        Ok(Self::from_stored(kind.parse()?, json.0)?)
    }
}

impl From<SqlJson> for serde_json::Value {
    fn from(doc: SqlJson) -> Self {
        doc.0
    }
}
