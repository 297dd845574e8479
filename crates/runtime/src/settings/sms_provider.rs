//! Chooses how SMS are sent and names missing settings.

use std::fmt;
use std::ops::RangeInclusive;
use std::time::Duration;

use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_domain::text::clean_input::normalize_digits;
use secrecy::SecretString;
use url::Url;

use super::layers::Layers;
use super::{Reachability, Settings, TwilioSettings, section};
use crate::connections::{TwilioConnection, TwilioLogin};

const SHORT_CODE_LENGTH: RangeInclusive<usize> = 3..=8;
/// A sender ID with more digits is treated as a mistyped number.
const SENDER_ID_DIGITS_MAX: usize = 6;
const SENDER_EXPECTED: &str = "expected a Twilio number with + and country code (such as +1 415 555 \
     2671), a short code, or a sender ID of up to 11 letters and digits";
/// In characters.
const SENDER_ID_MAX: usize = 11;

/// Each provider's section of the settings, as written.
#[derive(Debug, Clone)]
pub struct SmsSections {
    pub twilio: TwilioSettings,
}

impl SmsSections {
    pub(super) fn read(layers: &mut Layers) -> Option<Self> {
        Some(Self { twilio: section(layers, "twilio")? })
    }
}

/// The chosen provider, with complete credentials.
#[derive(Debug, Clone)]
pub enum SmsProviderSettings {
    Twilio(Box<TwilioAccount>),
    /// Texts go to the log and the delivery log, with status `simulated`.
    DryRun {
        reason: DryRunReason,
    },
}

impl SmsProviderSettings {
    /// False for a dry run or a simulator on this machine.
    pub fn reaches_real_phones(&self) -> bool {
        match self {
            Self::Twilio(account) => Reachability::from_url(&account.api_base_url) != Reachability::Loopback,
            Self::DryRun { .. } => false,
        }
    }

    /// Every number of ours that's known from the settings, in E.164 form.
    pub fn own_numbers(&self) -> Vec<String> {
        let Self::Twilio(current) = self else { return Vec::new() };

        let mut numbers = Vec::new();
        for account in current.former.iter().chain([&**current]) {
            numbers.extend(account.sender.e164_number());
            numbers.extend(account.call_number.clone());
            numbers.extend(account.chat_numbers.clone());
        }
        numbers
    }

    /// The caller ID, if the provider places calls.
    pub fn call_number(&self) -> Option<String> {
        match self {
            Self::Twilio(account) => account.call_number.clone(),
            Self::DryRun { .. } => None,
        }
    }
}

/// Why SMS are only simulated. Displays as a sentence for the log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DryRunReason {
    /// `ENABLE_SMS_NOTIFICATIONS=false`.
    Disabled,
    /// No Twilio account is set.
    NoAccount,
}

impl fmt::Display for DryRunReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Disabled => "ENABLE_SMS_NOTIFICATIONS is false",
            Self::NoAccount => "TWILIO_ACCOUNT_SID and TWILIO_AUTH_TOKEN are not set",
        })
    }
}

/// A complete set of credentials and a sender.
#[derive(Debug, Clone)]
pub struct TwilioAccount {
    /// `AC…`.
    pub account_sid: String,
    /// Signs callbacks, and requests when there is no API key.
    pub auth_token: SecretString,
    /// Used for requests instead of the token.
    pub api_key: Option<TwilioApiKey>,
    pub sender: SmsSender,
    /// Additional numbers in E.164 form, excluding the sender's.
    pub chat_numbers: Vec<String>,
    /// The caller ID in E.164 form: `TWILIO_CALL_NUMBER`, or else the sender if it is an E.164 number.
    pub call_number: Option<String>,
    pub api_base_url: Url,
    /// For a whole request.
    pub request_timeout: Duration,
    /// Set if the account was connected in the admin panel.
    pub connection: Option<TwilioConnection>,
    /// The admin panel's earlier numbers, which only receive. Each may be in another Twilio account.
    pub former: Vec<Self>,
}

impl TwilioAccount {
    /// An account with a single number.
    pub fn for_number(login: &TwilioLogin, number: &str, request_timeout: Duration) -> Self {
        Self {
            account_sid: login.account_sid.clone(),
            auth_token: login.auth_token.clone(),
            api_key: None,
            sender: SmsSender::PhoneNumber(number.to_owned()),
            chat_numbers: Vec::new(),
            call_number: Some(number.to_owned()),
            api_base_url: login.api_base_url.clone(),
            request_timeout,
            connection: None,
            former: Vec::new(),
        }
    }
}

