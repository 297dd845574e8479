//! Parses Twilio's webhooks: status callbacks, keys pressed in calls, incoming calls, and inbound SMS.
//!
//! The caller must first check the [signature](crate::signature) over the same parameters. Unknown fields are
//! ignored, because Twilio adds fields without notice.

use std::collections::HashMap;
use std::fmt;

use crate::call::CallStatus;
use crate::message::MessageStatus;

/// Twilio's limit on attachments per message.
const MEDIA_MAX: usize = 10;

/// A required parameter is missing or empty.
#[derive(Debug, thiserror::Error, PartialEq, Eq)]
#[error("the callback is missing {field}")]
pub struct CallbackError {
    pub field: &'static str,
}

/// Decodes a form body, keeping the parameters' order.
pub fn parse_form(body: &[u8]) -> Vec<(String, String)> {
    form_urlencoded::parse(body).into_owned().collect()
}

/// A status change; none is sent for the initial status. Callbacks may arrive out of order, more than once,
/// or before the response to the create request.
#[derive(Clone, PartialEq, Eq)]
pub struct StatusCallback {
    pub message_sid: String,
    pub account_sid: Option<String>,
    pub status: MessageStatus,
    /// Set on `failed` and `undelivered`; see [`crate::explain`].
    pub error_code: Option<u32>,
    /// E.164.
    pub to: Option<String>,
    pub from: Option<String>,
    /// The carrier's receipt time, `YYMMDDhhmm`, as received.
    pub raw_dlr_done_date: Option<String>,
}

impl StatusCallback {
    /// Fails if the message's id or status is missing.
    pub fn parse(params: &[(String, String)]) -> Result<Self, CallbackError> {
        let fields = Fields::new(params);
        let status = fields.get("MessageStatus").or_else(|| fields.get("SmsStatus"));
        Ok(Self {
            message_sid: fields.message_sid()?,
            account_sid: fields.owned("AccountSid"),
            status: status.map(MessageStatus::from).ok_or(CallbackError { field: "MessageStatus" })?,
            error_code: fields.get("ErrorCode").and_then(|code| code.parse().ok()).filter(|code| *code != 0),
            to: fields.owned("To"),
            from: fields.owned("From"),
            raw_dlr_done_date: fields.owned("RawDlrDoneDate"),
        })
    }
}

impl fmt::Debug for StatusCallback {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("StatusCallback")
            .field("message_sid", &self.message_sid)
            .field("status", &self.status)
            .field("error_code", &self.error_code)
            .finish_non_exhaustive()
    }
}

/// Reports the end of a call or a keypress during it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallCallback {
    pub call_sid: String,
    pub status: CallStatus,
    /// Set only in requests to a `<Gather>` action URL.
    pub digits: Option<String>,
}

impl CallCallback {
    /// Fails if the call's id or status is missing.
    pub fn parse(params: &[(String, String)]) -> Result<Self, CallbackError> {
        let fields = Fields::new(params);
        let required = |field| fields.get(field).ok_or(CallbackError { field });
        Ok(Self {
            call_sid: required("CallSid")?.to_owned(),
            status: required("CallStatus")?.into(),
            digits: fields.owned("Digits"),
        })
    }
}

/// Any webhook about a call to one of our numbers.
#[derive(Clone, PartialEq, Eq)]
pub struct IncomingCall {
    pub call_sid: String,
    pub status: CallStatus,
    /// E.164, or text such as `anonymous`. May be empty.
    pub from: String,
    /// Our number.
    pub to: String,
    /// The number that forwarded the call, if its carrier says so.
    pub forwarded_from: Option<String>,
    pub digits: Option<String>,
    /// The final transcript, or the one so far in a partial result.
    pub speech: Option<String>,
    /// Orders partial results.
    pub sequence: u16,
    /// In a request to a `<Dial>` action URL: whether the two phones were connected.
    pub was_bridged: bool,
}

impl IncomingCall {
    /// Fails if the call's id, status, or recipient is missing.
    pub fn parse(params: &[(String, String)]) -> Result<Self, CallbackError> {
        let CallCallback { call_sid, status, digits } = CallCallback::parse(params)?;
        let fields = Fields::new(params);

        // Twilio doesn't document whether the unstable part repeats the stable one.
        let partial = match (fields.get("StableSpeechResult"), fields.get("UnstableSpeechResult")) {
            (Some(start), Some(rest)) if !rest.trim().starts_with(start.trim()) => {
                Some(format!("{} {}", start.trim(), rest.trim()))
            }
            (start, rest) => rest.or(start).map(str::to_owned),
        };

        Ok(Self {
            call_sid,
            status,
            from: fields.owned("From").unwrap_or_default(),
            to: fields.owned("To").ok_or(CallbackError { field: "To" })?,
            forwarded_from: fields.owned("ForwardedFrom"),
            digits,
            speech: fields.owned("SpeechResult").or(partial),
            sequence: fields.get("SequenceNumber").and_then(|number| number.parse().ok()).unwrap_or(0),
            was_bridged: fields.get("DialBridged").is_some_and(|text| text.eq_ignore_ascii_case("true")),
        })
    }
}

