//! Every report figure matches an independent count, and its filter lists exactly the chats counted.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::delivery::ProviderStatus;
use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_domain::{Clock as _, Timestamp};
use deskbell_store::Visitor;
use jiff::tz::TimeZone;
use serde_json::{Value, json};

use crate::access::add_recipient;
use crate::client::Client;
use crate::fake_notifier;
use crate::harness::{Chat, TestApp};

const STEPS: [&str; 5] = ["written", "sent", "delivered", "opened", "answered"];
/// Wait times in seconds, on both sides of each bucket boundary.
const WAITS: [(u64, &str); 9] = [
    (60, "minute"),
    (61, "five_minutes"),
    (300, "five_minutes"),
    (301, "quarter_hour"),
    (900, "quarter_hour"),
    (3_600, "hour"),
    (3_601, "day"),
    (86_400, "day"),
    (86_401, "longer"),
];
const PAGES: [(&str, &str); 3] = [("/a?x=1#y", "/a"), ("/a#y?x", "/a"), ("/b", "/b")];

/// A seeded chat and the values the report should show for it.
struct SeededChat {
    chat: Chat,
    at: Timestamp,
    waited: &'static str,
    step: usize,
    page: String,
    rating: Option<Rating>,
}

async fn seed_chat(app: &TestApp, number: usize, at: Timestamp) -> SeededChat {
    app.clock.set(at);
    let (address, page) = PAGES[number % 3];
    let step = (number % 7).min(4);
    let visitor = Visitor { page_url: Some(format!("https://example.com{address}")), ..Visitor::default() };
    let chat = app.chat_by(visitor, "Hello", VisitorToken::generate(&mut rand::rng())).await;
    let mut seeded = SeededChat {
        chat,
        at,
        waited: "never",
        step,
        page: format!("https://example.com{page}"),
        rating: None,
    };
    match step {
        1 | 2 => {
            let text = fake_notifier::notify_new_chat(app, seeded.chat.id).await.remove(0);
            fake_notifier::mark_accepted(app, &text).await;
            fake_notifier::report_status(
                app,
                &text,
                [ProviderStatus::Sent, ProviderStatus::Delivered][step - 1],
                None,
            )
            .await;
        }
        3 => assert!(app.store.mark_seen(seeded.chat.id, Author::Agent, 1).await.unwrap()),
        4 => {
            let (seconds, waited) = WAITS[(number / 7 * 3 + number % 7 - 4) % WAITS.len()];
            app.clock.advance(Duration::from_secs(seconds));
            app.reply(&seeded.chat, "Yes").await;
            app.post_action(&seeded.chat, "/close").await;
            let rating = Rating::ALL[number % 2];
            app.store.rate_conversation(seeded.chat.id, rating, None, at).await.unwrap();
            seeded.waited = waited;
            seeded.rating = Some(rating);
        }
        _ => {}
    }
    seeded
}

struct ReportChecker<'a> {
    admin: Client<'a>,
    period: String,
    seeded: &'a [SeededChat],
}

impl ReportChecker<'_> {
    async fn check(&self, number: &Value, query: &str, predicate: impl Fn(&SeededChat) -> bool) {
        let expected: BTreeSet<String> = self
            .seeded
            .iter()
            .filter(|entry| predicate(entry))
            .map(|entry| entry.chat.id.to_string())
            .collect();
        let listed = self.admin.get(&format!("/api/v1/conversations?{}&{query}", self.period)).await.ok(200);
        let listed = listed["conversations"]
            .as_array()
            .unwrap()
            .iter()
            .map(|chat| chat["id"].as_str().unwrap().to_owned());
        assert_eq!((number, listed.collect()), (&json!(expected.len()), expected), "{query}");
    }
}

async fn verify_report(app: &TestApp, zone: &str, seeded: &[SeededChat]) {
    let admin = app.admin().await;
    let mut settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    settings["time_zone"] = zone.into();
    admin.put("/api/v1/notifications/settings", settings).await.ok(200);
    let report = admin.get("/api/v1/reports?days=30").await.ok(200);
    let all = |list: &str| report[list].as_array().unwrap();
    let period = format!("from={}&to={}", report["from"].as_str().unwrap(), report["to"].as_str().unwrap());
    let checker = ReportChecker { admin, period, seeded };
    checker.check(&report["chats"], "", |_| true).await;
    for bar in all("waited") {
        let waited = bar["waited"].as_str().unwrap();
        assert_ne!(bar["chats"], 0, "no seeded chat in bucket {waited}");
        checker.check(&bar["chats"], &format!("waited={waited}"), |entry| entry.waited == waited).await;
    }
    for (index, bar) in all("steps").iter().enumerate() {
        checker
            .check(&bar["reached"], &format!("reached={}", STEPS[index]), |entry| entry.step >= index)
            .await;
        checker
            .check(&bar["stopped"], &format!("stopped_at={}", STEPS[index]), |entry| entry.step == index)
            .await;
    }
    for cell in all("cells") {
        let is_in_cell = |entry: &SeededChat| {
            let local = jiff::Timestamp::from_microsecond(entry.at.as_micros())
                .unwrap()
                .to_zoned_datetime(TimeZone::get(zone).unwrap());
            cell["weekday"] == local.weekday().to_monday_one_offset() && cell["hour"] == local.hour() / 3 * 3
        };
        let query = format!("weekday={}&hour={}", cell["weekday"], cell["hour"]);
        let slow = ["hour", "day", "longer", "never"];
        checker.check(&cell["chats"], &query, is_in_cell).await;
        checker
            .check(&cell["over_15_min"], &format!("{query}&waited={}", slow.join(",")), |entry| {
                is_in_cell(entry) && slow.contains(&entry.waited)
            })
            .await;
    }
    assert_eq!(
        all("cells").iter().map(|cell| cell["chats"].as_u64().unwrap()).sum::<u64>(),
        seeded.len() as u64
    );
    assert_eq!(all("pages").len(), 2);
    for bar in all("pages") {
        checker
            .check(&bar["chats"], &format!("page={}", bar["page"].as_str().unwrap()), |entry| {
                bar["page"] == *entry.page
            })
            .await;
    }
    for rating in Rating::ALL {
        checker
            .check(&report["ratings"][rating.as_str()], &format!("rating={rating}"), |entry| {
                entry.rating == Some(rating)
            })
            .await;
    }
    verify_usage_and_export(&checker, &report).await;
}