#[derive(Debug, Clone)]
pub struct TwilioApiKey {
    /// `SK…`.
    pub sid: String,
    /// Twilio shows this only when the key is created.
    pub secret: SecretString,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SmsSender {
    /// One number in E.164 form, or a short code.
    PhoneNumber(String),
    /// An alphanumeric sender ID. It cannot receive replies, and some countries, including the US, do not allow it.
    SenderId(String),
    /// A Messaging Service, `MG…`; it takes precedence over a number.
    MessagingService(String),
}

impl SmsSender {
    /// Parses `TWILIO_PHONE_NUMBER`. An E.164 number is accepted as it is, since it may be newer than the numbering
    /// plans known here. One without `+` needs a country.
    fn parse(raw: &str, country: Option<Country>) -> Option<Self> {
        let text = normalize_digits(raw);
        let text = text.trim();
        let is_numeric = text.bytes().all(|byte| byte.is_ascii_digit());
        let country = country.or_else(|| text.contains('+').then(Country::default));
        let known = PhoneNumber::from_e164_stored(text).ok();
        if let Some(number) = known.or_else(|| PhoneNumber::parse(text, country?).ok()) {
            Some(Self::PhoneNumber(number.as_e164().to_owned()))
        } else if is_numeric && SHORT_CODE_LENGTH.contains(&text.len()) {
            Some(Self::PhoneNumber(text.to_owned()))
        } else if is_sender_id(text) {
            Some(Self::SenderId(text.to_owned()))
        } else {
            None
        }
    }

