//! Webhooks, following the Standard Webhooks specification.

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use jiff::fmt::rfc2822::DateTimeParser;
use serde::{Deserialize, Serialize};
use sha2::Sha256;

use super::secrets::Secrets;
use super::webhook_auth::WebhookAuth;
use crate::ids::{OutboundJobId, WebhookId};
use crate::sms::disable_links::unlink;
use crate::text::clean_input::is_invisible;
use crate::text::line::preview;
use crate::time::Timestamp;

pub const WEBHOOKS_MAX: i64 = 10;
pub const SECRET_PREFIX: &str = "whsec_";
/// Test events aren't retried, and their failures don't count toward disabling the webhook.
pub const TEST_EVENT: &str = "test";
/// The specification's retry schedule.
const RETRY_DELAYS_S: [u64; 9] =
    [5, 300, 1_800, 2 * 3_600, 5 * 3_600, 10 * 3_600, 14 * 3_600, 20 * 3_600, 24 * 3_600];
pub const RETRY_DELAY_MAX: Duration = Duration::from_secs(RETRY_DELAYS_S[RETRY_DELAYS_S.len() - 1]);
const DISABLE_AFTER: Duration = Duration::from_secs(5 * 86_400);

/// An event that a webhook can subscribe to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum WebhookEvent {
    /// A customer started a chat.
    #[serde(rename = "chat.started")]
    Started,
    /// A chat is still waiting for a reply. Sent with each reminder.
    #[serde(rename = "chat.waiting")]
    Waiting,
    /// A chat was closed.
    #[serde(rename = "chat.closed")]
    Closed,
    /// The customer rated the chat, changed their rating, or added a comment.
    #[serde(rename = "chat.rated")]
    Rated,
    /// A teammate changed the chat's job details or outcome.
    #[serde(rename = "chat.updated")]
    Updated,
}

crate::stable_names!(WebhookEvent {
    Started = "chat.started",
    Waiting = "chat.waiting",
    Closed = "chat.closed",
    Rated = "chat.rated",
    Updated = "chat.updated",
});

/// Why a webhook is turned off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
#[cfg_attr(feature = "diesel", derive(diesel::expression::AsExpression, diesel::deserialize::FromSqlRow))]
#[cfg_attr(feature = "diesel", diesel(sql_type = diesel::sql_types::Text))]
pub enum WebhookDisabledReason {
    /// An admin turned it off.
    ByHand,
    /// The endpoint returned 410 Gone.
    Gone,
    /// Every delivery failed for five days.
    Failing,
}

crate::stable_names!(WebhookDisabledReason { ByHand = "by_hand", Gone = "gone", Failing = "failing" });

/// What a webhook's requests contain.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum WebhookFormat {
    /// The full chat as JSON. Slack, Discord, and Google Chat get only the summary.
    #[default]
    Json,
    /// A one-sentence summary and a link, as plain text. Suits ntfy.
    Text,
    /// The summary as an Adaptive Card, for Microsoft Teams.
    AdaptiveCard,
}

impl WebhookFormat {
    /// The format that a URL's host needs. ntfy publishes a request's body as it is, often to a public topic.
    pub fn required_by(url: &str) -> Option<Self> {
        url::Url::parse(url)
            .ok()?
            .host_str()?
            .split(['.', '-'])
            .any(|word| word == "ntfy")
            .then_some(Self::Text)
    }
}

/// Stored as one JSON document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RequestOptions {
    pub format: WebhookFormat,
    pub auth: WebhookAuth,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Webhook {
    pub id: WebhookId,
    pub url: String,
    pub events: Vec<WebhookEvent>,
    pub secrets: Secrets,
    /// The first failure since the last success.
    pub failing_since: Option<Timestamp>,
    pub off_reason: Option<WebhookDisabledReason>,
    pub created_at: Timestamp,
    pub options: RequestOptions,
    /// The endpoint asked for no requests before this time.
    pub paused_until: Option<Timestamp>,
}

