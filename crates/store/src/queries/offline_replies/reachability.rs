//! Tracks whether a customer can be reached by text or email.

use deskbell_domain::conversations::Via;
use deskbell_domain::delivery::{Delivery, DeliveryReason};
use deskbell_domain::notice_facts::{Callback, NoticeFacts, TextPurpose};
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::notices::templates::fits_in_text;
use deskbell_domain::offline_replies::{Destination, OfflineReplyPolicy};
use deskbell_domain::phone::{Country, extract_number};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{Clock, ConversationId, DeliveryId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::notices::budgets;
use super::notices::enqueue::{insert_deliveries, planning_context};
use super::{Conn, customer_links, reply_visibility, send_checks, suppressions};
use crate::model::conversation::Conversation;
use crate::model::delivery::delivery_columns;
use crate::model::offline_reply::{
    OfflineReplyProgress, OfflineReplyRow, OfflineReplyStatus, PlanningContext, VisitorChannels,
};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, customer_contacts, deliveries};
use crate::statement_cache::Prepared;

pub(crate) fn row(id: ConversationId) -> diesel::dsl::Find<customer_contacts::table, ConversationId> {
    customer_contacts::table.find(id)
}

/// Creates the row if it's missing. Replies up to `notified_seq` predate it and are never sent.
pub(crate) async fn ensure(conn: &mut Conn, id: ConversationId, notified_seq: i64) -> QueryResult<()> {
    let new = (customer_contacts::conversation_id.eq(id), customer_contacts::planned_seq.eq(notified_seq));
    diesel::insert_into(customer_contacts::table)
        .values(new)
        .on_conflict_do_nothing()
        .execute(conn)
        .await
        .map(drop)
}

/// Takes the conversation's row lock.
pub(crate) async fn lock(
    conn: &mut Conn,
    id: ConversationId,
) -> QueryResult<Option<(Conversation, OfflineReplyRow)>> {
    let chat = conversations::table.find(id).select(Conversation::as_select());
    let chat: Option<Conversation> = locked!(chat).get_result(conn).await.optional()?;
    let Some(chat) = chat else { return Ok(None) };
    ensure(conn, id, chat.last_seq).await?;
    Ok(Some((chat, row(id).select(OfflineReplyRow::as_select()).first(conn).await?)))
}

/// Chats without a row are left out.
pub(crate) async fn rows(conn: &mut Conn, ids: Vec<ConversationId>) -> QueryResult<Vec<OfflineReplyRow>> {
    customer_contacts::table
        .filter(customer_contacts::conversation_id.eq_any(ids))
        .select(OfflineReplyRow::as_select())
        .load(conn)
        .await
}

pub(crate) async fn schedule_check(
    conn: &mut Conn,
    id: ConversationId,
    at: Option<Timestamp>,
    now: Timestamp,
) -> QueryResult<()> {
    let when = (customer_contacts::check_at.eq(at), customer_contacts::check_scheduled_at.eq(Some(now)));
    Prepared(diesel::update(row(id)).set(when)).execute(conn).await.map(drop)
}

/// Routes future texts from the number to this chat.
pub(crate) async fn bind_phone(
    conn: &mut Conn,
    id: ConversationId,
    phone: &str,
    now: Timestamp,
) -> QueryResult<()> {
    let texted = (customer_contacts::phone.eq(phone), customer_contacts::texted_at.eq(Some(now)));
    diesel::update(row(id)).set(texted).execute(conn).await.map(drop)
}

/// Records proof that the customer has this phone.
pub(crate) async fn confirm_phone(
    conn: &mut Conn,
    id: ConversationId,
    phone: &str,
    now: Timestamp,
) -> QueryResult<()> {
    let confirmed = customer_contacts::confirmed_at.eq(Some(now));
    diesel::update(row(id).filter(customer_contacts::phone.eq(phone)))
        .set(confirmed)
        .execute(conn)
        .await
        .map(drop)
}

