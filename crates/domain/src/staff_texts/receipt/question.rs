//! Words the questions that ask a teammate which customer they mean.

use super::labels::{descriptions, full_label, full_name};
use crate::business::local_time::BusinessClock;
use crate::staff_texts::outcome::{NameRequest, OfferedCustomer, SmsQuestion, TextedCustomer};
use crate::staff_texts::{Command, Doubt};
use crate::text::labels::{escape_quotes, quote};

const QUOTE_CHARS: usize = 30;
/// Shared among all the quotes in a list, so that the options always fit.
const ALL_QUOTES_CHARS: usize = 90;

/// `who gets "At ten"? Text Ben, Dana, or No`
pub(super) fn who_gets(question: &SmsQuestion, is_per_chat_number: bool, clock: &BusinessClock) -> String {
    let texts = quote_all(&question.held);
    let note = match &question.doubt {
        Doubt::NoMatch(name) => format!("no customer named {}; ", quote(name.as_str(), QUOTE_CHARS)),
        Doubt::MayBeCommand(command) => suggest_command(*command, question, is_per_chat_number),
        Doubt::MayBeForOffice => "texts to this number don't reach the office; ".to_owned(),
        Doubt::UncertainAnswer => "just to be sure, ".to_owned(),
        Doubt::NamelessAnswer | Doubt::SeveralHeld => "not sent yet; ".to_owned(),
        _ => String::new(),
    };
    if let (true, [only]) = (is_per_chat_number, &question.options[..]) {
        return format!("{note}send {texts} to {}? Text Yes or No", full_label(&only.customer));
    }

    let is_several = question.held.len() > 1;
    let all = if is_several { " all" } else { "" };
    let options = question.options.iter().zip(descriptions(&question.options, clock));
    let mut answers: Vec<_> =
        options.map(|(option, description)| format!("{}{all}{description}", option.label)).collect();
    if answers.is_empty() {
        answers.push(format!("the customer's name{}", if is_several { " and \"all\"" } else { "" }));
    }

    // Hurried texts are often for different customers, so that advice comes first.
    let for_several =
        if is_several { "Resend each, starting with a name and a colon. All for one customer? " } else { "" };
    format!("{note}who gets {texts}? {for_several}Text {}, or No", answers.join(", "))
}

/// For a text that may be a mistyped command.
fn suggest_command(command: Command, question: &SmsQuestion, is_per_chat_number: bool) -> String {
    // With no name, the sender may have finished any job, and not only one that's offered.
    let is_plain_done = question.held.last().and_then(|text| Command::parse(text)) == Some(Command::Done);
    if is_plain_done && !is_per_chat_number {
        return "to finish a chat, text the customer's name and \"done\". Otherwise, ".to_owned();
    }

    let is_urgent = |option: &&OfferedCustomer| option.customer.chat.urgent_since.is_some();
    let needs_urgent_chat = matches!(command, Command::Pass | Command::NotUrgent);
    let likeliest = question.options.iter().find(|option| !needs_urgent_chat || is_urgent(option));
    let label = likeliest.filter(|_| !is_per_chat_number).map(|option| &*option.label);

    let purpose = match command {
        Command::Pass => "to hand it off",
        Command::NotUrgent => "if it can wait",
        Command::Block => "to block it",
        Command::Claim => "to claim it",
        Command::NoReplyNeeded | Command::Done => "if it needs no reply",
    };
    format!("{purpose}, text just {}. Otherwise, ", command.example(label))
}

/// `which chat? Text "Ben 1" or "Dana 1"`
pub(super) fn which_chat(request: &NameRequest, is_per_chat_number: bool, clock: &BusinessClock) -> String {
    let NameRequest { command, options, urgent_words } = request;
    let with_name = |option: &OfferedCustomer| what_to_text(*command, &option.label, is_per_chat_number);

    if let [only] = &options[..] {
        let customer = full_label(&only.customer);
        let text = with_name(only);
        return match (command, urgent_words) {
            (Command::Claim, _) => format!("to claim the chat with {customer}, text {text}"),
            (Command::NoReplyNeeded | Command::Done, _) => {
                format!("to stop the reminders about {customer}, text {text}")
            }
            (Command::Pass, _) => format!("to alert everyone else about {customer}, text {text}"),
            (Command::Block, _) => format!("to block {customer}, text {text}"),
            (Command::NotUrgent, None) => format!("if the chat with {customer} can wait, text {text}"),
            (Command::NotUrgent, Some(words)) => {
                let words = quote(&escape_quotes(words), ALL_QUOTES_CHARS);
                let block = offer_to_block(&only.customer, &only.label, is_per_chat_number);
                format!(
                    "{} wrote {words}. To confirm that it can wait, text {text}{block}",
                    full_name(&only.customer)
                )
            }
        };
    }

    let question = match command {
        Command::Claim | Command::Pass | Command::Block => "which chat?",
        Command::NoReplyNeeded | Command::Done => "which chat needs no reply?",
        Command::NotUrgent => "which chat can wait?",
    };
    let answers = options.iter().zip(descriptions(options, clock));
    let answers: Vec<_> = answers.map(|(option, description)| with_name(option) + &description).collect();
    format!("{question} Text {}", answers.join(" or "))
}

/// A customer's next message can make their chat urgent again, so only blocking ends a persistent sales pitch.
pub(super) fn offer_to_block(customer: &TextedCustomer, label: &str, is_per_chat_number: bool) -> String {
    if !customer.may_be_spam {
        return String::new();
    }
    format!(". To block them, text {}", what_to_text(Command::Block, label, is_per_chat_number))
}

fn what_to_text(command: Command, label: &str, is_per_chat_number: bool) -> String {
    command.example((!is_per_chat_number).then_some(label))
}

/// Follows the question, so it's the first thing to be cut.
pub(super) fn advice(question: &SmsQuestion) -> String {
    if matches!(&question.doubt, Doubt::NoMatch(typed) if typed.as_str().chars().count() > 1) {
        return ". For someone new, use New text in Live Chat".to_owned();
    }

    let pass = if question.can_pass { offer_to_pass(&question.options) } else { String::new() };
    match question.options.first() {
        Some(example) if question.has_tip => {
            format!("{pass}. Next time, start with the name and a colon: \"{}: On my way\"", example.label)
        }
        _ => pass,
    }
}

/// With a second urgent chat, a bare `PASS` would only draw another question.
fn offer_to_pass(options: &[OfferedCustomer]) -> String {
    match options {
        [likeliest, others @ ..] if others.iter().any(|other| other.customer.chat.urgent_since.is_some()) => {
            format!(". Can't go? Text \"{} PASS\"", likeliest.label)
        }
        _ => ". Can't go? Text PASS".to_owned(),
    }
}

pub(super) fn quote_all(texts: &[String]) -> String {
    let quotes = texts.iter().map(|text| quote(text, QUOTE_CHARS.min(ALL_QUOTES_CHARS / texts.len())));
    quotes.collect::<Vec<_>>().join(if texts.len() == 2 { " and " } else { ", " })
}
