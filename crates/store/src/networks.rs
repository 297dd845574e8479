//! Per-network emergency limits. Data about customers' networks is kept for a day.

use deskbell_domain::notices::network::{DailySecret, EmergencyShare, NetworkShare};
use deskbell_domain::{MessageId, Timestamp};

use crate::backend::{Store, change};
use crate::error::StoreResult;
use crate::retention::forget;

/// An emergency that a message is about to raise.
#[derive(Clone, Debug)]
pub struct NewEmergency {
    pub message_id: MessageId,
    /// The networks that the message comes from.
    pub shares: Vec<NetworkShare>,
    /// Limit for a single address; 0 means unlimited.
    pub per_hour: u32,
    pub now: Timestamp,
}

impl Store {
    /// Returns the secret of the day ending at `ends_at`, storing `new` if that day has none yet.
    pub async fn daily_secret(&self, ends_at: Timestamp, new: DailySecret) -> StoreResult<DailySecret> {
        change!(self, |conn, queries| queries::conversations::networks::daily_secret(conn, ends_at, new))
    }

    pub async fn forget_daily_secrets(&self, now: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::conversations::networks::forget_secrets(conn, now))
    }

    pub async fn forget_emergencies(&self, before: Timestamp) -> StoreResult<usize> {
        forget!(self, |conn, queries| queries::conversations::networks::forget_emergencies(conn, before))
    }

    /// Counts an emergency unless its networks' share is used up. Returns the share as it was before.
    pub async fn count_emergency(&self, emergency: &NewEmergency) -> StoreResult<EmergencyShare> {
        change!(self, |conn, queries| queries::conversations::networks::count_emergency(conn, emergency))
    }

    /// Undoes the count for a message that was a duplicate or was not stored.
    pub async fn discount_emergency(&self, message_id: MessageId) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::conversations::networks::discount_emergency(conn, message_id))
    }
}
