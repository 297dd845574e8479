use deskbell_domain::auto_replies::AutoReplyKind;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::files::{Attachment, Attachments, FileKind};
use deskbell_domain::conversations::markers::{NUMBER_REMOVED_PREFIX, OPTED_OUT_PREFIX, is_wordless_call};
use deskbell_domain::conversations::no_reply_needed::{
    has_word_of_thanks, is_acknowledgment, is_short_remark, needs_no_reply,
};
use deskbell_domain::conversations::opening::without_markers;
use deskbell_domain::conversations::{Author, MessageUrgency, TextPrivacy, Via};
use deskbell_domain::notices::policy::{Intent, is_mere_statement, is_question};
use deskbell_domain::phone_auto_replies::{is_definite_auto_reply, should_ignore};
use deskbell_domain::{ClientMessageId, ConversationId, MessageId, RecipientId, Timestamp, UserId};
use deskbell_events::chat::MessageDetails;
use diesel::prelude::*;

use crate::schema::messages;

#[derive(Clone, Debug, PartialEq, Eq, Queryable, Selectable)]
#[diesel(table_name = messages)]
pub struct Message {
    pub conversation_id: ConversationId,
    /// Position in the conversation, from 1, without gaps.
    pub seq: i64,
    pub id: MessageId,
    pub author: Author,
    pub author_id: Option<UserId>,
    /// The name that the customer sees. Only an account has one, since recipients' names aren't written for customers.
    pub author_name: Option<String>,
    /// Idempotency key, chosen by the sender.
    pub client_message_id: ClientMessageId,
    pub body: String,
    pub created_at: Timestamp,
    /// Set if a recipient wrote it through a link.
    pub recipient_id: Option<RecipientId>,
    pub channel: MessageChannel,
    /// Set for a customer's text or call, or if it's a reply that may only be texted.
    pub privacy: Option<TextPrivacy>,
    /// Only [`Store::messages`](crate::Store::messages) loads the files' upload status.
    #[diesel(deserialize_as = Option<String>)]
    pub files: Attachments,
    /// Set for an auto-reply. Its author is `Agent` for compatibility with open widgets, but it doesn't count
    /// as a reply.
    pub auto: Option<AutoReplyKind>,
    /// Set for an API token's automatic reply. It's shown and delivered like a reply, but doesn't count as one.
    pub is_automated: bool,
    pub urgency: Option<MessageUrgency>,
    pub removed_at: Option<Timestamp>,
}

