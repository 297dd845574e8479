//! Custom SQL types for ids, instants and JSON documents that work on both databases.
//!
//! PostgreSQL keeps them as `uuid`, `timestamptz` and `jsonb`; SQLite as 16 bytes, microseconds and text. Enums are
//! text with a CHECK in both. A value that cannot be decoded is an error, never a default.

use std::io::Write as _;
use std::str::FromStr;

use deskbell_domain::names::NameError;
use deskbell_domain::{
    AttemptId, AuditId, ChallengeId, ClientMessageId, ClientNoteId, ConversationId, DeadLetterId, DeliveryId,
    EventId, InvitationId, MessageId, NoteId, PasskeyId, RecipientId, Timestamp, UserId,
};
use diesel::QueryResult;
use diesel::deserialize::{self, FromSql, FromSqlRow, Queryable};
use diesel::expression::AsExpression;
use diesel::pg::{Pg, PgValue};
use diesel::result::Error::DeserializationError;
use diesel::serialize::{self, IsNull, Output, ToSql};
use diesel::sql_types::{BigInt, Binary, Nullable, Text};
use diesel::sqlite::{Sqlite, SqliteValue};
use uuid::Uuid;

pub mod sql {
    use diesel::query_builder::QueryId;
    pub use diesel::sql_types::{BigInt, Binary, Bool, Integer, Nullable, Text};
    use diesel::sql_types::{SqlOrd, SqlType};

    #[derive(Clone, Copy, Debug, QueryId, SqlType)]
    #[diesel(postgres_type(oid = 2950, array_oid = 2951), sqlite_type(name = "Binary"))]
    pub struct Id;

    /// An instant in UTC, to the microsecond.
    #[derive(Clone, Copy, Debug, QueryId, SqlType)]
    #[diesel(postgres_type(oid = 1184, array_oid = 1185), sqlite_type(name = "Long"))]
    pub struct Instant;

    #[derive(Clone, Copy, Debug, QueryId, SqlType)]
    #[diesel(postgres_type(oid = 3802, array_oid = 3807), sqlite_type(name = "Text"))]
    pub struct Json;

    #[diesel::declare_sql_function]
    extern "SQL" {
        fn coalesce(
            value: diesel::sql_types::Nullable<diesel::sql_types::Text>,
            otherwise: diesel::sql_types::Text,
        ) -> diesel::sql_types::Text;

        /// `first` counts from 1; both arguments are in characters.
        fn substr(
            text: diesel::sql_types::Text,
            first: diesel::sql_types::Integer,
            length: diesel::sql_types::Integer,
        ) -> diesel::sql_types::Text;
    }

    impl SqlOrd for Instant {}
    impl SqlOrd for Id {}
}

#[derive(AsExpression, Clone, Copy, Debug, FromSqlRow, PartialEq, Eq, Hash)]
#[diesel(sql_type = sql::Id)]
pub struct SqlUuid(pub Uuid);

#[derive(AsExpression, Clone, Copy, Debug, FromSqlRow, PartialEq, Eq)]
#[diesel(sql_type = sql::Instant)]
pub struct SqlTimestamp(pub Timestamp);

#[derive(AsExpression, Clone, Debug, FromSqlRow, PartialEq)]
#[diesel(sql_type = sql::Json)]
pub struct SqlJson(pub serde_json::Value);

#[derive(Clone, Copy, Debug)]
pub struct MaybeSqlUuid(Option<SqlUuid>);

#[derive(Clone, Copy, Debug)]
pub struct MaybeSqlTimestamp(Option<SqlTimestamp>);

/// An enum value's stable name.
#[derive(Debug)]
pub struct SqlEnum(pub String);

#[derive(Debug)]
pub struct MaybeSqlEnum(Option<String>);

impl<ST, DB> Queryable<Nullable<ST>, DB> for MaybeSqlUuid
where
    DB: diesel::backend::Backend,
    ST: diesel::sql_types::SingleValue,
    Option<SqlUuid>: deserialize::FromStaticSqlRow<Nullable<ST>, DB>,
{
    type Row = Option<SqlUuid>;

    fn build(row: Self::Row) -> deserialize::Result<Self> {
        Ok(Self(row))
    }
}

impl<ST, DB> Queryable<Nullable<ST>, DB> for MaybeSqlTimestamp
where
    DB: diesel::backend::Backend,
    ST: diesel::sql_types::SingleValue,
    Option<SqlTimestamp>: deserialize::FromStaticSqlRow<Nullable<ST>, DB>,
{
    type Row = Option<SqlTimestamp>;

    fn build(row: Self::Row) -> deserialize::Result<Self> {
        Ok(Self(row))
    }
}

impl<DB> Queryable<Text, DB> for SqlEnum
where
    DB: diesel::backend::Backend,
    String: deserialize::FromStaticSqlRow<Text, DB>,
{
    type Row = String;

    fn build(row: Self::Row) -> deserialize::Result<Self> {
        Ok(Self(row))
    }
}

impl<DB> Queryable<Nullable<Text>, DB> for MaybeSqlEnum
where
    DB: diesel::backend::Backend,
    Option<String>: deserialize::FromStaticSqlRow<Nullable<Text>, DB>,
{
    type Row = Option<String>;

    fn build(row: Self::Row) -> deserialize::Result<Self> {
        Ok(Self(row))
    }
}

impl SqlEnum {
    /// For results that are destructured by hand.
    pub(crate) fn read<T: FromStr<Err = NameError>>(self) -> QueryResult<T> {
        self.0.parse().map_err(|error: NameError| DeserializationError(error.into()))
    }
}

