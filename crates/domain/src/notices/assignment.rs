//! Notifications for assignments, changes to a job, and follow-up reminders.

use std::time::Duration;

use crate::notice_facts::excerpt::word_end;
use crate::notice_facts::{Content, Customer, NoticeFacts};
use crate::notice_kinds::NoticeKind;
use crate::text::line::preview;
use crate::time::Timestamp;

/// Time to open the chat before being texted. An open admin panel doesn't prove that anyone is watching it.
const ONLINE_GRACE_PERIOD: Duration = Duration::from_secs(2 * 60);
/// More than fits in a text.
const MAX_PREVIEW_CHARS: usize = 160;
/// What three segments have room for beside the names, the instructions, and the link.
const DETAILS_IN_TEXT_CHARS: usize = 200;

#[derive(Clone, Copy, Debug)]
pub enum AssignmentNotice<'a> {
    Assigned {
        assigner: &'a str,
        details: Option<&'a str>,
    },
    /// `None` if the details were cleared.
    JobChanged {
        details: Option<&'a str>,
    },
    JobMoved,
    FollowUp,
}

/// The chat that a notice is about.
#[derive(Clone, Copy, Debug)]
pub struct Topic<'a> {
    pub customer: &'a str,
    pub first_message: &'a str,
    pub is_urgent: bool,
}

impl AssignmentNotice<'_> {
    pub const fn kind(self) -> NoticeKind {
        match self {
            Self::Assigned { .. } => NoticeKind::Assigned,
            Self::JobChanged { .. } => NoticeKind::JobChanged,
            Self::JobMoved => NoticeKind::JobMoved,
            Self::FollowUp => NoticeKind::FollowUp,
        }
    }

    const fn has_details(self) -> bool {
        matches!(self, Self::Assigned { details: Some(_), .. } | Self::JobChanged { details: Some(_) })
    }

    /// Job details are needed on the road, so opening the chat is no substitute for their text.
    pub fn not_before(self, is_online: bool, is_urgent: bool, now: Timestamp) -> Timestamp {
        let may_be_needless = is_online && !is_urgent && !self.has_details();
        if may_be_needless { now.plus(ONLINE_GRACE_PERIOD) } else { now }
    }

    pub fn facts(self, topic: Topic<'_>) -> NoticeFacts {
        let content = Content::Assignment {
            customer: Customer::named(Some(topic.customer.to_owned())),
            topic: self
                .quotes_customer(topic.is_urgent)
                .then(|| preview(topic.first_message, MAX_PREVIEW_CHARS)),
            is_urgent: topic.is_urgent,
            has_details: self.has_details(),
        };
        NoticeFacts::new(content, self.sentence(topic.is_urgent))
    }

    /// Job details take the place of the customer's words, except in an emergency.
    const fn quotes_customer(self, is_urgent: bool) -> bool {
        match self {
            Self::Assigned { details, .. } => is_urgent || details.is_none(),
            Self::JobChanged { .. } | Self::JobMoved => false,
            Self::FollowUp => true,
        }
    }

    fn sentence(self, is_urgent: bool) -> String {
        match self {
            Self::Assigned { assigner, details } if is_urgent => {
                let details = details.map_or_default(|details| format!(" {}.", one_line(details)));
                format!("URGENT. {assigner} assigned it to you. Text 1 to claim it.{details}")
            }
            Self::Assigned { assigner, details } => {
                let details = details.map_or_default(|details| format!(" {}", one_line(details)));
                format!("{assigner} assigned it to you.{details}")
            }
            Self::JobChanged { details } => details.map_or("the details were removed".to_owned(), one_line),
            Self::JobMoved => "it's no longer yours.".to_owned(),
            Self::FollowUp => "Reminder to follow up.".to_owned(),
        }
    }
}

/// A text has no line breaks, and a space alone would run an apartment number into the time.
fn one_line(details: &str) -> String {
    let lines = details.lines().map(|line| line.trim().trim_end_matches([',', ';', '.']));
    let joined = lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("; ");

    let Some((limit, _)) = joined.char_indices().nth(DETAILS_IN_TEXT_CHARS) else { return joined };
    format!("{}... (see the link for the rest)", joined[..word_end(&joined, limit)].trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notices::templates::{ComposeInput, SmsText};
    use crate::settings::OtherScripts;

    #[test]
    fn long_details_fit_three_segments_and_say_that_there_is_more() {
        let details = format!("418 Elm St,\n\nApt 4\n{}", "Bring the long ladder. ".repeat(20));
        let notice = AssignmentNotice::Assigned { assigner: "Sofia Reyes", details: Some(&details) };
        let topic = Topic { customer: "Walter Fitzgerald", first_message: "Hello", is_urgent: false };
        let facts = NoticeFacts { business_name: "Bright Homes Plumbing".to_owned(), ..notice.facts(topic) };

        let ending = "- Text \"Walter: ...\" to write to the customer. https://admin.bright.example/r/JybmkBBp_8f3K_z9TEZfzQ";
        let input = ComposeInput::new(notice.kind(), &facts, Duration::ZERO, ending, OtherScripts::AsWritten);
        let text = SmsText::compose(&input);

        assert_eq!(text.segments(), 3);
        assert!(text.body().contains("to you. 418 Elm St; Apt 4; Bring"), "{}", text.body());
        assert!(text.body().contains("(see the link for the rest) - Text"), "{}", text.body());
    }
}
