//! The words of a receipt. The composer adds the link that follows them.

use super::labels::{full_label, full_name};
use super::question::{self, quote_all};
use crate::business::local_time::BusinessClock;
use crate::conversations::files::{Attachment, FileKind};
use crate::conversations::lifecycle::Assignee;
use crate::conversations::recovery::Staleness;
use crate::ids::ConversationId;
use crate::notices::templates::REPLY_CHARS_MAX;
use crate::offline_replies::ReplyForecast;
use crate::staff_texts::outcome::{
    ERASED, EarlierReply, PassStatus, StaffText, StaffTextOutcome, TextedCustomer,
};
use crate::staff_texts::{Command, Reason};
use crate::team::names::TeamNames;
use crate::text::labels::quote_excerpt;

#[derive(Debug)]
pub struct Receipt {
    /// The chat that its link opens. Without one, the link opens the chat list.
    pub chat: Option<ConversationId>,
    pub text: String,
}

/// `None` if there's nothing to report.
pub fn compose(reply: &StaffText, names: &TeamNames, clock: &BusinessClock) -> Option<Receipt> {
    const RATE_LIMIT_WARNING: &str =
        "too many texts. Any more may be dropped without notice. Use the chat links for 15 minutes";

    let response = format_response(reply, names, clock);
    if !reply.is_rate_limit_reached {
        return response;
    }

    Some(match response {
        Some(Receipt { chat, text }) => {
            Receipt { chat, text: format!("{RATE_LIMIT_WARNING}. This one: {text}") }
        }
        None => Receipt { chat: None, text: format!("{RATE_LIMIT_WARNING}. {}:", chat_list_label(reply)) },
    })
}

/// Files are fetched after their text is forwarded, so a failed file needs a separate receipt.
pub fn file_not_delivered(chat: ConversationId, customer: Option<&str>, files: &[Attachment]) -> Receipt {
    let what = if files.iter().all(|file| file.kind == FileKind::Photo) { "photo" } else { "file" };
    let customer = customer.unwrap_or("the customer");
    Receipt { chat: Some(chat), text: format!("{what} not delivered to {customer}. Send it in the chat:") }
}

/// What happened, what wasn't sent, and then any question.
fn format_response(reply: &StaffText, names: &TeamNames, clock: &BusinessClock) -> Option<Receipt> {
    let (customer, mut receipt) = match (format_outcome(reply, names, clock), &reply.open_question) {
        (None, None) => return None,
        (None, Some(question)) => {
            let first = question.options.first().map(|option| &option.customer);
            let assignee = first.map_or_default(|first| assignee_note(first, reply, names));
            (first, question::who_gets(question, reply.is_in_thread, clock) + &assignee)
        }
        (Some((customer, outcome)), None) => (customer, outcome),
        (Some((customer, outcome)), Some(question)) => (
            customer,
            format!("{outcome}. Still not sent: {}", question::who_gets(question, reply.is_in_thread, clock)),
        ),
    };

    if !reply.unsent.is_empty() {
        receipt += &list_unsent(reply);
    }
    if reply.has_unsent_lines {
        receipt += ". Your other lines weren't sent";
    }
    if let Some(question) = &reply.open_question {
        receipt += &question::advice(question);
    }
    if let Some(label) = link_label(reply) {
        receipt += &format!(". {label}:");
    }

    let chat = customer.filter(|customer| customer.may_open).map(|customer| customer.id);
    Some(Receipt { chat, text: receipt })
}

