//! Recognizes a stranger's response to a text that was meant for someone else.
//!
//! A mistake cuts off a real customer, so the sender must have said nothing about a job. Staff read any other wording as an
//! ordinary message, and can remove the number themselves.

use super::is_opt_out_request;
use crate::conversations::opening::without_markers;
use crate::text::simplify::simplify;

/// All lists are in the form that [`simplify`] produces.
const PHRASES: [&str; 5] = [
    " wrong number ",
    " wrong phone number ",
    " wrong num ",
    " you have the wrong person ",
    " numero equivocado ",
];
const FILLER: &str = "sorry sry apologies oops hi hey hello um uh oh ok lol haha thanks thank please pls but so and \
    buddy bud bro dude man pal sir ma maam stop i m im am think believe afraid pretty sure you u ve youve re youre your guys \
    have has got reached texted texting sent to are must may might probably definitely still again looks like \
    who whos this dis is it its s the a wrong person lo siento disculpe perdon creo que tiene tienes el";
/// These may begin what else a stranger says: "No Tom here", "I didn't call a plumber".
const DENIALS: &str = "no not nobody never isn isnt don dont didn didnt";
/// "I have the wrong number" is the sender's own mistake.
const OWN_MISTAKES: [&str; 5] = [" i have ", " i got ", " i ve ", " i texted ", " i sent "];

pub fn says_wrong_number(text: &str) -> bool {
    // "Wrong number, it's 14" corrects a house or a model.
    let text = without_markers(text).replace('#', " number ");
    if text.contains(char::is_numeric) {
        return false;
    }

    // Later clauses don't matter: "Wrong number, this is Linda. Have a nice day".
    for clause in text.split(['.', '!', '?', ',', ';', '\n']).map(simplify) {
        if let Some((before, rest)) = PHRASES.iter().find_map(|phrase| clause.split_once(phrase)) {
            let is_own_mistake = OWN_MISTAKES.iter().any(|words| format!("{before} ").contains(words));
            return !is_own_mistake && first_meaningful_word(before).is_none() && only_objects(rest);
        }
        if !only_objects(&clause) {
            return false;
        }
    }
    false
}

/// Whether a stranger might have texted this before "Wrong number". Anyone else has shown that they're the customer.
pub fn may_be_from_stranger(earlier_text: &str) -> bool {
    let text = without_markers(earlier_text);
    text.contains('?') || only_objects(&simplify(text))
}

/// Whether the words are only filler, a denial, or a request to stop texting.
fn only_objects(words: &str) -> bool {
    first_meaningful_word(words).is_none_or(|word| is_listed(DENIALS, word)) || is_opt_out_request(words)
}

fn first_meaningful_word(words: &str) -> Option<&str> {
    words.split_whitespace().find(|word| !is_listed(FILLER, word))
}

fn is_listed(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stranger_may_apologize_and_explain() {
        for text in [
            "WRONG NUMBER 😅",
            "I’m sorry but I think you’ve got the wrong number",
            "who is this? wrong # lol",
            "This isn't Tom. Wrong number",
            "wrong number i didnt call a plumber",
            "(Opted out of texts) Wrong number please stop texting",
            "Ma'am you have the wrong number. Have a nice day",
            "STOP wrong number",
            "Wrong number, this is Linda",
            "You have the wrong person",
            "Wrong person. Wrong number",
            "Lo siento, número equivocado",
        ] {
            assert!(says_wrong_number(text), "{text}");
        }
    }

    #[test]
    fn a_statement_about_the_job_shows_a_customer() {
        for text in ["Who is coming at 3?", "who is this", "Sorry", "I didn't call a plumber"] {
            assert!(may_be_from_stranger(text), "{text}");
        }
        for text in ["12 Oak St", "The heater is in the garage", "Yes"] {
            assert!(!may_be_from_stranger(text), "{text}");
        }
    }

    #[test]
    fn other_wrong_numbers_are_ordinary_messages() {
        for text in [
            "Who is this?",
            "Wrong house number",
            "Sorry wrong person",
            "You have the wrong model number",
            "Wrong number, it's 14",
            "Sorry I gave you the wrong number",
            "Sorry I sent the wrong number",
            "You have the wrong number on the invoice",
            "The part came. Wrong number",
            "This is not the wrong number",
            "Liked “Wrong number”",
        ] {
            assert!(!says_wrong_number(text), "{text}");
        }
    }
}
