//! Answers 304 instead of repeating a response that the client already has.

use actix_web::body::{BoxBody, MessageBody as _};
use actix_web::dev::{ServiceRequest, ServiceResponse};
use actix_web::http::StatusCode;
use actix_web::http::header::{self, EntityTag, Header as _, IfNoneMatch, TryIntoHeaderValue as _};
use actix_web::middleware::Next;
use actix_web::{Error, HttpRequest};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use sha2::{Digest as _, Sha256};

/// Middleware for GET routes. The handler still runs, so this saves only the transfer. Streamed bodies have no ETag.
pub async fn conditional_get(request: ServiceRequest, next: Next<BoxBody>) -> Result<ServiceResponse, Error> {
    let response = next.call(request).await?;
    if response.status() != StatusCode::OK {
        return Ok(response);
    }

    let request = response.request().clone();
    Ok(response.map_body(|head, body| {
        let bytes = match body.try_into_bytes() {
            Ok(bytes) => bytes,
            Err(stream) => return stream,
        };

        // Weak, because a proxy may compress the body.
        let tag = EntityTag::new_weak(BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(&bytes)));
        let is_unchanged = client_has(&request, &tag);
        head.headers.insert(header::ETAG, tag.try_into_value().expect("base64 is a valid header value"));
        if !is_unchanged {
            return BoxBody::new(bytes);
        }

        head.status = StatusCode::NOT_MODIFIED;
        head.headers.remove(header::CONTENT_TYPE);
        BoxBody::new(actix_web::body::None::new())
    }))
}

pub(crate) fn client_has(request: &HttpRequest, tag: &EntityTag) -> bool {
    match IfNoneMatch::parse(request) {
        Ok(IfNoneMatch::Any) => true,
        Ok(IfNoneMatch::Items(known)) => known.iter().any(|known| known.weak_eq(tag)),
        Err(_) => false,
    }
}
