//! The data that an export leaves out. A test fails for a table that is neither exported nor listed here.

/// Pairs of a description printed by `deskbell import` and the tables it covers.
pub const EXCLUDED: [(&str, &str); 8] = [
    (
        "Webhooks, API tokens, the contact form URL, the heartbeat URL, and the identity verification secret. Recreate them in the admin panel.",
        "hooks api_tokens",
    ),
    (
        "Passwords, passkeys, two-factor authentication, logins, and invitations.",
        "sessions setup_codes invitations totp recovery_codes passkeys passkey_challenges password_resets",
    ),
    ("Push notifications. Turn them on again on each device.", "push_keys push_devices"),
    ("Links in texts and emails that were already sent.", "links link_chats opened_chats visitor_keys"),
    ("Photos, PDFs, and voice messages.", "files"),
    (
        "The delivery, webhook, and audit logs, and failed events.",
        "deliveries attempts receipt_chats outgoing audit dead_letters",
    ),
    (
        "Texts and notifications that were still being processed.",
        "outbox inbox inbound_sms inbound_polling customer_texts sms_answers sms_threads reply_topics offers chat_handling",
    ),
    (
        "Usage counters, status information, and the search index, which Deskbell rebuilds.",
        "sender_budgets daily_secrets emergencies duties heartbeats installations visitor_presence \
         search_documents search_queue reached_limits form_submissions configured_values twilio_report",
    ),
];

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    const EXPORTED: &str = "users recipients absences settings silenced blocked_numbers conversations conversation_extras \
        messages notes chat_calls follow_ups customer_reach chat_numbers";

    #[test]
    fn every_table_is_exported_or_excluded() {
        let migrations =
            fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../crates/store/migrations/postgres"))
                .unwrap();
        let sql: String = migrations
            .map(|folder| fs::read_to_string(folder.unwrap().path().join("up.sql")).unwrap())
            .collect();
        let statements = sql.lines().filter(|line| line.starts_with("CREATE") && !line.contains("TRIGGER"));
        let mut tables: Vec<_> =
            statements.filter_map(|line| line.split_once(" TABLE ")?.1.split(' ').next()).collect();
        tables.retain(|table| !sql.contains(&format!("DROP TABLE {table};")));
        let lists = EXCLUDED.iter().map(|(_, tables)| *tables).chain([EXPORTED]);
        let mut listed: Vec<_> = lists.flat_map(str::split_whitespace).collect();
        tables.sort_unstable();
        listed.sort_unstable();
        assert_eq!(tables, listed);
    }
}
