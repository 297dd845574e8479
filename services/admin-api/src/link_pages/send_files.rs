//! `POST /r/chat/{id}/files`: sends a reply with photos and PDFs from a page without JavaScript. Idempotent
//! on `client_message_id`.

use std::time::Duration;

use actix_multipart::Multipart;
use actix_web::web::Data;
use actix_web::{HttpResponse, ResponseError as _};
use deskbell_domain::conversations::body::preview;
use deskbell_domain::conversations::files::{Attachment, FILES_PER_MESSAGE};
use deskbell_domain::{ClientMessageId, FileId};
use deskbell_files::{FileError, Received};
use deskbell_http::Problem;
use futures_util::StreamExt as _;
use tokio::time::timeout;
use uuid::Uuid;

use super::chat_view::{Draft, show};
use super::form;
use super::layout::refusal;
use super::reply::{Answer, submit};
use crate::access::LinkHolder;
use crate::problems::store_problem;
use crate::state::AppState;

const PATIENCE: Duration = Duration::from_secs(30);
const NAME_SHOWN_MAX: usize = 60;
const TEXT_BYTES_MAX: usize = 65_536;

#[derive(Default)]
struct Form {
    client_message_id: Option<String>,
    body: Option<String>,
    quick_reply: Option<String>,
    /// Pairs of file name and upload.
    files: Vec<(String, Received)>,
}

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, fields: Multipart) -> HttpResponse {
    let mut form = Form::default();
    let sent = async {
        form.read(&state, fields).await?;
        form.send(&state, holder).await
    };
    let problem = match sent.await {
        Ok(page) => return page,
        Err(problem) => problem,
    };
    if let Some(cause) = problem.cause() {
        tracing::error!(error = deskbell_runtime::exit::chain(cause), "failed to store file");
    }
    let (text, wrong) =
        (form::lines(&form.body.unwrap_or_default()), format!("Not sent. {}", problem.detail()));
    let page = show(&state, holder, problem.status_code(), Draft { text: &text, wrong: Some(&wrong) }, true);
    page.await.unwrap_or_else(|problem| refusal(&problem))
}

/// Prefixes the error with the file name.
fn about(name: &str, error: FileError) -> Problem {
    let problem = Problem::from(error);
    let detail = format!("{}: {}", preview(name, NAME_SHOWN_MAX), problem.detail());
    problem.with_detail(detail)
}

impl Form {
    async fn read(&mut self, state: &AppState, mut fields: Multipart) -> Result<(), Problem> {
        while let Some(field) = timeout(PATIENCE, fields.next()).await.map_err(|_| FileError::Broken)? {
            let mut field = field.map_err(|_| FileError::Broken)?;
            let text = match field.name() {
                Some("client_message_id") => &mut self.client_message_id,
                Some("body") => &mut self.body,
                Some("quick_reply") => &mut self.quick_reply,
                _ if self.files.len() == FILES_PER_MESSAGE => {
                    return Err(Problem::invalid("You can attach up to 10 files at a time."));
                }
                _ => {
                    let name = field.content_disposition().and_then(|about| about.get_filename());
                    // An empty file input has no file name. Skip it, so text-only replies don't depend on the
                    // file store.
                    if let Some(name) = name.filter(|name| !name.is_empty()).map(str::to_owned) {
                        let received =
                            state.files.receive(&mut field).await.map_err(|error| about(&name, error))?;
                        self.files.push((name, received));
                    }
                    continue;
                }
            };
            let bytes =
                timeout(PATIENCE, field.bytes(TEXT_BYTES_MAX)).await.ok().and_then(|bytes| bytes.ok()?.ok());
            *text = Some(String::from_utf8_lossy(&bytes.ok_or_else(form::foreign)?).into_owned());
        }
        Ok(())
    }

    async fn send(&self, state: &AppState, holder: LinkHolder) -> Result<HttpResponse, Problem> {
        let id: Uuid =
            self.client_message_id.as_ref().and_then(|id| id.parse().ok()).ok_or_else(form::foreign)?;
        let (chat, mut announced) = (holder.conversation_id, Vec::new());
        // Validate every file before the customer sees the reply. Discard the results, because holding them
        // would block other uploads.
        for (place, (name, received)) in (0..).zip(&self.files) {
            state.files.check_room(Some(chat)).await?;
            let kind = state.files.remake(received, None).await.map_err(|error| about(name, error))?.kind;
            let id = FileId::from_uuid(Uuid::from_u128(id.as_u128() ^ place));
            announced.push(Attachment { name: Some(name.clone()), ..Attachment::new(id, kind) });
        }
        let answer = Answer {
            client_message_id: ClientMessageId::from_uuid(id),
            body: self.body.clone().unwrap_or_default(),
            files: serde_json::to_string(&announced).ok(),
            quick_reply: self.quick_reply.clone(),
        };
        let page = submit(state, holder, answer).await?;
        for (file, (_, received)) in
            announced.iter().zip(&self.files).filter(|_| page.status().is_redirection())
        {
            let place = state.store.announced_file(chat, file.id, None).await.map_err(store_problem)?;
            if let Some(place) = place.filter(|place| place.file.content.is_wanted()) {
                state.files.keep(&place, state.files.remake(received, Some(file.kind)).await?).await?;
            }
        }
        Ok(page)
    }
}
