//! Decodes incoming frames and limits their size and rate.

use std::io;
use std::mem::MaybeUninit;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use actix_http::ws::{Codec, Frame as WsFrame, Item, ProtocolError};
use bytes::{Bytes, BytesMut};
use tokio::io::{AsyncRead, ReadBuf};
use tokio::time::Instant;
use tokio_util::codec::Decoder as _;

use super::End;
use crate::frame::CloseCode;
use crate::registry::ConnectionGuard;

/// The same as the default limit for a request body.
const MESSAGE_MAX_BYTES: usize = 64 * 1024;
/// The longest frame header (RFC 6455 §5.2).
const HEAD_MAX_BYTES: usize = 14;
/// Bytes read at once, on the stack.
const READ_BYTES: usize = 4 * 1024;
/// Rate limit: 20 frames a second.
const FRAME_COST: Duration = Duration::from_millis(50);
/// Burst: 100 frames.
const FRAMES_AHEAD: Duration = Duration::from_secs(5);

#[derive(Debug)]
pub(super) enum ReceivedFrame {
    Text(String),
    Ping(Bytes),
    End(End),
}

#[derive(Debug)]
pub(super) struct Incoming {
    codec: Codec,
    received: BytesMut,
    /// The fragmented message being reassembled.
    fragments: Option<BytesMut>,
    /// When the frame allowance is full again.
    charged_until: Instant,
}

impl Incoming {
    pub(super) fn new(received: &Bytes) -> Self {
        Self {
            codec: Codec::new().max_size(MESSAGE_MAX_BYTES),
            received: BytesMut::from(&received[..]),
            fragments: None,
            charged_until: Instant::now(),
        }
    }

    /// Skips pongs and incomplete messages.
    pub(super) fn poll_next<I: AsyncRead + Unpin>(
        &mut self,
        io: &mut I,
        guard: &ConnectionGuard,
        context: &mut Context<'_>,
    ) -> Poll<ReceivedFrame> {
        loop {
            match self.take_frame() {
                Ok(Some(came)) => return Poll::Ready(came),
                Ok(None) => {}
                Err(code) => return Poll::Ready(ReceivedFrame::End(End::Close(code))),
            }
            match ready!(self.poll_read(io, context)) {
                Ok(0) | Err(_) => return Poll::Ready(ReceivedFrame::End(End::Gone)),
                Ok(_) => guard.record_activity(),
            }
        }
    }

    #[cfg(test)]
    pub(super) fn kept(&self) -> usize {
        self.received.capacity() + self.fragments.as_ref().map_or(0, BytesMut::capacity)
    }

    /// `None` if the buffer holds no complete message.
    fn take_frame(&mut self) -> Result<Option<ReceivedFrame>, CloseCode> {
        loop {
            let Some(frame) = self.codec.decode(&mut self.received).map_err(|error| code_of(&error))? else {
                // The codec buffers a whole frame, however long it claims to be.
                let is_too_big = self.received.len() > MESSAGE_MAX_BYTES + HEAD_MAX_BYTES;
                if self.received.is_empty() {
                    self.received = BytesMut::new();
                }
                return if is_too_big { Err(CloseCode::TOO_BIG) } else { Ok(None) };
            };
            self.charge_frame()?;
            if let Some(came) = self.understand(frame)? {
                return Ok(Some(came));
            }
        }
    }

    fn understand(&mut self, frame: WsFrame) -> Result<Option<ReceivedFrame>, CloseCode> {
        match frame {
            WsFrame::Text(bytes) => text(&bytes).map(Some),
            WsFrame::Ping(payload) => Ok(Some(ReceivedFrame::Ping(payload))),
            WsFrame::Pong(_) => Ok(None),
            WsFrame::Close(_) => Ok(Some(ReceivedFrame::End(End::Close(CloseCode::NORMAL)))),
            WsFrame::Binary(_) | WsFrame::Continuation(Item::FirstBinary(_)) => Err(CloseCode::UNSUPPORTED),
            WsFrame::Continuation(Item::FirstText(bytes)) => {
                self.fragments = Some(BytesMut::from(&bytes[..]));
                Ok(None)
            }
            WsFrame::Continuation(Item::Continue(bytes)) => self.add(&bytes).map(|()| None),
            WsFrame::Continuation(Item::Last(bytes)) => {
                self.add(&bytes)?;
                text(&self.fragments.take().unwrap_or_default()).map(Some)
            }
        }
    }

    fn add(&mut self, bytes: &[u8]) -> Result<(), CloseCode> {
        let message = self.fragments.get_or_insert_default();
        if message.len() + bytes.len() > MESSAGE_MAX_BYTES {
            return Err(CloseCode::TOO_BIG);
        }
        message.extend_from_slice(bytes);
        Ok(())
    }

    fn charge_frame(&mut self) -> Result<(), CloseCode> {
        let now = Instant::now();
        self.charged_until = self.charged_until.max(now) + FRAME_COST;
        if self.charged_until - now > FRAMES_AHEAD { Err(CloseCode::TOO_MANY) } else { Ok(()) }
    }

    fn poll_read<I: AsyncRead + Unpin>(
        &mut self,
        io: &mut I,
        context: &mut Context<'_>,
    ) -> Poll<io::Result<usize>> {
        let mut space = [MaybeUninit::uninit(); READ_BYTES];
        let mut read = ReadBuf::uninit(&mut space);
        ready!(Pin::new(io).poll_read(context, &mut read))?;
        self.received.extend_from_slice(read.filled());
        Poll::Ready(Ok(read.filled().len()))
    }
}

/// Copies the text, so that the receive buffer can be freed.
fn text(bytes: &[u8]) -> Result<ReceivedFrame, CloseCode> {
    let text = std::str::from_utf8(bytes).map_err(|_| CloseCode::INVALID_TEXT)?;
    Ok(ReceivedFrame::Text(text.to_owned()))
}

fn code_of(error: &ProtocolError) -> CloseCode {
    match error {
        ProtocolError::Overflow => CloseCode::TOO_BIG,
        _ => CloseCode::PROTOCOL,
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    /// A masked frame of any type, whose stated length is sometimes wrong.
    fn frame() -> impl Strategy<Value = Vec<u8>> {
        let kind =
            prop_oneof![9 => prop::sample::select(&[0x00, 0x01, 0x80, 0x81, 0x89, 0x8a]), 1 => any::<u8>()];
        (kind, prop::option::weighted(0.1, any::<u8>()), ".{0,20}").prop_map(|(kind, length, text)| {
            [&[kind, length.unwrap_or(0x80 | text.len() as u8), 0, 0, 0, 0], text.as_bytes()].concat()
        })
    }

    fn decoded(bytes: &[u8], read_size: usize) -> String {
        let (mut incoming, mut frames) = (Incoming::new(&Bytes::new()), String::new());
        for piece in bytes.chunks(read_size) {
            incoming.received.extend_from_slice(piece);
            while let Some(frame) = incoming.take_frame().transpose() {
                frames += &format!("{frame:?}");
                if frame.is_err() {
                    return frames;
                }
            }
        }
        frames
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: prop::test_runner::RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn malformed_frames_decode_the_same_however_they_arrive(frames in prop::collection::vec(frame(), 1..12), read_size in 1..40_usize) {
            prop_assert_eq!(decoded(&frames.concat(), read_size), decoded(&frames.concat(), usize::MAX));
        }
    }
}
