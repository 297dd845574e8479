//! A provider with lost and late responses, lost, duplicated and reordered receipts, and a lagging list.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::delivery::{Lookup, ProviderStatus, Rejection, SendOutcome, StatusReport};
use deskbell_domain::reaching::SenderKind;
use deskbell_domain::{AttemptId, Clock, ManualClock, Timestamp};
use deskbell_sms_notifier::engine::Report;
use deskbell_sms_notifier::providers::{self, LookupQuery, LookupResult, Outgoing, Sent};
use rand::RngExt as _;
use rand::rngs::StdRng;

/// Must be less than the reconciliation window.
const LAG_MAX_S: u64 = 90;

#[derive(Clone, Debug)]
pub struct Taken {
    pub attempt_id: AttemptId,
    pub to: String,
    pub body: String,
    pub sid: String,
    pub at: Timestamp,
    pub listed_at: Timestamp,
    /// The final status, whether or not its receipt arrives.
    pub last: StatusReport,
}

#[derive(Debug, Default)]
pub struct Records {
    pub taken: Vec<Taken>,
    /// Receipts not yet delivered.
    pub receipts: Vec<Report>,
    pub ambiguous: usize,
    pub limited: usize,
    pub early: usize,
    pub silent: usize,
    /// Numbers with a lookup in progress.
    searched: HashSet<String>,
}

#[derive(Debug)]
pub struct Provider {
    pub records: Mutex<Records>,
    chat_numbers: [String; 2],
    pub faulty: std::sync::atomic::AtomicBool,
    clock: Arc<ManualClock>,
    rng: Arc<Mutex<StdRng>>,
}

impl Provider {
    pub fn new(clock: Arc<ManualClock>, rng: Arc<Mutex<StdRng>>) -> Self {
        Self {
            records: Mutex::default(),
            chat_numbers: ["+14155550001", "+14155550002"].map(str::to_owned),
            faulty: true.into(),
            clock,
            rng,
        }
    }

    fn draw(&self) -> u32 {
        if self.is_faulty() { self.rng.lock().unwrap().random_range(0..100) } else { 100 }
    }

    pub fn is_faulty(&self) -> bool {
        self.faulty.load(std::sync::atomic::Ordering::SeqCst)
    }

    /// Accepts the message and queues its receipts in random order; some are lost or duplicated.
    fn take(&self, text: &Outgoing<'_>) -> String {
        let mut rng = self.rng.lock().unwrap();
        let mut records = self.records.lock().unwrap();
        let sid = format!("SM{:032x}", records.taken.len());
        let now = self.clock.now();
        let last = match rng.random_range(0..10) {
            0 => ProviderStatus::Undelivered,
            1 => ProviderStatus::Failed,
            2 => ProviderStatus::Sent,
            _ => ProviderStatus::Delivered,
        };
        let is_transient = rng.random_range(0..4) == 0;
        let lag = Duration::from_secs(rng.random_range(0..LAG_MAX_S));
        let report_of = |status| {
            let bad = matches!(status, ProviderStatus::Undelivered | ProviderStatus::Failed);
            let repeat_after = (bad && is_transient).then_some(Duration::ZERO);
            StatusReport { status, code: bad.then_some(30_008), rejection: None, repeat_after }
        };
        for status in [ProviderStatus::Accepted, ProviderStatus::Sent, last] {
            let copies = match rng.random_range(0..10) {
                0 => 0,
                1 => 2,
                _ => 1,
            };
            let report = Report {
                attempt_id: text.attempt_id,
                sid: sid.clone(),
                status_text: format!("{status:?}"),
                report: report_of(status),
            };
            for _ in 0..copies {
                let place = rng.random_range(0..=records.receipts.len());
                records.receipts.insert(place, report.clone());
            }
        }
        records.taken.push(Taken {
            attempt_id: text.attempt_id,
            to: text.to.to_owned(),
            body: text.body.to_owned(),
            sid: sid.clone(),
            at: now,
            listed_at: now.plus(lag),
            last: report_of(last),
        });
        sid
    }
}

fn ended(outcome: SendOutcome) -> Sent {
    Sent { outcome, status: None, code: None }
}

