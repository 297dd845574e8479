//! Records what customers sent and what was acknowledged, for the checker.

use std::sync::{Mutex, MutexGuard};

use uuid::Uuid;

#[derive(Debug, Clone)]
pub struct SentMessage {
    pub client_message_id: Uuid,
    pub body: String,
    /// The conversation and sequence number, if acknowledged.
    pub acknowledged: Option<(Uuid, i64)>,
}

#[derive(Debug, Default)]
pub struct Ledger(Mutex<Vec<SentMessage>>);

impl Ledger {
    pub(crate) fn record_send(&self, client_message_id: Uuid, body: &str) {
        let entry = SentMessage { client_message_id, body: body.to_owned(), acknowledged: None };
        self.entries().push(entry);
    }

    pub(crate) fn record_ack(&self, client_message_id: Uuid, conversation_id: Uuid, seq: i64) {
        let mut entries = self.entries();
        let entry = entries.iter_mut().rev().find(|entry| entry.client_message_id == client_message_id);
        entry.expect("acknowledged message was sent").acknowledged = Some((conversation_id, seq));
    }

    pub fn ack_count(&self) -> usize {
        self.entries().iter().filter(|entry| entry.acknowledged.is_some()).count()
    }

    pub fn sent(&self) -> Vec<SentMessage> {
        self.entries().clone()
    }

    fn entries(&self) -> MutexGuard<'_, Vec<SentMessage>> {
        self.0.lock().expect("ledger lock is not poisoned")
    }
}
