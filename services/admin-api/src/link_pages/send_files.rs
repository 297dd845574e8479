//! `POST /r/chat/{id}/files`: sends a reply with attachments from a page without JavaScript. Idempotent
//! on `client_message_id`.

use std::time::Duration;

use actix_multipart::Multipart;
use actix_web::web::Data;
use actix_web::{HttpResponse, ResponseError as _};
use deskbell_domain::conversations::files::{Attachment, FILES_PER_MESSAGE, MEDIA_BYTES_MAX};
use deskbell_domain::text::line::preview;
use deskbell_domain::{ClientMessageId, FileId};
use deskbell_files::{Expected, FileError, SpooledFile};
use deskbell_http::Problem;
use futures_util::StreamExt as _;
use tokio::time::timeout;
use uuid::Uuid;

use super::chat_view::{Draft, show};
use super::layout::problem_page;
use super::parse_form;
use super::reply::{ReplyForm, submit};
use crate::principal::LinkHolder;
use crate::state::AppState;

const READ_TIMEOUT: Duration = Duration::from_secs(30);
const FILE_NAME_MAX_CHARS: usize = 60;
const TEXT_BYTES_MAX: usize = 65_536;
const ANY_FILE: Expected = Expected::Any { hint: None };

#[derive(Default)]
struct Form {
    client_message_id: Option<String>,
    body: Option<String>,
    quick_reply: Option<String>,
    /// Pairs of file name and upload.
    files: Vec<(String, SpooledFile)>,
    /// The reply is saved before its files.
    is_reply_sent: bool,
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
        tracing::error!(error = deskbell_runtime::exit::format_chain(cause), "failed to store file");
    }

    let (text, outcome) = if form.is_reply_sent {
        (String::new(), "Your message was sent, but an attachment wasn't.")
    } else {
        (parse_form::normalize_newlines(&form.body.unwrap_or_default()), "Not sent.")
    };
    let error_message = format!("{outcome} {}", problem.detail());
    let draft = Draft { text: &text, error: Some(&error_message) };

    let is_visible = true;
    let page = show(&state, holder, problem.status_code(), draft, is_visible);
    page.await.unwrap_or_else(|problem| problem_page(&problem))
}

/// Prefixes the error with the file name.
fn file_problem(name: &str, error: FileError) -> Problem {
    let problem = Problem::from(error);
    let detail = format!("{}: {}", preview(name, FILE_NAME_MAX_CHARS), problem.detail());
    problem.with_detail(detail)
}

impl Form {
    async fn read(&mut self, state: &AppState, mut fields: Multipart) -> Result<(), Problem> {
        while let Some(field) =
            timeout(READ_TIMEOUT, fields.next()).await.map_err(|_| FileError::Interrupted)?
        {
            let mut field = field.map_err(|_| FileError::Interrupted)?;
            let text = match field.name() {
                Some("client_message_id") => &mut self.client_message_id,
                Some("body") => &mut self.body,
                Some("quick_reply") => &mut self.quick_reply,
                _ if self.files.len() == FILES_PER_MESSAGE => {
                    return Err(Problem::invalid("You can attach up to 10 files at a time."));
                }
                _ => {
                    let name = field.content_disposition().and_then(|disposition| disposition.get_filename());
                    // An empty file input has no file name. Skip it, so text-only replies don't depend on the
                    // file store.
                    if let Some(name) = name.filter(|name| !name.is_empty()).map(str::to_owned) {
                        let received = state
                            .files
                            .receive(&mut field, MEDIA_BYTES_MAX)
                            .await
                            .map_err(|error| file_problem(&name, error))?;
                        self.files.push((name, received));
                    }
                    continue;
                }
            };

            let bytes = timeout(READ_TIMEOUT, field.bytes(TEXT_BYTES_MAX))
                .await
                .ok()
                .and_then(|bytes| bytes.ok()?.ok());
            *text = Some(String::from_utf8_lossy(&bytes.ok_or_else(parse_form::invalid)?).into_owned());
        }

        Ok(())
    }

    async fn send(&mut self, state: &AppState, holder: LinkHolder) -> Result<HttpResponse, Problem> {
        let id: Uuid =
            self.client_message_id.as_ref().and_then(|id| id.parse().ok()).ok_or_else(parse_form::invalid)?;
        let chat = holder.conversation_id;

        let mut attachments = Vec::new();
        // Validate every file before the customer sees the reply. Discard the results, because holding them
        // would block other uploads.
        for (index, (name, received)) in (0..).zip(&self.files) {
            state.files.check_capacity(Some(chat)).await?;
            let kind = state
                .files
                .sanitize(received, ANY_FILE)
                .await
                .map_err(|error| file_problem(name, error))?
                .kind;
            let id = FileId::from_uuid(Uuid::from_u128(id.as_u128() ^ index));
            attachments.push(Attachment { name: Some(name.clone()), ..Attachment::new(id, kind) });
        }

        let reply = ReplyForm {
            client_message_id: ClientMessageId::from_uuid(id),
            body: self.body.clone().unwrap_or_default(),
            files: serde_json::to_string(&attachments).ok(),
            quick_reply: self.quick_reply.clone(),
        };
        let page = submit(state, holder, reply).await?;
        self.is_reply_sent = page.status().is_redirection();
        if !self.is_reply_sent {
            return Ok(page);
        }

        for (file, (_, received)) in attachments.iter().zip(&self.files) {
            let location = state.store.announced_file(chat, file.id, None).await?;
            if let Some(location) = location.filter(|location| location.file.content.accepts_upload()) {
                state.files.save(&location, state.files.sanitize(received, ANY_FILE).await?).await?;
            }
        }

        Ok(page)
    }
}
