//! Runs scripts for a business with an owner and two managers, open 8 AM to 6 PM, with quiet hours from 9 PM
//! to 7 AM. Deskbell runs in-process on a manual clock, which jumps to the next due time once all current
//! work is done.

mod actions;
mod callers;
mod jobs;
mod mobile_app;
mod on_call;
mod repeat_customers;
mod visitor_digits;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use deskbell::{open_exclusive_store, run_services};
use deskbell_domain::conversations::PRESENCE_TTL;
use deskbell_domain::{Clock, ManualClock, Timestamp};
use deskbell_e2e::{
    Admin, BUSINESS, Chat, ChatLink, Deployment, EVENTUALLY, MANAGER, MobileApp, Mode, OWNER, Service, Setup,
    eventually, is_ready,
};
use deskbell_runtime::Settings;
use deskbell_testkit::wait_until;
use tokio::sync::OnceCell;

use reqwest::Method;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

/// The recipients, in list order.
const RECIPIENTS: [(&str, &str); 3] = [("Sam", OWNER), ("Mia", MANAGER), ("Leo", "+14155552673")];
pub const CHAT_NUMBERS: [(&str, &str); 2] = [("A", "+14155550001"), ("B", "+14155550002")];
const DAY: Duration = Duration::from_secs(86_400);

pub struct ScriptRunner {
    deskbell: Deployment,
    /// One login lasts, because a week has more actions than the login limit allows.
    desk: OnceCell<Admin>,
    form_url: OnceCell<Value>,
    clock: Arc<ManualClock>,
    /// Midnight of the first day.
    day: Timestamp,
    days: u32,
    chats: BTreeMap<String, Chat>,
    /// Customers who have left the website, with the numbers that they gave.
    offline_customers: BTreeMap<String, String>,
    /// The IP addresses of the customers who have one of their own, by name.
    addresses: BTreeMap<String, String>,
    flood_chats: Vec<Uuid>,
    /// Everyone who wrote in any flood, even if their chat is closed.
    strangers: Vec<Uuid>,
    /// Each recipient's browser.
    browsers: BTreeMap<String, ChatLink>,
    /// Each recipient's app, and how many of its pushes are already in the transcript.
    apps: BTreeMap<String, (MobileApp, usize)>,
    /// Whether recipients open every single-chat push during business hours.
    pub opens_pushes: bool,
    /// Whether the rotation has people who are notified during business hours.
    has_office: bool,
    /// How many texts are already in the transcript.
    texts: usize,
    emails: usize,
    calls: usize,
    auto_replies: usize,
    last_text_at: Timestamp,
    transcript: String,
    /// Transcript lines held back until the next action.
    pending_lines: String,
    shutdown: CancellationToken,
    running: thread::JoinHandle<anyhow::Result<()>>,
}

