use deskbell_domain::UserId;
use deskbell_domain::conversations::channel::ChatSource;
use deskbell_domain::conversations::job::Outcome;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::reports::{FunnelStep, ReportChat};
use diesel::QueryableByName;
use uuid::Uuid;

use crate::sql::{Id, Integer, Nullable, Text};

pub(crate) const NO_RESPONSE: &str = "-1";
pub(crate) const NO_REPLY_NEEDED: &str = "-2";

/// Texts that the provider accepted or may have accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextUsage {
    pub messages: u64,
    pub segments: u64,
}

/// A decimal place in the integer that a report groups chats by. PostgreSQL sorts that much faster than six columns.
#[derive(Clone, Copy)]
pub(crate) enum ChatTrait {
    /// A position in [`Rating::ALL`] counting from 1, or 0 if unrated.
    Rating = 1,
    /// An index into [`FunnelStep::ALL`].
    Step = 10,
    /// An index into [`ChatSource::ALL`].
    Source = 100,
    WasUrgent = 1_000,
    IsWaiting = 10_000,
    /// A position in [`Outcome::ALL`] counting from 1, or 0 if there's none.
    Outcome = 100_000,
}

impl ChatTrait {
    /// Moves a digit or a boolean to this place.
    pub(crate) fn sql(self, value: &str) -> String {
        format!("{} * CAST({value} AS integer)", self as i32)
    }
}

/// Chats that differ only in their times. A row per chat would take several times the memory.
#[derive(Default, QueryableByName)]
pub(crate) struct ChatGroup {
    /// See [`ChatTrait`].
    #[diesel(sql_type = Integer)]
    pub(crate) traits: i32,
    #[diesel(sql_type = Nullable<Id>)]
    pub(crate) responder: Option<UserId>,
    /// Each chat's start and wait in seconds, as in `1700000000 45,1700000900 -1`. Without a
    /// response, the wait is [`NO_RESPONSE`] or [`NO_REPLY_NEEDED`].
    #[diesel(sql_type = Nullable<Text>)]
    pub(crate) times: Option<String>,
}

impl ChatGroup {
    /// Decodes one item of `times`.
    pub(crate) fn chat(&self, times: &str) -> Option<ReportChat> {
        let digit = |name: ChatTrait| self.traits.unsigned_abs() as usize / name as usize % 10;
        let (started_s, wait_s) = times.split_once(' ')?;
        Some(ReportChat {
            started_s: started_s.parse().ok()?,
            wait_s: wait_s.parse().ok(),
            needed_no_reply: wait_s == NO_REPLY_NEEDED,
            responder: self.responder.map_or(Uuid::nil(), UserId::as_uuid),
            rating: digit(ChatTrait::Rating).checked_sub(1).and_then(|index| Rating::ALL.get(index).copied()),
            outcome: digit(ChatTrait::Outcome)
                .checked_sub(1)
                .and_then(|index| Outcome::ALL.get(index).copied()),
            step: *FunnelStep::ALL.get(digit(ChatTrait::Step))?,
            source: *ChatSource::ALL.get(digit(ChatTrait::Source))?,
            was_urgent: digit(ChatTrait::WasUrgent) == 1,
            is_waiting: digit(ChatTrait::IsWaiting) == 1,
        })
    }
}
