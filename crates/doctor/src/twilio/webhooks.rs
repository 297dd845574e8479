//! Decides whether texts and calls to each number reach Deskbell, and which settings are safe to change.

use std::fmt;

use deskbell_runtime::connections::{ReplacedWebhook, ReplacedWebhooks, TwilioConnection};
use deskbell_runtime::settings::sms_provider::SmsSender;
use deskbell_twilio::{Client, IncomingNumber, NumberWebhook, ReadError};
use url::Url;

use super::inventory::{Inventory, Number, Service};
use crate::{Check, Subject};

pub(crate) const RUN_FIX: &str =
    "Select Fix webhooks in Settings > Twilio and email, or run `deskbell doctor --fix`.";
/// The admin panel's button doesn't work where only sms-notifier has the credentials.
pub(crate) const RUN_FIX_IN_NOTIFIER: &str = "Run `deskbell doctor --fix` in sms-notifier. With Compose, put `docker compose exec sms-notifier` before it.";
const SET_URL_AND_FIX: &str = "Set PUBLIC_NOTIFIER_URL, then run `deskbell doctor --fix`.";

pub(super) struct Finding {
    pub check: Check,
    pub fixes: Vec<Fix>,
    /// Whether incoming texts are lost, rather than late.
    pub loses_texts: bool,
}

impl From<Check> for Finding {
    fn from(check: Check) -> Self {
        Self { check, fixes: Vec::new(), loses_texts: false }
    }
}

#[derive(Debug)]
pub(super) enum Fix {
    SetWebhook { number: String, sid: String, webhook: NumberWebhook, url: String },
    DeferToNumbers { service_sid: String },
}

impl Fix {
    pub async fn apply(&self, client: &Client) -> Result<(), ReadError> {
        match self {
            Self::SetWebhook { sid, webhook, url, .. } => {
                client.set_webhook(sid, *webhook, url, "POST").await
            }
            Self::DeferToNumbers { service_sid } => client.defer_to_number_webhooks(service_sid).await,
        }
    }
}

impl fmt::Display for Fix {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SetWebhook { number, webhook, url, .. } => {
                write!(f, "\"{}\" on {number} to {url}", label_and_path(*webhook).0)
            }
            Self::DeferToNumbers { service_sid } => {
                write!(f, "Messaging Service {service_sid} to \"Defer to sender's webhook\"")
            }
        }
    }
}

/// The webhook's label in the Twilio Console, and its route in sms-notifier.
const fn label_and_path(webhook: NumberWebhook) -> (&'static str, &'static str) {
    match webhook {
        NumberWebhook::IncomingText => ("A message comes in", "/twilio/inbound"),
        NumberWebhook::IncomingCall => ("A call comes in", "/twilio/voice"),
        NumberWebhook::CallStatus => ("Call status changes", "/twilio/voice/status"),
    }
}

pub(super) fn webhook_url(notifier_url: Option<&Url>, webhook: NumberWebhook) -> Option<String> {
    let (_, path) = label_and_path(webhook);
    Some(format!("{}{path}", notifier_url?.as_str().trim_end_matches('/')))
}

/// Names another system without the rest of its URL, which may hold its secrets. A SID stays as it is.
pub(super) fn host(target: &str) -> String {
    Url::parse(target).ok().as_ref().and_then(Url::host_str).unwrap_or(target).to_owned()
}

/// Where a webhook points.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Target<'a> {
    Deskbell,
    Unset,
    /// Twilio's default for new numbers.
    Demo,
    /// A URL or the SID of an app or trunk. It's replaced only if an admin agreed to that.
    Other(&'a str),
}

impl<'a> Target<'a> {
    pub fn of(url: Option<&'a str>, expected: Option<&str>) -> Self {
        let Some(url) = url else { return Self::Unset };
        // A fragment holds Twilio's connection overrides and isn't part of the request.
        if url.split('#').next() == expected {
            Self::Deskbell
        } else if Url::parse(url).is_ok_and(|url| url.host_str() == Some("demo.twilio.com")) {
            Self::Demo
        } else {
            Self::Other(url)
        }
    }
}

