//! A connection's bounded send queue. A client that falls behind is disconnected and resumes.

use std::collections::VecDeque;
use std::sync::atomic::{AtomicBool, AtomicU32, Ordering};
use std::sync::{Mutex, MutexGuard};
use std::task::{Context, Waker};

use deskbell_domain::ConversationId;

use crate::frame::{CloseCode, Frame};

pub const MAILBOX_CAPACITY: usize = 256;

#[derive(Clone, Debug)]
pub struct QueuedFrame {
    /// `None` if it does not come from a room.
    pub room: Option<ConversationId>,
    /// The message's sequence number; 0 if the frame is not a message.
    pub seq: i64,
    pub frame: Frame,
}

#[derive(Debug, Default)]
pub struct Mailbox {
    state: Mutex<State>,
    /// When the client last sent anything, in the registry's seconds.
    last_activity_s: AtomicU32,
    greeted: AtomicBool,
}

#[derive(Debug, Default)]
struct State {
    frames: VecDeque<QueuedFrame>,
    waker: Option<Waker>,
    ping: bool,
    close: Option<CloseCode>,
}

#[derive(Debug, Default)]
pub(crate) struct MailboxContents {
    pub(crate) close: Option<CloseCode>,
    pub(crate) ping: bool,
    pub(crate) frames: VecDeque<QueuedFrame>,
}

impl QueuedFrame {
    pub const fn without_room(frame: Frame) -> Self {
        Self { room: None, seq: 0, frame }
    }
}

impl Mailbox {
    /// Closes the connection instead if the mailbox is full.
    pub fn post(&self, queued: QueuedFrame) {
        let mut state = self.lock();
        if state.close.is_some() {
            return;
        }
        if state.frames.len() == MAILBOX_CAPACITY {
            state.frames = VecDeque::new();
            state.close = Some(CloseCode::TOO_SLOW);
        } else {
            state.frames.push_back(queued);
        }
        wake(state);
    }

    /// Asks the connection to close; the first code wins.
    pub fn close(&self, code: CloseCode) {
        let mut state = self.lock();
        if state.close.is_none() {
            state.frames = VecDeque::new();
            state.close = Some(code);
            wake(state);
        }
    }

    pub(crate) fn ping(&self) {
        let mut state = self.lock();
        state.ping = true;
        wake(state);
    }

    /// Registers the waker and returns pending work. Drains queued frames only if `take_frames` is set.
    pub(crate) fn poll(&self, context: &Context<'_>, take_frames: bool) -> MailboxContents {
        let mut state = self.lock();
        if !state.waker.as_ref().is_some_and(|waker| waker.will_wake(context.waker())) {
            state.waker = Some(context.waker().clone());
        }
        let frames = if take_frames { std::mem::take(&mut state.frames) } else { VecDeque::new() };
        MailboxContents { close: state.close, ping: std::mem::take(&mut state.ping), frames }
    }

    pub(crate) fn record_activity(&self, second: u32) {
        self.last_activity_s.store(second, Ordering::Relaxed);
    }

    pub(crate) fn silent_for(&self, second: u32) -> u32 {
        second.saturating_sub(self.last_activity_s.load(Ordering::Relaxed))
    }

    pub(crate) fn mark_greeted(&self) {
        self.greeted.store(true, Ordering::Relaxed);
    }

    pub(crate) fn is_greeted(&self) -> bool {
        self.greeted.load(Ordering::Relaxed)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("mailbox lock is not poisoned")
    }
}

/// Releases the lock before waking.
fn wake(state: MutexGuard<'_, State>) {
    let waker = state.waker.clone();
    drop(state);
    if let Some(waker) = waker {
        waker.wake();
    }
}
