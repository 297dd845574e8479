//! Reads a submission in any encoding. Files go to disk, and parsing stays off the HTTP workers.

use std::cell::Cell;
use std::fmt::Display;
use std::rc::Rc;
use std::time::Duration;

use actix_multipart::{Field, Multipart, MultipartError};
use actix_web::error::PayloadError;
use actix_web::http::header::{
    CONTENT_DISPOSITION, CONTENT_ENCODING, CONTENT_TYPE, ContentDisposition, HeaderMap, HeaderValue,
};
use actix_web::mime::{BOUNDARY, CHARSET, Mime};
use actix_web::web::{self, Bytes};
use actix_web::{HttpMessage as _, HttpRequest};
use deskbell_domain::contact_forms::{FormBody, FormField, Submission};
use deskbell_domain::conversations::files::{FileKind, MEDIA_BYTES_MAX};
use deskbell_http::Problem;
use encoding_rs::mem::{decode_latin1, encode_latin1_lossy};
use futures_util::stream::{self, LocalBoxStream};
use futures_util::{StreamExt as _, TryStreamExt as _};
use tokio::task::yield_now;
use tokio::time::{Instant, timeout_at};

use super::capacity::{Memory, off_worker};
use super::files::FormFiles;

/// Enough to read past a file that's too large.
const BODY_BYTES_MAX: usize = 3 * MEDIA_BYTES_MAX;
const IDLE_TIMEOUT: Duration = Duration::from_secs(10);
const DURATION_MAX: Duration = Duration::from_mins(5);

/// Beyond this point in a JSON or URL-encoded body, files in `data:` URLs are skipped.
const INLINE_FILE_BYTES_MAX: usize = 10_000_000;
const PLAIN_BYTES_MAX: usize = 14_000_000;
/// A chunk this long without a quote or an ampersand lies inside one value.
const LONG_VALUE_BYTES: usize = 1_000;

/// The multipart parser is slow to skip what's in front of the first part.
const PREAMBLE_BYTES_MAX: usize = 100_000;
const PARTS_MAX: usize = 1_000;
const PART_NAME_BYTES_MAX: usize = 500;
/// For all text parts together. Once it's used up, each part keeps only its start.
const TEXT_BYTES_MAX: usize = 1_000_000;
const PART_BYTES_MIN: usize = 200;

type Chunks = LocalBoxStream<'static, Result<Bytes, PayloadError>>;

pub(super) async fn read(
    request: &HttpRequest,
    body: web::Payload,
    key: &str,
    files: &mut FormFiles<'_>,
) -> Result<Submission, Problem> {
    if request.headers().get(CONTENT_ENCODING).is_some_and(|coding| coding != "identity") {
        return Err(Problem::unsupported_media_type("send the body without Content-Encoding"));
    }

    let charset = request.mime_type().ok().flatten().as_ref().and_then(declared_charset);
    let mut memory = Memory::default();
    let mut form = if request.content_type().eq_ignore_ascii_case("multipart/form-data") {
        read_multipart(request, body, charset, &mut memory, files).await?
    } else {
        let body = read_plain(body, &mut memory).await?;
        let parsed = off_worker(memory.bytes(), move || FormBody::parse(&body, charset.as_deref())).await?;
        parsed.map_err(|error| Problem::bad_request("invalid_json", error.to_string()))?
    };

    let key = key.to_owned();
    let (inline_files, submission) =
        off_worker(memory.bytes(), move || (form.payload.take_inline_files(), Submission::read(&form, &key)))
            .await?;
    for file in inline_files {
        files.receive(&mut stream::iter([Ok::<_, !>(Bytes::from(file))]), None).await;
    }

    Ok(submission)
}

/// Fails if the body stalls or exceeds `bytes_max`, and lets other requests run between chunks.
fn bounded(body: web::Payload, bytes_max: Rc<Cell<usize>>) -> Chunks {
    let deadline = Instant::now() + DURATION_MAX;
    let chunks = stream::try_unfold((body, 0), move |(mut body, length)| {
        let is_over = length > bytes_max.get();
        async move {
            if is_over {
                return Err(PayloadError::Overflow);
            }

            yield_now().await;
            let next = timeout_at(deadline.min(Instant::now() + IDLE_TIMEOUT), body.try_next()).await;
            let Some(chunk) = next.map_err(|_elapsed| PayloadError::Incomplete(None))?? else {
                return Ok(None);
            };

            let length = length + chunk.len();
            Ok(Some((chunk, (body, length))))
        }
    });
    chunks.fuse().boxed_local()
}

async fn read_plain(body: web::Payload, memory: &mut Memory) -> Result<Vec<u8>, Problem> {
    let mut chunks = bounded(body, Rc::new(Cell::new(BODY_BYTES_MAX)));
    let mut body = Vec::new();

    while let Some(chunk) = chunks.try_next().await.map_err(broken)? {
        let is_inside_value =
            chunk.len() >= LONG_VALUE_BYTES && !chunk.contains(&b'"') && !chunk.contains(&b'&');
        if body.len() > INLINE_FILE_BYTES_MAX && is_inside_value {
            // Leaves valid JSON but invalid Base64, so the file is refused.
            body.extend_from_slice(b"/!");
            continue;
        }

        if body.len() + chunk.len() > PLAIN_BYTES_MAX {
            return Err(Problem::too_large(PLAIN_BYTES_MAX));
        }
        memory.grow(chunk.len()).await?;
        body.extend_from_slice(&chunk);
    }

    Ok(body)
}

