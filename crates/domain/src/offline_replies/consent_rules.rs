//! Decides how a chat's consent record changes. Opt-outs and blocks are stored by number, and apply regardless.

use super::TextConsent;
use crate::time::Timestamp;

#[derive(Clone, Copy, Debug, Default)]
pub struct ConsentRecord<'a> {
    pub choice: Option<TextConsent>,
    /// The number that the choice was made for.
    pub phone: Option<&'a str>,
    /// Whether the chat's number has texted, or opened a link that was sent to it.
    pub is_confirmed: bool,
    /// The chat's number, if staff saved it and nobody has asked its owner. The choice is then about an earlier one.
    pub unasked_phone: Option<&'a str>,
}

#[derive(Clone, Copy, Debug)]
pub enum ConsentEvent {
    /// The choice that came with the chat's first message.
    ChatStarted(TextConsent),
    /// The visitor saved a number in the widget.
    NumberEntered {
        choice: TextConsent,
        has_texted: bool,
    },
    Texted,
    Called {
        agreed_at: Option<Timestamp>,
        is_first_message: bool,
    },
    /// A teammate says that the customer agreed.
    ToldStaff,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConsentChange {
    Keep,
    Record {
        choice: TextConsent,
        at: Timestamp,
    },
    /// Removes the choice, unless it was made after this time.
    ClearUpTo(Timestamp),
    /// Allows texts to the number that staff saved, and leaves the choice as it is.
    AllowSavedNumber,
}

impl ConsentRecord<'_> {
    pub fn apply(self, event: ConsentEvent, phone: &str, at: Timestamp) -> ConsentChange {
        use ConsentChange::{AllowSavedNumber, ClearUpTo, Keep, Record};
        use ConsentEvent::{Called, ChatStarted, NumberEntered, Texted, ToldStaff};

        match event {
            // A retried first message mustn't undo a later choice.
            ChatStarted(_) if self.choice.is_some() || self.is_confirmed || self.forbids_texts() => Keep,
            // A visitor who only typed the number can't stop the replies to whoever texts from it.
            NumberEntered { choice, has_texted: true } if choice.is_declined() => Keep,
            ChatStarted(choice) | NumberEntered { choice, .. } => Record { choice, at },
            // Someone who texts the business expects a reply by text.
            Texted if self.is_declined() => ClearUpTo(at),
            Texted if self.unasked_phone == Some(phone) => AllowSavedNumber,
            // The earlier consent names the teammate who recorded it.
            Called { .. } | ToldStaff if self.is_by_staff(phone) => Keep,
            ToldStaff => Record { choice: TextConsent::Staff, at },
            Called { agreed_at: Some(at), .. } => Record { choice: TextConsent::CallKey, at },
            Called { .. } if self.choice == Some(TextConsent::CallAfterText) => Keep,
            Called { is_first_message: true, .. } => Record { choice: TextConsent::CallDeclined, at },
            Called { .. } | Texted => Keep,
        }
    }

    /// A customer's refusal covers the whole chat, but their consent covers only one number.
    fn forbids_texts(self) -> bool {
        self.is_declined() || self.unasked_phone.is_some()
    }

    pub fn is_declined(self) -> bool {
        self.choice.is_some_and(TextConsent::is_declined)
    }

    /// Whether staff recorded consent for this E.164 number.
    pub fn is_by_staff(self, phone: &str) -> bool {
        self.choice == Some(TextConsent::Staff) && self.phone == Some(phone)
    }
}

/// Whether a caller who didn't agree to texts may join a chat with this `choice`, given those of all their chats.
///
/// If they also declined on the website, joining that chat would hide its replies from the widget, and joining an
/// earlier one would text them.
pub fn may_declining_caller_join(choice: Option<TextConsent>, all: &[TextConsent]) -> bool {
    let has_declined_twice =
        all.contains(&TextConsent::CheckboxDeclined) && !all.contains(&TextConsent::Staff);
    !has_declined_twice || choice == Some(TextConsent::CallDeclined)
}

#[cfg(test)]
mod tests {
    use super::ConsentChange::{ClearUpTo, Keep, Record};
    use super::ConsentEvent::{Called, ChatStarted, NumberEntered, Texted, ToldStaff};
    use super::TextConsent::{Checkbox, CheckboxDeclined, Staff};
    use super::*;

    const PHONE: &str = "+14155550101";
    const NOW: Timestamp = Timestamp::from_micros(1);

    fn recorded(choice: TextConsent) -> ConsentRecord<'static> {
        ConsentRecord { choice: Some(choice), phone: Some(PHONE), ..ConsentRecord::default() }
    }

    #[test]
    fn refusal_survives_a_retry_and_a_call_but_not_a_text() {
        let after = |event| recorded(CheckboxDeclined).apply(event, PHONE, NOW);
        assert_eq!(after(ChatStarted(Checkbox)), Keep);
        assert_eq!(after(Called { agreed_at: None, is_first_message: false }), Keep);
        assert_eq!(after(Texted), ClearUpTo(NOW));
    }

    #[test]
    fn visitor_cannot_decline_for_a_number_that_has_texted() {
        let decline = |has_texted| NumberEntered { choice: CheckboxDeclined, has_texted };
        assert_eq!(recorded(Checkbox).apply(decline(true), PHONE, NOW), Keep);
        assert_eq!(
            recorded(Checkbox).apply(decline(false), PHONE, NOW),
            Record { choice: CheckboxDeclined, at: NOW }
        );
    }

    #[test]
    fn number_that_staff_saved_is_allowed_only_by_its_own_text() {
        let saved = "+14155550102";
        let record = ConsentRecord { unasked_phone: Some(saved), ..recorded(Checkbox) };

        assert!(record.forbids_texts());
        assert_eq!(record.apply(Texted, PHONE, NOW), Keep);
        assert_eq!(record.apply(Texted, saved, NOW), ConsentChange::AllowSavedNumber);
    }

    #[test]
    fn staff_consent_covers_one_number() {
        assert_eq!(recorded(Staff).apply(ToldStaff, PHONE, NOW), Keep);
        assert_eq!(recorded(Staff).apply(ToldStaff, "+14155550102", NOW), Record { choice: Staff, at: NOW });
    }
}
