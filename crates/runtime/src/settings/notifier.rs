//! SMS sending: rate limits, retries, and recovery from lost Twilio responses.

use std::time::Duration;

use serde::Deserialize;

use super::validation::{Section, Validator};

#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NotifierSettings {
    /// Concurrent requests to Twilio in the ordinary lane.
    pub in_flight: usize,
    /// Concurrent requests to Twilio in the lane reserved for urgent notices.
    pub urgent_in_flight: usize,
    /// How long one process may hold a delivery before another may lease it.
    pub lease_ms: u64,
    /// How often the sender polls for due deliveries when nothing wakes it.
    pub claim_poll_ms: u64,
    /// Per sender. Carriers accept 1 from a US long code, 3 from a toll-free number, and about 100 from a
    /// short code.
    pub segments_per_second: f64,
    /// New chats texted immediately per ten minutes, and as many reminders; the rest are bundled into one
    /// text every two minutes. Urgent chats get three times as many. 0 disables this bundling.
    pub chat_texts_per_10_min: usize,
    pub retry_delay_min_ms: u64,
    pub retry_delay_max_ms: u64,
    /// How long to search Twilio for a send with a lost response before it counts as unsent (urgent: 40 s at most).
    pub reconcile_window_ms: u64,
    /// Whether a send that was never found is sent again, marked as a possible repeat; `false` leaves it unknown.
    pub resend_when_unresolved: bool,
    /// How long to wait for a status callback before polling Twilio; 15 s at most if it cannot call back.
    pub receipt_wait_ms: u64,
    /// How long sending pauses after an error in the account's configuration.
    pub circuit_open_ms: u64,
    /// A due notice older than this raises the alarm.
    pub oldest_due_alarm_ms: u64,
}

impl NotifierSettings {
    pub fn lease(&self) -> Duration {
        Duration::from_millis(self.lease_ms)
    }

    pub fn poll_interval(&self) -> Duration {
        Duration::from_millis(self.claim_poll_ms)
    }

    pub fn receipt_wait(&self) -> Duration {
        Duration::from_millis(self.receipt_wait_ms)
    }

    pub fn reconcile_window(&self) -> Duration {
        Duration::from_millis(self.reconcile_window_ms)
    }
}

impl Section for NotifierSettings {
    fn check(&self, check: &mut Validator<'_>) {
        check.in_range("in_flight", self.in_flight, 1, 1000);
        check.in_range("urgent_in_flight", self.urgent_in_flight, 1, 1000);
        check.positive("lease_ms", self.lease_ms);
        check.positive("claim_poll_ms", self.claim_poll_ms);
        check.in_range("segments_per_second", self.segments_per_second, 0.01, 1_000_000.0);
        check.in_range("chat_texts_per_10_min", self.chat_texts_per_10_min, 0, 1000);
        check.positive("retry_delay_min_ms", self.retry_delay_min_ms);
        let detail = format!("expected at least retry_delay_min_ms ({})", self.retry_delay_min_ms);
        check.expect("retry_delay_max_ms", self.retry_delay_max_ms >= self.retry_delay_min_ms, detail);
        check.positive("receipt_wait_ms", self.receipt_wait_ms);
        check.positive("oldest_due_alarm_ms", self.oldest_due_alarm_ms);
    }
}
