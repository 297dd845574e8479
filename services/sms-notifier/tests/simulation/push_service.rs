//! A push service that returns every kind of error and never delivers the pushes it accepts.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use deskbell_domain::Timestamp;
use deskbell_domain::people::device::Device;
use deskbell_push::{Answer, Message};
use deskbell_sms_notifier::engine::PushService;
use rand::RngExt as _;
use rand::rngs::StdRng;

#[derive(Debug)]
pub struct Unreliable(pub Arc<Mutex<StdRng>>);

#[async_trait]
impl PushService for Unreliable {
    async fn push(&self, _: &[u8], _: &Device, _: &Message<'_>, _: Timestamp) -> Answer {
        match self.0.lock().unwrap().random_range(0..12) {
            0 => Answer::Gone,
            1 => Answer::Refused("403".to_owned()),
            2 => Answer::Busy(Some(Duration::from_secs(86_400))),
            3 | 4 => Answer::Unavailable("500".to_owned()),
            _ => Answer::Accepted,
        }
    }
}