/// `None` if the outcome needs no words.
fn format_outcome<'a>(
    reply: &'a StaffText,
    names: &TeamNames,
    clock: &BusinessClock,
) -> Option<(Option<&'a TextedCustomer>, String)> {
    Some(match &reply.outcome {
        StaffTextOutcome::Quiet => return None,
        StaffTextOutcome::Sent { is_confirmed: false, previous_reply: None, is_shortened: false, .. }
            if reply.unsent.is_empty() && !reply.has_unsent_lines && reply.open_question.is_none() =>
        {
            return None;
        }
        StaffTextOutcome::Sent {
            customer,
            texts,
            previous_reply,
            outlook,
            is_shortened,
            pass_status,
            ..
        } => {
            let mut notes = previous_reply
                .as_ref()
                .map_or_else(String::new, |earlier| earlier_reply_note(earlier, names, clock));
            if *is_shortened {
                notes += &format!(". Texts are shortened to {REPLY_CHARS_MAX} characters plus a link");
            }
            notes += match pass_status {
                PassStatus::Available => ". It's yours now. Can't go? Text PASS",
                PassStatus::Passed => ". It's still unclaimed. If you're going, text 1",
                PassStatus::TakenOver => ". Your teammate still has it",
                PassStatus::Unavailable => "",
            };
            let subject = what_was_sent(customer, texts, reply);
            (Some(customer), subject + &format_forwarded(&full_label(customer), *outlook, &notes, clock))
        }
        StaffTextOutcome::Claimed { customer, by, can_pass } => {
            let who = match by {
                None => "you",
                Some(Assignee::User(id)) => names.user(*id),
                Some(Assignee::Recipient(id)) => names.recipient(*id),
            };
            let offer = if *can_pass { ". Can't go? Text PASS" } else { "" };
            (Some(customer), format!("{who} claimed the chat with {}{offer}", full_label(customer)))
        }
        StaffTextOutcome::Closed(customer) => {
            (Some(customer), format!("the chat with {} is already closed", full_label(customer)))
        }
        StaffTextOutcome::NoReplyNeeded(customer) => (
            Some(customer),
            format!("no more reminders about {}. Nothing was sent to them", full_label(customer)),
        ),
        StaffTextOutcome::NeedsClaim { customer, label, can_claim } => {
            let next_step = if *can_claim {
                format!(
                    "To end it, text {}, then {}",
                    Command::Claim.example(Some(label)),
                    Command::Done.example(Some(label))
                )
            } else {
                "Only the teammate who has it can end it".to_owned()
            };
            (
                Some(customer),
                format!(
                    "the chat with {} is urgent, and you haven't claimed it. {next_step}",
                    full_label(customer)
                ),
            )
        }
        StaffTextOutcome::MarkedNotUrgent { customer, label, .. } => {
            let block = question::offer_to_block(customer, label, reply.is_in_thread);
            let name = full_label(customer);
            (Some(customer), format!("the chat with {name} is marked not urgent{block}"))
        }
        StaffTextOutcome::Blocked { customer, covers_network } => {
            let network = if *covers_network {
                ". Until midnight, you'll get at most one ordinary and one urgent text an hour about their IP, except hazards"
            } else {
                ""
            };
            let name = full_label(customer);
            (Some(customer), format!("blocked the chat with {name}, except for safety hazards{network}"))
        }
        StaffTextOutcome::Passed { customer, was_with_team: true } => (
            Some(customer),
            format!(
                "your team was already alerted about {}. No one has claimed it yet",
                full_label(customer)
            ),
        ),
        StaffTextOutcome::Passed { customer, .. } => {
            (Some(customer), format!("alerting everyone else about {}", full_label(customer)))
        }
        StaffTextOutcome::NoOneToAlert(customer) => {
            (Some(customer), format!("there's no one else to alert about {}", full_label(customer)))
        }
        StaffTextOutcome::NeedsName(request) => {
            let first = request.options.first().map(|option| &option.customer);
            (first, question::which_chat(request, reply.is_in_thread, clock))
        }
        StaffTextOutcome::Declined(reason) => (None, explain(*reason, reply).to_owned()),
        StaffTextOutcome::UnsupportedAttachment(customer) => {
            (customer.as_ref(), "not sent. Can't forward this attachment".to_owned())
        }
    })
}