pub(super) fn review(inventory: &Inventory, notifier_url: Option<&Url>) -> Vec<Finding> {
    let mut findings: Vec<Finding> = Vec::new();
    if inventory.sends_from_service
        && let Err(error) = &inventory.services
    {
        findings.push(check_service_error(error).into());
    }

    for number in &inventory.numbers {
        findings.extend(number.sms_setting.map(|setting| check_sender(number, setting).into()));
        let Some(review) = NumberReview::new(number, notifier_url) else { continue };
        if number.sms_setting.is_some() && review.config.capabilities.sms {
            findings.extend(review.texts(inventory, inventory.service_of(number)));
        }
        if review.config.capabilities.voice {
            findings.push(review.calls());
        }
        findings.extend(review.foreign_fallback().map(Finding::from));
    }

    // Several numbers can share a service's finding.
    let mut unique: Vec<Finding> = Vec::new();
    for finding in findings {
        if unique.iter().all(|seen| seen.check != finding.check) {
            unique.push(finding);
        }
    }
    unique
}

pub(super) fn unknown(subject: &str, cause: impl fmt::Display) -> Check {
    Check::warning(Subject::TwilioWebhooks, format!("the webhook status for {subject} is unknown ({cause})"))
        .with_remedy("Try again later, or check the webhooks in the Twilio Console.")
}

fn check_service_error(error: &ReadError) -> Check {
    match error {
        ReadError::Api { status: 404, .. } => {
            Check::failed(Subject::TwilioSender, "the Messaging Service doesn't exist")
                .with_remedy("Check TWILIO_MESSAGING_SERVICE_SID.")
        }
        _ => unknown("the Messaging Service", error),
    }
}

/// Leaves out per-chat numbers, whose texts fall back to the main one.
pub(super) fn check_main_sender(inventory: &Inventory, sender: &SmsSender) -> Option<Check> {
    let check = match (sender, &inventory.services) {
        (SmsSender::MessagingService(_), Ok(_)) => {
            Check::ok(Subject::TwilioSender, "the Messaging Service exists")
        }
        (SmsSender::MessagingService(_), Err(error)) => check_service_error(error),
        (SmsSender::PhoneNumber(main) | SmsSender::SenderId(main), _) => {
            let number = inventory.numbers.iter().find(|number| number.e164 == *main)?;
            check_sender(number, number.sms_setting?)
        }
    };
    (check.subject == Subject::TwilioSender).then_some(check)
}

pub(super) fn numbers_by_call_target(
    inventory: &Inventory,
    notifier_url: Option<&Url>,
    matches: fn(Target<'_>) -> bool,
) -> Vec<String> {
    let reviews = inventory.numbers.iter().filter_map(|number| NumberReview::new(number, notifier_url));
    let found = reviews.filter(|review| matches(review.target(NumberWebhook::IncomingCall)));
    found.map(|review| review.number.to_owned()).collect()
}

fn check_sender(Number { e164, config, .. }: &Number, setting: &str) -> Check {
    match config {
        Err(error) => unknown(e164, error),
        Ok(None) => Check::failed(Subject::TwilioSender, format!("{e164} isn't in your Twilio account"))
            .with_remedy(format!(
                "Check {setting} against the list under Phone Numbers in the Twilio Console."
            )),
        Ok(Some(found)) if !found.capabilities.sms => {
            Check::failed(Subject::TwilioSender, format!("{e164} can't send texts"))
                .with_remedy("Choose a number that supports SMS in the Twilio Console.")
        }
        Ok(Some(_)) => Check::ok(Subject::TwilioSender, format!("{e164} is in your Twilio account")),
    }
}

pub(super) const fn replaced_webhook(
    replaced: &ReplacedWebhooks,
    webhook: NumberWebhook,
) -> Option<&ReplacedWebhook> {
    match webhook {
        NumberWebhook::IncomingText => replaced.incoming_text.as_ref(),
        NumberWebhook::IncomingCall => replaced.incoming_call.as_ref(),
        NumberWebhook::CallStatus => replaced.call_status.as_ref(),
    }
}

struct NumberReview<'a> {
    number: &'a str,
    config: &'a IncomingNumber,
    base_url: Option<&'a str>,
    connection: Option<&'a TwilioConnection>,
}

