//! Data export and import.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_admin_api::{ImportOptions, ImportSummary, import};
use deskbell_domain::Clock as _;
use deskbell_domain::phone::Country;
use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_store::Visitor;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::access::add_recipient;
use crate::fake_notifier;
use crate::fake_notifier::planner_options;
use crate::harness::TestApp;

const FULL_EXPORT_PATH: &str = "/api/v1/export/everything";
pub(crate) const WITH_SETTINGS: ImportOptions = ImportOptions { is_dry_run: false, with_settings: true };

pub(crate) async fn run_import(
    app: &TestApp,
    text: &str,
    options: ImportOptions,
) -> Result<ImportSummary, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    import(&app.store, &*app.clock, file.path(), options).await.map_err(|error| format!("{error:#}"))
}

async fn seed_two_chats(app: &TestApp) {
    add_recipient(app).await;
    let visitor = Visitor {
        name: Some("=Zoë".to_owned()),
        phone: Some("(415) 555-2672".to_owned()),
        ..Visitor::default()
    };
    let zoe = app.chat_by(visitor, "-1 \"tap\",\ndrips", VisitorToken::generate(&mut rand::rng())).await;
    fake_notifier::notify_new_chat(app, zoe.id).await;
    app.clock.advance(Duration::from_millis(1_500));
    let ben = app.agent("Ben").await;
    ben.post(&zoe.path("/messages"), json!({ "client_message_id": Uuid::new_v4(), "body": "Yes" }))
        .await
        .ok(201);
    ben.post(&zoe.path("/notes"), json!({ "client_note_id": Uuid::new_v4(), "body": "Pays late" }))
        .await
        .ok(201);
    app.post_action(&zoe, "/close").await;
    app.chat("Ada", "Still here").await;
}

async fn csv_has_one_row_per_record_and_escapes_formulas(app: TestApp) {
    seed_two_chats(&app).await;
    let admin = app.admin().await;
    let csv = admin.get("/api/v1/export/chats").await;
    assert_eq!(csv.header("content-disposition"), "attachment; filename=\"deskbell-chats-2026-05-28.csv\"");
    let (head, rows) = csv.text.trim_start_matches('\u{feff}').split_once("\r\n").unwrap();
    assert!(rows.contains(",\"'=Zoë\",\"+1 415 555 2672\",,\"'-1 \"\"tap\"\",\ndrips\",\"closed\",false,2,\"Ben\",\"answered\",,,2,1,"), "{rows}");
    assert!(
        rows.ends_with(",end\r\n") && rows.matches("\r\n").count() == 2 && !rows.contains("Pays late"),
        "{rows}"
    );
    let json = admin.get("/api/v1/export/chats?format=json").await.ok(200);
    let fields: BTreeSet<&str> =
        json[0].as_object().unwrap().keys().map(String::as_str).chain(["end_of_file"]).collect();
    assert_eq!(
        (head.split(',').collect::<BTreeSet<_>>(), &json[0]["customer_phone"]),
        (fields, &json!("+14155552672"))
    );
    let messages = admin.get("/api/v1/export/messages?separator=semicolon").await.text;
    assert!(
        messages.contains(";\"company\";\"Ben\";\"Yes\";") && messages.matches("\r\n").count() == 4,
        "{messages}"
    );
    assert!(admin.get("/api/v1/audit").await.text.contains("messages.csv"));
}

