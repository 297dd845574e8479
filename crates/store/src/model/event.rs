use deskbell_domain::{DeadLetterId, EventId, Timestamp};
use diesel::prelude::*;

use crate::schema::{dead_letters, outbox};
use crate::types::{MaybeSqlTimestamp, MaybeSqlUuid, SqlTimestamp, SqlUuid};

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = outbox)]
pub struct OutboxEvent {
    #[diesel(deserialize_as = SqlUuid)]
    pub id: EventId,
    /// Also its routing key.
    pub name: String,
    pub payload: Vec<u8>,
}

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = dead_letters)]
pub struct DeadLetter {
    #[diesel(deserialize_as = SqlUuid)]
    pub id: DeadLetterId,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub received_at: Timestamp,
    /// `None` if it could not be parsed.
    #[diesel(deserialize_as = MaybeSqlUuid)]
    pub event_id: Option<EventId>,
    pub name: String,
    pub reason: String,
    pub payload: Vec<u8>,
    #[diesel(deserialize_as = MaybeSqlTimestamp)]
    pub replayed_at: Option<Timestamp>,
}
