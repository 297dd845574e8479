//! Store methods for texting or emailing replies to customers, and for their incoming texts.

use deskbell_domain::delivery::Delivery;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, Timestamp};

use crate::backend::methods;
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Conversation, Message};
use crate::model::reach::{InboundText, Reach, Silence, TextedChat, VisitorReach};

methods! {
    in reaching:

    /// Customers' texts not yet added to a chat, oldest first.
    pub read inbound_texts(limit: i64) -> Vec<InboundText> = customer_texts::waiting;
    /// `None` if the text starts a new chat.
    pub read chat_of_text(text: &InboundText, default_country: Country) -> Option<TextedChat> = customer_texts::chat_of;
    pub change discard_text(text: &InboundText) -> () = customer_texts::discard;
    /// Records that a text was added to a chat.
    pub change settle_text(text: &InboundText, message: &Message, now: Timestamp) -> () = customer_texts::settle;

    pub read reach_of(chats: &[Conversation], default_country: Country, now: Timestamp) -> Vec<Reach> = reach::of;
    /// Returns the channels that have failed for this chat. Other chats don't count, so visitors can't probe
    /// for opt-outs.
    pub read reach_for_visitor(id: ConversationId) -> VisitorReach = reach::for_visitor;
    /// Replies that are hidden from this visitor don't count as seen. Returns the new position, if it advanced.
    pub change mark_seen_by_visitor(id: ConversationId, seq: i64, proven_after: Option<i64>) -> Option<i64>
        = privacy::mark_seen;

    /// Failed texts to customers that have not been followed up yet.
    pub read missed_customers(limit: i64) -> Vec<Delivery> = unreached::missed;
    /// Falls back to email, or marks the reply undelivered and plans staff notices. Idempotent.
    pub change follow_up_missed(text: &Delivery, clock: &dyn Clock, default_country: Country) -> ()
        = unreached::follow_up;

    pub read unseen_answers_due(now: Timestamp, limit: i64) -> Vec<ConversationId> = unseen_answers::due;
    /// Sends a chat's unseen replies if they're due or `send_now` is set. Otherwise returns the next check
    /// time.
    pub change look_at_unseen_answers(
        id: ConversationId, clock: &dyn Clock, default_country: Country, send_now: Option<&AuditEntry>,
    ) -> Option<Timestamp> = unseen_answers::look;

    /// Makes `key` a visitor token for the link's chat. `None` if the link is invalid.
    pub change open_customer_link(link: TokenHash, key: TokenHash, now: Timestamp) -> Option<Conversation>
        = visitor_keys::open_link;
    /// Opts out the number or address that got the link. `None` if the link is invalid.
    pub change decline_customer_link(link: TokenHash, silence: Silence, now: Timestamp) -> Option<ConversationId>
        = visitor_keys::decline_link;
    /// Maps a key obtained from a link to the chat's original token, which the ingest writer requires.
    pub read first_token_for(id: ConversationId, key: TokenHash) -> Option<TokenHash> = visitor_keys::first_token;
}
