//! The opening handshake (RFC 6455 §4.2).

use actix_http::ws::{HandshakeError, hash_key, verify_handshake};
use actix_web::http::StatusCode;
use actix_web::http::header::{self, HeaderValue};
use actix_web::{HttpRequest, HttpResponse};
use bytes::Bytes;
use deskbell_http::{Problem, detect_stripped_handshake, on_upgrade};
use tokio::net::TcpStream;

/// Fails with 426 if the request is not a WebSocket upgrade, and with 400 if the handshake is malformed.
pub fn verify(request: &HttpRequest) -> Result<(), Problem> {
    detect_stripped_handshake(request.headers());
    verify_handshake(request.head()).map_err(handshake_problem)
}

/// `next` gets the connection and any bytes already received. Fails like [`verify`].
pub fn accept<F>(
    request: &HttpRequest,
    next: impl FnOnce(TcpStream, Bytes) -> F + 'static,
) -> Result<HttpResponse, Problem>
where
    F: Future<Output = ()> + 'static,
{
    verify(request)?;
    let key = request.headers().get(header::SEC_WEBSOCKET_KEY).expect("a verified handshake has a key");
    let accept = HeaderValue::from_bytes(&hash_key(key.as_bytes())).expect("base64 is a valid header value");
    on_upgrade(request, next);
    Ok(HttpResponse::SwitchingProtocols()
        .upgrade("websocket")
        .insert_header((header::SEC_WEBSOCKET_ACCEPT, accept))
        .finish())
}

fn handshake_problem(error: HandshakeError) -> Problem {
    match error {
        HandshakeError::NoWebsocketUpgrade | HandshakeError::NoConnectionUpgrade => {
            Problem::new(StatusCode::UPGRADE_REQUIRED, "websocket_required", "WebSocket upgrade required")
                .with_detail("connect with a WebSocket client")
        }
        error => Problem::bad_request("bad_handshake", format!("{error}")),
    }
}
