//! Taking everything out, and bringing it back.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_admin_api::{ImportOptions, Imported, import};
use deskbell_domain::Clock as _;
use deskbell_domain::people::token::VisitorToken;
use deskbell_store::Visitor;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::access::add_recipient;
use crate::app::TestApp;
use crate::notifier;

const EVERYTHING: &str = "/api/v1/export/everything";
pub(crate) const WITH_SETTINGS: ImportOptions = ImportOptions { is_dry_run: false, with_settings: true };

pub(crate) async fn imported(app: &TestApp, text: &str, options: ImportOptions) -> Result<Imported, String> {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&file, text).unwrap();
    import(&app.store, &*app.clock, file.path(), options).await.map_err(|error| format!("{error:#}"))
}

async fn with_two_chats(app: &TestApp) {
    add_recipient(app).await;
    let visitor = Visitor {
        name: Some("=Zoë".to_owned()),
        phone: Some("(415) 555-2672".to_owned()),
        ..Visitor::default()
    };
    let zoe = app.chat_by(visitor, "-1 \"tap\",\ndrips", VisitorToken::generate(&mut rand::rng())).await;
    notifier::tell_of_chat(app, zoe.id).await;
    app.clock.advance(Duration::from_millis(1_500));
    let ben = app.agent("Ben").await;
    ben.post(&zoe.path("/messages"), json!({ "client_message_id": Uuid::new_v4(), "body": "Yes" }))
        .await
        .ok(201);
    ben.post(&zoe.path("/notes"), json!({ "client_note_id": Uuid::new_v4(), "body": "Pays late" }))
        .await
        .ok(201);
    app.act(&zoe, "/close").await;
    app.chat("Ada", "Still here").await;
}

async fn tables_have_one_line_for_each_and_no_formula(app: TestApp) {
    with_two_chats(&app).await;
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

async fn everything_comes_back_once_and_rings_nobody(new: TestApp) {
    let old = TestApp::on_sqlite().await;
    with_two_chats(&old).await;
    let admin = old.admin().await;
    let secret = admin.post("/api/v1/identity", json!({})).await.ok(200)["secret"].take();
    admin
        .put("/api/v1/after-chat", json!({ "version": 0, "ask_rating": true, "customer_transcripts": false }))
        .await
        .ok(200);
    let file = admin
        .get(EVERYTHING)
        .await
        .text
        .replace(r#""disabled_reason":null"#, r#""disabled_reason":"opted_out""#);
    assert!(file.contains("opted_out"));
    assert!(!file.contains(secret.as_str().unwrap()) && !file.contains("argon2") && !file.contains("/r/"));

    let whole_lines = file.trim_end().rsplit_once('\n').unwrap().0;
    for (broken, why) in [
        (whole_lines, "broken off"),
        (&whole_lines[..whole_lines.len() - 9], "broken off"),
        ("a,b\n", "no file of"),
    ] {
        assert!(imported(&new, broken, WITH_SETTINGS).await.unwrap_err().contains(why), "{broken}");
    }
    let planned = imported(&new, &file, ImportOptions { is_dry_run: true, ..WITH_SETTINGS }).await.unwrap();
    assert_eq!(new.store.count_users().await.unwrap(), 1);
    let done =
        imported(&new, &format!("\u{feff}{}\r\n", file.replace('\n', "\r\n")), WITH_SETTINGS).await.unwrap();
    assert_eq!((done, done.chats, done.users, done.recipients), (planned, 2, 1, 1));
    let again = imported(&new, &file, WITH_SETTINGS).await.unwrap();
    assert_eq!(again, Imported { passed_over: 2, oldest: done.oldest, ..Imported::default() });

    let admin = new.admin().await;
    let kept = |file: &str| {
        let lines = file.lines().map(|line| serde_json::from_str::<Value>(line).unwrap());
        Vec::from_iter(
            lines.filter(|line| ["chat", "settings", "recipient"].iter().any(|kind| line["type"] == *kind)),
        )
    };
    assert_eq!(kept(&admin.get(EVERYTHING).await.text), kept(&file));
    assert_eq!(admin.get("/api/v1/numbers").await.ok(200)["chats"], 0);
    let told =
        new.store.tell_of_unreachable(new.clock.now(), &|_, _, _| panic!("an old STOP is no news")).await;
    assert_eq!(told.unwrap(), 0);
    let later = done.oldest.unwrap().plus(Duration::from_secs(3_600));
    assert_eq!(
        new.store
            .look_at_waits(later, later, 9, &|_| panic!("somebody would be reminded"))
            .await
            .unwrap()
            .len(),
        0
    );
}

async fn an_export_goes_on_from_page_to_page(app: TestApp) {
    let message = json!({ "at": "2026-05-01T10:00:00Z", "author": "visitor", "text": "Hel\u{0}lo" });
    let chat = |messages| json!({ "type": "chat", "id": Uuid::new_v4(), "status": "closed", "messages": vec![&message; messages] });
    let lines = [
        json!({ "type": "deskbell", "format": 1 }),
        chat(2_001),
        chat(2_001),
        chat(1),
        json!({ "type": "end", "lines": 5 }),
    ];
    imported(&app, &lines.map(|line| line.to_string()).join("\n"), WITH_SETTINGS).await.unwrap();
    let admin = app.admin().await;
    assert_eq!(admin.get("/api/v1/export/messages").await.text.matches("\"Hello\"").count(), 4_003);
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
    tables_have_one_line_for_each_and_no_formula,
    everything_comes_back_once_and_rings_nobody,
    an_export_goes_on_from_page_to_page,
}
