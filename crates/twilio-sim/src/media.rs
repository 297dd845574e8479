//! Inbound MMS attachments. Like Twilio, the API redirects to a CDN URL that rejects credentials.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use bytes::Bytes;
use hyper::header::{AUTHORIZATION, LOCATION};
use hyper::{Request, StatusCode};
use serde::de::Error as _;
use serde::{Deserialize, Deserializer};
use serde_json::json;

use crate::server::{Reply, json_reply, reply};
use crate::state::State;

pub(crate) const CDN: &str = "/cdn/";

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NewMedia {
    pub content_type: String,
    /// Base64 in JSON.
    #[serde(deserialize_with = "from_base64")]
    pub bytes: Vec<u8>,
    /// How many requests return 404 first, simulating Twilio's delay in making media available.
    #[serde(default)]
    pub late_for: u32,
}

fn from_base64<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<u8>, D::Error> {
    BASE64.decode(String::deserialize(deserializer)?).map_err(D::Error::custom)
}

#[derive(Clone)]
pub(crate) struct Media {
    pub sid: String,
    pub content_type: String,
    /// `None` after deletion.
    pub bytes: Option<Bytes>,
    late_for: u32,
}

impl Media {
    pub fn new(sid: String, new: &NewMedia) -> Self {
        Self {
            sid,
            content_type: new.content_type.clone(),
            bytes: Some(new.bytes.clone().into()),
            late_for: new.late_for,
        }
    }
}

/// `resource` looks like `/Messages/SM…/Media/ME….json`.
pub(crate) fn handle(state: &mut State, method: &str, resource: &str) -> Option<Reply> {
    let (sid, rest) = resource.strip_prefix("/Messages/")?.split_once("/Media")?;
    let message = state.messages.iter_mut().rfind(|message| message.sid == sid)?;
    let mut available = message.media.iter_mut().filter(|media| media.bytes.is_some());

    if (method, rest) == ("GET", ".json") {
        let list: Vec<_> =
            available.map(|media| json!({ "sid": media.sid, "content_type": media.content_type })).collect();
        return Some(json_reply(StatusCode::OK, &json!({ "media_list": list })));
    }

    let media = available.find(|media| rest.contains(&media.sid))?;
    match (method, rest.ends_with(".json")) {
        ("DELETE", true) => media.bytes.take().map(|_| reply(StatusCode::NO_CONTENT, "text/plain", "")),
        ("GET", false) if media.late_for > 0 => {
            media.late_for -= 1;
            None
        }
        ("GET", false) => {
            let mut redirect = reply(StatusCode::TEMPORARY_REDIRECT, "text/plain", "");
            redirect.headers_mut().insert(LOCATION, format!("{CDN}{}", media.sid).try_into().ok()?);
            Some(redirect)
        }
        _ => None,
    }
}

pub(crate) fn download(state: &State, sid: &str, request: &Request<Bytes>) -> Reply {
    let found = state.messages.iter().flat_map(|message| &message.media).find(|media| media.sid == sid);
    match found.and_then(|media| media.bytes.clone()) {
        _ if request.headers().contains_key(AUTHORIZATION) => {
            reply(StatusCode::BAD_REQUEST, "text/plain", "Don't send credentials to this URL.\n")
        }
        Some(bytes) => reply(StatusCode::OK, "application/octet-stream", bytes),
        None => reply(StatusCode::NOT_FOUND, "text/plain", "Media not found.\n"),
    }
}
