//! Says what kind of text this is. The same words can be an answer, a command, or a message, so it needs the situation.

mod address;
mod answer;
mod command;

pub(super) use self::address::Address;
pub(super) use self::answer::Answer;
use super::situation::Situation;
use crate::phone_auto_replies::is_likely_unintended;
use crate::phone_auto_replies::reactions::QUOTES;
use crate::staff_texts::command::first_line;
use crate::staff_texts::name_matching::{COLONS, ends_with_mark, opens_with};
use crate::staff_texts::{Command, NotifiedChat, SmsThread};

const SIGNATURE_MARKS: [char; 4] = ['-', '–', '—', '~'];

pub(super) enum Input<'a, 't> {
    /// A held text, sent again.
    Repeat,
    Answer(Answer<'t>),
    /// A lone `?`.
    Help,
    /// `1`, `0`, `not urgent`, `PASS`, or `spam`.
    Command(Command),
    /// `Ben 1`, with the customers who have that name.
    NamedCommand(Command, Vec<&'a NotifiedChat>),
    /// A command that needs a surer name, or no colon: "Hank 1" for a guessed Hank, or `Ada: 0`.
    UnclearCommand(Command, Vec<&'a NotifiedChat>),
    /// It may be a command or a message: "Gail, done" or "1 - Rosa", with any customers that it names.
    DoubtfulCommand(Command, Vec<&'a NotifiedChat>),
    Addressed(Address<'a, 't>),
    Plain,
}

impl<'a, 't> Input<'a, 't> {
    pub(super) fn parse(situation: &Situation<'a>, text: &'t str, has_files: bool) -> Self {
        let address = Address::parse(situation.thread, text, has_files);
        if has_files {
            return address.map_or(Self::Plain, Self::Addressed);
        }

        let for_us = Self::for_us(situation, text).or_else(|| Self::signed(situation, text));
        if is_repeat(situation, text, for_us.is_some()) {
            return Self::Repeat;
        }

        for_us
            .or_else(|| command::parse_doubtful(situation, text))
            .or(address.map(Self::Addressed))
            .or_else(|| Answer::parse_unlisted_name(situation, text).map(Self::Answer))
            .unwrap_or(Self::Plain)
    }

    /// The first of several lines, if it's a command or answers our question. The rest is usually a signature.
    pub(super) fn leading_line(situation: &Situation<'a>, text: &'t str) -> Option<&'t str> {
        let line = first_line(text);
        if line == text {
            return None;
        }

        let is_complete = match Self::for_us(situation, line)? {
            // Above a message, "Dana" is its address. Taking it for an answer would send Dana the held text.
            Self::Answer(_) => {
                is_signature(situation.thread, text[line.len()..].trim()) && !ends_with_mark(line)
            }
            _ => true,
        };
        is_complete.then_some(line)
    }

    fn for_us(situation: &Situation<'a>, text: &'t str) -> Option<Self> {
        // People copy the quotes around what we tell them to text.
        let text = text.trim_matches(QUOTES);
        if !text.is_empty() && text.chars().all(|c| matches!(c, '?' | '؟' | '？')) {
            return Some(Self::Help);
        }

        command::parse(situation, text).or_else(|| Answer::parse(situation, text).map(Self::Answer))
    }

    /// A claim or an answer that's followed by the sender's signature: `1 - Leo`. Asking wouldn't help, because the
    /// phone signs the next text too.
    fn signed(situation: &Situation<'a>, text: &'t str) -> Option<Self> {
        let thread = situation.thread;
        let (words, signature) = text.split_at(thread.without_signature(text).len());

        // `Dana: Leo` may tell Dana who's coming.
        if signature.is_empty() || signature.trim_start().starts_with(COLONS) {
            return None;
        }

        // "Eve, it's Leo" is a message, unlike a misspelled name.
        let is_addressed = Address::parse(thread, words, false).is_some();
        let unlisted = Answer::parse_unlisted_name(situation, words).filter(|_| !is_addressed);
        let input = Self::for_us(situation, words).or(unlisted.map(Self::Answer))?;

        // So is "Gus, Leo", unless the phone also signed the held text that way.
        let is_sure_signature = signature.trim_start().starts_with(SIGNATURE_MARKS)
            || thread.held.iter().any(|held| held.ends_with(signature));
        let may_name_customer = thread.may_name_customer(signature);
        match input {
            Self::Answer(_) if !is_sure_signature => None,
            Self::Answer(_) if may_name_customer => Some(Self::Answer(Answer::TwoNames)),
            Self::Answer(_) => Some(input),
            Self::Command(Command::Claim) | Self::NamedCommand(Command::Claim, _) if !may_name_customer => {
                Some(input)
            }
            _ => None,
        }
    }
}

/// A phone that signs its texts also signed the held ones.
fn is_signature(thread: &SmsThread<'_>, lines: &str) -> bool {
    thread
        .held
        .iter()
        .any(|held| held.ends_with(&format!("\n{lines}")) || opens_with(lines, thread.sender_name))
}

/// Auto-responders repeat themselves, and asking again would start a loop.
fn is_repeat(situation: &Situation<'_>, text: &str, may_be_answer: bool) -> bool {
    let Some(question) = situation.question else { return false };

    let is_unprompted = !may_be_answer && !situation.thread.has_news_since(question.written_at);
    situation.thread.is_held(text) && (is_unprompted || is_likely_unintended(text))
}
