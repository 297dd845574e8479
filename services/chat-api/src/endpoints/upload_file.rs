//! `PUT /api/v1/conversations/{id}/files/{file_id}`

use actix_web::http::header::ContentLength;
use actix_web::web::{Data, Header, Path, Payload};
use actix_web::{HttpResponse, ResponseError as _};
use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::files::{ChatFile, FILE_BYTES_MAX, MEDIA_BYTES_MAX};
use deskbell_domain::{ConversationId, FileId};
use deskbell_files::{FileBytes, FileError, Upload};
use deskbell_http::{ClientIp, Problem};

use crate::openapi::FileProblems;
use crate::problems::run_query;
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

/// Upload a file
///
/// Uploads the contents of a file declared in a message's `files`. Retry until you get a response. Photos and
/// voice messages are rewritten to remove location, time, and device metadata. MP4 and MOV files lose their
/// location. Other files are stored as sent.
#[utoipa::path(
    put,
    path = "/api/v1/conversations/{conversation_id}/files/{file_id}",
    operation_id = "upload_file",
    tag = "conversations",
    params(
        ("conversation_id" = String, Path, format = Uuid, description = "The chat ID"),
        ("file_id" = String, Path, format = Uuid, description = "The file ID declared in the message"),
    ),
    request_body(content = FileBytes, content_type = "application/octet-stream"),
    responses(
        (status = 201, description = "The file was uploaded", body = ChatFile),
        (status = 200, description = "Already uploaded or deleted; nothing changed", body = ChatFile),
        FileProblems,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    path: Path<(ConversationId, FileId)>,
    length: Option<Header<ContentLength>>,
    body: Payload,
) -> Result<HttpResponse, Problem> {
    let (chat, file) = path.into_inner();
    let network = client.network();
    let length = length.map_or(FILE_BYTES_MAX, |length| length.0.0);
    if length > MEDIA_BYTES_MAX {
        return Err(FileError::TooLarge { bytes_max: MEDIA_BYTES_MAX }.into());
    }

    state.limits.count_read(network)?;
    visitor.check(&state, chat).await?;

    let has_reply =
        run_query(state.store.conversation(chat)).await?.is_some_and(|chat| chat.first_reply_at.is_some());
    let permit = state.limits.uploads.admit(network, has_reply)?;
    // Capped, so that a video can be retried a few times on a poor connection.
    state.limits.count_file(network, length.min(FILE_BYTES_MAX))?;

    let upload = Upload {
        chat,
        file,
        author: Author::Visitor,
        is_allowed: state.accepts_files(),
        network: Some(&permit),
    };
    state.files.put(upload, body).await.map_err(Problem::from).inspect_err(|problem| {
        if problem.status_code().is_server_error() {
            state.limits.refund_file(network);
        }
    })
}
