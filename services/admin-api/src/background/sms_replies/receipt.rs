//! Builds receipt texts for staff SMS replies.

use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::message_input::single_line;
use deskbell_domain::conversations::sms_replies;
use deskbell_domain::notices::templates::REPLY_CHARS_MAX;
use deskbell_domain::offline_replies::ReplyForecast;
use deskbell_store::model::conversation::{Assignee, Conversation, Message};
use deskbell_store::model::sms_reply::{SmsReply, SmsReplyOutcome, TextedCustomer};

use crate::view::user::Names;

/// How much of a teammate's reply to quote.
const REPLY_PREVIEW_CHARS: usize = 40;

/// Returns the receipt and its chat, or `None` if there's nothing to report.
pub(super) fn build<'a>(
    reply: &'a SmsReply,
    names: &Names,
    clock: &BusinessClock,
) -> Option<(Option<&'a Conversation>, String)> {
    const RATE_LIMIT_WARNING: &str =
        "too many texts. Any more may be dropped without notice. Use the chat links for 10 minutes";
    match (format_outcome(reply, names, clock), reply.is_rate_limit_reached) {
        (receipt, false) => receipt,
        (Some((chat, receipt)), true) => Some((chat, format!("{RATE_LIMIT_WARNING}. This one: {receipt}"))),
        (None, true) => Some((None, format!("{RATE_LIMIT_WARNING}. All chats:"))),
    }
}

fn format_outcome<'a>(
    reply: &'a SmsReply,
    names: &Names,
    clock: &BusinessClock,
) -> Option<(Option<&'a Conversation>, String)> {
    let (chat, mut receipt) = match &reply.outcome {
        SmsReplyOutcome::Quiet => return None,
        SmsReplyOutcome::Discarded if reply.discarded == 0 => {
            let nothing = "nothing to discard. Sent replies can't be recalled. All chats:";
            return Some((None, nothing.to_owned()));
        }
        // This discards all of the sender's held texts, so the note below isn't needed.
        SmsReplyOutcome::Discarded => return Some((None, "discarded. All chats:".to_owned())),
        SmsReplyOutcome::Sent { is_confirmed: false, previous_reply: None, is_shortened: false, .. }
            if reply.discarded == 0 =>
        {
            return None;
        }
        SmsReplyOutcome::Sent { customer, messages, previous_reply, outlook, is_shortened, .. } => {
            let mut notes = previous_reply
                .as_ref()
                .map_or_else(String::new, |message| earlier_reply_note(message, names));
            if *is_shortened {
                notes += &format!(". Texts are shortened to {REPLY_CHARS_MAX} characters plus a link");
            }
            (Some(customer), format_forwarded(&full_label(customer), messages.len(), *outlook, &notes, clock))
        }
        SmsReplyOutcome::Claimed { customer, by } => {
            let who = match by {
                None => "you",
                Some(Assignee::User(id)) => names.user_name(*id),
                Some(Assignee::Recipient(id)) => names.recipient(*id),
            };
            (Some(customer), format!("{who} claimed the chat with {}", full_label(customer)))
        }
        SmsReplyOutcome::Closed(customer) => {
            (Some(customer), format!("a teammate closed the chat with {}", full_label(customer)))
        }
        SmsReplyOutcome::NeedsChoice { candidates, held, earlier, is_invalid_choice, is_dropped } => {
            let holder = match &candidates[..] {
                [(_, only)] => assignee_note(&only.conversation, reply, names),
                _ => String::new(),
            };
            let asked = format_prompt(&choice_labels(candidates, clock), *held > 0, *is_invalid_choice);
            let dropped = if *is_dropped { "last text discarded; " } else { "" };
            let unsent = earlier.as_deref().map_or_else(String::new, |words| unsent_note(words, *held));
            let asked = format!("{holder}{dropped}{asked}{unsent}");
            (candidates.first().map(|(_, customer)| customer), asked)
        }
        SmsReplyOutcome::NoChat if reply.is_in_thread => {
            (None, "not sent. This number has no active chat".to_owned())
        }
        SmsReplyOutcome::NoChat => (None, "not sent. No recent chat found".to_owned()),
        SmsReplyOutcome::UnsupportedAttachment(customer) => {
            (customer.as_ref(), "not sent. Can't forward this attachment".to_owned())
        }
    };
    if reply.discarded > 0 {
        receipt += ". Your earlier reply wasn't sent";
    }
    if let Some(label) = link_label(&reply.outcome) {
        receipt += &format!(". {label}:");
    }
    Some((chat.map(|customer| &customer.conversation), receipt))
}

fn format_forwarded(
    name: &str,
    count: usize,
    outlook: ReplyForecast,
    notes: &str,
    clock: &BusinessClock,
) -> String {
    let count = if count > 1 { format!("{count} texts ") } else { String::new() };
    match outlook {
        ReplyForecast::Sent => format!("{count}sent to {name}{notes}"),
        ReplyForecast::Held(at) => {
            format!("scheduled to go to {name} at {}{notes}", clock.format_past(at))
        }
        ReplyForecast::Undeliverable => format!("{count}saved in the chat with {name}{notes}"),
    }
}

