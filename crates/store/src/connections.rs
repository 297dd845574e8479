//! Webhooks, transcripts, ratings, verified customers and API tokens.

use std::collections::HashMap;

use deskbell_domain::connections::AfterChat;
use deskbell_domain::connections::customer_token::KnownCustomer;
use deskbell_domain::connections::hook::Hook;
use deskbell_domain::connections::secrets::Secrets;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::phone::Country;
use deskbell_domain::{ApiTokenId, Clock, ConversationId, HookId, OutgoingId, Timestamp};

use crate::backend::methods;
use crate::model::admin::AuditEntry;
use crate::model::connection::{
    ApiToken, EditHook, Extras, Outgoing, OutgoingFilter, Rated, TranscriptAsked, Tried,
};

methods! {
    in connections:

    /// Also returns the version, which is 0 until the first change.
    pub read after_chat() -> (AfterChat, i64) = sections::after_chat;
    /// False if `version` is stale.
    pub change change_after_chat(settings: &AfterChat, version: i64, entry: &AuditEntry) -> bool = sections::change_after_chat;
    /// The secrets that sign customers' identity tokens, and their version.
    pub read identity() -> (Secrets, i64) = sections::identity;
    pub change change_identity(secrets: &Secrets, version: i64, entry: &AuditEntry) -> bool = sections::change_identity;

    /// Conversations without any are omitted.
    pub read extras(ids: &[ConversationId]) -> HashMap<ConversationId, Extras> = extras::of;
    /// A `comment` of `None` keeps the existing one.
    pub change rate(id: ConversationId, rating: Rating, words: Option<&str>, now: Timestamp) -> Rated = extras::rate;
    /// False if the chat belongs to a different verified customer.
    pub change know_customer(id: ConversationId, customer: &KnownCustomer) -> bool = extras::know;

    pub read hooks() -> Vec<Hook> = hooks::list;
    /// False if there are too many.
    pub change add_hook(hook: &Hook, entry: &AuditEntry) -> bool = hooks::add;
    pub change edit_hook(id: HookId, edit: &EditHook<'_>) -> Option<Hook> = hooks::edit;
    pub change remove_hook(id: HookId, entry: &AuditEntry) -> () = hooks::remove;
    pub change test_hook(id: HookId, now: Timestamp) -> OutgoingId = raise::test;

    pub change mail_transcript(id: ConversationId, address: &str, entry: &AuditEntry) -> () = raise::mail;
    pub change ask_for_transcript(id: ConversationId, address: &str, now: Timestamp) -> TranscriptAsked = raise::ask;

    /// Newest first.
    pub read outgoing(filter: &OutgoingFilter, limit: i64) -> Vec<Outgoing> = outgoing::list;
    /// The webhooks that have due jobs; `None` means transcripts.
    pub read outgoing_due(now: Timestamp) -> Vec<Option<HookId>> = outgoing::due;
    /// Counts an attempt for each job. Jobs not settled by `lease_until` become due again.
    pub change claim_outgoing(hook: Option<HookId>, now: Timestamp, lease_until: Timestamp, limit: i64) -> Vec<Outgoing>
        = outgoing::claim;
    /// Returns the body that was stored first; `None` if the row is gone.
    pub change keep_outgoing_body(id: OutgoingId, body: &str) -> Option<String> = outgoing::keep_body;
    /// Also disables a webhook whose endpoint is gone or keeps failing, and notifies the owner.
    pub change settle_outgoing(sent: &Outgoing, tried: &Tried, clock: &dyn Clock, default_country: Country) -> ()
        = outgoing::settle;
    /// False if the job doesn't exist.
    pub change send_outgoing_again(id: OutgoingId, entry: &AuditEntry) -> bool = outgoing::again;
    pub forget forget_outgoing(before: Timestamp) -> usize = outgoing::forget;

    pub read api_tokens() -> Vec<ApiToken> = tokens::list;
    pub read api_token(hash: TokenHash) -> Option<ApiToken> = tokens::find;
    /// False if there are too many.
    pub change add_api_token(token: &ApiToken, hash: TokenHash, entry: &AuditEntry) -> bool = tokens::add;
    pub change note_api_token_use(id: ApiTokenId, now: Timestamp) -> usize = tokens::note_use;
    pub change remove_api_token(id: ApiTokenId, entry: &AuditEntry) -> () = tokens::remove;
}
