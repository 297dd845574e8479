//! Inbound SMS. The id is recorded in the transaction that acts on the SMS.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::files::{Attachments, MmsPart};
use deskbell_domain::conversations::markers::OPTED_OUT_PREFIX;
use deskbell_domain::offline_replies::is_opt_out_request;
use deskbell_domain::staff_texts::StaffTextState;
use diesel::QueryResult;
use diesel::prelude::*;

use super::files::mms;
use super::notices::chat_numbers;
use super::offline_replies::{customer_texts, suppressions};
use super::team::recipients;
use super::{Conn, missed_notices};
use crate::model::inbound_sms::{InboundSmsOutcome, SmsKeyword};
use crate::model::offline_reply::OptOutReason;
use crate::model::staff_text::InboundSms;
use crate::run_query::RunQueryDsl;
use crate::schema::{inbound_sms, staff_texts};

pub(crate) async fn store_inbound_sms(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| Ok(receive(conn, sms, None).await? == InboundSmsOutcome::Stored)).await
}

pub(crate) async fn apply_sms_keyword(
    conn: &mut Conn,
    sms: &InboundSms<'_>,
    keyword: SmsKeyword,
) -> QueryResult<InboundSmsOutcome> {
    in_transaction!(conn, async |conn| receive(conn, sms, Some(keyword)).await).await
}

pub(super) async fn receive(
    conn: &mut Conn,
    sms: &InboundSms<'_>,
    keyword: Option<SmsKeyword>,
) -> QueryResult<InboundSmsOutcome> {
    if !record_id(conn, sms.sid, sms.received_at).await? {
        return Ok(InboundSmsOutcome::Ignored);
    }

    if let Some(keyword) = keyword {
        let is_from_customer = recipients::id_by_phone(conn, sms.from).await?.is_none();
        if is_from_customer && apply_customer_keyword(conn, sms, keyword).await? {
            return Ok(InboundSmsOutcome::Stored);
        }
        if keyword != SmsKeyword::Help && apply_staff_keyword(conn, sms, keyword).await? {
            return Ok(InboundSmsOutcome::KeywordApplied);
        }
    }

    let is_stored = matches!(keyword, None | Some(SmsKeyword::Yes)) && add_reply(conn, sms).await?;
    Ok(if is_stored { InboundSmsOutcome::Stored } else { InboundSmsOutcome::Ignored })
}

pub(crate) async fn replay_opt_out(
    conn: &mut Conn,
    phone: &str,
    is_stop: bool,
    at: Timestamp,
    now: Timestamp,
) -> QueryResult<()> {
    // A teammate's "stop texting" is a reply to a customer, and Twilio itself rejects texts after their STOP.
    if recipients::id_by_phone(conn, phone).await?.is_some() {
        return Ok(());
    }
    suppressions::set(conn, phone, is_stop.then_some(OptOutReason::Stopped), at, now).await
}

/// Returns whether a recipient was opted out or in.
async fn apply_staff_keyword(
    conn: &mut Conn,
    sms: &InboundSms<'_>,
    keyword: SmsKeyword,
) -> QueryResult<bool> {
    let is_stop = keyword == SmsKeyword::Stop;
    let has_changed =
        recipients::set_opted_out(conn, sms.from, is_stop, sms.received_at, sms.processed_at).await?;
    if has_changed && !is_stop {
        missed_notices::resend(conn, sms.from, sms.processed_at).await?;
    }
    Ok(has_changed)
}

/// Returns whether the SMS is also queued as a message: a customer's "Yes", "Help", or "Cancel" is probably
/// about the job.
async fn apply_customer_keyword(
    conn: &mut Conn,
    sms: &InboundSms<'_>,
    keyword: SmsKeyword,
) -> QueryResult<bool> {
    let is_stop = keyword == SmsKeyword::Stop;
    if is_stop || keyword == SmsKeyword::Start {
        let opt_out = is_stop.then_some(OptOutReason::Stopped);
        suppressions::set(conn, sms.from, opt_out, sms.received_at, sms.processed_at).await?;
    }

    let is_also_message =
        matches!(keyword, SmsKeyword::Yes | SmsKeyword::Help) || sms.body.to_lowercase().contains("cancel");
    let body = if is_stop { &format!("{OPTED_OUT_PREFIX} {}", sms.body) } else { sms.body };
    Ok(is_also_message && customer_texts::enqueue(conn, &InboundSms { body, ..*sms }).await?)
}

/// Returns whether the text or call is new.
pub(crate) async fn record_id(conn: &mut Conn, sid: &str, received_at: Timestamp) -> QueryResult<bool> {
    let inserted = diesel::insert_into(inbound_sms::table)
        .values((inbound_sms::sid.eq(sid), inbound_sms::received_at.eq(received_at)))
        .on_conflict_do_nothing()
        .execute(conn)
        .await?;
    Ok(inserted > 0)
}

async fn add_customer_text(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    if !is_opt_out_request(sms.body) {
        return customer_texts::enqueue(conn, sms).await;
    }
    let was_opted_out = suppressions::opted_out_at(conn, sms.from).await?.is_some();
    suppressions::set(conn, sms.from, Some(OptOutReason::Stopped), sms.received_at, sms.processed_at).await?;
    // The prefix leads to a confirmation, and only the first request gets one.
    let body = if was_opted_out { sms.body } else { &format!("{OPTED_OUT_PREFIX} {}", sms.body) };
    customer_texts::enqueue(conn, &InboundSms { body, ..*sms }).await
}

async fn add_reply(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    let Some(sender) = recipients::id_by_phone(conn, sms.from).await? else {
        return add_customer_text(conn, sms).await;
    };

    let chat_number = match sms.to {
        Some(to) if chat_numbers::touch(conn, sender, to, sms.received_at).await? => Some(to),
        _ => None,
    };

    let has_other_media = sms.media.contains(&MmsPart::Unsupported);
    let files = if has_other_media { Attachments::default() } else { mms::attachments_for(sms) };
    mms::insert_pending(conn, sms, &files).await?;

    let inserted = diesel::insert_into(staff_texts::table)
        .values((
            staff_texts::sid.eq(sms.sid),
            staff_texts::recipient_id.eq(sender),
            staff_texts::body.eq(sms.body),
            staff_texts::has_picture.eq(has_other_media),
            staff_texts::files.eq(files.to_json()),
            staff_texts::received_at.eq(sms.received_at),
            staff_texts::state.eq(StaffTextState::New),
            staff_texts::chat_number.eq(chat_number),
        ))
        .on_conflict_do_nothing()
        .execute(conn)
        .await?;
    Ok(inserted > 0)
}
