use std::sync::Arc;

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::widget_state::LiveView;

use super::{ConversationState, FrameEncoder, RoomEvent};
use crate::frame::Frame;
use crate::mailbox::{Mailbox, QueuedFrame};

#[derive(Debug)]
pub(super) struct Room {
    id: ConversationId,
    pub(super) members: Vec<Arc<Mailbox>>,
    /// The last sequence number sent to the members; `None` until the first database read.
    last_seq: Option<i64>,
    /// The highest sequence number announced.
    expected_seq: i64,
    pub(super) state: ConversationState,
    seen_by_visitor: i64,
    seen_by_agent: i64,
    pub(super) is_stale: bool,
    /// Whether it is queued for a database read.
    pub(super) is_queued: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReadPlan {
    pub(super) view: bool,
    /// Read the messages after this sequence number.
    pub(super) messages_after: Option<i64>,
}

impl Room {
    pub(super) fn new(id: ConversationId) -> Self {
        Self {
            id,
            members: Vec::new(),
            last_seq: None,
            expected_seq: 0,
            state: ConversationState::default(),
            seen_by_visitor: 0,
            seen_by_agent: 0,
            is_stale: false,
            is_queued: false,
        }
    }

    pub(super) fn last_seq(&self) -> Option<i64> {
        self.last_seq
    }

    pub(super) fn seen(&self) -> (i64, i64) {
        (self.seen_by_visitor, self.seen_by_agent)
    }

    /// Sends the message if it is next in sequence; otherwise records the gap.
    pub(super) fn offer(&mut self, message: &Message, encoder: &FrameEncoder) {
        self.expect(message.seq);
        if self.last_seq.is_some_and(|last| message.seq == last + 1) {
            self.append(message, encoder);
        }
    }

    /// Sends the next message from the database, unless it was already sent.
    pub(super) fn append(&mut self, message: &Message, encoder: &FrameEncoder) {
        if self.last_seq.is_none_or(|last| message.seq <= last) {
            return;
        }
        self.last_seq = Some(message.seq);
        self.broadcast(message.seq, RoomEvent::Message(message), encoder);
        // A reply implies that the agent has seen earlier messages, and any message reopens the conversation.
        if message.counts_as_reply() {
            self.advance_seen(Author::Agent, message.seq, encoder);
        }
        if self.state.closed {
            self.state.closed = false;
            self.broadcast(0, RoomEvent::State(&self.state), encoder);
        }
    }

    pub(super) fn expect(&mut self, seq: i64) {
        self.expected_seq = self.expected_seq.max(seq);
    }

    pub(super) fn mark_caught_up(&mut self) {
        self.expected_seq = self.last_seq.unwrap_or_default();
    }

    pub(super) fn would_advance_seen(&self, author: Author, seq: i64) -> bool {
        let seen = match author {
            Author::Visitor => self.seen_by_visitor,
            Author::Agent => self.seen_by_agent,
        };
        seq > seen && self.last_seq.is_some_and(|last| seq <= last)
    }

    pub(super) fn advance_seen(&mut self, author: Author, seq: i64, encoder: &FrameEncoder) {
        if !self.would_advance_seen(author, seq) {
            return;
        }
        match author {
            Author::Visitor => self.seen_by_visitor = seq,
            Author::Agent => self.seen_by_agent = seq,
        }
        self.broadcast(0, RoomEvent::Seen(author, seq), encoder);
    }

    /// The first view initializes the room; later ones emit events for what changed.
    pub(super) fn apply_view(&mut self, view: &LiveView, encoder: &FrameEncoder) {
        let state = ConversationState::from_view(view);
        if self.last_seq.is_none() {
            self.last_seq = Some(view.last_seq);
            self.seen_by_visitor = view.seen_by_visitor;
            self.seen_by_agent = view.seen_by_agent;
            self.state = state;
            return;
        }
        self.expect(view.last_seq);
        self.advance_seen(Author::Visitor, view.seen_by_visitor, encoder);
        self.advance_seen(Author::Agent, view.seen_by_agent, encoder);
        if self.state != state {
            self.state = state;
            self.broadcast(0, RoomEvent::State(&self.state), encoder);
        }
    }

    pub(super) fn needs_reading(&self) -> bool {
        self.is_stale || self.last_seq.is_some_and(|last| self.expected_seq > last)
    }

    pub(super) fn begin_reading(&mut self) -> ReadPlan {
        self.is_queued = false;
        let view = std::mem::take(&mut self.is_stale);
        let messages_after = self.last_seq.filter(|last| self.expected_seq > *last);
        ReadPlan { view, messages_after }
    }

    /// `seq` is 0 unless the event is a message.
    pub(super) fn broadcast(&self, seq: i64, event: RoomEvent<'_>, encoder: &FrameEncoder) {
        if let Some(frame) = encoder(self.id, event) {
            self.send(seq, &frame);
        }
    }

    pub(super) fn send(&self, seq: i64, frame: &Frame) {
        for member in &self.members {
            member.post(QueuedFrame { room: Some(self.id), seq, frame: frame.clone() });
        }
    }
}
