//! The actions that a script line can contain.

use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_e2e::{ChatLink, FirstMessage, SENDER};
use deskbell_twilio_sim::{FaultKind, FaultSpec, NewInbound};
use reqwest::Method;
use serde_json::json;
use uuid::Uuid;

use super::{ScriptRunner, every_day, phone};

/// Time between chats in a flood.
const FLOOD_INTERVAL: Duration = Duration::from_secs(10);
const PITCH_INTERVAL: Duration = Duration::from_mins(40);

impl ScriptRunner {
    pub(super) async fn perform(&mut self, event: &str) {
        let (who, body) = event.split_once(": ").expect("line has the form `action: text`");
        match who.split(' ').collect::<Vec<_>>()[..] {
            [customer, "writes"] => self.write(customer, body).await,
            [customer, "taps"] => self.accept_offer(customer, body).await,
            [customer, "calls"] => self.call(customer, body).await,
            [count, "robots", "call"] => self.robocalls(count, body).await,
            ["Desk", "marks", "urgent"] => self.post_action(body, "mark-urgent").await,
            ["Desk", "marks", "not", "urgent"] => self.post_action(body, "not-urgent?seen=1").await,
            ["Desk", "spoke", "to"] => self.log_call(body).await,
            [customer, "leaves"] => self.leave(customer, body).await,
            [customer, "is", "called"] => self.chats[customer].set_name(body).await,
            [customer, "has"] => {
                drop(self.offline_customers.insert(customer.to_owned(), body.replace(' ', "")));
            }
            [count, "strangers", "write"] => self.flood(count, body, false).await,
            [count, "strangers", "write,", "urgent"] => self.flood(count, body, true).await,
            [count, "pitches", "from", addresses, "addresses"] => self.pitch(count, addresses, body).await,
            [customer, "connects", "from"] => {
                drop(self.addresses.insert(customer.to_owned(), body.to_owned()));
            }
            ["Desk", "answers", customer] => self.reply_in_admin(customer, body).await,
            ["Desk", verb @ ("blocks" | "unblocks")] => self.block(body, verb == "blocks").await,
            ["Desk", "removes", "the", which] => self.remove_message(body, which).await,
            ["Desk", "assigns", customer, "to", person] => self.assign(customer, person, body).await,
            ["Desk", "changes", "the", "job", "for", customer] => self.edit_job(customer, body).await,
            ["Desk", "marks", customer, "as"] => self.set_outcome(customer, body).await,
            ["Desk", "finds", "gone", "quiet"] => self.assert_gone_quiet(body).await,
            ["Desk", "closes", "the", "chat", "with"] => self.post_action(body, "close").await,
            ["Desk", "closes"] => self.close_flood_chats().await,
            ["Desk", "turns", "on"] => self.call_immediately().await,
            ["Desk", "notifies", "about"] => self.set_notification_types(body).await,
            ["Desk", "is", "open"] => self.set_business_hours(body).await,
            ["Desk", "sets", "turns"] => self.set_rotation(body).await,
            ["Desk", "sets", "the", "office"] => self.set_office(body).await,
            ["Desk", "adds", "a", "holiday"] => self.close_for_holiday().await,
            [person, "takes", "time", "off"] => self.take_time_off(person, body).await,
            [person, "stands", "in", "for", other] => self.cover_shift(person, other, body).await,
            [person, "picks", "up"] => self.pick_up(person, body).await,
            [person, "installs", "the", "app"] => self.install_app(person, body).await,
            [person, "answers", customer] if self.apps.contains_key(person) => {
                self.use_app(person, "answers", customer, body).await;
            }
            [person, verb @ ("opens" | "takes")] => self.use_app(person, verb, body, "").await,
            [person, "is", "away"] => self.set_away(person, body).await,
            [person, "logs", "out"] => self.log_out(person).await,
            [person, "answers", customer] => self.reply_via_link(person, customer, body).await,
            [person, "wants", "mails"] => self.set_email_preference(person, body).await,
            ["Twilio", "refuses", "one", "text"] => {
                let rejection = FaultSpec {
                    to: Some(phone(body).to_owned()),
                    status: Some(400),
                    code: Some(21_602),
                    times: Some(1),
                    ..FaultSpec::new(FaultKind::ApiError)
                };
                self.deskbell.twilio.inject_fault(rejection);
            }
            [customer, "submits"] => self.submit_form(customer, body).await,
            [customer, "rings"] => self.ring(customer, body).await,
            ["Desk", "starts", customer] => self.new_text(customer, body).await,
            ["Desk", "ends"] => self.close_chats(body).await,
            [person, "tells", customer] => self.tell(person, customer, body).await,
            [person, "texts"] => self.text(person, SENDER, body).await,
            [person, "texts", number] => self.text(person, phone(number), body).await,
            _ => panic!("unknown action: {event}"),
        }
    }

