//! Encodes room events as frames for customers.

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::FileUrlSigner;
use deskbell_live::{ConversationState, Frame, FrameEncoder, RoomEvent};
use deskbell_store::model::conversation::Message;

use super::frames::ServerFrame;
use crate::background::business_hours::BusinessHours;

pub(super) fn visitor_encoder(hours: BusinessHours, addresses: FileUrlSigner) -> Box<FrameEncoder> {
    Box::new(move |_, event| match event {
        RoomEvent::Message(message) => Some(message_frame(message, &addresses)),
        RoomEvent::File(seq) => Some(Frame::json(&ServerFrame::File { seq })),
        RoomEvent::Removed(seq) => Some(Frame::json(&ServerFrame::Removed { seq })),
        RoomEvent::Typing(Author::Visitor, _) => None,
        RoomEvent::Typing(author, _) => Some(Frame::json(&ServerFrame::Typing { author })),
        RoomEvent::Seen(author, seq) => Some(Frame::json(&ServerFrame::Seen { author, seq })),
        RoomEvent::State(state) => Some(state_frame(state, &hours)),
        // The token is no longer valid, so the connection is closed instead.
        RoomEvent::Deleted => None,
    })
}

fn message_frame(message: &Message, addresses: &FileUrlSigner) -> Frame {
    let client_message_id = (message.author == Author::Visitor).then_some(message.client_message_id);
    Frame::json(&ServerFrame::Message {
        id: message.id,
        seq: message.seq,
        author: message.author,
        author_name: message.author_name.as_deref(),
        body: message.body_for_visitor(),
        files: addresses.views(message.files_for_visitor()),
        via: message.via(),
        automatic: message.auto.is_some(),
        from_integration: message.is_automated,
        created_at: message.created_at,
        client_message_id,
    })
}

pub(super) fn state_frame(state: &ConversationState, hours: &BusinessHours) -> Frame {
    let availability = hours.availability();
    Frame::json(&ServerFrame::Status {
        open: availability.open,
        can_notify: availability.can_notify,
        open_again_at: availability.open_again_at,
        alerted: hours.is_still_urgent(state.urgent_since),
        agent: state.agent.as_deref(),
        claimed: state.is_claimed,
        safety_seq: state.safety_seq,
        closed: state.closed,
    })
}
