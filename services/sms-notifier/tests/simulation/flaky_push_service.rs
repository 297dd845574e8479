//! A push service that returns every kind of error and never delivers the pushes it accepts.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::Timestamp;
use deskbell_domain::team::push_device::Device;
use deskbell_push::{Message, PushOutcome};
use deskbell_sms_notifier::providers::PushService;
use rand::RngExt as _;
use rand::rngs::StdRng;

#[derive(Debug)]
pub struct FlakyPushService(pub Arc<Mutex<StdRng>>);

#[async_trait]
impl PushService for FlakyPushService {
    async fn push(&self, _: &[u8], _: &Device, _: &Message<'_>, _: Timestamp) -> PushOutcome {
        match self.0.lock().unwrap().random_range(0..12) {
            0 => PushOutcome::Gone,
            1 => PushOutcome::Rejected("403".to_owned()),
            2 => PushOutcome::Throttled(Some(Duration::from_secs(86_400))),
            3 | 4 => PushOutcome::Unavailable("500".to_owned()),
            _ => PushOutcome::Accepted,
        }
    }
}
