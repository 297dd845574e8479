//! Finds the words that may be a nameless customer's name. They only ever suggest a customer.

use super::NotifiedChat;
use super::name_matching::{
    APOSTROPHES, is_capitalized, is_greeting, is_part_of, is_stock_reply, opens_with,
};
use crate::text::simplify::simplify;

const WEEKDAYS: [&str; 7] = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];
/// What people write before their own name, simplified. Missing a form costs only the offer to save the name.
const BEFORE_OWN_NAME: [&str; 9] =
    [" this is ", " it s ", " its ", " i m ", " im ", " i am ", " my name is ", " soy ", " me llamo "];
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

/// The possible names that the customer gave as their own: "This is Omar", but not "My landlord Omar".
pub(super) fn own_names(chat: &NotifiedChat) -> Vec<String> {
    let introduction = chat.introduction.as_deref().unwrap_or_default();
    let introduced: Vec<_> =
        introduction.split(['.', '!', '?', ',', '\n']).flat_map(introduced_words).collect();

    chat.possible_names.iter().filter(|name| introduced.contains(&name.as_str())).cloned().collect()
}

pub(super) fn opens_with_own_name(text: &str, chat: &NotifiedChat) -> bool {
    own_names(chat).iter().chain(&chat.name).any(|name| opens_with(text, name))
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
