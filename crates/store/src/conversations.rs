//! Conversations and their messages.

use std::collections::HashMap;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::auto_replies::AutoReplyRules;
use deskbell_domain::conversations::owner::Owner;
use deskbell_domain::conversations::search::{SearchDocument, SearchMatch, SearchQuery};
use deskbell_domain::notices::network_hash::{DailySecret, UrgentQuotaUsage};
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Clock, ConversationId, MessageId, Timestamp, UserId};

use crate::backend::{Store, methods};
use crate::error::{StoreError, StoreResult};
use crate::ingest::{Batch, CommittedBatch};
use crate::model::chat_call::ChatCall;
use crate::model::conversation::{
    Assignee, Assignment, ChangeOutcome, ChatPart, Contact, Conversation, ConversationChange,
    ConversationCounts, ConversationFilter, FollowUp, Message, MessagePage, NewReply, NewUrgentMark, Preview,
    ReplyOutcome,
};
use crate::model::note::{Note, NoteOutcome};
use crate::model::offline_reply::{ContactAuthor, ContactChange, ContactChangeOutcome};
use crate::model::offline_reply::{InboundText, TextedChat};
use crate::model::settings_and_audit::AuditEntry;
use crate::model::wait::{BuildWaitEvent, CheckedWaits};
use crate::model::widget_state::{FirstReply, LiveView};

/// Erasing can deadlock with sms-notifier, which may lock the same rows in another order.
const ERASE_ATTEMPTS: usize = 3;

/// Maximum conversations per query; longer lists are chunked.
const IDS_PER_QUERY: usize = 5_000;

/// Limits how long one call spends on a backlog, such as after an upgrade or an import.
const INDEX_BATCHES_MAX: usize = 5;

