//! Inbound SMS. The id is recorded in the transaction that acts on the SMS.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::files::{Attachments, MmsPart};
use deskbell_domain::offline_replies::{OPTED_OUT_PREFIX, is_opt_out_request};
use diesel::QueryResult;
use diesel::prelude::*;

use super::files::mms;
use super::offline_replies::{customer_texts, suppressions};
use super::team::recipients;
use super::{Conn, chat_numbers, missed_notices};
use crate::model::inbound_sms::{InboundSmsOutcome, SmsKeyword};
use crate::model::offline_reply::OptOutReason;
use crate::model::sms_reply::InboundSms;
use crate::run_query::RunQueryDsl;
use crate::schema::{inbound_sms, sms_answers};

/// Key of the row that stores when ID tracking started.
const TRACKING_START_KEY: &str = "";

pub(crate) async fn store_inbound_sms(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| Ok(
        record_id(conn, sms.sid, sms.received_at).await? && add_reply(conn, sms).await?
    ))
    .await
}

pub(crate) async fn apply_sms_keyword(
    conn: &mut Conn,
    sms: &InboundSms<'_>,
    keyword: SmsKeyword,
) -> QueryResult<InboundSmsOutcome> {
    in_transaction!(conn, async |conn| {
        if !record_id(conn, sms.sid, sms.received_at).await? {
            return Ok(InboundSmsOutcome::Ignored);
        }
        if recipients::id_by_phone(conn, sms.from).await?.is_none()
            && apply_customer_keyword(conn, sms, keyword).await?
        {
            return Ok(InboundSmsOutcome::Stored);
        }
        let opted_out = match keyword {
            SmsKeyword::Stop => true,
            SmsKeyword::Start | SmsKeyword::Yes => false,
            SmsKeyword::Help => return Ok(InboundSmsOutcome::Ignored),
        };
        if recipients::set_opted_out(conn, sms.from, opted_out, sms.received_at).await? {
            if !opted_out {
                missed_notices::resend(conn, sms.from, sms.received_at).await?;
            }
            return Ok(InboundSmsOutcome::KeywordApplied);
        }
        let is_stored = keyword == SmsKeyword::Yes && add_reply(conn, sms).await?;
        Ok(if is_stored { InboundSmsOutcome::Stored } else { InboundSmsOutcome::Ignored })
    })
    .await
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
        suppressions::set(conn, sms.from, is_stop.then_some(OptOutReason::Stopped), sms.received_at).await?;
    }
    let is_also_message =
        matches!(keyword, SmsKeyword::Yes | SmsKeyword::Help) || sms.body.to_lowercase().contains("cancel");
    let body = if is_stop { &format!("{OPTED_OUT_PREFIX} {}", sms.body) } else { sms.body };
    Ok(is_also_message && customer_texts::enqueue(conn, &InboundSms { body, ..*sms }).await?)
}

pub(crate) async fn is_inbound_sms_recorded(conn: &mut Conn, sid: &str) -> QueryResult<bool> {
    diesel::select(diesel::dsl::exists(inbound_sms::table.find(sid))).get_result(conn).await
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
    suppressions::set(conn, sms.from, Some(OptOutReason::Stopped), sms.received_at).await?;
    customer_texts::enqueue(conn, &InboundSms { body: &format!("{OPTED_OUT_PREFIX} {}", sms.body), ..*sms })
        .await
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
    let inserted = diesel::insert_into(sms_answers::table)
        .values((
            sms_answers::sid.eq(sms.sid),
            sms_answers::recipient_id.eq(sender),
            sms_answers::body.eq(sms.body),
            sms_answers::has_picture.eq(has_other_media),
            sms_answers::files.eq(files.to_json()),
            sms_answers::received_at.eq(sms.received_at),
            sms_answers::state.eq("new"),
            sms_answers::chat_number.eq(chat_number),
        ))
        .on_conflict_do_nothing()
        .execute(conn)
        .await?;
    Ok(inserted > 0)
}

pub(crate) async fn inbound_sms_recorded_since(conn: &mut Conn) -> QueryResult<Option<Timestamp>> {
    let beginning = inbound_sms::table.find(TRACKING_START_KEY).select(inbound_sms::received_at);
    beginning.first(conn).await.optional()
}

pub(crate) async fn purge_inbound_sms(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let old = inbound_sms::table.filter(inbound_sms::received_at.lt(before));
    diesel::delete(old).execute(conn).await
}
