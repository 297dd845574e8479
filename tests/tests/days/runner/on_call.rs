//! Script actions for on-call rotations and phone calls.

use std::collections::BTreeMap;

use deskbell_domain::{Clock as _, Timestamp};
use deskbell_e2e::EVENTUALLY;
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::CallAction;
use serde_json::{Value, json};
use uuid::Uuid;

use super::{RECIPIENTS, ScriptRunner, phone};

impl ScriptRunner {
    /// `names` is like "Mia, Leo", or "nobody". Shifts change daily at 8 AM, and urgent chats trigger a call
    /// after 3 minutes.
    pub(super) async fn set_rotation(&self, names: &str) {
        let mut members = Vec::new();
        for name in names.split(", ").filter(|name| *name != "nobody") {
            members.push(self.recipient_id(name).await);
        }
        let rotation = json!({ "every": "day", "since": self.day.to_string()[..10], "at": "08:00" });
        let group =
            json!({ "id": Uuid::new_v4(), "name": "Plumbers", "members": members, "turns": rotation });
        let change = |routing: &mut Value| {
            routing["groups"] = if members.is_empty() { json!([]) } else { json!([group]) };
            routing["urgent"]["call_after_min"] = json!(3);
        };
        self.deskbell.admin().await.change_routing(change).await;
    }

    /// `names` is like "Mia, Sam".
    pub(super) async fn set_office(&mut self, names: &str) {
        let mut office = Vec::new();
        for name in names.split(", ") {
            office.push(self.recipient_id(name).await);
        }
        let change = |routing: &mut Value| routing["groups"][0]["business_hours_members"] = json!(office);
        self.desk().await.change_routing(change).await;
        self.has_office = true;
    }

    pub(super) async fn close_for_holiday(&self) {
        let today = self.clock.now().to_string();
        let change = |settings: &mut Value| settings["opening_hours"]["holidays"] = json!([today[..10]]);
        self.desk().await.change_settings(change).await;
    }

    /// Nothing is due in the database at opening or closing time, so this compares it with the schedule. Returns the
    /// next closing time. Opening time is also a shift change, which is in the database.
    pub(super) async fn settle_office(&self) -> Option<Timestamp> {
        if !self.has_office {
            return None;
        }

        let office = self.desk().await.get("/api/v1/on-call").await["office"][0].clone();
        let database = self.deskbell.database();
        let has_noticed =
            async || (database.count("duties WHERE is_office_first").await > 0) == office.is_object();
        wait_until("opening or closing is noticed", EVENTUALLY, has_noticed).await;
        office["until"].as_str().map(|until| until.parse().expect("valid time"))
    }

    pub(super) async fn call_immediately(&self) {
        self.deskbell
            .admin()
            .await
            .change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0))
            .await;
    }

    /// `when` is like "until 20:00" or "from 18:00 until 20:00".
    pub(super) async fn cover_shift(&self, person: &str, other: &str, when: &str) {
        let (from, until) = when.split_once("until ").expect("shift has an end time");
        let from = from.trim().strip_prefix("from ").map(|from| self.parse_time(from));
        let until = self.parse_time(until);
        let time_off = json!({ "recipient_id": self.recipient_id(other).await, "instead_id": self.recipient_id(person).await, "from": from, "until": until });
        self.deskbell.admin().await.post("/api/v1/time-off", &time_off).await;
    }

    /// `until` is like "until 20:00".
    pub(super) async fn take_time_off(&self, person: &str, until: &str) {
        let until = self.parse_time(until.trim_start_matches("until "));
        let time_off = json!({ "recipient_id": self.recipient_id(person).await, "until": until });
        self.desk().await.post("/api/v1/time-off", &time_off).await;
    }

    /// `how` is a key, or "voicemail".
    pub(super) async fn pick_up(&self, person: &str, how: &str) {
        let call = self.deskbell.twilio.calls().into_iter().rfind(|call| call.to == phone(person));
        let how = how.parse().map_or(CallAction::Voicemail, CallAction::Press);
        self.deskbell.twilio.respond_to_call(&call.expect("recipient was called").sid, how).await;
    }

    pub(super) fn record_calls(&mut self) {
        let calls = self.deskbell.twilio.calls().split_off(self.calls);
        self.calls += calls.len();
        let mut by_script: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for (name, number) in RECIPIENTS {
            for call in calls.iter().filter(|call| call.to == number) {
                by_script.entry(&call.said).or_default().push(name);
            }
        }
        for (script, people) in by_script {
            self.transcript += &format!(
                "{}    call to {}: {script}\n",
                &self.clock.now().to_string()[11..16],
                people.join(", ")
            );
        }
    }

    pub(super) async fn recipient_id(&self, name: &str) -> Value {
        let recipients = self.desk().await.recipients().await;
        recipients.into_iter().find(|person| person["name"] == name).expect("recipient exists")["id"].take()
    }
}