async fn import_is_complete_idempotent_and_sends_no_notices(new: TestApp) {
    let old = TestApp::on_sqlite().await;
    seed_two_chats(&old).await;
    let admin = old.admin().await;
    let secret = admin.post("/api/v1/identity", json!({})).await.ok(200)["secret"].take();
    admin
        .put("/api/v1/after-chat", json!({ "version": 0, "ask_rating": true, "customer_transcripts": false }))
        .await
        .ok(200);
    let file = admin
        .get(FULL_EXPORT_PATH)
        .await
        .text
        .replace(r#""disabled_reason":null"#, r#""disabled_reason":"opted_out""#);
    assert!(file.contains("opted_out"));
    assert!(!file.contains(secret.as_str().unwrap()) && !file.contains("argon2") && !file.contains("/r/"));

    let whole_lines = file.trim_end().rsplit_once('\n').unwrap().0;
    for (broken, expected_error) in [
        (whole_lines, "the file is incomplete"),
        (&whole_lines[..whole_lines.len() - 9], "the file is incomplete"),
        (r#" [{"type":"deskbell"}]"#, "is a JSON array"),
        ("{\r\n}", "is indented JSON"),
        ("a,b\n", "isn't a full Deskbell export"),
        (r#"{"type":"deskbell","format":"1"}"#, "must be the number 1"),
        (r#"{"type":"deskbell","format":1,"exported_at":5}"#, "line 1: invalid type"),
    ] {
        assert!(
            run_import(&new, broken, WITH_SETTINGS).await.unwrap_err().contains(expected_error),
            "{broken}"
        );
    }
    let dry_run = run_import(&new, &file, ImportOptions { is_dry_run: true, ..WITH_SETTINGS }).await.unwrap();
    assert_eq!(new.store.count_users().await.unwrap(), 1);
    let done = run_import(&new, &format!("\u{feff}{}\r\n", file.replace('\n', "\r\n")), WITH_SETTINGS)
        .await
        .unwrap();
    assert_eq!((done, done.chats, done.users, done.recipients), (dry_run, 2, 1, 1));
    let again = run_import(&new, &file, WITH_SETTINGS).await.unwrap();
    assert_eq!(again, ImportSummary { skipped: 2, oldest: done.oldest, ..ImportSummary::default() });

    let admin = new.admin().await;
    let preserved_lines = |file: &str| {
        let lines = file.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        Vec::from_iter(
            lines.filter(|line| ["chat", "settings", "recipient"].iter().any(|kind| line["type"] == *kind)),
        )
    };
    assert_eq!(preserved_lines(&admin.get(FULL_EXPORT_PATH).await.text), preserved_lines(&file));
    assert_eq!(admin.get("/api/v1/reports").await.ok(200)["chats"], 0);
    let notified = new.store.plan_unreachable_notices(planner_options(&new)).await.unwrap();
    assert_eq!(notified, 0, "an imported opt-out must not trigger a notice");
    let later = done.oldest.unwrap().plus(Duration::from_secs(3_600));
    let checked = new.store.check_waits(later, later, 9, Country::US, &*new.clock).await.unwrap();
    assert_eq!(checked.chats, 0, "an imported chat must not trigger a reminder");
}

async fn export_spans_multiple_pages(app: TestApp) {
    let message = json!({ "at": "2026-05-01T10:00:00Z", "author": "visitor", "text": "Hel\u{0}lo" });
    let chat = |messages| json!({ "type": "chat", "id": Uuid::new_v4(), "status": "closed", "messages": vec![&message; messages] });
    let lines = [
        json!({ "type": "deskbell", "format": 1 }),
        chat(2_001),
        chat(2_001),
        chat(1),
        json!({ "type": "end", "lines": 5 }),
    ];
    run_import(&app, &lines.map(|line| line.to_string()).join("\n"), WITH_SETTINGS).await.unwrap();
    let admin = app.admin().await;
    assert_eq!(admin.get("/api/v1/export/messages").await.text.matches("\"Hello\"").count(), 4_003);
    let full_chats = exported_lines(&app, &json!("chat")).await;
    assert_eq!(
        full_chats.iter().map(|chat| chat["messages"].as_array().unwrap().len()).sum::<usize>(),
        4_003
    );
    let chats = admin.get("/api/v1/export/chats?format=json").await.ok(200);
    assert_eq!(
        chats
            .as_array()
            .unwrap()
            .iter()
            .filter(|chat| chat["transcript"].as_str().unwrap().ends_with("[…]"))
            .count(),
        2
    );
}

on_each_database! {
    csv_has_one_row_per_record_and_escapes_formulas,
    import_is_complete_idempotent_and_sends_no_notices,
    export_spans_multiple_pages,
    imported_messages_are_put_in_order,
    opt_outs_consent_and_schedules_survive_a_round_trip,
    old_export_does_not_undo_later_opt_out,
}

pub(crate) fn build_export_file(lines: &[Value]) -> String {
    let ends =
        [json!({ "type": "deskbell", "format": 1 }), json!({ "type": "end", "lines": lines.len() + 2 })];
    [&ends[..1], lines, &ends[1..]].concat().iter().map(|line| line.to_string() + "\n").collect()
}

async fn imported_messages_are_put_in_order(app: TestApp) {
    let chat = |messages: [(u8, &str); 3]| {
        let messages = messages.map(|(minute, text)| {
            json!({ "at": format!("2026-05-01T10:0{minute}:00Z"), "author": "visitor", "text": text })
        });
        json!({ "type": "chat", "id": Uuid::new_v4(), "status": "closed", "messages": messages })
    };
    let lines = [
        json!({ "type": "deskbell", "format": 1 }),
        chat([(2, "c"), (1, "b"), (1, "a")]),
        chat([(1, "a"), (3, "c"), (2, "b")]),
        json!({ "type": "end", "lines": 4 }),
    ];
    run_import(&app, &lines.map(|line| line.to_string()).join("\n"), WITH_SETTINGS).await.unwrap();

    let chats = exported_lines(&app, &json!("chat")).await;
    let messages = chats.iter().flat_map(|chat| chat["messages"].as_array().unwrap());
    assert_eq!(messages.map(|message| message["text"].as_str().unwrap()).collect::<String>(), "abcabc");
}

async fn exported_lines(app: &TestApp, kind: &Value) -> Vec<Value> {
    let file = app.admin().await.get(FULL_EXPORT_PATH).await.text;
    let lines = file.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
    lines.filter(|line| line["type"] == *kind).collect()
}

async fn opt_outs_consent_and_schedules_survive_a_round_trip(app: TestApp) {
    add_recipient(&app).await;
    let mut recipient = exported_lines(&app, &json!("recipient")).await.remove(0);
    recipient["disabled_reason"] = json!("opted_out");
    let at = app.clock.now();
    let later = app.clock.now().plus(Duration::from_hours(48));
    let user = Uuid::new_v4();
    let phone = "+14155550101";
    let owner = recipient["id"].clone();
    let lines = [
        json!({ "type": "user", "id": user, "name": "Sam", "email": "sam@example.com", "role": "agent" }),
        recipient,
        json!({ "type": "time_off", "id": Uuid::new_v4(), "recipient_id": owner, "from": at, "until": later, "created_by": user }),
        json!({ "type": "opt_out", "address": phone, "reason": "stopped", "at": at }),
        json!({ "type": "opt_out", "address": "ada@example.com", "reason": "not_theirs", "at": at }),
        json!({ "type": "opt_out", "address": "+14155550102", "reason": "opted_in", "at": at }),
        json!({ "type": "blocked_number", "phone": "+14155550103", "at": at }),
        json!({
            "type": "chat", "id": Uuid::new_v4(), "status": "open", "group_id": Uuid::new_v4(),
            "messages": [{ "at": at, "author": "visitor", "channel": "form", "text": "Hello" }],
            "outcome": "booked", "job_details": "418 Elm St\nGate 4411", "job_recipient_id": owner,
            "notes": [{ "at": at, "user_id": owner, "by_link": true, "text": "Needs a valve" }],
            "follow_ups": [{ "user_id": user, "due_at": later }],
            "chat_numbers": [{ "recipient_id": owner, "number": "+15005550007", "used_at": at }],
            "contact": {
                "phone": phone, "email": null, "texted_at": at, "confirmed_at": at, "corrections": 1, "phone_since_seq": 1,
                "consent_phone": phone, "consent_sentence": "carriers-1", "consent_at": at,
            },
        }),
    ];
    for _ in 0..2 {
        assert_eq!(run_import(&app, &build_export_file(&lines), WITH_SETTINGS).await.unwrap().opt_outs, 3);
    }
    for line in &lines {
        let found = exported_lines(&app, &line["type"]).await;
        let is_same =
            |other: &&Value| line.as_object().unwrap().iter().all(|(key, value)| other[key] == *value);
        assert_eq!(found.iter().filter(is_same).count(), 1, "{line} in {found:?}");
    }
}

async fn old_export_does_not_undo_later_opt_out(app: TestApp) {
    for (reason, month) in [("opted_in", 1), ("stopped", 5), ("opted_in", 3)] {
        let line = json!({ "type": "opt_out", "address": "+14155550101", "reason": reason, "at": format!("2026-0{month}-01T00:00:00Z") });
        run_import(
            &app,
            &build_export_file(&[line]),
            ImportOptions { with_settings: false, ..WITH_SETTINGS },
        )
        .await
        .unwrap();
    }
    assert_eq!(exported_lines(&app, &json!("opt_out")).await[0]["reason"], "stopped");
}
