//! Tables for contacting customers by text or email.

diesel::table! {
    use crate::sql::{BigInt, Bool, Id, Instant, Integer, Nullable, Text};

    customer_reach (conversation_id) {
        conversation_id -> Id,
        told_seq -> BigInt,
        urgent_offered_at -> Nullable<Instant>,
        look_at -> Nullable<Instant>,
        looked_at -> Nullable<Instant>,
        delivery_id -> Nullable<Id>,
        unreached_reason -> Nullable<Text>,

        is_untold -> Bool,
        phone -> Nullable<Text>,
        texted_at -> Nullable<Instant>,
        confirmed_at -> Nullable<Instant>,
        corrections -> Integer,
        consent_phone -> Nullable<Text>,
        consent_sentence -> Nullable<Text>,
        consent_at -> Nullable<Instant>,
        consent_by -> Nullable<Text>,
        consent_label -> Nullable<Text>,
        email -> Nullable<Text>,
        has_new_text -> Bool,
        phone_since_seq -> BigInt,
        landline_phone -> Nullable<Text>,
    }
}

diesel::table! {
    use crate::sql::{Binary, Id, Instant, Nullable, Text};

    visitor_keys (token_hash) {
        token_hash -> Binary,
        conversation_id -> Id,
        phone -> Text,
        created_at -> Instant,
        link_expires_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant, Integer, Nullable, Text};

    customer_texts (id) {
        id -> Id,
        phone -> Text,
        body -> Text,
        received_at -> Instant,
        files -> Nullable<Text>,
        call_sid -> Nullable<Text>,
        call_state -> Nullable<Text>,
        due_at -> Nullable<Instant>,
        consent_at -> Nullable<Instant>,
        emergency_key -> Nullable<Text>,
        speech -> Text,
        speech_position -> Integer,
        teammate_id -> Nullable<Id>,
        teammate_name -> Nullable<Text>,
    }
}

diesel::table! {
    use crate::sql::{Bool, Id, Instant, Text};

    chat_calls (id) {
        id -> Id,
        conversation_id -> Id,
        called_at -> Instant,
        outcome -> Text,
        teammate_id -> Id,
        teammate_name -> Text,
        is_first_response -> Bool,
        started_chat -> Bool,
    }
}

diesel::table! {
    use crate::sql::{Instant, Nullable, Text};

    silenced (address) {
        address -> Text,
        reason -> Nullable<Text>,
        since -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Instant, Text};

    blocked_numbers (phone) {
        phone -> Text,
        blocked_at -> Instant,
    }
}

diesel::allow_tables_to_appear_in_same_query!(customer_reach, visitor_keys);
