//! Notifies staff that a reply didn't reach the customer.

use std::time::Duration;

use super::OfflineReplyPolicy;
use crate::conversations::opening::{OPENING_CHARS, nameless_label};
use crate::delivery::DeliveryReason;
use crate::ids::RecipientId;
use crate::notice_facts::{Content, Customer, NoticeFacts, UndeliveredFacts};
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::recipients::{ChatChanges, recheck};
use crate::phone::{Country, PhoneNumber, extract_number, find_numbers};
use crate::team::recipient::Recipient;
use crate::text::labels::quote_excerpt;
use crate::time::Timestamp;

/// Time for a user who replied in the admin panel to handle the failure there; shorter for urgent chats.
pub const ADMIN_GRACE_PERIOD: Duration = Duration::from_secs(15 * 60);
const URGENT_ADMIN_GRACE_PERIOD: Duration = Duration::from_secs(3 * 60);
/// A recipient who replied within this time is assumed to be awake.
const AWAKE_WINDOW: Duration = Duration::from_secs(30 * 60);

#[derive(Clone, Copy, Debug)]
pub struct UndeliveredReply<'a> {
    /// The conversation's marker for this reply. The notice is dropped once the marker changes.
    pub seq: i64,
    pub replied_at: Timestamp,
    pub reason: Option<DeliveryReason>,
    /// The recipient who replied by phone, or else an emergency's claimant.
    pub by_phone: Option<RecipientId>,
    pub is_urgent: bool,
    pub name: &'a str,
    /// Identifies a customer who gave no name.
    pub opening: &'a str,
    /// The message that made the chat urgent. A teammate may not have seen it yet.
    pub urgent_message: Option<&'a str>,
    /// As the customer typed it.
    pub phone: Option<&'a str>,
    pub has_email: bool,
    /// The customer's latest messages, newest first. They may contain a number to call.
    pub messages: &'a [String],
}

impl UndeliveredReply<'_> {
    /// Returns the notice's facts, recipients, and send times. It goes to the recipient who replied by phone,
    /// or else to everyone subscribed to customer replies, provided they can do something about it.
    pub fn notices<'a>(
        &self,
        texting: &OfflineReplyPolicy<'a>,
        now: Timestamp,
    ) -> (NoticeFacts, Vec<(&'a Recipient, Timestamp)>) {
        let OfflineReplyPolicy { settings, recipients, .. } = *texting;
        let author =
            recipients.iter().find(|person| Some(person.id) == self.by_phone && person.is_textable());
        let remedy = self.remedy(texting);
        let notifies_others = remedy.is_some() && settings.types.contains(&NoticeType::CustomerReply);

        let urgent_message = if author.is_none() { self.urgent_message } else { None };
        let cause = urgent_message.map(|message| format!(". Urgent: {}", quote_excerpt(message)));
        let preview = format!(
            "{}. {}{}",
            short_reason(self.reason),
            remedy.as_deref().unwrap_or("They'll see it if they return to the website."),
            cause.unwrap_or_default()
        );

        let name = nameless_label(Some(self.name), self.opening, OPENING_CHARS)
            .unwrap_or_else(|| self.name.to_owned());
        let is_author_awake = author.is_some() && now.since(self.replied_at) < AWAKE_WINDOW;
        let content = Content::UndeliveredReply(UndeliveredFacts {
            customer: Customer::named(Some(name)),
            seq: self.seq,
            ignores_quiet_hours: self.is_urgent || is_author_awake,
            withholds_link: false,
        });
        let facts = NoticeFacts {
            business_name: settings.business_name.clone(),
            ..NoticeFacts::new(content, preview)
        };

        let (people, at) = match author {
            Some(author) => (vec![author], now),
            None => {
                let subscribed = recipients
                    .iter()
                    .filter(|person| notifies_others && person.wants(NoticeType::CustomerReply));
                let grace_period =
                    if self.is_urgent { URGENT_ADMIN_GRACE_PERIOD } else { ADMIN_GRACE_PERIOD };
                (subscribed.collect(), now.plus(grace_period))
            }
        };

        let notified = people
            .into_iter()
            .flat_map(|person| {
                recheck(
                    NoticeKind::ReplyUndelivered,
                    &facts,
                    settings,
                    Some(person),
                    &[],
                    ChatChanges::default(),
                    at,
                )
            })
            .collect();
        (facts, notified)
    }

    fn remedy(&self, texting: &OfflineReplyPolicy<'_>) -> Option<String> {
        let country = texting.country();
        if let Some(number) = self.phone.and_then(|typed| format_number(typed, country)) {
            return Some(format!("Call {number}"));
        }

        // After a wrong-number report, the number in their messages is probably the wrong one.
        let is_wrong_number = self.reason == Some(DeliveryReason::WrongNumber);
        if !is_wrong_number && let Some(number) = self.number_in_messages(country) {
            return Some(format!("Call {number}, from their message."));
        }

        if self.has_email {
            return Some("Email them.".to_owned());
        }
        is_wrong_number.then(|| "Add the right one and reply again.".to_owned())
    }

    /// It's never texted: it may be a landlord's, and no one agreed to texts.
    fn number_in_messages(&self, country: Country) -> Option<String> {
        let found =
            self.messages.iter().find_map(|message| find_numbers(message, country).first().copied())?;
        format_number(found.as_written, country)
    }
}