/// Resolves the entered phone number and email address to a reply destination, or the reason there is none.
pub(crate) async fn destination(
    conn: &mut Conn,
    setup: &PlanningContext,
    phone: Option<&str>,
    email: Option<&str>,
    chat: Option<&OfflineReplyRow>,
) -> QueryResult<Result<Destination, DeliveryReason>> {
    let found = suppressions::find_suppressed(conn, setup.rules().addresses(phone, email)).await?;
    let mut suppressions = found.in_chat(chat.map(|row| row.conversation_id));
    suppressions.extend(chat.and_then(|row| setup.rules().consent_suppression(phone, row.consent_record())));
    if let Ok(number) = setup.rules().textable_number(phone)
        && is_landline(conn, number.as_e164()).await?
    {
        suppressions.push((number.as_e164().to_owned(), DeliveryReason::BadNumber));
    }
    Ok(setup.rules().destination(phone, email, &suppressions))
}

/// Whether a text to the number failed because it's a landline, and it has never texted us.
async fn is_landline(conn: &mut Conn, phone: &str) -> QueryResult<bool> {
    /// Twilio's errors for a number that isn't mobile, before and after sending.
    const CODES: [i32; 2] = [21_614, 30_006];
    let chats = || {
        customer_contacts::table
            .filter(customer_contacts::phone.eq(phone))
            .select(customer_contacts::conversation_id.nullable())
    };

    let failed = deliveries::table
        .filter(deliveries::conversation_id.eq_any(chats()))
        .filter(deliveries::phone.eq(phone).and(deliveries::code.eq_any(CODES)));
    let has_failed = failed.count().get_result::<i64>(conn).await? > 0;
    if !has_failed {
        return Ok(false);
    }

    let confirmed = chats().filter(customer_contacts::confirmed_at.is_not_null());
    Ok(confirmed.count().get_result::<i64>(conn).await? == 0)
}

/// Queues a text or email to a chat's customer.
pub(crate) async fn enqueue_delivery(
    conn: &mut Conn,
    chat: &Conversation,
    kind: NoticeKind,
    facts: NoticeFacts,
    to: Result<Destination, DeliveryReason>,
    setup: &PlanningContext,
    clock: &dyn Clock,
) -> QueryResult<DeliveryId> {
    match &to {
        Ok(Destination { via: Via::Text, address }) => {
            bind_phone(conn, chat.id, address, clock.now()).await?;
            let is_offer = facts.purpose() == Some(TextPurpose::UrgentOffer);
            let offered_at = customer_contacts::urgent_offered_at.eq(is_offer.then(|| clock.now()));
            let is_automated = facts.reply().is_some_and(|text| text.is_automated);
            // After "Created ticket 4412", a yes still answers the offer.
            if !is_automated {
                diesel::update(row(chat.id)).set(offered_at).execute(conn).await?;
            }
        }
        Ok(Destination { via: Via::Mail, address }) => {
            diesel::update(row(chat.id)).set(customer_contacts::email.eq(address)).execute(conn).await?;
        }
        Err(_) => {}
    }

    customer_links::delete_expired_keys(conn, chat.id, clock.now()).await?;

    let delivery = setup.planner(clock).for_customer(chat.id, chat.name.as_deref(), kind, facts, to);
    insert_deliveries(conn, [&delivery]).await?;
    Ok(delivery.id)
}

/// Results are in the order of `chats`.
pub(crate) async fn customer_reachability(
    conn: &mut Conn,
    chats: &[Conversation],
    default_country: Country,
    now: Timestamp,
) -> QueryResult<Vec<OfflineReplyStatus>> {
    let setup = planning_context(conn, default_country).await?;
    let rules = setup.rules();
    let addresses: Vec<String> =
        chats.iter().flat_map(|chat| rules.addresses(chat.phone.as_deref(), chat.email.as_deref())).collect();
    let suppressions = suppressions::find_suppressed(conn, addresses.clone()).await?;
    let history = send_checks::history(conn, addresses, now).await?;

    let rows = rows(conn, chats.iter().map(|chat| chat.id).collect()).await?;
    let ids: Vec<DeliveryId> = rows.iter().filter_map(|row| row.delivery_id).collect();
    let texts: Vec<Delivery> =
        deliveries::table.filter(deliveries::id.eq_any(ids)).select(delivery_columns()).load(conn).await?;

    let text_only = reply_visibility::text_only_chats(conn, &rows).await?;
    let reach = chats.iter().map(|chat| {
        let phone = chat.phone.as_deref();
        let email = chat.email.as_deref();
        let is_text_only = text_only.contains(&chat.id);
        let last_text = texts.iter().find(|text| text.conversation_id == Some(chat.id) && text.is_text());
        let row = rows.iter().find(|row| row.conversation_id == chat.id);

        let declined = rules.consent_suppression(phone, row.map_or_default(OfflineReplyRow::consent_record));
        let suppressed: Vec<_> = suppressions.in_chat(Some(chat.id)).into_iter().chain(declined).collect();
        let next_email = if is_text_only { None } else { email };

        OfflineReplyStatus {
            channel: rules.destination(phone, email, &suppressed).map(|to| to.via),
            next: rules.forecast(phone, next_email, &suppressed, &history, now),
            is_text_only,
            was_shortened: last_text.is_some_and(|text| !fits_in_text(&text.facts.preview)),
            progress: row.and_then(|row| progress(chat, row, &texts)),
        }
    });
    Ok(reach.collect())
}

