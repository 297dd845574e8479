//! Fans a conversation's events out to the connections that follow it.
//!
//! A room tracks the last sequence number sent to its members. The next message is forwarded directly; after a gap
//! the room reads the database. Members therefore get every message once and in order, even if hints are lost or
//! duplicated.

mod room;
mod subscription;
#[cfg(test)]
mod tests;
mod updater;

use std::collections::HashMap;
use std::hash::{BuildHasher as _, RandomState};
use std::sync::{Arc, Mutex, MutexGuard};

use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ConversationId, Timestamp, UserId};
use deskbell_store::model::conversation::Message;
use deskbell_store::model::widget_state::LiveView;
use tokio::sync::{Notify, mpsc};

use crate::frame::{CloseCode, Frame};
use crate::hint::{ConversationActivity, ConversationHint};
use crate::mailbox::Mailbox;
use room::Room;

pub use subscription::Subscription;
pub use updater::{RoomUpdater, RoomsOptions};

const SHARDS: usize = 32;
/// Rooms queued for a database read. The next periodic refresh catches any overflow.
const READ_QUEUE_MAX: usize = 4_096;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ConversationState {
    /// A new message reopens the conversation.
    pub closed: bool,
    /// When the last urgent notice was raised.
    pub urgent_since: Option<Timestamp>,
    /// The assignee.
    pub agent: Option<Box<str>>,
    pub is_claimed: bool,
    pub safety_seq: Option<i64>,
}

