//! Sends unseen answers to customers, and handles their texts and links.

use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::Country;
use deskbell_domain::reaching::SenderKind;
use deskbell_domain::{Clock, ConversationId, Timestamp};

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::admin::AuditEntry;
use crate::model::conversation::Conversation;
use crate::model::delivery::Delivery;
use crate::model::reach::{
    ContactAuthor, ContactChange, ContactChanged, InboundText, Reach, Silence, TextedChat,
};

impl Store {
    /// Records what a sender can do for customers. `is_alone` clears what other senders have announced.
    pub async fn announce_sender(
        &self,
        sender: &str,
        kind: Option<SenderKind>,
        is_alone: bool,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::notices::budgets::announce(conn, sender, kind, is_alone))
    }

    /// `None` if the notifier cannot text customers.
    pub async fn sender_kind(&self) -> StoreResult<Option<SenderKind>> {
        read!(self, |conn, queries| queries::notices::budgets::announced(conn))
    }

    /// The number that customers can text, in E.164 form. Unknown for a Messaging Service.
    pub async fn company_number(&self) -> StoreResult<Option<String>> {
        let sender: StoreResult<_> =
            read!(self, |conn, queries| queries::notices::budgets::two_way_sender(conn));
        Ok(sender?.filter(|sender| sender.starts_with('+')))
    }

    pub async fn reach_of(
        &self,
        chats: &[Conversation],
        default_country: Country,
    ) -> StoreResult<Vec<Reach>> {
        read!(self, |conn, queries| queries::reaching::reach::of(conn, chats, default_country))
    }

    pub async fn unseen_answers_due(&self, now: Timestamp, limit: i64) -> StoreResult<Vec<ConversationId>> {
        read!(self, |conn, queries| queries::reaching::unseen_answers::due(conn, now, limit))
    }

    /// Sends a chat's unseen answers if they are due or `send_now` is set. Otherwise returns the time of the next
    /// check.
    pub async fn look_at_unseen_answers(
        &self,
        id: ConversationId,
        clock: &dyn Clock,
        default_country: Country,
        send_now: Option<&AuditEntry>,
    ) -> StoreResult<Option<Timestamp>> {
        change!(self, |conn, queries| queries::reaching::unseen_answers::look(
            conn,
            id,
            clock,
            default_country,
            send_now
        ))
    }

    /// Failed texts to customers that have not been followed up yet.
    pub async fn missed_customers(&self, limit: i64) -> StoreResult<Vec<Delivery>> {
        read!(self, |conn, queries| queries::reaching::unreached::missed(conn, limit))
    }

    /// Falls back to mail, or marks the chat as unreached and plans the notices. Idempotent.
    pub async fn follow_up_missed(
        &self,
        text: &Delivery,
        clock: &dyn Clock,
        default_country: Country,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::reaching::unreached::follow_up(
            conn,
            text,
            clock,
            default_country
        ))
    }

    /// Makes `key` a visitor token for the link's chat. `None` if the link is invalid.
    pub async fn open_customer_link(
        &self,
        link: TokenHash,
        key: TokenHash,
        now: Timestamp,
    ) -> StoreResult<Option<Conversation>> {
        change!(self, |conn, queries| queries::reaching::visitor_keys::open_link(conn, link, key, now))
    }

    /// Opts out the number or address that got the link. `None` if the link is invalid.
    pub async fn decline_customer_link(
        &self,
        link: TokenHash,
        silence: Silence,
        now: Timestamp,
    ) -> StoreResult<Option<ConversationId>> {
        change!(self, |conn, queries| queries::reaching::visitor_keys::decline_link(conn, link, silence, now))
    }

    /// Maps a key obtained from a link to the chat's original token, which the ingest writer requires.
    pub async fn first_token_for(
        &self,
        id: ConversationId,
        key: TokenHash,
    ) -> StoreResult<Option<TokenHash>> {
        read!(self, |conn, queries| queries::reaching::visitor_keys::first_token(conn, id, key))
    }

    /// The caller must check that the chat belongs to the customer.
    pub async fn change_own_contact(
        &self,
        id: ConversationId,
        contact: &ContactChange,
        author: ContactAuthor,
    ) -> StoreResult<ContactChanged> {
        change!(self, |conn, queries| queries::conversations::contacts::change_by_visitor(
            conn, id, contact, author
        ))
    }

    /// `None` if there is no such chat.
    pub async fn edit_contact(
        &self,
        id: ConversationId,
        contact: &ContactChange,
        entry: &AuditEntry,
    ) -> StoreResult<Option<Conversation>> {
        change!(self, |conn, queries| queries::conversations::contacts::change_by_company(
            conn, id, contact, entry
        ))
    }

    /// Customers' texts not yet added to a chat, oldest first.
    pub async fn inbound_texts(&self, limit: i64) -> StoreResult<Vec<InboundText>> {
        read!(self, |conn, queries| queries::reaching::customer_texts::waiting(conn, limit))
    }

    /// The chat that the sender is active in, or else the one they were last texted about.
    pub async fn chat_of_text(&self, text: &InboundText) -> StoreResult<Option<TextedChat>> {
        read!(self, |conn, queries| queries::reaching::customer_texts::chat_of(conn, text))
    }

    pub async fn discard_text(&self, text: &InboundText) -> StoreResult<()> {
        change!(self, |conn, queries| queries::reaching::customer_texts::discard(conn, text))
    }

    /// Records that a text was added to a chat.
    pub async fn settle_text(
        &self,
        text: &InboundText,
        id: ConversationId,
        now: Timestamp,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::reaching::customer_texts::settle(conn, text, id, now))
    }
}
