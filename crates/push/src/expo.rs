//! A client for Expo's push service, which relays to Apple and Google for the native app.
//!
//! Expo responds to a message with a ticket, and later files a receipt with Apple's or Google's verdict.

use std::time::Duration;

use deskbell_domain::team::push_device::Platform;
use deskbell_http::ssrf::{self, SsrfGuard};
use reqwest::StatusCode;
use secrecy::{ExposeSecret as _, SecretString};
use serde_json::{Value, json};
use url::Url;

use crate::PushOutcome;
use crate::client::{retry_after, unanswered};

pub(crate) const NAME: &str = "Expo";
const TOKEN_MAX_BYTES: usize = 200;

/// The app creates an Android channel for each urgency, and bundles the urgent sound.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Urgency {
    Silent,
    Normal,
    /// Passes through Focus and Do Not Disturb, if the user allows it.
    Urgent,
}

#[derive(Clone, Debug)]
pub struct ExpoMessage<'a> {
    pub token: &'a str,
    pub platform: Platform,
    pub title: &'a str,
    pub body: &'a str,
    /// Passed to the app when the user taps the notification.
    pub data: Value,
    pub urgency: Urgency,
    pub time_to_live: Duration,
    /// Replaces any notification with the same tag.
    pub tag: &'a str,
    pub badge: usize,
}

impl ExpoMessage<'_> {
    fn to_json(&self) -> Value {
        let (channel, sound, level) = match self.urgency {
            Urgency::Silent => ("updates", None, "passive"),
            Urgency::Normal => ("chats", Some("default"), "active"),
            Urgency::Urgent => ("urgent", Some("urgent.wav"), "time-sensitive"),
        };
        let mut message = match self.platform {
            Platform::Ios => {
                json!({ "collapseId": self.tag, "sound": sound, "interruptionLevel": level, "badge": self.badge })
            }
            // No `collapseId`: Google holds only four for an offline phone, and could drop the urgent one.
            Platform::Android => json!({ "tag": self.tag, "channelId": channel }),
        };

        message["to"] = self.token.into();
        message["title"] = self.title.into();
        message["body"] = self.body.into();
        message["data"] = self.data.clone();
        message["priority"] = "high".into();
        message["ttl"] = self.time_to_live.as_secs().into();
        message
    }
}

pub fn is_expo_token(token: &str) -> bool {
    let id = ["ExponentPushToken[", "ExpoPushToken["].into_iter().find_map(|start| token.strip_prefix(start));
    let id = id.and_then(|id| id.strip_suffix(']')).unwrap_or_default();
    !id.is_empty() && token.len() <= TOKEN_MAX_BYTES && id.bytes().all(|byte| byte.is_ascii_graphic())
}

#[derive(Debug)]
pub struct ExpoClient {
    http: reqwest::Client,
    base_url: String,
    access_token: Option<SecretString>,
}

impl ExpoClient {
    pub fn new(url: &Url, access_token: Option<SecretString>, timeout: Duration) -> reqwest::Result<Self> {
        let http = SsrfGuard::new(url.host().map(|host| host.to_owned())).client(timeout)?;
        Ok(Self { http, base_url: url.as_str().trim_end_matches('/').to_owned(), access_token })
    }

    /// Returns the ticket ID. Each device gets its own request, because Expo rejects a batch that mixes apps.
    pub async fn push(&self, message: &ExpoMessage<'_>) -> Result<String, PushOutcome> {
        let tickets = self.post("send", &json!([message.to_json()])).await?;
        match (classify(&tickets[0]), tickets[0]["id"].as_str()) {
            (Some(PushOutcome::Accepted), Some(id)) => Ok(id.to_owned()),
            (Some(PushOutcome::Accepted) | None, _) => Err(unreadable()),
            (Some(failure), _) => Err(failure),
        }
    }

    /// `None` if Expo has no receipt for the ticket. An error describes this request, not the push.
    pub async fn receipt(&self, ticket: &str) -> Result<Option<PushOutcome>, PushOutcome> {
        Ok(classify(&self.post("getReceipts", &json!({ "ids": [ticket] })).await?[ticket]))
    }

    /// Returns the response's `data`.
    async fn post(&self, action: &str, body: &Value) -> Result<Value, PushOutcome> {
        let mut request = self.http.post(format!("{}/--/api/v2/push/{action}", self.base_url)).json(body);
        if let Some(token) = &self.access_token {
            request = request.bearer_auth(token.expose_secret());
        }
        let response = request.send().await.map_err(|error| unanswered(NAME, &error))?;

        let status = response.status();
        let retry_after = retry_after(&response);
        let mut body: Value = ssrf::read_body_prefix(response).await.parse().unwrap_or_default();
        let code = body["errors"][0]["code"].as_str();
        let failure =
            format!("{NAME} returned {} {}", status.as_u16(), code.unwrap_or_default()).trim_end().to_owned();

        match status {
            StatusCode::TOO_MANY_REQUESTS => Err(PushOutcome::Throttled(retry_after)),
            _ if status.is_server_error() || status == StatusCode::REQUEST_TIMEOUT => {
                Err(PushOutcome::Unavailable(failure))
            }
            _ if !status.is_success() || code.is_some() => Err(PushOutcome::Rejected(failure)),
            _ => body.get_mut("data").map(Value::take).ok_or_else(unreadable),
        }
    }
}

/// Reads a ticket or receipt. Its `message` is never used, because it quotes the device's token.
fn classify(result: &Value) -> Option<PushOutcome> {
    Some(match (result["status"].as_str()?, result["details"]["error"].as_str()) {
        ("ok", _) => PushOutcome::Accepted,
        (_, Some("DeviceNotRegistered")) => PushOutcome::Gone,
        (_, Some("MessageRateExceeded")) => PushOutcome::Throttled(None),
        (_, code) => PushOutcome::Rejected(format!("{NAME} reported {}", code.unwrap_or("an error"))),
    })
}

fn unreadable() -> PushOutcome {
    PushOutcome::Unavailable(format!("{NAME} sent an unexpected response"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_complete_expo_tokens_are_accepted() {
        assert!(is_expo_token("ExponentPushToken[a-B_1]") && is_expo_token("ExpoPushToken[a]"));
        let long = format!("ExpoPushToken[{}]", "a".repeat(200));
        for token in
            ["", "ExpoPushToken[]", "ExpoPushToken[a", "ExpoPushToken[a\0]", "https://a.example", &long]
        {
            assert!(!is_expo_token(token), "{token}");
        }
    }
}
