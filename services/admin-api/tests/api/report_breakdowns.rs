//! A report's trends and breakdowns match a calculation from the export, and each filter lists the chats counted.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_domain::{ClientMessageId, Clock as _, MessageId, RecipientId, Timestamp};
use deskbell_store::Visitor;
use deskbell_store::model::conversation::NewReply;
use serde_json::{Value, json};

use crate::client::Client;
use crate::harness::{Chat, TestApp};

const MINUTE: Duration = Duration::from_secs(60);
/// Two days after daylight saving time ends in New York.
const NOW: &str = "2026-11-03T20:00:00Z";

async fn seed(app: &TestApp) {
    let admin = app.admin().await;
    let mut settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    settings["time_zone"] = "America/New_York".into();
    admin.put("/api/v1/notifications/settings", settings).await.ok(200);
    let sam = app.agent("Sam").await.get("/api/v1/me").await.ok(200);
    let mut recipients = Vec::new();
    for (name, phone, user) in [("Sam", "+14155552671", &sam["id"]), ("Olga", "+14155552672", &Value::Null)] {
        let request = json!({ "name": name, "phone": phone, "role": "owner", "user_id": user });
        let added = admin.post("/api/v1/notifications/recipients", request).await.ok(201);
        recipients.push(added["id"].as_str().unwrap().parse().unwrap());
    }
    // One chat starts at 23:30 on the 25-hour day, and another at 00:30 after it.
    let first: Timestamp = "2026-10-30T00:30:00Z".parse().unwrap();
    for (number, hours) in (0..28).map(|number| number * 4).chain([77]).enumerate() {
        app.clock.set(first.plus(MINUTE * 60 * hours));
        let chat = start_chat(app, number).await;
        app.clock.advance(Duration::from_millis(number.pow(2) as u64 * 3_001));
        match number % 4 {
            0 => app.reply(&chat, "Yes").await,
            1 => reply_by_text(app, &chat, recipients[number / 4 % 2]).await,
            2 => {
                let reply = json!({ "client_message_id": uuid::Uuid::new_v4(), "body": "Yes" });
                app.agent("Sam").await.post(&chat.path("/messages"), reply).await.ok(201);
                app.reply(&chat, "I'll take over").await;
            }
            _ => {}
        }
        if number % 5 == 0 {
            // Writing after the chat is closed ends the emergency.
            app.post_action(&chat, "/close").await;
            app.send_as_visitor(&chat, "One more question").await;
        }
    }
    let now: Timestamp = NOW.parse().unwrap();
    for minutes in [34, 19, 14] {
        app.clock.set(now.minus(MINUTE * minutes));
        app.chat("Ada", "Anyone there?").await;
    }
    app.post_action(&app.chat("Ben", "Wrong number").await, "/close").await;
    app.clock.set(now);
}

async fn start_chat(app: &TestApp, number: usize) -> Chat {
    match number {
        _ if number.is_multiple_of(5) => app.urgent_chat("Burst pipe").await,
        _ if number % 7 == 1 => app.chat_by_call("(Missed call) Call me").await,
        _ if number % 7 == 2 => app.chat_by_text("Hello").await,
        _ => {
            let visitor = Visitor {
                page_url: Some(format!("https://example.com/{}", number % 9)),
                ..Visitor::default()
            };
            app.chat_by(
                visitor,
                "(Missed call) typed on the website",
                VisitorToken::generate(&mut rand::rng()),
            )
            .await
        }
    }
}

async fn reply_by_text(app: &TestApp, chat: &Chat, recipient: RecipientId) {
    let reply = NewReply {
        conversation_id: chat.id,
        id: MessageId::mint(&*app.clock),
        client_message_id: ClientMessageId::mint(&*app.clock),
        author_id: None,
        recipient_id: Some(recipient),
        body: "Yes".to_owned(),
        files: Attachments::default(),
        now: app.clock.now(),
        last_seen_seq: None,
        source: ReplySource::Person,
    };
    app.store.create_reply(&reply).await.unwrap();
}

struct Export<'a> {
    admin: Client<'a>,
    rows: Vec<Value>,
}

impl Export<'_> {
    /// Checks the chats that started within `range` and match, which `filter` must list.
    async fn check(&self, stats: &Value, range: &Value, filter: &str, matches: impl Fn(&Value) -> bool) {
        let [from, to] = ["from", "to"].map(|end| range[end].as_str().unwrap());
        let in_range = |row: &&Value| (from..=to).contains(&&row["started_local"].as_str().unwrap()[..10]);
        let rows: Vec<&Value> = self.rows.iter().filter(in_range).filter(|row| matches(row)).collect();
        let slow: Vec<&Value> = rows.iter().copied().filter(|row| is_slow(row)).collect();
        let mut waits: Vec<f64> = rows.iter().filter_map(|row| row["answered_after_s"].as_f64()).collect();
        waits.sort_by(f64::total_cmp);
        let expected = json!({
            "chats": rows.len(),
            "replied": waits.len(),
            "slow": slow.len(),
            "median_s": median(&waits),
            "p90_s": nine_in_ten(&waits),
        });
        let query = format!("from={from}&to={to}&{filter}");
        assert_eq!(stats, &expected, "{query}");
        for (query, rows) in [(format!("{query}&slow=true"), slow), (query, rows)] {
            let ids = rows.iter().map(|row| row["chat_id"].to_string()).collect();
            assert_eq!(self.list(&query).await, ids, "{query}");
        }
    }

    async fn list(&self, query: &str) -> BTreeSet<String> {
        let page = self.admin.get(&format!("/api/v1/conversations?{query}")).await.ok(200);
        page["conversations"].as_array().unwrap().iter().map(|chat| chat["id"].to_string()).collect()
    }
}