impl Webhook {
    /// Safe to display. The rest of the URL may be a secret, as with Slack.
    pub fn host(&self) -> String {
        url::Url::parse(&self.url).ok().and_then(|url| url.host_str().map(str::to_owned)).unwrap_or_default()
    }

    /// The `webhook-signature` header for an attempt whose `webhook-timestamp` is `seconds`.
    pub fn signature(&self, id: OutboundJobId, seconds: u64, body: &str, now: Timestamp) -> String {
        let sign = |secret: &str| {
            let key = STANDARD.decode(secret.strip_prefix(SECRET_PREFIX)?).ok()?;
            let mac =
                Hmac::<Sha256>::new_from_slice(&key).ok()?.chain_update(format!("{id}.{seconds}.{body}"));
            Some(format!("v1,{}", STANDARD.encode(mac.finalize().into_bytes())))
        };
        self.secrets.valid(now).filter_map(sign).collect::<Vec<_>>().join(" ")
    }

    /// Returns the reason if this failure disables the webhook.
    pub fn record_failure(
        &mut self,
        status: Option<u16>,
        attempts: i32,
        now: Timestamp,
    ) -> Option<WebhookDisabledReason> {
        let since = *self.failing_since.get_or_insert(now);
        let reason = match status {
            Some(410) => WebhookDisabledReason::Gone,
            // Don't disable on a single failure after five idle days.
            _ if now.since(since) >= DISABLE_AFTER && attempts > 2 => WebhookDisabledReason::Failing,
            _ => return None,
        };
        self.off_reason.is_none().then(|| *self.off_reason.insert(reason))
    }

    /// Whether whole chats go to a host that publishes them.
    pub fn exposes_chats(&self) -> bool {
        self.options.format == WebhookFormat::Json && WebhookFormat::required_by(&self.url).is_some()
    }

    /// The only JSON field sent to Slack, Google Chat, or Discord, which keeps customer details out of them.
    pub fn chat_service_field(&self) -> Option<&'static str> {
        let host = self.host();
        let is_discord = ["discord.com", "discordapp.com"]
            .iter()
            .any(|name| host == *name || host.ends_with(&format!(".{name}")));
        match &*host {
            "hooks.slack.com" | "hooks.slack-gov.com" | "chat.googleapis.com" => Some("text"),
            _ if is_discord => Some(if self.url.ends_with("/slack") { "text" } else { "content" }),
            _ => None,
        }
    }
}

/// When to retry after `attempts` attempts; `None` to give up.
pub fn retry_at(attempts: i32, now: Timestamp) -> Option<Timestamp> {
    let delay = RETRY_DELAYS_S.get(usize::try_from(attempts).ok()?.checked_sub(1)?)?;
    Some(now.plus(Duration::from_secs(*delay)))
}

/// Parses a `Retry-After` header, which has seconds or an HTTP date. The wait is at most a day.
pub fn parse_retry_after(header: &str, now: Timestamp) -> Option<Timestamp> {
    let header = header.trim();
    let wait = match header.parse() {
        Ok(seconds) => Duration::from_secs(seconds),
        Err(_) => {
            Timestamp::from_micros(DateTimeParser::new().parse_timestamp(header).ok()?.as_microsecond())
                .since(now)
        }
    };
    Some(now.plus(wait.min(RETRY_DELAY_MAX)))
}

