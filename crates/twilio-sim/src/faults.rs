//! Fault injection: matches requests against scripted faults and produces the failing responses.

use std::io;
use std::time::Duration;

use bytes::Bytes;
use futures_util::{Stream, StreamExt as _, stream};
use http_body_util::{BodyExt as _, StreamBody};
use hyper::StatusCode;
use hyper::body::Frame;
use hyper::header::{CONTENT_LENGTH, RETRY_AFTER};

use crate::api::ApiError;
use crate::server::{Reply, WireResponse, full_response, reply};

const INTERNAL_ERROR: ApiError =
    ApiError::new(StatusCode::INTERNAL_SERVER_ERROR, 20500, "Internal Server Error");
const TOO_MANY_REQUESTS: ApiError = ApiError::new(StatusCode::TOO_MANY_REQUESTS, 20429, "Too Many Requests");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// Accepts the message and closes the connection without responding.
    AcceptThenDrop,
    AcceptThen500,
    Error500,
    /// Hangs for `delay_ms` (forever if unset), then closes the connection.
    Hang,
    /// Accepts the message and streams the response over `delay_ms`.
    SlowBody,
    /// Accepts the message and cuts the response off halfway.
    TruncatedJson,
    /// A proxy's error page.
    Html502,
    RateLimited,
    Unauthorized,
    /// Resets the connection without processing the request.
    ResetBeforeReading,
    /// An error in Twilio's format, with `status` and `code`.
    ApiError,
}

/// Applies to both messages and calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
    Create,
    List,
}

#[derive(Clone, Debug)]
pub struct FaultSpec {
    pub kind: FaultKind,
    pub on: Operation,
    /// Matches only requests with this `To`.
    pub to: Option<String>,
    /// Triggers only on every nth matching request.
    pub every: Option<u64>,
    /// The maximum number of times to trigger.
    pub times: Option<u64>,
    pub delay_ms: Option<u64>,
    /// Makes `Hang` and `Html502` accept the message first.
    pub accept: bool,
    pub retry_after: Option<String>,
    pub status: Option<u16>,
    pub code: Option<u32>,
}

impl FaultSpec {
    /// Triggers on every request to create a message or call.
    pub fn new(kind: FaultKind) -> Self {
        Self {
            kind,
            on: Operation::Create,
            to: None,
            every: None,
            times: None,
            delay_ms: None,
            accept: false,
            retry_after: None,
            status: None,
            code: None,
        }
    }

    /// The request takes effect only if `process` is awaited.
    pub(crate) async fn respond(&self, process: impl Future<Output = Reply>) -> WireResponse {
        let delay = self.delay_ms.map(Duration::from_millis);
        let closed = Err(io::ErrorKind::ConnectionAborted.into());
        match self.kind {
            FaultKind::AcceptThenDrop => {
                process.await;
                closed
            }
            FaultKind::AcceptThen500 => {
                process.await;
                self.reject(INTERNAL_ERROR)
            }
            FaultKind::Error500 => self.reject(INTERNAL_ERROR),
            FaultKind::Hang => {
                if self.accept {
                    process.await;
                }
                tokio::time::sleep(delay.unwrap_or(Duration::MAX)).await;
                closed
            }
            FaultKind::SlowBody => slow_response(process.await, delay.unwrap_or(Duration::from_secs(2))),
            FaultKind::TruncatedJson => truncated_response(process.await),
            FaultKind::Html502 => {
                if self.accept {
                    process.await;
                }
                full_response(reply(StatusCode::BAD_GATEWAY, "text/html", "<h1>502 Bad Gateway</h1>"))
            }
            FaultKind::RateLimited => self.reject(TOO_MANY_REQUESTS),
            FaultKind::Unauthorized => self.reject(ApiError::UNAUTHORIZED),
            FaultKind::ResetBeforeReading => Err(io::ErrorKind::ConnectionReset.into()),
            FaultKind::ApiError => {
                let status = StatusCode::from_u16(self.status.unwrap_or(400)).expect("invalid HTTP status");
                self.reject(ApiError::new(
                    status,
                    self.code.unwrap_or(20422),
                    "Rejected by a simulated fault",
                ))
            }
        }
    }

    fn reject(&self, error: ApiError) -> WireResponse {
        let mut reply = error.into_reply();
        if let Some(value) = &self.retry_after {
            reply.headers_mut().insert(RETRY_AFTER, value.parse().expect("invalid header value"));
        }
        full_response(reply)
    }
}

fn slow_response(reply: Reply, total: Duration) -> WireResponse {
    let chunks: Vec<Bytes> =
        reply.body().chunks(reply.body().len().div_ceil(10)).map(Bytes::copy_from_slice).collect();
    let delayed = move |chunk| async move {
        tokio::time::sleep(total / 10).await;
        Ok(chunk)
    };
    streamed_response(reply, stream::iter(chunks).then(delayed))
}

fn truncated_response(reply: Reply) -> WireResponse {
    let half = reply.body().slice(..reply.body().len() / 2);
    let flushed = |chunk| async move {
        // Lets hyper write the first half before it sees the error.
        tokio::task::yield_now().await;
        chunk
    };
    streamed_response(
        reply,
        stream::iter([Ok(half), Err(io::ErrorKind::ConnectionAborted.into())]).then(flushed),
    )
}

/// Sets `Content-Length` from the original body, but sends `chunks`.
fn streamed_response(
    mut reply: Reply,
    chunks: impl Stream<Item = io::Result<Bytes>> + Send + 'static,
) -> WireResponse {
    let length = reply.body().len();
    reply.headers_mut().insert(CONTENT_LENGTH, length.into());
    Ok(reply.map(|_| StreamBody::new(chunks.map(|chunk| chunk.map(Frame::data))).boxed_unsync()))
}

#[derive(Default)]
pub(crate) struct Faults {
    scripted: Vec<ScriptedFault>,
    /// Not reset when faults are cleared.
    pub total_triggered: usize,
}

struct ScriptedFault {
    spec: FaultSpec,
    matched: u64,
    triggered: u64,
}

impl Faults {
    pub fn add(&mut self, spec: FaultSpec) {
        self.scripted.push(ScriptedFault { spec, matched: 0, triggered: 0 });
    }

    pub fn clear(&mut self) {
        self.scripted.clear();
    }

    /// Counts the request against every matching fault and returns the first one that's due.
    pub fn trigger(&mut self, operation: Operation, to: Option<&str>) -> Option<FaultSpec> {
        let mut chosen = None;
        for ScriptedFault { spec, matched, triggered } in &mut self.scripted {
            if spec.on != operation || spec.to.as_deref().is_some_and(|only| Some(only) != to) {
                continue;
            }
            *matched += 1;
            let is_due = spec.times.is_none_or(|times| *triggered < times)
                && spec.every.is_none_or(|every| matched.is_multiple_of(every));
            if is_due && chosen.is_none() {
                *triggered += 1;
                self.total_triggered += 1;
                chosen = Some(spec.clone());
            }
        }
        chosen
    }
}
