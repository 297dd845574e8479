//! Finds the words that may be a nameless customer's name. They only ever suggest a customer.

use super::name_matching::{is_capitalized, is_part_of};

const WEEKDAYS: [&str; 7] = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"];
const NAME_CHARS_MAX: usize = 20;

/// The words that are capitalized in mid-sentence, except weekdays and parts of `our_names`.
pub fn possible_names(introduction: &str, our_names: &[String]) -> Vec<String> {
    introduction
        .split(['.', '!', '?', '\n'])
        .flat_map(|sentence| {
            let words =
                sentence.split_whitespace().map(|word| word.trim_matches(|c: char| !c.is_alphanumeric()));
            words.filter(|word| !word.is_empty()).skip(1)
        })
        .filter(|word| looks_like_name(word) && !is_weekday(word))
        .filter(|word| !our_names.iter().any(|name| is_part_of(word, name)))
        .map(str::to_owned)
        .collect()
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
        ] {
            assert_eq!(possible_names(introduction, &["Sam Miller".to_owned()]).join(" "), expected);
        }
    }
}
