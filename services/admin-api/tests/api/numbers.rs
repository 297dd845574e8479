//! Every report figure matches an independent count, and its filter lists exactly the chats counted.

use std::collections::BTreeSet;
use std::time::Duration;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::delivery::ProviderStatus;
use deskbell_domain::people::token::VisitorToken;
use deskbell_domain::{Clock as _, Timestamp};
use deskbell_store::Visitor;
use jiff::tz::TimeZone;
use serde_json::{Value, json};

use crate::access::add_recipient;
use crate::app::{Chat, TestApp};
use crate::client::Client;
use crate::notifier;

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
struct Made {
    chat: Chat,
    at: Timestamp,
    waited: &'static str,
    step: usize,
    page: String,
    rating: Option<Rating>,
}

async fn make(app: &TestApp, number: usize, at: Timestamp) -> Made {
    app.clock.set(at);
    let ((address, page), step) = (PAGES[number % 3], (number % 7).min(4));
    let visitor = Visitor { page_url: Some(format!("https://example.com{address}")), ..Visitor::default() };
    let chat = app.chat_by(visitor, "Hello", VisitorToken::generate(&mut rand::rng())).await;
    let mut made =
        Made { chat, at, waited: "never", step, page: format!("https://example.com{page}"), rating: None };
    match step {
        1 | 2 => {
            let text = notifier::tell_of_chat(app, made.chat.id).await.remove(0);
            notifier::accepted(app, &text).await;
            notifier::reported(app, &text, [ProviderStatus::Sent, ProviderStatus::Delivered][step - 1], None)
                .await;
        }
        3 => assert!(app.store.mark_seen(made.chat.id, Author::Agent, 1).await.unwrap()),
        4 => {
            let (seconds, waited) = WAITS[(number / 7 * 3 + number % 7 - 4) % WAITS.len()];
            app.clock.advance(Duration::from_secs(seconds));
            app.answer(&made.chat, "Yes").await;
            app.act(&made.chat, "/close").await;
            let rating = Rating::ALL[number % 2];
            app.store.rate(made.chat.id, rating, None, at).await.unwrap();
            (made.waited, made.rating) = (waited, Some(rating));
        }
        _ => {}
    }
    made
}

struct Recount<'a> {
    admin: Client<'a>,
    period: String,
    made: &'a [Made],
}

impl Recount<'_> {
    async fn check(&self, number: &Value, query: &str, is_meant: impl Fn(&Made) -> bool) {
        let meant: BTreeSet<String> =
            self.made.iter().filter(|one| is_meant(one)).map(|one| one.chat.id.to_string()).collect();
        let listed = self.admin.get(&format!("/api/v1/conversations?{}&{query}", self.period)).await.ok(200);
        let listed = listed["conversations"]
            .as_array()
            .unwrap()
            .iter()
            .map(|chat| chat["id"].as_str().unwrap().to_owned());
        assert_eq!((number, listed.collect()), (&json!(meant.len()), meant), "{query}");
    }
}

