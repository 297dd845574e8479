//! A WebSocket client for JSON and raw frames.

use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use serde_json::Value;
use socket2::SockRef;
use tokio::net::{TcpSocket, TcpStream};
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::tungstenite::http::{HeaderName, HeaderValue};
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::{Bytes, Error, Message};
use tokio_tungstenite::{WebSocketStream, client_async};

const TIMEOUT: Duration = Duration::from_secs(20);

#[derive(Debug)]
pub struct WebSocket(WebSocketStream<TcpStream>);

#[derive(Debug, Clone, PartialEq)]
pub enum ReceivedFrame {
    Json(Value),
    /// The close code; `None` if the connection dropped without one.
    Closed(Option<u16>),
}

#[derive(Debug)]
pub struct HandshakeRejection {
    pub status: u16,
    pub headers: Vec<(String, String)>,
    pub body: Vec<u8>,
}

impl WebSocket {
    /// Connects to a `ws://` URL. Panics if there is no server.
    pub async fn connect(url: &str, headers: &[(&str, &str)]) -> Result<Self, HandshakeRejection> {
        let socket = TcpSocket::new_v4().expect("failed to create a socket");
        Self::connect_from(socket, url, headers).await
    }

    /// Connects so that less than 200 kB of unread frames stall the server. Loopback normally buffers megabytes.
    pub async fn connect_with_small_buffers(url: &str, headers: &[(&str, &str)]) -> Self {
        let socket = TcpSocket::new_v4().expect("failed to create a socket");
        socket.set_recv_buffer_size(8_192).expect("failed to set the buffer size");
        // Linux sizes the server's send buffer by the segment size.
        SockRef::from(&socket).set_tcp_mss(536).expect("failed to set the segment size");
        Self::connect_from(socket, url, headers).await.expect("the handshake was rejected")
    }

    async fn connect_from(
        socket: TcpSocket,
        url: &str,
        headers: &[(&str, &str)],
    ) -> Result<Self, HandshakeRejection> {
        let mut request = url.into_client_request().expect("invalid URL");
        for (name, value) in headers {
            let name = HeaderName::from_bytes(name.as_bytes()).expect("invalid header name");
            let value = HeaderValue::from_str(value).expect("invalid header value");
            request.headers_mut().insert(name, value);
        }

        let address = request.uri().authority().and_then(|authority| authority.as_str().parse().ok());
        let address = address.expect("the URL needs an IP address and a port");
        let stream = socket.connect(address).await.unwrap_or_else(|error| panic!("{url}: {error}"));

        match client_async(request, stream).await {
            Ok((stream, _)) => Ok(Self(stream)),
            Err(Error::Http(response)) => Err(HandshakeRejection {
                status: response.status().as_u16(),
                headers: response
                    .headers()
                    .iter()
                    .map(|(name, value)| {
                        (name.to_string(), String::from_utf8_lossy(value.as_bytes()).into_owned())
                    })
                    .collect(),
                body: response.body().clone().unwrap_or_default(),
            }),
            Err(error) => panic!("{url}: {error}"),
        }
    }

    /// Like all send methods, returns `false` if the connection is closed.
    pub async fn send_json(&mut self, frame: &Value) -> bool {
        self.send(Message::text(frame.to_string())).await
    }

    pub async fn send_text(&mut self, text: &str) -> bool {
        self.send(Message::text(text)).await
    }

    pub async fn send_bytes(&mut self, bytes: Vec<u8>) -> bool {
        self.send(Message::binary(bytes)).await
    }

    pub async fn ping(&mut self) -> bool {
        self.send(Message::Ping(Bytes::new())).await
    }

    pub async fn close(&mut self, code: u16) -> bool {
        self.send(Message::Close(Some(CloseFrame { code: code.into(), reason: "".into() }))).await
    }

    /// Buffers a text frame until [`Self::flush`].
    pub async fn feed_text(&mut self, text: &str) -> bool {
        self.0.feed(Message::text(text)).await.is_ok()
    }

    pub async fn flush(&mut self) -> bool {
        self.0.flush().await.is_ok()
    }

    /// Returns the next frame, handling pings automatically. Panics on timeout or on a non-JSON frame.
    pub async fn receive(&mut self) -> ReceivedFrame {
        let next_frame = async {
            loop {
                match self.0.next().await {
                    Some(Ok(Message::Text(text))) => {
                        return ReceivedFrame::Json(
                            serde_json::from_str(&text).expect("frame should be JSON"),
                        );
                    }
                    Some(Ok(Message::Close(frame))) => {
                        return ReceivedFrame::Closed(frame.map(|frame| frame.code.into()));
                    }
                    Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                    Some(Ok(other)) => panic!("unexpected frame: {other:?}"),
                    Some(Err(_)) | None => return ReceivedFrame::Closed(None),
                }
            }
        };

        tokio::time::timeout(TIMEOUT, next_frame).await.expect("timed out waiting for a frame")
    }

    /// Panics if the connection closes instead.
    pub async fn frame(&mut self) -> Value {
        match self.receive().await {
            ReceivedFrame::Json(frame) => frame,
            ReceivedFrame::Closed(code) => panic!("closed with {code:?}"),
        }
    }

    /// Skips frames of other types. Panics if the connection closes first.
    pub async fn frame_of_type(&mut self, kind: &str) -> Value {
        loop {
            let frame = self.frame().await;
            if frame["type"] == kind {
                return frame;
            }
        }
    }

    /// Skips frames until the connection closes, and returns the close code.
    pub async fn wait_for_close(&mut self) -> Option<u16> {
        loop {
            if let ReceivedFrame::Closed(code) = self.receive().await {
                return code;
            }
        }
    }

    async fn send(&mut self, message: Message) -> bool {
        self.0.send(message).await.is_ok()
    }
}