macro_rules! ids {
    ($($id:ident)*) => {$(
        impl From<$id> for SqlUuid {
            fn from(id: $id) -> Self {
                Self(id.as_uuid())
            }
        }

        impl From<SqlUuid> for $id {
            fn from(key: SqlUuid) -> Self {
                Self::from_uuid(key.0)
            }
        }

        impl From<MaybeSqlUuid> for Option<$id> {
            fn from(key: MaybeSqlUuid) -> Self {
                key.0.map(|key| $id::from_uuid(key.0))
            }
        }
    )*};
}

ids! {
    AttemptId AuditId ChallengeId ClientMessageId ClientNoteId ConversationId DeliveryId EventId InvitationId MessageId
    NoteId PasskeyId DeadLetterId RecipientId UserId
}

impl From<SqlTimestamp> for Timestamp {
    fn from(at: SqlTimestamp) -> Self {
        at.0
    }
}

impl From<MaybeSqlTimestamp> for Option<Timestamp> {
    fn from(at: MaybeSqlTimestamp) -> Self {
        at.0.map(|at| at.0)
    }
}

macro_rules! enums {
    ($($type:ty)*) => {$(
        impl TryFrom<SqlEnum> for $type {
            type Error = NameError;

            fn try_from(name: SqlEnum) -> Result<Self, Self::Error> {
                name.0.parse()
            }
        }

        impl TryFrom<MaybeSqlEnum> for Option<$type> {
            type Error = NameError;

            fn try_from(name: MaybeSqlEnum) -> Result<Self, Self::Error> {
                name.0.map(|name| name.parse()).transpose()
            }
        }
    )*};
}

enums! {
    deskbell_domain::conversations::Author
    deskbell_domain::conversations::ConversationStatus
    deskbell_domain::conversations::TextPrivacy
    deskbell_domain::delivery::AttemptOutcome
    deskbell_domain::delivery::DeliveryReason
    deskbell_domain::delivery::DeliveryState
    deskbell_domain::delivery::Resend
    deskbell_domain::notices::kind::NoticeKind
    deskbell_domain::people::recipient::DisabledReason
    deskbell_domain::people::recipient::RecipientRole
    deskbell_domain::people::user::UserRole
}

impl FromSql<sql::Id, Pg> for SqlUuid {
    fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
        Ok(Self(Uuid::from_slice(value.as_bytes())?))
    }
}

impl ToSql<sql::Id, Pg> for SqlUuid {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
        out.write_all(self.0.as_bytes())?;
        Ok(IsNull::No)
    }
}

impl FromSql<sql::Id, Sqlite> for SqlUuid {
    fn from_sql(value: SqliteValue<'_, '_, '_>) -> deserialize::Result<Self> {
        let bytes = <Vec<u8> as FromSql<Binary, Sqlite>>::from_sql(value)?;
        Ok(Self(Uuid::from_slice(&bytes)?))
    }
}

impl ToSql<sql::Id, Sqlite> for SqlUuid {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
        out.set_value(self.0.as_bytes().as_slice());
        Ok(IsNull::No)
    }
}

/// Microseconds from the Unix epoch to PostgreSQL's, 2000-01-01.
const PG_EPOCH_US: i64 = 946_684_800 * 1_000_000;

impl FromSql<sql::Instant, Pg> for SqlTimestamp {
    fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
        let micros = <i64 as FromSql<BigInt, Pg>>::from_sql(value)?;
        Ok(Self(Timestamp::from_micros(micros.saturating_add(PG_EPOCH_US))))
    }
}

impl ToSql<sql::Instant, Pg> for SqlTimestamp {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
        let micros = self.0.as_micros().saturating_sub(PG_EPOCH_US);
        <i64 as ToSql<BigInt, Pg>>::to_sql(&micros, &mut out.reborrow())
    }
}

impl FromSql<sql::Instant, Sqlite> for SqlTimestamp {
    fn from_sql(value: SqliteValue<'_, '_, '_>) -> deserialize::Result<Self> {
        Ok(Self(Timestamp::from_micros(<i64 as FromSql<BigInt, Sqlite>>::from_sql(value)?)))
    }
}

impl ToSql<sql::Instant, Sqlite> for SqlTimestamp {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
        out.set_value(self.0.as_micros());
        Ok(IsNull::No)
    }
}

/// `jsonb` on the wire: a version byte, 1, before the text.
const JSONB_VERSION: u8 = 1;

impl FromSql<sql::Json, Pg> for SqlJson {
    fn from_sql(value: PgValue<'_>) -> deserialize::Result<Self> {
        match value.as_bytes() {
            [JSONB_VERSION, text @ ..] => Ok(Self(serde_json::from_slice(text)?)),
            _ => Err("jsonb of an unknown version".into()),
        }
    }
}

impl ToSql<sql::Json, Pg> for SqlJson {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Pg>) -> serialize::Result {
        out.write_all(&[JSONB_VERSION])?;
        serde_json::to_writer(out, &self.0)?;
        Ok(IsNull::No)
    }
}

impl FromSql<sql::Json, Sqlite> for SqlJson {
    fn from_sql(value: SqliteValue<'_, '_, '_>) -> deserialize::Result<Self> {
        let text = <String as FromSql<Text, Sqlite>>::from_sql(value)?;
        Ok(Self(serde_json::from_str(&text)?))
    }
}

impl ToSql<sql::Json, Sqlite> for SqlJson {
    fn to_sql<'b>(&'b self, out: &mut Output<'b, '_, Sqlite>) -> serialize::Result {
        out.set_value(self.0.to_string());
        Ok(IsNull::No)
    }
}
