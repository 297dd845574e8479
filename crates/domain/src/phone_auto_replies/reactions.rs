//! Recognizes the texts that iPhones and Google Messages send for a reaction.

/// iPhones name their six classic reactions.
const VERBS: [&str; 7] =
    ["Liked", "Loved", "Disliked", "Laughed at", "Emphasized", "Emphasised", "Questioned"];
const NOUNS: [&str; 8] = [
    "a heart",
    "a like",
    "a dislike",
    "a laugh",
    "an exclamation",
    "an exclamation mark",
    "a question mark",
    "a sticker",
];
/// These replace the quote in a reaction to an attachment.
const ATTACHMENTS: [&str; 8] = [
    "an image",
    "a photo",
    "a movie",
    "a video",
    "an audio message",
    "an attachment",
    "a contact",
    "a location",
];
const NEGATIVE_MARKERS: [&str; 6] = ["Disliked", "Questioned", "👎", "❓", "😡", "😠"];
pub(crate) const QUOTES: [char; 9] = ['"', '“', '”', '„', '«', '»', '‘', '’', '\''];
/// In every language, Google Messages puts hair spaces around the quote and zero-width characters around the emoji.
const HAIR_SPACE: char = '\u{200a}';
const ZERO_WIDTH: [char; 2] = ['\u{200b}', '\u{200c}'];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reaction {
    Neutral,
    /// A thumbs-down or a question mark, which deserves a reply.
    Negative,
}

pub(crate) fn parse(text: &str) -> Option<Reaction> {
    let visible = text.replace(ZERO_WIDTH, "");
    let visible = visible.trim();
    let quoted = visible.split_once(QUOTES).filter(|(_, quote)| quote.ends_with(QUOTES));
    let lead = quoted
        .map(|(lead, _)| lead)
        .or_else(|| ATTACHMENTS.iter().find_map(|noun| visible.strip_suffix(noun)));

    let reaction = match text.split_once(ZERO_WIDTH).and_then(|(_, rest)| rest.split_once(ZERO_WIDTH)) {
        Some((emoji, _)) if text.contains(HAIR_SPACE) && is_emoji(emoji) => lead.unwrap_or(emoji),
        _ => lead.filter(|lead| is_english_lead(lead.trim()))?,
    };

    let is_negative =
        !reaction.starts_with("Removed") && NEGATIVE_MARKERS.iter().any(|marker| reaction.contains(marker));
    Some(if is_negative { Reaction::Negative } else { Reaction::Neutral })
}

fn is_english_lead(lead: &str) -> bool {
    let forms = [("Reacted with ", " to"), ("Reacted ", " to"), ("", " to"), ("Removed ", " from")];
    let mut symbols = forms.iter().filter_map(|(before, after)| lead.strip_circumfix(before, after));
    VERBS.contains(&lead) || symbols.any(|symbol| NOUNS.contains(&symbol) || is_emoji(symbol))
}

fn is_emoji(text: &str) -> bool {
    !text.is_ascii() && !text.contains(char::is_alphanumeric)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reactions_from_both_platforms_are_recognized() {
        for text in [
            "\u{200a}\u{200b}👍\u{200b} to “\u{200a}See you at 10\u{200a}”\u{200a}",
            "\u{200b}❤️\u{200b} a “\u{200a}Hasta mañana\u{200a}”",
            "Mit \u{200b}😂\u{200b} auf „\u{200a}Bis dann\u{200a}“ reagiert",
            "\u{200a}Removed \u{200c}👎\u{200c} from “\u{200a}$90\u{200a}”\u{200a}",
            "👍 to \"We'll fix the gas leak\"",
            "Loved an image",
            "Laughed at a movie",
            "Reacted 🎉 to “Done 👎”",
            "Reacted with a sticker to “Done”",
            "Removed a dislike from “$90”",
        ] {
            assert_eq!(parse(text), Some(Reaction::Neutral), "{text}");
        }
        for text in ["Disliked an image", "Questioned “$90”", "\u{200b}👎\u{200b} to “\u{200a}$90\u{200a}”"]
        {
            assert_eq!(parse(text), Some(Reaction::Negative), "{text}");
        }
    }

    #[test]
    fn typed_messages_are_not_reactions() {
        for text in [
            "Loved the work",
            "Send a photo",
            "Yes to “Friday”",
            "Liked “Friday” but not 9",
            "Removed the cap from \"hot\"",
            "👍",
        ] {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
