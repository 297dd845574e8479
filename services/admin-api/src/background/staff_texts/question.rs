//! Words the question that asks a teammate who their text is for.

use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::staff_texts::{ClaimOffer, Doubt, NameOffer, short_name};
use deskbell_domain::text::labels::{escape_quotes, quote};
use deskbell_store::model::staff_text::{SmsQuestion, TextedCustomer};

use super::labels::{choice_labels, full_name, label};

const QUOTE_CHARS: usize = 30;
/// Shared among all the quotes in a list, so that the options always fit.
const ALL_QUOTES_CHARS: usize = 90;

pub(super) fn format(question: &SmsQuestion, clock: &BusinessClock) -> String {
    let SmsQuestion { held, doubt, latest, is_dismissal, claim_offer, .. } = question;
    let has_typed_name = *doubt == Doubt::UncertainAnswer;
    let yes = claim_offer.map_or(1, |offer| offer.yes_number);

    let note = match doubt {
        Doubt::NoMatch(name) => format!("no match for {}; ", quote(name.as_str(), QUOTE_CHARS)),
        Doubt::AnswerMayBeClaim => "urgent chat not claimed yet. First, ".to_owned(),
        Doubt::CrossedAnswer | Doubt::UncertainAnswer => "just to be sure, ".to_owned(),
        _ => String::new(),
    };
    let list = |options: &[(usize, String)]| {
        let numbered = options.iter().map(|(number, customer)| format!("{number} {customer}"));
        let none = if held.is_empty() { "0 none" } else { "0 discard" };
        numbered.chain([none.to_owned()]).collect::<Vec<_>>().join(", ")
    };
    let texts = quote_all(held);

    match (&choices(question, clock)[..], latest) {
        ([(1, only)], _) if *is_dismissal => {
            format!("{note}no reply needed for {only}? 1 yes, 0 keep it waiting")
        }
        (all, _) if *is_dismissal => format!("{note}which chat needs no reply? {}", list(all)),
        ([(1, first), others @ ..], _) if held.is_empty() => {
            format!("{note}claim the chat with {first}? 1 yes, {}", list(others))
        }
        (all, _) if held.is_empty() => format!("{note}claim the chat with which customer? {}", list(all)),
        ([(number, first), others @ ..], _) if *number == yes => {
            format!("{note}send {texts} to {first}? {yes} yes, {}", list(others))
        }
        (all @ [_, ..], _) if has_typed_name => format!("{note}who gets {texts}? {}", list(all)),
        ([], Some(latest)) => {
            format!(
                "{note}who gets {texts}? Text a customer's name, or 0 to discard. Latest chat: {}",
                label(latest)
            )
        }
        (all, _) => format!("{note}who gets {texts}? Text a name, or {}", list(all)),
    }
}

/// Each number and its label. The offers follow the first customer.
fn choices(question: &SmsQuestion, clock: &BusinessClock) -> Vec<(usize, String)> {
    let mut choices = choice_labels(&question.options, clock);

    if let (Some(offer), Some((_, customer))) = (&question.name_offer, choices.first_mut()) {
        *customer += &format!(" and save the name {}", offer.name);
        choices.insert(1, (offer.as_typed, NameOffer::AS_TYPED.to_owned()));
    }

    if let Some(offer) = question.claim_offer {
        choices.insert(choices.len().min(1), (offer.number, "only claim it".to_owned()));
    }
    choices
}

pub(super) fn format_urgency(customer: &TextedCustomer, words: Option<&str>, offer: ClaimOffer) -> String {
    let name = full_name(customer).unwrap_or_else(|| "the customer".to_owned());
    let subject = match words {
        Some(words) => format!("{name} wrote {}", quote(&escape_quotes(words), ALL_QUOTES_CHARS)),
        None => format!("the chat with {name}"),
    };
    format!("{subject}. Not urgent? {} yes, {} claim it", offer.yes_number, offer.number)
}

/// Follows the question, so it's the first thing to be cut.
pub(super) fn advice(question: &SmsQuestion) -> String {
    if matches!(&question.doubt, Doubt::NoMatch(typed) if typed.as_str().chars().count() > 1) {
        return ". For someone new, use New text in Live Chat".to_owned();
    } else if !question.has_tip {
        return String::new();
    }
    let example = question.options.first().map(|(_, customer)| customer).or(question.latest.as_ref());
    let name = example.and_then(|customer| short_name(customer.conversation.name.as_deref()?));
    format!(". Next time, start with the name: \"{}: On my way\"", escape_quotes(name.unwrap_or("Dana")))
}

pub(super) fn quote_all(texts: &[String]) -> String {
    let quotes = texts.iter().map(|text| quote(text, QUOTE_CHARS.min(ALL_QUOTES_CHARS / texts.len())));
    quotes.collect::<Vec<_>>().join(if texts.len() == 2 { " and " } else { ", " })
}
