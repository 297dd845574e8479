//! The rules that decide what happens to a staff text.
//!
//! A phone shows every customer in one SMS thread, so a text doesn't say who it's for. We forward it only if there
//! is no [`Doubt`] about that. Otherwise we hold it and ask. Every text that isn't sent is reported to its sender.
//!
//! [`route`] works in three steps:
//!
//! 1. [`Situation`] sums up what the phone has shown.
//! 2. [`Input`] says what kind of text this is.
//! 3. One match decides. A message is checked by [`check_address`] if it starts with a customer's name, and otherwise
//!    by [`check_plain_text`].
//!
//! Questions are answered with a name, and a command that could mean two chats needs one too. So an answer means the
//! same whenever it arrives, whether or not its sender read the question.
//!
//! An *announcement* is a text with one customer's new message. Reminders, repeats, and digests don't announce anyone.
//! An *emergency* is an urgent chat that needs a reply, and an *alert* is a notification about one. A customer *needs
//! a reply* from their first message, or a later one that's more than a thanks or an OK, until someone replies to
//! them. Claiming their chat doesn't count.
//!
//! A phone has *shown* a customer if a notification or call was about them, or the sender replied to them. Our own
//! questions and receipts don't count.
//!
//! No rule can detect a plain text for someone else while just one customer is expecting a reply.
//!
//! These rules are frozen: add no time window, phrase, or guess. To fix a misroute, turn that send into a question.

mod answers;
mod commands;
mod decisions;
mod input;
mod mentions;
mod options;
mod situation;

use std::time::Duration;

use self::input::{Address, Input};
use self::situation::Situation;
use super::command::first_line;
use super::name_matching::opens_with_chat;
use super::{Command, Decision, Doubt, NotifiedChat, Reason, SmsThread, TypedName};
use crate::conversations::vcard::without_summaries;
use crate::phone_auto_replies::is_likely_unintended;

/// A text that arrives this soon after ours was written without reading ours.
const CROSSING: Duration = Duration::from_secs(5);
/// A text this soon after another continues it. By two minutes, people have moved on to another customer.
const CONTINUATION: Duration = Duration::from_secs(90);
/// A text may be about anything that the phone showed this recently. It's also how long a question stays open.
pub(super) const RECENT: Duration = Duration::from_mins(15);
/// A text may be for a caller, or a customer who needs a reply, for this long after the phone showed them.
const STILL_WAITING: Duration = Duration::from_hours(2);
/// For this long after the phone showed a customer, their name may need no colon, and they're offered if they're waiting.
const DAY: Duration = Duration::from_hours(24);
/// A text this short, such as "Omw", could be for anyone.
const SHORT_TEXT_WORDS: usize = 3;

enum Verdict<'a> {
    Forward(&'a NotifiedChat),
    Ask(Doubt),
}

/// Decides about a text that has just arrived. Reactions and definite auto-replies never get here.
pub fn route<'t>(thread: &SmsThread<'_>, text: &'t str, has_files: bool) -> Decision<'t> {
    let situation = &Situation::of(thread);

    match Input::leading_line(situation, text) {
        Some(line) if !has_files => Decision { has_unsent_lines: true, ..decide(situation, line, has_files) },
        _ => decide(situation, text, has_files),
    }
}

fn decide<'t>(situation: &Situation<'_>, text: &'t str, has_files: bool) -> Decision<'t> {
    match Input::parse(situation, text, has_files) {
        Input::Repeat => situation.ignore(),
        Input::Answer(answer) => answers::respond(situation, answer),
        Input::Help => situation.decline_command(Reason::AskedForHelp),

        Input::Command(command) => commands::without_name(situation, command),
        Input::NamedCommand(command, chats) => commands::with_name(situation, command, chats),
        Input::UnclearCommand(command, chats) => commands::ask_for_name(situation, command, chats),
        Input::DoubtfulCommand(command, chats) => commands::ask_if_meant(situation, command, chats, text),

        Input::Addressed(address) => match check_address(situation, &address) {
            Verdict::Forward(chat) => situation.forward_addressed(chat, &address),
            Verdict::Ask(doubt) => situation.ask_about_address(doubt, &address),
        },
        Input::Plain => match check_plain_text(situation, without_summaries(text)) {
            Verdict::Forward(chat) => situation.forward_plain(chat, text),
            Verdict::Ask(_) if Command::parse(text) == Some(Command::Done) => {
                situation.ask_about_plain_text(Doubt::MayBeCommand(Command::Done), text)
            }
            Verdict::Ask(doubt) => situation.ask_about_plain_text(doubt, text),
        },
    }
}

