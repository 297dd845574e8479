//! Script actions in the mobile app, and the push notifications it shows.

use std::collections::BTreeMap;

use deskbell_domain::Clock as _;
use deskbell_e2e::MobileApp;
use reqwest::Method;
use serde_json::json;
use uuid::Uuid;

use super::{RECIPIENTS, ScriptRunner, phone};

impl ScriptRunner {
    /// `preference` is like "text after 60".
    pub async fn install_app(&mut self, person: &str, preference: &str) {
        let seconds = preference
            .rsplit(' ')
            .next()
            .and_then(|seconds| seconds.parse().ok())
            .expect("valid number of seconds");
        let app = MobileApp::install(&self.deskbell, person, phone(person), seconds).await;
        self.apps.insert(person.to_owned(), (app, 0));
    }

    pub(super) async fn use_app(&self, person: &str, verb: &str, customer: &str, text: &str) {
        let app = &self.apps[person].0;
        let chat = self.chats[customer].id;
        let (path, body) = match verb {
            "opens" => return app.view_chat(chat, None).await,
            "takes" => ("claim", json!({})),
            _ => ("messages", json!({ "client_message_id": Uuid::new_v4(), "body": text })),
        };
        app.user.post(&format!("/api/v1/conversations/{chat}/{path}"), &body).await;
    }

    /// `until` is like "until 16:00".
    pub(super) async fn set_away(&self, person: &str, until: &str) {
        let until = json!({ "away_until": self.parse_time(until.trim_start_matches("until ")) });
        self.apps[person]
            .0
            .user
            .send(Method::PUT, "/api/v1/me/availability", Some(&until))
            .await
            .assert_success();
    }

    pub(super) async fn log_out(&mut self, person: &str) {
        let (app, _) = self.apps.remove(person).expect("app is installed");
        app.user.send(Method::DELETE, "/api/v1/session", None).await.assert_success();
    }

    pub(super) async fn record_pushes(&mut self) {
        let time = self.clock.now().to_string()[11..16].to_owned();
        let opens = self.opens_pushes && ("08:00".."18:00").contains(&&*time);
        let mut shown: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for (name, _) in RECIPIENTS {
            let Some((app, recorded)) = self.apps.get_mut(name) else { continue };
            for push in self.deskbell.twilio.pushes(app.device).split_off(*recorded) {
                *recorded += 1;
                let [title, body] = ["title", "body"]
                    .map(|part| push.content["notification"][part].as_str().unwrap_or_default());
                shown.entry(format!("{title} | {body}")).or_default().push(name);
                if let Some(chat) = push.content["deskbell"]["chat"].as_str().filter(|_| opens) {
                    app.view_chat(chat.parse().expect("valid chat ID"), None).await;
                }
            }
        }
        for (text, people) in shown {
            self.transcript += &format!("{time}    alert to {}: {text}\n", people.join(", "));
        }
    }
}
