//! Final checks on a text or mail to a customer, in the claiming transaction and under the sender's lock.

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use deskbell_domain::delivery::{AttemptOutcome, Delivery, DeliveryReason};
use deskbell_domain::notices::kind::NoticeKind;
use deskbell_domain::reaching::{
    LIMITS_LOOK_BACK, SentText, TRIED_FOR, check_limits, check_mail_limits, check_receipt_limit,
};
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::notices::circumstances;
use super::{Conn, reach, silenced};
use crate::model::claim::ClaimRequest;
use crate::model::delivery::delivery_columns;
use crate::model::reach::TextingSetup;
use crate::schema::{attempts, conversations, customer_reach, deliveries};

/// The day on which clocks go back.
const LONGEST_DAY: Duration = Duration::from_secs(25 * 3_600);

pub(crate) struct CustomerChecks {
    pub(crate) setup: TextingSetup,
    seen: HashMap<ConversationId, i64>,
    /// Chats whose wait is over.
    settled: HashSet<ConversationId>,
    addresses: HashMap<ConversationId, Option<String>>,
    silenced: Vec<(String, DeliveryReason)>,
    sent: Vec<SentText>,
    now: Timestamp,
}

impl CustomerChecks {
    pub(crate) async fn read(
        conn: &mut Conn,
        texts: &[Delivery],
        request: &ClaimRequest<'_>,
    ) -> QueryResult<Self> {
        let chats: Vec<ConversationId> = texts.iter().filter_map(|text| text.conversation_id).collect();
        let numbers: Vec<String> = texts.iter().map(|text| text.phone.clone()).collect();
        let seen: Vec<(ConversationId, i64)> = conversations::table
            .filter(conversations::id.eq_any(chats.clone()))
            .select((conversations::id, conversations::seen_by_visitor))
            .load(conn)
            .await?;
        let settled = circumstances::settled(conn, &chats).await?;
        let bound: Vec<(ConversationId, Option<String>, Option<String>)> = customer_reach::table
            .filter(customer_reach::conversation_id.eq_any(chats))
            .select((customer_reach::conversation_id, customer_reach::phone, customer_reach::email))
            .load(conn)
            .await?;
        Ok(Self {
            setup: reach::setup(conn, request.default_country).await?,
            seen: seen.into_iter().collect(),
            settled,
            addresses: bound
                .into_iter()
                .map(|(id, phone, email)| (id, if request.is_mail() { email } else { phone }))
                .collect(),
            silenced: silenced::among(conn, numbers.clone()).await?,
            sent: sent_lately(conn, numbers, request).await?,
            now: request.now,
        })
    }

    /// The error says why the text must no longer be sent.
    pub(crate) fn check(&self, text: &Delivery, segments: u32) -> Result<(), DeliveryReason> {
        let chat = text.conversation_id.ok_or(DeliveryReason::WrongNumber)?;
        let answers_a_text = text.facts.answer.as_ref().is_some_and(|answer| answer.answers_a_text);
        if !answers_a_text && self.seen.get(&chat).is_some_and(|seen| *seen >= text.answer_seq()) {
            return Err(DeliveryReason::Seen);
        }
        if self.addresses.get(&chat).and_then(Option::as_ref) != Some(&text.phone) {
            return Err(if text.is_mail() {
                DeliveryReason::WrongAddress
            } else {
                DeliveryReason::WrongNumber
            });
        }
        if let Some((_, reason)) = self.silenced.iter().find(|(address, _)| *address == text.phone) {
            return Err(*reason);
        }
        if self.now.since(text.created_at) >= TRIED_FOR {
            return Err(DeliveryReason::TooOld);
        }
        let this = as_sent(text, segments, self.now);
        if text.is_mail() {
            self.setup.rules().mailbox(Some(&text.phone))?;
            return check_mail_limits(&this, &self.sent, &self.setup.settings);
        }
        if text.kind == NoticeKind::CustomerReceipt {
            if self.settled.contains(&chat) {
                return Err(DeliveryReason::Answered);
            }
            check_receipt_limit(&this, &self.sent, &self.setup.settings)?;
        }
        self.setup.rules().number(Some(&text.phone))?;
        check_limits(&this, &self.sent, &self.setup.settings)
    }

    /// Counts the text toward the limits of later checks.
    pub(crate) fn count(&mut self, text: &Delivery, segments: u32) {
        self.sent.push(as_sent(text, segments, self.now));
    }
}

fn as_sent(text: &Delivery, segments: u32, at: Timestamp) -> SentText {
    let is_confirmed = text.facts.answer.as_ref().is_some_and(|answer| answer.is_confirmed);
    SentText { phone: text.phone.clone(), is_confirmed, segments, at }
}

/// Today's texts to customers, and the earlier ones to these numbers.
async fn sent_lately(
    conn: &mut Conn,
    numbers: Vec<String>,
    request: &ClaimRequest<'_>,
) -> QueryResult<Vec<SentText>> {
    let free =
        AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free()).map(AttemptOutcome::as_str);
    let within = |time| attempts::started_at.gt(request.now.minus(time));
    let sent: Vec<(Delivery, i32, Timestamp)> = attempts::table
        .inner_join(deliveries::table)
        .filter(within(LIMITS_LOOK_BACK))
        .filter(deliveries::provider.eq_any(request.providers))
        .filter(within(LONGEST_DAY).or(deliveries::phone.eq_any(numbers)))
        .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS.map(NoticeKind::as_str)))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(free)))
        .select((delivery_columns(), attempts::segments, attempts::started_at))
        .load(conn)
        .await?;
    Ok(sent.iter().map(|(text, segments, at)| as_sent(text, segments.unsigned_abs(), *at)).collect())
}
