//! Loads what the reply router needs to know about an SMS thread, and stores the thread's state.

use deskbell_domain::Timestamp;
use deskbell_domain::staff_texts::{
    Activity, ActivityKind, NotifiedChat, OurCall, SmsThread, StaffTextState, ThreadState,
};
use deskbell_domain::team::recipient::Recipient;
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::notices::recipient_activity::{self, LOOK_BACK};
use super::notices::{calls, last_restore, reply_topics};
use super::team::{recipients, users};
use super::{Conn, PipelinedConn, notified_chats, other_chats};
use crate::model::staff_text::StaffTextRow;
use crate::run_query::RunQueryDsl;
use crate::schema::{sms_threads, staff_texts};
use crate::sql::SqlJson;
use crate::statement_cache::Prepared;

pub(super) struct Thread {
    pub(super) chats: Vec<NotifiedChat>,
    /// Oldest first.
    pub(super) held: Vec<StaffTextRow>,
    pub(super) state: ThreadState,
    held_bodies: Vec<String>,
    history: Vec<Activity>,
    is_dedicated: bool,
    our_call: Option<OurCall>,
    sender_name: String,
    signatures: Vec<String>,
    teammates: Vec<String>,
    other_customers: Vec<String>,
    now: Timestamp,
    processed_at: Timestamp,
}

impl Thread {
    /// Loads the thread of `sms` as of `now`.
    pub(super) async fn load(
        conn: &mut Conn,
        sender: &Recipient,
        business_name: &str,
        sms: &StaffTextRow,
        now: Timestamp,
        processed_at: Timestamp,
    ) -> QueryResult<Self> {
        let number = sms.chat_number.as_deref();
        let (mut history, replies, restored_at, mut held, people, our_call) = run_all!(
            conn,
            recipient_activity::notices_until(conn, sender, now),
            recipient_activity::replies(conn, sender, processed_at, LOOK_BACK),
            last_restore::restored_at(conn, processed_at),
            held(conn),
            recipients::recipients(conn),
            calls::current_call(conn, sender.id, now),
        )?;

        // After an outage, an earlier text may have been forwarded later than this one arrived.
        history.extend(replies.into_iter().map(|reply| Activity { until: reply.at.min(now), ..reply }));
        let mut chats = notified_chats::for_recipient(conn, sender, number, &history, now).await?;
        history.extend(reply_topics::until(conn, sender.id, &chats, now).await?);

        let recent_restore = restored_at.filter(|at| now.since(*at) < LOOK_BACK);
        history.extend(recent_restore.map(|at| Activity::new(ActivityKind::Restore, None, at)));
        if number.is_some() {
            // The number may have gone to another chat since the backup.
            chats.retain(|chat| restored_at.is_none_or(|at| chat.notified_at >= at));
            let is_own = |activity: &Activity| chats.iter().any(|chat| activity.chat == Some(chat.id));
            history.retain(|activity| activity.kind == ActivityKind::Receipt || is_own(activity));
        }

        held.retain(|held| held.thread() == sms.thread());
        let mut state = stored_state(conn, sms, restored_at).await?;
        // An erased text can't be sent, so its question is over.
        if held.iter().any(StaffTextRow::is_erased) {
            state = ThreadState::DeadEnd { at: state.changed_at().unwrap_or(now), prompts: 0 };
        }
        if number.is_none() {
            let offered = state.question().map_or(&[][..], |question| &question.options);
            chats
                .extend(notified_chats::unannounced(conn, sender.id, &chats, &sms.body, offered, now).await?);
        }

        let teammates = people.into_iter().filter(|person| person.id != sender.id);
        let other_chats = other_chats::recent(conn, &chats, now.minus(LOOK_BACK)).await?;
        Ok(Self {
            held_bodies: held.iter().map(|sms| sms.body.clone()).collect(),
            held,
            state,
            sender_name: sender.name.clone(),
            signatures: signatures(conn, sender, business_name).await?,
            teammates: teammates.map(|person| person.name).collect(),
            other_customers: other_chats.into_iter().filter_map(|chat| chat.name).collect(),
            is_dedicated: number.is_some(),
            our_call,
            chats,
            history,
            now,
            processed_at,
        })
    }

