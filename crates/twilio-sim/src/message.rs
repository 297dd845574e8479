//! Simulated messages. Status changes are scheduled at creation, and the current status is derived from the
//! message's age, so no background task is needed.

use std::time::Duration;

use deskbell_domain::{Clock as _, SystemClock, Timestamp, sms};
use deskbell_twilio::MessageStatus::{self, Delivered, Failed, Received, Sent, Undelivered};
use serde::Serialize;
use tokio::time::Instant;

use crate::media::Media;
use crate::settings::Outcome;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    Outbound,
    /// Sent because of the webhook's TwiML response to an inbound message.
    Reply,
    Inbound,
}

impl Direction {
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Outbound => "outbound-api",
            Self::Reply => "outbound-reply",
            Self::Inbound => "inbound",
        }
    }
}

#[derive(Clone)]
pub(crate) struct Step {
    /// Time since the message was created.
    pub after: Duration,
    pub status: MessageStatus,
    pub error_code: Option<u32>,
}

/// Schedules the statuses in `start`, then those in `outcome`, `interval` apart.
pub(crate) fn plan_steps(start: &[MessageStatus], outcome: &Outcome, interval: Duration) -> Vec<Step> {
    let statuses = start.iter().cloned().chain(outcome.statuses.iter().map(|name| name.as_str().into()));
    let step = |(index, status): (u32, MessageStatus)| Step {
        after: interval * index,
        error_code: outcome.error_code.filter(|_| matches!(status, Failed | Undelivered)),
        status,
    };
    (0..).zip(statuses).map(step).collect()
}

#[derive(Clone)]
pub(crate) struct Message {
    pub sid: String,
    pub account_sid: String,
    pub direction: Direction,
    pub from: String,
    pub to: String,
    pub body: String,
    pub service_sid: Option<String>,
    pub media: Vec<Media>,
    pub status_callback: Option<String>,
    pub created_at: Timestamp,
    pub created_instant: Instant,
    pub listed_after: Duration,
    /// Never empty.
    pub steps: Vec<Step>,
}

impl Message {
    /// An inbound text, received just now. Other messages are built from it by struct update.
    pub fn new(sid: String, account_sid: &str, from: &str, to: &str, body: &str) -> Self {
        Self {
            sid,
            account_sid: account_sid.to_owned(),
            direction: Direction::Inbound,
            from: from.to_owned(),
            to: to.to_owned(),
            body: body.to_owned(),
            service_sid: None,
            media: Vec::new(),
            status_callback: None,
            created_at: SystemClock.now(),
            created_instant: Instant::now(),
            listed_after: Duration::ZERO,
            steps: vec![Step { after: Duration::ZERO, status: Received, error_code: None }],
        }
    }

    pub fn segments(&self) -> u32 {
        sms::count(&self.body).segments
    }

    pub fn current_step(&self) -> &Step {
        let age = self.created_instant.elapsed();
        self.steps.iter().rfind(|step| step.after <= age).unwrap_or(&self.steps[0])
    }

    /// Twilio's `date_sent`, which inbound messages have too.
    pub fn sent_at(&self) -> Option<Timestamp> {
        let sent = self
            .steps
            .iter()
            .find(|step| matches!(step.status, Sent | Delivered | Undelivered | Received))?;
        (sent.after <= self.created_instant.elapsed()).then(|| self.created_at.plus(sent.after))
    }
}

/// Formats in UTC.
pub(crate) fn strftime(at: Timestamp, format: &str) -> String {
    let at = jiff::Timestamp::from_microsecond(at.as_micros()).expect("timestamp should be in range");
    at.strftime(format).to_string()
}

/// A message snapshot for tests and `/control/messages`.
#[derive(Clone, Debug, Serialize)]
pub struct AcceptedMessage {
    pub sid: String,
    /// `outbound-api`, `outbound-reply` or `inbound`.
    pub direction: &'static str,
    pub to: String,
    pub from: Option<String>,
    pub body: String,
    /// Attachments that have not been deleted.
    pub media: usize,
    pub segments: u32,
    pub status: String,
    pub status_callback: Option<String>,
}

impl From<&Message> for AcceptedMessage {
    fn from(message: &Message) -> Self {
        Self {
            sid: message.sid.clone(),
            direction: message.direction.as_str(),
            to: message.to.clone(),
            from: Some(message.from.clone()),
            body: message.body.clone(),
            media: message.media.iter().filter(|media| media.bytes.is_some()).count(),
            segments: message.segments(),
            status: message.current_step().status.to_string(),
            status_callback: message.status_callback.clone(),
        }
    }
}
