//! Encodes room events as panel frames.

use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::FileUrlSigner;
use deskbell_live::{Frame, FrameEncoder, RoomEvent};

use super::frames::ServerFrame;
use super::name_cache::NameCache;
use crate::view::conversation::MessageView;

pub(crate) fn agent_encoder(name_cache: NameCache, addresses: FileUrlSigner) -> Box<FrameEncoder> {
    Box::new(move |conversation_id, event| match event {
        RoomEvent::Message(message) => {
            let message = &MessageView::new(message, &name_cache.names(), &addresses);
            Some(Frame::json(&ServerFrame::Message { conversation_id, message }))
        }
        RoomEvent::File(seq) => Some(Frame::json(&ServerFrame::File { conversation_id, seq })),
        RoomEvent::Removed(seq) => Some(Frame::json(&ServerFrame::Removed { conversation_id, seq })),
        RoomEvent::Typing(author, agent) => {
            let agent = agent.map(|agent| name_cache.names().person(agent));
            Some(Frame::json(&ServerFrame::Typing { conversation_id, author, agent }))
        }
        RoomEvent::Seen(author, seq) => Some(seen_frame(conversation_id, author, seq)),
        // State changes are sent to every panel, not only to followers.
        RoomEvent::State(_) => None,
        RoomEvent::Deleted => {
            Some(error_frame("conversation_not_found", "this chat no longer exists", Some(conversation_id)))
        }
    })
}

pub(crate) fn seen_frame(conversation_id: ConversationId, author: Author, seq: i64) -> Frame {
    Frame::json(&ServerFrame::Seen { conversation_id, author, seq })
}

pub(crate) fn error_frame(code: &str, detail: &str, conversation_id: Option<ConversationId>) -> Frame {
    Frame::json(&ServerFrame::Error { code, detail, conversation_id })
}
