//! Runs scripts for a business with an owner and two managers, open 8 AM to 6 PM, with quiet hours from 9 PM
//! to 7 AM. Deskbell runs in-process on a manual clock, which jumps to the next due time once all current
//! work is done.

mod actions;
mod apps;
mod turns;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::thread;
use std::time::Duration;

use deskbell::{open_own_store, run_services};
use deskbell_domain::conversations::VISIT_HOLDS;
use deskbell_domain::{Clock, ManualClock, Timestamp};
use deskbell_e2e::{
    App, BUSINESS, Chat, ChatLink, Deployment, EVENTUALLY, MANAGER, Mode, OWNER, Service, Setup, eventually,
    is_ready,
};
use deskbell_runtime::Settings;
use deskbell_testkit::wait_until;

use reqwest::Method;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;
use uuid::Uuid;

/// The recipients, in list order.
const PEOPLE: [(&str, &str); 3] = [("Sam", OWNER), ("Mia", MANAGER), ("Leo", "+14155552673")];
pub const CHAT_NUMBERS: [(&str, &str); 2] = [("A", "+14155550001"), ("B", "+14155550002")];
const DAY: Duration = Duration::from_secs(86_400);

pub struct Company {
    deskbell: Deployment,
    clock: Arc<ManualClock>,
    /// Midnight of the first day.
    day: Timestamp,
    days: u32,
    chats: BTreeMap<String, Chat>,
    /// Customers who have left the website, with the numbers that they gave.
    gone: BTreeMap<String, String>,
    strangers: Vec<Uuid>,
    /// Each recipient's browser.
    browsers: BTreeMap<String, ChatLink>,
    /// Each recipient's app, and how many of its pushes are already in the transcript.
    apps: BTreeMap<String, (App, usize)>,
    /// Whether recipients open every single-chat push during business hours.
    pub look_at_alerts: bool,
    /// How many texts are already in the transcript.
    texts: usize,
    mails: usize,
    calls: usize,
    auto_answers: usize,
    last_text_at: Timestamp,
    told: String,
    /// Transcript lines held back until the next action.
    caption: String,
    shutdown: CancellationToken,
    running: thread::JoinHandle<anyhow::Result<()>>,
}