/// The request's `charset` applies only to values. Senders that declare one there still write names in UTF-8.
async fn read_multipart(
    request: &HttpRequest,
    body: web::Payload,
    charset: Option<String>,
    memory: &mut Memory,
    files: &mut FormFiles<'_>,
) -> Result<FormBody, Problem> {
    let bytes_max = Rc::new(Cell::new(PREAMBLE_BYTES_MAX));
    let mut parts = Multipart::new(&as_mixed(request)?, bounded(body, Rc::clone(&bytes_max))).take(PARTS_MAX);
    let mut fields = Vec::new();
    let mut has_unreadable_part = false;

    while let Some(part) = parts.next().await {
        // The parser can't go past a header with control characters, but the answers in front of it are still a lead.
        if matches!(part, Err(MultipartError::Parse(_))) && !fields.is_empty() {
            has_unreadable_part = true;
            break;
        }
        let mut part = part.map_err(broken)?;
        bytes_max.set(BODY_BYTES_MAX);

        let names = disposition_as_latin1(&part);
        if !names.as_ref().is_some_and(has_file_name) {
            let name = names.as_ref().and_then(ContentDisposition::get_name).unwrap_or_default();
            let field = read_text(&mut part, &encode_latin1_lossy(name), memory).await?;
            fields.push(FormField { charset: field.charset.or_else(|| charset.clone()), ..field });
        } else if !read_file(part, files).await {
            // A file that never ends doesn't cost the answers in front of it.
            break;
        }
    }

    let mut form = off_worker(memory.bytes(), move || FormBody::from_fields(fields, None)).await?;
    form.has_encoding_errors |= has_unreadable_part;
    Ok(form)
}

fn has_file_name(names: &ContentDisposition) -> bool {
    names.get_filename().is_some_and(|name| !name.is_empty()) || names.get_filename_ext().is_some()
}

/// As `multipart/form-data`, the parser would reject the whole form over one name that isn't UTF-8. As
/// `multipart/mixed`, it leaves the names to us.
fn as_mixed(request: &HttpRequest) -> Result<HeaderMap, Problem> {
    let declared = request.mime_type().map_err(broken)?;
    let boundary = declared.as_ref().and_then(|mime| mime.get_param(BOUNDARY));
    let boundary = boundary.ok_or_else(|| broken("the Content-Type has no boundary"))?;

    let mut headers = HeaderMap::new();
    headers
        .insert(CONTENT_TYPE, format!("multipart/mixed; boundary=\"{boundary}\"").parse().map_err(broken)?);
    Ok(headers)
}

/// Latin-1 has a character for each byte, so a name's bytes survive until the form's charset is known.
fn disposition_as_latin1(part: &Field) -> Option<ContentDisposition> {
    let header = decode_latin1(part.headers().get(CONTENT_DISPOSITION)?.as_bytes());
    ContentDisposition::from_raw(&HeaderValue::from_bytes(header.as_bytes()).ok()?).ok()
}

/// Returns whether the part was read to its end.
async fn read_file(part: Field, files: &mut FormFiles<'_>) -> bool {
    let hint = part.content_type().and_then(|mime| FileKind::from_mms_type(mime.as_ref()));
    let is_broken = Cell::new(false);
    let mut content = part.inspect_err(|_| is_broken.set(true)).fuse();
    files.receive(&mut content, hint).await;
    while !is_broken.get() && content.next().await.is_some() {}
    !is_broken.get()
}

async fn read_text(part: &mut Field, name: &[u8], memory: &mut Memory) -> Result<FormField, Problem> {
    let mut is_cut = name.len() > PART_NAME_BYTES_MAX;
    let name = name[..name.len().min(PART_NAME_BYTES_MAX)].to_vec();
    memory.grow(name.len()).await?;
    let bytes_max = TEXT_BYTES_MAX.saturating_sub(memory.bytes()).max(PART_BYTES_MIN);
    let mut text = Vec::new();
    while let Some(chunk) = part.try_next().await.map_err(broken)? {
        let kept = &chunk[..chunk.len().min(bytes_max - text.len())];
        is_cut |= kept.len() < chunk.len();
        memory.grow(kept.len()).await?;
        text.extend_from_slice(kept);
    }

    let charset = part.content_type().and_then(declared_charset);
    Ok(FormField { name, value: text, charset, is_cut })
}

fn declared_charset(content_type: &Mime) -> Option<String> {
    content_type.get_param(CHARSET).map(|charset| charset.to_string())
}

fn broken(error: impl Display) -> Problem {
    Problem::bad_request("broken_body", error.to_string())
}
