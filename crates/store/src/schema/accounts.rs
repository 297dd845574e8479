diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    users (id) {
        id -> Id,
        email -> Text,
        name -> Text,
        role -> Text,
        password_hash -> Text,
        created_at -> Instant,
        disabled_at -> Nullable<Instant>,
        away_until -> Nullable<Instant>,
        browser_key -> Nullable<Text>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    sessions (token_hash) {
        token_hash -> Binary,
        user_id -> Nullable<Id>,
        conversation_id -> Nullable<Id>,
        recipient_id -> Nullable<Id>,
        created_at -> Instant,
        expires_at -> Instant,
        confirmed_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    setup_codes (code_hash) {
        code_hash -> Binary,
        created_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    invitations (id) {
        id -> Id,
        token_hash -> Binary,
        user_id -> Nullable<Id>,
        email -> Text,
        name -> Text,
        role -> Text,
        created_at -> Instant,
        expires_at -> Instant,
        used_at -> Nullable<Instant>,
        created_by -> Nullable<Id>,
        recipient_id -> Nullable<Id>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    totp (user_id) {
        user_id -> Id,
        secret -> Binary,
        created_at -> Instant,
        confirmed_at -> Nullable<Instant>,
        last_step -> BigInt,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    recovery_codes (user_id, code_hash) {
        user_id -> Id,
        code_hash -> Binary,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    passkeys (id) {
        id -> Id,
        user_id -> Id,
        credential_id -> Binary,
        credential -> Json,
        name -> Text,
        created_at -> Instant,
        last_used_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    passkey_challenges (id) {
        id -> Id,
        user_id -> Nullable<Id>,
        state -> Json,
        expires_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{Binary, Id, Instant};

    /// Unused links from "Forgot password".
    password_resets (token_hash) {
        token_hash -> Binary,
        user_id -> Id,
        expires_at -> Instant,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Json, Nullable, Text};
    configured_values (epoch) {
        epoch -> Text,
        value -> Json,
    }
}
