use std::collections::HashSet;

use serde::{Deserialize, Serialize};

use super::on_call::RotationSettings;
use super::{InvalidRouting, require};
use crate::business::hidden_pages::PagePattern;
use crate::conversations::urgency::UrgentKeywords;
use crate::ids::{GroupId, RecipientId};
use crate::team::recipient::Recipient;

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
        self.members.iter().filter_map(|id| recipients.iter().find(|person| person.id == *id)).collect()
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
        let has_valid_members = known.len() == self.members.len() && (1..=LIST_MAX).contains(&known.len());
        require(
            has_valid_members,
            format!("{path}/members"),
            "include 1 to 50 existing recipients, with no duplicates",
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
        let is_short = words.len() <= LIST_MAX;
        let list = UrgentKeywords::new([("en".to_owned(), words)].into()).ok().filter(|_| is_short);
        list.map(|list| Self(Some(list))).ok_or("expected up to 50 keywords of 1 to 60 characters each")
    }
}

impl From<GroupKeywords> for Vec<String> {
    fn from(words: GroupKeywords) -> Self {
        words.0.iter().flat_map(|words| words.by_language().values().flatten().cloned()).collect()
    }
}
