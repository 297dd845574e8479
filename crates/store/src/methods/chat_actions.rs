//! What people do in a chat, with everything that follows: webhooks, notices, and offline replies.

use std::collections::HashMap;

use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, MessageId, Timestamp, UserId};

use crate::backend::methods;
use crate::error::retry_deadlocks;
use crate::ingest::{Batch, CommittedBatch};
use crate::model::chat_call::ChatCall;
use crate::model::conversation::{
    Assignee, Assignment, ChangeOutcome, Conversation, ConversationChange, FollowUp, Message, NewReply,
    PassStatus, ReplyOutcome,
};
use crate::model::job::DetailsEdit;
use crate::model::new_text::{NewText, NewTextOutcome, TextPreview};
use crate::model::offline_reply::{InboundText, TextedChat};
use crate::model::removal::{RemovalPreview, RemoveMessage, RemovedMessage};
use crate::model::settings_and_audit::AuditEntry;
use crate::{Store, StoreResult};

methods! {
    in chat_actions:

    pub read pass_status(chat: &Conversation, person: Assignee, now: Timestamp) -> PassStatus => passing;
    pub change change_conversation(id: ConversationId, change: ConversationChange, entry: &AuditEntry) -> ChangeOutcome => staff_changes;
    /// Also opens the conversation and ends the wait, unless it's a token's automatic reply.
    pub change create_reply(reply: &NewReply) -> ReplyOutcome => replies;

    pub read message(chat: ConversationId, id: MessageId) -> Option<Message> => remove_message;
    /// The sequence numbers of a chat's removed messages.
    pub read removed_seqs(chat: ConversationId) -> Vec<i64> => remove_message;
    pub read preview_removal(message: &Message, now: Timestamp) -> RemovalPreview => ended_waits;
    change remove_message_once(request: &RemoveMessage<'_>) -> Option<RemovedMessage> => remove_message;

    /// The emergencies whose claimant opted out of texts before reaching the customer.
    pub read abandoned_claims(now: Timestamp) -> Vec<ConversationId> => abandoned_claims;
    /// Does nothing if someone has taken over since.
    pub change release_abandoned_claim(id: ConversationId, entry: &AuditEntry) -> () => abandoned_claims;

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

    /// Also plans the assignee's notice. `None` if not found.
    pub change edit_job_details(id: ConversationId, edit: &DetailsEdit, clock: &dyn Clock, default_country: Country) -> Option<Conversation> => jobs;
    /// `None` if not found.
    pub change set_outcome(id: ConversationId, outcome: Option<Outcome>, entry: &AuditEntry) -> Option<Conversation> => jobs;

    /// Also plans the notices to the new and previous assignees. `None` if not found.
    pub change assign_conversation(
        id: ConversationId, assignment: Assignment<'_>, entry: &AuditEntry, clock: &dyn Clock, default_country: Country,
    ) -> Option<Conversation> => assignment;

    pub(crate) change commit_batch(batch: Batch) -> CommittedBatch => ingest;

    /// Each chat's calls, oldest first.
    pub read chat_calls(ids: &[ConversationId]) -> HashMap<ConversationId, Vec<ChatCall>> => chat_calls;
    /// `seen` is the last message that the teammate has read. Returns the updated chat, if it exists.
    pub change log_outgoing_call(id: ConversationId, call: &ChatCall, by: Assignee, seen: i64) -> Option<Conversation> => chat_calls;
    /// Moves the call from the queue to the `found` chat, or else to a closed one. `None` if that's already done.
    pub change log_answered_call(text: &InboundText, found: Option<TextedChat>) -> Option<ConversationId> => chat_calls;

    pub read preview_new_text(phone: &str, default_country: Country, now: Timestamp) -> TextPreview => new_text;
    /// The latest one, even if the number was only typed there.
    pub read open_chat_with_number(phone: &str, default_country: Country, now: Timestamp) -> Option<Conversation> => new_text;
    /// Finds or creates the number's chat and stores the text. Idempotent on the client message ID.
    pub change send_new_text(text: &NewText) -> NewTextOutcome => new_text;
}

impl Store {
    /// `None` if the chat has no such message.
    pub async fn remove_message(&self, request: &RemoveMessage<'_>) -> StoreResult<Option<RemovedMessage>> {
        retry_deadlocks(|| self.remove_message_once(request)).await
    }
}
