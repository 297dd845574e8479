//! Builds receipt texts for staff SMS replies.

use deskbell_domain::company::clock::CompanyClock;
use deskbell_domain::conversations::body::single_line;
use deskbell_domain::conversations::sms_answer;
use deskbell_domain::notices::wording::REPLY_CHARS_MAX;
use deskbell_domain::reaching::ReplyOutlook;
use deskbell_store::model::conversation::{Assignee, Conversation, Message};
use deskbell_store::model::sms_answer::{SettledAnswer, SmsAnswer, TextedCustomer};

use crate::view::user::Names;

/// How much of a teammate's reply to quote.
const ANSWER_CHARS: usize = 40;

/// Returns the receipt and its chat, or `None` if there's nothing to report.
pub(super) fn of<'a>(
    answer: &'a SmsAnswer,
    names: &Names,
    clock: &CompanyClock,
) -> Option<(Option<&'a Conversation>, String)> {
    const NO_MORE: &str =
        "too many texts. Any more may be dropped without notice. Use the chat links for 10 minutes";
    match (outcome(answer, names, clock), answer.is_last_answered) {
        (receipt, false) => receipt,
        (Some((chat, receipt)), true) => Some((chat, format!("{NO_MORE}. This one: {receipt}"))),
        (None, true) => Some((None, format!("{NO_MORE}. All chats:"))),
    }
}

fn outcome<'a>(
    answer: &'a SmsAnswer,
    names: &Names,
    clock: &CompanyClock,
) -> Option<(Option<&'a Conversation>, String)> {
    let (chat, mut receipt) = match &answer.settled {
        SettledAnswer::Quiet => return None,
        SettledAnswer::Refused if answer.left == 0 => {
            let nothing = "nothing to discard. Sent replies can't be recalled. All chats:";
            return Some((None, nothing.to_owned()));
        }
        // This discards all of the sender's held texts, so the note below isn't needed.
        SettledAnswer::Refused => return Some((None, "discarded. All chats:".to_owned())),
        SettledAnswer::Sent { is_confirmed: false, before: None, is_shortened: false, .. }
            if answer.left == 0 =>
        {
            return None;
        }
        SettledAnswer::Sent { customer, messages, before, outlook, is_shortened, .. } => {
            let mut notes = before.as_ref().map_or_else(String::new, |message| after(message, names));
            if *is_shortened {
                notes += &format!(". Texts are shortened to {REPLY_CHARS_MAX} characters plus a link");
            }
            (Some(customer), forwarded(&whole(customer), messages.len(), *outlook, &notes, clock))
        }
        SettledAnswer::Taken { customer, by } => {
            let who = match by {
                None => "you",
                Some(Assignee::User(id)) => names.of(*id),
                Some(Assignee::Recipient(id)) => names.recipient(*id),
            };
            (Some(customer), format!("{who} claimed the chat with {}", whole(customer)))
        }
        SettledAnswer::Closed(customer) => {
            (Some(customer), format!("a teammate closed the chat with {}", whole(customer)))
        }
        SettledAnswer::Asked { offered, held, earlier, wants_number_alone, is_dropped } => {
            let holder = match &offered[..] {
                [(_, one)] => colleague_with(&one.conversation, answer, names),
                _ => String::new(),
            };
            let asked = question(&choices(offered, clock), *held > 0, *wants_number_alone);
            let dropped = if *is_dropped { "last text discarded; " } else { "" };
            let unsent = earlier.as_deref().map_or_else(String::new, |words| unsent(words, *held));
            let asked = format!("{holder}{dropped}{asked}{unsent}");
            (offered.first().map(|(_, customer)| customer), asked)
        }
        SettledAnswer::NoChat if answer.is_in_thread => {
            (None, "not sent. This number has no active chat".to_owned())
        }
        SettledAnswer::NoChat => (None, "not sent. No recent chat found".to_owned()),
        SettledAnswer::Attachment(customer) => {
            (customer.as_ref(), "not sent. Can't forward this attachment".to_owned())
        }
    };
    if answer.left > 0 {
        receipt += ". Your earlier reply wasn't sent";
    }
    if let Some(label) = link_label(&answer.settled) {
        receipt += &format!(". {label}:");
    }
    Some((chat.map(|customer| &customer.conversation), receipt))
}

fn forwarded(name: &str, count: usize, outlook: ReplyOutlook, notes: &str, clock: &CompanyClock) -> String {
    let count = if count > 1 { format!("{count} texts ") } else { String::new() };
    match outlook {
        ReplyOutlook::Sent => format!("{count}sent to {name}{notes}"),
        ReplyOutlook::Held(at) => {
            format!("scheduled to go to {name} at {}{notes}", clock.since(at))
        }
        ReplyOutlook::Undeliverable => format!("{count}saved in the chat with {name}{notes}"),
    }
}

