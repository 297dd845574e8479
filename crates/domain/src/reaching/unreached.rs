//! Who is told that an answer has not reached its customer, when, and in which words.

use std::time::Duration;

use super::Texting;
use crate::delivery::DeliveryReason;
use crate::ids::RecipientId;
use crate::notice::{AnswerFacts, NoticeFacts, NoticeKind, NoticeType};
use crate::phone::{PhoneNumber, dialled};
use crate::planning::{ChatSince, look_again};
use crate::recipient::Recipient;
use crate::sms_answer::quoted;
use crate::time::Timestamp;

/// For so long whoever answered at a desk can see to it there, and in an emergency.
const DESK_GRACE: Duration = Duration::from_secs(15 * 60);
const URGENT_DESK_GRACE: Duration = Duration::from_secs(3 * 60);
/// Whoever answered within this time is awake.
const AWAKE: Duration = Duration::from_secs(30 * 60);

/// An answer that has not reached its customer.
#[derive(Clone, Copy, Debug)]
pub struct Unreached<'a> {
    /// The chat's mark for it. The notice is dropped once the chat has another.
    pub seq: i64,
    /// When it was written.
    pub answered_at: Timestamp,
    /// Who wrote it on their phone; none at a desk.
    pub by_phone: Option<RecipientId>,
    /// Whether the customer has an emergency.
    pub is_urgent: bool,
    /// The customer's name.
    pub name: Option<&'a str>,
    /// With what they began the chat, by which those without a name are told apart.
    pub first_words: &'a str,
    /// Their number, as they typed it.
    pub phone: Option<&'a str>,
    /// Whether they left a mail address.
    pub has_email: bool,
}

impl Unreached<'_> {
    /// The notice, and who gets it when: whoever answered from their phone, or else everybody who is told of replies, if
    /// there is anything that they could do.
    pub fn notices<'a>(
        &self,
        texting: &Texting<'a>,
        now: Timestamp,
    ) -> (NoticeFacts, Vec<(&'a Recipient, Timestamp)>) {
        let Texting { settings, recipients, .. } = *texting;
        let author = recipients.iter().find(|person| Some(person.id) == self.by_phone && person.is_texted());
        let remedy = self.remedy(texting);
        let tells_others = remedy.is_some() && settings.types.contains(&NoticeType::CustomerReply);
        let facts = NoticeFacts {
            business_name: settings.business_name.clone(),
            customer_name: Some(self.name.map_or_else(|| quoted(self.first_words), str::to_owned)),
            preview: remedy.unwrap_or_else(|| "no number to call. It waits on the website.".to_owned()),
            is_in_conversation: self.is_urgent || (author.is_some() && now.since(self.answered_at) < AWAKE),
            answer: Some(AnswerFacts { seq: self.seq, ..AnswerFacts::default() }),
            ..NoticeFacts::default()
        };
        let (people, at) = match author {
            Some(author) => (vec![author], now),
            None => (
                recipients
                    .iter()
                    .filter(|person| tells_others && person.wants(NoticeType::CustomerReply))
                    .collect(),
                now.plus(if self.is_urgent { URGENT_DESK_GRACE } else { DESK_GRACE }),
            ),
        };
        let notice = (NoticeKind::CustomerUnreached, &facts);
        let told = people
            .into_iter()
            .flat_map(|person| look_again(notice, settings, Some(person), ChatSince::default(), at))
            .collect();
        (facts, told)
    }

    fn remedy(&self, texting: &Texting<'_>) -> Option<String> {
        let country = texting.country();
        let Some(number) = self.phone.and_then(|typed| dialled(typed, country)) else {
            return self.has_email.then(|| "write them a mail.".to_owned());
        };
        let written =
            PhoneNumber::from_e164_stored(&number).map_or(number, |number| number.written_in(country));
        Some(format!("call {written}"))
    }
}

/// Why a customer gets no text, in a sentence for whoever answers them.
pub const fn why_not(reason: DeliveryReason) -> &'static str {
    match reason {
        DeliveryReason::OptedOut => DeliveryReason::Silenced.title(),
        DeliveryReason::WrongNumber => "The number was missing or wrong. Answer again once it is right.",

        DeliveryReason::WrongAddress => "The address was missing or wrong. Answer again once it is right.",
        DeliveryReason::TooOld => "The answer could not be sent in time.",
        DeliveryReason::CarrierRefused => "The text did not arrive.",
        DeliveryReason::NeverFound | DeliveryReason::ProviderSilent => "The answer may not have arrived.",
        other => other.title(),
    }
}
