//! Rows for bulk inserts: SQLite takes them one by one, PostgreSQL as one array per column.

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::DeliveryReason;
use diesel::QueryResult;
use diesel::pg::Pg;
use diesel::prelude::*;
use diesel::query_builder::AstPass;
use diesel::sql_types::Array;

use super::delivery::{Delivery, NewAttempt};
use crate::schema::{attempts, deliveries, inbox, link_chats, links, visitor_presence};
use crate::types::sql::{Binary, Id, Instant, Integer, Json, Nullable, Text};
use crate::types::{SqlJson, SqlTimestamp, SqlUuid};

pub(crate) trait Row: Sized {
    type Columns: Columns;

    fn columns(rows: Vec<Self>) -> Self::Columns;
}

/// Rows transposed into one array per column.
pub(crate) trait Columns: Send {
    /// The table and its columns, as SQL.
    const PLACE: &'static str;

    fn bind<'b>(&'b self, out: &mut AstPass<'_, 'b, Pg>) -> QueryResult<()>;
}

/// Defines a row struct, with the SQL type of each column, and its transposed `Columns` struct.
macro_rules! row {
    (
        $(#[$about:meta])*
        $row:ident $(<$life:lifetime>)?, $columns:ident in $table:ident {
            $first:ident: $first_type:ty as $first_sql:ty,
            $($name:ident: $type:ty as $sql:ty,)+
        }
    ) => {
        $(#[$about])*
        #[derive(Insertable)]
        #[diesel(table_name = $table, treat_none_as_default_value = false)]
        pub(crate) struct $row $(<$life>)? {
            pub(crate) $first: $first_type,
            $(pub(crate) $name: $type,)+
        }

        pub(crate) struct $columns $(<$life>)? {
            $first: Vec<$first_type>,
            $($name: Vec<$type>,)+
        }

        impl $(<$life>)? Row for $row $(<$life>)? {
            type Columns = $columns $(<$life>)?;

            fn columns(rows: Vec<Self>) -> Self::Columns {
                let mut columns = $columns {
                    $first: Vec::with_capacity(rows.len()),
                    $($name: Vec::with_capacity(rows.len()),)+
                };
                for row in rows {
                    columns.$first.push(row.$first);
                    $(columns.$name.push(row.$name);)+
                }
                columns
            }
        }

        impl $(<$life>)? Columns for $columns $(<$life>)? {
            const PLACE: &'static str = concat!(
                stringify!($table), " (", stringify!($first), $(", ", stringify!($name),)+ ")"
            );

            fn bind<'b>(&'b self, out: &mut AstPass<'_, 'b, Pg>) -> QueryResult<()> {
                out.push_bind_param::<Array<$first_sql>, _>(&self.$first)?;
                $(
                    out.push_sql(", ");
                    out.push_bind_param::<Array<$sql>, _>(&self.$name)?;
                )+
                Ok(())
            }
        }
    };
}

row! {
    InboxInsert<'a>, InboxColumns in inbox {
        consumer: &'a str as Text,
        event_id: SqlUuid as Id,
        received_at: SqlTimestamp as Instant,
    }
}

row! {
    PresenceInsert, PresenceColumns in visitor_presence {
        conversation_id: SqlUuid as Id,
        online_until: SqlTimestamp as Instant,
    }
}

row! {
    DeliveryInsert<'a>, DeliveryColumns in deliveries {
        id: SqlUuid as Id,
        event_id: SqlUuid as Id,
        conversation_id: Option<SqlUuid> as Nullable<Id>,
        recipient_id: Option<SqlUuid> as Nullable<Id>,
        recipient_name: &'a str as Text,
        recipient_role: &'a str as Text,
        phone: &'a str as Text,
        provider: &'a str as Text,
        kind: &'a str as Text,
        priority: i32 as Integer,
        facts: SqlJson as Json,
        state: &'a str as Text,
        reason: Option<&'static str> as Nullable<Text>,
        attempts: i32 as Integer,
        due_at: SqlTimestamp as Instant,
        next_at: Option<SqlTimestamp> as Nullable<Instant>,
        created_at: SqlTimestamp as Instant,
        updated_at: SqlTimestamp as Instant,
    }
}

