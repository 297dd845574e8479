//! Routing groups, their on-call rotations, and auto-assignment. `notices/escalation.rs` applies them to a notice.
//! With no groups, everyone is notified immediately.

pub mod auto_assignment;
mod group;
pub mod on_call;
mod skip_cause;
mod validation;

use std::collections::HashSet;

use jiff::tz::TimeZone;
use serde::{Deserialize, Serialize};

pub use group::{Group, GroupKeywords, RotationInterval, RotationSettings};
pub use skip_cause::SkipCause;
pub use validation::InvalidRouting;
use validation::require;

use crate::ids::{GroupId, RecipientId};
use crate::team::recipient::Recipient;
use crate::time::Timestamp;

const GROUPS_MAX: usize = 10;
/// Escalation steps coincide with an urgent chat's first notice and repeats.
const STEP_MINUTES: [u8; 4] = [0, 3, 10, 30];

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Routing {
    pub groups: Vec<Group>,
    pub urgent: EscalationSettings,
    #[serde(rename = "share")]
    pub auto_assignment: AutoAssignment,
    pub incoming_calls: CallHandling,
}

/// Escalation steps for an urgent chat with no reply. Each delay is 0, 3, 10, or 30 minutes, or null to skip that
/// step. Without groups, everyone is texted immediately, so only `call_after_min` applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct EscalationSettings {
    pub owner_after_min: Option<u8>,
    pub everybody_after_min: Option<u8>,
    /// Minutes before calls start. Calls go to everyone who was texted in an earlier step.
    pub call_after_min: Option<u8>,
}

impl Default for EscalationSettings {
    fn default() -> Self {
        Self { owner_after_min: Some(3), everybody_after_min: Some(10), call_after_min: None }
    }
}

/// Settings for automatically assigning chats to teammates who have the admin panel open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct AutoAssignment {
    pub on: bool,
    /// The maximum number of chats per teammate at one time, from 1 to 20.
    #[serde(rename = "most")]
    pub max_chats: u8,
    /// Minutes before a chat is reassigned if the teammate hasn't acted on it, from 1 to 30.
    #[serde(rename = "back_after_min")]
    pub reassign_after_min: u8,
}

impl Default for AutoAssignment {
    fn default() -> Self {
        Self { on: false, max_chats: 4, reassign_after_min: 2 }
    }
}

/// What happens when a customer calls the business's Twilio number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum CallHandling {
    /// Ring one phone: the first group's business-hours member or person on call, or else an owner. Take a message
    /// if no one answers.
    #[default]
    RingFirst,
    /// Take a message without ringing anyone.
    TakeMessage,
}

impl Routing {
    pub fn is_default(&self) -> bool {
        *self == Self::default()
    }

    /// Falls back to the first group if the chat has none or its group was deleted.
    pub fn group(&self, id: Option<GroupId>) -> Option<&Group> {
        self.groups.iter().find(|group| Some(group.id) == id).or(self.groups.first())
    }

    /// Whether `person` is in some group, but not this one.
    pub fn is_only_in_other_groups(&self, person: RecipientId, group: Option<GroupId>) -> bool {
        let is_member = |group: &Group| group.includes(person);
        self.groups.iter().any(is_member) && !self.group(group).is_some_and(is_member)
    }

    /// Picks a new chat's group by page, then by keyword.
    pub fn group_for(&self, page_url: Option<&str>, message: &str) -> Option<&Group> {
        let page = page_url.filter(|_| self.groups.len() > 1).and_then(|url| url.parse().ok());
        let by_page = self.groups.iter().find(|group| page.as_ref().is_some_and(|page| group.has_page(page)));
        by_page
            .or_else(|| self.groups.iter().find(|group| group.words.matches(message)))
            .or(self.groups.first())
    }

    /// Keeps the same people on call when only a group's members changed. `before`, `zone`, and
    /// `recipients` are the old state.
    pub fn keep_current_shifts(
        &mut self,
        before: &Self,
        zone: &TimeZone,
        recipients: &[Recipient],
        now: Timestamp,
    ) {
        for group in &mut self.groups {
            let same = before.groups.iter().find(|old| old.id == group.id && old.turns == group.turns);
            let members: Vec<_> =
                same.iter().flat_map(|old| old.members_among(recipients)).map(|person| person.id).collect();
            group.keep_current_shift(&members, zone, now);
        }
    }

    /// Takes a recipient out of every rotation, without changing who else is on call. `recipients` still includes them.
    pub fn remove_from_rotations(
        &mut self,
        id: RecipientId,
        zone: &TimeZone,
        recipients: &[Recipient],
        now: Timestamp,
    ) {
        let before = self.clone();
        for group in self.groups.iter_mut().filter(|group| group.turns.is_some()) {
            group
                .members
                .retain(|member| *member != id && recipients.iter().any(|person| person.id == *member));
        }
        self.keep_current_shifts(&before, zone, recipients, now);
    }

    /// Gives each group that omits its office the one that it has in `stored`.
    pub fn keep_omitted_offices(&mut self, stored: &Self, recipients: &[Recipient]) {
        for group in self.groups.iter_mut().filter(|group| group.office.is_none()) {
            let same = stored.groups.iter().find(|old| old.id == group.id);
            group.office =
                same.map(|old| old.office_among(recipients).iter().map(|person| person.id).collect());
        }
    }

    /// Validates and normalizes admin input.
    pub fn validated(mut self, recipients: &[Recipient]) -> Result<Self, InvalidRouting> {
        require(self.groups.len() <= GROUPS_MAX, "/groups", "have 10 groups or fewer")?;

        let mut ids = HashSet::new();
        let mut names = HashSet::new();
        for (index, group) in self.groups.iter_mut().enumerate() {
            let path = format!("/groups/{index}");
            group.validate(&path, recipients)?;
            require(ids.insert(group.id), format!("{path}/id"), "be unique")?;
            require(names.insert(group.name.to_lowercase()), format!("{path}/name"), "be unique")?;
        }

        let EscalationSettings { owner_after_min, everybody_after_min, call_after_min } = self.urgent;
        for (name, minutes) in
            [("owner", owner_after_min), ("everybody", everybody_after_min), ("call", call_after_min)]
        {
            let is_allowed_delay = minutes.is_none_or(|minutes| STEP_MINUTES.contains(&minutes));
            require(is_allowed_delay, format!("/urgent/{name}_after_min"), "be 0, 3, 10, 30 or null")?;
        }

        require((1..=20).contains(&self.auto_assignment.max_chats), "/share/most", "be between 1 and 20")?;
        require(
            (1..=30).contains(&self.auto_assignment.reassign_after_min),
            "/share/back_after_min",
            "be between 1 and 30",
        )?;
        Ok(self)
    }
}

#[cfg(test)]
mod tests;