impl ScriptRunner {
    pub async fn start(first_day: &str, setup: Setup) -> Self {
        let managers = RECIPIENTS[1..].iter().map(|(_, phone)| *phone).collect::<Vec<_>>().join(",");
        let setup = setup
            .with("MANAGER_PHONE_NUMBERS", &managers)
            .with("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "5")
            .with("DESKBELL__NOTIFIER__CLAIM_POLL_MS", "20")
            // The self-check runs in real time, so its emails would have no fixed place in a script.
            .with("DESKBELL__ADMIN_API__SELF_CHECK_INTERVAL_MS", "3600000")
            .without("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN");
        let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
        let day: Timestamp = format!("{first_day}T00:00:00Z").parse().expect("valid date");
        let clock = Arc::new(ManualClock::new(day));
        let shutdown = CancellationToken::new();
        let running = spawn_services(settings(&deskbell), Arc::clone(&clock) as _, shutdown.clone());
        let runner = Self {
            deskbell,
            desk: OnceCell::new(),
            form_url: OnceCell::new(),
            clock,
            day,
            days: 0,
            chats: BTreeMap::new(),
            offline_customers: BTreeMap::new(),
            addresses: BTreeMap::new(),
            flood_chats: Vec::new(),
            strangers: Vec::new(),
            browsers: BTreeMap::new(),
            apps: BTreeMap::new(),
            opens_pushes: false,
            has_office: false,
            texts: 0,
            emails: 0,
            calls: 0,
            auto_replies: 0,
            last_text_at: Timestamp::default(),
            transcript: String::new(),
            pending_lines: String::new(),
            shutdown,
            running,
        };
        runner.set_up().await;
        runner
    }

    async fn set_up(&self) {
        // The notifier starts last.
        let url = self.deskbell.url(Service::SmsNotifier);
        wait_until("Deskbell is ready", EVENTUALLY, async || is_ready(&url).await).await;
        let admin = self.deskbell.admin().await;
        for (recipient, (name, _)) in admin.recipients().await.iter().zip(RECIPIENTS) {
            let id = recipient["id"].as_str().expect("recipient has an ID");
            let path = format!("/api/v1/notifications/recipients/{id}");
            admin
                .send(Method::PATCH, &path, Some(&json!({ "name": name, "user_id": null })))
                .await
                .assert_success();
        }
        admin
            .change_settings(|settings| {
                settings["country"] = json!("GB");
                settings["opening_hours"] = every_day("08:00", "18:00");
                settings["quiet_hours"] = every_day("21:00", "07:00");
            })
            .await;
        let mut site = admin.get("/api/v1/site").await;
        site["emergency_phone"] = json!("020 7946 0000");
        admin.send(Method::PUT, "/api/v1/site", Some(&site)).await.assert_success();
        self.deskbell.website.wait_until_staff_can_be_notified().await;
    }

    /// Performs a script line, unless it is expected output such as a text or what a customer reads.
    pub async fn run_line(&mut self, line: &str) {
        let event = line.split_once("  ").filter(|(time, _)| time.contains(':'));
        match event.map(|(time, event)| (time, event.trim_start())) {
            Some((_, event))
                if ["SMS", "alert to", "call to", "text to", "mail to", "automatic to", "choice by"]
                    .iter()
                    .any(|what| event.starts_with(what))
                    || event.contains(" reads: ")
                    || event.contains(" hears: ") => {}
            Some((time, event)) => {
                self.advance_to(self.parse_time(time)).await;
                self.record_line(line);
                let read = if event.contains(" texts") { Some(self.visible_replies().await) } else { None };

                self.perform(event).await;
                self.settle().await;
                if let Some(before) = read {
                    self.record_new_replies(&before).await;
                }
                let replied_to = event.split([' ', ':']).nth(2).filter(|_| event.contains(" answers "));
                if let Some(customer) =
                    replied_to.filter(|customer| !self.offline_customers.contains_key(*customer))
                {
                    self.chats[customer].read().await;
                }
            }
            None if line.ends_with("day") => {
                self.advance_to(self.day.plus(DAY * self.days).minus(Duration::from_secs(1))).await;
                self.record_line(line);
                self.days += 1;
            }
            None if line == "A week passes." => {
                self.days += 7;
                self.pending_lines.extend([line, "\n"]);
            }
            None => self.pending_lines.extend([line, "\n"]),
        }
    }

    /// Lets one more day pass and returns the transcript.
    pub async fn finish(mut self) -> String {
        self.advance_to(self.day.plus(DAY * (self.days + 1))).await;
        self.deskbell.check_invariants().await;
        let transcript = self.without_digits(self.transcript.clone());
        self.shutdown.cancel();
        let result = tokio::task::spawn_blocking(|| self.running.join()).await.expect("join task completes");
        result.expect("services don't panic").expect("services shut down cleanly");
        transcript
    }

    /// Saves the customer's phone or email and marks them offline directly, since presence expiry ignores the
    /// manual clock.
    async fn leave(&mut self, customer: &str, number: &str) {
        let chat = &self.chats[customer];
        let database = self.deskbell.database();
        if number.contains('@') {
            chat.set_email(number).await;
        } else {
            chat.set_phone(number).await;
        }
        let filter = format!("WHERE conversation_id = x'{}'", chat.id.simple());
        let presence = format!("visitor_presence {filter}");
        wait_until("presence is recorded", EVENTUALLY, async || database.count(&presence).await == 1).await;
        database.execute(&format!("UPDATE visitor_presence SET online_until = 0 {filter}")).await;
        self.offline_customers.insert(customer.to_owned(), number.replace(' ', ""));
    }

    /// Customers who haven't left are still on the website, however far the clock has jumped.
    async fn renew_presence(&self) {
        let until = self.clock.now().plus(PRESENCE_TTL).as_micros() + 1;
        let present =
            self.chats.iter().filter(|(customer, _)| !self.offline_customers.contains_key(*customer));
        let rows: Vec<_> = present.map(|(_, chat)| format!("(x'{}', {until})", chat.id.simple())).collect();
        if !rows.is_empty() {
            self.deskbell
                .database()
                .execute(&format!("REPLACE INTO visitor_presence VALUES {}", rows.join(",")))
                .await;
        }
    }

    /// The replies that each online customer can see.
    async fn visible_replies(&self) -> BTreeMap<String, Vec<String>> {
        let mut read = BTreeMap::new();
        for (customer, chat) in
            self.chats.iter().filter(|(customer, _)| !self.offline_customers.contains_key(*customer))
        {
            let replies = chat.read().await.into_iter().filter(|(author, _)| author == "agent");
            read.insert(customer.clone(), replies.map(|(_, content)| content).collect());
        }
        read
    }

    async fn record_new_replies(&mut self, before: &BTreeMap<String, Vec<String>>) {
        let time = self.clock.now().to_string()[11..16].to_owned();
        for (customer, replies) in self.visible_replies().await {
            for content in &replies[before[&customer].len()..] {
                self.transcript.extend([&*format!("{time}    {customer} reads: {content}"), "\n"]);
            }
        }
    }

    /// Parses a time of the current day: "10:05" or "10:05:04".
    fn parse_time(&self, time: &str) -> Timestamp {
        let number = |text: &str| text.parse::<u64>().expect("valid number");
        let parts = time.split(':').map(number).chain([0]).take(3);
        let since_midnight = Duration::from_secs(parts.fold(0, |seconds, part| seconds * 60 + part));
        self.day.plus(DAY * (self.days - 1)).plus(since_midnight)
    }

    fn record_line(&mut self, line: &str) {
        self.transcript.extend([&*std::mem::take(&mut self.pending_lines), line, "\n"]);
    }

    /// Advances the clock to `until`, stopping at each due time.
    async fn advance_to(&mut self, until: Timestamp) {
        while let Some(next) = self.settle().await.filter(|next| *next <= until) {
            self.clock.set(next);
        }
        self.clock.set(until.max(self.clock.now()));
    }

    /// Waits until nothing is due, adds new texts to the transcript, and returns the next due time.
    async fn settle(&mut self) -> Option<Timestamp> {
        let closes_at = self.settle_office().await;
        let database = self.deskbell.database();
        let now = self.clock.now();
        let next = eventually("all due work is done", EVENTUALLY, async || {
            let work = database.scheduled_work(now.as_micros()).await;
            (work.due == 0).then_some(work.next)
        });
        let next = next.await.map(Timestamp::from_micros).into_iter().chain(closes_at).min();
        self.record_pushes().await;
        let texts = self.deskbell.twilio.messages().split_off(self.texts);
        self.texts += texts.len();
        let mut read: BTreeMap<(&str, String), Vec<&str>> = BTreeMap::new();
        for text in texts.iter().filter(|text| text.direction != "inbound") {
            if let Some((customer, _)) = self.offline_customers.iter().find(|(_, phone)| **phone == text.to) {
                let content: Vec<&str> = text
                    .body
                    .split_whitespace()
                    .map(|word| if word.contains("/c/") { "LINK" } else { word })
                    .collect();
                self.transcript +=
                    &format!("{}    text to {customer}: {}\n", &now.to_string()[11..16], content.join(" "));
                continue;
            }
            let name = RECIPIENTS
                .iter()
                .find(|(_, phone)| *phone == text.to)
                .expect("text goes to a known recipient")
                .0;
            let from = CHAT_NUMBERS
                .iter()
                .find(|(_, number)| text.from.as_deref() == Some(*number))
                .map(|(name, _)| format!(" from {name}"));
            let before_link = text.body.rsplit_once(" http").map_or(&*text.body, |(words, _)| words);
            read.entry((before_link, from.unwrap_or_default())).or_default().push(name);
        }
        for ((body, from), mut people) in read {
            people.sort_by_key(|name| RECIPIENTS.iter().position(|(known, _)| known == name));
            let content =
                body.strip_prefix(BUSINESS).map_or(body, |content| content.trim_start_matches(": "));
            let line =
                format!("{}    SMS{from} to {}: {content}", &now.to_string()[11..16], people.join(", "));
            self.transcript.extend([&*line, "\n"]);
        }
        self.record_calls();
        self.record_emails();
        self.record_auto_replies().await;
        next
    }

    /// Skips flood chats.
    async fn record_auto_replies(&mut self) {
        let database = self.deskbell.database();
        let columns = format!("'chat', {}, 'words', body", database.id_as_text("conversation_id"));
        let from = "FROM messages WHERE auto IS NOT NULL ORDER BY created_at, conversation_id";
        let replies = database.rows::<Value>(&columns, from).await.split_off(self.auto_replies);
        self.auto_replies += replies.len();
        let time = self.clock.now().to_string()[11..16].to_owned();
        for reply in replies {
            let known = self.chats.iter().find(|(_, chat)| reply["chat"] == chat.id.simple().to_string());
            if let (Some((customer, _)), Some(content)) = (known, reply["words"].as_str()) {
                self.transcript += &format!("{time}    automatic to {customer}: {content}\n");
            }
        }
    }

    fn record_emails(&mut self) {
        let mut emails = self.deskbell.smtp.emails().split_off(self.emails);
        self.emails += emails.len();
        emails.sort_by_key(|email| (email.to.clone(), email.subject.clone()));
        for email in emails {
            let content = email.body.split("\n\n").next().unwrap_or_default().replace('\n', " ");
            self.transcript += &format!(
                "{}    mail to {}: {} | {content}\n",
                &self.clock.now().to_string()[11..16],
                email.to,
                email.subject
            );
        }
    }
}

fn phone(person: &str) -> &'static str {
    RECIPIENTS
        .iter()
        .chain(&CHAT_NUMBERS)
        .find(|(name, _)| *name == person)
        .unwrap_or_else(|| panic!("unknown name: {person}"))
        .1
}

fn every_day(from: &str, to: &str) -> Value {
    let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    let weekly: serde_json::Map<_, _> =
        days.iter().map(|day| ((*day).to_owned(), json!([{ "from": from, "to": to }]))).collect();
    json!({ "time_zone": "Europe/London", "weekly": weekly })
}

/// The settings that the deployment's binary would start with.
pub fn settings(deskbell: &Deployment) -> Settings {
    let command = deskbell.command("deskbell");
    let text = |text: &std::ffi::OsStr| text.to_str().expect("settings are UTF-8").to_owned();
    let environment = command.get_envs().filter_map(|(name, value)| Some((text(name), text(value?))));
    Settings::from_sources(None, environment).expect("settings are valid")
}

/// Runs the services on their own thread and runtime, like the binary.
pub fn spawn_services(
    settings: Settings,
    clock: Arc<dyn Clock>,
    shutdown: CancellationToken,
) -> thread::JoinHandle<anyhow::Result<()>> {
    thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
        runtime.block_on(async {
            let store = open_exclusive_store(&settings, &*clock, &shutdown).await?;
            run_services(&settings, store, clock, shutdown).await
        })
    })
}
