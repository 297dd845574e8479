//! The tables, identical in both databases. A test checks them against the migrations.

mod accounts;
mod attachments;
mod chats;
mod integrations;
mod offline_replies;
mod push;
mod routing;

pub use accounts::*;
pub use attachments::*;
pub use chats::*;
pub use integrations::*;
pub use offline_replies::*;
pub use push::*;
pub use routing::*;

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    outbox (id) {
        id -> Id,
        name -> Text,
        payload -> Binary,
        created_at -> Instant,
        lease_until -> Instant,
        published_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    #[sql_name = "inbox"]
    consumed_events (consumer, event_id) {
        consumer -> Text,
        event_id -> Id,
        received_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    dead_letters (id) {
        id -> Id,
        received_at -> Instant,
        event_id -> Nullable<Id>,
        name -> Text,
        reason -> Text,
        payload -> Binary,
        replayed_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    settings (section) {
        section -> Text,
        value -> Json,
        version -> BigInt,
        updated_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Bool, Id, Instant, Integer, Json, Nullable, Text};
    recipients (id) {
        id -> Id,
        name -> Text,
        phone -> Text,
        role -> Text,
        types -> Json,
        position -> Integer,
        verified_at -> Nullable<Instant>,
        disabled_reason -> Nullable<Text>,
        created_at -> Instant,
        quiet_hours -> Json,
        texts_fail -> Bool,
        /// Whether the team was notified that texts don't reach this phone.
        #[sql_name = "unreachable_told"]
        is_unreachable_reported -> Bool,
        user_id -> Nullable<Id>,
        opted_at -> Nullable<Instant>,
        email -> Nullable<Text>,
        email_when -> Text,
        text_after_s -> Integer,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    deliveries (id) {
        id -> Id,
        event_id -> Id,
        conversation_id -> Nullable<Id>,
        recipient_id -> Nullable<Id>,
        recipient_name -> Text,
        recipient_role -> Text,
        phone -> Text,
        provider -> Text,
        kind -> Text,
        priority -> Integer,
        facts -> Json,
        state -> Text,
        reason -> Nullable<Text>,
        code -> Nullable<Integer>,
        resend -> Nullable<Text>,
        attempts -> Integer,
        due_at -> Instant,
        next_at -> Nullable<Instant>,
        created_at -> Instant,
        updated_at -> Instant,
        /// The delivery whose text included this one.
        #[sql_name = "told_with"]
        bundled_with -> Nullable<Id>,
        acknowledged_at -> Nullable<Instant>,
        text_after_s -> Integer,
        shown_at -> Nullable<Instant>,
        seen_at -> Nullable<Instant>,
        taken_by -> Nullable<Text>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    attempts (id) {
        id -> Id,
        delivery_id -> Id,
        number -> Integer,
        body -> Text,
        reference -> Text,
        segments -> Integer,
        started_at -> Instant,
        ended_at -> Nullable<Instant>,
        outcome -> Nullable<Text>,
        sid -> Nullable<Text>,
        status -> Nullable<Text>,
        code -> Nullable<Integer>,
        chat_number -> Nullable<Text>,
        /// What a text to staff showed of the customer's messages, as a list of `QuoteExtent`.
        shown_quotes -> Json,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    links (token_hash) {
        token_hash -> Binary,
        attempt_id -> Id,
        conversation_id -> Id,
        recipient_id -> Id,
        expires_at -> Instant,
        spent_at -> Nullable<Instant>,
        revoked_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    sender_budgets (sender) {
        sender -> Text,
        next_free_at -> Instant,
        day -> BigInt,
        segments -> Integer,
        circuit_until -> Nullable<Instant>,
        circuit_code -> Nullable<Integer>,
        /// The usage that the owner was last warned about on `day`.
        #[sql_name = "told_segments"]
        warned_segments -> Integer,
        kind -> Nullable<Text>,
        /// The recent texts that make others of their kind wait, such as emergencies over the daily limit.
        spaced_texts -> Nullable<Json>,
    }
}

diesel::table! {
    use crate::sql::{Binary, Id};
    link_chats (token_hash, conversation_id) {
        token_hash -> Binary,
        conversation_id -> Id,
    }
}

diesel::table! {
    use crate::sql::{Binary, Id, Instant};
    opened_chats (browser_hash, conversation_id) {
        browser_hash -> Binary,
        conversation_id -> Id,
        recipient_id -> Id,
        expires_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    audit (id) {
        id -> Id,
        at -> Instant,
        actor_id -> Nullable<Id>,
        actor -> Text,
        action -> Text,
        target -> Text,
        detail -> Json,
    }
}

diesel::table! {
    use crate::sql::{Bool, Id, Instant, Text};
    notes (id) {
        id -> Id,
        conversation_id -> Id,
        client_note_id -> Id,
        author_id -> Id,
        body -> Text,
        created_at -> Instant,
        is_by_link -> Bool,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Bool, Id, Instant, Integer, Json, Nullable, Text};
    installations (origin) {
        origin -> Text,
        allowed -> Bool,
        first_seen_at -> Instant,
        last_seen_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Instant, Text};
    inbound_sms (sid) {
        sid -> Text,
        received_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Instant, Integer, Nullable};
    /// One row, which holds the `PollHistory` for missed texts and calls.
    inbound_polling (id) {
        id -> Integer,
        recorded_since -> Nullable<Instant>,
        upgraded_at -> Nullable<Instant>,
        complete_until -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{Bool, Id, Instant, Json, Nullable, Text};
    #[sql_name = "sms_answers"]
    staff_texts (sid) {
        sid -> Text,
        recipient_id -> Id,
        body -> Text,
        has_picture -> Bool,
        received_at -> Instant,
        state -> Text,
        chat_number -> Nullable<Text>,
        files -> Nullable<Text>,
        conversation_id -> Nullable<Id>,
        /// The IDs of the chats that a held text may be for. It's erased with any of them.
        held_for -> Nullable<Json>,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant};
    /// The chats that each question or receipt mentions. See `erase_older_receipts.rs` for those from 1.3 or earlier.
    receipt_chats (event_id, conversation_id) {
        event_id -> Id,
        conversation_id -> Id,
        created_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant, Nullable, Text};
    chat_numbers (recipient_id, number) {
        recipient_id -> Id,
        number -> Text,
        conversation_id -> Nullable<Id>,
        used_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Binary, Instant};
    daily_secrets (ends_at) {
        ends_at -> Instant,
        secret -> Binary,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Id, Instant};
    #[sql_name = "emergencies"]
    urgent_marks (message_id, network) {
        message_id -> Id,
        network -> BigInt,
        raised_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Instant, Text};
    heartbeats (service) {
        service -> Text,
        beat_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Json, Text};
    /// What sms-notifier last learned about the Twilio account. There's one row.
    twilio_report (id) {
        id -> Text,
        value -> Json,
    }
}

diesel::joinable!(messages -> conversations (conversation_id));
diesel::joinable!(attempts -> deliveries (delivery_id));
diesel::joinable!(sessions -> users (user_id));
diesel::allow_tables_to_appear_in_same_query! {
    conversations, messages, notes, visitor_presence, outbox, consumed_events, dead_letters, settings, recipients,
    deliveries, attempts, links, sender_budgets, users, sessions, opened_chats, link_chats, audit,
    installations, setup_codes, invitations, totp, recovery_codes, passkeys, passkey_challenges, customer_contacts,
}

diesel::allow_tables_to_appear_in_same_query!(recipients, push_devices);
diesel::allow_tables_to_appear_in_same_query!(deliveries, push_devices);
diesel::allow_tables_to_appear_in_same_query!(sessions, push_devices);
diesel::allow_tables_to_appear_in_same_query!(deliveries, receipt_chats);
diesel::allow_tables_to_appear_in_same_query!(outbox, receipt_chats);
diesel::allow_tables_to_appear_in_same_query!(dead_letters, receipt_chats);
diesel::allow_tables_to_appear_in_same_query!(recipients, time_off);
diesel::allow_tables_to_appear_in_same_query!(conversations, conversation_extras);
diesel::allow_tables_to_appear_in_same_query!(conversations, chat_calls);
diesel::allow_tables_to_appear_in_same_query!(conversations, chat_handling);
diesel::allow_tables_to_appear_in_same_query!(conversations, follow_ups);
diesel::allow_tables_to_appear_in_same_query!(users, conversation_extras);
diesel::allow_tables_to_appear_in_same_query!(users, chat_handling);
diesel::allow_tables_to_appear_in_same_query!(conversation_extras, chat_handling);

diesel::table! {
    __diesel_schema_migrations (version) {
        version -> Text,
    }
}
