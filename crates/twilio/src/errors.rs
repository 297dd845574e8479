//! Maps Twilio error codes to retry behavior and operator-facing explanations.
//!
//! Only the codes are stable. Twilio changes its wording, so nothing here parses messages.

mod table;

use std::time::Duration;

use jiff::Timestamp;

const DAY: Duration = Duration::from_secs(24 * 3_600);

/// What the sender should do about an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ErrorClass {
    /// Not processed: retry after a pause.
    Backoff,
    /// Retry much later, or notify the next recipient.
    Later,
    /// May have been processed: look it up before retrying.
    Ambiguous,
    OptedOut,
    /// This recipient can never be reached at this number.
    PermanentRecipient,
    /// The account or sender may not currently text this number; other numbers are unaffected.
    NotAllowed,
    /// The sender cannot text this number, or possibly any number.
    Sender,
    /// This request can never succeed; others may.
    PermanentRequest,
    /// Nothing succeeds until the operator fixes a setting or the account.
    Config,
}

impl ErrorClass {
    /// A stable name for logs, metrics and storage.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Backoff => "ok_backoff",
            Self::Later => "later",
            Self::Ambiguous => "ambiguous",
            Self::OptedOut => "opted_out",
            Self::PermanentRecipient => "permanent_recipient",
            Self::NotAllowed => "not_allowed",
            Self::Sender => "sender",
            Self::PermanentRequest => "permanent_request",
            Self::Config => "config",
        }
    }

    pub const fn needs_human_action(self) -> bool {
        match self {
            Self::Backoff | Self::Later | Self::Ambiguous => false,
            Self::OptedOut
            | Self::PermanentRecipient
            | Self::NotAllowed
            | Self::Sender
            | Self::PermanentRequest
            | Self::Config => true,
        }
    }
}

/// When an error was reported. Determines the class of unknown codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    /// In the response to the create request.
    Create { status: u16 },
    /// Later, in a status callback or a fetched message: the message was accepted and then failed.
    Delivery,
}

/// An error explained for the operator.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// What happened, one sentence.
    pub title: &'static str,
    pub remedy: &'static str,
    pub class: ErrorClass,
}

/// Passes by itself, but only after hours or days in which no text arrives.
pub const NUMBER_STILL_REGISTERING: u32 = 30_035;

pub const UNKNOWN_CODE_REMEDY: &str = "Look up the error code at www.twilio.com/docs/api/errors.";

pub const CHECK_BALANCE: &str =
    "Check your balance in the Twilio Console. If it ran out, add funds and turn on auto-recharge.";

/// Whether the code means that the account is suspended or the credentials are wrong. Any request can show that.
pub const fn is_account_error(code: u32) -> bool {
    matches!(code, 10_001 | 20_003 | 20_005 | 20_403 | 20_404 | 30_002 | 70_051)
}

pub fn lookup_code(code: u32) -> Option<Explanation> {
    let index = table::TABLE.binary_search_by_key(&code, |row| row.code).ok()?;
    let row = table::TABLE.get(index)?;
    Some(Explanation { title: row.title, remedy: row.remedy, class: row.class })
}

/// Whether a person should read the code's remedy. Otherwise, a retry is enough.
pub fn needs_attention(code: u32) -> bool {
    code == NUMBER_STILL_REGISTERING
        || lookup_code(code).is_some_and(|error| error.class.needs_human_action())
}

/// The minimum delay before resending an accepted message that failed with `code`, or `None` if resending
/// wouldn't help.
pub fn resend_delay(code: u32, now: Timestamp) -> Option<Duration> {
    match code {
        // The brand's daily cap resets at midnight Pacific time.
        30_023 => Some(rest_of_pacific_day(now).unwrap_or(DAY)),
        // The account's limit is a rolling 24 hours.
        63_038 => Some(Duration::from_secs(3_600)),
        // Twilio blocks the number for 15 to 30 minutes.
        30_450 => Some(Duration::from_secs(30 * 60)),
        _ => matches!(explain(code).class, ErrorClass::Later | ErrorClass::Backoff).then_some(Duration::ZERO),
    }
}

fn rest_of_pacific_day(now: Timestamp) -> Option<Duration> {
    let now = now.in_tz("America/Los_Angeles").ok()?;
    let midnight = now.tomorrow().ok()?.start_of_day().ok()?;
    now.duration_until(&midnight).try_into().ok()
}

/// Explains a code from a status callback or a fetched message; see [`explain_in`] for responses.
pub fn explain(code: u32) -> Explanation {
    explain_in(Some(code), Phase::Delivery)
}

/// Falls back on the phase if the code is absent or unknown.
pub fn explain_in(code: Option<u32>, phase: Phase) -> Explanation {
    match (code.and_then(lookup_code), phase) {
        (Some(known), _) => known,
        (None, Phase::Create { status }) => unknown_at_create(status),
        (None, Phase::Delivery) => Explanation {
            title: "Twilio accepted the message but couldn't deliver it.",
            remedy: UNKNOWN_CODE_REMEDY,
            class: ErrorClass::PermanentRequest,
        },
    }
}

fn unknown_at_create(status: u16) -> Explanation {
    let (title, remedy, class) = match status {
        401 | 403 | 404 | 407 => (
            "Twilio denied access.",
            "Check the account SID, credentials, and API base URL in the server configuration.",
            ErrorClass::Config,
        ),
        429 => (
            "Twilio's rate limit was reached.",
            "We'll retry shortly. For outages, see status.twilio.com.",
            ErrorClass::Backoff,
        ),
        400..=499 if status != 408 => {
            ("Twilio rejected the request.", UNKNOWN_CODE_REMEDY, ErrorClass::PermanentRequest)
        }
        _ => (
            "Twilio didn't confirm whether it accepted the message.",
            table::WILL_CHECK_STATUS,
            ErrorClass::Ambiguous,
        ),
    };
    Explanation { title, remedy, class }
}
