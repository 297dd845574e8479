//! Push notification templates.

use std::fmt;

use super::ComposeInput;
use crate::notice_kinds::NoticeKind;
use crate::notice_kinds::NoticeType::{CustomerReply, NewChat, OfflineHours, UnassignedChat, UrgentChat};
use crate::sms::disable_links::unlink;
use crate::text::line::preview;

/// In characters. At four bytes each, the payload stays within the 2,048 bytes it's padded to.
const NAME_MAX: usize = 60;
const BODY_MAX: usize = 200;

/// `Display` produces the form stored in the log: title, body, and link on separate lines.
#[derive(Debug, Default)]
pub struct PushText {
    pub title: String,
    pub body: String,
    pub link: String,
}

impl PushText {
    /// URLs from the customer are made unclickable, since phones offer to open links in notifications.
    pub fn notice(input: &ComposeInput<'_>) -> Self {
        let name = input.customer_name.map(|name| unlink(&preview(name, NAME_MAX)));
        let names_teammate = input.claimed_by.or(input.passed_by).is_some();
        let is_new_message = input.bundle.is_none() && input.waiting_s == 0 && !names_teammate;
        let title = match (input.kind, name) {
            (NoticeKind::Test, _) => "Test notification".to_owned(),
            (_, None) => input.format_headline(),
            (NoticeKind::Chat(NewChat | OfflineHours | CustomerReply), Some(name)) if is_new_message => name,
            (NoticeKind::Chat(UrgentChat), Some(name)) if is_new_message => format!("URGENT: {name}"),
            (_, Some(name)) => format!("{}{}{name}", input.format_headline(), input.headline().before_name),
        };

        let mut body = input.unlink_preview(&preview(&input.preview, BODY_MAX));
        // System messages start in lowercase because they follow a colon in texts.
        let is_system_message = !matches!(input.kind, NoticeKind::Chat(_));
        if is_system_message && let Some(first) = body.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        // Replaces the link that ends the SMS version.
        if input.kind.rules().admin_page.is_some() {
            body.push_str(if body.ends_with(':') { " tap here." } else { " Tap for details." });
        }

        Self { title, body, link: input.link.to_owned() }
    }

    /// A title and body that name and quote no one.
    pub const fn without_preview(kind: NoticeKind) -> (&'static str, &'static str) {
        let title = match kind {
            NoticeKind::Chat(UnassignedChat) => "A customer is still waiting",
            NoticeKind::ChatClaimed => "Urgent chat claimed",
            NoticeKind::RecipientUnreachable => "Can't text a teammate",
            NoticeKind::ReplyUndelivered => "Reply not delivered",
            NoticeKind::Assigned => "A chat was assigned to you",
            NoticeKind::FollowUp => "Follow-up reminder",
            NoticeKind::OnCall => return ("On-call update", "See your text or the admin panel for details."),
            _ => kind.rules().headline.text,
        };
        (title, "Tap for details.")
    }

    /// Reads the `Display` form.
    pub fn parse(displayed: &str) -> Self {
        let mut lines = displayed.split('\n').map(str::to_owned);
        let mut next = || lines.next().unwrap_or_default();
        Self { title: next(), body: next(), link: next() }
    }
}

impl fmt::Display for PushText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}\n{}\n{}", self.title, self.body, self.link)
    }
}

#[cfg(test)]
mod tests {
    use super::super::MaxLength;
    use super::*;
    use crate::settings::OtherScripts;

    #[test]
    fn customer_newlines_cannot_replace_link() {
        let link = "https://panel.example/inbox";
        let push = PushText::notice(&ComposeInput {
            claimed_by: None,
            passed_by: None,
            business_name: "Acme",
            kind: NoticeKind::Chat(UrgentChat),
            waiting_s: 0,
            bundle: None,
            customer_name: Some("Ada\nX"),
            preview: "Help\r\nevil.example\n".repeat(50).into(),
            link,
            max_length: MaxLength::ONE_SEGMENT,
            other_scripts: OtherScripts::Named,
        });
        let parsed = PushText::parse(&push.to_string());
        assert_eq!((&*parsed.title, &*parsed.link), ("URGENT: Ada X", link));
        assert!(
            parsed.body.starts_with("Help evil. example Help") && parsed.body.len() < 250,
            "{}",
            parsed.body
        );
    }
}
