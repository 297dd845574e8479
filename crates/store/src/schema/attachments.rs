diesel::table! {
    use crate::sql::{BigInt, Binary, Id, Instant, Integer, Nullable, Text};

    files (key) {
        key -> Id,
        conversation_id -> Nullable<Id>,
        keep_until -> Nullable<Instant>,
        seq -> Nullable<BigInt>,
        position -> Integer,
        kind -> Text,
        secret -> Binary,
        media_type -> Nullable<Text>,
        bytes -> BigInt,
        small_bytes -> BigInt,
        width -> Nullable<Integer>,
        height -> Nullable<Integer>,
        duration_ms -> Nullable<Integer>,
        removed_at -> Nullable<Instant>,
        refused_at -> Nullable<Instant>,
        sms_sid -> Nullable<Text>,
        fetch_at -> Nullable<Instant>,
    }
}