/// Reduces untrusted text to one line that can't create links or mentions, or reorder the words around it.
pub fn sanitize_for_chat_service(text: &str, chars_max: usize) -> String {
    let plain = unlink(&preview(&text.replace(is_invisible, ""), chars_max));
    plain.replace('@', "@\u{200b}").replace('<', "‹").replace('>', "›").replace("](", "] (")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::recipients::tests::NOW;
    use crate::time::ManualClock;

    fn webhook(url: &str) -> Webhook {
        Webhook {
            id: WebhookId::mint(&ManualClock::new(NOW)),
            url: url.to_owned(),
            events: Vec::new(),
            secrets: Secrets::default(),
            failing_since: None,
            off_reason: None,
            created_at: NOW,
            options: RequestOptions::default(),
            paused_until: None,
        }
    }

    #[test]
    fn webhook_is_disabled_once_after_410_or_five_days_of_failures() {
        let mut failing = webhook("https://a.example");
        let mut gone = webhook("https://a.example");
        assert_eq!(failing.record_failure(Some(404), 3, NOW), None);
        assert_eq!(
            failing.record_failure(None, 3, NOW.plus(DISABLE_AFTER).minus(Duration::from_secs(1))),
            None
        );
        assert_eq!(failing.record_failure(Some(500), 1, NOW.plus(DISABLE_AFTER)), None);
        assert_eq!(
            failing.record_failure(Some(500), 3, NOW.plus(DISABLE_AFTER)),
            Some(WebhookDisabledReason::Failing)
        );
        assert_eq!(
            [gone.record_failure(Some(410), 3, NOW), gone.record_failure(Some(410), 3, NOW)],
            [Some(WebhookDisabledReason::Gone), None]
        );
    }

    #[test]
    fn retries_stop_after_ten_attempts() {
        let delays = [1, 2, 9, 10].map(|attempts| retry_at(attempts, NOW).map(|at| at.since(NOW).as_secs()));
        assert_eq!(delays, [Some(5), Some(300), Some(86_400), None]);
    }

    #[test]
    fn retry_after_takes_seconds_or_a_date_up_to_a_day() {
        let now: Timestamp = "2027-01-04T08:00:00Z".parse().unwrap();
        for (header, seconds) in [
            (" 120 ", Some(120)),
            ("Mon, 04 Jan 2027 08:10:00 GMT", Some(600)),
            ("Mon, 04 Jan 2027 07:00:00 GMT", Some(0)),
            ("99999999999", Some(86_400)),
            ("-1", None),
            ("soon", None),
        ] {
            assert_eq!(parse_retry_after(header, now).map(|at| at.since(now).as_secs()), seconds, "{header}");
        }
    }

    #[test]
    fn ntfy_hosts_require_plain_text() {
        for url in ["https://ntfy.sh/a", "https://NTFY.sh./a", "https://my-ntfy.example.com:8443/a"] {
            assert_eq!(WebhookFormat::required_by(url), Some(WebhookFormat::Text), "{url}");
        }
        assert_eq!(WebhookFormat::required_by("https://rentfy.example/ntfy.sh"), None);
    }

    #[test]
    fn chat_service_field_depends_on_url() {
        for (url, field) in [
            ("https://hooks.slack.com/services/T/B/x", Some("text")),
            ("https://discord.com/api/webhooks/1/x", Some("content")),
            ("https://ptb.discordapp.com/api/webhooks/1/x", Some("content")),
            ("https://discord.com/api/webhooks/1/x/slack", Some("text")),
            ("https://notdiscord.com/x", None),
        ] {
            assert_eq!(webhook(url).chat_service_field(), field, "{url}");
        }
    }

    #[test]
    fn sanitizing_removes_direction_overrides() {
        assert_eq!(sanitize_for_chat_service("Pay \u{202e}001$\u{2067} now", 200), "Pay 001$ now");
        assert!(!sanitize_for_chat_service("evil\u{202c}.example/x", 200).contains("evil.example"));
    }

    #[test]
    fn sanitizing_removes_mentions_and_links() {
        let sanitized = sanitize_for_chat_service("@everyone <!channel>\n[pay](https://evil.example/x)", 200);
        for sign in ["@e", "<", "](", "\n", "evil.example"] {
            assert!(!sanitized.contains(sign), "{sign} in {sanitized}");
        }
    }
}