#[derive(Clone, Copy, Debug)]
pub enum RoomEvent<'a> {
    Message(&'a Message),
    /// A file was uploaded to or removed from the message with this sequence number.
    File(i64),
    /// The message with this sequence number was removed.
    Removed(i64),
    /// Includes the user's id if the author is an admin panel user.
    Typing(Author, Option<UserId>),
    /// One side has seen the messages up to this sequence number.
    Seen(Author, i64),
    State(&'a ConversationState),
    /// The conversation was deleted. If the encoder has no frame for this, the members are disconnected.
    Deleted,
}

/// Encodes an event for a room's members; `None` withholds it.
pub type FrameEncoder = dyn Fn(ConversationId, RoomEvent<'_>) -> Option<Frame> + Send + Sync;

pub struct Rooms {
    shards: [Mutex<HashMap<ConversationId, Room>>; SHARDS],
    hasher: RandomState,
    encoder: Box<FrameEncoder>,
    read_queue: mpsc::Sender<ConversationId>,
    refresh_all: Notify,
    epoch: Mutex<Arc<str>>,
}

impl Rooms {
    fn new(encoder: Box<FrameEncoder>, read_queue: mpsc::Sender<ConversationId>, epoch: &str) -> Self {
        Self {
            shards: std::array::from_fn(|_| Mutex::default()),
            hasher: RandomState::new(),
            encoder,
            read_queue,
            refresh_all: Notify::new(),
            epoch: Mutex::new(epoch.into()),
        }
    }

    /// The epoch of the database's sequence numbers.
    pub fn epoch(&self) -> Arc<str> {
        Arc::clone(&self.epoch.lock().expect("epoch lock is not poisoned"))
    }

    pub fn subscribe(self: &Arc<Self>, id: ConversationId, mailbox: &Arc<Mailbox>) -> Subscription {
        self.shard(id).entry(id).or_insert_with(|| Room::new(id)).members.push(Arc::clone(mailbox));
        Subscription::new(Arc::clone(self), id, Arc::clone(mailbox))
    }

    /// For a message that this process has just committed.
    pub fn publish(&self, message: &Message) {
        let id = message.conversation_id;
        self.with_room(id, |room| room.offer(message, &self.encoder));
    }

    pub fn apply_hint(&self, hint: ConversationHint) {
        self.with_room(hint.conversation_id, |room| match hint.what {
            ConversationActivity::Message { seq } => room.expect(seq),
            ConversationActivity::File { seq } => room.broadcast(0, RoomEvent::File(seq), &self.encoder),
            ConversationActivity::Removed { seq } => {
                room.broadcast(0, RoomEvent::Removed(seq), &self.encoder);
            }
            ConversationActivity::Changed => room.is_stale = true,
            ConversationActivity::Typing { author, agent } => {
                room.broadcast(0, RoomEvent::Typing(author, agent), &self.encoder);
            }
            ConversationActivity::Seen { author, seq } => room.advance_seen(author, seq, &self.encoder),
            ConversationActivity::Noted | ConversationActivity::VisitorPresence => {}
        });
    }

    /// Whether this read receipt is new; also false for a message that the room has not sent yet.
    pub fn is_new_read_receipt(&self, id: ConversationId, author: Author, seq: i64) -> bool {
        self.shard(id).get(&id).is_some_and(|room| room.would_advance_seen(author, seq))
    }

    /// Resends every room's state, after a change that affects them all.
    pub fn broadcast_states(&self) {
        for shard in &self.shards {
            for room in lock(shard).values() {
                room.broadcast(0, RoomEvent::State(&room.state), &self.encoder);
            }
        }
    }

    pub(crate) fn refresh_all(&self) {
        self.refresh_all.notify_one();
    }

    fn apply_view(&self, view: &LiveView) {
        self.with_room(view.id, |room| room.apply_view(view, &self.encoder));
    }

    /// `messages` must be in order.
    fn append(&self, id: ConversationId, messages: &[Message]) {
        self.with_room(id, |room| {
            for message in messages {
                room.append(message, &self.encoder);
            }
        });
    }

    /// Records that the database has no newer messages, whatever a hint announced.
    fn mark_complete(&self, id: ConversationId) {
        self.with_room(id, Room::mark_caught_up);
    }

    /// `None` if the room is gone.
    fn begin_reading(&self, id: ConversationId) -> Option<room::ReadPlan> {
        self.shard(id).get_mut(&id).map(Room::begin_reading)
    }

    /// Removes the room of a deleted conversation.
    fn remove(&self, id: ConversationId) {
        let Some(room) = self.shard(id).remove(&id) else { return };
        match (self.encoder)(id, RoomEvent::Deleted) {
            Some(frame) => room.send(0, &frame),
            None => room.members.iter().for_each(|member| member.close(CloseCode::UNAUTHORIZED)),
        }
    }

    fn leave(&self, id: ConversationId, mailbox: &Arc<Mailbox>) {
        let mut shard = self.shard(id);
        let Some(room) = shard.get_mut(&id) else { return };
        if let Some(index) = room.members.iter().position(|member| Arc::ptr_eq(member, mailbox)) {
            room.members.swap_remove(index);
        }
        if room.members.is_empty() {
            shard.remove(&id);
        }
    }

    pub fn subscribed_ids(&self) -> Vec<ConversationId> {
        self.shards.iter().flat_map(|shard| lock(shard).keys().copied().collect::<Vec<_>>()).collect()
    }

    fn set_epoch(&self, epoch: &str) {
        *self.epoch.lock().expect("epoch lock is not poisoned") = epoch.into();
    }

    /// Runs `work` on the room, if it exists, then queues a database read if one is needed.
    fn with_room(&self, id: ConversationId, work: impl FnOnce(&mut Room)) {
        let mut shard = self.shard(id);
        let Some(room) = shard.get_mut(&id) else { return };
        work(room);
        if room.needs_reading() && !room.is_queued {
            room.is_queued = self.read_queue.try_send(id).is_ok();
        }
    }

    fn shard(&self, id: ConversationId) -> MutexGuard<'_, HashMap<ConversationId, Room>> {
        let shard = self.hasher.hash_one(id) % SHARDS as u64;
        lock(&self.shards[usize::try_from(shard).expect("the index is less than the shard count")])
    }
}

fn lock(shard: &Mutex<HashMap<ConversationId, Room>>) -> MutexGuard<'_, HashMap<ConversationId, Room>> {
    shard.lock().expect("rooms lock is not poisoned")
}

impl ConversationState {
    fn from_view(view: &LiveView) -> Self {
        Self {
            closed: view.status == ConversationStatus::Closed,
            urgent_since: view.urgent_since,
            is_claimed: view.is_claimed,
            safety_seq: view.safety_seq,
            agent: view.agent.as_deref().map(Box::from),
        }
    }
}
