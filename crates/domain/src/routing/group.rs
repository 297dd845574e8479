use std::collections::HashSet;

use jiff::civil::{Date, Time, date};
use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize, Serializer};

use super::validation::{InvalidRouting, require};
use crate::business::business_hours::BusinessHours;
use crate::business::hidden_pages::PagePattern;
use crate::business::local_time::LocalDay;
use crate::ids::{GroupId, RecipientId};
use crate::team::recipient::Recipient;
use crate::time::Timestamp;
use crate::urgent_keywords::UrgentKeywords;

/// Applies separately to members, pages, and keywords.
const LIST_MAX: usize = 50;
const NAME_MAX: usize = 40;

/// A group of recipients who are notified about matching chats. The first group also gets chats that don't
/// match any other group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Group {
    /// A client-generated ID for the group.
    pub id: GroupId,
    pub name: String,
    /// Recipient IDs, in rotation order.
    pub members: Vec<RecipientId>,
    /// The on-call rotation, or null to notify all members at the same time.
    #[serde(default)]
    pub turns: Option<RotationSettings>,
    /// The IDs of the recipients who are notified instead of the person on call during business hours. Calls ring
    /// the first one who's available. It has no effect until business hours are set, and is cleared if `turns` is
    /// null. Unchanged if omitted.
    #[serde(rename = "business_hours_members", default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "openapi", schema(nullable = false))]
    pub office: Option<Vec<RecipientId>>,
    /// Page path prefixes. Chats started on a matching page go to this group.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, example = json!(["/electric"])))]
    pub pages: Vec<PagePattern>,
    /// Keywords to match in the first message of chats that aren't routed by page.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, example = json!(["outlet", "fuse"])))]
    pub words: GroupKeywords,
}

impl Group {
    /// The members who are still recipients, in group order.
    pub fn members_among<'a>(&self, recipients: &'a [Recipient]) -> Vec<&'a Recipient> {
        find_all(&self.members, recipients)
    }

    /// Whether `person` is a member or in the office.
    pub fn includes(&self, person: RecipientId) -> bool {
        self.members.contains(&person) || self.office().contains(&person)
    }

    /// The **office** is the people who take the on-call person's place during business hours.
    pub fn office(&self) -> &[RecipientId] {
        self.office.as_deref().unwrap_or_default()
    }

    /// The people in the office who are still recipients, in order.
    pub fn office_among<'a>(&self, recipients: &'a [Recipient]) -> Vec<&'a Recipient> {
        find_all(self.office(), recipients)
    }

    /// The people in the office who are working at `now`, or their substitutes. If there are none, the person on call
    /// is notified.
    pub fn office_at<'a>(
        &self,
        hours: Option<&BusinessHours>,
        recipients: &'a [Recipient],
        now: Timestamp,
    ) -> Vec<&'a Recipient> {
        // Elsewhere, a business without hours is always open. Here, that would send the office night emergencies.
        if !hours.is_some_and(|hours| hours.is_open(now)) {
            return Vec::new();
        }

        let members = self.office_among(recipients).into_iter();
        let mut working: Vec<_> =
            members.filter_map(|person| person.or_substitute(recipients, now)).collect();

        let mut seen = HashSet::new();
        working.retain(|person| seen.insert(person.id));
        working
    }

    /// Like [`Self::office_at`], without those whom texts don't reach. A landline can still take calls.
    pub fn textable_office_at<'a>(
        &self,
        hours: Option<&BusinessHours>,
        recipients: &'a [Recipient],
        now: Timestamp,
    ) -> Vec<&'a Recipient> {
        let mut working = self.office_at(hours, recipients, now);
        working.retain(|person| person.is_textable() && !person.is_sms_unreachable());
        working
    }

    /// Whether someone else is notified first after an opening or closing at `at` than at `before`. Time off isn't
    /// taken into account.
    pub(crate) fn changes_hands(&self, before: Timestamp, at: Timestamp, zone: &TimeZone) -> bool {
        let shift = |at| Some(self.turns?.at(at, zone)?.0);
        !self.office().is_empty() || (self.members.len() > 1 && shift(before) != shift(at))
    }

    /// Moves the rotation's start so the member on call under the old list, `before`, stays on call. If they
    /// were removed, the shift goes to the next member.
    pub(super) fn keep_current_shift(&mut self, before: &[RecipientId], zone: &TimeZone, now: Timestamp) {
        let shifted = || {
            let turns = self.turns?;
            let (shift_index, _) = turns.at(now, zone)?;
            let slot =
                |members: &[RecipientId]| shift_index.checked_rem_euclid(members.len().try_into().ok()?);
            let mut in_order = before.iter().cycle().skip(slot(before)?.try_into().ok()?).take(before.len());
            let wanted = in_order.find_map(|id| self.members.iter().position(|member| member == id))?;
            let days = (slot(&self.members)? - i64::try_from(wanted).ok()?) * turns.days();
            Some(RotationSettings {
                since: turns.since.checked_add(jiff::Span::new().try_days(days).ok()?).ok()?,
                ..turns
            })
        };
        self.turns = shifted().or(self.turns);
    }

    pub(super) fn has_page(&self, page: &PagePattern) -> bool {
        self.pages.iter().any(|pattern| pattern.is_prefix_of(page))
    }

    pub(super) fn validate(&mut self, path: &str, recipients: &[Recipient]) -> Result<(), InvalidRouting> {
        self.name = self.name.trim().to_owned();
        let has_valid_name =
            (1..=NAME_MAX).contains(&self.name.chars().count()) && !self.name.contains(char::is_control);
        require(has_valid_name, format!("{path}/name"), "be 1 to 40 characters on one line")?;

        let known: HashSet<_> = self.members_among(recipients).iter().map(|person| person.id).collect();
        // Removing its last recipient leaves a group empty, which mustn't keep other routing changes from being saved.
        let has_valid_members = known.len() == self.members.len() && known.len() <= LIST_MAX;
        require(
            has_valid_members,
            format!("{path}/members"),
            "include up to 50 existing recipients, with no duplicates",
        )?;

        if self.turns.is_none() || self.office().is_empty() {
            self.office = None;
        }
        let known: HashSet<_> = self.office_among(recipients).iter().map(|person| person.id).collect();
        require(
            known.len() == self.office().len() && known.len() <= LIST_MAX,
            format!("{path}/business_hours_members"),
            "include up to 50 existing recipients, with no duplicates",
        )?;

        require(
            self.turns.is_none_or(RotationSettings::has_valid_start),
            format!("{path}/turns/since"),
            "be in this century",
        )?;

        require(self.pages.len() <= LIST_MAX, format!("{path}/pages"), "have 50 pages or fewer")?;
        for (index, page) in self.pages.iter_mut().enumerate() {
            let field = format!("{path}/pages/{index}");
            let parsed = String::from(page.clone()).parse();
            *page = parsed.map_err(|error| InvalidRouting { field, message: format!("must be {error}") })?;
        }
        Ok(())
    }
}

