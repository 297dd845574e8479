//! Rows for bulk writes. Each declares its columns once for both databases: SQLite writes rows one by one,
//! and PostgreSQL binds one array per column.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::{Author, ConversationStatus, MessageUrgency, TextPrivacy};
use deskbell_domain::delivery::{
    AttemptOutcome, Delivery, DeliveryReason, DeliveryState, NewAttempt, Resend,
};
use deskbell_domain::network_hash::NetworkHash;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::{
    AttemptId, ClientMessageId, ConversationId, DeliveryId, EventId, GroupId, MessageId, RecipientId,
    Timestamp,
};
use diesel::pg::Pg;
use diesel::prelude::*;
use diesel::query_builder::QueryFragment;
use diesel::sql_types::Array;

use super::conversation::Message;
use super::delivery::Attempt;
use super::event::OutboxEvent;
use crate::ingest::{ConversationState, StartConversation};
use crate::schema::{
    attempts, consumed_events, conversations, deliveries, link_chats, links, messages, outbox, urgent_marks,
    visitor_presence,
};
use crate::sql::SqlJson;

/// A value that is bound to a PostgreSQL statement.
pub(crate) type Parameter<'a> = Box<dyn QueryFragment<Pg> + Send + Sync + 'a>;

pub(crate) trait BulkRow: Sized {
    const COLUMNS: &[&str];

    /// Renders as the table's stored name.
    fn table() -> Parameter<'static>;

    /// One array for each of the columns.
    fn arrays(rows: &[Self]) -> Vec<Parameter<'_>>;
}

macro_rules! row {
    ($(#[$about:meta])* $row:ident $(<$life:lifetime>)? in $table:ident { $($name:ident: $type:ty,)+ }) => {
        $(#[$about])*
        #[diesel(table_name = $table, treat_none_as_default_value = false, treat_none_as_null = true)]
        pub(crate) struct $row $(<$life>)? {
            $(pub(crate) $name: $type,)+
        }

        impl $(<$life>)? BulkRow for $row $(<$life>)? {
            const COLUMNS: &'static [&'static str] = &[$(<$table::$name as Column>::NAME),+];

            fn table() -> Parameter<'static> {
                Box::new($table::table)
            }

            fn arrays(rows: &[Self]) -> Vec<Parameter<'_>> {
                vec![$({
                    let values: Vec<_> = rows.iter().map(|row| &row.$name).collect();
                    Box::new(values.into_sql::<Array<diesel::dsl::SqlTypeOf<$table::$name>>>())
                }),+]
            }
        }
    };
}

row! {
    #[derive(Insertable)]
    ConversationInsert<'a> in conversations {
        id: ConversationId,
        start_client_message_id: ClientMessageId,
        token_hash: &'a [u8],
        status: ConversationStatus,
        name: Option<&'a str>,
        email: Option<&'a str>,
        phone: Option<&'a str>,
        page_url: Option<&'a str>,
        locale: Option<&'a str>,
        group_id: Option<GroupId>,
        created_at: Timestamp,
        last_seq: i64,
        last_message_at: Timestamp,
        waiting_since: Option<Timestamp>,
        urgent_since: Option<Timestamp>,
        repeat_at: Option<Timestamp>,
        reminders_sent: i32,
        auto_reply_at: Option<Timestamp>,
    }
}

impl<'a> ConversationInsert<'a> {
    pub(crate) fn new(start: &'a StartConversation) -> Self {
        Self {
            id: start.conversation_id,
            start_client_message_id: start.client_message_id,
            token_hash: start.token_hash.as_bytes(),
            status: ConversationStatus::Waiting,
            name: start.visitor.name.as_deref(),
            email: start.visitor.email.as_deref(),
            phone: start.visitor.phone.as_deref(),
            page_url: start.visitor.page_url.as_deref(),
            locale: start.visitor.locale.as_deref(),
            group_id: start.visitor.group_id,
            created_at: start.now,
            last_seq: 1,
            last_message_at: start.now,
            waiting_since: Some(start.now),
            urgent_since: start.urgency.map(|_| start.now),
            repeat_at: start.repeat_at,
            reminders_sent: 0,
            auto_reply_at: start.auto_reply_at(),
        }
    }
}

row! {
    /// The columns that a customer's message updates.
    #[derive(AsChangeset)]
    ConversationUpdate in conversations {
        id: ConversationId,
        status: ConversationStatus,
        last_seq: i64,
        last_message_at: Timestamp,
        waiting_since: Option<Timestamp>,
        urgent_since: Option<Timestamp>,
        repeat_at: Option<Timestamp>,
        announce_at: Option<Timestamp>,
        auto_reply_at: Option<Timestamp>,
        closed_at: Option<Timestamp>,
    }
}

impl ConversationUpdate {
    pub(crate) fn new(state: &ConversationState) -> Self {
        Self {
            id: state.id,
            status: state.status,
            last_seq: state.last_seq,
            last_message_at: state.last_message_at,
            waiting_since: state.waiting_since,
            urgent_since: state.urgent_since,
            repeat_at: state.repeat_at,
            announce_at: state.announce_at,
            auto_reply_at: state.auto_reply_at,
            closed_at: state.closed_at,
        }
    }
}

row! {
    /// A customer's message. chat-api's database role may not name an author.
    #[derive(Insertable)]
    MessageInsert<'a> in messages {
        conversation_id: ConversationId,
        seq: i64,
        id: MessageId,
        author: Author,
        client_message_id: ClientMessageId,
        body: &'a str,
        channel: MessageChannel,
        privacy: Option<TextPrivacy>,
        files: Option<String>,
        urgency: Option<MessageUrgency>,
        network: Option<i64>,
        created_at: Timestamp,
    }
}

impl<'a> MessageInsert<'a> {
    pub(crate) fn new(message: &'a Message) -> Self {
        Self {
            conversation_id: message.conversation_id,
            seq: message.seq,
            id: message.id,
            author: message.author,
            client_message_id: message.client_message_id,
            body: &message.body,
            channel: message.channel,
            privacy: message.privacy,
            files: message.files.to_json(),
            urgency: message.urgency,
            network: None,
            created_at: message.created_at,
        }
    }

    pub(crate) fn first(message: &'a Message, start: &StartConversation) -> Self {
        Self { network: start.visitor.network.map(NetworkHash::as_number), ..Self::new(message) }
    }
}

row! {
    #[derive(Insertable)]
    OutboxInsert<'a> in outbox {
        id: EventId,
        name: &'a str,
        payload: &'a [u8],
        created_at: Timestamp,
        lease_until: Timestamp,
    }
}

impl<'a> OutboxInsert<'a> {
    pub(crate) fn new(event: &'a OutboxEvent, created_at: Timestamp, lease_until: Timestamp) -> Self {
        Self { id: event.id, name: &event.name, payload: &event.payload, created_at, lease_until }
    }
}

row! {
    #[derive(Insertable)]
    ConsumedEventInsert<'a> in consumed_events {
        consumer: &'a str,
        event_id: EventId,
        received_at: Timestamp,
    }
}

row! {
    #[derive(Insertable)]
    PresenceInsert in visitor_presence {
        conversation_id: ConversationId,
        online_until: Timestamp,
    }
}

row! {
    #[derive(Insertable)]
    UrgentMarkInsert in urgent_marks {
        message_id: MessageId,
        network: i64,
        raised_at: Timestamp,
    }
}

// Declared after `row!`, which it uses.
mod delivery_rows;
pub(crate) use delivery_rows::*;
