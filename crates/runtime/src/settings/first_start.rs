//! These settings seed the database at the first start. After that, only changes to the numbers and types apply.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use deskbell_domain::business::time_zone::NamedTimeZone;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_domain::team::recipient::RecipientRole;
use deskbell_domain::text::clean_input::normalize_digits;
use serde::Deserialize;

use super::deserializers;
use super::error::SettingsError;
use super::validation::{Section, Validator};

/// Digits of a telephone number, with or without its country code (ITU-T E.164).
const DIGITS: RangeInclusive<usize> = 4..=15;
const NUMBER_EXPECTED: &str = "expected a phone number such as +1 415 555 2671";
const NUMBERS_EXPECTED: &str = "expected phone numbers such as +1 415 555 2671, separated by commas";

#[derive(Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FirstStartSettings {
    /// Whether SMS are sent at all; `false` writes them to the log instead.
    pub enabled: bool,
    /// The owner's mobile number. Counts as verified.
    pub owner_phone_number: Option<String>,
    /// The managers' mobile numbers. Count as verified.
    #[serde(deserialize_with = "deserializers::list")]
    pub manager_phone_numbers: Vec<String>,
    /// True even if the value is empty, unlike for other settings.
    #[serde(skip)]
    pub(super) are_managers_assigned: bool,
    /// Any of `new_chat`, `urgent_chat`, `offline_hours`, `customer_reply`, `unassigned_chat`.
    #[serde(deserialize_with = "deserializers::parsed_list")]
    pub types: Vec<NoticeType>,
    /// False if `types` is just the default.
    #[serde(skip)]
    pub are_types_set: bool,
    /// The name each SMS begins with.
    pub business_name: String,
    /// The country of numbers written without `+`: two letters, ISO 3166.
    #[serde(default, deserialize_with = "deserializers::optional_parsed")]
    default_country: Option<Country>,
    /// The business's IANA time zone, for countries that have several.
    #[serde(default, deserialize_with = "deserializers::optional_parsed")]
    pub time_zone: Option<NamedTimeZone>,
}

/// The configured numbers.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct SeedRecipients {
    pub owner: Option<PhoneNumber>,
    pub managers: Vec<PhoneNumber>,
}

impl SeedRecipients {
    pub const fn variable_for(role: RecipientRole) -> &'static str {
        match role {
            RecipientRole::Owner => "OWNER_PHONE_NUMBER",
            RecipientRole::Manager => "MANAGER_PHONE_NUMBERS",
        }
    }

    /// Each number once, with the owner's first.
    pub fn listed(&self) -> Vec<(&PhoneNumber, RecipientRole)> {
        let mut listed = Vec::from_iter(self.owner.iter().map(|phone| (phone, RecipientRole::Owner)));
        for phone in &self.managers {
            if listed.iter().all(|(other, _)| *other != phone) {
                listed.push((phone, RecipientRole::Manager));
            }
        }
        listed
    }

    pub fn role_of(&self, phone: &PhoneNumber) -> Option<RecipientRole> {
        self.listed().into_iter().find(|(other, _)| *other == phone).map(|(_, role)| role)
    }
}

impl FirstStartSettings {
    /// The explicitly configured country. Only this is known to all services, so use it to parse numbers they share.
    pub(super) const fn configured_country(&self) -> Option<Country> {
        self.default_country
    }

    /// The country of numbers written without `+`: the configured one, else that of the owner's number, else the US.
    pub fn default_country(&self) -> Country {
        let owner_country = || {
            let owner = self.owner_phone_number.as_deref().filter(|number| number.contains('+'))?;
            PhoneNumber::parse(owner, Country::US).ok()?.country()
        };
        self.default_country.or_else(owner_country).unwrap_or_default()
    }

    /// Fails if a number is in no numbering plan or cannot be texted. Loading the settings checks only their shape,
    /// because the numbering plans are slow to load and most commands don't need them.
    pub fn seed_recipients(&self) -> Result<SeedRecipients, SettingsError> {
        let (recipients, problems) = self.parse_numbers();
        if problems.is_empty() { Ok(recipients) } else { Err(SettingsError::invalid(problems)) }
    }

    /// Whether the list of managers is set and empty, rather than absent.
    pub const fn is_manager_list_emptied(&self) -> bool {
        self.are_managers_assigned && self.manager_phone_numbers.is_empty()
    }

    /// `NewChat` implies `CustomerReply`.
    pub fn notice_types(&self) -> BTreeSet<NoticeType> {
        let mut types: BTreeSet<NoticeType> = self.types.iter().copied().collect();
        if types.contains(&NoticeType::NewChat) {
            types.insert(NoticeType::CustomerReply);
        }
        types
    }

    /// A list with an invalid number counts as empty. Otherwise, a typo would look like the removal of that number.
    pub fn valid_recipients(&self) -> SeedRecipients {
        let (mut recipients, _) = self.parse_numbers();
        if recipients.managers.len() < self.manager_phone_numbers.len() {
            recipients.managers.clear();
        }
        recipients
    }

    /// Returns the valid numbers, and the key and problem of each invalid one. Text that doesn't look like a number at
    /// all is left out of both, because [`Section::check`] reports it.
    pub(super) fn parse_numbers(&self) -> (SeedRecipients, Vec<(&'static str, String)>) {
        let country = self.default_country();
        let mut problems = Vec::new();
        let mut parse = |key, number: &str, index: Option<usize>| {
            let parsed = PhoneNumber::parse(number, country).map_err(|error| error.to_string());
            if let Err(detail) = &parsed
                && looks_like_a_number(number)
            {
                problems.push((key, index.map_or_else(|| detail.clone(), |index| nth_number(index, detail))));
            }
            parsed.ok()
        };

        let owner = self
            .owner_phone_number
            .as_ref()
            .and_then(|number| parse("notifications.owner_phone_number", number, None));
        let managers = self.manager_phone_numbers.iter().enumerate();
        let managers = managers
            .filter_map(|(index, number)| parse("notifications.manager_phone_numbers", number, Some(index)));
        (SeedRecipients { owner, managers: managers.collect() }, problems)
    }
}

/// Omits the phone numbers.
impl std::fmt::Debug for FirstStartSettings {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("FirstStartSettings")
            .field("enabled", &self.enabled)
            .field("owner_phone_number", &self.owner_phone_number.as_ref().map(|_| "set"))
            .field("manager_phone_numbers", &self.manager_phone_numbers.len())
            .field("types", &self.types)
            .field("business_name", &self.business_name)
            .field("default_country", &self.default_country)
            .field("time_zone", &self.time_zone)
            .finish_non_exhaustive()
    }
}

impl Section for FirstStartSettings {
    fn check(&self, check: &mut Validator<'_>) {
        if let Some(owner) = &self.owner_phone_number {
            check.expect("owner_phone_number", looks_like_a_number(owner), NUMBER_EXPECTED);
        }
        for (index, number) in self.manager_phone_numbers.iter().enumerate() {
            let detail = nth_number(index, NUMBERS_EXPECTED);
            check.expect("manager_phone_numbers", looks_like_a_number(number), detail);
        }
    }
}

fn looks_like_a_number(text: &str) -> bool {
    let text = normalize_digits(text);
    let digits = text.bytes().filter(u8::is_ascii_digit).count();
    DIGITS.contains(&digits) && !text.contains(char::is_alphabetic)
}

/// Identifies a number by position, to keep it out of the log.
fn nth_number(index: usize, detail: &str) -> String {
    format!("item {} in the list: {detail}", index + 1)
}
