//! A provider with lost and late responses, lost, duplicated and reordered receipts, and a lagging list.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{Lookup, ProviderStatus, Rejection, SendOutcome, StatusReport};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::{AttemptId, Clock, ManualClock, Timestamp};
use deskbell_sms_notifier::engine::AttemptReport;
use deskbell_sms_notifier::providers::{
    self, LookupQuery, LookupResult, SendRequest, SendResult, SmsProvider,
};
use rand::RngExt as _;
use rand::rngs::StdRng;

/// Must be less than the reconciliation window.
const LAG_MAX_S: u64 = 90;

#[derive(Clone, Debug)]
pub struct AcceptedMessage {
    pub attempt_id: AttemptId,
    pub to: String,
    pub body: String,
    pub sid: String,
    pub at: Timestamp,
    pub listed_at: Timestamp,
    /// The final status, whether or not its receipt arrives.
    pub final_status: StatusReport,
}

#[derive(Debug, Default)]
pub struct Records {
    pub accepted: Vec<AcceptedMessage>,
    /// Receipts not yet delivered.
    pub receipts: Vec<AttemptReport>,
    pub ambiguous: usize,
    pub rate_limited: usize,
    pub early_receipts: usize,
    pub failed_lookups: usize,
    /// Numbers with a lookup in progress.
    active_lookups: HashSet<String>,
}

#[derive(Debug)]
pub struct FlakyProvider {
    pub records: Mutex<Records>,
    chat_numbers: [String; 2],
    pub faulty: std::sync::atomic::AtomicBool,
    clock: Arc<ManualClock>,
    rng: Arc<Mutex<StdRng>>,
}

impl FlakyProvider {
    pub fn new(clock: Arc<ManualClock>, rng: Arc<Mutex<StdRng>>) -> Self {
        Self {
            records: Mutex::default(),
            chat_numbers: ["+14155550001", "+14155550002"].map(str::to_owned),
            faulty: true.into(),
            clock,
            rng,
        }
    }

    fn roll(&self) -> u32 {
        if self.is_faulty() { self.rng.lock().unwrap().random_range(0..100) } else { 100 }
    }

    pub fn is_faulty(&self) -> bool {
        self.faulty.load(std::sync::atomic::Ordering::SeqCst)
    }

    /// Accepts the message and queues its receipts in random order; some are lost or duplicated.
    fn accept(&self, text: &SendRequest<'_>) -> String {
        let mut rng = self.rng.lock().unwrap();
        let mut records = self.records.lock().unwrap();
        let sid = format!("SM{:032x}", records.accepted.len());
        let now = self.clock.now();
        let final_status = match rng.random_range(0..10) {
            0 => ProviderStatus::Undelivered,
            1 => ProviderStatus::Failed,
            2 => ProviderStatus::Sent,
            _ => ProviderStatus::Delivered,
        };
        let is_transient = rng.random_range(0..4) == 0;
        let lag = Duration::from_secs(rng.random_range(0..LAG_MAX_S));
        let report_of = |status| {
            let bad = matches!(status, ProviderStatus::Undelivered | ProviderStatus::Failed);
            let retry_after = (bad && is_transient).then_some(Duration::ZERO);
            StatusReport { status, code: bad.then_some(30_008), rejection: None, retry_after }
        };
        for status in [ProviderStatus::Accepted, ProviderStatus::Sent, final_status] {
            let copies = match rng.random_range(0..10) {
                0 => 0,
                1 => 2,
                _ => 1,
            };
            let report = AttemptReport {
                attempt_id: text.attempt_id,
                sid: sid.clone(),
                status_text: format!("{status:?}"),
                report: report_of(status),
            };
            for _ in 0..copies {
                let index = rng.random_range(0..=records.receipts.len());
                records.receipts.insert(index, report.clone());
            }
        }
        records.accepted.push(AcceptedMessage {
            attempt_id: text.attempt_id,
            to: text.to.to_owned(),
            body: text.body.to_owned(),
            sid: sid.clone(),
            at: now,
            listed_at: now.plus(lag),
            final_status: report_of(final_status),
        });
        sid
    }
}

fn send_result(outcome: SendOutcome) -> SendResult {
    SendResult { outcome, status: None, code: None }
}