/// Decides about held texts when no text arrives.
pub fn tick(thread: &SmsThread<'_>) -> Decision<'static> {
    let situation = Situation::of(thread);
    if situation.question.is_some() { situation.ignore() } else { situation.without_question() }
}

/// A text with no address goes to the customer who is expecting it. The first doubt that applies is the one logged.
fn check_plain_text<'a>(situation: &Situation<'a>, text: &str) -> Verdict<'a> {
    let thread = situation.thread;

    // Forwarding it would look like the answer to our question.
    // Example: "Bring cash", while we're still asking who gets "At ten".
    if situation.holds_own_words() {
        return Verdict::Ask(Doubt::TextIsHeld);
    }

    // Example: "I have to pass", "Kym PASS", or "It's not urgent".
    if let Some(command) = resembled_command(thread, text, thread.chats) {
        return Verdict::Ask(Doubt::MayBeCommand(command));
    }

    // Example: "One", right after an emergency's alert.
    let dictated = Command::dictated_as(thread.without_signature(text));
    if let Some(command) = dictated.filter(|_| situation.follows_alert()) {
        return Verdict::Ask(Doubt::MayBeCommand(command));
    }

    // A text about a job comes from a teammate, who may be the one that the sender is answering.
    // Example: "Got it, I'll go after lunch", after an assignment.
    if situation.follows_job_text() {
        return Verdict::Ask(Doubt::MayBeForOffice);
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
    if mentions::names_someone_else(thread, text, chat) {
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

    check_call(situation, chat)
}

/// An addressed text goes to its one open match. With a colon, it doesn't matter who else is waiting.
fn check_address<'a>(situation: &Situation<'a>, address: &Address<'a, '_>) -> Verdict<'a> {
    let thread = situation.thread;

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
    let is_known = !chat.is_unannounced || thread.last_seen(chat).is_some();
    if !is_known {
        return Verdict::Ask(Doubt::UnannouncedChat);
    }

    // Example: "First thing tomorrow", for Ben, after this morning's First Baptist Church.
    // A name that was added to a held text is surely an address.
    let is_surely_address = address.has_colon || thread.is_held(address.rest);
    if !is_surely_address && situation.may_be_for_someone_besides(chat) {
        return Verdict::Ask(Doubt::MayNotBeAddress);
    }

    // Example: "Kim is not urgent", or "Kim one".
    let dictated = Command::dictated_as(thread.without_signature(address.rest))
        .filter(|_| chat.is_emergency() && !address.has_colon);
    if let Some(command) = resembled_command(thread, address.rest, [chat]).or(dictated) {
        return Verdict::Ask(Doubt::MayBeCommand(command));
    }

    // Example: `Dana: As discussed`, within `RECENT` of a call from someone nameless, who may also be a Dana. Unless
    // this Dana is waiting, a reply to someone nameless counts too.
    let has_met_stranger = !situation.strangers(chat).is_empty();
    if has_met_stranger && !address.is_number() {
        return Verdict::Ask(Doubt::RecentStranger);
    }

    check_call(situation, chat)
}

/// The command that a message resembles, if it would apply to one of these chats. Forwarding a mistyped `PASS` would
/// stop the alerts of an emergency that the sender doesn't want.
fn resembled_command<'a>(
    thread: &SmsThread<'_>,
    message: &str,
    chats: impl IntoIterator<Item = &'a NotifiedChat>,
) -> Option<Command> {
    let readings = [first_line(message), message, thread.without_signature(message)];
    let command = readings.into_iter().find_map(Command::resembled_by)?;
    let applies_to = |chat: &NotifiedChat| match command {
        Command::Pass => chat.is_urgent,
        Command::NotUrgent => chat.is_emergency(),
        Command::Block => chat.is_waiting() && chat.may_be_spam(),
        Command::Claim | Command::NoReplyNeeded | Command::Done => chat.is_waiting(),
    };
    chats.into_iter().any(applies_to).then_some(command)
}

/// A phone sends a canned text when its owner declines a call, and forwarding that would end the escalation.
fn check_call<'a>(situation: &Situation<'a>, chat: &'a NotifiedChat) -> Verdict<'a> {
    // Example: "Can I call you later?", while we're calling about an emergency, or just after.
    if situation.thread.our_call.is_some() {
        return Verdict::Ask(Doubt::DuringOurCall);
    }

    Verdict::Forward(chat)
}
