//! Webhooks, following the Standard Webhooks specification.

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use hmac::{Hmac, KeyInit as _, Mac as _};
use serde::{Deserialize, Serialize};
use sha2::Sha256;

use super::secrets::Secrets;
use crate::conversations::body::preview;
use crate::ids::{HookId, OutgoingId};
use crate::sms::unlink::unlink;
use crate::time::Timestamp;

pub const HOOKS_MAX: i64 = 10;
pub const SECRET_PREFIX: &str = "whsec_";
/// Test events aren't retried, and their failures don't count toward disabling the webhook.
pub const TEST: &str = "test";
/// The specification's retry schedule.
const PAUSES: [u64; 9] =
    [5, 300, 1_800, 2 * 3_600, 5 * 3_600, 10 * 3_600, 14 * 3_600, 20 * 3_600, 24 * 3_600];
pub const PAUSE_MAX: Duration = Duration::from_secs(PAUSES[PAUSES.len() - 1]);
const FAILING_MAX: Duration = Duration::from_secs(5 * 86_400);

/// An event that a webhook can subscribe to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum HookEvent {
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
}

crate::stable_names!(HookEvent {
    Started = "chat.started",
    Waiting = "chat.waiting",
    Closed = "chat.closed",
    Rated = "chat.rated",
});

/// Why a webhook is turned off.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub enum OffReason {
    ByHand,
    /// The endpoint returned 410 Gone.
    Gone,
    /// Every delivery failed for five days.
    Failing,
}

crate::stable_names!(OffReason { ByHand = "by_hand", Gone = "gone", Failing = "failing" });

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hook {
    pub id: HookId,
    pub url: String,
    pub events: Vec<HookEvent>,
    pub secrets: Secrets,
    /// The first failure since the last success.
    pub failing_since: Option<Timestamp>,
    pub off_reason: Option<OffReason>,
    pub created_at: Timestamp,
}

impl Hook {
    /// Safe to display. The rest of the URL may be a secret, as with Slack.
    pub fn host(&self) -> String {
        url::Url::parse(&self.url).ok().and_then(|url| url.host_str().map(str::to_owned)).unwrap_or_default()
    }

    /// The `webhook-signature` header for an attempt whose `webhook-timestamp` is `seconds`.
    pub fn signature(&self, id: OutgoingId, seconds: u64, body: &str, now: Timestamp) -> String {
        let sign = |secret: &str| {
            let key = STANDARD.decode(secret.strip_prefix(SECRET_PREFIX)?).ok()?;
            let mac =
                Hmac::<Sha256>::new_from_slice(&key).ok()?.chain_update(format!("{id}.{seconds}.{body}"));
            Some(format!("v1,{}", STANDARD.encode(mac.finalize().into_bytes())))
        };
        self.secrets.valid(now).filter_map(sign).collect::<Vec<_>>().join(" ")
    }

    /// Returns the reason if this failure disables the webhook.
    pub fn fail(&mut self, status: Option<u16>, attempts: i32, now: Timestamp) -> Option<OffReason> {
        let since = *self.failing_since.get_or_insert(now);
        let reason = match status {
            Some(410) => OffReason::Gone,
            // Don't disable on a single failure after five idle days.
            _ if now.since(since) >= FAILING_MAX && attempts > 2 => OffReason::Failing,
            _ => return None,
        };
        self.off_reason.is_none().then(|| *self.off_reason.insert(reason))
    }

    /// The only JSON field sent to Slack, Google Chat, or Discord, which keeps customer details out of them.
    pub fn only_field(&self) -> Option<&'static str> {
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
    let pause = PAUSES.get(usize::try_from(attempts).ok()?.checked_sub(1)?)?;
    Some(now.plus(Duration::from_secs(*pause)))
}

/// Reduces untrusted text to one line that can't create links or mentions.
pub fn quoted(words: &str, chars_max: usize) -> String {
    let plain = unlink(&preview(words, chars_max));
    plain.replace('@', "@\u{200b}").replace('<', "‹").replace('>', "›").replace("](", "] (")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::recipients::tests::NOW;
    use crate::time::ManualClock;

    fn hook(url: &str) -> Hook {
        Hook {
            id: HookId::mint(&ManualClock::new(NOW)),
            url: url.to_owned(),
            events: Vec::new(),
            secrets: Secrets::default(),
            failing_since: None,
            off_reason: None,
            created_at: NOW,
        }
    }

    #[test]
    fn only_410_or_five_days_of_failures_switch_a_hook_off_and_only_once() {
        let (mut failing, mut gone) = (hook("https://a.example"), hook("https://a.example"));
        assert_eq!(failing.fail(Some(404), 3, NOW), None);
        assert_eq!(failing.fail(None, 3, NOW.plus(FAILING_MAX).minus(Duration::from_secs(1))), None);
        assert_eq!(failing.fail(Some(500), 1, NOW.plus(FAILING_MAX)), None);
        assert_eq!(failing.fail(Some(500), 3, NOW.plus(FAILING_MAX)), Some(OffReason::Failing));
        assert_eq!(
            [gone.fail(Some(410), 3, NOW), gone.fail(Some(410), 3, NOW)],
            [Some(OffReason::Gone), None]
        );
    }

    #[test]
    fn there_are_ten_attempts() {
        let pauses = [1, 2, 9, 10].map(|attempts| retry_at(attempts, NOW).map(|at| at.since(NOW).as_secs()));
        assert_eq!(pauses, [Some(5), Some(300), Some(86_400), None]);
    }

    #[test]
    fn chat_services_get_the_field_that_they_read() {
        for (url, field) in [
            ("https://hooks.slack.com/services/T/B/x", Some("text")),
            ("https://discord.com/api/webhooks/1/x", Some("content")),
            ("https://ptb.discordapp.com/api/webhooks/1/x", Some("content")),
            ("https://discord.com/api/webhooks/1/x/slack", Some("text")),
            ("https://notdiscord.com/x", None),
        ] {
            assert_eq!(hook(url).only_field(), field, "{url}");
        }
    }

    #[test]
    fn a_customer_calls_nobody_in_a_chat_service() {
        let said = quoted("@everyone <!channel>\n[pay](https://evil.example/x)", 200);
        for sign in ["@e", "<", "](", "\n", "evil.example"] {
            assert!(!said.contains(sign), "{sign} in {said}");
        }
    }
}