fn find_all<'a>(ids: &[RecipientId], recipients: &'a [Recipient]) -> Vec<&'a Recipient> {
    ids.iter().filter_map(|id| recipients.iter().find(|person| person.id == *id)).collect()
}

/// How often the on-call shift changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum RotationInterval {
    /// Every day.
    Day,
    /// Every seven days.
    Week,
}

/// An on-call rotation. One member is on call at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct RotationSettings {
    pub every: RotationInterval,
    /// The start date of the first member's shift. Weekly shifts change on this day of the week.
    #[cfg_attr(feature = "openapi", schema(value_type = String, format = Date))]
    pub since: Date,
    /// The time of day when shifts change, in the business's time zone.
    #[serde(serialize_with = "hours_and_minutes")]
    #[cfg_attr(feature = "openapi", schema(value_type = String, example = "08:00"))]
    pub at: Time,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
fn hours_and_minutes<S: Serializer>(time: &Time, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(&time.strftime("%H:%M"))
}

impl RotationSettings {
    fn has_valid_start(self) -> bool {
        (2000..2100).contains(&self.since.year())
    }

    fn days(self) -> i64 {
        if self.every == RotationInterval::Week { 7 } else { 1 }
    }

    /// The current shift's index, counted from `since`, and its end. `None` if the date is out of range.
    pub(super) fn at(self, now: Timestamp, zone: &TimeZone) -> Option<(i64, Timestamp)> {
        let length = self.days();
        let start = |shift_index: i64| {
            let day = self.since.checked_add(jiff::Span::new().try_days(shift_index * length).ok()?).ok()?;
            Some(Timestamp::from_micros(zone.to_timestamp(day.to_datetime(self.at)).ok()?.as_microsecond()))
        };
        let first_day = i64::from(self.since.since(date(1970, 1, 1)).ok()?.get_days());
        let todays_index = (LocalDay::at(now, zone).number - first_day).div_euclid(length);
        let shift_index = todays_index - i64::from(start(todays_index)? > now);
        Some((shift_index, start(shift_index + 1)?))
    }
}

/// Matched like custom English urgent keywords: whole words, in any inflection or case.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct GroupKeywords(Option<UrgentKeywords>);

impl GroupKeywords {
    pub(super) fn matches(&self, message: &str) -> bool {
        self.0.as_ref().is_some_and(|words| words.matches(message).is_some())
    }
}

impl TryFrom<Vec<String>> for GroupKeywords {
    type Error = &'static str;

    fn try_from(words: Vec<String>) -> Result<Self, Self::Error> {
        if words.is_empty() {
            return Ok(Self(None));
        }

        let expected = "expected up to 50 keywords of 1 to 60 characters each";
        if words.len() > LIST_MAX {
            return Err(expected);
        }

        let list = UrgentKeywords::new([("en".to_owned(), words)].into()).map_err(|_invalid| expected)?;
        Ok(Self(Some(list)))
    }
}

impl From<GroupKeywords> for Vec<String> {
    fn from(words: GroupKeywords) -> Self {
        words.0.iter().flat_map(|words| words.by_language().values().flatten().cloned()).collect()
    }
}
