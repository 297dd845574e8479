//! Streams an export one page of chats at a time. A failure aborts the response, so clients can't mistake it
//! for a complete file.

use std::io;
use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::http::header::ContentDisposition;
use actix_web::web::{Bytes, Data};
use deskbell_domain::ConversationId;
use deskbell_domain::reports::ReportFilter;
use deskbell_http::Problem;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::export::{ChatSelection, FullConversation};
use serde_json::json;
use tokio::sync::mpsc;

use crate::principal::CurrentUser;
use crate::state::AppState;

/// How long to wait for a running export to finish.
const LOCK_TIMEOUT: Duration = Duration::from_secs(5);
/// Drops a client that stops reading, so it can't block other exports.
const STALL_TIMEOUT: Duration = Duration::from_secs(60);

pub(super) const MESSAGE_PAGE_SIZE: u16 = 200;
const BUFFER_BYTES: usize = 64 * 1_024;

pub(crate) struct Download {
    pub(crate) state: Data<AppState>,
    filter: Option<ReportFilter>,
    last: Option<ConversationId>,
    buffer: String,
    /// `None` marks the end of a complete export.
    chunks: mpsc::Sender<Option<Bytes>>,
}

impl Download {
    /// Returns `None` after the last page.
    pub(super) async fn next_chats(
        &mut self,
        messages_max: i64,
    ) -> anyhow::Result<Option<Vec<FullConversation>>> {
        let selection = ChatSelection::After(self.last, self.filter.as_ref());
        let chats = self.state.store.export_chats(selection, messages_max).await?;
        self.last = chats.last().map(|chat| chat.conversation.id).or(self.last);
        Ok(Some(chats).filter(|chats| !chats.is_empty()))
    }

    /// Returns the next page of a chat with `last_seq` messages, or an empty page at the end.
    pub(super) async fn messages_after(
        &self,
        page: &[Message],
        last_seq: i64,
    ) -> anyhow::Result<Vec<Message>> {
        let Some(last) = page.last().filter(|last| last.seq < last_seq) else { return Ok(Vec::new()) };
        Ok(self.state.store.messages(last.conversation_id, last.seq, MESSAGE_PAGE_SIZE).await?.messages)
    }

    pub(super) async fn send(&mut self, text: &str) -> anyhow::Result<()> {
        self.buffer += text;
        if self.buffer.len() >= BUFFER_BYTES { self.flush().await } else { Ok(()) }
    }

    async fn flush(&mut self) -> anyhow::Result<()> {
        if !self.buffer.is_empty() {
            self.chunks.send_timeout(Some(std::mem::take(&mut self.buffer).into()), STALL_TIMEOUT).await?;
        }
        Ok(())
    }
}

/// `file` is a name such as `chats.csv`.
pub(crate) async fn start(
    state: Data<AppState>,
    admin: &CurrentUser,
    file: &'static str,
    filter: Option<ReportFilter>,
    write: impl AsyncFnOnce(&mut Download) -> anyhow::Result<()> + 'static,
) -> Result<HttpResponse, Problem> {
    let guard = tokio::time::timeout(LOCK_TIMEOUT, state.limits.export_lock.clone().lock_owned()).await;
    let guard = guard.map_err(|_| {
        Problem::conflict("export_running", "Another export is in progress. Try again when it finishes.")
    })?;

    let days = filter.as_ref().map(|filter| (filter.period.from, filter.period.to));
    let detail = json!({ "file": file, "from": days.map(|days| days.0), "to": days.map(|days| days.1) });
    let entry = state.audit_entry(&admin.actor(), "export.download", "export", detail);
    state.store.write_audit(&entry).await?;

    let (stem, extension) = file.split_once('.').expect("the file name has an extension");
    let days =
        days.map_or_else(|| entry.at.to_string()[..10].to_owned(), |(from, to)| format!("{from}-to-{to}"));

    let (chunks, receiver) = mpsc::channel(1);
    actix_web::rt::spawn(async move {
        let mut download = Download { state, filter, last: None, buffer: String::new(), chunks };
        let written = async {
            Box::pin(write(&mut download)).await?;
            download.flush().await
        };
        let written = written.await;
        drop(guard);
        match written {
            Ok(()) => drop(download.chunks.send_timeout(None, STALL_TIMEOUT).await),
            Err(error) => tracing::warn!(error = %error, "export interrupted"),
        }
    });

    let body = futures_util::stream::try_unfold(receiver, async |mut receiver| {
        let chunk = receiver.recv().await.ok_or_else(|| io::Error::other("the export was interrupted"))?;
        io::Result::Ok(chunk.map(|chunk| (chunk, receiver)))
    });

    let media_type = match extension {
        "csv" => "text/csv; charset=utf-8",
        "json" => "application/json",
        _ => "application/jsonl",
    };
    let attachment = ContentDisposition::attachment(format!("deskbell-{stem}-{days}.{extension}"));
    Ok(HttpResponse::Ok().content_type(media_type).insert_header(attachment).streaming(body))
}
