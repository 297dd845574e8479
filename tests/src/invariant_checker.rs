//! Checks the invariants of every test: nothing is lost, duplicated or dropped without a reason.
//!
//! It compares three independent records: what customers sent ([`SentMessage`]), what is stored ([`Stored`]),
//! and what Twilio was asked to send ([`Text`]). It is a pure function, so that it can be tested itself.

mod database_snapshot;
mod messages;
mod notices;
mod violation;

pub use database_snapshot::{
    Attempt, DatabaseSnapshot, Delivery, Event, Message, RecordedEvent, Stored, Text, texts,
};
pub use violation::Violation;

/// Only meaningful once the deployment has settled.
pub fn violations(snapshot: &DatabaseSnapshot) -> Vec<Violation> {
    let rules = [
        messages::check_stored_once,
        messages::check_sequence,
        notices::check_published,
        notices::check_planned,
        notices::check_settled,
        notices::check_texts,
    ];
    rules.iter().flat_map(|rule| rule(snapshot)).collect()
}

#[cfg(test)]
mod tests;
