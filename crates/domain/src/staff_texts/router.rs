//! The rules that decide what happens to a staff text.
//!
//! A phone shows every customer in one SMS thread, so a text doesn't say who it's for. We forward it only if there
//! is no [`Doubt`] about that. Otherwise we hold it and ask. Every text that isn't sent is reported to its sender.
//!
//! [`route`] works in three steps:
//!
//! 1. [`Situation`] sums up what the phone has shown.
//! 2. [`Input`] says what kind of text this is.
//! 3. One match decides. A message is checked by [`check_address`] if it starts with `Dana:`, `Dana,`, or
//!    `Hi Dana`, and otherwise by [`check_plain_text`]. A bare first word isn't an address: "Bill is 200".
//!
//! An *announcement* is a text with one customer's new message. Reminders and digests don't announce anyone, except
//! for the first text that a phone gets about its only emergency. An *emergency* is an urgent chat that needs a
//! reply, and an *alert* is a notification about one. A customer *needs a reply* from their first message, or a later
//! one that's more than a thanks or an OK, until someone replies to them. Claiming their chat doesn't count.
//!
//! A phone has *shown* a customer if a notification or call was about them, or the sender replied to them. Our own
//! questions and receipts don't count.
//!
//! A question lists the customers that the text names first, then the one at the bottom of the thread ([`Options`]).
//! So its first choice isn't always expecting a reply.
//!
//! No rule can detect a plain text for someone else while just one customer is expecting a reply.

mod answers;
mod commands;
mod decisions;
mod input;
mod mentions;
mod options;
mod situation;

use std::time::Duration;

use self::input::{Address, Input};
use self::options::Options;
use self::situation::Situation;
use super::name_matching::opens_with_chat;
use super::parse_choice::parse_lone_digit;
use super::phone_auto_replies::is_likely_unintended;
use super::{Decision, Doubt, NotifiedChat, Question, SmsThread, ThreadState, TypedName};
use crate::conversations::vcard::without_summaries;

/// A text that arrives this soon after ours was written without reading ours.
const CROSSING: Duration = Duration::from_secs(5);
/// A text this soon after another continues it.
const CONTINUATION: Duration = Duration::from_mins(1);
/// A text may be about anything that the phone showed this recently. It's also how long a question stays open.
pub(super) const RECENT: Duration = Duration::from_mins(15);
/// A text may be for a caller, or a customer who needs a reply, for this long after the phone showed them.
const STILL_WAITING: Duration = Duration::from_hours(2);
/// A text this short, such as "Omw", could be for anyone.
const SHORT_TEXT_WORDS: usize = 3;

enum Verdict<'a> {
    Forward(&'a NotifiedChat),
    Ask(Doubt),
}

/// Decides about a text that has just arrived. Reactions and definite auto-replies never get here.
pub fn route<'t>(thread: &SmsThread<'_>, text: &'t str, has_files: bool) -> Decision<'t> {
    let situation = &Situation::of(thread);

    match (situation.question, Input::parse(situation, text, has_files)) {
        (_, Input::Repeat) => situation.ignore(),

        (_, Input::Answer(question, answer)) => answers::respond(situation, question, answer),
        (_, Input::LateAnswer) => situation.decline_late_answer(),
        (_, Input::AnswerToLostQuestion) => situation.ask_about_held_texts(),
        // Example: `2` again, within `RECENT` of answering a question with it.
        (_, Input::AnswerOrMessage) => {
            situation.ask_who(Doubt::MayBeAnswer, Some(text), &Options::likeliest(situation, text))
        }

        // `1` asks which chat if another customer is recent or waiting, unless it follows the only emergency's alert.
        // `0` is always confirmed. An open question takes both as its answer, except for a `0` after a newer alert.
        (_, Input::Claim(chat)) => commands::claim(situation, chat),
        (_, Input::ClaimByName(chat)) => situation.claim(chat.id),
        (_, Input::Dismiss(chats)) => commands::dismiss(situation, chats),

        (_, Input::Addressed(address)) => match check_address(situation, &address) {
            Verdict::Forward(chat) => situation.forward_addressed(chat, address.body.unwrap_or_default()),
            Verdict::Ask(doubt) => {
                let options = Options::for_address(situation, &address, &doubt);
                situation.ask_who(doubt, address.text_to_hold(), &options)
            }
        },

        (Some(question), Input::Plain) if joins(situation, question, text) => situation.join(question, text),
        (_, Input::Plain) => match check_plain_text(situation, without_summaries(text)) {
            Verdict::Forward(chat) => situation.forward_plain(chat, text),
            Verdict::Ask(doubt) => {
                let options = Options::for_plain_text(situation, without_summaries(text), &doubt);
                situation.ask_who(doubt, Some(text), &options)
            }
        },
    }
}

