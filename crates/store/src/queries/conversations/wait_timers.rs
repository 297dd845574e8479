//! Makes many chats due at once, when settings or shifts change. `wait_reminders` then works out what to send.

use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::notices::policy::THIRD_REPEAT;
use deskbell_domain::routing::Routing;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ConversationId, GroupId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::{Conn, handling, lifecycle, list, reports};
use crate::model::conversation::Conversation;
use crate::run_query::RunQueryDsl;
use crate::schema::{chat_handling, conversations};
use crate::sql::Bool;

/// Older waits aren't rechecked when settings change.
const WAIT_AGE_MAX: Duration = Duration::from_hours(3 * 24);
/// After this, an emergency has already reached everyone.
const ESCALATION_WINDOW: Duration = THIRD_REPEAT;

/// Makes recent waits due, so that they follow new settings. Returns their chats.
pub(crate) async fn recheck_all(conn: &mut Conn, now: Timestamp) -> QueryResult<Vec<ConversationId>> {
    let waiting: Vec<ConversationId> = conversations::table
        .filter(conversations::waiting_since.gt(now.minus(WAIT_AGE_MAX)))
        .filter(diesel::dsl::sql::<Bool>(list::NEEDS_REPLY))
        .filter(diesel::dsl::sql::<Bool>(&format!("NOT {}", reports::IS_IMPORTED)))
        .select(conversations::id)
        .load(conn)
        .await?;
    // Sorting the query above would make SQLite scan the table in ID order.
    let waiting = conversations::table
        .filter(conversations::id.eq_any(waiting))
        .order(conversations::id)
        .select(conversations::id);
    let waiting: Vec<ConversationId> = locked!(waiting).load(conn).await?;
    recheck(conn, &waiting, now).await?;
    Ok(waiting)
}

/// Records which of these locked chats the settings from `before` a change were holding for opening.
pub(crate) async fn remember_held(
    conn: &mut Conn,
    ids: &[ConversationId],
    before: &NotificationSettings,
    now: Timestamp,
) -> QueryResult<()> {
    if before.types.contains(&NoticeType::OfflineHours) {
        return Ok(());
    }

    let waiting = conversations::table.filter(conversations::id.eq_any(ids.to_vec()));
    for chat in waiting.select(Conversation::as_select()).load::<Conversation>(conn).await? {
        let since = handling::load(conn, &chat, now).await?.held_at.unwrap_or(chat.created_at);
        if before.new_chat_held_until(since).is_some_and(|opening| opening > now) {
            lifecycle::apply(conn, &chat, Event::StillHeld, now).await?;
        }
    }
    Ok(())
}

/// Repeats a group's unclaimed emergencies, for whoever has just become the first to be notified.
pub(crate) async fn recheck_urgent(
    conn: &mut Conn,
    routing: &Routing,
    group: GroupId,
    now: Timestamp,
) -> QueryResult<()> {
    let waiting = conversations::table
        .filter(conversations::status.eq(ConversationStatus::Waiting))
        .filter(conversations::urgent_since.gt(now.minus(ESCALATION_WINDOW)))
        .order(conversations::id)
        .select((conversations::id, conversations::group_id));
    let waiting: Vec<(ConversationId, Option<GroupId>)> = locked!(waiting).load(conn).await?;

    let is_in_group = |stored| routing.group(stored).is_some_and(|found| found.id == group);
    let waiting: Vec<_> =
        waiting.into_iter().filter(|(_, stored)| is_in_group(*stored)).map(|(id, _)| id).collect();
    recheck(conn, &waiting, now).await?;
    forget_repeats(conn, &waiting).await
}

/// Makes the chats due, if they need a reply.
async fn recheck(conn: &mut Conn, ids: &[ConversationId], now: Timestamp) -> QueryResult<()> {
    let needs_reply = conversations::waiting_since.is_not_null().or(conversations::undelivered_seq.gt(0));
    diesel::update(conversations::table.filter(conversations::id.eq_any(ids.to_vec())))
        .filter(needs_reply.and(conversations::status.ne(ConversationStatus::Closed)))
        .set(conversations::repeat_at.eq(Some(now)))
        .execute(conn)
        .await
        .map(drop)
}

/// The next check of each chat sends its latest repeat again.
pub(crate) async fn forget_repeats(conn: &mut Conn, ids: &[ConversationId]) -> QueryResult<()> {
    diesel::update(chat_handling::table.filter(chat_handling::conversation_id.eq_any(ids.to_vec())))
        .set(chat_handling::repeated_at.eq(None::<Timestamp>))
        .execute(conn)
        .await
        .map(drop)
}