fn format_number(typed: &str, country: Country) -> Option<String> {
    let number = extract_number(typed, country)?;
    Some(PhoneNumber::from_e164_stored(&number).map_or(number, |number| number.format_for(country)))
}

/// The reason in a few words, for a text.
const fn short_reason(reason: Option<DeliveryReason>) -> &'static str {
    use DeliveryReason as Reason;
    match reason {
        Some(Reason::NoNumber | Reason::MailOff) => "no number on file",
        Some(Reason::Silenced | Reason::OptedOut) => "they opted out, and can text START to get texts again",
        Some(Reason::NoConsent) => "they haven't agreed to texts",
        Some(Reason::TermsMissing) => {
            "they weren't asked to agree to texts. Add your terms and privacy URLs in Settings > Replies"
        }
        Some(Reason::Unsubscribed) => "they opted out of emails",
        Some(Reason::NotTextable) => "not a mobile number",
        Some(Reason::BadNumber) => "landline or disconnected number",
        Some(Reason::Country) => "texts to that country are off",
        Some(Reason::CustomerTextsOff) => "texts to customers are off",
        Some(Reason::OwnNumber) => "that's a teammate's number",
        Some(Reason::Blocked) => "the number is blocked",
        Some(Reason::WrongNumber) => "the number was missing or wrong",
        Some(Reason::WrongAddress | Reason::BadAddress) => "the email address was missing or wrong",
        Some(Reason::NumberLimit) => "text limit for this number reached",
        Some(Reason::CustomerCap | Reason::KeptForAnswers | Reason::NewNumbersLimit | Reason::MailLimit) => {
            "daily limit reached"
        }
        Some(Reason::NeverFound | Reason::ProviderSilent) => "no confirmation that it was sent",
        _ => "sending failed",
    }
}

/// Explains to the reply's author why the customer didn't get it.
pub const fn explain_undelivered(reason: DeliveryReason) -> &'static str {
    match reason {
        DeliveryReason::OptedOut | DeliveryReason::Silenced => {
            "The customer opted out of texts. They can text START to opt back in."
        }
        DeliveryReason::WrongNumber => {
            "The phone number was missing or wrong. Reply again once it's correct."
        }
        DeliveryReason::WrongAddress => {
            "The email address was missing or wrong. Reply again once it's correct."
        }
        DeliveryReason::TooOld => "The reply expired before it could be sent.",
        DeliveryReason::CarrierRefused => "The text wasn't delivered.",
        DeliveryReason::NeverFound | DeliveryReason::ProviderSilent => {
            "The reply may not have been delivered."
        }
        other => other.title(),
    }
}
