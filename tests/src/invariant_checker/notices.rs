//! Every event is recorded, every notice reaches a final state with a reason, and none is sent twice unflagged.

use std::collections::{BTreeSet, HashMap, HashSet};

use deskbell_domain::conversations::markers::ANSWERED_CALL;
use uuid::Uuid;

use super::{DatabaseSnapshot, Delivery, Violation};

/// The kinds that announce a new conversation.
const ANNOUNCEMENTS: [&str; 2] = ["new_chat", "offline_hours"];
/// The kind that announces a conversation whose first message is urgent.
const URGENT: &str = "urgent_chat";

pub(super) fn check_published(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let recorded: HashSet<Uuid> = snapshot.stored.recorded.iter().map(|recorded| recorded.id).collect();
    let events = snapshot.stored.events.iter();
    events
        .filter_map(|event| match &event.published_at {
            None => Some(Violation::Unpublished(event.id)),
            Some(_) if !recorded.contains(&event.id) => Some(Violation::Unrecorded(event.id)),
            Some(_) => None,
        })
        .collect()
}

pub(super) fn check_planned(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let deliveries = &snapshot.stored.deliveries;
    let mut announced: HashMap<Uuid, BTreeSet<Uuid>> = HashMap::new();
    let mut urgent: HashSet<Uuid> = HashSet::new();
    let mut held: HashSet<Uuid> = HashSet::new();
    for delivery in deliveries {
        let Some(conversation_id) = delivery.conversation_id else { continue };
        // While after-hours chats are turned off, they're announced at opening.
        let is_held = delivery.kind == "offline_hours" && delivery.reason.as_deref() == Some("type_off");
        if is_held {
            held.insert(conversation_id);
        } else if ANNOUNCEMENTS.contains(&&*delivery.kind) {
            announced.entry(conversation_id).or_default().insert(delivery.event_id);
        } else if delivery.kind == URGENT {
            urgent.insert(conversation_id);
        }
    }

    let started: BTreeSet<Uuid> = snapshot
        .stored
        .messages
        .iter()
        .filter(|message| message.seq == 1 && message.author != "agent" && message.body != ANSWERED_CALL)
        .map(|message| message.conversation_id)
        .collect();
    let unannounced =
        started.iter().filter(|id| !announced.contains_key(id) && !urgent.contains(id) && !held.contains(id));

    let transfers = |id: &Uuid| {
        snapshot
            .stored
            .transfers
            .iter()
            .filter(|transfer| transfer.target == format!("conversation:{id}"))
            .count()
    };
    // A recipient is notified of what they missed when they opt back in, or when an outage ends.
    let missed = |id: &Uuid| {
        let of_chat = deliveries.iter().filter(|delivery| delivery.conversation_id == Some(*id));
        of_chat
            .filter(|delivery| {
                matches!(
                    delivery.reason.as_deref(),
                    Some("recipient_disabled" | "opted_out" | "carrier_refused")
                )
            })
            .count()
    };
    let twice = announced
        .iter()
        .filter(|(id, events)| events.len() > 1 + transfers(id) + missed(id))
        .map(|(id, _)| id);

    unannounced
        .map(|id| Violation::Unannounced(*id))
        .chain(twice.map(|id| Violation::AnnouncedTwice(*id)))
        .chain(check_duplicates(deliveries))
        .collect()
}

/// A push is sent in addition to its text, to any number of devices, and may be repeated.
fn is_push(delivery: &Delivery) -> bool {
    delivery.provider == "push"
}

fn check_duplicates(deliveries: &[Delivery]) -> Vec<Violation> {
    let mut seen = HashSet::new();
    // If two recipients share a number, one is notified and the other's notice is suppressed.
    let live = deliveries.iter().filter(|delivery| delivery.state != "suppressed");
    let channel = |delivery: &Delivery| (is_push(delivery), delivery.provider == "call");
    let duplicates =
        live.filter(|delivery| !seen.insert((delivery.event_id, &delivery.phone, channel(delivery))));
    duplicates.map(|delivery| Violation::PlannedTwice(delivery.event_id)).collect()
}

pub(super) fn check_settled(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let deliveries = snapshot.stored.deliveries.iter();
    deliveries
        .filter_map(|delivery| match delivery.state.as_str() {
            "accepted" | "sent" | "delivered" | "simulated" => None,
            "suppressed" | "failed" | "undelivered" | "unknown" => {
                let lacks_reason = delivery.reason.as_deref().unwrap_or_default().is_empty();
                lacks_reason.then(|| Violation::Unexplained(delivery.id, delivery.state.clone()))
            }
            _ => Some(Violation::Unsettled(delivery.id, delivery.state.clone())),
        })
        .collect()
}

pub(super) fn check_texts(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let notice_of: HashMap<Uuid, Uuid> =
        snapshot.stored.attempts.iter().map(|attempt| (attempt.id, attempt.delivery_id)).collect();
    let mut texts: HashMap<Uuid, usize> = HashMap::new();
    let mut violations = Vec::new();
    for text in &snapshot.texts {
        match text.attempt_id.and_then(|attempt_id| notice_of.get(&attempt_id)) {
            Some(notice) => *texts.entry(*notice).or_default() += 1,
            None => violations.push(Violation::Unaccounted(text.sid.clone())),
        }
    }

    let mismatches =
        snapshot.stored.deliveries.iter().filter(|delivery| !is_push(delivery)).filter_map(|delivery| {
            let id = delivery.id;
            let texts = texts.get(&delivery.id).copied().unwrap_or(0);
            // A text that failed at the carrier can be canceled before its retry.
            let failed = usize::from(delivery.resend.as_deref() == Some("after_carrier_failure"));
            match delivery.state.as_str() {
                _ if texts > 1 && delivery.resend.is_none() => Some(Violation::TextedTwice(id, texts)),
                "suppressed" | "simulated" if texts > failed => {
                    Some(Violation::TextedWhileSuppressed(id, delivery.state.clone()))
                }
                "accepted" | "sent" | "delivered" | "undelivered" if texts == 0 => {
                    Some(Violation::NeverTexted(id, delivery.state.clone()))
                }
                _ => None,
            }
        });
    violations.extend(mismatches);
    violations
}