/// Reminds the sender of what their choice will send.
fn unsent(oldest: &str, held: usize) -> String {
    let more = if held > 1 { format!(" and {} more", held - 1) } else { String::new() };
    format!(". Unsent: {}{more}", sms_answer::quoted(oldest))
}

/// Introduces the link that ends the receipt.
fn link_label(settled: &SettledAnswer) -> Option<String> {
    match settled {
        SettledAnswer::Sent { outlook: ReplyOutlook::Held(_), .. } => Some("To send it now".to_owned()),
        SettledAnswer::Attachment(Some(customer)) => {
            Some(format!("Type or record it in the chat with {}", whole(customer)))
        }
        SettledAnswer::Attachment(None) | SettledAnswer::NoChat => Some("All chats".to_owned()),
        _ => None,
    }
}

/// Names the teammate assigned to the chat, if any.
fn colleague_with(chat: &Conversation, answer: &SmsAnswer, names: &Names) -> String {
    match chat.assignee() {
        Some(Assignee::Recipient(id)) if id != answer.sender.id => {
            format!("assigned to {}; ", names.recipient(id))
        }
        _ => String::new(),
    }
}

/// Quotes a teammate's earlier reply, so the two don't promise different things.
fn after(message: &Message, names: &Names) -> String {
    let who = match (message.author_id, message.recipient_id) {
        (Some(user), _) => names.of(user),
        (None, Some(recipient)) => names.recipient(recipient),
        (None, None) => "Someone",
    };
    let words: String = single_line(&message.marked()).take(ANSWER_CHARS).collect();
    format!(". {who} just replied: \"{}\"", words.trim_end())
}

fn question(choices: &[(usize, String)], has_words: bool, wants_number_alone: bool) -> String {
    let listed: Vec<_> = choices.iter().map(|(number, customer)| format!("{number} {customer}")).collect();
    let listed = listed.join(", ");
    match choices {
        _ if wants_number_alone && has_words => format!("text just a number: {listed}, 0 to discard"),
        _ if wants_number_alone => format!("text just a number: {listed}"),
        [(number, customer)] if has_words => {
            format!("send to {customer}? Text {number} for yes, 0 for no")
        }
        [(number, customer)] => format!("text {number} to claim the chat with {customer}"),
        _ if has_words => format!("who's it for? Text {listed}, 0 to discard"),
        _ => format!("which chat? Text {listed}"),
    }
}

/// Labels the offered customers. Duplicate labels are disambiguated by message text, then by message time.
fn choices(offered: &[(usize, TextedCustomer)], clock: &CompanyClock) -> Vec<(usize, String)> {
    let labels: Vec<String> = offered.iter().map(|(_, customer)| label(customer)).collect();
    let labels: Vec<String> = offered
        .iter()
        .zip(&labels)
        .map(|((_, customer), own)| {
            let alike = offered.iter().zip(&labels).filter(|(_, other)| *other == own);
            let said: Vec<&str> =
                alike.filter_map(|((_, other), _)| Some(&*other.last_words.as_ref()?.0)).collect();
            match &customer.last_words {
                Some((words, _)) if said.len() > 1 => {
                    let telling = &words[sms_answer::same_beginning(&said)..];
                    sms_answer::label(customer.conversation.name.as_deref(), Some(telling), true)
                }
                _ => own.clone(),
            }
        })
        .collect();
    let choices = offered.iter().zip(&labels).map(|((number, customer), own)| {
        let is_shared = labels.iter().filter(|label| *label == own).count() > 1;
        let wrote_at = customer.last_words.as_ref().map(|(_, at)| clock.since(*at)).filter(|_| is_shared);
        let chat = &customer.conversation;
        let urgent =
            if chat.urgent_since.and(chat.needs_answer_since()).is_some() { " (URGENT)" } else { "" };
        (*number, wrote_at.map_or_else(|| own.clone(), |at| format!("{own} {at}")) + urgent)
    });
    choices.collect()
}

fn label(customer: &TextedCustomer) -> String {
    let last_words = customer.last_words.as_ref().map(|(words, _)| &**words);
    sms_answer::label(customer.conversation.name.as_deref(), last_words, customer.needs_words)
}

/// The label for a single customer, where the full name fits.
fn whole(customer: &TextedCustomer) -> String {
    let words = customer.last_words.as_ref().map(|(words, _)| sms_answer::quoted(words));
    match (&customer.conversation.name, words) {
        (Some(name), Some(words)) if customer.needs_words => format!("{name} ({words})"),
        (Some(name), _) => name.clone(),
        (None, words) => words.unwrap_or_else(|| label(customer)),
    }
}