pub(crate) async fn visitor_reachability(
    conn: &mut Conn,
    id: ConversationId,
    phone: Option<&str>,
    texting: &OfflineReplyPolicy<'_>,
) -> QueryResult<VisitorChannels> {
    let rows = rows(conn, vec![id]).await?;
    let [row] = &rows[..] else {
        let ruled_out = Vec::from_iter(texting.lacks_terms().then_some(Via::Text));
        return Ok(VisitorChannels { ruled_out, ..VisitorChannels::default() });
    };

    let suppressions =
        suppressions::find_suppressed(conn, row.phone.iter().chain(&row.email).cloned().collect())
            .await?
            .in_chat(Some(id));
    let is_opted_out = |used: &Option<String>| {
        suppressions
            .iter()
            .any(|(address, reason)| Some(address) == used.as_ref() && *reason != DeliveryReason::Blocked)
    };

    let is_untextable = is_opted_out(&row.phone) || row.is_landline();
    let lacks_consent = !is_untextable && texting.consent_refusal(phone, row.consent_record()).is_some();
    let rules_out_text = is_untextable || lacks_consent;

    let is_text_only = !reply_visibility::text_only_chats(conn, &rows).await?.is_empty();
    let rules_out_email = is_opted_out(&row.email) || is_text_only;

    let mut ruled_out = Vec::new();
    if rules_out_text {
        ruled_out.push(Via::Text);
    }
    if rules_out_email {
        ruled_out.push(Via::Mail);
    }
    Ok(VisitorChannels { ruled_out, lacks_consent, is_text_only })
}

/// The customer's number, and whether a reply can be texted to it.
pub(crate) async fn callback(
    conn: &mut Conn,
    chat: &Conversation,
    settings: &NotificationSettings,
    default_country: Country,
) -> QueryResult<Option<Callback>> {
    let Some(typed) = &chat.phone else { return Ok(None) };
    let sender = budgets::announced(conn).await?;
    let texting = OfflineReplyPolicy { settings, default_country, sender, email: None, recipients: &[] };
    let Some(phone) = extract_number(typed, texting.country()) else { return Ok(None) };
    let can_text = texting.textable_number(Some(typed)).is_ok()
        && !chat.has_undelivered_reply()
        && visitor_reachability(conn, chat.id, Some(typed), &texting).await?.can_text()
        && !suppressions::is_suppressed(conn, &phone, Some(chat.id)).await?;
    Ok(Some(Callback { phone, can_text }))
}

fn progress(chat: &Conversation, row: &OfflineReplyRow, texts: &[Delivery]) -> Option<OfflineReplyProgress> {
    if chat.has_undelivered_reply() {
        return row.undelivered_reason().map(OfflineReplyProgress::Undelivered);
    }
    if let Some(at) = row.check_at {
        return (chat.seen_by_visitor < chat.last_seq && !chat.is_blocked)
            .then_some(OfflineReplyProgress::Waiting(at));
    }
    let text = texts.iter().find(|text| Some(text.id) == row.delivery_id)?;
    let via = if text.is_email() { Via::Mail } else { Via::Text };
    (chat.seen_by_visitor < text.reply_seq()).then_some(OfflineReplyProgress::Sent(
        via,
        text.state,
        text.updated_at,
    ))
}
