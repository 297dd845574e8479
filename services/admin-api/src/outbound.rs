//! Makes one attempt to send a webhook or transcript. A background task schedules the attempts.

mod transcript;
mod webhook;

use std::sync::OnceLock;
use std::time::Duration;

use deskbell_domain::ConversationId;
use deskbell_http::ssrf::SsrfGuard;
use deskbell_mail::{Mailer, SendError};
use deskbell_runtime::Settings;
use deskbell_store::StoreResult;
use deskbell_store::model::export::{ChatSelection, FullConversation};
use deskbell_store::model::integration::{AttemptResult, OutboundJob};

use crate::state::AppState;

pub(crate) use webhook::WebhookPayload;

const TIMEOUT: Duration = Duration::from_secs(15);

pub(crate) struct OutboundClients {
    pub(crate) guard: SsrfGuard,
    /// Built lazily, because it loads all root certificates.
    http: OnceLock<reqwest::Result<reqwest::Client>>,
    mailer: Option<Result<Mailer, SendError>>,
}

impl OutboundClients {
    pub(crate) fn new(settings: &Settings) -> Self {
        Self {
            guard: SsrfGuard::new(settings.outgoing.private_hosts.iter().cloned()),
            http: OnceLock::new(),
            mailer: settings.email.account().map(|account| Mailer::new(account, TIMEOUT)),
        }
    }

    pub(crate) const fn has_email(&self) -> bool {
        self.mailer.is_some()
    }
}

pub(crate) async fn attempt(state: &AppState, job: &OutboundJob) -> StoreResult<AttemptResult> {
    match job.hook_id {
        Some(webhook) => webhook::send(state, webhook, job).await,
        None => transcript::send(state, job).await,
    }
}

async fn load_chat(
    state: &AppState,
    id: Option<ConversationId>,
    messages_max: i64,
) -> StoreResult<Option<FullConversation>> {
    let Some(id) = id else { return Ok(None) };
    Ok(state.store.export_chats(ChatSelection::One(id), messages_max).await?.pop())
}

fn failed(error: impl Into<String>) -> AttemptResult {
    AttemptResult { error: Some(error.into()), ..AttemptResult::default() }
}

fn failed_permanently(error: impl Into<String>) -> AttemptResult {
    AttemptResult { is_final: true, ..failed(error) }
}

fn chat_deleted() -> AttemptResult {
    failed_permanently("This chat no longer exists.")
}