    /// `None` for short codes, sender IDs and Messaging Services.
    fn e164_number(&self) -> Option<String> {
        match self {
            Self::PhoneNumber(number) if number.starts_with('+') => Some(number.clone()),
            Self::PhoneNumber(_) | Self::SenderId(_) | Self::MessagingService(_) => None,
        }
    }
}

/// Twilio's character set, with at least one letter.
fn is_sender_id(text: &str) -> bool {
    text.len() <= SENDER_ID_MAX
        && text.contains(|c: char| c.is_ascii_alphabetic())
        && text.bytes().filter(u8::is_ascii_digit).count() <= SENDER_ID_DIGITS_MAX
        && text.chars().all(|c| c.is_ascii_alphanumeric() || " +-_&".contains(c))
}

/// A key, and what's wrong with it.
type MissingSetting = (&'static str, &'static str);

/// Reports an incomplete or contradictory set of credentials.
pub(super) fn check(settings: &Settings, layers: &mut Layers) {
    let mut problems = choose(settings).err().unwrap_or_default();
    // An invalid number is reported even if it isn't in use.
    problems
        .extend(phone_number(settings).and_then(Result::err).filter(|problem| !problems.contains(problem)));
    for (key, detail) in problems {
        layers.report(key, detail);
    }
    if settings.sms.twilio.request_timeout_ms >= settings.notifier.lease_ms {
        let detail = format!(
            "must be less than notifier.lease_ms ({}) so requests finish before another process \
             can take over",
            settings.notifier.lease_ms
        );
        layers.report("twilio.request_timeout_ms", detail);
    }
}

pub(super) fn choose(settings: &Settings) -> Result<SmsProviderSettings, Vec<MissingSetting>> {
    let twilio = &settings.sms.twilio;
    if !settings.notifications.enabled {
        return Ok(SmsProviderSettings::DryRun { reason: DryRunReason::Disabled });
    }
    if twilio.account_sid.is_none() && twilio.auth_token.is_none() && twilio.api_key_sid.is_none() {
        return Ok(SmsProviderSettings::DryRun { reason: DryRunReason::NoAccount });
    }

    let account_sid = twilio
        .account_sid
        .clone()
        .ok_or(("twilio.account_sid", "required when TWILIO_AUTH_TOKEN or TWILIO_API_KEY_SID is set"));
    let auth_token = twilio.auth_token.clone().ok_or((
        "twilio.auth_token",
        "required when TWILIO_ACCOUNT_SID is set; Twilio signs callbacks with it even if you use an API key",
    ));
    let sender = sender(settings);
    let chat_numbers = chat_numbers(settings, sender.as_ref().ok());

    match (account_sid, auth_token, api_key(twilio), sender, chat_numbers, call_number(settings)) {
        (Ok(account_sid), Ok(auth_token), Ok(api_key), Ok(sender), Ok(chat_numbers), Ok(call_number)) => {
            Ok(SmsProviderSettings::Twilio(Box::new(TwilioAccount {
                account_sid,
                auth_token,
                api_key,
                chat_numbers,
                call_number: call_number.or_else(|| sender.e164_number()),
                sender,
                api_base_url: twilio.api_base_url.clone(),
                request_timeout: twilio.request_timeout(),
                connection: settings.twilio_connection().cloned(),
                former: former_accounts(settings),
            })))
        }
        (sid, token, key, sender, chat, call) => {
            let problems = [sid.err(), token.err(), key.err(), sender.err(), chat.err(), call.err()];
            Err(problems.into_iter().flatten().collect())
        }
    }
}

fn former_accounts(settings: &Settings) -> Vec<TwilioAccount> {
    // The server's own settings replace everything that was saved.
    if settings.twilio_connection().is_none() {
        return Vec::new();
    }

    let timeout = settings.sms.twilio.request_timeout();
    let account = |connection: &TwilioConnection| TwilioAccount {
        connection: Some(connection.clone()),
        ..TwilioAccount::for_number(&connection.login, &connection.phone_number, timeout)
    };
    settings.connections.saved.receive_only_numbers().map(account).collect()
}

fn api_key(twilio: &TwilioSettings) -> Result<Option<TwilioApiKey>, MissingSetting> {
    match (&twilio.api_key_sid, &twilio.api_key_secret) {
        (Some(sid), Some(secret)) => Ok(Some(TwilioApiKey { sid: sid.clone(), secret: secret.clone() })),
        (Some(_), None) => missing("twilio.api_key_secret", "required when TWILIO_API_KEY_SID is set"),
        (None, Some(_)) => missing("twilio.api_key_sid", "required when TWILIO_API_KEY_SECRET is set"),
        (None, None) => Ok(None),
    }
}

fn sender(settings: &Settings) -> Result<SmsSender, MissingSetting> {
    if let Some(sid) = &settings.sms.twilio.messaging_service_sid {
        return Ok(SmsSender::MessagingService(sid.clone()));
    }
    phone_number(settings).unwrap_or(missing(
        "twilio.phone_number",
        "a sender is required; set this to your Twilio number, or set TWILIO_MESSAGING_SERVICE_SID",
    ))
}

fn phone_number(settings: &Settings) -> Option<Result<SmsSender, MissingSetting>> {
    let sender = SmsSender::parse(
        settings.sms.twilio.phone_number.as_ref()?,
        settings.notifications.configured_country(),
    );
    Some(sender.ok_or(("twilio.phone_number", SENDER_EXPECTED)))
}

fn chat_numbers(settings: &Settings, sender: Option<&SmsSender>) -> Result<Vec<String>, MissingSetting> {
    const KEY: &str = "twilio.chat_numbers";
    let mut numbers = Vec::new();
    for raw in settings.sms.twilio.chat_numbers.iter().flat_map(|list| list.split_terminator([';', '\n'])) {
        let Some(SmsSender::PhoneNumber(main)) = sender else {
            return missing(
                KEY,
                "requires a number in TWILIO_PHONE_NUMBER and can't be used with \
                 TWILIO_MESSAGING_SERVICE_SID",
            );
        };

        match SmsSender::parse(raw, settings.notifications.configured_country()) {
            Some(SmsSender::PhoneNumber(number)) if number == *main || numbers.contains(&number) => {}
            Some(SmsSender::PhoneNumber(number)) if number.starts_with('+') => numbers.push(number),
            _ => return missing(KEY, "expected Twilio numbers with + and country code, separated by commas"),
        }
    }
    Ok(numbers)
}

fn call_number(settings: &Settings) -> Result<Option<String>, MissingSetting> {
    let Some(raw) = &settings.sms.twilio.call_number else { return Ok(None) };
    let parsed = SmsSender::parse(raw, settings.notifications.configured_country());
    match parsed.as_ref().and_then(SmsSender::e164_number) {
        Some(number) => Ok(Some(number)),
        None => missing("twilio.call_number", "expected a Twilio number with + and country code"),
    }
}

fn missing<T>(key: &'static str, detail: &'static str) -> Result<T, MissingSetting> {
    Err((key, detail))
}
