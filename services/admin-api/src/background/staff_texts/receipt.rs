//! Builds receipt texts for staff SMS replies.

use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::recovery::Staleness;
use deskbell_domain::notices::templates::REPLY_CHARS_MAX;
use deskbell_domain::offline_replies::ReplyForecast;
use deskbell_domain::staff_texts::Reason;
use deskbell_domain::text::labels::quote_excerpt;
use deskbell_store::model::conversation::{Assignee, Conversation, Message};
use deskbell_store::model::staff_text::{ERASED, StaffText, StaffTextOutcome, TextedCustomer};

use super::labels::{full_label, full_name, label};
use super::question::{self, quote_all};
use crate::view::user::Names;

/// Returns the receipt and its chat, or `None` if there's nothing to report.
pub(super) fn build<'a>(
    reply: &'a StaffText,
    names: &Names,
    clock: &BusinessClock,
) -> Option<(Option<&'a Conversation>, String)> {
    const RATE_LIMIT_WARNING: &str =
        "too many texts. Any more may be dropped without notice. Use the chat links for 15 minutes";
    match (format_outcome(reply, names, clock), reply.is_rate_limit_reached) {
        (receipt, false) => receipt,
        (Some((chat, receipt)), true) => Some((chat, format!("{RATE_LIMIT_WARNING}. This one: {receipt}"))),
        (None, true) => Some((None, format!("{RATE_LIMIT_WARNING}. All chats:"))),
    }
}

fn format_outcome<'a>(
    reply: &'a StaffText,
    names: &Names,
    clock: &BusinessClock,
) -> Option<(Option<&'a Conversation>, String)> {
    let (chat, mut receipt) = match &reply.outcome {
        StaffTextOutcome::Quiet | StaffTextOutcome::Dismissed(_) => return None,
        StaffTextOutcome::Sent { is_confirmed: false, previous_reply: None, is_shortened: false, .. }
            if reply.unsent.is_empty() =>
        {
            return None;
        }
        StaffTextOutcome::Sent { customer, messages, previous_reply, outlook, is_shortened, .. } => {
            let mut notes = previous_reply
                .as_ref()
                .map_or_else(String::new, |message| earlier_reply_note(message, names, clock));
            if *is_shortened {
                notes += &format!(". Texts are shortened to {REPLY_CHARS_MAX} characters plus a link");
            }
            (Some(customer), format_forwarded(&full_label(customer), messages.len(), *outlook, &notes, clock))
        }
        StaffTextOutcome::Claimed { customer, by } => {
            let who = match by {
                None => "you",
                Some(Assignee::User(id)) => names.user_name(*id),
                Some(Assignee::Recipient(id)) => names.recipient(*id),
            };
            (Some(customer), format!("{who} claimed the chat with {}", full_label(customer)))
        }
        StaffTextOutcome::Closed(customer) => {
            (Some(customer), format!("the chat with {} is already closed", full_label(customer)))
        }
        StaffTextOutcome::Question(question) => {
            let first = question.options.first().map(|(_, customer)| customer);
            let assignee = first.map(|first| assignee_note(first, reply, names)).unwrap_or_default();
            (first.or(question.latest.as_ref()), question::format(question, clock) + &assignee)
        }
        StaffTextOutcome::UrgencyQuestion { customer, words, offer } => {
            (Some(customer), question::format_urgency(customer, words.as_deref(), *offer))
        }
        StaffTextOutcome::MarkedNotUrgent { customer, .. } => {
            (Some(customer), format!("the chat with {} is marked not urgent", full_label(customer)))
        }
        StaffTextOutcome::Declined(reason) => (None, explain(*reason, reply).to_owned()),
        StaffTextOutcome::UnsupportedAttachment(customer) => {
            (customer.as_ref(), "not sent. Can't forward this attachment".to_owned())
        }
    };

    if reply.leaves_emergency_unclaimed {
        receipt += ". An urgent chat is still unclaimed. Text 1 to claim it";
    }
    if !reply.unsent.is_empty() {
        receipt += &list_unsent(reply);
    }
    if let Some(number) = reply.number_to_send {
        let texts = if reply.unsent.len() > 1 { "them" } else { "it" };
        receipt += &format!(". Text {number} to send {texts}");
    }
    if let StaffTextOutcome::Question(question) = &reply.outcome {
        receipt += &question::advice(question);
    }
    if let Some(label) = link_label(&reply.outcome) {
        receipt += &format!(". {label}:");
    }

    let linked_chat = chat.filter(|customer| customer.may_open).map(|customer| &customer.conversation);
    Some((linked_chat, receipt))
}

