//! Streams an export one page of chats at a time. A failure aborts the response, so clients can't mistake it
//! for a complete file.

use std::io;
use std::time::Duration;

use actix_web::HttpResponse;
use actix_web::http::header::ContentDisposition;
use actix_web::web::{Bytes, Data};
use deskbell_domain::ConversationId;
use deskbell_domain::numbers::Counted;
use deskbell_http::Problem;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::export::{WhichChats, WholeChat};
use serde_json::json;
use tokio::sync::mpsc;

use crate::access::CurrentUser;
use crate::audit;
use crate::problems::store_problem;
use crate::state::AppState;

/// How long to wait for a running export to finish.
const TURN_WITHIN: Duration = Duration::from_secs(5);
/// Drops a client that stops reading, so it can't block other exports.
const STALLED_AFTER: Duration = Duration::from_secs(60);

pub(super) const MESSAGES_AT_ONCE: u16 = 200;
const BUFFER_BYTES: usize = 64 * 1_024;

pub(crate) struct Download {
    pub(crate) state: Data<AppState>,
    counted: Option<Counted>,
    last: Option<ConversationId>,
    buffer: String,
    /// `None` marks the end of a complete export.
    pieces: mpsc::Sender<Option<Bytes>>,
}

impl Download {
    /// Returns `None` after the last page.
    pub(super) async fn next_chats(&mut self, messages_max: i64) -> anyhow::Result<Option<Vec<WholeChat>>> {
        let which = WhichChats::After(self.last, self.counted.as_ref());
        let chats = self.state.store.whole_chats(which, messages_max).await?;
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
        Ok(self.state.store.messages(last.conversation_id, last.seq, MESSAGES_AT_ONCE).await?.messages)
    }

    pub(super) async fn send(&mut self, text: &str) -> anyhow::Result<()> {
        self.buffer += text;
        if self.buffer.len() >= BUFFER_BYTES { self.flush().await } else { Ok(()) }
    }

    async fn flush(&mut self) -> anyhow::Result<()> {
        if !self.buffer.is_empty() {
            self.pieces.send_timeout(Some(std::mem::take(&mut self.buffer).into()), STALLED_AFTER).await?;
        }
        Ok(())
    }
}

/// `file` is a name such as `chats.csv`.
pub(crate) async fn start(
    state: Data<AppState>,
    admin: &CurrentUser,
    (file, counted): (&'static str, Option<Counted>),
    write: impl AsyncFnOnce(&mut Download) -> anyhow::Result<()> + 'static,
) -> Result<HttpResponse, Problem> {
    let turn = tokio::time::timeout(TURN_WITHIN, state.limits.exporting.clone().lock_owned()).await;
    let turn = turn.map_err(|_| {
        Problem::conflict("export_running", "Another export is in progress. Try again when it finishes.")
    })?;
    let days = counted.as_ref().map(|counted| (counted.period.from, counted.period.to));
    let detail = json!({ "file": file, "from": days.map(|days| days.0), "to": days.map(|days| days.1) });
    let entry = audit::entry(&*state.clock, &admin.actor(), "export.download", "export", detail);
    state.store.write_audit(&entry).await.map_err(store_problem)?;
    let (what, ending) = file.split_once('.').expect("the file name has an extension");
    let days =
        days.map_or_else(|| entry.at.to_string()[..10].to_owned(), |(from, to)| format!("{from}-to-{to}"));

    let (pieces, received) = mpsc::channel(1);
    actix_web::rt::spawn(async move {
        let mut download = Download { state, counted, last: None, buffer: String::new(), pieces };
        let written = async {
            Box::pin(write(&mut download)).await?;
            download.flush().await
        };
        let written = written.await;
        drop(turn);
        match written {
            Ok(()) => drop(download.pieces.send_timeout(None, STALLED_AFTER).await),
            Err(error) => tracing::warn!(error = %error, "export interrupted"),
        }
    });
    let body = futures_util::stream::try_unfold(received, async |mut received| {
        let piece = received.recv().await.ok_or_else(|| io::Error::other("the export was interrupted"))?;
        io::Result::Ok(piece.map(|piece| (piece, received)))
    });
    let media_type = match ending {
        "csv" => "text/csv; charset=utf-8",
        "json" => "application/json",
        _ => "application/jsonl",
    };
    let attachment = ContentDisposition::attachment(format!("deskbell-{what}-{days}.{ending}"));
    Ok(HttpResponse::Ok().content_type(media_type).insert_header(attachment).streaming(body))
}
