use deskbell_domain::UserId;
use deskbell_domain::conversations::rating::Rating;
use deskbell_domain::reports::{ChatSource, FunnelStep, ReportChat};
use diesel::QueryableByName;
use uuid::Uuid;

use crate::sql::{Bool, Id, Integer, Nullable, Text};

/// Texts that the provider accepted or may have accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextUsage {
    pub messages: u64,
    pub segments: u64,
}

/// Chats that differ only in their times. A row per chat would take several times the memory.
#[derive(Default, QueryableByName)]
pub(crate) struct ChatGroup {
    #[diesel(sql_type = Nullable<Text>)]
    pub(crate) rating: Option<Rating>,
    /// An index into [`FunnelStep::ALL`].
    #[diesel(sql_type = Integer)]
    pub(crate) step: i32,
    /// An index into [`ChatSource::ALL`].
    #[diesel(sql_type = Integer)]
    pub(crate) source: i32,
    #[diesel(sql_type = Bool)]
    pub(crate) was_urgent: bool,
    #[diesel(sql_type = Bool)]
    pub(crate) is_waiting: bool,
    #[diesel(sql_type = Nullable<Id>)]
    pub(crate) responder: Option<UserId>,
    /// Each chat's start and wait in seconds, as in `1700000000 45,1700000900 -1`. A wait of -1 means no response.
    #[diesel(sql_type = Nullable<Text>)]
    pub(crate) times: Option<String>,
}

impl ChatGroup {
    /// Decodes one item of `times`.
    pub(crate) fn chat(&self, times: &str) -> Option<ReportChat> {
        let (started_s, wait_s) = times.split_once(' ')?;
        Some(ReportChat {
            started_s: started_s.parse().ok()?,
            wait_s: wait_s.parse().ok(),
            responder: self.responder.map_or(Uuid::nil(), UserId::as_uuid),
            rating: self.rating,
            step: *FunnelStep::ALL.get(usize::try_from(self.step).ok()?)?,
            source: *ChatSource::ALL.get(usize::try_from(self.source).ok()?)?,
            was_urgent: self.was_urgent,
            is_waiting: self.is_waiting,
        })
    }
}