    pub(super) fn as_sms_thread(&self) -> SmsThread<'_> {
        SmsThread {
            state: &self.state,
            held: &self.held_bodies,
            chats: &self.chats,
            history: &self.history,
            is_dedicated: self.is_dedicated,
            our_call: self.our_call,
            sender_name: &self.sender_name,
            signatures: &self.signatures,
            teammates: &self.teammates,
            other_customers: &self.other_customers,
            now: self.now,
            processed_at: self.processed_at,
        }
    }
}

/// A phone from the server's settings is called "Owner", so its user's name counts too.
async fn signatures(conn: &mut Conn, sender: &Recipient, business_name: &str) -> QueryResult<Vec<String>> {
    let mut names = vec![sender.name.clone(), business_name.to_owned()];
    if let Some(id) = sender.user_id {
        names.extend(users::user(conn, id).await?.map(|user| user.name));
    }
    Ok(names)
}

/// Returns one held text from each thread that no longer has an open question.
pub(crate) async fn overdue_staff_texts(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<String>> {
    let mut held = held(conn).await?;
    let mut overdue = Vec::new();
    // An erased text goes first, so that it stands for its thread.
    held.sort_by(|one, other| (one.thread(), !one.is_erased()).cmp(&(other.thread(), !other.is_erased())));
    held.dedup_by(|one, other| one.thread() == other.thread());
    for sms in held {
        let restored_at = last_restore::restored_at(conn, now).await?;
        let state = stored_state(conn, &sms, restored_at).await?;
        if sms.is_erased() || state.question().is_none_or(|question| question.has_expired(now)) {
            overdue.push(sms.sid);
        }
    }
    Ok(overdue)
}

/// The router limits how many texts each thread holds.
async fn held(conn: &mut impl PipelinedConn) -> QueryResult<Vec<StaffTextRow>> {
    staff_texts::table
        .filter(staff_texts::state.eq(StaffTextState::Held))
        .order((staff_texts::received_at, staff_texts::sid))
        .select(StaffTextRow::as_select())
        .load(conn)
        .await
}

/// A state that only another release understands counts as idle, so its held texts are asked about again.
/// So does one from a backup, because the phone may show a later question.
async fn stored_state(
    conn: &mut Conn,
    sms: &StaffTextRow,
    restored_at: Option<Timestamp>,
) -> QueryResult<ThreadState> {
    let stored: Option<SqlJson> =
        sms_threads::table.find(sms.thread()).select(sms_threads::state).first(conn).await.optional()?;
    let state: Option<ThreadState> = stored.and_then(|json| serde_json::from_value(json.0).ok());

    let is_current = |state: &ThreadState| state.changed_at().is_none_or(|at| Some(at) >= restored_at);
    Ok(state.filter(is_current).unwrap_or_default())
}

pub(super) async fn save_state(
    conn: &mut Conn,
    sms: &StaffTextRow,
    next: &ThreadState,
) -> QueryResult<usize> {
    let (recipient, number) = sms.thread();
    let state =
        sms_threads::state.eq(SqlJson(serde_json::to_value(next).expect("the state serializes to JSON")));
    let upsert = diesel::insert_into(sms_threads::table)
        .values((sms_threads::recipient_id.eq(recipient), sms_threads::chat_number.eq(number), state.clone()))
        .on_conflict((sms_threads::recipient_id, sms_threads::chat_number))
        .do_update()
        .set(state);
    Prepared(upsert).execute(conn).await
}

/// Returns true once a day, for the question that explains how to address a customer.
pub(super) async fn take_daily_tip(conn: &mut Conn, sms: &StaffTextRow, now: Timestamp) -> QueryResult<bool> {
    let settings = settings::settings(conn).await?.settings;
    let row = sms_threads::table.find(sms.thread());
    let shown_at: Option<Timestamp> = row.select(sms_threads::tip_shown_at).first(conn).await?;
    if shown_at.is_some_and(|at| settings.day_at(at) == settings.day_at(now)) {
        return Ok(false);
    }
    diesel::update(row).set(sms_threads::tip_shown_at.eq(now)).execute(conn).await.map(|_| true)
}
