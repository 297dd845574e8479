//! Tracks a call in the queue of customers' texts, from which chat-api takes it once it's due.

use std::time::Duration;

use deskbell_domain::conversations::markers::MISSED_CALL_PREFIX;
use deskbell_domain::incoming_calls::CallState::{self, Answered, Missed, Ringing};
use deskbell_domain::incoming_calls::{
    POSTED_AFTER_ANSWER, POSTED_AFTER_END, POSTED_AFTER_PARTIAL, POSTED_AFTER_SPEECH, POSTED_AFTER_START,
    RING_TIME, add_speech, missed_call_message,
};
use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::urgency::detect::EmergencyKey;
use deskbell_domain::{ClientMessageId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::auto_reply_rules::auto_reply_rules;
use super::conversations::blocking;
use super::inbound_sms::record_id;
use super::notices::enqueue::planning_context;
use super::notices::{reply_topics, staff_reachability};
use super::offline_replies::customer_texts::is_texted_without_key;
use super::offline_replies::reachability;
use crate::model::incoming_call::{Call, CallContext, CallEvent};
use crate::run_query::RunQueryDsl;
use crate::schema::{customer_texts, inbound_sms, recipients};

/// Twilio rings a few seconds longer than asked.
const RINGING_MAX: Duration = RING_TIME.saturating_add(Duration::from_secs(10));
/// The sequence number of a final transcript. A `speech_position` is the turn, then 16 bits of sequence number.
const FINAL: u16 = u16::MAX;

pub(crate) async fn call_context(
    conn: &mut Conn,
    from: Option<&str>,
    default_country: Country,
    now: Timestamp,
) -> QueryResult<CallContext> {
    let (rules, _) = auto_reply_rules(conn, default_country).await?;
    let setup = planning_context(conn, default_country).await?;
    let is_textable = reachability::destination(conn, &setup, from, None, None).await?.is_ok();
    let asks_for_consent = match from {
        // The question promises that STOP works.
        Some(phone) if is_textable && setup.rules().asks_for_consent() && PhoneNumber::can_reply(phone) => {
            !is_texted_without_key(conn, phone, &setup.rules(), now).await?
        }
        _ => false,
    };

    let is_blocked = blocking::is_number_blocked(conn, from.unwrap_or_default()).await?;
    let can_notify = staff_reachability::can_notify(conn).await?;
    Ok(CallContext { rules, recipients: setup.recipients, is_blocked, asks_for_consent, can_notify })
}

pub(crate) async fn is_ringing_for(conn: &mut Conn, call: Call<'_>, now: Timestamp) -> QueryResult<bool> {
    let other_calls = customer_texts::table
        .filter(customer_texts::phone.eq(call.from).and(customer_texts::call_sid.ne(call.sid)))
        .filter(customer_texts::call_state.eq(Ringing))
        .filter(customer_texts::received_at.between(now.minus(RINGING_MAX), now.plus(RINGING_MAX)))
        .select(customer_texts::call_sid);
    diesel::select(diesel::dsl::exists(other_calls)).get_result(conn).await
}

pub(crate) async fn start_call(
    conn: &mut Conn,
    call: Call<'_>,
    rung: Option<&Recipient>,
    now: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        if record_id(conn, call.sid, now).await? {
            insert(conn, call, rung, now, now.plus(POSTED_AFTER_START)).await?;
        }
        Ok(())
    })
    .await
}

/// Queues a call that never reached Deskbell as missed, unless it's from a teammate or a blocked number.
pub(crate) async fn add_recovered(conn: &mut Conn, call: Call<'_>, at: Timestamp) -> QueryResult<()> {
    if record_id(conn, call.sid, at).await?
        && recipients::table.filter(recipients::phone.eq(call.from)).count().get_result::<i64>(conn).await?
            == 0
        && !blocking::is_number_blocked(conn, call.from).await?
    {
        insert(conn, call, None, at, at).await?;
    }
    Ok(())
}

pub(crate) async fn record_call_event(
    conn: &mut Conn,
    call: Call<'_>,
    event: CallEvent<'_>,
    now: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| match event {
        CallEvent::Answered =>
            transition(conn, call, &[Ringing], Answered, now.plus(POSTED_AFTER_ANSWER)).await,
        CallEvent::Connected => transition(conn, call, &[Ringing, Answered], Answered, now).await,
        CallEvent::NotConnected => {
            reply_topics::mark_call_missed(conn, call.sid).await?;
            transition(conn, call, &[Ringing, Answered], Missed, now.plus(POSTED_AFTER_START)).await
        }
        CallEvent::PressedEmergencyKey => record_emergency_key(conn, call, now).await,
        CallEvent::Speaking(speech, sequence) => record_speech(conn, call, speech, Some(sequence), now).await,
        CallEvent::Paused(speech) => record_speech(conn, call, speech, None, now).await,
        CallEvent::Spoke(speech) => {
            record_speech(conn, call, speech, None, now).await?;
            post_by(conn, call, now.plus(POSTED_AFTER_SPEECH)).await
        }
        CallEvent::Finished { agrees_to_texts } => {
            let consent = customer_texts::consent_at.eq(agrees_to_texts.then_some(now));
            diesel::update(row(call)).set(consent).execute(conn).await?;
            post_by(conn, call, now).await
        }
        CallEvent::Ended => {
            let delay =
                if is_mid_sentence(conn, call).await? { POSTED_AFTER_PARTIAL } else { POSTED_AFTER_END };
            post_by(conn, call, now.plus(delay)).await
        }
    })
    .await
}

