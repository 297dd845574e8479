//! Texting or emailing replies to customers, and adding their texts to chats.

use deskbell_domain::delivery::Delivery;
use deskbell_domain::offline_replies::OfflineReplyPolicy;
use deskbell_domain::phone::Country;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Clock, ConversationId, Timestamp};

use crate::backend::methods;
use crate::model::conversation::{Conversation, Message};
use crate::model::offline_reply::{
    ConsentAnswer, ContactAuthor, ContactChange, ContactChangeOutcome, InboundText, OfflineReplyStatus,
    OptOutReason, TextedChat, VisitorChannels,
};
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in offline_replies:

    /// Customers' texts and due calls not yet added to a chat, oldest first.
    pub read inbound_texts(now: Timestamp, limit: i64) -> Vec<InboundText> => customer_texts;
    /// `None` if the text starts a new chat.
    pub read find_chat_for_text(text: &InboundText, default_country: Country) -> Option<TextedChat> => customer_texts;
    pub read find_blocked_chat_for_text(text: &InboundText) -> Option<TextedChat> => customer_texts;
    pub change discard_text(text: &InboundText) -> () => customer_texts;
    /// Records that a text was added to a chat.
    pub change settle_text(text: &InboundText, message: &Message, now: Timestamp) -> () => customer_texts;

    /// Whether a "Wrong number" in this text would be about its sender's phone, which the chat texted first.
    pub read may_be_stranger(id: ConversationId, text: &InboundText) -> bool => wrong_numbers;
    /// Like `settle_text`, but opts the sender out and removes their number from the chat.
    pub change settle_wrong_number(id: ConversationId, text: &InboundText, now: Timestamp) -> () => wrong_numbers;
    /// Lets the sender of an urgent text be texted again, unless they opted out.
    pub change lift_wrong_number(id: ConversationId, text: &InboundText) -> () => wrong_numbers;
    /// Whether the number texted us in the 30 days before `at`.
    pub read has_texted_lately(phone: &str, default_country: Country, at: Timestamp) -> bool => contacts;

    /// `phone` is the chat's number in E.164 form. Returns false if it has changed.
    pub change record_staff_consent(chat: &Conversation, phone: &str, entry: &AuditEntry) -> bool => consent;

    pub read customer_reachability(chats: &[Conversation], default_country: Country, now: Timestamp) -> Vec<OfflineReplyStatus> => reachability;
    /// Returns the channels that have failed for this chat. Other chats don't count, so visitors can't probe
    /// for opt-outs.
    /// `phone` is the chat's number.
    pub read visitor_reachability(id: ConversationId, phone: Option<&str>, texting: &OfflineReplyPolicy<'_>)
        -> VisitorChannels => reachability;
    /// Replies that are hidden from this visitor don't count as seen. Returns the new position, if it advanced.
    pub change mark_seen_by_visitor(id: ConversationId, seq: i64, verified_after: Option<i64>) -> Option<i64> => reply_visibility;

    /// Failed texts to customers that have not been followed up yet.
    pub read undelivered_replies(limit: i64) -> Vec<Delivery> => undelivered;
    /// Falls back to email, or marks the reply undelivered and plans staff notices. Idempotent.
    pub change follow_up_undelivered(text: &Delivery, clock: &dyn Clock, default_country: Country) -> () => undelivered;

    /// Whether a reply would reach the customer now, in the widget or by text or email.
    pub read can_reply_reach(chat: &Conversation, default_country: Country, now: Timestamp) -> bool => unseen_replies;
    pub read unseen_replies_due(now: Timestamp, limit: i64) -> Vec<ConversationId> => unseen_replies;
    /// Sends a chat's unseen replies if they're due or `send_now` is set. Otherwise returns the next check
    /// time.
    pub change check_unseen_replies(
        id: ConversationId, clock: &dyn Clock, default_country: Country, send_now: Option<&AuditEntry>,
    ) -> Option<Timestamp> => unseen_replies;

    /// Makes `key` a visitor token for the link's chat. `None` if the link is invalid.
    pub change open_customer_link(link: TokenHash, key: TokenHash, now: Timestamp) -> Option<Conversation> => customer_links;
    /// Opts out the number or address that got the link. `None` if the link is invalid.
    pub change decline_customer_link(link: TokenHash, opt_out: OptOutReason, now: Timestamp) -> Option<ConversationId> => contacts;
    /// Opts out an E.164 number on its owner's behalf.
    pub change stop_texting(phone: &str, entry: &AuditEntry) -> () => suppressions;
    pub read opted_out_at(phone: &str) -> Option<Timestamp> => suppressions;
    /// The latest chats whose replies go to this number.
    pub read chats_texting(phone: &str) -> Vec<ConversationId> => suppressions;
    /// The addresses that are opted out or blocked, each with the reason.
    pub read is_suppressed(address: &str, chat: Option<ConversationId>) -> bool => suppressions;
    /// Maps a key obtained from a link to the chat's original token, which the ingest writer requires.
    pub read original_token_for(id: ConversationId, key: TokenHash, now: Timestamp) -> Option<TokenHash> => customer_links;

    /// The caller must check that the chat belongs to the customer.
    pub change update_contact_as_visitor(id: ConversationId, contact: &ContactChange, author: ContactAuthor) -> ContactChangeOutcome => contacts;
    /// `None` if there is no such chat.
    pub change update_contact_as_staff(id: ConversationId, contact: &ContactChange, answer: Option<&ConsentAnswer>, entry: &AuditEntry) -> Option<Conversation> => contacts;
    pub read visitor_may_read(id: ConversationId, token: TokenHash, now: Timestamp) -> bool => customer_links;
}
