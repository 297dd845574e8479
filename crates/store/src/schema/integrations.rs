diesel::table! {
    use crate::sql::{Id, Instant, Json, Nullable, Text};
    #[sql_name = "hooks"]
    webhooks (id) {
        id -> Id,
        url -> Text,
        events -> Text,
        secrets -> Json,
        failing_since -> Nullable<Instant>,
        off_reason -> Nullable<Text>,
        created_at -> Instant,
        options -> Json,
        paused_until -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant, Integer, Nullable, Text};
    #[sql_name = "outgoing"]
    outbound_jobs (id) {
        id -> Id,
        hook_id -> Nullable<Id>,
        address -> Nullable<Text>,
        event -> Text,
        conversation_id -> Nullable<Id>,
        body -> Nullable<Text>,
        attempts -> Integer,
        next_at -> Nullable<Instant>,
        last_at -> Nullable<Instant>,
        last_status -> Nullable<Integer>,
        last_error -> Nullable<Text>,
        last_ms -> Nullable<Integer>,
        created_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Binary, Bool, Id, Instant, Nullable, Text};
    api_tokens (id) {
        id -> Id,
        token_hash -> Binary,
        name -> Text,
        role -> Text,
        user_id -> Id,
        created_at -> Instant,
        expires_at -> Instant,
        last_used_at -> Nullable<Instant>,
        is_read_only -> Bool,
        has_automatic_replies -> Bool,
    }
}

diesel::table! {
    use crate::sql::{Id, Json, Nullable};

    form_submissions (conversation_id) {
        conversation_id -> Id,
        retry_id -> Nullable<Id>,
        sample -> Json,
    }
}
