//! Finds a nameless customer's name in their words. Only a self-introduction names them. Other words just suggest them.

use super::name_matching::{
    APOSTROPHES, is_capitalized, is_greeting, is_part_of, is_stock_reply, short_name,
};
use crate::conversations::opening::without_markers;
use crate::conversations::vcard::without_summaries;
use crate::phone_auto_replies::own_words;
use crate::settings::NotificationSettings;
use crate::text::simplify::simplify;

const WEEKDAYS: [&str; 7] = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];
/// What people write before their own name, simplified. A missing form only leaves them nameless, so there's no "it's"
/// or "I'm": "It's Rheem" answers "What brand is it?"
const BEFORE_OWN_NAME: [&str; 3] = [" this is ", " my name is ", " me llamo "];
const NAME_CHARS_MAX: usize = 20;

/// The words that are capitalized in mid-sentence, except weekdays, stock replies, and parts of `our_names`. A form's
/// answer starts a sentence: "Service: Repair".
pub fn possible_names(introduction: &str, our_names: &[String]) -> Vec<String> {
    introduction
        .split(['.', '!', '?', ':', '\n'])
        .flat_map(|sentence| {
            let words = sentence.split_whitespace().map(without_punctuation);
            words.filter(|word| !word.is_empty()).skip(1)
        })
        .filter(|word| looks_like_name(word) && !is_weekday(word) && !is_stock_reply(word))
        .filter(|word| !our_names.iter().any(|name| is_part_of(word, name)))
        .map(str::to_owned)
        .collect()
}

/// The name that a text or voicemail gives as its sender's own: "This is Omar", but not "My landlord Omar".
pub fn introduced_name(message: &str, settings: &NotificationSettings) -> Option<String> {
    // A reaction quotes our reply, which may have introduced a teammate.
    let words = own_words(without_summaries(without_markers(message)), &settings.business_name);
    let possible = possible_names(&words, std::slice::from_ref(&settings.business_name));

    let mut names = words.split(['.', '!', '?', ',', '\n']).map(|clause| {
        let mut name = introduced_words(clause);
        name.retain(|word| possible.iter().any(|known| known == word));
        name.join(" ")
    });

    // Neither "Mrs" nor the last word of "This is Urgent" is a name.
    names.find(|name| short_name(name).is_some() && settings.urgent_words.matches(name).is_none())
}

/// The name that a clause introduces its writer by, if any.
fn introduced_words(clause: &str) -> Vec<&str> {
    const LEAD_IN_WORDS_MAX: usize = 3;
    let words: Vec<_> =
        clause.split_whitespace().skip_while(|word| is_greeting(word)).map(without_punctuation).collect();

    for start in 0..words.len() {
        let name: Vec<_> = words[start..].iter().copied().take_while(|word| looks_like_name(word)).collect();
        let before = simplify(&words[start.saturating_sub(LEAD_IN_WORDS_MAX)..start].join(" "));
        let after = words.get(start + name.len()).copied().unwrap_or_default();

        let is_introduced =
            BEFORE_OWN_NAME.iter().any(|phrase| before.ends_with(phrase)) || (start == 0 && after == "here");
        // "This is Omar Diaz's tenant"
        let is_possessive = is_capitalized(after) && after.replace(APOSTROPHES, "'").ends_with("'s");
        if is_introduced && !is_possessive && !name.is_empty() {
            return name;
        }
    }
    Vec::new()
}

fn without_punctuation(word: &str) -> &str {
    word.trim_matches(|c: char| !c.is_alphanumeric())
}

/// True for "O'Brien" and "Mary-Ann", but not "I'm" or "Ada's".
fn looks_like_name(word: &str) -> bool {
    let is_part = |part: &str| part.starts_with(char::is_uppercase) && part.chars().all(char::is_alphabetic);
    is_capitalized(word)
        && word.chars().count() <= NAME_CHARS_MAX
        && word.split(['\'', '’', '-']).all(is_part)
}

/// Includes "Thurs" and "Mondays".
fn is_weekday(word: &str) -> bool {
    WEEKDAYS.iter().any(|day| day.starts_with(word.trim_end_matches('s')))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_self_introduction_gives_a_name() {
        let settings = NotificationSettings { business_name: "Acme".to_owned(), ..Default::default() };

        for (message, expected) in [
            ("Hi, this is Omar. My sink drips", Some("Omar")),
            ("hey Sam this is Omar my sink drips", Some("Omar")),
            ("Hi Omar here", Some("Omar")),
            ("(Missed call) My name is Omar Diaz", Some("Omar Diaz")),
            ("This is Ada, Omar sent me", Some("Ada")),
            ("My landlord Omar said to text you", None),
            ("This is Omar Diaz's tenant", None),
            ("I have Omar here with me", None),
            ("This is Mrs. Diaz", None),
            ("This is Urgent", None),
            ("So this is Friday?", None),
            ("It's Rheem", None),
            ("I'm Kohler all the way", None),
            ("Hello, this is Acme?", None),
            ("Liked “Acme: Hi, this is Mia”", None),
        ] {
            assert_eq!(introduced_name(message, &settings).as_deref(), expected, "{message}");
        }
    }

    #[test]
    fn names_are_capitalized_in_mid_sentence() {
        for (introduction, expected) in [
            ("Hi Sam, it's Zoë O'Brien. Price?", "Zoë O'Brien"),
            ("Hi I'm Mary-Ann, Ada's tenant", "Mary-Ann"),
            ("Come Weds or Friday, ASAP\n- Toilet leaks", ""),
            ("this is hank", ""),
            ("Q5: Yes\nService: Repair\nAny pets, No", ""),
        ] {
            assert_eq!(possible_names(introduction, &["Sam Miller".to_owned()]).join(" "), expected);
        }
    }
}
