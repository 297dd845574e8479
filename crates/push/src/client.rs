use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::team::push_device::Device;
use deskbell_domain::text::line::preview;
use deskbell_http::ssrf;
use p256::SecretKey;
use reqwest::header::{AUTHORIZATION, CONTENT_ENCODING, CONTENT_TYPE, RETRY_AFTER};
use reqwest::{RequestBuilder, Response};

use crate::encrypt::encrypt;
use crate::vapid::authorization;
use crate::{ServiceAllowlist, service_name};

/// How much of a rejection's body is logged.
const REJECTION_MAX_CHARS: usize = 200;

#[derive(Clone, Copy, Debug)]
pub struct Message<'a> {
    /// JSON.
    pub content: &'a [u8],
    /// How long the push service holds the message for an offline device.
    pub time_to_live: Duration,
    /// Replaces any pending message with the same topic. At most 32 characters of URL-safe Base64.
    pub topic: &'a str,
}

/// The strings go in the delivery log and never include the endpoint.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PushOutcome {
    Accepted,
    /// The subscription has ended.
    Gone,
    /// Trying again will not help.
    Rejected(String),
    /// Includes `Retry-After`, if the service sent it.
    Throttled(Option<Duration>),
    /// The push may have been accepted. Retrying is safe, since devices deduplicate notifications by tag.
    Unavailable(String),
}

#[derive(Debug)]
pub struct Client {
    http: reqwest::Client,
    services: ServiceAllowlist,
    contact: String,
}

impl Client {
    pub fn new(services: ServiceAllowlist, contact: String, timeout: Duration) -> reqwest::Result<Self> {
        Ok(Self { http: services.guard.client(timeout)?, services, contact })
    }

    /// `key` is the private key from [`crate::generate_key`].
    pub async fn push(
        &self,
        key: &[u8],
        device: &Device,
        message: &Message<'_>,
        now: Timestamp,
    ) -> PushOutcome {
        let Some(request) = self.request(key, device, message, now) else {
            return PushOutcome::Rejected(
                "this device's push service is not allowed, or a key is invalid".to_owned(),
            );
        };

        let service = service_name(&device.endpoint);
        match request.send().await {
            Ok(response) => classify_response(response, service).await,
            Err(error) => unanswered(service, &error),
        }
    }

    fn request(
        &self,
        key: &[u8],
        device: &Device,
        message: &Message<'_>,
        now: Timestamp,
    ) -> Option<RequestBuilder> {
        let url = self.services.validate_endpoint(&device.endpoint)?;
        let key = SecretKey::from_slice(key).ok()?;
        let token = authorization(&key, &url.origin().ascii_serialization(), &self.contact, now);

        let body = encrypt(message.content, &device.p256dh, &device.auth)?;

        let request = self
            .http
            .post(url)
            .header(AUTHORIZATION, token)
            .header(CONTENT_ENCODING, "aes128gcm")
            .header(CONTENT_TYPE, "application/octet-stream")
            .header("TTL", message.time_to_live.as_secs())
            .header("Urgency", "high")
            .header("Topic", message.topic);
        Some(request.body(body))
    }
}

pub(crate) fn unanswered(service: &str, error: &reqwest::Error) -> PushOutcome {
    let failure = if error.is_timeout() { "didn't respond" } else { "was unreachable" };
    PushOutcome::Unavailable(format!("{service} {failure}"))
}

pub(crate) fn retry_after(response: &Response) -> Option<Duration> {
    response.headers().get(RETRY_AFTER)?.to_str().ok()?.parse().ok().map(Duration::from_secs)
}

async fn classify_response(response: Response, service: &str) -> PushOutcome {
    let status = response.status().as_u16();
    match status {
        200..=299 => PushOutcome::Accepted,
        404 | 410 => PushOutcome::Gone,
        // Microsoft throttles with 406.
        406 | 429 => PushOutcome::Throttled(retry_after(&response)),
        408 | 500.. => PushOutcome::Unavailable(format!("{service} returned {status}")),
        _ => {
            let body = preview(&ssrf::read_body_prefix(response).await, REJECTION_MAX_CHARS);
            PushOutcome::Rejected(format!("{service} returned {status} {body}").trim_end().to_owned())
        }
    }
}