/// Reminds the sender of what their choice will send.
fn unsent_note(oldest: &str, held: usize) -> String {
    let more = if held > 1 { format!(" and {} more", held - 1) } else { String::new() };
    format!(". Unsent: {}{more}", sms_replies::quote_excerpt(oldest))
}

/// Introduces the link that ends the receipt.
fn link_label(settled: &SmsReplyOutcome) -> Option<String> {
    match settled {
        SmsReplyOutcome::Sent { outlook: ReplyForecast::Held(_), .. } => Some("To send it now".to_owned()),
        SmsReplyOutcome::UnsupportedAttachment(Some(customer)) => {
            Some(format!("Type or record it in the chat with {}", full_label(customer)))
        }
        SmsReplyOutcome::UnsupportedAttachment(None) | SmsReplyOutcome::NoChat => {
            Some("All chats".to_owned())
        }
        _ => None,
    }
}

/// Names the teammate assigned to the chat, if any.
fn assignee_note(chat: &Conversation, reply: &SmsReply, names: &Names) -> String {
    match chat.assignee() {
        Some(Assignee::Recipient(id)) if id != reply.sender.id => {
            format!("assigned to {}; ", names.recipient(id))
        }
        _ => String::new(),
    }
}

/// Quotes a teammate's earlier reply, so the two don't promise different things.
fn earlier_reply_note(message: &Message, names: &Names) -> String {
    let who = match (message.author_id, message.recipient_id) {
        (Some(user), _) => names.user_name(user),
        (None, Some(recipient)) => names.recipient(recipient),
        (None, None) => "Someone",
    };
    let words: String = single_line(&message.body_with_file_labels()).take(REPLY_PREVIEW_CHARS).collect();
    format!(". {who} just replied: \"{}\"", words.trim_end())
}

fn format_prompt(choices: &[(usize, String)], has_held_text: bool, wants_number_alone: bool) -> String {
    let listed: Vec<_> = choices.iter().map(|(number, customer)| format!("{number} {customer}")).collect();
    let listed = listed.join(", ");
    match choices {
        _ if wants_number_alone && has_held_text => format!("text just a number: {listed}, 0 to discard"),
        _ if wants_number_alone => format!("text just a number: {listed}"),
        [(number, customer)] if has_held_text => {
            format!("send to {customer}? Text {number} for yes, 0 for no")
        }
        [(number, customer)] => format!("text {number} to claim the chat with {customer}"),
        _ if has_held_text => format!("who's it for? Text {listed}, 0 to discard"),
        _ => format!("which chat? Text {listed}"),
    }
}

/// Labels the offered customers. Duplicate labels are disambiguated by message text, then by message time.
fn choice_labels(offered: &[(usize, TextedCustomer)], clock: &BusinessClock) -> Vec<(usize, String)> {
    let labels: Vec<String> = offered.iter().map(|(_, customer)| label(customer)).collect();
    let labels: Vec<String> = offered
        .iter()
        .zip(&labels)
        .map(|((_, customer), own)| {
            let alike = offered.iter().zip(&labels).filter(|(_, other)| *other == own);
            let messages: Vec<&str> =
                alike.filter_map(|((_, other), _)| Some(&*other.last_message.as_ref()?.0)).collect();
            match &customer.last_message {
                Some((words, _)) if messages.len() > 1 => {
                    let distinct_part = &words[sms_replies::common_prefix_len(&messages)..];
                    sms_replies::label(customer.conversation.name.as_deref(), Some(distinct_part), true)
                }
                _ => own.clone(),
            }
        })
        .collect();
    let choices = offered.iter().zip(&labels).map(|((number, customer), own)| {
        let is_shared = labels.iter().filter(|label| *label == own).count() > 1;
        let wrote_at =
            customer.last_message.as_ref().map(|(_, at)| clock.format_past(*at)).filter(|_| is_shared);
        let chat = &customer.conversation;
        let urgent = if chat.urgent_since.and(chat.needs_reply_since()).is_some() { " (URGENT)" } else { "" };
        (*number, wrote_at.map_or_else(|| own.clone(), |at| format!("{own} {at}")) + urgent)
    });
    choices.collect()
}

fn label(customer: &TextedCustomer) -> String {
    let last_words = customer.last_message.as_ref().map(|(words, _)| &**words);
    sms_replies::label(customer.conversation.name.as_deref(), last_words, customer.needs_excerpt)
}

/// The label for a single customer, where the full name fits.
fn full_label(customer: &TextedCustomer) -> String {
    let words = customer.last_message.as_ref().map(|(words, _)| sms_replies::quote_excerpt(words));
    match (&customer.conversation.name, words) {
        (Some(name), Some(words)) if customer.needs_excerpt => format!("{name} ({words})"),
        (Some(name), _) => name.clone(),
        (None, words) => words.unwrap_or_else(|| label(customer)),
    }
}
