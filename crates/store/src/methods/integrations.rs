//! Webhooks, transcripts, ratings, and contact forms.

use deskbell_domain::contact_forms::{FormSettings, Submission};
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::integrations::PostChatSettings;
use deskbell_domain::integrations::secrets::Secrets;
use deskbell_domain::integrations::webhooks::Webhook;
use deskbell_domain::phone::Country;
use deskbell_domain::{ClientMessageId, Clock, ConversationId, OutboundJobId, Timestamp, WebhookId};

use crate::backend::methods;
use crate::model::integration::{
    AttemptResult, EditWebhook, OutboundJob, OutboundJobFilter, RatingOutcome, TranscriptRequestOutcome,
};
use crate::model::settings_and_audit::AuditEntry;

methods! {
    in integrations:

    /// Also returns the version, which is 0 until the first change.
    pub read post_chat_settings() -> (PostChatSettings, i64) => settings_sections;
    /// False if `version` is stale.
    pub change update_post_chat_settings(settings: &PostChatSettings, version: i64, entry: &AuditEntry) -> bool => settings_sections;
    /// The secrets that sign customers' identity tokens, and their version.
    pub read identity_secrets() -> (Secrets, i64) => settings_sections;
    pub change update_identity_secrets(secrets: &Secrets, version: i64, entry: &AuditEntry) -> bool => settings_sections;

    pub read form_settings() -> (FormSettings, i64) => contact_forms;
    pub change update_form_settings(settings: &FormSettings, version: i64, entry: &AuditEntry) -> bool => contact_forms;
    pub read last_submission_at() -> Option<Timestamp> => contact_forms;
    pub read was_submitted_since(ids: [ClientMessageId; 2], since: Timestamp) -> bool => contact_forms;
    pub read is_form_retry(retry_id: ClientMessageId) -> bool => contact_forms;
    /// Also deletes the oldest samples.
    pub change save_form_sample(chat: ConversationId, sample: &Submission) -> () => contact_forms;
    /// Newest first.
    pub read form_samples(limit: i64) -> Vec<Submission> => contact_forms;
    /// Whether forms are on, and the latest submission had characters that couldn't be decoded.
    pub read has_form_encoding_errors() -> bool => contact_forms;

    /// A `comment` of `None` keeps the existing one.
    pub change rate_conversation(id: ConversationId, rating: Rating, comment: Option<&str>, now: Timestamp) -> RatingOutcome => ratings;

    pub read webhooks() -> Vec<Webhook> => webhooks;
    /// False if there are too many.
    pub change add_webhook(webhook: &Webhook, entry: &AuditEntry) -> bool => webhooks;
    pub change edit_webhook(id: WebhookId, edit: &EditWebhook<'_>) -> Option<Webhook> => webhooks;
    pub change remove_webhook(id: WebhookId, entry: &AuditEntry) -> () => webhooks;
    pub change enqueue_test_webhook(id: WebhookId, now: Timestamp) -> OutboundJobId => enqueue;

    pub change enqueue_transcript(id: ConversationId, address: &str, entry: &AuditEntry) -> () => enqueue;
    pub change request_transcript(id: ConversationId, address: &str, now: Timestamp) -> TranscriptRequestOutcome => enqueue;

    /// Newest first.
    pub read outbound_jobs(filter: &OutboundJobFilter, limit: i64) -> Vec<OutboundJob> => outbound_jobs;
    /// The webhooks that have due jobs; `None` means transcripts.
    pub read due_outbound_targets(now: Timestamp) -> Vec<Option<WebhookId>> => outbound_jobs;
    /// Counts an attempt for each job. Jobs not settled by `lease_until` become due again.
    pub change lease_outbound_jobs(webhook: Option<WebhookId>, now: Timestamp, lease_until: Timestamp, limit: i64) -> Vec<OutboundJob> => outbound_jobs;
    /// Returns the body that was stored first; `None` if the row is gone.
    pub change init_outbound_job_body(id: OutboundJobId, body: &str) -> Option<String> => outbound_jobs;
    /// Also disables a webhook whose endpoint is gone or keeps failing, and notifies the owner.
    pub change settle_outbound_job(job: &OutboundJob, result: &AttemptResult, clock: &dyn Clock, default_country: Country) -> () => outbound_jobs;
    /// False if the job doesn't exist.
    pub change retry_outbound_job(id: OutboundJobId, entry: &AuditEntry) -> bool => outbound_jobs;
    pub purge purge_outbound_jobs(before: Timestamp) -> usize => outbound_jobs;
}
