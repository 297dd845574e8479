//! Query parameters shared by list endpoints. Cursors are opaque to clients.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use deskbell_domain::reports::{Period, ReportFilter};
use deskbell_domain::{ConversationId, Timestamp};
use deskbell_http::Problem;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use uuid::Uuid;

use crate::state::AppState;

pub(crate) const DEFAULT_LIMIT: u16 = 50;

const CURSOR_BYTES: usize = 24;

/// The extra row reveals whether there's a next page.
pub(crate) fn limit_plus_one(limit: u16) -> u16 {
    limit + 1
}

/// Drops the extra row and returns the cursor for the next page, if any.
pub(crate) fn split_page<T>(
    mut rows: Vec<T>,
    limit: u16,
    cursor: impl Fn(&T) -> String,
) -> (Vec<T>, Option<String>) {
    let more = rows.len() > usize::from(limit);
    rows.truncate(usize::from(limit));
    let next = rows.last().filter(|_| more).map(cursor);
    (rows, next)
}

pub(crate) fn encode_cursor((at, id): (Timestamp, ConversationId)) -> String {
    let mut bytes = [0; CURSOR_BYTES];
    bytes[..8].copy_from_slice(&at.as_micros().to_be_bytes());
    bytes[8..].copy_from_slice(id.as_uuid().as_bytes());
    URL_SAFE_NO_PAD.encode(bytes)
}

pub(crate) fn decode_cursor(cursor: &str) -> Result<(Timestamp, ConversationId), Problem> {
    let mut bytes = [0; CURSOR_BYTES];
    match URL_SAFE_NO_PAD.decode_slice(cursor, &mut bytes) {
        Ok(CURSOR_BYTES) => {}
        _ => return Err(bad_cursor()),
    }
    let (at, id) = bytes.split_at(8);
    let at = i64::from_be_bytes(at.try_into().expect("the first 8 of 24 bytes"));
    let id = Uuid::from_slice(id).expect("the last 16 of 24 bytes");
    // No row predates 1970, and some negative values are out of PostgreSQL's range.
    if at < 0 {
        return Err(bad_cursor());
    }
    Ok((Timestamp::from_micros(at), ConversationId::from_uuid(id)))
}

pub(crate) fn parse_id_cursor<T: std::str::FromStr>(cursor: Option<&str>) -> Result<Option<T>, Problem> {
    cursor.map(|cursor| cursor.parse().map_err(|_| bad_cursor())).transpose()
}

fn bad_cursor() -> Problem {
    Problem::bad_request("invalid_query", "the cursor is invalid")
        .with_field("cursor", "use next_cursor from the previous page")
}

/// Trims the `q` parameter. Returns `None` if it's blank.
pub(crate) fn search_text(q: Option<&str>) -> Result<Option<String>, Problem> {
    match q.map(str::trim) {
        Some(text) if text.contains('\0') => {
            Err(Problem::bad_request("invalid_query", "q must not contain NUL characters")
                .with_field("q", "must not contain NUL characters"))
        }
        text => Ok(text.filter(|text| !text.is_empty()).map(str::to_owned)),
    }
}

/// Builds a filter from the `from` and `to` parameters. Returns `None` if both are omitted.
pub(crate) async fn date_range_filter(
    state: &AppState,
    from: Option<Date>,
    to: Option<Date>,
) -> Result<Option<ReportFilter>, Problem> {
    if from.or(to).is_none() {
        return Ok(None);
    }
    let zone = state.store.settings().await?.settings.local_time_zone();
    Ok(Some(ReportFilter::all(date_range(from, to, zone)?, state.now())))
}

pub(crate) fn date_range(from: Option<Date>, to: Option<Date>, zone: TimeZone) -> Result<Period, Problem> {
    from.zip(to).and_then(|(from, to)| Period::new(from, to, zone)).ok_or_else(|| {
        invalid_param("from", "and to must both be dates between 2000 and 2099, with the earlier date first")
    })
}

pub(crate) fn invalid_param(parameter: &'static str, message: &str) -> Problem {
    Problem::bad_request("invalid_query", format!("{parameter} {message}"))
        .with_field(parameter, message.to_owned())
}
