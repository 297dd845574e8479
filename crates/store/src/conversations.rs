//! Conversations and their messages.

use std::collections::HashMap;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::auto_answer::AutoRules;
use deskbell_domain::conversations::search::Hit;
use deskbell_domain::notices::network::{DailySecret, EmergencyShare};
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, MessageId, Timestamp, UserId};

use crate::backend::{Store, methods};
use crate::error::StoreResult;
use crate::ingest::{Batch, Committed};
use crate::model::admin::AuditEntry;
use crate::model::conversation::{
    AddedPlan, Assignee, Changed, Contact, Conversation, ConversationChange, ConversationCounts,
    ConversationFilter, FollowUp, HandOver, Message, MessagePage, NewEmergency, NewReply, Preview, Replied,
    WaitPlan,
};
use crate::model::event::OutboxEvent;
use crate::model::live::{FirstAnswer, LiveView};
use crate::model::note::{Note, NoteOutcome};
use crate::model::reach::{ContactAuthor, ContactChange, ContactChanged};

/// Erasing can deadlock with sms-notifier, which may lock the same rows in another order.
const ERASE_TRIES: usize = 3;

/// Maximum conversations per query; longer lists are chunked.
const VIEWS_MAX: usize = 5_000;

methods! {
    in conversations:

    /// Most recently due first, since long-overdue auto-replies are skipped anyway.
    pub read auto_answers_due(now: Timestamp, limit: i64) -> Vec<ConversationId> = auto_answers::due;
    /// Stores the auto-reply that is due, if any, and the time of the next check.
    pub change answer_automatically(id: ConversationId, rules: &AutoRules, clock: &dyn Clock) -> Option<Message>
        = auto_answers::look;

    /// Each with the time it was blocked, newest first.
    pub read blocked_numbers() -> Vec<(String, Timestamp)> = blocking::numbers;
    pub read is_number_blocked(phone: &str) -> bool = blocking::is_blocked;
    /// Also blocks the chats that the number started by text, and returns them.
    pub change block_number(phone: &str, entry: &AuditEntry) -> Vec<ConversationId> = blocking::block_number;
    /// Also unblocks the number's chats and returns them. They stay closed until the next message.
    pub change unblock_number(phone: &str, entry: &AuditEntry) -> Vec<ConversationId> = blocking::unblock_number;

    pub change change_conversation(id: ConversationId, change: ConversationChange, entry: &AuditEntry) -> Changed
        = change::change_conversation;

    /// The caller must check that the chat belongs to the customer.
    pub change change_own_contact(id: ConversationId, contact: &ContactChange, author: ContactAuthor) -> ContactChanged
        = contacts::change_by_visitor;
    /// `None` if there is no such chat.
    pub change edit_contact(id: ConversationId, contact: &ContactChange, entry: &AuditEntry) -> Option<Conversation>
        = contacts::change_by_company;

    pub read conversation(id: ConversationId) -> Option<Conversation> = conversation::find;
    pub read visitor_may_read(id: ConversationId, token: TokenHash) -> bool = conversation::token_fits;
    pub read messages(id: ConversationId, after_seq: i64, limit: u16) -> MessagePage = conversation::messages;
    /// Also opens the conversation and ends the wait.
    pub change reply(reply: &NewReply) -> Replied = conversation::reply;

    change erase_once(ids: &[ConversationId], now: Timestamp, entry: &AuditEntry) -> usize = erase::erase;

    /// Earliest first.
    pub read follow_ups(user: UserId, limit: i64) -> Vec<FollowUp> = follow_ups::of_user;
    /// Replaces the user's previous follow-up. False if there is no such conversation.
    pub change set_follow_up(follow_up: FollowUp) -> bool = follow_ups::set;
    pub change remove_follow_up(id: ConversationId, user: UserId) -> usize = follow_ups::remove;
    /// Removes the follow-up of the person who handled the conversation, if it is due.
    pub change settle_follow_up(id: ConversationId, by: Assignee, now: Timestamp) -> usize = follow_ups::settle;
    /// Excludes follow-ups whose notice is already planned.
    pub read follow_ups_due(now: Timestamp, limit: i64) -> Vec<FollowUp> = follow_ups::due;
    /// Plans the notice, once, unless the follow-up was changed meanwhile.
    pub change remind_of(follow_up: FollowUp, is_at_desk: bool, clock: &dyn Clock, default_country: Country) -> ()
        = follow_ups::remind;

    /// Also plans the teammate's notice, unless they are already the assignee. `None` if not found.
    pub change hand_over(
        id: ConversationId, given: HandOver<'_>, entry: &AuditEntry, clock: &dyn Clock, default_country: Country,
    ) -> Option<Conversation> = hand_over::hand_over;

    pub(crate) change commit(batch: Batch) -> Committed = ingest::commit;

    /// Message search covers the 2,000 latest conversations. On PostgreSQL it also covers older ones, matching
    /// whole words and exact accents.
    pub read conversations(filter: &ConversationFilter, limit: u16) -> Vec<Conversation> = list::list;
    /// Unordered; unknown ids are skipped.
    pub read conversations_of(ids: &[ConversationId]) -> Vec<Conversation> = list::find_all;
    pub read previews(ids: &[ConversationId]) -> HashMap<ConversationId, Preview> = list::previews;
    pub read first_words(ids: &[ConversationId]) -> Vec<(ConversationId, String)> = list::first_words;
    /// Excludes closed conversations.
    pub read conversation_counts(user: UserId) -> ConversationCounts = list::counts;

    /// Returns the secret of the day ending at `ends_at`, storing `new` if that day has none yet.
    pub change daily_secret(ends_at: Timestamp, new: DailySecret) -> DailySecret = networks::daily_secret;
    pub change forget_daily_secrets(now: Timestamp) -> usize = networks::forget_secrets;
    pub forget forget_emergencies(before: Timestamp) -> usize = networks::forget_emergencies;
    /// Counts an urgent chat unless its networks' quota is used up. Returns the quota's previous state.
    pub change count_emergency(emergency: &NewEmergency) -> EmergencyShare = networks::count_emergency;
    /// Undoes the count for a message that was a duplicate or was not stored.
    pub change discount_emergency(message_id: MessageId) -> usize = networks::discount_emergency;

    pub change add_note(note: &Note) -> NoteOutcome = notes::add;
    pub read notes(id: ConversationId, limit: i64) -> Vec<Note> = notes::latest;

    /// `None` unless the token grants access to the conversation.
    pub read live_view(id: ConversationId, token: TokenHash) -> Option<LiveView> = open_windows::opened_by;
    /// The message that introduces a chat to a teammate: the urgent one, or else the first.
    pub read topic(chat: &Conversation) -> Option<Message> = conversation::topic;
    /// Returns false if the message was already seen or does not exist.
    pub change mark_seen(id: ConversationId, by: Author, seq: i64) -> bool = open_windows::mark_seen;
    /// Newest first.
    pub read first_answers(since: Timestamp, limit: u16) -> Vec<FirstAnswer> = open_windows::first_answers;
    /// Epoch of the sequence numbers. A different one means that a backup was restored.
    pub read epoch() -> String = open_windows::epoch;
    read some_live_views(ids: Vec<ConversationId>) -> Vec<LiveView> = open_windows::views;

    /// Omits customers who never had the chat open or left long ago.
    pub read visitors_online_until(ids: &[ConversationId]) -> HashMap<ConversationId, Timestamp>
        = presence::online_until;
    pub forget forget_presence(before: Timestamp) -> usize = presence::forget;
    change set_some_online(ids: Vec<ConversationId>, until: Timestamp) -> () = presence::set_online_until;
    change note_some_left(ids: Vec<ConversationId>, left_at: Timestamp, noted_until: Timestamp) -> usize
        = presence::note_left;

    /// Only matches contacts stored by [`Self::index_customers`].
    pub read other_conversations_of(contact: &Contact, limit: i64) -> Vec<Conversation> = same_customer::others;
    pub read unindexed_customers(limit: i64) -> Vec<Contact> = same_customer::unknown;
    pub change index_customers(contacts: &[Contact]) -> () = same_customer::know;

    pub read search_hit(id: ConversationId, text: &str) -> Option<Hit> = search::hit;

    /// Checks the waits that are due. Returns the events written, leased until `lease_until`.
    pub change look_at_waits(
        now: Timestamp, lease_until: Timestamp, limit: i64, plan: &WaitPlan<'_>,
    ) -> Vec<OutboxEvent> = waits::look;
    /// Like [`Self::check_waits`], for messages added during a wait.
    pub change look_at_added(
        now: Timestamp, lease_until: Timestamp, limit: i64, plan: &AddedPlan<'_>,
    ) -> Vec<OutboxEvent> = waits::look_at_added;
}

impl Store {
    /// Deletes conversations and every trace of their customers: messages, notes, texts, links, pending events
    /// and dead letters. Returns the number of conversations deleted.
    pub async fn erase_conversations(
        &self,
        ids: &[ConversationId],
        now: Timestamp,
        entry: &AuditEntry,
    ) -> StoreResult<usize> {
        for _ in 1..ERASE_TRIES {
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
        for part in ids.chunks(VIEWS_MAX) {
            views.extend(self.some_live_views(part.to_vec()).await?);
        }
        Ok(views)
    }

    pub async fn set_visitors_online_until(
        &self,
        ids: &[ConversationId],
        until: Timestamp,
    ) -> StoreResult<()> {
        for part in ids.chunks(VIEWS_MAX) {
            self.set_some_online(part.to_vec(), until).await?;
        }
        Ok(())
    }

    /// Skips customers whom another process has since marked online past `recorded_until`.
    pub async fn note_visitors_left(
        &self,
        ids: &[ConversationId],
        left_at: Timestamp,
        noted_until: Timestamp,
    ) -> StoreResult<()> {
        for part in ids.chunks(VIEWS_MAX) {
            self.note_some_left(part.to_vec(), left_at, noted_until).await?;
        }
        Ok(())
    }
}
