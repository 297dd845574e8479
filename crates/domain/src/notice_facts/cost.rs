//! How important a notice is, and how much of the daily limit it may spend.

use super::{NoticeFacts, TextLength};
use crate::conversations::wait_check::Occasion;
use crate::notice_kinds::{FULL_TEXT_SEGMENTS, NoticeKind, Reserve};
use crate::priority::Priority;

impl NoticeKind {
    pub fn priority(self, facts: &NoticeFacts) -> Priority {
        if self.is_urgent() { Priority::urgent(facts.is_hazard()) } else { Priority::Normal }
    }

    /// How much of the emergency reserve the notice may use.
    pub fn reserve(self, facts: &NoticeFacts) -> Reserve {
        if !self.is_urgent() {
            return self.rules().reserve;
        }
        // An emergency that was ignored for an hour mustn't use up what's kept for the next one.
        if facts.occasion() == Some(Occasion::HourlyRepeat) {
            return Reserve::None;
        }

        if facts.is_hazard() { Reserve::ThreeQuarters } else { Reserve::Half }
    }

    /// The segment limit.
    pub fn segments(self, facts: &NoticeFacts) -> u32 {
        if matches!(self, Self::Chat(_)) && facts.length == TextLength::Full {
            return FULL_TEXT_SEGMENTS;
        }
        if facts.length == TextLength::OverLimit {
            return 1;
        }
        if facts.has_job_details() {
            return FULL_TEXT_SEGMENTS;
        }

        // Even a repeat needs room to say who the customer is, and how to reach one who can't be texted.
        if facts.must_be_called() || facts.needs_label() {
            return 2;
        }
        if facts.length == TextLength::Repeat && !facts.repeats_instructions() {
            return 1;
        }

        if facts.callback().is_some() { 2 } else { self.rules().segments }
    }
}