async fn verify_usage_and_export(checker: &ReportChecker<'_>, report: &Value) {
    let spend = checker.admin.get("/api/v1/notifications/spend").await.ok(200);
    let spent: u64 =
        spend["days"].as_array().unwrap().iter().map(|day| day["segments"].as_u64().unwrap()).sum();
    assert_eq!(
        (&report["texts"]["segments"], &report["texts"]["messages"], spent),
        (&json!(6), &json!(6), 6)
    );
    let lines =
        checker.admin.get(&format!("/api/v1/export/chats?format=json&{}", checker.period)).await.ok(200);
    let quick = lines
        .as_array()
        .unwrap()
        .iter()
        .filter(|line| line["answered_after_s"].as_u64().is_some_and(|after| after <= 300));
    assert_eq!((lines.as_array().unwrap().len(), quick.count()), (checker.seeded.len(), 3));
}

async fn figures_match_independent_count_and_filtered_chats(app: TestApp) {
    add_recipient(&app).await;
    app.admin()
        .await
        .put("/api/v1/after-chat", json!({ "version": 0, "ask_rating": true, "customer_transcripts": false }))
        .await
        .ok(200);
    app.chat("Before", "the period").await;
    // Every 37 minutes through the night that daylight saving time ends in Europe.
    let evening = "2026-10-24T20:00:00Z".parse::<Timestamp>().unwrap();
    let mut seeded = Vec::new();
    for number in 0..21 {
        seeded
            .push(seed_chat(&app, number, evening.plus(Duration::from_secs(37 * 60 * number as u64))).await);
    }
    let now = "2026-10-28T12:00:00Z".parse::<Timestamp>().unwrap();
    seeded.push(SeededChat {
        waited: "still",
        ..seed_chat(&app, 0, now.minus(Duration::from_secs(3_599))).await
    });
    app.clock.set(now);
    app.post_action(&app.chat("Spam", "Buy").await, "/block").await;
    app.admin().await.delete(&app.chat("Erased", "Hello").await.path("")).await;
    app.post_action(&seeded[4].chat, "/reopen").await;
    app.send_as_visitor(&seeded[4].chat, "And another thing").await;
    app.reply(&seeded[4].chat, "Days later").await;
    for zone in ["Europe/Berlin", "Asia/Kathmandu"] {
        verify_report(&app, zone, &seeded).await;
    }
    assert_eq!(app.clock.now(), now);
}

async fn incomplete_or_invalid_filter_is_rejected(app: TestApp) {
    let admin = app.admin().await;
    let days = "from=2026-01-01&to=2026-01-02";
    for query in [
        "waited=never",
        "from=2026-01-01",
        "from=2026-01-02&to=2026-01-01",
        &format!("{days}&hour=3"),
        &format!("{days}&waited=long"),
        "slow=true",
        &format!("{days}&page=x&other_pages=true"),
    ] {
        admin.get(&format!("/api/v1/conversations?{query}")).await.assert_problem(400, "invalid_query");
    }
    for query in [
        "month=2026-13",
        "month=2099-01",
        "month=2026-01&days=7",
        "to=2026-01-01",
        "from=2025-01-01&to=2026-01-02",
    ] {
        admin.get(&format!("/api/v1/reports?{query}")).await.assert_problem(400, "invalid_query");
    }
}

async fn chat_that_needed_no_reply_is_not_a_slow_wait(app: TestApp) {
    app.post_action(&app.chat("Ada", "Never mind").await, "/end-wait?seen=1").await;
    let ignored = app.chat("Ben", "Hello?").await;
    app.post_action(&ignored, "/close").await;
    app.clock.advance(Duration::from_hours(2));

    let admin = app.admin().await;
    let report = admin.get("/api/v1/reports?days=2").await.ok(200);
    assert_eq!((&report["totals"]["chats"], &report["totals"]["slow"]), (&json!(2), &json!(1)));
    let never = report["waited"].as_array().unwrap().iter().find(|bucket| bucket["waited"] == "never");
    assert_eq!(never.unwrap()["chats"], 1);

    let [from, to] = ["from", "to"].map(|end| report[end].as_str().unwrap());
    for filter in ["slow=true", "waited=never"] {
        let listed = admin.get(&format!("/api/v1/conversations?from={from}&to={to}&{filter}")).await.ok(200);
        let ids: Vec<_> =
            listed["conversations"].as_array().unwrap().iter().map(|chat| &chat["id"]).collect();
        assert_eq!(ids, [&json!(ignored.id)], "{filter}");
    }
}

on_each_database! {
    chat_that_needed_no_reply_is_not_a_slow_wait,
    figures_match_independent_count_and_filtered_chats,
    incomplete_or_invalid_filter_is_rejected,
}
