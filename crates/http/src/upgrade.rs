//! Protocol upgrades (RFC 9110 §7.8). These requests pass through the usual middleware and routes; a handler accepts
//! one by calling [`on_upgrade`] and then receives the raw connection.
//!
//! The HTTP dispatcher and its buffers are released, so an idle connection holds only what the handler keeps. It then
//! counts towards the process's connection limit but not the worker's, and the handler must close it.

use std::io;
use std::pin::Pin;
use std::rc::Rc;
use std::time::Duration;

use actix_codec::Framed;
use actix_http::body::{BodySize, MessageBody as _, to_bytes_limited};
use actix_http::h1::{Codec, Message};
use actix_http::{ConnectionType, Request, Response};
use actix_service::Service;
use actix_web::body::BoxBody;
use actix_web::dev::ServiceResponse;
use actix_web::web::Bytes;
use actix_web::{HttpMessage, HttpRequest, rt};
use futures_util::SinkExt;
use futures_util::future::LocalBoxFuture;
use tokio::net::TcpStream;
use tokio::time::timeout;

use crate::connection_limit::ConnectionPermit;

const RESPONSE_TIMEOUT: Duration = Duration::from_secs(10);
/// Limits the body of a rejection; problem bodies are far smaller.
const RESPONSE_MAX_BYTES: usize = 1 << 20;

type Next = Box<dyn FnOnce(TcpStream, Bytes) -> LocalBoxFuture<'static, ()>>;

/// Runs once the 101 is sent.
struct UpgradeHandler(Next);

/// Takes over the connection after a 101. `next` runs as its own task on the worker's thread and gets any bytes
/// already received. It is dropped if the request did not ask for an upgrade.
pub fn on_upgrade<F>(request: &HttpRequest, next: impl FnOnce(TcpStream, Bytes) -> F + 'static)
where
    F: Future<Output = ()> + 'static,
{
    let next: Next = Box::new(|stream, received| Box::pin(next(stream, received)));
    request.extensions_mut().insert(UpgradeHandler(next));
}

pub(crate) fn serve<S>(
    app: Rc<S>,
    request: Request,
    connection: Framed<TcpStream, Codec>,
) -> LocalBoxFuture<'static, Result<(), actix_web::Error>>
where
    S: Service<Request, Response = ServiceResponse<BoxBody>, Error = actix_web::Error> + 'static,
{
    let permit = request.conn_data::<Rc<ConnectionPermit>>().cloned();
    Box::pin(async move {
        let service_response = app.call(request).await?;
        let next = service_response.request().extensions_mut().remove::<UpgradeHandler>();
        let is_switching = service_response.status() == actix_web::http::StatusCode::SWITCHING_PROTOCOLS;
        let response = Response::from(service_response);

        match next {
            Some(UpgradeHandler(next)) if is_switching => {
                if let Ok(Ok((stream, received))) =
                    timeout(RESPONSE_TIMEOUT, switch_protocols(connection, response)).await
                {
                    rt::spawn(async move {
                        next(stream, received).await;
                        drop(permit);
                    });
                }
            }
            _ => {
                let _disconnected = timeout(RESPONSE_TIMEOUT, reject(connection, response)).await;
            }
        }
        Ok(())
    })
}

/// Sends the 101; returns the stream and any bytes already read.
async fn switch_protocols(
    mut connection: Framed<TcpStream, Codec>,
    response: Response<BoxBody>,
) -> io::Result<(TcpStream, Bytes)> {
    connection.send(Message::Item((response.drop_body(), BodySize::None))).await?;
    let parts = connection.into_parts();
    // Copy, so that the dispatcher's buffer is freed.
    Ok((parts.io, Bytes::copy_from_slice(&parts.read_buf)))
}

/// Sends a non-101 response and closes, since any further bytes would not be HTTP.
async fn reject(mut connection: Framed<TcpStream, Codec>, response: Response<BoxBody>) -> io::Result<()> {
    let (mut head, body) = response.into_parts();
    head.head_mut().set_connection_type(ConnectionType::Close);

    let size = body.size();
    let body = match to_bytes_limited(body, RESPONSE_MAX_BYTES).await {
        Ok(Ok(body)) => body,
        Ok(Err(error)) => return Err(io::Error::other(error.to_string())),
        Err(_too_large) => return Err(io::Error::other("the response is too large")),
    };
    let size = if matches!(size, BodySize::Stream) { BodySize::Sized(body.len() as u64) } else { size };

    connection.feed(Message::Item((head, size))).await?;
    if !body.is_empty() {
        connection.feed(Message::Chunk(Some(body))).await?;
    }
    connection.feed(Message::Chunk(None)).await?;
    SinkExt::<Message<(Response<()>, BodySize)>>::flush(&mut connection).await?;

    let mut parts = connection.into_parts();
    tokio::io::AsyncWriteExt::shutdown(&mut Pin::new(&mut parts.io)).await
}
