//! Answers that follow customers, and the ways by which customers come back. The rules are `deskbell_domain::reaching`.

use deskbell_domain::phone::Country;
use deskbell_domain::reaching::SenderKind;
use deskbell_domain::token::TokenHash;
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
    /// Says what a sender can do for customers. With `is_alone`, whatever other senders have said no longer counts.
    pub async fn announce_sender(
        &self,
        sender: &str,
        kind: Option<SenderKind>,
        is_alone: bool,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::budgets::announce(conn, sender, kind, is_alone))
    }

    /// What the notifier can do for customers; none if it cannot text them.
    pub async fn sender_kind(&self) -> StoreResult<Option<SenderKind>> {
        read!(self, |conn, queries| queries::budgets::announced(conn))
    }

    /// The number that customers can text, in E.164 form. Those of a Messaging Service are not known.
    pub async fn company_number(&self) -> StoreResult<Option<String>> {
        let sender: StoreResult<_> = read!(self, |conn, queries| queries::budgets::two_way_sender(conn));
        Ok(sender?.filter(|sender| sender.starts_with('+')))
    }

    /// Whether and how far answers follow the customers of these chats, in their order.
    pub async fn reach_of(
        &self,
        chats: &[Conversation],
        default_country: Country,
    ) -> StoreResult<Vec<Reach>> {
        read!(self, |conn, queries| queries::reach::of(conn, chats, default_country))
    }

    /// Chats whose answers are to be looked at.
    pub async fn unseen_answers_due(&self, now: Timestamp, limit: i64) -> StoreResult<Vec<ConversationId>> {
        read!(self, |conn, queries| queries::unseen_answers::due(conn, now, limit))
    }

    /// Sends a chat's unseen answers after its customer if it is time, or if somebody says so (`send_now`). Otherwise tells
    /// when they are looked at again.
    pub async fn look_at_unseen_answers(
        &self,
        id: ConversationId,
        clock: &dyn Clock,
        default_country: Country,
        send_now: Option<&AuditEntry>,
    ) -> StoreResult<Option<Timestamp>> {
        change!(self, |conn, queries| queries::unseen_answers::look(
            conn,
            id,
            clock,
            default_country,
            send_now
        ))
    }

    /// Texts to customers that came to nothing and were not followed up yet.
    pub async fn missed_customers(&self, limit: i64) -> StoreResult<Vec<Delivery>> {
        read!(self, |conn, queries| queries::unreached::missed(conn, limit))
    }

    /// Marks the chat of such a text as not reached and plans who is told, once.
    pub async fn follow_up_missed(
        &self,
        text: &Delivery,
        clock: &dyn Clock,
        default_country: Country,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::unreached::follow_up(conn, text, clock, default_country))
    }

    /// Makes `key` a visitor token of the chat that a link leads to; none if the link is not good.
    pub async fn open_customer_link(
        &self,
        link: TokenHash,
        key: TokenHash,
        now: Timestamp,
    ) -> StoreResult<Option<Conversation>> {
        change!(self, |conn, queries| queries::visitor_keys::open_link(conn, link, key, now))
    }

    /// Ends texts to the number that got a link; none if the link is not good.
    pub async fn decline_customer_link(
        &self,
        link: TokenHash,
        silence: Silence,
        now: Timestamp,
    ) -> StoreResult<Option<ConversationId>> {
        change!(self, |conn, queries| queries::visitor_keys::decline_link(conn, link, silence, now))
    }

    /// The chat's first token, which is the one that the writer of messages knows, for a key that a link gave.
    pub async fn first_token_for(
        &self,
        id: ConversationId,
        key: TokenHash,
    ) -> StoreResult<Option<TokenHash>> {
        read!(self, |conn, queries| queries::visitor_keys::first_token(conn, id, key))
    }

    /// Takes what a visitor says of themselves. Whether the chat is theirs is for the caller to check.
    pub async fn change_own_contact(
        &self,
        id: ConversationId,
        contact: &ContactChange,
        author: ContactAuthor,
    ) -> StoreResult<ContactChanged> {
        change!(self, |conn, queries| queries::contacts::change_by_visitor(conn, id, contact, author))
    }

    /// Corrects a customer's details; none if there is no such chat.
    pub async fn edit_contact(
        &self,
        id: ConversationId,
        contact: &ContactChange,
        entry: &AuditEntry,
    ) -> StoreResult<Option<Conversation>> {
        change!(self, |conn, queries| queries::contacts::change_by_company(conn, id, contact, entry))
    }

    /// Texts of customers that stand in no chat yet, the oldest first.
    pub async fn inbound_texts(&self, limit: i64) -> StoreResult<Vec<InboundText>> {
        read!(self, |conn, queries| queries::customer_texts::waiting(conn, limit))
    }

    /// The chat that the sender of a text is talking in, or else was last texted about.
    pub async fn chat_of_text(&self, text: &InboundText) -> StoreResult<Option<TextedChat>> {
        read!(self, |conn, queries| queries::customer_texts::chat_of(conn, text))
    }

    /// Forgets a text that is to stand in no chat.
    pub async fn discard_text(&self, text: &InboundText) -> StoreResult<()> {
        change!(self, |conn, queries| queries::customer_texts::discard(conn, text))
    }

    /// Notes that a text stands in a chat.
    pub async fn settle_text(
        &self,
        text: &InboundText,
        id: ConversationId,
        now: Timestamp,
    ) -> StoreResult<()> {
        change!(self, |conn, queries| queries::customer_texts::settle(conn, text, id, now))
    }
}