fn is_slow(row: &Value) -> bool {
    let started: Timestamp = row["started_at"].as_str().unwrap().parse().unwrap();
    row["answered_after_s"].as_u64().unwrap_or(NOW.parse::<Timestamp>().unwrap().since(started).as_secs())
        > 900
}

fn median(sorted: &[f64]) -> Option<u64> {
    let below = sorted[sorted.len().checked_sub(1)? / 2];
    Some(below.midpoint(sorted[sorted.len() / 2]).round() as u64)
}

fn nine_in_ten(sorted: &[f64]) -> Option<u64> {
    let replies_within = |limit: f64| sorted.iter().filter(|wait| **wait <= limit).count();
    sorted.iter().find(|wait| replies_within(**wait) * 10 >= sorted.len() * 9).map(|wait| *wait as u64)
}

async fn breakdowns_match_the_export_across_a_dst_change(app: TestApp) {
    seed(&app).await;
    let admin = app.admin().await;
    let rows = admin.get("/api/v1/export/chats?format=json").await.ok(200).as_array().unwrap().clone();
    let export = Export { admin, rows };
    for (query, points, previous_from) in [
        ("days=3", 3, "2026-10-29"),
        ("from=2026-10-29&to=2026-11-03&interval=week", 2, "2026-10-23"),
        ("month=2026-11", 3, "2026-10-01"),
    ] {
        let report = export.admin.get(&format!("/api/v1/reports?{query}")).await.ok(200);
        let all = |list: &str| report[list].as_array().unwrap();
        assert_eq!((all("series").len(), &report["previous"]["from"]), (points, &json!(previous_from)));
        export.check(&report["totals"], &report, "", |_| true).await;
        for period in all("series").iter().chain([&report["previous"]]) {
            export.check(&period["stats"], period, "", |_| true).await;
        }
        for (name, wanted) in [("urgent", true), ("not_urgent", false)] {
            export
                .check(&report[name], &report, &format!("was_urgent={wanted}"), |row| {
                    row["was_urgent"] == wanted
                })
                .await;
        }
        for source in all("sources") {
            let filter = format!("source={}", source["source"].as_str().unwrap());
            let is_seeded = source["source"] != "form" && source["source"] != "staff";
            assert_eq!(source["stats"]["chats"] != 0, is_seeded, "{filter}");
            export.check(&source["stats"], &report, &filter, |row| row["source"] == source["source"]).await;
        }
        assert_eq!(all("teammates").len(), 3, "Sam's account and phone are one teammate");
        for teammate in all("teammates") {
            let filter = format!("replied_by={}", teammate["id"].as_str().unwrap());
            let replied = |row: &Value| row["answered_by"] == teammate["name"];
            export.check(&teammate["stats"], &report, &filter, replied).await;
            let filter = format!("{filter}&was_urgent=true");
            export
                .check(&teammate["urgent"], &report, &filter, |row| replied(row) && row["was_urgent"] == true)
                .await;
        }
    }
}

async fn report_counts_waiting_chats_past_emergencies_and_other_pages(app: TestApp) {
    seed(&app).await;
    let export = Export { admin: app.admin().await, rows: Vec::new() };
    let report = export.admin.get("/api/v1/reports?days=7").await.ok(200);
    assert_eq!(report["urgent"]["chats"], 6);
    let last_cell =
        report["cells"].as_array().unwrap().iter().find(|cell| cell["weekday"] == 2 && cell["hour"] == 12);
    assert_eq!(
        last_cell.unwrap(),
        &json!({ "weekday": 2, "hour": 12, "chats": 4, "over_15_min": 0, "slow": 2 })
    );
    let dates = "from=2026-10-28&to=2026-11-03";
    let waiting = export.list(&format!("{dates}&waited=never,still&needs_answer=true")).await;
    assert_eq!((&report["waiting"], waiting.len()), (&json!(10), 10));
    let on_top_pages: u64 =
        report["pages"].as_array().unwrap().iter().map(|page| page["chats"].as_u64().unwrap()).sum();
    let other = export.list(&format!("{dates}&other_pages=true")).await.len() as u64;
    assert_eq!((&report["other_pages"], &report["chats"]), (&json!(other), &json!(on_top_pages + other)));
}

on_each_database! {
    breakdowns_match_the_export_across_a_dst_change,
    report_counts_waiting_chats_past_emergencies_and_other_pages,
}
