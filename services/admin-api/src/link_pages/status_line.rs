//! A chat's status line, shared by the chat page and the list.

use deskbell_domain::RecipientId;
use deskbell_domain::business::local_time::BusinessClock;
use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::delivery::Delivery;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_store::model::conversation::{Assignee, Conversation};
use maud::{Html, html};

use crate::view::delivery::{DeliveryStep, step};
use crate::view::user::Names;

pub(super) fn is_waiting(chat: &Conversation) -> bool {
    chat.needs_reply_since().is_some()
}

/// For example "Urgent · assigned to Sam, waiting since 2:02 PM".
pub(super) fn status_line(
    chat: &Conversation,
    viewer: RecipientId,
    names: &Names,
    clock: &BusinessClock,
) -> Html {
    let assignment = chat.assignee().map(|assignee| match assignee {
        Assignee::Recipient(id) if id == viewer => "assigned to you".to_owned(),
        Assignee::User(id) if names.linked_user(viewer) == Some(id) => "assigned to you".to_owned(),
        assignee => format!("assigned to {}", names.assignee(assignee)),
    });

    let since = if is_waiting(chat) { chat.waiting_since } else { None };
    let wait = since.map(|since| format!("waiting since {}", clock.format_time(since)));
    let wait = wait.or(chat.has_undelivered_reply().then(|| "reply not delivered".to_owned()));
    let parts: Vec<String> = assignment.into_iter().chain(wait).collect();

    html! {
        @if chat.urgent_since.is_some() && is_waiting(chat) { strong.urgent { "Urgent" } " · " }
        @if chat.is_blocked {
            "blocked: only safety hazards notify you until you unblock or reply"
        } @else if chat.status == ConversationStatus::Closed {
            "closed: reply to reopen"
        } @else if parts.is_empty() {
            "open"
        } @else {
            (parts.join(", "))
        }
    }
}

/// For example, "Texted you and Mia", which shows who else knows about the chat. `None` until a text is sent.
pub(super) fn texted_summary(deliveries: &[Delivery], viewer: RecipientId) -> Option<String> {
    let was_sent = |text: &&Delivery| {
        matches!(step(text.state), DeliveryStep::Sending | DeliveryStep::Sent | DeliveryStep::Delivered)
    };
    let texts = deliveries.iter().filter(|text| matches!(text.kind, NoticeKind::Chat(_)) && text.is_text());
    let mut names = Vec::new();
    for text in texts.filter(was_sent) {
        let name = if text.recipient_id == Some(viewer) { "you" } else { &text.recipient_name };
        if !names.contains(&name) {
            names.push(name);
        }
    }
    names.sort_by_key(|name| (*name != "you", *name));
    Some(match names.split_last()? {
        (only, []) => format!("Texted {only}"),
        (last, others) => format!("Texted {} and {last}", others.join(", ")),
    })
}
