//! Loads data for the final checks before texting or emailing a customer, under the sender's lock.

use std::time::Duration;

use deskbell_domain::delivery::{AttemptOutcome, Delivery, DeliveryReason, EMAIL, TWILIO};
use deskbell_domain::dispatch::LeaseRequest;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::offline_replies::{
    ContactHistory, CustomerChecks, LIMITS_WINDOW, OfflineReplyPolicy, SentText,
};
use deskbell_domain::{ConversationId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::notices::{dispatch_context, last_restore};
use super::{Conn, reachability, suppressions};
use crate::model::delivery::delivery_columns;
use crate::model::offline_reply::OfflineReplyRow;
use crate::run_query::RunQueryDsl;
use crate::schema::{attempts, conversations, customer_contacts, deliveries};

/// The length of the day that daylight saving time ends.
const LONGEST_DAY: Duration = Duration::from_secs(25 * 3_600);

pub(crate) async fn load<'a>(
    conn: &mut Conn,
    texts: &[Delivery],
    texting: OfflineReplyPolicy<'a>,
    request: &LeaseRequest<'_>,
) -> QueryResult<CustomerChecks<'a>> {
    let chats: Vec<ConversationId> = texts.iter().filter_map(|text| text.conversation_id).collect();
    let numbers: Vec<String> = texts.iter().map(|text| text.phone.clone()).collect();

    let seen: Vec<(ConversationId, i64)> = conversations::table
        .filter(conversations::id.eq_any(chats.clone()))
        .select((conversations::id, conversations::seen_by_visitor))
        .load(conn)
        .await?;
    let settled = dispatch_context::settled_chats(conn, &chats).await?;

    let contacts = reachability::rows(conn, chats).await?;
    let consent_refusal = |row: &OfflineReplyRow| {
        Some((row.conversation_id, texting.consent_refusal(row.phone.as_deref(), row.consent_record())?))
    };

    let awaits_opt_outs = texts.iter().any(|text| text.provider == TWILIO)
        && last_restore::restore_awaiting_opt_outs(conn, request.now).await?.is_some();

    Ok(CustomerChecks {
        awaits_opt_outs,
        consent_refusals: contacts.iter().filter_map(consent_refusal).collect(),
        texting,
        seen: seen.into_iter().collect(),
        settled,
        addresses: contacts
            .into_iter()
            .map(|row| (row.conversation_id, if request.is_email() { row.email } else { row.phone }))
            .collect(),
        suppressed: suppressions::find_suppressed(conn, numbers.clone()).await?,
        sent: recently_sent(conn, numbers, request).await?,
        now: request.now,
    })
}

/// Today's texts to customers, and the earlier ones to these numbers.
async fn recently_sent(
    conn: &mut Conn,
    numbers: Vec<String>,
    request: &LeaseRequest<'_>,
) -> QueryResult<Vec<SentText>> {
    let free = AttemptOutcome::ALL.into_iter().filter(|outcome| outcome.is_free());
    let within = |time| attempts::started_at.gt(request.now.minus(time));
    let sent: Vec<(Delivery, i32, Timestamp)> = attempts::table
        .inner_join(deliveries::table)
        .filter(within(LIMITS_WINDOW))
        .filter(deliveries::provider.eq_any(&request.providers))
        .filter(within(LONGEST_DAY).or(deliveries::phone.eq_any(numbers)))
        .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS))
        .filter(attempts::outcome.is_null().or(attempts::outcome.ne_all(free)))
        .select((delivery_columns(), attempts::segments, attempts::started_at))
        .load(conn)
        .await?;

    Ok(sent
        .iter()
        .map(|(text, segments, at)| SentText::from_delivery(text, segments.unsigned_abs(), *at))
        .collect())
}

/// Uses only indexed lookups, because it runs for every inbox page.
pub(crate) async fn history(
    conn: &mut Conn,
    addresses: Vec<String>,
    now: Timestamp,
) -> QueryResult<ContactHistory> {
    if addresses.is_empty() {
        return Ok(ContactHistory::default());
    }

    let chats: Vec<OfflineReplyRow> = customer_contacts::table
        .filter(customer_contacts::phone.eq_any(addresses))
        .select(OfflineReplyRow::as_select())
        .load(conn)
        .await?;

    let texts = || {
        attempts::table
            .inner_join(deliveries::table)
            .filter(deliveries::provider.ne(EMAIL))
            .filter(deliveries::kind.eq_any(NoticeKind::TO_CUSTOMERS))
            .order(attempts::started_at)
            .select((delivery_columns(), attempts::segments, attempts::started_at, attempts::outcome))
            .into_boxed()
    };
    let earlier = texts()
        .filter(
            deliveries::conversation_id
                .eq_any(chats.iter().map(|row| row.conversation_id).collect::<Vec<_>>()),
        )
        .filter(attempts::started_at.between(now.minus(LIMITS_WINDOW), now.minus(LONGEST_DAY)));
    let mut attempted: Vec<(Delivery, i32, Timestamp, Option<AttemptOutcome>)> = earlier.load(conn).await?;
    attempted.append(&mut texts().filter(attempts::started_at.gt(now.minus(LONGEST_DAY))).load(conn).await?);

    let mut history = ContactHistory::default();
    for row in chats {
        let phone = row.phone.clone().unwrap_or_default();
        let confirmed_at = row.confirmed_at;
        // A number that was confirmed after a failure isn't a bad one.
        let last = attempted.iter().rfind(|(text, _, at, _)| {
            text.phone == phone && confirmed_at.is_none_or(|confirmed_at| *at > confirmed_at)
        });
        if last.is_some_and(|(text, ..)| text.reason == Some(DeliveryReason::BadNumber)) {
            history.suppressed.push((phone.clone(), DeliveryReason::BadNumber));
        }

        let is_confirmed = confirmed_at.is_some() || row.has_staff_consent(&phone);
        if is_confirmed {
            history.confirmed.push(phone);
        }
    }

    let paid = attempted.iter().filter(|(.., outcome)| !outcome.is_some_and(AttemptOutcome::is_free));
    history.sent = paid
        .map(|(text, segments, at, _)| SentText::from_delivery(text, segments.unsigned_abs(), *at))
        .collect();
    Ok(history)
}