impl Message {
    pub fn details(&self) -> MessageDetails<'_> {
        let Self { id, seq, urgency, created_at, .. } = *self;
        MessageDetails { id, seq, body: &self.body, files: &self.files, urgency, created_at }
    }

    pub const fn is_removed(&self) -> bool {
        self.removed_at.is_some()
    }

    /// False if there's nothing left to remove, as with a call that has no voicemail.
    pub(crate) fn can_be_removed(&self) -> bool {
        let is_wordless_call =
            self.is_call() && self.files.is_empty() && without_markers(&self.body).is_empty();
        !self.is_removed() && !is_wordless_call
    }

    /// Whether a request with the same idempotency key is a retry. After a removal, there's nothing to compare.
    pub(crate) fn has_content(&self, body: &str, files: &Attachments) -> bool {
        self.is_removed() || (self.body == body && self.files == *files)
    }

    /// Whether a teammate or an integration sent it.
    pub fn is_reply(&self) -> bool {
        self.author == Author::Agent && self.auto.is_none()
    }

    pub fn counts_as_reply(&self) -> bool {
        self.is_reply() && !self.is_automated
    }

    /// `None` for the widget.
    pub fn via(&self) -> Option<Via> {
        self.channel.is_phone().then_some(Via::Text)
    }

    /// When the provider received a text or call, which is when its ID was minted.
    pub(crate) fn received_at(&self) -> Timestamp {
        self.client_message_id.minted_at().unwrap_or(self.created_at)
    }

    /// What a customer's message asks for; `None` for a bare thanks, or one that ended an emergency.
    pub(crate) fn intent(&self) -> Option<Intent> {
        let body = &*self.body;
        // The first message, an urgent one, and a file always start a wait.
        let may_be_courtesy = self.seq > 1 && self.files.is_empty() && !self.is_urgent();
        let is_text_marked = |marker| self.channel == MessageChannel::Sms && body.starts_with(marker);
        let is_from_stranger = is_text_marked(NUMBER_REMOVED_PREFIX);

        if self.urgency == Some(MessageUrgency::Withdrawn) || (is_from_stranger && !self.is_urgent()) {
            None
        } else if self.urgency == Some(MessageUrgency::CanWait) {
            Some(Intent::Acknowledgment)
        } else if self.is_removed() {
            // What it asked for is unknown, and its reminders must go on.
            Some(Intent::Statement)
        } else if may_be_courtesy && needs_no_reply(body) {
            is_acknowledgment(body).then_some(Intent::Acknowledgment)
        } else if may_be_courtesy && self.channel.is_phone() && should_ignore(body, "") {
            (!is_definite_auto_reply(body)).then_some(Intent::Acknowledgment)
        } else if self.is_call() && is_wordless_call(body) {
            Some(Intent::WordlessCall)
        } else if is_question(body) {
            Some(Intent::Question)
        } else if self.is_only_photos() {
            Some(Intent::Photo)
        } else if has_word_of_thanks(body) {
            Some(Intent::Thanks)
        } else if is_short_remark(without_markers(body)) || is_text_marked(OPTED_OUT_PREFIX) {
            Some(Intent::Remark)
        } else {
            Some(Intent::Statement)
        }
    }

    fn is_only_photos(&self) -> bool {
        let has_words = !without_markers(&self.body).is_empty();
        !has_words && !self.files.is_empty() && self.files.iter().all(|file| file.kind == FileKind::Photo)
    }

    pub fn is_urgent(&self) -> bool {
        self.urgency.is_some_and(|urgency| MessageUrgency::URGENT.contains(&urgency))
    }

    /// Whether only a keyword makes it urgent, and it's neither a question, a call, nor a safety hazard.
    pub(crate) fn is_urgent_statement(&self) -> bool {
        self.urgency == Some(MessageUrgency::Guessed) && !self.is_call() && is_mere_statement(&self.body)
    }

    pub(crate) fn is_request(&self) -> bool {
        self.intent().is_some_and(|intent| intent != Intent::Acknowledgment)
    }

    pub fn is_call(&self) -> bool {
        self.channel == MessageChannel::Call
    }

    pub fn is_text_only_reply(&self) -> bool {
        self.author == Author::Agent && self.channel.is_phone()
    }

    /// Makes a text-only reply readable for a visitor who has proved that its number is theirs.
    pub fn reveal(&mut self, proven_after: Option<i64>) {
        if self.is_text_only_reply() && proven_after.is_some_and(|seq| self.seq > seq) {
            self.channel = MessageChannel::Widget;
            self.privacy = None;
        }
    }

    /// Empty if the text is withheld from the widget.
    pub fn body_for_visitor(&self) -> &str {
        if self.privacy == Some(TextPrivacy::Withheld) { "" } else { &self.body }
    }

    pub fn files_for_visitor(&self) -> &[Attachment] {
        if self.privacy == Some(TextPrivacy::Withheld) { &[] } else { &self.files }
    }

    /// For example, `(photo) Water under the sink`.
    pub fn body_with_file_labels(&self) -> String {
        self.files.with_label(&self.body)
    }
}

/// Leaves out auto-replies, and API tokens' automatic replies.
#[diesel::dsl::auto_type(no_type_alias)]
pub(crate) fn is_written_by_person() -> _ {
    messages::auto.is_null().and(diesel::dsl::not(messages::is_automated))
}

/// A text, a call, or a text-only reply: [`MessageChannel::is_phone`] in SQL.
#[diesel::dsl::auto_type]
pub(crate) fn is_by_phone() -> _ {
    let sms: MessageChannel = MessageChannel::Sms;
    let call: MessageChannel = MessageChannel::Call;
    messages::channel.eq(sms).or(messages::channel.eq(call))
}
