use std::collections::HashSet;

use serde::{Deserialize, Serialize};

use super::duty::Turns;
use super::{InvalidRouting, require};
use crate::company::page_pattern::PagePattern;
use crate::conversations::urgency::UrgentWords;
use crate::ids::{GroupId, RecipientId};
use crate::people::recipient::Recipient;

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
    pub turns: Option<Turns>,
    /// Page path prefixes. Chats started on a matching page go to this group.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, example = json!(["/electric"])))]
    pub pages: Vec<PagePattern>,
    /// Keywords to match in the first message of chats that aren't routed by page.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(value_type = Vec<String>, example = json!(["outlet", "fuse"])))]
    pub words: GroupWords,
}

impl Group {
    /// The members who are still recipients, in group order.
    pub fn members_among<'a>(&self, recipients: &'a [Recipient]) -> Vec<&'a Recipient> {
        self.members.iter().filter_map(|id| recipients.iter().find(|person| person.id == *id)).collect()
    }

    pub(super) fn has_page(&self, page: &PagePattern) -> bool {
        self.pages.iter().any(|own| own.begins(page))
    }

    pub(super) fn check(&mut self, path: &str, recipients: &[Recipient]) -> Result<(), InvalidRouting> {
        self.name = self.name.trim().to_owned();
        let is_name =
            (1..=NAME_MAX).contains(&self.name.chars().count()) && !self.name.contains(char::is_control);
        require(is_name, format!("{path}/name"), "be 1 to 40 characters on one line")?;
        let known: HashSet<_> = self.members_among(recipients).iter().map(|person| person.id).collect();
        let are_people = known.len() == self.members.len() && (1..=LIST_MAX).contains(&known.len());
        require(
            are_people,
            format!("{path}/members"),
            "include 1 to 50 existing recipients, with no duplicates",
        )?;
        require(
            self.turns.is_none_or(Turns::is_sensible),
            format!("{path}/turns/since"),
            "be in this century",
        )?;
        require(self.pages.len() <= LIST_MAX, format!("{path}/pages"), "have 50 pages or fewer")?;
        for (place, page) in self.pages.iter_mut().enumerate() {
            let field = format!("{path}/pages/{place}");
            let parsed = String::from(page.clone()).parse();
            *page = parsed.map_err(|error| InvalidRouting { field, must: format!("must be {error}") })?;
        }
        Ok(())
    }
}

/// Matched like custom English urgent keywords: whole words, in any inflection or case.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "Vec<String>", into = "Vec<String>")]
pub struct GroupWords(Option<UrgentWords>);

impl GroupWords {
    pub(super) fn are_in(&self, message: &str) -> bool {
        self.0.as_ref().is_some_and(|words| words.matches(message).is_some())
    }
}

impl TryFrom<Vec<String>> for GroupWords {
    type Error = &'static str;

    fn try_from(words: Vec<String>) -> Result<Self, Self::Error> {
        if words.is_empty() {
            return Ok(Self(None));
        }
        let is_short = words.len() <= LIST_MAX;
        let list = UrgentWords::new([("en".to_owned(), words)].into()).ok().filter(|_| is_short);
        list.map(|list| Self(Some(list))).ok_or("expected up to 50 keywords of 1 to 60 characters each")
    }
}

impl From<GroupWords> for Vec<String> {
    fn from(words: GroupWords) -> Self {
        words.0.iter().flat_map(|words| words.by_language().values().flatten().cloned()).collect()
    }
}
