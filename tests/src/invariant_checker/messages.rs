//! Every acknowledged message is stored once, unchanged, at the acknowledged position.

use std::collections::{BTreeMap, HashMap};

use deskbell_domain::conversations::markers::FORM_PREFIX;
use deskbell_domain::conversations::removal::body_after_removal;
use uuid::Uuid;

use super::{DatabaseSnapshot, Message, Violation};
use crate::SentMessage;

pub(super) fn check_stored_once(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let mut stored: HashMap<Uuid, Vec<&Message>> = HashMap::new();
    // The server chooses a form submission's ID, so the ledger doesn't have it.
    let is_from_widget =
        |message: &&Message| message.author == "visitor" && !message.body.starts_with(FORM_PREFIX);
    for message in snapshot.stored.messages.iter().filter(is_from_widget) {
        stored.entry(message.client_message_id).or_default().push(message);
    }

    // A retried message has several entries; prefer the acknowledged one.
    let mut sent: HashMap<Uuid, &SentMessage> = HashMap::new();
    for entry in &snapshot.sent {
        let known = sent.entry(entry.client_message_id).or_insert(entry);
        if entry.acknowledged.is_some() {
            *known = entry;
        }
    }

    let unexpected = stored.keys().filter(|id| !sent.contains_key(id)).map(|id| Violation::NeverSent(*id));
    let mismatches = sent.values().flat_map(|sent| check_message(sent, stored.get(&sent.client_message_id)));
    unexpected.chain(mismatches).collect()
}

fn check_message(sent: &SentMessage, stored: Option<&Vec<&Message>>) -> Option<Violation> {
    let id = sent.client_message_id;
    match (stored.map(Vec::as_slice), sent.acknowledged) {
        (None | Some([]), None) => None,
        (None | Some([]), Some(_)) => Some(Violation::Lost(id)),
        (Some([message]), acknowledged) => {
            if message.body != sent.body && message.body != body_after_removal(&sent.body) {
                return Some(Violation::Altered(id));
            }
            let position = (message.conversation_id, message.seq);
            acknowledged.filter(|expected| *expected != position).map(|_| Violation::Misplaced(id))
        }
        (Some(_), _) => Some(Violation::Duplicated(id)),
    }
}

pub(super) fn check_sequence(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let mut numbers: BTreeMap<Uuid, Vec<i64>> = BTreeMap::new();
    for message in &snapshot.stored.messages {
        numbers.entry(message.conversation_id).or_default().push(message.seq);
    }
    let is_contiguous = |numbers: &mut Vec<i64>| {
        numbers.sort_unstable();
        numbers.iter().zip(1..).all(|(number, expected)| *number == expected)
    };
    let with_gap =
        numbers.into_iter().filter_map(|(id, mut numbers)| (!is_contiguous(&mut numbers)).then_some(id));
    with_gap.map(Violation::Gap).collect()
}
