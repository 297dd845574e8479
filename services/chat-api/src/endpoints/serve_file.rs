//! `GET /files/{key}/{grant}`: serves an attachment to anyone with its URL.
//!
//! Files are served from this origin because it has no cookies. Any active content runs in a CSP sandbox.

use std::io::ErrorKind;
use std::ops::Range;

use actix_web::body::SizedStream;
use actix_web::http::StatusCode;
use actix_web::http::header::{self, Header as _};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use deskbell_domain::FileId;
use deskbell_domain::conversations::files::{
    Attachment, FileKind, FileVariant, Grant, GrantError, StoredFile, UploadState,
};
use deskbell_http::{ClientIp, Problem};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use crate::problems::run_query;
use crate::state::AppState;

/// A recording opened in its own tab needs `allow-same-origin` and `media-src` to play.
const FILE_CSP: &str = "default-src 'none'; img-src 'self'; media-src 'self'; style-src 'unsafe-inline'; sandbox allow-same-origin allow-downloads";

pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    request: HttpRequest,
    path: Path<(FileId, String)>,
) -> HttpResponse {
    let served = serve(&state, client, &request, path.0, Grant(&path.1)).await;
    let mut response = served.unwrap_or_else(HttpResponse::from_error);
    for (name, value) in
        [(header::ACCESS_CONTROL_ALLOW_ORIGIN, "*"), (header::CROSS_ORIGIN_RESOURCE_POLICY, "cross-origin")]
    {
        response.headers_mut().insert(name, header::HeaderValue::from_static(value));
    }
    response
}

async fn serve(
    state: &AppState,
    client: ClientIp,
    request: &HttpRequest,
    key: FileId,
    grant: Grant<'_>,
) -> Result<HttpResponse, Problem> {
    state.limits.count_read(client.network())?;

    let file = run_query(state.store.file_by_key(key)).await?.ok_or_else(file_not_found)?;
    let UploadState::Stored(stored) = &file.content else {
        return Err(file_not_found());
    };
    let size = grant.verify(stored, state.clock.now()).map_err(|error| match error {
        GrantError::InvalidSignature => file_not_found(),
        GrantError::Expired => Problem::new(StatusCode::GONE, "address_expired", "Link expired")
            .with_detail("reload the chat and open the file again"),
    })?;

    let storage =
        state.files.storage().map_err(|_| missing_from_storage("DESKBELL__FILES__STORE isn't set"))?;
    let length = if size == FileVariant::Thumbnail { stored.small_bytes } else { stored.bytes };
    let length = length.unsigned_abs();

    let mut response = HttpResponse::Ok();
    let range = match requested_range(request, length) {
        RequestedRange::Whole => 0..length,
        RequestedRange::Part(range) => {
            let content_range = format!("bytes {}-{}/{length}", range.start, range.end - 1);
            response
                .status(StatusCode::PARTIAL_CONTENT)
                .insert_header((header::CONTENT_RANGE, content_range));
            range
        }
        RequestedRange::Unsatisfiable => {
            let content_range = (header::CONTENT_RANGE, format!("bytes */{length}"));
            return Ok(HttpResponse::RangeNotSatisfiable().insert_header(content_range).finish());
        }
    };

    let chunks =
        storage.read(&size.object_name(key), range.clone()).await.map_err(|error| match error.kind() {
            ErrorKind::NotFound => missing_from_storage(&format!("{key} isn't in {storage}")),
            _ => Problem::unavailable("couldn't load the file; try again in a moment", error),
        })?;

    let is_download = request.query_string() == "download";
    Ok(response
        .content_type(stored.media_type.as_str())
        .insert_header((header::CONTENT_DISPOSITION, disposition(&file, stored, is_download)))
        .insert_header((header::ACCEPT_RANGES, "bytes"))
        .insert_header((header::CONTENT_SECURITY_POLICY, FILE_CSP))
        .insert_header((header::CACHE_CONTROL, "private, max-age=3600"))
        .body(SizedStream::new(range.end - range.start, chunks)))
}

/// The 404 for a file that the chat still references but storage doesn't have.
fn missing_from_storage(cause: &str) -> Problem {
    tracing::warn!("can't serve a chat's file because {cause}: run `deskbell doctor`");
    file_not_found().with_detail("The server can't find this file in its file store. Ask the server administrator to check DESKBELL__FILES__STORE.")
}

fn file_not_found() -> Problem {
    Problem::new(StatusCode::NOT_FOUND, "file_not_found", "File not found")
        .with_detail("the file was deleted, or the link is incomplete")
}

enum RequestedRange {
    Whole,
    Part(Range<u64>),
    Unsatisfiable,
}

/// Parses the `Range` header, which players need for seeking. A request for multiple ranges gets the whole file.
fn requested_range(request: &HttpRequest, length: u64) -> RequestedRange {
    let Ok(header::Range::Bytes(ranges)) = header::Range::parse(request) else {
        return RequestedRange::Whole;
    };
    let [range] = &ranges[..] else { return RequestedRange::Whole };

    match range.to_satisfiable_range(length) {
        Some((first, last)) => RequestedRange::Part(first..last + 1),
        None => RequestedRange::Unsatisfiable,
    }
}

fn disposition(file: &Attachment, stored: &StoredFile, is_download: bool) -> String {
    let name = file.download_name(stored);
    let how = if is_download || file.shown_kind() == FileKind::Document { "attachment" } else { "inline" };
    format!("{how}; filename*=UTF-8''{}", utf8_percent_encode(&name, NON_ALPHANUMERIC))
}