fn list_unsent(reply: &StaffText) -> String {
    const STALE_QUOTES_MAX: usize = 4;
    let StaffTextOutcome::Declined(Reason::Stale(cause)) = reply.outcome else {
        // The sender may have just retyped one of them, and mustn't doubt that the new one went out.
        let was_sent = matches!(reply.outcome, StaffTextOutcome::Sent { .. });
        let earlier = if was_sent { "your earlier " } else { "" };
        return format!(". Not sent: {earlier}{}", quote_all(&reply.unsent));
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
        Reason::Discarded => "discarded",
        Reason::AskedForHelp if reply.is_in_thread => {
            "text your message, or 1 to claim, 0 for no reply needed, PASS, not urgent, or spam"
        }
        Reason::AskedForHelp => {
            "to write to a customer, start with their name or digits and a colon: \"Ada: On my way\". Commands need \
             no colon: \"Ada 1\" to claim, \"Ada done\", \"Ada PASS\", \"Ada not urgent\", or \"Ada spam\""
        }
        Reason::Expired => "no customer chosen in 15 minutes",
        Reason::Stray if reply.is_in_thread => "no question is open. Text your whole message again",
        Reason::Stray => "no question is open. To write to a customer, start with their name and a colon",
        Reason::NoEmergency => "PASS is only for urgent chats, so nothing changed",
        Reason::NeedsReply => "the chat isn't done, because the customer has written again",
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

/// Empty for a single text, unless it may have been meant as the answer to our question: "Ben please".
fn what_was_sent(customer: &TextedCustomer, texts: &[String], reply: &StaffText) -> String {
    let likeliest = reply.open_question.as_ref().and_then(|question| question.options.first());
    let may_be_answer = likeliest.is_some_and(|option| option.customer.id == customer.id);

    match texts {
        [_] if may_be_answer => format!("{} ", quote_all(texts)),
        [] | [_] => String::new(),
        several => format!("{} texts ", several.len()),
    }
}

fn format_forwarded(name: &str, outlook: ReplyForecast, notes: &str, clock: &BusinessClock) -> String {
    match outlook {
        ReplyForecast::Sent => format!("sent to {name}{notes}"),
        ReplyForecast::Held(at) => format!("scheduled to go to {name} at {}{notes}", clock.format_past(at)),
        ReplyForecast::Undeliverable => format!("saved in the chat with {name}{notes}"),
    }
}

/// Introduces the link that ends the receipt.
fn link_label(reply: &StaffText) -> Option<String> {
    match &reply.outcome {
        StaffTextOutcome::Sent { outlook: ReplyForecast::Held(_), .. } => Some("To send it now".to_owned()),
        StaffTextOutcome::Blocked { .. } => Some("To undo".to_owned()),
        StaffTextOutcome::UnsupportedAttachment(Some(customer)) => {
            Some(format!("Type or record it in the chat with {}", full_label(customer)))
        }
        StaffTextOutcome::UnsupportedAttachment(None) | StaffTextOutcome::Declined(_) => {
            Some(chat_list_label(reply).to_owned())
        }
        _ => None,
    }
}

/// The inbox takes a login. Without one, the link lists the chats that other links have opened.
const fn chat_list_label(reply: &StaffText) -> &'static str {
    if reply.sender.user_id.is_some() { "All chats" } else { "Chats you've opened" }
}

/// Names the teammate assigned to the chat, if any.
fn assignee_note(customer: &TextedCustomer, reply: &StaffText, names: &TeamNames) -> String {
    match customer.chat.assignee() {
        Some(Assignee::Recipient(id)) if id != reply.sender.id => {
            format!(". {} is assigned to {}", full_name(customer), names.recipient(id))
        }
        _ => String::new(),
    }
}

/// Quotes a teammate's earlier reply, so the two don't promise different things.
fn earlier_reply_note(reply: &EarlierReply, names: &TeamNames, clock: &BusinessClock) -> String {
    let who = match (reply.user_id, reply.recipient_id) {
        (Some(user), _) => names.user(user),
        (None, Some(recipient)) => names.recipient(recipient),
        (None, None) => "Someone",
    };
    let time = clock.format_past(reply.at);
    format!(". {who} replied at {time}: {}", quote_excerpt(&reply.text))
}