async fn recount(app: &TestApp, zone: &str, made: &[Made]) {
    let admin = app.admin().await;
    let mut settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    settings["time_zone"] = zone.into();
    admin.put("/api/v1/notifications/settings", settings).await.ok(200);
    let numbers = admin.get("/api/v1/numbers?days=30").await.ok(200);
    let all = |list: &str| numbers[list].as_array().unwrap();
    let period = format!("from={}&to={}", numbers["from"].as_str().unwrap(), numbers["to"].as_str().unwrap());
    let count = Recount { admin, period, made };
    count.check(&numbers["chats"], "", |_| true).await;
    for bar in all("waited") {
        let waited = bar["waited"].as_str().unwrap();
        assert_ne!(bar["chats"], 0, "no seeded chat in bucket {waited}");
        count.check(&bar["chats"], &format!("waited={waited}"), |one| one.waited == waited).await;
    }
    for (place, bar) in all("steps").iter().enumerate() {
        count.check(&bar["reached"], &format!("reached={}", STEPS[place]), |one| one.step >= place).await;
        count.check(&bar["stopped"], &format!("stopped_at={}", STEPS[place]), |one| one.step == place).await;
    }
    for cell in all("cells") {
        let is_in = |one: &Made| {
            let local = jiff::Timestamp::from_microsecond(one.at.as_micros())
                .unwrap()
                .to_zoned_datetime(TimeZone::get(zone).unwrap());
            cell["weekday"] == local.weekday().to_monday_one_offset() && cell["hour"] == local.hour() / 3 * 3
        };
        let (query, slow) = (
            format!("weekday={}&hour={}", cell["weekday"], cell["hour"]),
            ["hour", "day", "longer", "never"],
        );
        count.check(&cell["chats"], &query, is_in).await;
        count
            .check(&cell["over_15_min"], &format!("{query}&waited={}", slow.join(",")), |one| {
                is_in(one) && slow.contains(&one.waited)
            })
            .await;
    }
    assert_eq!(
        all("cells").iter().map(|cell| cell["chats"].as_u64().unwrap()).sum::<u64>(),
        made.len() as u64
    );
    assert_eq!(all("pages").len(), 2);
    for bar in all("pages") {
        count
            .check(&bar["chats"], &format!("page={}", bar["page"].as_str().unwrap()), |one| {
                bar["page"] == *one.page
            })
            .await;
    }
    for rating in Rating::ALL {
        count
            .check(&numbers["ratings"][rating.as_str()], &format!("rating={rating}"), |one| {
                one.rating == Some(rating)
            })
            .await;
    }
    let spend = count.admin.get("/api/v1/notifications/spend").await.ok(200);
    let spent: u64 =
        spend["days"].as_array().unwrap().iter().map(|day| day["segments"].as_u64().unwrap()).sum();
    assert_eq!((&numbers["texts"]["segments"], spent), (&json!(6), 6));
    let lines = count.admin.get(&format!("/api/v1/export/chats?format=json&{}", count.period)).await.ok(200);
    let quick = lines
        .as_array()
        .unwrap()
        .iter()
        .filter(|line| line["answered_after_s"].as_u64().is_some_and(|after| after <= 300));
    assert_eq!((lines.as_array().unwrap().len(), quick.count()), (made.len(), 3));
}

async fn each_number_equals_a_recount_and_opens_its_chats(app: TestApp) {
    add_recipient(&app).await;
    app.admin()
        .await
        .put("/api/v1/after-chat", json!({ "version": 0, "ask_rating": true, "customer_transcripts": false }))
        .await
        .ok(200);
    app.chat("Before", "the period").await;
    // Every 37 minutes through the night that daylight saving time ends in Europe.
    let (evening, mut made) = ("2026-10-24T20:00:00Z".parse::<Timestamp>().unwrap(), Vec::new());
    for number in 0..21 {
        made.push(make(&app, number, evening.plus(Duration::from_secs(37 * 60 * number as u64))).await);
    }
    let now = "2026-10-28T12:00:00Z".parse::<Timestamp>().unwrap();
    made.push(Made { waited: "still", ..make(&app, 0, now.minus(Duration::from_secs(3_599))).await });
    app.clock.set(now);
    app.act(&app.chat("Spam", "Buy").await, "/block").await;
    app.admin().await.delete(&app.chat("Erased", "Hello").await.path("")).await;
    app.act(&made[4].chat, "/reopen").await;
    app.visitor_writes(&made[4].chat, "And another thing").await;
    app.answer(&made[4].chat, "Days later").await;
    for zone in ["Europe/Berlin", "Asia/Kathmandu"] {
        recount(&app, zone, &made).await;
    }
    assert_eq!(app.clock.now(), now);
}

async fn a_filter_that_is_half_given_says_what_is_missing(app: TestApp) {
    let (admin, days) = (app.admin().await, "from=2026-01-01&to=2026-01-02");
    for query in [
        "waited=never",
        "from=2026-01-01",
        "from=2026-01-02&to=2026-01-01",
        &format!("{days}&hour=3"),
        &format!("{days}&waited=long"),
    ] {
        admin.get(&format!("/api/v1/conversations?{query}")).await.assert_problem(400, "invalid_query");
    }
}

on_each_database! {
    each_number_equals_a_recount_and_opens_its_chats,
    a_filter_that_is_half_given_says_what_is_missing,
}
