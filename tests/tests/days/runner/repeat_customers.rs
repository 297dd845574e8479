//! Script actions for customers who are known by their number, whichever way they get in touch.

use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_e2e::{Admin, SENDER, client};
use deskbell_twilio_sim::CallAction::{HangUp, Press, RingOut, Say, Wait};
use deskbell_twilio_sim::NewIncomingCall;
use serde_json::{Value, json};
use uuid::Uuid;

use super::{ScriptRunner, phone};

const READING_TIME: Duration = Duration::from_secs(10);

impl ScriptRunner {
    pub(super) async fn desk(&self) -> &Admin {
        self.desk.get_or_init(|| self.deskbell.admin()).await
    }

    pub(super) async fn submit_form(&self, customer: &str, message: &str) {
        let create = async || {
            self.deskbell.admin().await.post("/api/v1/contact-forms", &json!({})).await["url"].take()
        };
        let url = self.form_url.get_or_init(create).await;
        let lead = json!({ "name": customer, "phone": self.offline_customers[customer], "message": message, "sms_consent": true });
        let request = client().post(url.as_str().expect("form has a URL")).body(lead.to_string());
        assert!(request.send().await.expect("chat-api responds").status().is_success());
    }

    /// `input` is "answered", "nothing", or the caller's words. They may follow "9, " and end with ", 1" to agree to
    /// texts.
    pub(super) async fn ring(&mut self, customer: &str, input: &str) {
        let twilio = &self.deskbell.twilio;
        let from = self.offline_customers[customer].clone();
        let call =
            twilio.place_call(NewIncomingCall { from, to: SENDER.to_owned(), forwarded_from: None }).await;
        let forwarded = twilio.calls().pop().filter(|last| last.sid != call.sid);
        self.calls = twilio.calls().len();
        let speech = Say(input.trim_start_matches("9, ").trim_end_matches(", 1").to_owned());
        let (by_teammate, by_caller) = match input {
            "answered" => (vec![Press('1'), HangUp], vec![]),
            "nothing" => (vec![RingOut], vec![HangUp]),
            _ if input.starts_with("9, ") => (vec![RingOut], vec![Press('9'), speech]),
            _ => (vec![RingOut], vec![speech, if input.ends_with(", 1") { Press('1') } else { Wait }]),
        };
        for (call, actions) in
            forwarded.map(|call| (call, by_teammate)).into_iter().chain([(call, by_caller)])
        {
            for action in actions {
                if twilio.respond_to_call(&call.sid, action).await.status == "completed" {
                    break;
                }
            }
        }
    }

    pub(super) async fn new_text(&self, customer: &str, body: &str) {
        let text = json!({
            "client_message_id": Uuid::new_v4(),
            "name": customer,
            "phone": self.offline_customers[customer],
            "sms_consent": true,
            "body": body,
        });
        self.desk().await.post("/api/v1/conversations", &text).await;
    }

    pub(super) async fn close_chats(&self, customers: &str) {
        let admin = self.desk().await;
        for customer in customers.split(", ") {
            let found = admin.get(&format!("/api/v1/conversations?q={}", self.last_digits(customer))).await;
            let chats = found["conversations"].as_array().into_iter().flatten();
            for id in chats.map(|chat| &chat["id"]).filter_map(Value::as_str) {
                admin.post(&format!("/api/v1/conversations/{id}/close"), &json!({})).await;
            }
        }
    }

    /// Texts a reply. If asked who it's for, picks the customer, or else tries their number and then gives up.
    pub(super) async fn tell(&mut self, person: &str, customer: &str, body: &str) {
        let mut guesses = [self.offline_customers[customer].clone(), "No".to_owned()].into_iter();
        let mut text = body.to_owned();
        loop {
            let seen = self.deskbell.texts_to(phone(person)).len();
            self.text(person, SENDER, &text).await;
            self.advance_to(self.clock.now().plus(READING_TIME)).await;

            let responses = self.deskbell.texts_to(phone(person));
            let Some((_, choices)) =
                responses[seen..].iter().find_map(|sms| sms.body.split_once("\"? Text "))
            else {
                return;
            };
            text = self.choose(choices, customer).or_else(|| guesses.next()).expect("No ends a question");
            self.transcript +=
                &format!("{}    choice by {person}: {text}\n", &self.clock.now().to_string()[11..16]);
        }
    }

    fn choose(&self, choices: &str, customer: &str) -> Option<String> {
        let is_offered = |label: &&str| choices.starts_with(label) || choices.contains(&format!(", {label}"));
        [customer, self.last_digits(customer)].into_iter().find(is_offered).map(str::to_owned)
    }

    fn last_digits(&self, customer: &str) -> &str {
        let number = &self.offline_customers[customer];
        &number[number.len() - 4..]
    }
}
