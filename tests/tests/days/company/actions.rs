//! The actions that a script line can contain.

use std::time::Duration;

use deskbell_domain::Clock;
use deskbell_e2e::{ChatLink, Opening, SENDER};
use deskbell_twilio_sim::{FaultKind, FaultSpec, NewInbound};
use reqwest::Method;
use serde_json::json;
use uuid::Uuid;

use super::{Company, phone};

/// Time between chats in a flood.
const STRANGERS_GAP: Duration = Duration::from_secs(10);

impl Company {
    pub(super) async fn happen(&mut self, event: &str) {
        let (who, words) = event.split_once(": ").expect("line has the form `action: text`");
        match who.split(' ').collect::<Vec<_>>()[..] {
            [customer, "writes"] => self.write(customer, words).await,
            [customer, "leaves"] => self.leave(customer, words).await,
            [customer, "is", "called"] => self.chats[customer].give_name(words).await,
            [customer, "has"] => drop(self.gone.insert(customer.to_owned(), words.replace(' ', ""))),
            [count, "strangers", "write"] => self.flood(count, words, false).await,
            [count, "strangers", "write,", "urgent"] => self.flood(count, words, true).await,
            ["Desk", "answers", customer] => self.answer_at_the_desk(customer, words).await,
            ["Desk", verb @ ("blocks" | "unblocks")] => self.block(words, verb == "blocks").await,
            ["Desk", "closes"] => self.close_strangers().await,
            ["Desk", "sets", "turns"] => self.set_turns(words).await,
            [person, "stands", "in", "for", other] => self.stand_in(person, other, words).await,
            [person, "picks", "up"] => self.pick_up(person, words).await,
            [person, "installs", "the", "app"] => self.install(person, words).await,
            [person, "answers", customer] if self.apps.contains_key(person) => {
                self.use_app(person, "answers", customer, words).await;
            }
            [person, verb @ ("opens" | "takes")] => self.use_app(person, verb, words, "").await,
            [person, "is", "away"] => self.go_away(person, words).await,
            [person, "logs", "out"] => self.log_out(person).await,
            [person, "answers", customer] => self.answer(person, customer, words).await,
            [person, "wants", "mails"] => self.want_mails(person, words).await,
            ["Twilio", "refuses", "one", "text"] => {
                let refusal = FaultSpec {
                    to: Some(phone(words).to_owned()),
                    status: Some(400),
                    code: Some(21_602),
                    times: Some(1),
                    ..FaultSpec::new(FaultKind::ApiError)
                };
                self.deskbell.twilio.script_fault(refusal);
            }
            [person, "texts"] => self.text(person, SENDER, words).await,
            [person, "texts", number] => self.text(person, phone(number), words).await,
            _ => panic!("unknown action: {event}"),
        }
    }

    async fn write(&mut self, customer: &str, words: &str) {
        if let Some(chat) = self.chats.get(customer) {
            chat.write(words).await;
        } else {
            // A numeric suffix distinguishes customers with the same name in the script; Deskbell doesn't see
            // it.
            let name = customer.trim_end_matches(char::is_numeric);
            let opening = Opening::saying(words);
            let opening = if name == "Somebody" { opening } else { opening.by(name) };
            let chat = self.deskbell.website.begin(opening).await;
            self.chats.insert(customer.to_owned(), chat);
        }
    }

    async fn flood(&mut self, strangers: &str, words: &str, urgent: bool) {
        let begins = self.clock.now();
        for number in 0..strangers.parse().expect("valid count") {
            self.pass_until(begins.plus(STRANGERS_GAP * number)).await;
            let opening = Opening::saying(words);
            let opening = if urgent { opening.urgent() } else { opening };
            let chat = self.deskbell.website.begin(opening).await;
            self.strangers.push(chat.id);
        }
    }

    async fn want_mails(&self, person: &str, when: &str) {
        let admin = self.deskbell.admin().await;
        let listed = admin
            .recipients()
            .await
            .into_iter()
            .find(|listed| listed["name"] == person)
            .expect("recipient exists");
        let path = format!(
            "/api/v1/notifications/recipients/{}",
            listed["id"].as_str().expect("recipient has an ID")
        );
        let change =
            json!({ "email": format!("{person}@bright.example"), "email_when": when.replace(' ', "_") });
        admin.send(Method::PATCH, &path, Some(&change)).await.succeeded();
    }

    async fn close_strangers(&mut self) {
        let admin = self.deskbell.admin().await;
        for id in self.strangers.drain(..) {
            admin.post(&format!("/api/v1/conversations/{id}/close"), &json!({})).await;
        }
    }

    /// Replies through the link in the last text that names the customer.
    async fn answer(&mut self, person: &str, customer: &str, words: &str) {
        let chat = &self.chats[customer];
        let told = self.deskbell.phone(phone(person));
        let text = told.iter().rev().find(|text| text.body.contains(customer));
        let link = ChatLink::find(&text.expect("recipient was texted about the customer").body);
        let opened = match self.browsers.get(person) {
            Some(browser) => browser.open_another(&link).await,
            None => ChatLink::open(&link).await,
        };
        let browser = opened.unwrap_or_else(|answer| panic!("{person} cannot open {link}: {answer:?}"));
        let answer = browser.reply(chat.id, words).await;
        assert!(answer.status.is_redirection(), "{answer:?}");
        self.browsers.insert(person.to_owned(), browser);
    }

    async fn answer_at_the_desk(&self, customer: &str, words: &str) {
        let path = format!("/api/v1/conversations/{}/messages", self.chats[customer].id);
        let answer = json!({ "client_message_id": Uuid::new_v4(), "body": words });
        self.deskbell.admin().await.post(&path, &answer).await;
    }

    async fn text(&mut self, person: &str, to: &str, words: &str) {
        // Texts are ordered by arrival time, and the clock doesn't advance within a script minute.
        if self.last_text_at == self.clock.now() {
            self.clock.advance(Duration::from_micros(1));
        }
        self.last_text_at = self.clock.now();
        self.renew_presence().await;
        let (from, to) = (
            self.gone.get(person).map_or_else(|| phone(person), String::as_str).to_owned(),
            Some(to.to_owned()),
        );
        let text = NewInbound { from, to, body: words.to_owned(), ..NewInbound::default() };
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
                format!("/api/v1/silenced/{}", self.gone[customer]),
            ),
        };
        self.deskbell.admin().await.send(method, &path, None).await.succeeded();
    }
}
