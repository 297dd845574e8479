//! Inbound SMS. Each is processed once, however often and by whichever route it is reported.

use deskbell_domain::Timestamp;

use crate::backend::{Store, change, read};
use crate::error::StoreResult;
use crate::model::inbound_sms::{SmsWish, TakenIn};
use crate::model::sms_answer::InboundSms;

impl Store {
    /// Stores an SMS until it is settled. Returns false if it is a duplicate or belongs to no chat.
    pub async fn keep_sms_answer(&self, sms: &InboundSms<'_>) -> StoreResult<bool> {
        change!(self, |conn, queries| queries::notices::inbound_sms::keep(conn, sms))
    }

    /// Applies a keyword such as STOP, unless the sender has sent a later one.
    pub async fn heed_sms(&self, sms: &InboundSms<'_>, wish: SmsWish) -> StoreResult<TakenIn> {
        change!(self, |conn, queries| queries::notices::inbound_sms::heed(conn, sms, wish))
    }

    /// When recording of SMS ids began; `None` if that was long ago.
    pub async fn inbound_sms_noted_since(&self) -> StoreResult<Option<Timestamp>> {
        read!(self, |conn, queries| queries::notices::inbound_sms::noted_since(conn))
    }

    pub async fn forget_inbound_sms(&self, before: Timestamp) -> StoreResult<usize> {
        change!(self, |conn, queries| queries::notices::inbound_sms::forget(conn, before))
    }
}
