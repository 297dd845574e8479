//! SMS that somebody sent to us. Each is taken in once, however often and in whatever way it is heard of.

use deskbell_domain::Timestamp;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::inbound_sms::{SmsWish, TakenIn};
use crate::model::sms_answer::InboundSms;

impl Store {
    /// Keeps an SMS until it is settled; false when it was taken in before, or is for no chat.
    pub async fn keep_sms_answer(&self, sms: &InboundSms<'_>) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::inbound_sms::keep(conn, sms))
    }

    /// Does what an SMS asks for, unless its sender has asked for something else since.
    pub async fn heed_sms(&self, sms: &InboundSms<'_>, wish: SmsWish) -> StoreResult<TakenIn> {
        change!(self, |conn, queries| queries::inbound_sms::heed(conn, sms, wish))
    }

    /// Since when the ids of SMS are noted; none when that was long ago.
    pub async fn inbound_sms_noted_since(&self) -> StoreResult<Option<Timestamp>> {
        read!(self, |conn, queries| queries::inbound_sms::noted_since(conn))
    }

    /// Forgets the ids of what came in before: nobody will ask whether it is known.
    pub async fn forget_inbound_sms(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::inbound_sms::forget(conn, before))
    }
}
