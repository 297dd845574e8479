//! What a text tells its reader to do. It names only commands that work for that reader.

use crate::conversations::wait_check::Occasion;
use crate::ids::ConversationId;
use crate::notice_facts::{ClaimStatus, NoticeFacts, TextLength};
use crate::phone::Country;
use crate::staff_texts::{Command, notification_label};

/// Which commands a text may suggest.
#[derive(Clone, Copy, Debug)]
pub enum CommandHints {
    /// Its reader can't reply, or it's a sample of an ordinary text.
    None,
    Ordinary(ConversationId),
    /// The text is from the office, so a reply needs the customer's name.
    Job(ConversationId),
    /// A sample has no chat.
    Urgent(Option<ConversationId>),
}

impl CommandHints {
    pub const fn for_sample(is_urgent: bool) -> Self {
        if is_urgent { Self::Urgent(None) } else { Self::None }
    }
}

impl NoticeFacts {
    /// The link, after anything that the recipient should do.
    pub fn text_ending(&self, link: &str, hints: CommandHints, country: Country) -> String {
        // A blocked chat is closed, so no command applies to it.
        if self.is_about_blocked_chat() {
            return format!("- No reminders will follow. Unblock: {link}");
        }

        // A short text leaves out the number, unless calling is the only way to reach the customer.
        let is_short = matches!(self.length, TextLength::Repeat | TextLength::OverLimit);
        let callback = self.callback().filter(|callback| !is_short || !callback.can_text);
        let call = callback.and_then(|callback| callback.instructions(country));

        let is_reminder =
            self.occasion().is_some_and(|occasion| occasion.is_reminder() || occasion == Occasion::Digest);
        let instructions = match hints {
            CommandHints::Urgent(chat) if self.length != TextLength::OverLimit => {
                [self.emergency_commands(chat), call]
            }
            CommandHints::Ordinary(chat) if is_reminder && self.must_be_called() => {
                [call.map(|call| call + "."), Some(format!("Called them? Text {}", self.done(chat)))]
            }
            CommandHints::Job(chat) => {
                let label = notification_label(self.customer_name(), chat);
                [Some(format!("Text \"{label}: ...\" to write to the customer.")), None]
            }
            _ => [call, None],
        };

        let parts: Vec<_> = instructions.into_iter().flatten().collect();
        if parts.is_empty() { link.to_owned() } else { format!("- {} {link}", parts.join(" ")) }
    }

    fn emergency_commands(&self, chat: Option<ConversationId>) -> Option<String> {
        let is_repeat = self.length == TextLength::Repeat;
        let knows_what_to_do = self.is_talking_to_customer() || (is_repeat && !self.repeats_instructions());
        if knows_what_to_do && !self.asks_to_confirm() {
            return None;
        }

        let emergency = &self.chat()?.emergency;
        let pass = if emergency.can_pass { ", PASS to hand off" } else { "" };
        Some(match emergency.claim {
            ClaimStatus::Unclaimed | ClaimStatus::Passed(_) if is_repeat => "Text 1 to claim.".to_owned(),
            ClaimStatus::Unclaimed => format!("Text 1 to claim{pass}, 0 if not urgent."),
            ClaimStatus::Passed(_) => "Text 1 to claim, 0 if not urgent.".to_owned(),
            ClaimStatus::Teammate(_) if is_repeat => "Text 1 to take over.".to_owned(),
            ClaimStatus::Teammate(_) => "Text 1 to take over, 0 if not urgent.".to_owned(),
            ClaimStatus::Theirs => format!("Text {} once it's handled.", self.done(chat?)),
            ClaimStatus::NeedsConfirmation => {
                format!("Text 1 if you're on it{pass}, {} if it's handled.", self.done(chat?))
            }
        })
    }

    fn done(&self, chat: ConversationId) -> String {
        Command::Done.example(Some(&notification_label(self.customer_name(), chat)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::notice_facts::Callback;

    const CHAT: ConversationId = ConversationId::from_uuid(uuid::Uuid::nil());
    const URGENT: CommandHints = CommandHints::Urgent(Some(CHAT));

    /// A repeat about a customer who can't be texted.
    fn ending(claim: ClaimStatus, length: TextLength, hints: CommandHints) -> String {
        let mut facts = NoticeFacts { length, ..NoticeFacts::first_message(Some("Hank Boyd"), "Leak") };
        let chat = facts.chat_mut().unwrap();
        chat.occasion = Some(Occasion::TeamReminder);
        chat.callback = Some(Callback { phone: "+14155550142".to_owned(), can_text: false });
        chat.emergency.claim = claim;

        facts.text_ending("LINK", hints, "US".parse().unwrap())
    }

    #[test]
    fn repeat_names_a_command_that_works_for_its_reader() {
        for (claim, hints, expected) in [
            (
                ClaimStatus::Unclaimed,
                CommandHints::Ordinary(CHAT),
                "0142. Called them? Text \"Hank done\" LINK",
            ),
            (ClaimStatus::Unclaimed, CommandHints::None, "0142 LINK"),
            (ClaimStatus::Unclaimed, URGENT, "- Text 1 to claim. Can't text them."),
            (ClaimStatus::Teammate("Mia".to_owned()), URGENT, "- Text 1 to take over. Can't text them."),
            (ClaimStatus::Theirs, URGENT, "- Text \"Hank done\" once it's handled."),
        ] {
            let ending = ending(claim, TextLength::Repeat, hints);
            assert!(ending.contains(expected), "{ending}");
        }
    }

    #[test]
    fn text_over_the_limit_keeps_only_the_number_to_call() {
        let ending = ending(ClaimStatus::Unclaimed, TextLength::OverLimit, URGENT);
        assert_eq!(ending, "- Can't text them. Call (415) 555-0142 LINK");
    }
}