    async fn write(&mut self, customer: &str, body: &str) {
        if let Some(chat) = self.chats.get(customer) {
            chat.send(body).await;
        } else {
            // A numeric suffix distinguishes customers with the same name in the script; Deskbell doesn't see
            // it.
            let name = customer.trim_end_matches(char::is_numeric);
            let message = FirstMessage::new(body);
            let message = if name == "Somebody" { message } else { message.with_name(name) };
            let chat = match self.addresses.get(name) {
                Some(address) => self.deskbell.website.with_ip(address).start_chat(message).await,
                None => self.deskbell.website.start_chat(message).await,
            };
            self.chats.insert(customer.to_owned(), chat);
        }
    }

    async fn accept_offer(&self, customer: &str, label: &str) {
        let chat = &self.chats[customer];
        assert_eq!(chat.set_contact(&json!({})).await["offer_urgent_in_s"], 0, "{customer} sees the button");
        chat.send_urgent(label).await;
    }

    async fn flood(&mut self, count: &str, body: &str, urgent: bool) {
        let start = self.clock.now();
        for number in 0..count.parse().expect("valid count") {
            self.advance_to(start.plus(FLOOD_INTERVAL * number)).await;
            let message = FirstMessage::new(body);
            let message = if urgent { message.urgent() } else { message };
            let chat = self.deskbell.website.start_chat(message).await;
            self.flood_chats.push(chat.id);
            self.strangers.push(chat.id);
        }
    }

    /// Urgent chats in rounds of one from each network. The transcript only counts the texts that they cause.
    async fn pitch(&mut self, count: &str, addresses: &str, body: &str) {
        let start = self.clock.now();
        let transcript = self.transcript.len();
        let texts_before = self.texts;
        let addresses: u32 = addresses.parse().expect("valid count");

        for number in 0..count.parse().expect("valid count") {
            if number % addresses == 0 {
                self.advance_to(start.plus(PITCH_INTERVAL * (number / addresses))).await;
            }
            let website = self.deskbell.website.with_ip(&format!("198.18.{}.1", number % addresses));
            let chat = website.start_chat(FirstMessage::new(body).with_name("Rex").urgent()).await;
            self.flood_chats.push(chat.id);
            self.strangers.push(chat.id);
        }

        self.settle().await;
        self.transcript.truncate(transcript);
        let time = &self.clock.now().to_string()[11..16];
        self.transcript.extend([&*format!("{time}    SMS so far: {}", self.texts - texts_before), "\n"]);
    }

    async fn set_email_preference(&self, person: &str, when: &str) {
        let admin = self.deskbell.admin().await;
        let recipient = admin
            .recipients()
            .await
            .into_iter()
            .find(|recipient| recipient["name"] == person)
            .expect("recipient exists");
        let path = format!(
            "/api/v1/notifications/recipients/{}",
            recipient["id"].as_str().expect("recipient has an ID")
        );
        let change =
            json!({ "email": format!("{person}@bright.example"), "email_when": when.replace(' ', "_") });
        admin.send(Method::PATCH, &path, Some(&change)).await.assert_success();
    }

    async fn set_notification_types(&self, types: &str) {
        let types: Vec<&str> = types.split(", ").collect();
        self.desk().await.change_settings(|settings| settings["types"] = json!(types)).await;
    }

