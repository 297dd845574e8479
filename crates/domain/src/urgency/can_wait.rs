//! A customer may call off an emergency that Deskbell only guessed from their own words, or that they tapped by mistake.

use crate::conversations::MessageUrgency;
use crate::conversations::channel::MessageChannel;
use crate::text::simplify::simplify;
use crate::urgent_keywords::is_hazard;

/// The word that our texts ask for, and the condition that they give for it, in each language.
const CORRECTIONS: [&str; 7] = [
    "later",
    "It can wait",
    "Puede esperar",
    "Ça peut attendre",
    "Es kann warten",
    "Pode esperar",
    "يمكنني الانتظار",
];
const CORRECTION_BYTES_MAX: usize = 48;

/// How a customer is invited to call off a guess.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CorrectionOffer {
    IfItCanWait,
    /// They may have reported a hazard, and no one should be invited to put off a real one.
    IfNoDanger,
}

impl CorrectionOffer {
    /// Takes everything that the customer wrote lately, since "Please hurry" may be about the gas that they
    /// reported an hour ago.
    pub fn after<'a>(mut messages: impl Iterator<Item = &'a str>) -> Self {
        if messages.any(is_hazard) { Self::IfNoDanger } else { Self::IfItCanWait }
    }
}

/// Only the whole text counts, so "Later it got worse" and "Later?" don't.
pub fn says_it_can_wait(text: &str) -> bool {
    text.len() <= CORRECTION_BYTES_MAX
        && !text.contains(['?', '؟', '？'])
        && CORRECTIONS.map(simplify).contains(&simplify(text))
}

/// Whether someone who writes `from` this channel may take back an urgent message. Anyone can type a number into the
/// widget, so the widget and the phone may be different people.
pub fn may_take_back(urgency: MessageUrgency, sent_from: MessageChannel, from: MessageChannel) -> bool {
    let is_same_sender = sent_from == from || (sent_from.is_phone() && from.is_phone());
    let may_be_a_mistake = urgency == MessageUrgency::Guessed || sent_from == MessageChannel::Widget;
    may_be_a_mistake && is_same_sender
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_whole_text_says_it_can_wait() {
        for text in ["LATER", " later. ", "“Later”", "It can wait", "ca peut attendre"] {
            assert!(says_it_can_wait(text), "{text}");
        }
        for text in ["Later?", "Later it got worse", "Not later", "It can't wait", ""] {
            assert!(!says_it_can_wait(text), "{text}");
        }
    }
}
