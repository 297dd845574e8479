//! Canned replies that the owner writes and teammates send with one tap.

use std::collections::HashSet;

use serde::{Deserialize, Serialize};

use crate::Clock;
use crate::QuickReplyId;

/// More would be hard to find on a phone.
pub const QUICK_REPLIES_MAX: usize = 50;
pub const TITLE_MAX_CHARS: usize = 40;
pub const BODY_MAX_CHARS: usize = 1_000;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct QuickReply {
    pub id: QuickReplyId,
    /// The button's label.
    pub title: String,
    pub body: String,
}

/// In display order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(transparent)]
pub struct QuickReplies(Vec<QuickReply>);

/// The number is the index of the first invalid entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum QuickReplyError {
    #[error("can't have more than {QUICK_REPLIES_MAX} quick replies")]
    TooMany,
    #[error("must be 1 to {TITLE_MAX_CHARS} characters")]
    Title(usize),
    #[error("must be 1 to {BODY_MAX_CHARS} characters")]
    Body(usize),
    #[error("must be unique")]
    Id(usize),
}

impl QuickReplies {
    /// The quick replies that a new installation starts with.
    pub fn defaults(clock: &dyn Clock) -> Self {
        let replies = [
            ("On my way", "We're on our way."),
            ("Please send a photo", "Could you send us a photo of the problem?"),
            ("What's your address?", "What's your address?"),
            ("We'll call you shortly", "Thanks! We'll call you shortly."),
        ];
        let reply = |(title, body): (&str, &str)| QuickReply {
            id: QuickReplyId::mint(clock),
            title: title.to_owned(),
            body: body.to_owned(),
        };
        Self(replies.map(reply).into())
    }

    /// Trims titles and bodies.
    pub fn parse(mut replies: Vec<QuickReply>) -> Result<Self, QuickReplyError> {
        if replies.len() > QUICK_REPLIES_MAX {
            return Err(QuickReplyError::TooMany);
        }
        let mut ids = HashSet::new();
        for (index, reply) in replies.iter_mut().enumerate() {
            if !ids.insert(reply.id) {
                return Err(QuickReplyError::Id(index));
            }
            reply.title = text(&reply.title, TITLE_MAX_CHARS).ok_or(QuickReplyError::Title(index))?;
            reply.body = text(&reply.body, BODY_MAX_CHARS).ok_or(QuickReplyError::Body(index))?;
        }
        Ok(Self(replies))
    }

    pub fn as_slice(&self) -> &[QuickReply] {
        &self.0
    }

    pub fn into_vec(self) -> Vec<QuickReply> {
        self.0
    }
}

/// Honorifics and other words that can precede a name.
const TITLES: [&str; 14] =
    ["mr", "mrs", "ms", "miss", "dr", "prof", "herr", "frau", "sr", "sra", "m", "mme", "the", "family"];

/// Replaces `{name}` with the customer's first name, or removes it along with its comma. The admin panel has
/// the same logic.
pub fn fill_name(text: &str, name: Option<&str>) -> String {
    match name.and_then(first_name) {
        Some(name) => text.replace("{name}", &capitalize(name)),
        None => {
            let text = text.replace(", {name}", "").replace(" {name}", "");
            let Some(rest) = text.strip_prefix("{name}") else { return text.replace("{name}", "") };
            let mut rest = rest.trim_start_matches([',', ' ']).chars();
            let first = rest.next().into_iter().flat_map(char::to_uppercase);
            first.chain(rest).collect::<String>().replace("{name}", "")
        }
    }
}

/// Accepts one plain word. Replies are texted in the business's name, so visitors must not be able to inject
/// a URL or number.
fn first_name(name: &str) -> Option<&str> {
    // "Phone 0199" is a placeholder for someone who texted or called.
    let is_placeholder =
        name.strip_prefix("Phone ").is_some_and(|rest| rest.bytes().all(|byte| byte.is_ascii_digit()));
    let word = name.split_whitespace().next().filter(|_| !is_placeholder)?;
    let is_plain = word.chars().all(|c| c.is_alphabetic() || "-'’".contains(c));
    let is_title = TITLES.contains(&word.to_lowercase().as_str());
    (is_plain && !is_title && word.chars().count() <= 30).then_some(word)
}

/// Title-cases "ADA" and "mary-jane", but leaves mixed case such as "McKay" alone.
fn capitalize(name: &str) -> String {
    if name != name.to_lowercase() && name != name.to_uppercase() {
        return name.to_owned();
    }
    let part = |part: &str| {
        let mut letters = part.chars();
        letters.next().into_iter().flat_map(char::to_uppercase).collect::<String>()
            + &letters.as_str().to_lowercase()
    };
    name.split_inclusive('-').map(part).collect()
}

fn text(raw: &str, max_chars: usize) -> Option<String> {
    let text = raw.trim();
    let fits = !text.is_empty() && text.chars().nth(max_chars).is_none() && !text.contains('\0');
    fits.then(|| text.to_owned())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use uuid::Uuid;

    use super::*;

    fn reply(id: u128, title: &str, body: &str) -> QuickReply {
        let id = QuickReplyId::from_uuid(Uuid::from_u128(id));
        QuickReply { id, title: title.to_owned(), body: body.to_owned() }
    }

    #[test]
    fn validation_error_includes_field_and_index() {
        let valid = || reply(1, " On my way ", "We are on our way.");
        assert_eq!(QuickReplies::parse(vec![valid()]).unwrap().as_slice()[0].title, "On my way");
        let error_for = |second| QuickReplies::parse(vec![valid(), second]).unwrap_err();
        assert_eq!(error_for(reply(1, "Other", "Other")), QuickReplyError::Id(1));
        assert_eq!(error_for(reply(2, " ", "Other")), QuickReplyError::Title(1));
        assert_eq!(error_for(reply(2, "a\0", "Other")), QuickReplyError::Title(1));
        assert_eq!(error_for(reply(2, "Other", &"x".repeat(1_001))), QuickReplyError::Body(1));
        let many = (0..51).map(|id| reply(id, "Other", "Other")).collect();
        assert_eq!(QuickReplies::parse(many), Err(QuickReplyError::TooMany));
    }

    #[test]
    fn name_placeholder_uses_plain_first_name_or_is_removed() {
        assert_eq!(fill_name("Hello {name}, I come.", Some(" Zoë-Ann O'Neil")), "Hello Zoë-Ann, I come.");
        for name in
            [None, Some(""), Some("Mrs Jones"), Some("Dr. Li"), Some("evil.example"), Some("07700 900121")]
        {
            assert_eq!(fill_name("Hello {name}, I come.", name), "Hello, I come.", "{name:?}");
        }
        assert_eq!(
            ["ADA", "mary-jane", "McKay"].map(|name| fill_name("{name}", Some(name))),
            ["Ada", "Mary-Jane", "McKay"]
        );
        assert_eq!(fill_name("Send a photo, {name}.", None), "Send a photo.");
        assert_eq!(fill_name("{name}, we are late.", None), "We are late.");
    }

    proptest! {
        #[test]
        fn parsing_is_bounded_and_idempotent(title in "\\PC{0,60}", body in ".{0,1100}") {
            if let Ok(replies) = QuickReplies::parse(vec![reply(1, &title, &body)]) {
                let one = &replies.as_slice()[0];
                prop_assert!((1..=TITLE_MAX_CHARS).contains(&one.title.chars().count()));
                prop_assert!((1..=BODY_MAX_CHARS).contains(&one.body.chars().count()));
                prop_assert_eq!(QuickReplies::parse(replies.clone().into_vec()), Ok(replies));
            }
        }
    }
}