fn row(
    call: Call<'_>,
) -> diesel::dsl::Filter<customer_texts::table, diesel::dsl::Eq<customer_texts::call_sid, &str>> {
    customer_texts::table.filter(customer_texts::call_sid.eq(call.sid))
}

fn new_message_id(now: Timestamp) -> ClientMessageId {
    ClientMessageId::mint(&ManualClock::new(now))
}

async fn insert(
    conn: &mut Conn,
    call: Call<'_>,
    rung: Option<&Recipient>,
    now: Timestamp,
    due_at: Timestamp,
) -> QueryResult<()> {
    let values = (
        customer_texts::id.eq(new_message_id(now)),
        customer_texts::phone.eq(call.from),
        customer_texts::body.eq(MISSED_CALL_PREFIX),
        customer_texts::emergency_key.eq(call.voicemail.key),
        customer_texts::received_at.eq(now),
        customer_texts::call_sid.eq(call.sid),
        customer_texts::call_state.eq(if rung.is_some() { Ringing } else { Missed }),
        customer_texts::teammate_id.eq(rung.map(|person| person.id)),
        customer_texts::teammate_name.eq(rung.map(|person| &person.name)),
        customer_texts::due_at.eq(Some(due_at)),
    );
    diesel::insert_into(customer_texts::table).values(values).execute(conn).await.map(drop)
}

async fn transition(
    conn: &mut Conn,
    call: Call<'_>,
    from: &[CallState],
    to: CallState,
    due_at: Timestamp,
) -> QueryResult<()> {
    let change = (customer_texts::call_state.eq(to), customer_texts::due_at.eq(Some(due_at)));
    diesel::update(row(call).filter(customer_texts::call_state.eq_any(from.to_vec())))
        .set(change)
        .execute(conn)
        .await
        .map(drop)
}

/// Makes an unanswered call due no later than `at`.
async fn post_by(conn: &mut Conn, call: Call<'_>, at: Timestamp) -> QueryResult<()> {
    let later = row(call).filter(customer_texts::call_state.ne(Answered).and(customer_texts::due_at.gt(at)));
    let change = (customer_texts::call_state.eq(Missed), customer_texts::due_at.eq(Some(at)));
    diesel::update(later).set(change).execute(conn).await.map(drop)
}

/// Locks the call's row before its message changes. If it was just posted, the change becomes a second message.
/// The new ID ensures that, even while chat-api is posting the row.
async fn revise(conn: &mut Conn, call: Call<'_>, now: Timestamp) -> QueryResult<()> {
    if diesel::update(row(call)).set(customer_texts::id.eq(new_message_id(now))).execute(conn).await? == 0 {
        insert(conn, call, None, now, now).await?;
    }
    Ok(())
}

async fn record_emergency_key(conn: &mut Conn, call: Call<'_>, now: Timestamp) -> QueryResult<()> {
    if record_id(conn, &format!("{}/key", call.sid), now).await? {
        revise(conn, call, now).await?;
        diesel::update(row(call))
            .set(customer_texts::emergency_key.eq(EmergencyKey::Pressed))
            .execute(conn)
            .await?;
    }
    post_by(conn, call, now.plus(POSTED_AFTER_SPEECH)).await
}

/// `sequence` is `None` for a turn's final transcript, which replaces its partial ones.
async fn record_speech(
    conn: &mut Conn,
    call: Call<'_>,
    speech: &str,
    sequence: Option<u16>,
    now: Timestamp,
) -> QueryResult<()> {
    if speech.trim().is_empty() {
        return Ok(());
    }

    let turn_id = format!("{}/speech/{}", call.sid, call.voicemail.turn);
    let is_new = match sequence {
        None => record_id(conn, &turn_id, now).await?,
        Some(_) => inbound_sms::table.find(&turn_id).count().get_result::<i64>(conn).await? == 0,
    };
    if !is_new {
        return Ok(());
    }

    revise(conn, call, now).await?;
    let earlier: String = row(call).select(customer_texts::speech).first(conn).await?;
    let is_partial = sequence.is_some();
    let speech = add_speech(&earlier, call.voicemail.turn, speech, is_partial);

    if is_partial {
        let soonest = now.plus(POSTED_AFTER_PARTIAL);
        diesel::update(row(call).filter(customer_texts::due_at.lt(soonest)))
            .set(customer_texts::due_at.eq(Some(soonest)))
            .execute(conn)
            .await?;
    }

    let position = i32::from(call.voicemail.turn) << u16::BITS | i32::from(sequence.unwrap_or(FINAL));
    let change = (
        customer_texts::body.eq(missed_call_message(&speech)),
        customer_texts::speech.eq(&speech),
        customer_texts::speech_position.eq(position),
    );
    diesel::update(row(call).filter(customer_texts::speech_position.le(position)))
        .set(change)
        .execute(conn)
        .await
        .map(drop)
}

async fn is_mid_sentence(conn: &mut Conn, call: Call<'_>) -> QueryResult<bool> {
    let spoken = row(call).filter(customer_texts::speech.ne("")).select(customer_texts::speech_position);
    let position: Option<i32> = spoken.first(conn).await.optional()?;
    Ok(position.is_some_and(|position| position & i32::from(FINAL) != i32::from(FINAL)))
}