methods! {
    in conversations:

    /// Most recently due first, since long-overdue auto-replies are skipped anyway.
    pub read auto_replies_due(now: Timestamp, limit: i64) -> Vec<ConversationId> => auto_replies;
    /// Stores the auto-reply that is due, if any, and the time of the next check.
    pub change send_due_auto_reply(id: ConversationId, rules: &AutoReplyRules, clock: &dyn Clock) -> Option<Message> => auto_replies;

    /// Each with the time it was blocked, newest first.
    pub read blocked_numbers() -> Vec<(String, Timestamp)> => blocking;
    pub read is_number_blocked(phone: &str) -> bool => blocking;
    /// Also blocks the chats that the number started by text, and returns them.
    pub change block_number(phone: &str, entry: &AuditEntry) -> Vec<ConversationId> => blocking;
    /// Also unblocks the number's chats and returns them. They stay closed until the next message.
    pub change unblock_number(phone: &str, entry: &AuditEntry) -> Vec<ConversationId> => blocking;

    pub change change_conversation(id: ConversationId, change: ConversationChange, entry: &AuditEntry) -> ChangeOutcome => staff_changes;

    /// The caller must check that the chat belongs to the customer.
    pub change update_contact_as_visitor(id: ConversationId, contact: &ContactChange, author: ContactAuthor) -> ContactChangeOutcome => contacts;
    /// `None` if there is no such chat.
    pub change update_contact_as_staff(id: ConversationId, contact: &ContactChange, entry: &AuditEntry) -> Option<Conversation> => contacts;

    pub read conversation(id: ConversationId) -> Option<Conversation> => conversation;
    /// Whether the chat began with a text or call, in either direction.
    pub read started_by_phone(id: ConversationId) -> bool => conversation;
    pub read visitor_may_read(id: ConversationId, token: TokenHash) -> bool => conversation;
    pub read messages(id: ConversationId, after_seq: i64, limit: u16) -> MessagePage => conversation;
    /// Also opens the conversation and ends the wait.
    pub change create_reply(reply: &NewReply) -> ReplyOutcome => replies;

    change erase_once(ids: &[ConversationId], now: Timestamp, entry: &AuditEntry) -> usize => erase;

    /// Earliest first.
    pub read follow_ups(user: UserId, limit: i64) -> Vec<FollowUp> => follow_ups;
    /// Replaces the user's previous follow-up. False if there is no such conversation.
    pub change set_follow_up(follow_up: FollowUp) -> bool => follow_ups;
    pub change remove_follow_up(id: ConversationId, user: UserId) -> usize => follow_ups;
    /// Removes the follow-up of the person who handled the conversation, if it is due.
    pub change settle_follow_up(id: ConversationId, by: Assignee, now: Timestamp) -> usize => follow_ups;
    /// Excludes follow-ups whose notice is already planned.
    pub read follow_ups_due(now: Timestamp, limit: i64) -> Vec<FollowUp> => follow_ups;
    /// Plans the notice, once, unless the follow-up was changed meanwhile.
    pub change plan_follow_up_reminder(follow_up: FollowUp, is_online: bool, clock: &dyn Clock, default_country: Country) -> () => follow_ups;

    /// Also plans the teammate's notice, unless they are already the assignee. `None` if not found.
    pub change assign_conversation(
        id: ConversationId, assignment: Assignment<'_>, entry: &AuditEntry, clock: &dyn Clock, default_country: Country,
    ) -> Option<Conversation> => assignment;

    pub(crate) change commit_batch(batch: Batch) -> CommittedBatch => ingest;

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
    pub read notes(id: ConversationId, limit: i64) -> Vec<Note> => notes;

    /// Each chat's calls, oldest first.
    pub read chat_calls(ids: &[ConversationId]) -> HashMap<ConversationId, Vec<ChatCall>> => chat_calls;
    /// `seen` is the last message that the teammate has read. Returns the updated chat, if it exists.
    pub change log_outgoing_call(id: ConversationId, call: &ChatCall, by: Assignee, seen: i64) -> Option<Conversation> => chat_calls;
    /// Moves the call from the queue to the `found` chat, or else to a closed one. `None` if that's already done.
    pub change log_answered_call(text: &InboundText, found: Option<TextedChat>) -> Option<ConversationId> => chat_calls;

    /// `None` unless the customer is waiting and may make their chat urgent.
    pub read urgent_offer_at(chat: &Conversation, settings: &NotificationSettings, now: Timestamp) -> Option<Timestamp> => urgent_offer;
    /// The customer's messages in the current wait: the first one and the latest few.
    pub read unanswered_messages(chat: &Conversation, now: Timestamp) -> Vec<Message> => unanswered;

    /// `None` unless the token grants access to the conversation.
    pub read live_view(id: ConversationId, token: TokenHash) -> Option<LiveView> => widget_state;
    /// The message that introduces a chat to a teammate: the urgent one, or else the first.
    pub read topic_message(chat: &Conversation) -> Option<Message> => conversation;
    /// Returns false if the message was already seen or does not exist.
    pub change mark_seen(id: ConversationId, by: Author, seq: i64) -> bool => widget_state;
    /// Newest first.
    pub read first_replies(since: Timestamp, limit: u16) -> Vec<FirstReply> => widget_state;
    /// Epoch of the sequence numbers. A different one means that a backup was restored.
    pub read epoch() -> String => widget_state;
    read live_views_chunk(ids: Vec<ConversationId>) -> Vec<LiveView> => widget_state;

    /// Omits customers who never had the chat open or left long ago.
    pub read visitors_online_until(ids: &[ConversationId]) -> HashMap<ConversationId, Timestamp> => presence;
    pub purge purge_presence(before: Timestamp) -> usize => presence;
    change set_online_chunk(ids: Vec<ConversationId>, until: Timestamp) -> () => presence;
    change record_left_chunk(ids: Vec<ConversationId>, left_at: Timestamp, recorded_until: Timestamp) -> usize => presence;

    /// Only matches contacts stored by [`Self::index_customers`].
    pub read related_conversations(contact: &Contact, limit: i64) -> Vec<Conversation> => customer_matching;
    pub read name_for_number(phone: &str) -> String => customer_matching;
    pub read unindexed_customers(limit: i64) -> Vec<Contact> => customer_matching;
    pub change index_customers(contacts: &[Contact]) -> () => customer_matching;

    read snippet_sources(id: ConversationId) -> (Vec<String>, Vec<String>) => search;
    pub read unindexed_parts() -> Vec<ChatPart> => search_index;
    /// Skips parts that changed after they were read.
    pub change index_parts(parts: &[(ChatPart, SearchDocument)]) -> () => search_index;

    /// Checks the waits that are due. Returns the events written, leased until `lease_until`.
    pub change check_waits(
        now: Timestamp, lease_until: Timestamp, limit: i64, build_event: &BuildWaitEvent<'_>,
    ) -> CheckedWaits => wait_reminders;
    pub read owner(chat: &Conversation, now: Timestamp) -> Owner => handling;
    /// Whether the chat is an emergency that anyone may claim, whoever it's assigned to.
    pub read is_escalating(chat: &Conversation, now: Timestamp) -> bool => handling;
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

    /// The best match in a chat's messages or notes.
    pub async fn search_hit(&self, id: ConversationId, text: &str) -> StoreResult<Option<SearchMatch>> {
        let (messages, notes) = self.snippet_sources(id).await?;
        let query = SearchQuery::new(text);
        let found = tokio::task::spawn_blocking(move || query.best_match(&messages, &notes));
        found.await.map_err(|error| StoreError::Unavailable(error.to_string()))
    }

    /// Returns false if there may be more to index.
    pub async fn update_search_index(&self) -> StoreResult<bool> {
        for _ in 0..INDEX_BATCHES_MAX {
            let parts = self.unindexed_parts().await?;
            if parts.is_empty() {
                return Ok(true);
            }
            // Normalizing long texts is slow, so it holds neither a connection nor an async thread.
            let documents = tokio::task::spawn_blocking(move || {
                let documents: Vec<_> = parts.iter().map(|part| SearchDocument::new(&part.text)).collect();
                Vec::from_iter(parts.into_iter().zip(documents))
            });
            let documents = documents.await.map_err(|error| StoreError::Unavailable(error.to_string()))?;
            self.index_parts(&documents).await?;
        }
        Ok(false)
    }

    /// Deletes conversations and every trace of their customers: messages, notes, texts, links, pending events
    /// and dead letters. Returns the number of conversations deleted.
    pub async fn erase_conversations(
        &self,
        ids: &[ConversationId],
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<usize> {
        for _ in 1..ERASE_ATTEMPTS {
            match self.erase_once(ids, now, entry).await {
                Err(error) if error.is_transient() => {}
                done => return done,
            }
        }
        self.erase_once(ids, now, entry).await
    }

    /// Unknown ids are skipped.
    pub async fn live_views(&self, ids: &[ConversationId]) -> StoreResult<Vec<LiveView>> {
        let mut views = Vec::with_capacity(ids.len());
        for chunk in ids.chunks(IDS_PER_QUERY) {
            views.extend(self.live_views_chunk(chunk.to_vec()).await?);
        }
        Ok(views)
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
