diesel::table! {
    use crate::sql::{Id, Instant, Nullable};
    #[sql_name = "absences"]
    time_off (id) {
        id -> Id,
        recipient_id -> Id,
        from_at -> Instant,
        until_at -> Instant,
        created_by -> Nullable<Id>,
        created_at -> Instant,
        instead_id -> Nullable<Id>,
    }
}

diesel::table! {
    use crate::sql::{Bool, Id, Instant, Nullable};
    #[sql_name = "duties"]
    shifts (group_id) {
        group_id -> Id,
        recipient_id -> Nullable<Id>,
        until_at -> Instant,
        is_office_first -> Bool,
    }
}

diesel::table! {
    use crate::sql::{Bool, Id, Instant};
    #[sql_name = "offers"]
    assignment_offers (conversation_id, user_id) {
        conversation_id -> Id,
        user_id -> Id,
        offered_at -> Instant,
        is_open -> Bool,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant, Json, Nullable, Text};
    sms_threads (recipient_id, chat_number) {
        recipient_id -> Id,
        chat_number -> Text,
        state -> Json,
        tip_shown_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{Bool, Id, Instant, Nullable, Text};
    reply_topics (id) {
        id -> Text,
        recipient_id -> Id,
        caller -> Nullable<Text>,
        started_at -> Instant,
        ends_at -> Instant,
        was_missed -> Bool,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Bool, Id, Instant, Json, Nullable};
    chat_handling (conversation_id) {
        conversation_id -> Id,
        handler_id -> Nullable<Id>,
        handled_at -> Instant,
        claimed_seq -> Nullable<BigInt>,
        is_confirmed -> Bool,
        restarted_at -> Nullable<Instant>,
        repeated_at -> Nullable<Instant>,
        updated_at -> Instant,
        marked_urgent_at -> Nullable<Instant>,
        marked_not_urgent_at -> Nullable<Instant>,
        /// When the customer said that it can wait. Cleared once admin-api has told the team.
        all_clear_due_at -> Nullable<Instant>,
        passed_at -> Nullable<Instant>,
        /// Everyone who has passed the emergency, in order. NULL if they aren't all known.
        passers -> Nullable<Json>,
        /// The account of whoever last replied, even by text. Cleared when the chat changes hands.
        replier_id -> Nullable<Id>,
        claiming_reply_seq -> Nullable<BigInt>,
        is_done -> Bool,
        held_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{Instant, Text};
    reached_limits (name) {
        name -> Text,
        reached_at -> Instant,
    }
}
