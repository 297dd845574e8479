//! Makes one attempt to send a webhook or transcript. A background task schedules the attempts.

mod transcript;
mod webhook;

use std::sync::OnceLock;
use std::time::Duration;

use deskbell_domain::ConversationId;
use deskbell_http::outbound::Guard;
use deskbell_mail::{Mailer, SendError};
use deskbell_runtime::Settings;
use deskbell_store::StoreResult;
use deskbell_store::model::connection::{Outgoing, Tried};
use deskbell_store::model::export::{WhichChats, WholeChat};

use crate::state::AppState;

pub(crate) use webhook::Webhook;

const TIMEOUT: Duration = Duration::from_secs(15);

pub(crate) struct Courier {
    pub(crate) guard: Guard,
    /// Built lazily, because it loads all root certificates.
    http: OnceLock<reqwest::Result<reqwest::Client>>,
    mailer: Option<Result<Mailer, SendError>>,
}

impl Courier {
    pub(crate) fn new(settings: &Settings) -> Self {
        Self {
            guard: Guard::new(settings.outgoing.private_hosts.iter().cloned()),
            http: OnceLock::new(),
            mailer: settings.mail.account().map(|account| Mailer::new(account, TIMEOUT)),
        }
    }

    pub(crate) const fn has_mail(&self) -> bool {
        self.mailer.is_some()
    }
}

pub(crate) async fn attempt(state: &AppState, row: &Outgoing) -> StoreResult<Tried> {
    match row.hook_id {
        Some(hook) => webhook::send(state, hook, row).await,
        None => transcript::send(state, row).await,
    }
}

async fn chat(
    state: &AppState,
    id: Option<ConversationId>,
    messages_max: i64,
) -> StoreResult<Option<WholeChat>> {
    let Some(id) = id else { return Ok(None) };
    Ok(state.store.whole_chats(WhichChats::One(id), messages_max).await?.pop())
}

fn failed(error: impl Into<String>) -> Tried {
    Tried { error: Some(error.into()), ..Tried::default() }
}

fn given_up(error: impl Into<String>) -> Tried {
    Tried { is_final: true, ..failed(error) }
}

fn chat_is_gone() -> Tried {
    given_up("This chat no longer exists.")
}
