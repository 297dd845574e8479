//! HTTP/1.1 over sockets that a fault can close or reset.

use std::error::Error as _;
use std::io;
use std::sync::Arc;

use bytes::Bytes;
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::body::Incoming;
use hyper::header::{CONTENT_TYPE, HeaderValue};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response, StatusCode};
use hyper_util::rt::TokioIo;
use serde_json::Value;
use tokio::net::{TcpListener, TcpStream};

use crate::state::Sim;
use crate::{api, control_api, expo_push_service, media, phones_page, web_push_service};

/// Fits a Base64-encoded 5 MB MMS.
const BODY_BYTES_MAX: usize = 7_000_000;

/// A complete response, which a fault may still tamper with.
pub(crate) type Reply = Response<Bytes>;

/// The response as sent. An error closes the connection instead, and `ConnectionReset` resets it.
pub(crate) type WireResponse = io::Result<Response<UnsyncBoxBody<Bytes, io::Error>>>;

pub(crate) async fn accept(listener: TcpListener, sim: Arc<Sim>) {
    loop {
        match listener.accept().await {
            Ok((stream, _)) => sim.spawn(serve(stream, Arc::clone(&sim))),
            Err(error) => {
                // Probably out of file descriptors: let other connections finish.
                tracing::warn!(%error, "failed to accept connection");
                tokio::task::yield_now().await;
            }
        }
    }
}

async fn serve(mut stream: TcpStream, sim: Arc<Sim>) {
    // Otherwise small responses wait for the peer's delayed ACK.
    let _ = stream.set_nodelay(true);
    let service = service_fn(move |request| route(Arc::clone(&sim), request));
    let served = http1::Builder::new().serve_connection(TokioIo::new(&mut stream), service).await;
    if let Err(error) = served
        && let Some(cause) = error.source().and_then(|cause| cause.downcast_ref::<io::Error>())
        && cause.kind() == io::ErrorKind::ConnectionReset
    {
        // Closing now sends RST instead of FIN.
        let _ = stream.set_zero_linger();
    }
}

async fn route(sim: Arc<Sim>, request: Request<Incoming>) -> WireResponse {
    let (parts, body) = request.into_parts();
    let Ok(body) = Limited::new(body, BODY_BYTES_MAX).collect().await else {
        return full_response(reply(
            StatusCode::PAYLOAD_TOO_LARGE,
            "text/plain",
            "The request is too large.\n",
        ));
    };
    let request = Request::from_parts(parts, body.to_bytes());

    let path = request.uri().path();
    if let Some(path) = path.strip_prefix(api::ROOT).or_else(|| path.strip_prefix(api::MESSAGING_ROOT)) {
        api::handle(&sim, path, &request).await
    } else if let Some(path) = path.strip_prefix("/control/") {
        full_response(control_api::handle(&sim, path, &request).await)
    } else if let Some(sid) = path.strip_prefix(media::CDN) {
        full_response(media::download(&sim.state(), sid, &request))
    } else if let Some(device) = path.strip_prefix(web_push_service::ROOT) {
        full_response(web_push_service::handle(&sim, device, &request).await)
    } else if let Some(action) = path.strip_prefix(expo_push_service::ROOT) {
        full_response(sim.state().expo.handle(action, &request))
    } else {
        full_response(phones_page::handle(&sim, path))
    }
}

pub(crate) fn has_content_type(request: &Request<Bytes>, expected: &str) -> bool {
    request.headers().get(CONTENT_TYPE).is_some_and(|value| value.as_bytes().starts_with(expected.as_bytes()))
}

pub(crate) fn reply(status: StatusCode, content_type: &'static str, body: impl Into<Bytes>) -> Reply {
    let mut reply = Response::new(body.into());
    *reply.status_mut() = status;
    reply.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static(content_type));
    reply
}

pub(crate) fn json_reply(status: StatusCode, content: &Value) -> Reply {
    reply(status, "application/json", content.to_string())
}

pub(crate) fn full_response(reply: Reply) -> WireResponse {
    Ok(reply.map(|body| Full::new(body).map_err(|never| match never {}).boxed_unsync()))
}
