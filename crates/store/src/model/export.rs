use deskbell_domain::ConversationId;
use deskbell_domain::numbers::{Counted, Step};

use super::connection::Extras;
use super::conversation::{Conversation, Message};
use super::note::Note;

/// A conversation with all that belongs to it.
#[derive(Clone, Debug)]
pub struct WholeChat {
    pub conversation: Conversation,
    pub extras: Extras,
    /// The first ones, if fewer were asked for.
    pub messages: Vec<Message>,
    pub notes: Vec<Note>,
    /// Not imported. Likewise `segments`.
    pub step: Step,
    /// Of the texts about it that may have been sent.
    pub segments: i64,
}

#[derive(Clone, Copy, Debug)]
pub enum WhichChats<'a> {
    One(ConversationId),
    /// The next ones by id, of those counted or of all.
    After(Option<ConversationId>, Option<&'a Counted>),
}
