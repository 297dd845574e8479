//! Inbound SMS. The id is recorded in the transaction that acts on the SMS.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::files::Attachments;
use deskbell_domain::reaching::{OPTED_OUT_MARK, is_opt_out_request};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::files::mms;
use super::people::recipients;
use super::reaching::{customer_texts, silenced};
use super::{Conn, chat_numbers, missed};
use crate::model::inbound_sms::{SmsWish, TakenIn};
use crate::model::reach::Silence;
use crate::model::sms_answer::InboundSms;
use crate::schema::{inbound_sms, sms_answers};

/// Key of the row that stores when ID tracking started.
const BEGINNING: &str = "";

pub(crate) async fn keep(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| Ok(note(conn, sms).await? && add_answer(conn, sms).await?)).await
}

pub(crate) async fn heed(conn: &mut Conn, sms: &InboundSms<'_>, wish: SmsWish) -> QueryResult<TakenIn> {
    in_transaction!(conn, async |conn| {
        if !note(conn, sms).await? {
            return Ok(TakenIn::Nothing);
        }
        if recipients::texted_at(conn, sms.from).await?.is_none() && heed_customer(conn, sms, wish).await? {
            return Ok(TakenIn::Kept);
        }
        let opted_out = match wish {
            SmsWish::Stop => true,
            SmsWish::Start | SmsWish::Yes => false,
            SmsWish::Help => return Ok(TakenIn::Nothing),
        };
        if recipients::set_opted_out(conn, sms.from, opted_out, sms.received_at).await? {
            if !opted_out {
                missed::resend(conn, sms.from, sms.received_at).await?;
            }
            return Ok(TakenIn::Heeded);
        }
        let is_kept = wish == SmsWish::Yes && add_answer(conn, sms).await?;
        Ok(if is_kept { TakenIn::Kept } else { TakenIn::Nothing })
    })
    .await
}

/// Returns whether the SMS is also queued as a message: a customer's "Yes", "Help", or "Cancel" is probably
/// about the job.
async fn heed_customer(conn: &mut Conn, sms: &InboundSms<'_>, wish: SmsWish) -> QueryResult<bool> {
    let is_stop = wish == SmsWish::Stop;
    if is_stop || wish == SmsWish::Start {
        silenced::set(conn, sms.from, is_stop.then_some(Silence::Stopped), sms.received_at).await?;
    }
    let says_more =
        matches!(wish, SmsWish::Yes | SmsWish::Help) || sms.body.to_lowercase().contains("cancel");
    let body = if is_stop { &format!("{OPTED_OUT_MARK} {}", sms.body) } else { sms.body };
    Ok(says_more && customer_texts::keep(conn, &InboundSms { body, ..*sms }).await?)
}

/// Returns whether the SMS is new.
async fn note(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    let noted = diesel::insert_into(inbound_sms::table)
        .values((inbound_sms::sid.eq(sms.sid), inbound_sms::received_at.eq(sms.received_at)))
        .on_conflict_do_nothing()
        .execute(conn)
        .await?;
    Ok(noted > 0)
}

async fn add_customer_text(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    if !is_opt_out_request(sms.body) {
        return customer_texts::keep(conn, sms).await;
    }
    silenced::set(conn, sms.from, Some(Silence::Stopped), sms.received_at).await?;
    customer_texts::keep(conn, &InboundSms { body: &format!("{OPTED_OUT_MARK} {}", sms.body), ..*sms }).await
}

async fn add_answer(conn: &mut Conn, sms: &InboundSms<'_>) -> QueryResult<bool> {
    let Some(sender) = recipients::texted_at(conn, sms.from).await? else {
        return add_customer_text(conn, sms).await;
    };
    let chat_number = match sms.to {
        Some(to) if chat_numbers::touch(conn, sender, to, sms.received_at).await? => Some(to),
        _ => None,
    };
    let has_other_media = sms.media.contains(&None);
    let files = if has_other_media { Attachments::default() } else { mms::announce(sms) };
    mms::hold(conn, sms, &files).await?;
    let kept = diesel::insert_into(sms_answers::table)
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
    Ok(kept > 0)
}

pub(crate) async fn noted_since(conn: &mut Conn) -> QueryResult<Option<Timestamp>> {
    let beginning = inbound_sms::table.find(BEGINNING).select(inbound_sms::received_at);
    beginning.first(conn).await.optional()
}

pub(crate) async fn forget(conn: &mut Conn, before: Timestamp) -> QueryResult<usize> {
    let old = inbound_sms::table.filter(inbound_sms::received_at.lt(before));
    diesel::delete(old).execute(conn).await
}
