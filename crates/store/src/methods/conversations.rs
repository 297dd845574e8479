//! Conversations and their messages.

use std::collections::{HashMap, HashSet};

use deskbell_domain::auto_replies::AutoReplyRules;
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::channel::{ChatSource, MessageChannel};
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::integrations::identity_token::VerifiedCustomer;
use deskbell_domain::network_hash::{DailySecret, NetworkHash, UrgentQuotaUsage};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::urgency::can_wait::CorrectionOffer;
use deskbell_domain::{Clock, ConversationId, MessageId, NoteId, Timestamp, UserId};

use crate::backend::{Store, methods};
use crate::error::{StoreResult, retry_deadlocks};
use crate::model::conversation::{
    Contact, Conversation, ConversationCounts, ConversationFilter, Message, MessagePage, NewUrgentMark,
    Preview,
};
use crate::model::integration::ConversationExtras;
use crate::model::job::Job;
use crate::model::note::{Note, NoteOutcome};
use crate::model::settings_and_audit::AuditEntry;

/// Maximum conversations per query; longer lists are chunked.
pub(crate) const IDS_PER_QUERY: usize = 5_000;

methods! {
    in conversations:

    /// Most recently due first, since long-overdue auto-replies are skipped anyway.
    pub read auto_replies_due(now: Timestamp, limit: i64) -> Vec<ConversationId> => auto_replies;
    /// Stores the auto-reply that is due, if any, and the time of the next check.
    pub change send_due_auto_reply(id: ConversationId, rules: &AutoReplyRules, clock: &dyn Clock) -> Option<Message> => auto_replies;

    /// Each with the time it was blocked, newest first.
    pub read blocked_numbers() -> Vec<(String, Timestamp)> => blocking;
    pub read is_number_blocked(phone: &str) -> bool => blocking;
    pub read chats_with_blockable_network(ids: &[ConversationId], now: Timestamp) -> HashSet<ConversationId> => blocked_networks;
    pub read chats_from_blocked_networks(chats: &[Conversation], now: Timestamp) -> HashSet<ConversationId> => blocked_networks;
    pub read is_network_blocked(network: NetworkHash, at: Timestamp) -> bool => blocked_networks;
    pub read blocked_network_of(chat: &Conversation, now: Timestamp) -> Option<NetworkHash> => blocked_networks;
    /// Also blocks the chats that the number started by text, and returns them.
    pub change block_number(phone: &str, entry: &AuditEntry) -> Vec<ConversationId> => blocking;
    /// Also unblocks the number's chats and returns them. They stay closed until the next message.
    pub change unblock_number(phone: &str, entry: &AuditEntry) -> Vec<ConversationId> => blocking;

    pub read conversation(id: ConversationId) -> Option<Conversation> => conversation;
    pub read chat_source(id: ConversationId) -> ChatSource => chat_extras;
    pub read messages(id: ConversationId, after_seq: i64, limit: u16) -> MessagePage => conversation;

    change erase_once(ids: &[ConversationId], now: Timestamp, entry: &AuditEntry) -> usize => erase;

    read list_conversations(filter: &ConversationFilter, limit: u16) -> Vec<Conversation> => list;
    /// Unordered; unknown ids are skipped.
    pub read conversations_by_ids(ids: &[ConversationId]) -> Vec<Conversation> => list;
    pub read previews(ids: &[ConversationId]) -> HashMap<ConversationId, Preview> => list;
    pub read first_message_previews(ids: &[ConversationId]) -> Vec<(ConversationId, String)> => list;
    /// Reads every conversation that isn't closed.
    pub read conversation_counts(user: UserId) -> ConversationCounts => list;
    /// The number of conversations that need a reply. Stops counting at `limit`.
    pub read waiting_count(limit: u16) -> i64 => list;

    /// Returns the secret of the day ending at `ends_at`, storing `new` if that day has none yet.
    pub change daily_secret(ends_at: Timestamp, new: DailySecret) -> DailySecret => network_quotas;
    pub change purge_daily_secrets(now: Timestamp) -> usize => network_quotas;
    pub purge purge_urgent_marks(before: Timestamp) -> usize => network_quotas;
    /// Counts an urgent chat unless its networks' quota is used up. Returns the quota's previous state.
    pub change record_urgent_mark(mark: &NewUrgentMark) -> UrgentQuotaUsage => network_quotas;
    /// Undoes the count for a message that was a duplicate or was not stored.
    pub change cancel_urgent_mark(message_id: MessageId) -> usize => network_quotas;

    pub change add_note(note: &Note) -> NoteOutcome => notes;
    pub read note(chat: ConversationId, id: NoteId) -> Option<Note> => notes;
    /// Returns the note as it is now. Removing it again changes nothing.
    pub change remove_note(note: &Note, entry: &AuditEntry) -> Note => notes;
    pub read notes(id: ConversationId, limit: i64) -> Vec<Note> => notes;

    /// `None` unless the customer is waiting and may make their chat urgent.
    pub read urgent_offer_at(chat: &Conversation, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> => urgent_offer;

    /// When the chat was marked not urgent, if the customer can still undo that by saying it can't wait.
    pub read recently_lowered_at(id: ConversationId, now: Timestamp) -> Option<Timestamp> => not_urgent;
    /// Whether every urgent message in the wait was only a keyword, from the same sender.
    pub read may_customer_correct(
        chat: &Conversation, from: MessageChannel, settings: &NotificationSettings, now: Timestamp,
    ) -> bool => not_urgent;
    /// How to invite that correction, if it's allowed.
    pub read correction_offer(
        chat: &Conversation, from: MessageChannel, settings: &NotificationSettings, now: Timestamp,
    ) -> Option<CorrectionOffer> => not_urgent;
    /// Applies a stored "It can wait", if that's still allowed. Safe to repeat.
    pub change correct_by_customer(message: &Message, settings: &NotificationSettings, now: Timestamp) -> () => not_urgent;
    /// The chats whose team has yet to be told that it can wait.
    pub read all_clears_due(limit: i64) -> Vec<ConversationId> => not_urgent;
    pub change settle_all_clear(id: ConversationId, entry: &AuditEntry) -> () => not_urgent;
    /// The customer's messages in the current wait: the first one and the latest few.
    pub read unanswered_messages(chat: &Conversation, now: Timestamp) -> Vec<Message> => unanswered;

    /// The message that introduces a chat to a teammate: the urgent one, or else the first.
    pub read topic_message(chat: &Conversation) -> Option<Message> => conversation;
    /// The words that a nameless customer is known by. Empty if they have a name.
    pub read opening_words(chat: &Conversation) -> String => conversation;
    /// Returns false if the message was already seen or does not exist.
    pub change mark_seen(id: ConversationId, by: Author, seq: i64) -> bool => read_marks;

    /// Omits customers who never had the chat open or left long ago.
    pub read visitors_online_until(ids: &[ConversationId]) -> HashMap<ConversationId, Timestamp> => presence;
    pub purge purge_presence(before: Timestamp) -> usize => presence;
    change set_online_chunk(ids: Vec<ConversationId>, until: Timestamp) -> () => presence;
    change record_left_chunk(ids: Vec<ConversationId>, left_at: Timestamp, recorded_until: Timestamp) -> usize => presence;

    /// Only matches contacts stored by [`Self::index_customers`].
    pub read related_conversations(contact: &Contact, limit: i64) -> Vec<Conversation> => customer_matching;
    pub read name_for_number(phone: &str) -> String => customer_matching;
    /// Replaces a name such as "Phone 0199", until the chat has its opening messages.
    pub change name_texter(id: ConversationId, phone: &str, name: &str) -> () => conversation;
    pub read unindexed_customers(limit: i64) -> Vec<Contact> => customer_matching;
    pub change index_customers(contacts: &[Contact]) -> () => customer_matching;

    pub read owner(chat: &Conversation, now: Timestamp) -> Owner => handling;
    /// Whether an emergency's claimant has just replied, and the customer hasn't written since.
    pub read expects_answer(chat: &Conversation, now: Timestamp) -> bool => handling;
    /// Whether the chat is an emergency that anyone may claim, whoever it's assigned to.
    pub read is_escalating(chat: &Conversation, now: Timestamp) -> bool => handling;
    /// Whether the emergency was passed, and no one has had it since.
    pub read is_with_team(chat: &Conversation, now: Timestamp) -> bool => handling;

    /// Conversations without any are omitted.
    pub read extras_by_conversation(ids: &[ConversationId]) -> HashMap<ConversationId, ConversationExtras> => chat_extras;
    pub read jobs(ids: &[ConversationId]) -> HashMap<ConversationId, Job> => chat_extras;
    pub read job(id: ConversationId) -> Job => chat_extras;
    /// False if the chat belongs to a different verified customer.
    pub change set_verified_customer(id: ConversationId, customer: &VerifiedCustomer) -> bool => chat_extras;
}

impl Store {
    /// A search first indexes the latest changes. It still works if the database can't be written to.
    pub async fn conversations(
        &self,
        filter: &ConversationFilter,
        limit: u16,
    ) -> StoreResult<Vec<Conversation>> {
        if filter.text.is_some()
            && let Err(error) = self.update_search_index().await
        {
            tracing::warn!(%error, "failed to update the search index; results may be missing recent changes");
        }
        self.list_conversations(filter, limit).await
    }

    /// Deletes conversations and every trace of their customers: messages, notes, texts, links, pending events
    /// and dead letters. Returns the number of conversations deleted.
    pub async fn erase_conversations(
        &self,
        ids: &[ConversationId],
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<usize> {
        retry_deadlocks(|| self.erase_once(ids, now, entry)).await
    }

    pub async fn set_visitors_online_until(
        &self,
        ids: &[ConversationId],
        until: Timestamp,
    ) -> StoreResult<()> {
        for chunk in ids.chunks(IDS_PER_QUERY) {
            self.set_online_chunk(chunk.to_vec(), until).await?;
        }
        Ok(())
    }

    /// Skips customers whom another process has since marked online past `recorded_until`.
    pub async fn record_visitors_left(
        &self,
        ids: &[ConversationId],
        left_at: Timestamp,
        recorded_until: Timestamp,
    ) -> StoreResult<()> {
        for chunk in ids.chunks(IDS_PER_QUERY) {
            self.record_left_chunk(chunk.to_vec(), left_at, recorded_until).await?;
        }
        Ok(())
    }
}
