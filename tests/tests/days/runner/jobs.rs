//! Script actions for dispatching jobs and following up on leads.

use reqwest::Method;
use serde_json::json;

use super::ScriptRunner;

impl ScriptRunner {
    /// `details` can be "as it is".
    pub(super) async fn assign(&self, customer: &str, person: &str, details: &str) {
        let mut body = match person {
            "nobody" => json!({ "user_id": null }),
            name => json!({ "recipient_id": self.recipient_id(name).await }),
        };
        if details != "as it is" {
            body["job_details"] = json!(details);
        }

        let path = format!("/api/v1/conversations/{}/assign", self.chats[customer].id);
        self.desk().await.post(&path, &body).await;
    }

    pub(super) async fn edit_job(&self, customer: &str, details: &str) {
        let path = format!("/api/v1/conversations/{}/job-details", self.chats[customer].id);
        self.desk()
            .await
            .send(Method::PUT, &path, Some(&json!({ "job_details": details })))
            .await
            .assert_success();
    }

    pub(super) async fn set_outcome(&self, customer: &str, outcome: &str) {
        let path = format!("/api/v1/conversations/{}/outcome", self.chats[customer].id);
        self.desk()
            .await
            .send(Method::PUT, &path, Some(&json!({ "outcome": outcome })))
            .await
            .assert_success();
    }

    /// `expected` is like "Ada, Ben", or "nobody".
    pub(super) async fn assert_gone_quiet(&self, expected: &str) {
        let page = self.desk().await.get("/api/v1/conversations?gone_quiet=true").await;
        let chats = page["conversations"].as_array().expect("the page has chats");
        let names: Vec<_> = chats.iter().filter_map(|chat| chat["name"].as_str()).collect();

        assert_eq!(if names.is_empty() { "nobody".to_owned() } else { names.join(", ") }, expected);
    }
}
