//! Reads request bodies with size and time limits. Compressed bodies are refused: kilobytes can expand to gigabytes.

use std::time::Duration;

use actix_web::dev::Payload;
use actix_web::http::header;
use actix_web::web::{Bytes, BytesMut};
use actix_web::{FromRequest, HttpRequest};
use futures_util::StreamExt;
use futures_util::future::LocalBoxFuture;
use tokio::time::timeout;

use crate::Problem;

/// In bytes. Set as app data, for all routes or for one resource.
#[derive(Debug, Clone, Copy)]
pub struct BodyLimit(pub usize);

impl Default for BodyLimit {
    fn default() -> Self {
        Self(65_536)
    }
}

/// Total time allowed for sending a body. Set as app data.
#[derive(Debug, Clone, Copy)]
pub(crate) struct BodyTimeout(pub(crate) Duration);

#[derive(Debug)]
pub struct BoundedBody(pub Bytes);

impl FromRequest for BoundedBody {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let head = check_head(request);
        let payload = payload.take();
        Box::pin(async move { Ok(Self(read(payload, head?).await?)) })
    }
}

#[derive(Clone, Copy)]
pub(crate) struct BodyHead {
    limit: usize,
    length: usize,
    timeout: Duration,
}

/// Rejects a request by its headers, before the body is read.
pub(crate) fn check_head(request: &HttpRequest) -> Result<BodyHead, Problem> {
    let BodyLimit(limit) = request.app_data::<BodyLimit>().copied().unwrap_or_default();
    let BodyTimeout(timeout) = *request.app_data().expect("the app sets BodyTimeout");
    let headers = request.headers();
    if headers
        .get(header::CONTENT_ENCODING)
        .is_some_and(|coding| !coding.as_bytes().eq_ignore_ascii_case(b"identity"))
    {
        return Err(Problem::unsupported_media_type("send the body without Content-Encoding"));
    }
    let length = headers.get(header::CONTENT_LENGTH).and_then(|length| length.to_str().ok()?.parse().ok());
    match length {
        Some(length) if length > limit => Err(Problem::too_large(limit)),
        length => Ok(BodyHead { limit, length: length.unwrap_or(0), timeout }),
    }
}

pub(crate) async fn read(payload: Payload, head: BodyHead) -> Result<Bytes, Problem> {
    timeout(head.timeout, read_all(payload, head)).await.map_err(|_elapsed| Problem::request_timeout())?
}

/// Fails as soon as the limit is exceeded, whatever `Content-Length` said.
async fn read_all(mut payload: Payload, head: BodyHead) -> Result<Bytes, Problem> {
    let broken = |_error| Problem::bad_request("broken_body", "the request body is incomplete or malformed");
    let Some(first) = payload.next().await.transpose().map_err(broken)? else { return Ok(Bytes::new()) };
    if first.len() > head.limit {
        return Err(Problem::too_large(head.limit));
    }

    // A small body arrives in one chunk and needs no copy.
    let Some(second) = payload.next().await.transpose().map_err(broken)? else { return Ok(first) };

    let mut body = BytesMut::with_capacity(head.length.max(first.len() + second.len()).min(head.limit));
    body.extend_from_slice(&first);
    let mut next = Some(second);
    while let Some(chunk) = next {
        if body.len() + chunk.len() > head.limit {
            return Err(Problem::too_large(head.limit));
        }
        body.extend_from_slice(&chunk);
        next = payload.next().await.transpose().map_err(broken)?;
    }

    Ok(body.freeze())
}