#[async_trait]
impl providers::Provider for Provider {
    fn name(&self) -> &'static str {
        "twilio"
    }

    fn sender(&self) -> &'static str {
        "+15005550006"
    }

    fn chat_numbers(&self) -> &[String] {
        &self.chat_numbers
    }

    fn kind(&self) -> SenderKind {
        SenderKind::TwoWay
    }

    async fn send(&self, text: &Outgoing<'_>) -> Sent {
        let sent = self.decide(text);
        // The outcome is decided; the response is still in flight.
        tokio::task::yield_now().await;
        sent
    }

    fn claims_for(&self) -> &'static [&'static str] {
        &["twilio"]
    }

    async fn ask(&self, sid: &str) -> Option<LookupResult> {
        if self.draw() < 30 {
            self.records.lock().unwrap().silent += 1;
            return None;
        }
        let records = self.records.lock().unwrap();
        let taken = records.taken.iter().find(|taken| taken.sid == sid)?;
        Some(LookupResult {
            lookup: Lookup::Found(taken.last),
            sid: Some(taken.sid.clone()),
            status: None,
            code: taken.last.code,
        })
    }

    async fn look_up(&self, to: &str, attempts: &[LookupQuery<'_>]) -> Vec<LookupResult> {
        assert!(
            self.records.lock().unwrap().searched.insert(to.to_owned()),
            "lookups for one number are batched"
        );
        tokio::task::yield_now().await;
        self.records.lock().unwrap().searched.remove(to);
        if self.draw() < 30 {
            self.records.lock().unwrap().silent += 1;
            return vec![LookupResult::nothing(Lookup::NoAnswer); attempts.len()];
        }
        attempts.iter().map(|attempt| self.find(to, attempt)).collect()
    }
}

impl Provider {
    fn find(&self, to: &str, query: &LookupQuery<'_>) -> LookupResult {
        let (now, records) = (self.clock.now(), self.records.lock().unwrap());
        let own = |taken: &&Taken| {
            taken.to == to
                && taken.body.contains(query.reference)
                && taken.listed_at <= now
                && taken.at >= query.started_at
        };
        records.taken.iter().find(own).map_or_else(
            || LookupResult::nothing(Lookup::Missing),
            |taken| LookupResult {
                lookup: Lookup::Found(ProviderStatus::Accepted.into()),
                sid: Some(taken.sid.clone()),
                status: None,
                code: None,
            },
        )
    }

    fn decide(&self, text: &Outgoing<'_>) -> Sent {
        match self.draw() {
            // Accepted, but the response is lost.
            0..15 => {
                self.take(text);
                self.records.lock().unwrap().ambiguous += 1;
                ended(SendOutcome::Ambiguous)
            }
            // Not accepted, but the caller cannot tell.
            15..25 => {
                self.records.lock().unwrap().ambiguous += 1;
                ended(SendOutcome::Ambiguous)
            }
            25..35 => {
                self.records.lock().unwrap().limited += 1;
                ended(SendOutcome::RateLimited { retry_after: None })
            }
            35..40 => ended(SendOutcome::NotSent),
            40..43 => {
                ended(SendOutcome::Rejected { code: Some(20_003), rejection: Rejection::Configuration })
            }
            43..45 => ended(SendOutcome::Rejected { code: Some(21_602), rejection: Rejection::Request }),
            _ => {
                let sid = self.take(text);
                ended(SendOutcome::Accepted { sid, report: ProviderStatus::Accepted.into() })
            }
        }
    }
}

/// A mail server that fails in the same ways, and has neither receipts nor a list.
#[derive(Debug)]
pub struct MailServer(pub Arc<Provider>);

#[async_trait]
impl providers::Provider for MailServer {
    fn name(&self) -> &'static str {
        "mail"
    }

    fn sender(&self) -> &'static str {
        "mail"
    }

    fn kind(&self) -> SenderKind {
        SenderKind::OneWay
    }

    fn claims_for(&self) -> &'static [&'static str] {
        &["mail"]
    }

    async fn send(&self, mail: &Outgoing<'_>) -> Sent {
        let mut sent = self.0.decide(mail);
        self.0.records.lock().unwrap().receipts.retain(|receipt| receipt.attempt_id != mail.attempt_id);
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
