//! Script actions for calls from and to customers.

use deskbell_domain::Clock as _;
use deskbell_domain::incoming_calls::POSTED_AFTER_PARTIAL;
use deskbell_e2e::SENDER;
use deskbell_twilio_sim::CallAction::{HangUp, Press, SayAndHangUp};
use deskbell_twilio_sim::{NewIncomingCall, SimCall};
use serde_json::json;

use super::ScriptRunner;

impl ScriptRunner {
    /// `input` is "nothing" or the caller's words, which may follow "9, ".
    pub(super) async fn call(&mut self, customer: &str, input: &str) {
        let SimCall { said, replies, .. } =
            self.leave_message(&self.offline_customers[customer], input).await;
        let heard = [vec![said], replies].concat().join(" ");
        self.transcript +=
            &format!("{}    {customer} hears: {heard}\n", &self.clock.now().to_string()[11..16]);
    }

    pub(super) async fn robocalls(&mut self, count: &str, speech: &str) {
        for index in 0..count.parse().expect("valid count") {
            self.leave_message(&format!("+4474001239{index:02}"), speech).await;
        }
        self.advance_to(self.clock.now().plus(POSTED_AFTER_PARTIAL)).await;
        let calls =
            self.deskbell.admin().await.get("/api/v1/conversations?needs_answer=true&limit=200").await;
        let ids = calls["conversations"].as_array().into_iter().flatten().map(|chat| chat["id"].clone());
        self.flood_chats = ids.flat_map(serde_json::from_value).collect();
    }

    pub(super) async fn find_chat(&self, name: &str) -> serde_json::Value {
        self.desk().await.get(&format!("/api/v1/conversations?q={name}")).await["conversations"][0].take()
    }

    pub(super) async fn log_call(&self, name: &str) {
        let admin = self.desk().await;
        let chat = self.find_chat(name).await;
        let path = format!("/api/v1/conversations/{}/calls", chat["id"].as_str().expect("the chat exists"));
        admin.post(&path, &json!({ "spoke": true, "seen": chat["last_seq"] })).await;
    }

    async fn leave_message(&self, from: &str, input: &str) -> SimCall {
        let twilio = &self.deskbell.twilio;
        let call = twilio
            .place_call(NewIncomingCall {
                from: from.to_owned(),
                to: SENDER.to_owned(),
                forwarded_from: None,
            })
            .await;
        let speech = input.trim_start_matches("9, ");
        if speech != input {
            twilio.respond_to_call(&call.sid, Press('9')).await;
        }
        twilio
            .respond_to_call(
                &call.sid,
                if speech == "nothing" { HangUp } else { SayAndHangUp(speech.to_owned()) },
            )
            .await
    }
}