fn list_unsent(reply: &StaffText) -> String {
    const STALE_QUOTES_MAX: usize = 4;
    let StaffTextOutcome::Declined(Reason::Stale(cause)) = reply.outcome else {
        return format!(". Not sent: {}", quote_all(&reply.unsent));
    };
    let status = if cause == Staleness::BeforeRestore { "May not have been sent" } else { "Not sent" };
    let earlier = reply.unsent.len().saturating_sub(STALE_QUOTES_MAX);
    let rest = if earlier > 0 { format!(", and {earlier} earlier") } else { String::new() };
    format!(". {status}: {}{rest}", quote_all(&reply.unsent[earlier..]))
}

fn explain(reason: Reason, reply: &StaffText) -> &'static str {
    if reply.unsent.iter().any(|text| text.contains(ERASED)) {
        return "a chat that it may have been for was deleted";
    }

    match reason {
        Reason::Discarded if reply.unsent.is_empty() => "nothing to discard. Sent replies can't be recalled",
        Reason::Discarded => "discarded",
        Reason::Expired => "no customer chosen in 15 minutes",
        Reason::TooLate => "that question expired. Text the customer's name, a colon, and your message",
        Reason::NeedsReply => {
            "can't dismiss a chat that's urgent or has a new message. Text 1 if you're on it"
        }
        Reason::StillUrgent => "the chat is still urgent, because the customer sent another urgent message",
        Reason::Stale(Staleness::BeforeRestore) => {
            "Deskbell was restored from a backup, so recent chats may be missing"
        }
        Reason::Stale(Staleness::Outage) => "Deskbell was down when you texted",
        Reason::TooManyHeld => "no customer chosen",
        Reason::NoChat if reply.is_in_thread => "this number has no active chat",
        Reason::NoChat => "no recent chat found",
    }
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

/// Introduces the link that ends the receipt.
fn link_label(settled: &StaffTextOutcome) -> Option<String> {
    match settled {
        StaffTextOutcome::Sent { outlook: ReplyForecast::Held(_), .. } => Some("To send it now".to_owned()),
        StaffTextOutcome::UnsupportedAttachment(Some(customer)) => {
            Some(format!("Type or record it in the chat with {}", full_label(customer)))
        }
        StaffTextOutcome::UnsupportedAttachment(None) | StaffTextOutcome::Declined(_) => {
            Some("All chats".to_owned())
        }
        _ => None,
    }
}

/// Names the teammate assigned to the chat, if any.
fn assignee_note(customer: &TextedCustomer, reply: &StaffText, names: &Names) -> String {
    match customer.conversation.assignee() {
        Some(Assignee::Recipient(id)) if id != reply.sender.id => {
            let name = full_name(customer).filter(|_| !customer.introduction.is_empty());
            format!(". {} is assigned to {}", name.unwrap_or_else(|| label(customer)), names.recipient(id))
        }
        _ => String::new(),
    }
}

/// Quotes a teammate's earlier reply, so the two don't promise different things.
fn earlier_reply_note(message: &Message, names: &Names, clock: &BusinessClock) -> String {
    let who = match (message.author_id, message.recipient_id) {
        (Some(user), _) => names.user_name(user),
        (None, Some(recipient)) => names.recipient(recipient),
        (None, None) => "Someone",
    };
    let time = clock.format_past(message.created_at);
    format!(". {who} replied at {time}: {}", quote_excerpt(&message.body_with_file_labels()))
}