#[async_trait]
impl providers::Provider for FlakyProvider {
    fn name(&self) -> &'static str {
        "twilio"
    }

    async fn send(&self, text: &SendRequest<'_>) -> SendResult {
        let sent = self.simulate_send(text);
        // The outcome is decided; the response is still in flight.
        tokio::task::yield_now().await;
        sent
    }

    async fn fetch_status(&self, sid: &str) -> Option<LookupResult> {
        if self.roll() < 30 {
            self.records.lock().unwrap().failed_lookups += 1;
            return None;
        }
        let records = self.records.lock().unwrap();
        let accepted = records.accepted.iter().find(|accepted| accepted.sid == sid)?;
        Some(LookupResult {
            lookup: Lookup::Found(accepted.final_status),
            sid: Some(accepted.sid.clone()),
            status: None,
            code: accepted.final_status.code,
        })
    }

    async fn look_up(&self, to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        assert!(
            self.records.lock().unwrap().active_lookups.insert(to.to_owned()),
            "lookups for one number are batched"
        );
        tokio::task::yield_now().await;
        self.records.lock().unwrap().active_lookups.remove(to);
        if self.roll() < 30 {
            self.records.lock().unwrap().failed_lookups += 1;
            return vec![LookupResult::empty(Lookup::Failed); attempts.len()];
        }
        attempts.iter().map(|attempt| self.find(to, attempt)).collect()
    }
}

impl SmsProvider for FlakyProvider {
    fn sender(&self) -> &'static str {
        "+15005550006"
    }

    fn chat_numbers(&self) -> &[String] {
        &self.chat_numbers
    }

    fn kind(&self) -> SenderKind {
        SenderKind::TwoWay
    }
}

impl FlakyProvider {
    fn find(&self, to: &str, query: &LookupQuery<'_>) -> LookupResult {
        let now = self.clock.now();
        let records = self.records.lock().unwrap();
        let is_match = |accepted: &&AcceptedMessage| {
            accepted.to == to
                && accepted.body.contains(query.reference)
                && accepted.listed_at <= now
                && accepted.at >= query.started_at
        };
        records.accepted.iter().find(is_match).map_or_else(
            || LookupResult::empty(Lookup::Missing),
            |accepted| LookupResult {
                lookup: Lookup::Found(ProviderStatus::Accepted.into()),
                sid: Some(accepted.sid.clone()),
                status: None,
                code: None,
            },
        )
    }

    fn simulate_send(&self, text: &SendRequest<'_>) -> SendResult {
        match self.roll() {
            // Accepted, but the response is lost.
            0..15 => {
                self.accept(text);
                self.records.lock().unwrap().ambiguous += 1;
                send_result(SendOutcome::Ambiguous)
            }
            // Not accepted, but the caller cannot tell.
            15..25 => {
                self.records.lock().unwrap().ambiguous += 1;
                send_result(SendOutcome::Ambiguous)
            }
            25..35 => {
                self.records.lock().unwrap().rate_limited += 1;
                send_result(SendOutcome::RateLimited { retry_after: None })
            }
            35..40 => send_result(SendOutcome::NotSent),
            40..43 => {
                send_result(SendOutcome::Rejected { code: Some(20_003), rejection: Rejection::Configuration })
            }
            43..45 => {
                send_result(SendOutcome::Rejected { code: Some(21_602), rejection: Rejection::Request })
            }
            _ => {
                let sid = self.accept(text);
                send_result(SendOutcome::Accepted { sid, report: ProviderStatus::Accepted.into() })
            }
        }
    }
}

/// A mail server that fails in the same ways, and has neither receipts nor a list.
#[derive(Debug)]
pub struct FlakyEmailServer(pub Arc<FlakyProvider>);

#[async_trait]
impl providers::Provider for FlakyEmailServer {
    fn name(&self) -> &'static str {
        "mail"
    }

    async fn send(&self, email: &SendRequest<'_>) -> SendResult {
        let mut sent = self.0.simulate_send(email);
        self.0.records.lock().unwrap().receipts.retain(|receipt| receipt.attempt_id != email.attempt_id);
        match &mut sent.outcome {
            SendOutcome::Accepted { report, .. } => *report = ProviderStatus::Sent.into(),
            SendOutcome::Rejected { rejection: rejection @ Rejection::Configuration, .. } => {
                *rejection = Rejection::Sender;
            }
            _ => {}
        }
        tokio::task::yield_now().await;
        sent
    }
}