impl Company {
    pub async fn open(first_day: &str, setup: Setup) -> Self {
        let managers = PEOPLE[1..].iter().map(|(_, phone)| *phone).collect::<Vec<_>>().join(",");
        let setup = setup
            .with("MANAGER_PHONE_NUMBERS", &managers)
            .with("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "5")
            .with("DESKBELL__NOTIFIER__CLAIM_POLL_MS", "20")
            .without("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN");
        let deskbell = Deployment::prepare(Mode::Embedded, setup).await;
        let day: Timestamp = format!("{first_day}T00:00:00Z").parse().expect("valid date");
        let clock = Arc::new(ManualClock::new(day));
        let shutdown = CancellationToken::new();
        let running = run(settings(&deskbell), Arc::clone(&clock) as _, shutdown.clone());
        let company = Self {
            deskbell,
            clock,
            day,
            days: 0,
            chats: BTreeMap::new(),
            gone: BTreeMap::new(),
            strangers: Vec::new(),
            browsers: BTreeMap::new(),
            apps: BTreeMap::new(),
            look_at_alerts: false,
            texts: 0,
            mails: 0,
            calls: 0,
            auto_answers: 0,
            last_text_at: Timestamp::default(),
            told: String::new(),
            caption: String::new(),
            shutdown,
            running,
        };
        company.set_up().await;
        company
    }

    async fn set_up(&self) {
        // The notifier starts last.
        let url = self.deskbell.url(Service::SmsNotifier);
        wait_until("Deskbell is ready", EVENTUALLY, async || is_ready(&url).await).await;
        let admin = self.deskbell.admin().await;
        for (recipient, (name, _)) in admin.recipients().await.iter().zip(PEOPLE) {
            let id = recipient["id"].as_str().expect("recipient has an ID");
            let path = format!("/api/v1/notifications/recipients/{id}");
            admin
                .send(Method::PATCH, &path, Some(&json!({ "name": name, "user_id": null })))
                .await
                .succeeded();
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
        admin.send(Method::PUT, "/api/v1/site", Some(&site)).await.succeeded();
    }

    /// Performs a script line, unless it is expected output such as a text or what a customer reads.
    pub async fn live_through(&mut self, line: &str) {
        let event = line.split_once("  ").filter(|(time, _)| time.contains(':'));
        match event.map(|(time, event)| (time, event.trim_start())) {
            Some((_, event))
                if ["SMS", "alert to", "call to", "text to", "mail to", "automatic to"]
                    .iter()
                    .any(|what| event.starts_with(what))
                    || event.contains(" reads: ") => {}
            Some((time, event)) => {
                self.pass_until(self.at(time)).await;
                self.tell(line);
                let read = if event.contains(" texts") { Some(self.all_read().await) } else { None };

                self.happen(event).await;
                self.rest().await;
                if let Some(before) = read {
                    self.tell_who_reads(&before).await;
                }
                let answered = event.split([' ', ':']).nth(2).filter(|_| event.contains(" answers "));
                if let Some(customer) = answered.filter(|customer| !self.gone.contains_key(*customer)) {
                    self.chats[customer].read().await;
                }
            }
            None if line.ends_with("day") => {
                self.pass_until(self.day.plus(DAY * self.days).minus(Duration::from_secs(1))).await;
                self.tell(line);
                self.days += 1;
            }
            None if line == "A week passes." => {
                self.days += 7;
                self.caption.extend([line, "\n"]);
            }
            None => self.caption.extend([line, "\n"]),
        }
    }

    /// Lets one more day pass and returns the transcript.
    pub async fn close(mut self) -> String {
        self.pass_until(self.day.plus(DAY * (self.days + 1))).await;
        self.deskbell.check().await;
        self.shutdown.cancel();
        let ended = tokio::task::spawn_blocking(|| self.running.join()).await.expect("join task completes");
        ended.expect("services don't panic").expect("services shut down cleanly");
        self.told
    }

    /// Saves the customer's phone or email and marks them offline directly, since presence expiry ignores the
    /// manual clock.
    async fn leave(&mut self, customer: &str, number: &str) {
        let (chat, database) = (&self.chats[customer], self.deskbell.database());
        if number.contains('@') {
            chat.give_address(number).await;
        } else {
            chat.give_number(number).await;
        }
        let theirs = format!("WHERE conversation_id = x'{}'", chat.id.simple());
        let noted = format!("visitor_presence {theirs}");
        wait_until("presence is recorded", EVENTUALLY, async || database.count(&noted).await == 1).await;
        database.execute(&format!("UPDATE visitor_presence SET online_until = 0 {theirs}")).await;
        self.gone.insert(customer.to_owned(), number.replace(' ', ""));
    }

    /// Customers who haven't left are still on the website, however far the clock has jumped.
    async fn renew_presence(&self) {
        let until = self.clock.now().plus(VISIT_HOLDS).as_micros() + 1;
        let present = self.chats.iter().filter(|(customer, _)| !self.gone.contains_key(*customer));
        let rows: Vec<_> = present.map(|(_, chat)| format!("(x'{}', {until})", chat.id.simple())).collect();
        if !rows.is_empty() {
            self.deskbell
                .database()
                .execute(&format!("REPLACE INTO visitor_presence VALUES {}", rows.join(",")))
                .await;
        }
    }

    /// The replies that each online customer can see.
    async fn all_read(&self) -> BTreeMap<String, Vec<String>> {
        let mut read = BTreeMap::new();
        for (customer, chat) in self.chats.iter().filter(|(customer, _)| !self.gone.contains_key(*customer)) {
            let answers = chat.read().await.into_iter().filter(|(author, _)| author == "agent");
            read.insert(customer.clone(), answers.map(|(_, words)| words).collect());
        }
        read
    }

    async fn tell_who_reads(&mut self, before: &BTreeMap<String, Vec<String>>) {
        let time = self.clock.now().to_string()[11..16].to_owned();
        for (customer, answers) in self.all_read().await {
            for words in &answers[before[&customer].len()..] {
                self.told.extend([&*format!("{time}    {customer} reads: {words}"), "\n"]);
            }
        }
    }

    /// Parses a time of the current day: "10:05" or "10:05:04".
    fn at(&self, time: &str) -> Timestamp {
        let number = |text: &str| text.parse::<u64>().expect("valid number");
        let parts = time.split(':').map(number).chain([0]).take(3);
        let since_midnight = Duration::from_secs(parts.fold(0, |seconds, part| seconds * 60 + part));
        self.day.plus(DAY * (self.days - 1)).plus(since_midnight)
    }

    fn tell(&mut self, line: &str) {
        self.told.extend([&*std::mem::take(&mut self.caption), line, "\n"]);
    }

    /// Advances the clock to `until`, stopping at each due time.
    async fn pass_until(&mut self, until: Timestamp) {
        while let Some(next) = self.rest().await.filter(|next| *next <= until) {
            self.clock.set(next);
        }
        self.clock.set(until.max(self.clock.now()));
    }

    /// Waits until nothing is due, adds new texts to the transcript, and returns the next due time.
    async fn rest(&mut self) -> Option<Timestamp> {
        let (database, now) = (self.deskbell.database(), self.clock.now());
        let next = eventually("all due work is done", EVENTUALLY, async || {
            let agenda = database.agenda(now.as_micros()).await;
            (agenda.due == 0).then_some(agenda.next)
        });
        let next = next.await.map(Timestamp::from_micros);
        self.tell_of_alerts().await;
        let texts = self.deskbell.twilio.messages().split_off(self.texts);
        self.texts += texts.len();
        let mut read: BTreeMap<(&str, String), Vec<&str>> = BTreeMap::new();
        for text in texts.iter().filter(|text| text.direction != "inbound") {
            if let Some((customer, _)) = self.gone.iter().find(|(_, phone)| **phone == text.to) {
                let words: Vec<&str> = text
                    .body
                    .split_whitespace()
                    .map(|word| if word.contains("/c/") { "LINK" } else { word })
                    .collect();
                self.told +=
                    &format!("{}    text to {customer}: {}\n", &now.to_string()[11..16], words.join(" "));
                continue;
            }
            let name =
                PEOPLE.iter().find(|(_, phone)| *phone == text.to).expect("text goes to a known recipient").0;
            let from = CHAT_NUMBERS
                .iter()
                .find(|(_, number)| text.from.as_deref() == Some(*number))
                .map(|(name, _)| format!(" from {name}"));
            read.entry((
                text.body.rsplit_once(' ').expect("text ends with a link").0,
                from.unwrap_or_default(),
            ))
            .or_default()
            .push(name);
        }
        for ((body, from), mut people) in read {
            people.sort_by_key(|name| PEOPLE.iter().position(|(known, _)| known == name));
            let words = body.strip_prefix(BUSINESS).map_or(body, |words| words.trim_start_matches(": "));
            let line = format!("{}    SMS{from} to {}: {words}", &now.to_string()[11..16], people.join(", "));
            self.told.extend([&*line, "\n"]);
        }
        self.tell_of_calls();
        self.tell_of_mails();
        self.tell_of_auto_answers().await;
        next
    }

    /// Skips flood chats.
    async fn tell_of_auto_answers(&mut self) {
        let database = self.deskbell.database();
        let columns = format!("'chat', {}, 'words', body", database.text_of_id("conversation_id"));
        let from = "FROM messages WHERE auto IS NOT NULL ORDER BY created_at, conversation_id";
        let answers = database.rows::<Value>(&columns, from).await.split_off(self.auto_answers);
        self.auto_answers += answers.len();
        let time = self.clock.now().to_string()[11..16].to_owned();
        for answer in answers {
            let known = self.chats.iter().find(|(_, chat)| answer["chat"] == chat.id.simple().to_string());
            if let (Some((customer, _)), Some(words)) = (known, answer["words"].as_str()) {
                self.told += &format!("{time}    automatic to {customer}: {words}\n");
            }
        }
    }

    fn tell_of_mails(&mut self) {
        let mut mails = self.deskbell.smtp.mails().split_off(self.mails);
        self.mails += mails.len();
        mails.sort_by_key(|mail| (mail.to.clone(), mail.subject.clone()));
        for mail in mails {
            let words = mail.body.split("\n\n").next().unwrap_or_default().replace('\n', " ");
            self.told += &format!(
                "{}    mail to {}: {} | {words}\n",
                &self.clock.now().to_string()[11..16],
                mail.to,
                mail.subject
            );
        }
    }
}

fn phone(person: &str) -> &'static str {
    PEOPLE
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
fn settings(deskbell: &Deployment) -> Settings {
    let command = deskbell.command("deskbell");
    let text = |text: &std::ffi::OsStr| text.to_str().expect("settings are UTF-8").to_owned();
    let environment = command.get_envs().filter_map(|(name, value)| Some((text(name), text(value?))));
    Settings::from_sources(None, environment).expect("settings are valid")
}

/// Runs the services on their own thread and runtime, like the binary.
fn run(
    settings: Settings,
    clock: Arc<dyn Clock>,
    shutdown: CancellationToken,
) -> thread::JoinHandle<anyhow::Result<()>> {
    thread::spawn(move || {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()?;
        runtime.block_on(async {
            let store = open_own_store(&settings, &*clock, &shutdown).await?;
            run_services(&settings, store, clock, shutdown).await
        })
    })
}
