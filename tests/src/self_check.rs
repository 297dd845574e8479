//! Observes the self-check.

use serde_json::Value;

use crate::{Deployment, EVENTUALLY, eventually};

impl Deployment {
    /// Waits for this many complete runs. Each saves its state twice.
    pub async fn wait_for_self_checks(&self, runs: u64) {
        let database = self.database();
        let version = async || {
            let rows: Vec<Value> =
                database.rows("'version', version", "FROM settings WHERE section = 'self_check'").await;
            rows.first().and_then(|row| row["version"].as_u64()).unwrap_or(0)
        };
        let target = version().await + 2 * (runs + 1);
        eventually("the self-check runs", EVENTUALLY, async || (version().await >= target).then_some(()))
            .await;
    }

    /// The subjects of the emails to one address.
    pub fn subjects_to(&self, address: &str) -> Vec<String> {
        self.smtp
            .emails()
            .into_iter()
            .filter(|email| email.to == address)
            .map(|email| email.subject)
            .collect()
    }
}
