//! Tables for chats and their messages.

diesel::table! {
    use crate::sql::{BigInt, Binary, Bool, Id, Instant, Integer, Json, Nullable, Text};
    conversations (id) {
        id -> Id,
        start_client_message_id -> Id,
        /// Of the visitor's token. Only a chat from the widget has one, so no token matches the others.
        token_hash -> Binary,
        status -> Text,
        name -> Nullable<Text>,
        email -> Nullable<Text>,
        phone -> Nullable<Text>,
        page_url -> Nullable<Text>,
        locale -> Nullable<Text>,
        created_at -> Instant,
        last_seq -> BigInt,
        last_message_at -> Instant,
        /// When the customer began to wait for a reply. Closing keeps it, so that reopening restores it.
        waiting_since -> Nullable<Instant>,
        /// When the last urgent notice was raised.
        urgent_since -> Nullable<Instant>,
        assignee_id -> Nullable<Id>,
        first_reply_at -> Nullable<Instant>,
        closed_at -> Nullable<Instant>,
        /// When to check for a reminder, digest, or escalation step.
        #[sql_name = "unassigned_due_at"]
        repeat_at -> Nullable<Instant>,
        /// Since the last claim, assignment, or reply.
        #[sql_name = "unassigned_repeat"]
        reminders_sent -> Integer,
        /// The last message that the customer has seen, or 0.
        seen_by_visitor -> BigInt,
        /// The last message that any teammate has seen, or 0.
        seen_by_agent -> BigInt,
        /// The assignee, if that's a phone instead of a user. It counts only while the chat is `open`.
        #[sql_name = "taker_id"]
        assigned_recipient_id -> Nullable<Id>,
        /// Normalized, for finding a customer's other chats. Null until indexed. Likewise `known_phone`.
        known_email -> Nullable<Text>,
        known_phone -> Nullable<Text>,
        /// The last of the customer's later messages that staff were notified about.
        #[sql_name = "told_seq"]
        announced_seq -> BigInt,
        /// When to notify staff about messages after `announced_seq`.
        #[sql_name = "added_due_at"]
        announce_at -> Nullable<Instant>,
        /// A reply that didn't reach the customer, or 0. It counts only while above `seen_by_visitor`.
        #[sql_name = "unreached_seq"]
        undelivered_seq -> BigInt,
        is_blocked -> Bool,
        group_id -> Nullable<Id>,
        /// Set until the assignee accepts the chat. Their notification is sent only if it still matches.
        #[sql_name = "hand_over_id"]
        assignment_id -> Nullable<Id>,
        /// Set as long as `assignment_id` is.
        #[sql_name = "handed_over_by"]
        assigned_by -> Nullable<Id>,
        /// When to check whether an auto-reply applies.
        #[sql_name = "auto_due_at"]
        auto_reply_at -> Nullable<Instant>,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Binary, Bool, Id, Instant, Integer, Json, Nullable, Text};
    messages (conversation_id, seq) {
        conversation_id -> Id,
        seq -> BigInt,
        id -> Id,
        author -> Text,
        author_id -> Nullable<Id>,
        client_message_id -> Id,
        body -> Text,
        created_at -> Instant,
        /// Set for a reply that was written on a phone.
        recipient_id -> Nullable<Id>,
        channel -> Text,
        /// A `TextPrivacy`. Set for a customer's text or call, and for a reply that may only be texted.
        #[sql_name = "via"]
        privacy -> Nullable<Text>,
        files -> Nullable<Text>,
        /// An `AutoReplyKind`. Null for anything that a person wrote.
        auto -> Nullable<Text>,
        /// Set for a reply from an API token whose replies are automatic.
        is_automated -> Bool,
        /// A `MessageUrgency`. Null for imported messages, and those from 1.2 or earlier.
        urgency -> Nullable<Text>,
        /// When someone removed the message's words and files.
        removed_at -> Nullable<Instant>,
        /// For a reply: the start of the wait that it ended, which resumes if the reply is removed.
        ended_wait_since -> Nullable<Instant>,
        /// For a website chat's first message: that day's hash of the customer's IP address, if a block may cover it.
        network -> Nullable<BigInt>,
        /// For a teammate's reply: the name of their account when they wrote it.
        author_name -> Nullable<Text>,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant, Nullable};
    follow_ups (conversation_id, user_id) {
        conversation_id -> Id,
        user_id -> Id,
        due_at -> Instant,
        notice_id -> Nullable<Id>,
    }
}

diesel::table! {
    use crate::sql::{Id, Instant};
    visitor_presence (conversation_id) {
        conversation_id -> Id,
        online_until -> Instant,
    }
}

diesel::table! {
    use crate::sql::{BigInt, Bool, Id, Instant, Integer, Nullable, Text};
    conversation_extras (conversation_id) {
        conversation_id -> Id,
        asked_at -> Nullable<Instant>,
        is_question_over -> Bool,
        rating -> Nullable<Text>,
        rating_words -> Nullable<Text>,
        rated_at -> Nullable<Instant>,
        rating_changes -> Integer,
        customer_id -> Nullable<Text>,
        customer_name -> Nullable<Text>,
        imported_at -> Nullable<Instant>,
        safety_seq -> Nullable<BigInt>,
        was_urgent -> Bool,
        /// Where the chat started: a `ChatSource`. Null for the website, so that those chats need no row here.
        source -> Nullable<Text>,
        job_details -> Nullable<Text>,
        job_recipient_id -> Nullable<Id>,
        outcome -> Nullable<Text>,
    }
}
