//! What recipients answer by SMS.

use deskbell_domain::recipient::Recipient;
use deskbell_domain::{RecipientId, Timestamp};
use diesel::prelude::*;

use super::conversation::{Assignee, Conversation, Message};
use crate::schema::sms_answers;
use crate::types::{SqlTimestamp, SqlUuid};

/// An SMS that came in.
#[derive(Clone, Debug)]
pub struct InboundSms<'a> {
    /// The provider's id; the same id is the same SMS.
    pub sid: &'a str,
    /// The number it came from, in E.164.
    pub from: &'a str,
    /// The number it came to, unless that is the main one.
    pub to: Option<&'a str>,
    /// The text; may be empty. Without NUL, which PostgreSQL refuses.
    pub body: &'a str,
    /// Whether it has attachments.
    pub has_picture: bool,
    /// When it came.
    pub received_at: Timestamp,
}

/// An SMS of a recipient that is not settled.
#[derive(Clone, Debug, Queryable, Selectable)]
#[diesel(table_name = sms_answers)]
pub(crate) struct SmsAnswerRow {
    pub(crate) sid: String,
    #[diesel(deserialize_as = SqlUuid)]
    pub(crate) recipient_id: RecipientId,
    pub(crate) body: String,
    pub(crate) has_picture: bool,
    #[diesel(deserialize_as = SqlTimestamp)]
    pub(crate) received_at: Timestamp,
    pub(crate) chat_number: Option<String>,
}

/// What became of an SMS of a recipient.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SettledAnswer {
    /// Nothing: it was for nobody, or waits until its sender says for whom it is.
    Quiet,
    /// A customer reads it, or all that waited for a choice.
    Sent {
        /// Who reads it.
        customer: TextedCustomer,
        /// What was added to their chat.
        messages: Vec<Message>,
        /// Whether its sender is to know who reads it.
        is_confirmed: bool,
        /// What a colleague has answered just before.
        before: Option<Message>,
        /// The morning for which the text to the customer waits, unless its sender was told of that just now.
        held_until: Option<Timestamp>,
    },
    /// Its sender has the chat now, or somebody else had it before.
    Taken {
        /// Whose chat it is.
        customer: TextedCustomer,
        /// Who else has it.
        by: Option<Assignee>,
    },
    /// Its sender is to say who is meant.
    Asked {
        /// The customers who may be, each with the number that chooses them, in the order in which they are shown.
        offered: Vec<(usize, TextedCustomer)>,
        /// Whether words wait for the choice.
        has_words: bool,
        /// Whether its sender has written something else than a number.
        wants_number_alone: bool,
        /// Whether nobody will get what that was.
        is_dropped: bool,
    },
    /// Its sender has said that what waited is for nobody.
    Refused,
    /// There is nobody for whom it could be.
    NoChat,
    /// It has a picture, which no chat can show; nobody got it.
    Picture,
}

/// A customer of whom a phone was told, and what tells them from the others.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TextedCustomer {
    /// Their chat.
    pub conversation: Conversation,
    /// The last of their words that the phone was told, and when they were written.
    pub last_words: Option<(String, Timestamp)>,
    /// Whether their name does not tell them: the phone was never told it, or of somebody else who has it too.
    pub needs_words: bool,
}

/// An SMS of a recipient, with what became of it.
#[derive(Clone, Debug)]
pub struct SmsAnswer {
    /// Who sent it.
    pub sender: Recipient,
    /// What became of it.
    pub settled: SettledAnswer,
    /// How many earlier ones waited for a choice that was not made; nobody gets them.
    pub left: usize,
    /// Whether it came to a chat's own number.
    pub is_in_thread: bool,
    /// Whether so many came lately that the next ones get no reply.
    pub is_last_answered: bool,
}
