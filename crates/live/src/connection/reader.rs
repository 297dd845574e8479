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

use super::Disconnect;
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
const BURST_WINDOW: Duration = Duration::from_secs(5);

#[derive(Debug)]
pub(super) enum ReceivedFrame {
    Text(String),
    Ping(Bytes),
    Disconnect(Disconnect),
}

#[derive(Debug)]
pub(super) struct FrameReader {
    codec: Codec,
    received: BytesMut,
    /// The fragmented message being reassembled.
    fragments: Option<BytesMut>,
    /// When the frame allowance is full again.
    charged_until: Instant,
}

impl FrameReader {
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
                Ok(Some(decoded)) => return Poll::Ready(decoded),
                Ok(None) => {}
                Err(code) => return Poll::Ready(ReceivedFrame::Disconnect(Disconnect::Close(code))),
            }

            match ready!(self.poll_read(io, context)) {
                Ok(0) | Err(_) => return Poll::Ready(ReceivedFrame::Disconnect(Disconnect::Gone)),
                Ok(_) => guard.record_activity(),
            }
        }
    }

    #[cfg(test)]
    pub(super) fn capacity(&self) -> usize {
        self.received.capacity() + self.fragments.as_ref().map_or(0, BytesMut::capacity)
    }

    /// `None` if the buffer holds no complete message.
    fn take_frame(&mut self) -> Result<Option<ReceivedFrame>, CloseCode> {
        loop {
            let Some(frame) =
                self.codec.decode(&mut self.received).map_err(|error| close_code_for(&error))?
            else {
                // The codec buffers a whole frame, however long it claims to be.
                let is_too_big = self.received.len() > MESSAGE_MAX_BYTES + HEAD_MAX_BYTES;
                if self.received.is_empty() {
                    self.received = BytesMut::new();
                }
                return if is_too_big { Err(CloseCode::TOO_BIG) } else { Ok(None) };
            };

            self.charge_frame()?;
            if let Some(decoded) = self.handle_frame(frame)? {
                return Ok(Some(decoded));
            }
        }
    }

    fn handle_frame(&mut self, frame: WsFrame) -> Result<Option<ReceivedFrame>, CloseCode> {
        match frame {
            WsFrame::Text(bytes) => text(&bytes).map(Some),
            WsFrame::Ping(payload) => Ok(Some(ReceivedFrame::Ping(payload))),
            WsFrame::Pong(_) => Ok(None),
            WsFrame::Close(_) => Ok(Some(ReceivedFrame::Disconnect(Disconnect::Close(CloseCode::NORMAL)))),
            WsFrame::Binary(_) | WsFrame::Continuation(Item::FirstBinary(_)) => Err(CloseCode::UNSUPPORTED),
            WsFrame::Continuation(Item::FirstText(bytes)) => {
                self.fragments = Some(BytesMut::from(&bytes[..]));
                Ok(None)
            }
            WsFrame::Continuation(Item::Continue(bytes)) => self.append_fragment(&bytes).map(|()| None),
            WsFrame::Continuation(Item::Last(bytes)) => {
                self.append_fragment(&bytes)?;
                text(&self.fragments.take().unwrap_or_default()).map(Some)
            }
        }
    }

    fn append_fragment(&mut self, bytes: &[u8]) -> Result<(), CloseCode> {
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
        if self.charged_until - now > BURST_WINDOW { Err(CloseCode::TOO_MANY) } else { Ok(()) }
    }

    fn poll_read<I: AsyncRead + Unpin>(
        &mut self,
        io: &mut I,
        context: &mut Context<'_>,
    ) -> Poll<io::Result<usize>> {
        let mut buffer = [MaybeUninit::uninit(); READ_BYTES];
        let mut read = ReadBuf::uninit(&mut buffer);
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

fn close_code_for(error: &ProtocolError) -> CloseCode {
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
        let mut reader = FrameReader::new(&Bytes::new());
        let mut frames = String::new();
        for chunk in bytes.chunks(read_size) {
            reader.received.extend_from_slice(chunk);
            while let Some(frame) = reader.take_frame().transpose() {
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
        fn decoding_is_independent_of_read_size(frames in prop::collection::vec(frame(), 1..12), read_size in 1..40_usize) {
            prop_assert_eq!(decoded(&frames.concat(), read_size), decoded(&frames.concat(), usize::MAX));
        }
    }
}