impl fmt::Debug for IncomingCall {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("IncomingCall")
            .field("call_sid", &self.call_sid)
            .field("status", &self.status)
            .finish_non_exhaustive()
    }
}

/// A keyword that Twilio's Advanced Opt-Out recognized and has already replied to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OptOutType {
    Stop,
    Start,
    Help,
}

#[derive(Clone, PartialEq, Eq)]
pub struct InboundMessage {
    /// The message, `SM…` or `MM…`.
    pub message_sid: String,
    pub account_sid: Option<String>,
    pub messaging_service_sid: Option<String>,
    /// E.164.
    pub from: String,
    /// Our number.
    pub to: String,
    /// The text, untrimmed; may be empty.
    pub body: String,
    /// Set only with Advanced Opt-Out. [`InboundMessage::opt_out_keyword`] also matches the standard
    /// keywords.
    pub opt_out_type: Option<OptOutType>,
    /// Attachments: URL and media type.
    pub media: Vec<(String, String)>,
}

impl InboundMessage {
    /// Fails if the message's id, sender or recipient is missing.
    pub fn parse(params: &[(String, String)]) -> Result<Self, CallbackError> {
        let fields = Fields::new(params);
        let required = |field| fields.owned(field).ok_or(CallbackError { field });
        Ok(Self {
            message_sid: fields.message_sid()?,
            account_sid: fields.owned("AccountSid"),
            messaging_service_sid: fields.owned("MessagingServiceSid"),
            from: required("From")?,
            to: required("To")?,
            body: fields.owned("Body").unwrap_or_default(),
            opt_out_type: fields.get("OptOutType").and_then(opt_out_type),
            media: fields.media(),
        })
    }

    /// Advanced Opt-Out's result, or else a match against Twilio's standard keywords.
    pub fn opt_out_keyword(&self) -> Option<OptOutType> {
        self.opt_out_type.or_else(|| opt_out_keyword(&self.body))
    }
}

impl fmt::Debug for InboundMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("InboundMessage")
            .field("message_sid", &self.message_sid)
            .field("opt_out_type", &self.opt_out_type)
            .finish_non_exhaustive()
    }
}

/// Matches the whole message, case-insensitively, against Twilio's standard keywords.
pub fn opt_out_keyword(body: &str) -> Option<OptOutType> {
    match body.trim().to_ascii_uppercase().as_str() {
        "STOP" | "STOP." | "STOP!" | "STOPALL" | "UNSUBSCRIBE" | "END" | "QUIT" | "CANCEL" | "REVOKE"
        | "OPTOUT" => Some(OptOutType::Stop),
        "START" | "YES" | "UNSTOP" => Some(OptOutType::Start),
        "HELP" | "INFO" => Some(OptOutType::Help),
        _ => None,
    }
}

fn opt_out_type(name: &str) -> Option<OptOutType> {
    match name {
        "STOP" => Some(OptOutType::Stop),
        "START" => Some(OptOutType::Start),
        "HELP" => Some(OptOutType::Help),
        _ => None,
    }
}

/// Form parameters by name. For duplicates, the first value wins.
struct Fields<'a>(HashMap<&'a str, &'a str>);

impl<'a> Fields<'a> {
    fn new(params: &'a [(String, String)]) -> Self {
        let mut fields = HashMap::with_capacity(params.len());
        for (key, value) in params {
            fields.entry(&**key).or_insert(&**value);
        }
        Self(fields)
    }

    fn get(&self, name: &str) -> Option<&'a str> {
        self.0.get(name).copied().filter(|value| !value.is_empty())
    }

    fn owned(&self, name: &str) -> Option<String> {
        self.get(name).map(str::to_owned)
    }

    fn message_sid(&self) -> Result<String, CallbackError> {
        let sid = self.get("MessageSid").or_else(|| self.get("SmsSid"));
        sid.map(str::to_owned).ok_or(CallbackError { field: "MessageSid" })
    }

    fn media(&self) -> Vec<(String, String)> {
        let count = self.get("NumMedia").and_then(|count| count.parse::<usize>().ok()).unwrap_or(0);
        (0..count.min(MEDIA_MAX))
            .filter_map(|index| {
                let url = self.owned(&format!("MediaUrl{index}"))?;
                Some((url, self.owned(&format!("MediaContentType{index}")).unwrap_or_default()))
            })
            .collect()
    }
}
