//! Tracks a call in the queue of customers' texts, from which chat-api takes it once it's due.

use std::time::Duration;

use deskbell_domain::incoming_calls::CallState::{self, Answered, Missed, Ringing};
use deskbell_domain::incoming_calls::{
    KEPT_AFTER_ANSWER, POSTED_AFTER_END, POSTED_AFTER_SPEECH, POSTED_AFTER_START, RING_TIME,
    missed_call_message,
};
use deskbell_domain::phone::Country;
use deskbell_domain::{ClientMessageId, ManualClock, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::business::auto_reply_rules::auto_reply_rules;
use super::conversations::blocking;
use super::notices::enqueue::planning_context;
use super::notices::inbound_sms::record_id;
use super::{Conn, reachability};
use crate::model::incoming_call::{Call, CallContext, CallEvent};
use crate::schema::customer_texts;

/// Twilio rings a few seconds longer than asked.
const RINGING_MAX: Duration = RING_TIME.saturating_add(Duration::from_secs(10));

pub(crate) async fn call_context(
    conn: &mut Conn,
    from: Option<&str>,
    default_country: Country,
) -> QueryResult<CallContext> {
    let (rules, _) = auto_reply_rules(conn, default_country).await?;
    let setup = planning_context(conn, default_country).await?;
    let is_textable = reachability::destination(conn, &setup, from, None, None).await?.is_ok();
    let is_blocked = blocking::is_number_blocked(conn, from.unwrap_or_default()).await?;
    Ok(CallContext { rules, recipients: setup.recipients, is_blocked, is_textable })
}

pub(crate) async fn is_ringing_for(conn: &mut Conn, call: Call<'_>, now: Timestamp) -> QueryResult<bool> {
    let other_calls = customer_texts::table
        .filter(customer_texts::phone.eq(call.from).and(customer_texts::call_sid.ne(call.sid)))
        .filter(customer_texts::call_state.eq(Ringing.as_str()))
        .filter(customer_texts::received_at.between(now.minus(RINGING_MAX), now.plus(RINGING_MAX)))
        .select(customer_texts::call_sid);
    diesel::select(diesel::dsl::exists(other_calls)).get_result(conn).await
}

pub(crate) async fn start_call(
    conn: &mut Conn,
    call: Call<'_>,
    state: CallState,
    now: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        if record_id(conn, call.sid, now).await? {
            insert(conn, call, state, "", (now, now.plus(POSTED_AFTER_START))).await?;
        }
        Ok(())
    })
    .await
}

pub(crate) async fn record_call_event(
    conn: &mut Conn,
    call: Call<'_>,
    event: CallEvent<'_>,
    now: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| match event {
        CallEvent::Answered =>
            transition(conn, call, &[Ringing], Answered, now.plus(KEPT_AFTER_ANSWER)).await,
        CallEvent::Connected => transition(conn, call, &[Ringing, Answered], Answered, now).await,
        CallEvent::NotConnected => {
            transition(conn, call, &[Ringing, Answered], Missed, now.plus(POSTED_AFTER_START)).await
        }
        CallEvent::Spoke(speech) => record_speech(conn, call, speech, now).await,
        CallEvent::Finished { agrees_to_texts } => {
            let consent = customer_texts::consent_at.eq(agrees_to_texts.then_some(now));
            diesel::update(row(call)).set(consent).execute(conn).await?;
            post_by(conn, call, now).await
        }
        CallEvent::Ended => post_by(conn, call, now.plus(POSTED_AFTER_END)).await,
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
    state: CallState,
    speech: &str,
    (now, due_at): (Timestamp, Timestamp),
) -> QueryResult<()> {
    let values = (
        customer_texts::id.eq(new_message_id(now)),
        customer_texts::phone.eq(call.from),
        customer_texts::body.eq(missed_call_message(speech)),
        customer_texts::received_at.eq(now),
        customer_texts::call_sid.eq(call.sid),
        customer_texts::call_state.eq(state.as_str()),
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
    let from: Vec<&str> = from.iter().map(|state| state.as_str()).collect();
    let change = (customer_texts::call_state.eq(to.as_str()), customer_texts::due_at.eq(Some(due_at)));
    diesel::update(row(call).filter(customer_texts::call_state.eq_any(from)))
        .set(change)
        .execute(conn)
        .await
        .map(drop)
}

/// Makes an unanswered call due no later than `at`.
async fn post_by(conn: &mut Conn, call: Call<'_>, at: Timestamp) -> QueryResult<()> {
    let later =
        row(call).filter(customer_texts::call_state.ne(Answered.as_str()).and(customer_texts::due_at.gt(at)));
    let change = (customer_texts::call_state.eq(Missed.as_str()), customer_texts::due_at.eq(Some(at)));
    diesel::update(later).set(change).execute(conn).await.map(drop)
}

/// If the call was just posted without its words, they become a second message. The new ID ensures that, even
/// while chat-api is posting the row.
async fn record_speech(conn: &mut Conn, call: Call<'_>, speech: &str, now: Timestamp) -> QueryResult<()> {
    if !speech.trim().is_empty() && record_id(conn, &format!("{}/speech", call.sid), now).await? {
        let message = (
            customer_texts::id.eq(new_message_id(now)),
            customer_texts::body.eq(missed_call_message(speech)),
        );
        if diesel::update(row(call)).set(message).execute(conn).await? == 0 {
            insert(conn, call, Missed, speech, (now, now)).await?;
        }
    }
    post_by(conn, call, now.plus(POSTED_AFTER_SPEECH)).await
}
