diesel::table! {
    use crate::sql::{Binary, Instant, Integer};
    push_keys (id) {
        id -> Integer,
        private_key -> Binary,
        public_key -> Binary,
        created_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Binary, Bool, Id, Instant, Nullable, Text};
    push_devices (id) {
        id -> Id,
        user_id -> Id,
        session -> Binary,
        endpoint -> Text,
        p256dh -> Binary,
        auth -> Binary,
        name -> Text,
        created_at -> Instant,
        shown_at -> Nullable<Instant>,
        failing_since -> Nullable<Instant>,
        platform -> Nullable<Text>,
        shows_previews -> Bool,
        ticket -> Nullable<Text>,
        ticket_at -> Nullable<Instant>,
    }
}