    /// `hours` is like "08:00 to 18:00", or "always".
    async fn set_business_hours(&self, hours: &str) {
        let hours = hours.split_once(" to ").map(|(from, to)| every_day(from, to));
        self.desk().await.change_settings(|settings| settings["opening_hours"] = json!(hours)).await;
    }

    async fn post_action(&self, customer: &str, action: &str) {
        let path = format!("/api/v1/conversations/{}/{action}", self.chats[customer].id);
        self.desk().await.post(&path, &json!({})).await;
    }

    /// Removes the chat's first message, or else its last.
    async fn remove_message(&self, customer: &str, which: &str) {
        let path = format!("/api/v1/conversations/{}/messages", self.chats[customer].id);
        let page = self.desk().await.get(&path).await;
        let messages = page["messages"].as_array().expect("the page has messages");

        let message = match which {
            "first" => messages.first(),
            "last" => messages.last(),
            "reply" => messages.iter().rfind(|message| message["author"] == "agent"),
            _ => panic!("unknown message: {which}"),
        };
        let id = message.and_then(|message| message["id"].as_str()).expect("the chat has a message");
        self.desk().await.send(Method::DELETE, &format!("{path}/{id}"), None).await.assert_success();
    }

    async fn close_flood_chats(&mut self) {
        let admin = self.deskbell.admin().await;
        for id in self.flood_chats.drain(..) {
            admin.post(&format!("/api/v1/conversations/{id}/close"), &json!({})).await;
        }
    }

    /// Replies through the link in the last text that names the customer.
    async fn reply_via_link(&mut self, person: &str, customer: &str, body: &str) {
        let chat = &self.chats[customer];
        let texts = self.deskbell.texts_to(phone(person));
        let text = texts.iter().rev().find(|text| text.body.contains(customer));
        let link = ChatLink::find(&text.expect("recipient was texted about the customer").body);
        let opened = match self.browsers.get(person) {
            Some(browser) => browser.open_another(&link).await,
            None => ChatLink::open(&link).await,
        };
        let browser = opened.unwrap_or_else(|response| panic!("{person} cannot open {link}: {response:?}"));
        let response = browser.reply(chat.id, body).await;
        assert!(response.status.is_redirection(), "{response:?}");
        self.browsers.insert(person.to_owned(), browser);
    }

    async fn reply_in_admin(&self, customer: &str, body: &str) {
        let id = match self.chats.get(customer) {
            Some(chat) => chat.id.to_string(),
            None => self.find_chat(customer).await["id"].as_str().expect("the chat exists").to_owned(),
        };
        let path = format!("/api/v1/conversations/{id}/messages");
        let reply = json!({ "client_message_id": Uuid::new_v4(), "body": body });
        self.deskbell.admin().await.post(&path, &reply).await;
    }

    pub(super) async fn text(&mut self, person: &str, to: &str, body: &str) {
        // Texts are ordered by arrival time, and the clock doesn't advance within a script minute.
        if self.last_text_at == self.clock.now() {
            self.clock.advance(Duration::from_micros(1));
        }
        self.last_text_at = self.clock.now();
        self.renew_presence().await;
        let from =
            self.offline_customers.get(person).map_or_else(|| phone(person), String::as_str).to_owned();
        let to = Some(to.to_owned());
        let text = NewInbound { from, to, body: self.with_digits(body), ..NewInbound::default() };
        self.deskbell.twilio.receive(text).await.expect("simulator accepts the text");
    }

    /// Blocks or unblocks the customer's website chat, or their number if they have none.
    async fn block(&self, customer: &str, blocks: bool) {
        let (method, path) = match self.chats.get(customer) {
            Some(chat) => (
                Method::POST,
                format!("/api/v1/conversations/{}/{}", chat.id, if blocks { "block" } else { "reopen" }),
            ),
            None => (
                if blocks { Method::PUT } else { Method::DELETE },
                format!("/api/v1/blocked-numbers/{}", self.offline_customers[customer]),
            ),
        };
        self.deskbell.admin().await.send(method, &path, None).await.assert_success();
    }
}