impl<'a> DeliveryInsert<'a> {
    pub(crate) fn new(delivery: &'a Delivery) -> Self {
        let facts = serde_json::to_value(&delivery.facts.0).expect("facts are plain strings and numbers");
        Self {
            id: delivery.id.into(),
            event_id: delivery.event_id.into(),
            conversation_id: delivery.conversation_id.map(SqlUuid::from),
            recipient_id: delivery.recipient_id.map(SqlUuid::from),
            recipient_name: &delivery.recipient_name,
            recipient_role: &delivery.recipient_role,
            phone: &delivery.phone,
            provider: &delivery.provider,
            kind: delivery.kind.as_str(),
            priority: delivery.priority(),
            facts: SqlJson(facts),
            state: delivery.state.as_str(),
            reason: delivery.reason.map(DeliveryReason::as_str),
            attempts: delivery.attempts,
            due_at: SqlTimestamp(delivery.due_at),
            next_at: delivery.next_at.map(SqlTimestamp),
            created_at: SqlTimestamp(delivery.created_at),
            updated_at: SqlTimestamp(delivery.updated_at),
        }
    }
}

row! {
    AttemptInsert<'a>, AttemptColumns in attempts {
        id: SqlUuid as Id,
        delivery_id: SqlUuid as Id,
        number: i32 as Integer,
        body: &'a str as Text,
        reference: &'a str as Text,
        segments: i32 as Integer,
        started_at: SqlTimestamp as Instant,
        chat_number: Option<&'a str> as Nullable<Text>,
    }
}

impl<'a> AttemptInsert<'a> {
    /// `delivery.attempts` must already count this attempt.
    pub(crate) fn new(delivery: &Delivery, attempt: &'a NewAttempt, now: Timestamp) -> Self {
        Self {
            id: attempt.id.into(),
            delivery_id: delivery.id.into(),
            number: delivery.attempts,
            body: &attempt.stored_body,
            reference: &attempt.reference,
            segments: i32::try_from(attempt.segments).unwrap_or(i32::MAX),
            started_at: SqlTimestamp(now),
            chat_number: attempt.chat_number.as_deref(),
        }
    }
}

row! {
    /// An additional chat that a bundle's link opens.
    LinkChatInsert<'a>, LinkChatColumns in link_chats {
        token_hash: &'a [u8] as Binary,
        conversation_id: SqlUuid as Id,
    }
}

impl<'a> LinkChatInsert<'a> {
    /// `None` if the text has no link or the delivery has no chat.
    pub(crate) fn new(other: &Delivery, attempt: &'a NewAttempt) -> Option<Self> {
        let token_hash = attempt.link_hash.as_ref()?;
        Some(Self { token_hash, conversation_id: other.conversation_id?.into() })
    }
}

row! {
    LinkInsert<'a>, LinkColumns in links {
        token_hash: &'a [u8] as Binary,
        attempt_id: SqlUuid as Id,
        conversation_id: SqlUuid as Id,
        recipient_id: SqlUuid as Id,
        expires_at: SqlTimestamp as Instant,
    }
}

impl<'a> LinkInsert<'a> {
    /// `None` if the text has no link, or the delivery has no chat or recipient.
    pub(crate) fn new(delivery: &Delivery, attempt: &'a NewAttempt) -> Option<Self> {
        Some(Self {
            token_hash: attempt.link_hash.as_ref()?,
            attempt_id: attempt.id.into(),
            conversation_id: delivery.conversation_id?.into(),
            recipient_id: delivery.recipient_id?.into(),
            expires_at: SqlTimestamp(attempt.link_expires_at),
        })
    }
}
