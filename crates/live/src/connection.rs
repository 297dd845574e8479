//! One WebSocket connection: incoming frames become events, and outgoing ones are sent as fast as the client reads.
//!
//! An idle connection holds no buffer: bytes are read onto the stack and kept only while a frame is incomplete, and
//! empty queues free their memory. There is no timer per connection; [`crate::ConnectionRegistry`] has one for all.
//!
//! That is the reason for not using a library: with 10,000 idle sockets, each takes 2.2 KiB here and 13.5 KiB with
//! `actix-ws`, at the same echo latency (`make bench ARGS='--only sockets'`).

mod reader;
#[cfg(test)]
mod tests;
mod writer;

use std::collections::VecDeque;
use std::future::poll_fn;
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use tokio::io::{AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _};
use tokio::time::timeout;

use crate::frame::{CloseCode, Frame};
use crate::mailbox::QueuedFrame;
use crate::registry::ConnectionGuard;
use reader::{FrameReader, ReceivedFrame};
use writer::FrameWriter;

/// Reading from the client pauses while more than this is queued for sending.
const UNSENT_MAX_BYTES: usize = 16 * 1024;
/// How long a client may take to receive the close.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(5);
/// How long input is discarded after the close frame, so that the client is not cut off before reading it.
const LINGER: Duration = Duration::from_secs(2);

#[derive(Debug)]
pub enum Event {
    Text(String),
    Frames(VecDeque<QueuedFrame>),
    Disconnect(Disconnect),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disconnect {
    /// The client disconnected without a close frame.
    Gone,
    /// The connection is to be closed with this code.
    Close(CloseCode),
}

#[derive(Debug)]
pub struct Connection<I> {
    io: I,
    reader: FrameReader,
    writer: FrameWriter,
    guard: ConnectionGuard,
}

impl<I: AsyncRead + AsyncWrite + Unpin> Connection<I> {
    /// `received` holds any bytes already read from `io`.
    pub fn new(io: I, received: &Bytes, guard: ConnectionGuard) -> Self {
        Self { io, reader: FrameReader::new(received), writer: FrameWriter::default(), guard }
    }

    pub fn guard(&self) -> &ConnectionGuard {
        &self.guard
    }

    /// Only queues the frame; [`next`](Self::next) and [`flush`](Self::flush) send it.
    pub fn send(&mut self, frame: Frame) {
        self.writer.push(frame);
    }

    /// Sends queued frames while waiting for the next event.
    pub async fn next(&mut self) -> Event {
        poll_fn(|context| self.poll_next(context)).await
    }

    /// Waits until all queued frames are sent or the connection ends.
    pub async fn flush(&mut self) -> Result<(), Disconnect> {
        poll_fn(|context| self.poll_flush(context)).await
    }

    /// Sends queued frames and a close frame, then disconnects. Bounded by timeouts.
    pub async fn close(mut self, code: CloseCode) {
        self.writer.push(Frame::close(code));
        close_gracefully(self.io, self.writer, code).await;
    }

    fn poll_next(&mut self, context: &mut Context<'_>) -> Poll<Event> {
        loop {
            if let Poll::Ready(Err(_gone)) = self.writer.poll_send(&mut self.io, context) {
                return Poll::Ready(Event::Disconnect(Disconnect::Gone));
            }

            // Drain the mailbox only once everything is sent, so that a slow reader's backlog stays bounded.
            let pending = self.guard.mailbox().poll(context, self.writer.is_empty());
            if let Some(code) = pending.close {
                return Poll::Ready(Event::Disconnect(Disconnect::Close(code)));
            }

            if pending.ping {
                self.writer.push(Frame::ping());
            }
            if !pending.frames.is_empty() {
                return Poll::Ready(Event::Frames(pending.frames));
            }
            if pending.ping {
                continue;
            }

            if self.writer.bytes() > UNSENT_MAX_BYTES {
                return Poll::Pending;
            }
            match self.reader.poll_next(&mut self.io, &self.guard, context) {
                Poll::Ready(ReceivedFrame::Text(text)) => return Poll::Ready(Event::Text(text)),
                Poll::Ready(ReceivedFrame::Ping(payload)) => self.writer.push(Frame::pong(payload)),
                Poll::Ready(ReceivedFrame::Disconnect(end)) => return Poll::Ready(Event::Disconnect(end)),
                Poll::Pending => return Poll::Pending,
            }
        }
    }

    fn poll_flush(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Disconnect>> {
        let take_frames = false;
        let pending = self.guard.mailbox().poll(context, take_frames);
        if let Some(code) = pending.close {
            return Poll::Ready(Err(Disconnect::Close(code)));
        }
        if pending.ping {
            self.writer.push(Frame::ping());
        }
        self.writer.poll_send(&mut self.io, context).map_err(|_gone| Disconnect::Gone)
    }
}

/// Closes a connection that the registry rejected.
pub async fn reject_connection(io: impl AsyncRead + AsyncWrite + Unpin, code: CloseCode) {
    let mut writer = FrameWriter::default();
    writer.push(Frame::close(code));
    close_gracefully(io, writer, code).await;
}

async fn close_gracefully(
    mut io: impl AsyncRead + AsyncWrite + Unpin,
    mut writer: FrameWriter,
    code: CloseCode,
) {
    metrics::counter!("live_closed_total", "code" => code.0.to_string()).increment(1);
    let sent = async {
        poll_fn(|context| writer.poll_send(&mut io, context)).await?;
        io.shutdown().await
    };
    if matches!(timeout(CLOSE_TIMEOUT, sent).await, Ok(Ok(()))) {
        let _elapsed = timeout(LINGER, discard_input(&mut io)).await;
    }
}

async fn discard_input(io: &mut (impl AsyncRead + Unpin)) -> std::io::Result<()> {
    // On the heap, so that the buffer does not enlarge every idle connection's task.
    let mut scratch = vec![0; 16 * 1024];
    while io.read(&mut scratch).await? > 0 {}
    Ok(())
}
