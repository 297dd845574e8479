use std::sync::Arc;

use deskbell_domain::ConversationId;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::widget_state::LiveView;

use super::{ConversationState, RoomEvent, Rooms};
use crate::frame::Frame;
use crate::mailbox::Mailbox;

/// Delivers one conversation's events to a mailbox until it is dropped.
pub struct Subscription {
    rooms: Arc<Rooms>,
    id: ConversationId,
    mailbox: Arc<Mailbox>,
}

impl Subscription {
    pub(super) fn new(rooms: Arc<Rooms>, id: ConversationId, mailbox: Arc<Mailbox>) -> Self {
        Self { rooms, id, mailbox }
    }

    pub fn conversation_id(&self) -> ConversationId {
        self.id
    }

    pub(crate) fn encode(&self, message: &Message) -> Option<Frame> {
        (self.rooms.encoder)(self.id, RoomEvent::Message(message))
    }

    /// Takes a view read after subscribing and returns the current one. Messages after its `last_seq` arrive in the
    /// mailbox; the caller must read earlier ones from the database.
    pub fn settle(&self, view: LiveView) -> (LiveView, ConversationState) {
        self.rooms.apply_view(&view);
        let mut settled = view;
        match self.rooms.shard(self.id).get(&self.id) {
            Some(room) => {
                settled.last_seq = settled.last_seq.max(room.last_seq().unwrap_or_default());
                (settled.seen_by_visitor, settled.seen_by_agent) = room.seen();
                (settled, room.state.clone())
            }
            None => {
                let state = ConversationState::from_view(&settled);
                (settled, state)
            }
        }
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        self.rooms.leave(self.id, &self.mailbox);
    }
}
