//! Script actions in the mobile app, and the push notifications it shows.

use std::collections::BTreeMap;

use deskbell_domain::Clock as _;
use deskbell_e2e::App;
use reqwest::Method;
use serde_json::json;
use uuid::Uuid;

use super::{Company, PEOPLE, phone};

impl Company {
    /// `preference` is like "text after 60".
    pub async fn install(&mut self, person: &str, wish: &str) {
        let seconds = wish
            .rsplit(' ')
            .next()
            .and_then(|seconds| seconds.parse().ok())
            .expect("valid number of seconds");
        let app = App::install(&self.deskbell, person, phone(person), seconds).await;
        self.apps.insert(person.to_owned(), (app, 0));
    }

    pub(super) async fn use_app(&self, person: &str, verb: &str, customer: &str, words: &str) {
        let (app, chat) = (&self.apps[person].0, self.chats[customer].id);
        let (path, body) = match verb {
            "opens" => return app.look_at(chat, None).await,
            "takes" => ("claim", json!({})),
            _ => ("messages", json!({ "client_message_id": Uuid::new_v4(), "body": words })),
        };
        app.user.post(&format!("/api/v1/conversations/{chat}/{path}"), &body).await;
    }

    /// `until` is like "until 16:00".
    pub(super) async fn go_away(&self, person: &str, until: &str) {
        let until = json!({ "away_until": self.at(until.trim_start_matches("until ")) });
        self.apps[person].0.user.send(Method::PUT, "/api/v1/me/availability", Some(&until)).await.succeeded();
    }

    pub(super) async fn log_out(&mut self, person: &str) {
        let (app, _) = self.apps.remove(person).expect("app is installed");
        app.user.send(Method::DELETE, "/api/v1/session", None).await.succeeded();
    }

    pub(super) async fn tell_of_alerts(&mut self) {
        let time = self.clock.now().to_string()[11..16].to_owned();
        let looks = self.look_at_alerts && ("08:00".."18:00").contains(&&*time);
        let mut shown: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        for (name, _) in PEOPLE {
            let Some((app, told)) = self.apps.get_mut(name) else { continue };
            for push in self.deskbell.twilio.pushes(app.device).split_off(*told) {
                *told += 1;
                let [title, body] = ["title", "body"]
                    .map(|part| push.content["notification"][part].as_str().unwrap_or_default());
                shown.entry(format!("{title} | {body}")).or_default().push(name);
                if let Some(chat) = push.content["deskbell"]["chat"].as_str().filter(|_| looks) {
                    app.look_at(chat.parse().expect("valid chat ID"), None).await;
                }
            }
        }
        for (words, people) in shown {
            self.told += &format!("{time}    alert to {}: {words}\n", people.join(", "));
        }
    }
}
