//! The values that 2.0 stored in roundabout ways, which its snapshot has few of.

use std::fs;

use deskbell_e2e::{Database, Deployment, Mode, Setup};
use deskbell_testkit::shared_servers;

use super::{releases_folder, unpack};

const ANA: &str = "00000000-0000-7000-8000-00000000000a";
const BEN: &str = "00000000-0000-7000-8000-00000000000b";

#[tokio::test(flavor = "multi_thread")]
async fn on_sqlite() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let snapshot = releases_folder().join("2.0.0/deskbell.sqlite");
    fs::copy(snapshot, deskbell.folder().join("deskbell.sqlite")).unwrap();

    assert_converted(&deskbell, |hex| format!("x'{hex}'"), |id| format!("x'{}'", id.replace('-', ""))).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn on_postgres() {
    let mut deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let database = shared_servers::database();
    database.execute_file(&unpack(&releases_folder().join("2.0.0"), "postgres.sql")).unwrap();
    deskbell.use_database(database.url());

    assert_converted(&deskbell, |hex| format!("'\\x{hex}'"), |id| format!("'{id}'")).await;
}

/// `bytes` and `uuid` write the database's literals.
async fn assert_converted(deskbell: &Deployment, bytes: fn(&str) -> String, uuid: fn(&str) -> String) {
    let database = deskbell.database();
    let nth = |table: &str, key: &str, n: usize| {
        format!("{key} = (SELECT {key} FROM {table} ORDER BY 1 LIMIT 1 OFFSET {n})")
    };

    // Token hash, first message's author, `via`, and body; then its channel and the chat's source.
    let chats = [
        ("11", "visitor", "NULL", "(Form) typed in the widget", "widget", "website"),
        ("ff", "visitor", "NULL", "(Form) New fence", "form", "form"),
        ("00", "visitor", "'text'", "It drips", "sms", "text"),
        ("00", "visitor", "'text'", "(Missed call) It drips", "call", "call"),
        ("00", "visitor", "'text'", "(Answered call)", "call", "call"),
        ("00", "agent", "NULL", "We are on our way", "widget", "staff"),
        ("22", "visitor", "'withheld_text'", "An imported text", "sms", "text"),
    ];
    database.execute("DELETE FROM conversation_extras").await;
    for (n, (hash, author, via, body, ..)) in chats.into_iter().enumerate() {
        let chat = nth("conversations", "id", n);
        database
            .execute(&format!(
                "UPDATE conversations SET token_hash = {} WHERE {chat}",
                bytes(&hash.repeat(32))
            ))
            .await;
        let first = format!("author = '{author}', via = {via}, body = '{body}'");
        database.execute(&format!("UPDATE messages SET {first} WHERE seq = 1 AND conversation_{chat}")).await;
    }

    // The latest passer, whether there were others, and the list; then the new list.
    let both = format!(r#"'["{ANA}", "{BEN}"]'"#);
    let passes = [
        (ANA, false, "NULL", format!(r#"["{ANA}"]"#)),
        (BEN, true, both.as_str(), format!(r#"["{ANA}","{BEN}"]"#)),
        (ANA, true, both.as_str(), format!(r#"[null,"{ANA}"]"#)),
        (BEN, true, "NULL", format!(r#"[null,"{BEN}"]"#)),
    ];
    for (n, (latest, several, list, _)) in passes.iter().enumerate() {
        let passed =
            format!("passed_by = {}, is_passed_by_several = {several}, passers = {list}", uuid(latest));
        database
            .execute(&format!(
                "UPDATE chat_handling SET {passed} WHERE {}",
                nth("chat_handling", "conversation_id", n)
            ))
            .await;
    }

    let notice = nth("deliveries", "id", 0);
    let facts = r#"{"business_name": "Acme", "preview": "Hi", "waiting_s": 0, "on_duty": "Mia", "urgent_preview": "Gas"}"#;
    database
        .execute(&format!(
            "UPDATE deliveries SET reason = 'type_off', new_reason = 'away', facts = '{facts}' WHERE {notice}"
        ))
        .await;
    let files = |kind| {
        let video = format!(r#"{{"id":"{ANA}","kind":"{kind}","actual_kind":"video"}}"#);
        format!(r#"[{video},{{"id":"{BEN}","kind":"document","name":"a, b.pdf"}}]"#)
    };
    database.execute(&format!("UPDATE messages SET files = '{}' WHERE seq = 2", files("document"))).await;
    let polled_until = text(&database, "received_at", "inbound_sms WHERE sid = 'complete-until'").await;

    deskbell.run(&["migrate"]).unwrap();

    for (n, (.., body, channel, source)) in chats.into_iter().enumerate() {
        let chat = nth("conversations", "id", n);
        assert_eq!(
            text(&database, "channel", &format!("messages WHERE seq = 1 AND conversation_{chat}")).await,
            channel,
            "{body}"
        );
        let stored = format!("conversation_extras WHERE conversation_{chat}");
        assert_eq!(text(&database, "coalesce(max(source), 'website')", &stored).await, source, "{body}");
    }
    for (n, (.., expected)) in passes.into_iter().enumerate() {
        let row = format!("chat_handling WHERE {}", nth("chat_handling", "conversation_id", n));
        assert_eq!(text(&database, "passers", &row).await.replace(' ', ""), expected);
    }

    let notice = format!("deliveries WHERE {notice}");
    assert_eq!(text(&database, "reason", &notice).await, "away");
    assert_eq!(text(&database, "facts -> 'skip_cause' ->> 'on_call'", &notice).await, "Mia");
    assert!(!text(&database, "facts", &notice).await.contains("Gas"));
    assert_eq!(database.count(&format!("messages WHERE seq = 2 AND files <> '{}'", files("video"))).await, 0);
    assert_eq!(text(&database, "complete_until", "inbound_polling").await, polled_until);
    assert_eq!(database.count("inbound_sms WHERE length(sid) < 20").await, 0);
}

async fn text(database: &Database, expression: &str, from: &str) -> String {
    let column = format!("'text', CAST({expression} AS text)");
    let row: serde_json::Value = database.rows(&column, &format!("FROM {from}")).await.remove(0);
    match &row["text"] {
        serde_json::Value::String(text) => text.clone(),
        other => other.to_string(),
    }
}