/// Decides about held texts when no text arrives.
pub fn tick(thread: &SmsThread<'_>) -> Decision<'static> {
    let situation = Situation::of(thread);

    match thread.state {
        ThreadState::Asking(_) if situation.last_question.is_some() => situation.ignore(),
        ThreadState::Asking(_) | ThreadState::DeadEnd { .. } => situation.expire(),
        ThreadState::Idle | ThreadState::Talking { .. } => situation.ask_about_held_texts(),
    }
}

/// A text with no address goes to the customer who is expecting it. The first doubt that applies is the one logged.
fn check_plain_text<'a>(situation: &Situation<'a>, text: &str) -> Verdict<'a> {
    // Forwarding it would look like the answer to our question. A held auto-reply doesn't count.
    // Example: "Bring cash", while we're still asking who gets "At ten".
    if situation.question.is_some() && !situation.thread.holds_only_auto_replies() {
        return Verdict::Ask(Doubt::TextIsHeld);
    }

    // The expected customer is the first of these:
    //
    // 1. The one that the sender claimed, or that got their last text, within `CONTINUATION`. For a held text, that
    //    counts from the answer that sent it.
    // 2. The one in our last announcement, unless anyone has since replied or spoken to that customer, or a teammate
    //    has claimed the chat. It lasts for `STILL_WAITING` if the chat is new or urgent, or the customer asked
    //    something, and otherwise for `RECENT`. A reply to someone else doesn't end it.
    //
    // Example: "Running late", an hour after replying to Dana.
    let Some(chat) = situation.expected else { return Verdict::Ask(Doubt::NoOneExpected) };

    // Example: "I'm driving".
    if is_likely_unintended(text) {
        return Verdict::Ask(Doubt::LooksAutomatic);
    }

    // Example: any text two seconds after the phone first showed Dana.
    if situation.has_just_appeared(chat) {
        return Verdict::Ask(Doubt::CrossedOurText);
    }

    // The name of any other customer that this phone can reach counts anywhere in the text. A teammate's counts only as
    // the first word.
    // Example: "Sorry Ben, I'm late", while Dana is expected.
    if mentions::names_someone_else(situation.thread, text, chat) {
        return Verdict::Ask(Doubt::NamesSomeoneElse);
    }

    // The next two rules are waived for the only emergency with no reply, if its original alert came within `RECENT`
    // and the phone has shown no one else in that time.
    // "Get out now" mustn't be held because Ben asked for a quote an hour ago.
    if !situation.is_current_emergency(chat) {
        // The phone showed someone else in a notification, call, or reply. That counts for `RECENT`, or for longer if
        // we've sent no announcement or reminder since. A customer's call that the sender took also counts until
        // their next reply, for up to `STILL_WAITING`.
        // Example: Ben wrote ten minutes before Dana did.
        if situation.has_recent_topic_besides(chat) {
            return Verdict::Ask(Doubt::OtherRecentTopic);
        }

        // Someone else still needs a reply, and the phone showed them within `STILL_WAITING`.
        // Example: Ben wrote an hour before Dana did, and no one has replied to him.
        if situation.has_waiting_customer_besides(chat) {
            return Verdict::Ask(Doubt::OtherCustomerWaiting);
        }
    }

    // A reply is late once the announcement is older than `RECENT`. A longer text, or one that starts with this
    // customer's name, is forwarded with a receipt.
    // Example: "Omw", 40 minutes after Dana wrote.
    let is_short = text.split_whitespace().count() <= SHORT_TEXT_WORDS && !opens_with_chat(text, chat);
    if situation.is_late_for(chat) && is_short {
        return Verdict::Ask(Doubt::LateAndShort);
    }

    check_call(situation, chat, text)
}

/// An addressed text goes to its one open match, whoever else is waiting.
fn check_address<'a>(situation: &Situation<'a>, address: &Address<'a, '_>) -> Verdict<'a> {
    // Example: `Hank: Running late`, after a nameless customer wrote "This is Hank" or "Hank sent me".
    if !address.guesses.is_empty() {
        return Verdict::Ask(Doubt::GuessedName);
    }

    let chat = match address.matches[..] {
        [chat] => chat,
        // Example: `Price: 80`.
        [] => return Verdict::Ask(Doubt::NoMatch(TypedName::new(address.name))),
        // Example: `Maria: At ten`, with two Marias.
        _ => return Verdict::Ask(Doubt::SharedName),
    };

    // Example: `Greg: Hi`, for a new Greg, while last week's Greg is the only one with a chat.
    if chat.is_closed {
        return Verdict::Ask(Doubt::ClosedChat);
    }

    // Example: `Dana: Hi`, from a phone that has never shown or texted this Dana.
    let is_known = !chat.is_unannounced || situation.thread.last_seen(chat).is_some();
    if !is_known {
        return Verdict::Ask(Doubt::UnannouncedChat);
    }
    let Some(body) = address.body else { return Verdict::Ask(Doubt::UnannouncedChat) };

    // Example: `Dana: As discussed`, within `RECENT` of a nameless caller or customer, who may also be a Dana.
    let has_met_stranger = situation.strangers.iter().any(|stranger| *stranger != Some(chat));
    if has_met_stranger && !address.is_number() {
        return Verdict::Ask(Doubt::RecentStranger);
    }

    check_call(situation, chat, body)
}

/// A phone sends a canned text when its owner declines a call, and forwarding that would end the escalation.
fn check_call<'a>(situation: &Situation<'a>, chat: &'a NotifiedChat, text: &str) -> Verdict<'a> {
    // Example: "Can I call you later?", while we're calling about an emergency, or just after.
    if situation.declinable_call().is_some() && parse_lone_digit(text) != Some(1) {
        return Verdict::Ask(Doubt::DuringOurCall);
    }

    Verdict::Forward(chat)
}

/// Whether a plain text seems to be for the same person as the held ones, like a caption after its photo. If so, one
/// answer sends them all. If not, the held texts are reported as not sent.
fn joins(situation: &Situation<'_>, question: &Question, text: &str) -> bool {
    let thread = situation.thread;

    // A notification or reminder that crossed the held text was read after it.
    let has_seen_news = thread.has_news_since(question.written_at.minus(CROSSING));
    let follows_auto_reply = thread.holds_only_auto_replies() && !is_likely_unintended(text);
    let is_new_subject = has_seen_news || follows_auto_reply || mentions::starts_with_name(thread, text);

    !is_new_subject && !question.is_full() && !thread.chats.is_empty()
}