impl<'a> NumberReview<'a> {
    fn new(number: &'a Number, notifier_url: Option<&'a Url>) -> Option<Self> {
        Some(Self {
            number: &number.e164,
            config: number.config.as_ref().ok()?.as_ref()?,
            base_url: notifier_url.map(|url| url.as_str().trim_end_matches('/')),
            connection: number.connection.as_ref(),
        })
    }

    fn expected(&self, webhook: NumberWebhook) -> Option<String> {
        self.base_url.map(|base| format!("{base}{}", label_and_path(webhook).1))
    }

    fn target(&self, webhook: NumberWebhook) -> Target<'_> {
        let (url, method) = self.config.webhook(webhook);
        match (self.config.overridden_by(webhook), Target::of(url, self.expected(webhook).as_deref())) {
            (Some(sid), _) => Target::Other(sid),
            // Deskbell accepts only POST.
            (None, Target::Deskbell) if method != "POST" => Target::Unset,
            (None, Target::Other(url)) if self.may_replace(webhook, url) => Target::Unset,
            (None, target) => target,
        }
    }

    /// Whether the URL is Deskbell's former address, or one that the admin agreed to replace.
    fn may_replace(&self, webhook: NumberWebhook, url: &str) -> bool {
        self.connection.is_some_and(|connection| {
            webhook_url(connection.notifier_url.as_ref(), webhook).as_deref() == Some(url)
                || replaced_webhook(&connection.replaced, webhook)
                    .is_some_and(|old| connection.is_takeover_pending && old.url == url)
        })
    }

    /// Adds the fixes for whichever of `webhooks` can be replaced.
    fn fixable(&self, check: Check, webhooks: &[NumberWebhook]) -> Finding {
        let replaceable =
            webhooks.iter().filter(|it| matches!(self.target(**it), Target::Unset | Target::Demo));
        let fix = |&webhook| {
            let number = self.number.to_owned();
            let sid = self.config.sid.clone();
            Some(Fix::SetWebhook { number, sid, webhook, url: self.expected(webhook)? })
        };
        let remedy = if self.base_url.is_some() { RUN_FIX } else { SET_URL_AND_FIX };
        Finding { fixes: replaceable.filter_map(fix).collect(), ..check.with_remedy(remedy).into() }
    }

    fn set_by_hand(&self, webhook: NumberWebhook) -> String {
        let (label, path) = label_and_path(webhook);
        let base = self.base_url.unwrap_or("PUBLIC_NOTIFIER_URL");
        format!("In the Twilio Console, set the number's \"{label}\" webhook to {base}{path} (HTTP POST).")
    }

    /// A Messaging Service takes over its numbers' incoming texts unless it defers to them.
    fn texts(&self, inventory: &Inventory, service: Result<Option<&Service>, String>) -> Vec<Finding> {
        let service = match service {
            Ok(Some(service)) if service.config.use_inbound_webhook_on_number != Some(true) => service,
            Ok(_) => return vec![self.number_texts()],
            Err(cause) => return vec![self.number_texts(), unknown("your Messaging Services", cause).into()],
        };

        let sid = &service.config.sid;
        let expected = self.expected(NumberWebhook::IncomingText);
        let by_hand = format!(
            "In the Twilio Console, open Messaging > Services > {sid} > Integration, and choose \"Defer to \
             sender's webhook\"."
        );
        let target = Target::of(service.config.inbound_request_url.as_deref(), expected.as_deref());
        let problem = match target {
            Target::Deskbell if service.config.inbound_method.as_deref() == Some("GET") => {
                "passes incoming texts with GET instead of POST, so they reach Deskbell a few minutes late"
            }
            Target::Deskbell => return vec![self.texts_arrive().into()],
            Target::Other(url) => {
                let title = format!(
                    "Messaging Service {sid} passes incoming texts to {}, so they reach Deskbell a few minutes late",
                    host(url)
                );
                return vec![Check::warning(Subject::IncomingTexts, title).with_remedy(by_hand).into()];
            }
            Target::Unset => "discards every incoming text, so replies are lost",
            Target::Demo => "answers every incoming text with Twilio's demo reply",
        };

        let check = Check::failed(Subject::IncomingTexts, format!("Messaging Service {sid} {problem}"));
        let finding = if inventory.is_shared(service) {
            check.with_remedy(format!("It has other numbers, so Deskbell won't change it. {by_hand}")).into()
        } else {
            let fixes = vec![Fix::DeferToNumbers { service_sid: sid.clone() }];
            Finding { fixes, ..self.fixable(check, &[]) }
        };
        let finding = Finding { loses_texts: target == Target::Unset, ..finding };

        // The number's own webhook will apply once the service defers to it.
        let is_number_ready = self.target(NumberWebhook::IncomingText) == Target::Deskbell;
        if is_number_ready { vec![finding] } else { vec![self.number_texts(), finding] }
    }

    /// A TwiML Bin is the fallback that the manual recommends.
    fn foreign_fallback(&self) -> Option<Check> {
        let fallbacks = [
            (NumberWebhook::IncomingText, &self.config.sms_fallback_url),
            (NumberWebhook::IncomingCall, &self.config.voice_fallback_url),
        ];
        let ours = host(self.base_url?);
        let other = fallbacks
            .into_iter()
            .filter(|(webhook, _)| self.target(*webhook) == Target::Deskbell)
            .filter_map(|(_, url)| url.as_deref().map(host))
            .find(|other| *other != ours && other != "handler.twilio.com")?;
        let title = format!("whenever Deskbell is down, texts or calls to {} go to {other}", self.number);
        let check = Check { needs_server_access: false, ..Check::warning(Subject::TwilioCallbacks, title) };
        Some(check.with_remedy(
"If that's a system you no longer use, clear the number's \"Primary handler fails\" URLs in the Twilio Console.",
))
    }

    fn texts_arrive(&self) -> Check {
        Check::ok(Subject::IncomingTexts, format!("texts to {} reach Deskbell immediately", self.number))
    }

    fn number_texts(&self) -> Finding {
        let number = self.number;
        let webhook = NumberWebhook::IncomingText;
        match self.target(webhook) {
            Target::Deskbell => self.texts_arrive().into(),
            Target::Unset => {
                let title = format!("texts to {number} take a few minutes to arrive");
                self.fixable(Check::warning(Subject::IncomingTexts, title), &[webhook])
            }
            Target::Demo => {
                let title = format!("{number} answers every text with Twilio's demo reply");
                self.fixable(Check::failed(Subject::IncomingTexts, title), &[webhook])
            }
            Target::Other(other) => {
                let title = format!(
                    "texts to {number} go to {}, so they reach Deskbell a few minutes late",
                    host(other)
                );
                Check::warning(Subject::IncomingTexts, title).with_remedy(self.set_by_hand(webhook)).into()
            }
        }
    }

    fn calls(&self) -> Finding {
        let number = self.number;
        let webhooks = [NumberWebhook::IncomingCall, NumberWebhook::CallStatus];
        let warning = |title| Check::warning(Subject::IncomingCalls, title);
        let late = || warning(format!("missed calls to {number} can take three minutes to appear"));

        match webhooks.map(|webhook| self.target(webhook)) {
            [Target::Deskbell, Target::Deskbell] => {
                Check::ok(Subject::IncomingCalls, format!("calls to {number} reach Deskbell")).into()
            }
            [Target::Deskbell, Target::Other(_)] => late().with_remedy(self.set_by_hand(webhooks[1])).into(),
            [Target::Deskbell, _] => self.fixable(late(), &webhooks),
            [Target::Unset, _] => {
                self.fixable(warning(format!("calls to {number} aren't answered")), &webhooks)
            }
            [Target::Demo, _] => {
                self.fixable(warning(format!("callers to {number} hear Twilio's demo greeting")), &webhooks)
            }
            // A business may have its own phone menu.
            [Target::Other(other), _] => Check::ok(
                Subject::IncomingCalls,
                format!("calls to {number} go to {} instead of Deskbell", host(other)),
            )
            .into(),
        }
    }
}

#[cfg(test)]
mod tests;
