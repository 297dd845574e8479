//! WebSocket frames (RFC 6455), encoded once for all receivers.

use actix_http::ws::{CloseReason, Codec, Message};
use bytes::{Bytes, BytesMut};
use serde::Serialize;
use tokio_util::codec::Encoder as _;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CloseCode(pub u16);

impl CloseCode {
    /// Also the reply to the client's close.
    pub const NORMAL: Self = Self(1000);
    /// The client stopped responding.
    pub const SILENT: Self = Self(1001);
    pub const PROTOCOL: Self = Self(1002);
    /// A binary frame.
    pub const UNSUPPORTED: Self = Self(1003);
    /// Invalid UTF-8.
    pub const INVALID_TEXT: Self = Self(1007);
    /// The greeting is missing or malformed.
    pub const POLICY: Self = Self(1008);
    pub const TOO_BIG: Self = Self(1009);
    /// The server is restarting: reconnect after a random delay of up to 5 s.
    pub const RESTART: Self = Self(1012);
    /// A dependency of the server is down: reconnect later.
    pub const TRY_LATER: Self = Self(1013);
    /// The token is invalid: do not reconnect.
    pub const UNAUTHORIZED: Self = Self(4401);
    /// The receiver is too slow: resume immediately.
    pub const TOO_SLOW: Self = Self(4408);
    /// Too many frames or connections: reconnect after 30 s.
    pub const TOO_MANY: Self = Self(4429);
}

/// An encoded frame; clones share its bytes.
#[derive(Clone, Debug)]
pub struct Frame(pub(crate) Bytes);

impl Frame {
    /// Panics if the value cannot be serialized, which is a bug in its type.
    pub fn json(value: &impl Serialize) -> Self {
        Self::text(serde_json::to_string(value).expect("frames are plain JSON"))
    }

    pub fn text(text: String) -> Self {
        encode(Message::Text(text.into()))
    }

    pub(crate) fn ping() -> Self {
        encode(Message::Ping(Bytes::new()))
    }

    pub(crate) fn pong(payload: Bytes) -> Self {
        encode(Message::Pong(payload))
    }

    pub(crate) fn close(code: CloseCode) -> Self {
        encode(Message::Close(Some(CloseReason { code: code.0.into(), description: None })))
    }
}

fn encode(message: Message) -> Frame {
    let mut bytes = BytesMut::new();
    Codec::new().encode(message, &mut bytes).expect("only fragments can be out of order");
    Frame(bytes.freeze())
}
