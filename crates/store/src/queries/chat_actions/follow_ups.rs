//! Personal follow-up reminders ("Remind me") and their notifications.

use deskbell_domain::notices::assignment::AssignmentNotice;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, EventId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::conversations::conversation;
use super::direct_notices::{DirectNotice, Notifier};
use super::team::{self, users};
use crate::model::conversation::{Assignee, FollowUp};
use crate::run_query::RunQueryDsl;
use crate::schema::follow_ups::{dsl, table};
use crate::schema::recipients;

pub(crate) async fn follow_ups(conn: &mut Conn, user: UserId, limit: i64) -> QueryResult<Vec<FollowUp>> {
    let own = table.filter(dsl::user_id.eq(user)).order((dsl::due_at, dsl::conversation_id));
    own.limit(limit).select(FollowUp::as_select()).load(conn).await
}

pub(crate) async fn set_follow_up(conn: &mut Conn, follow_up: FollowUp) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if conversation::lock(conn, follow_up.conversation_id).await?.is_none() {
            return Ok(false);
        }
        diesel::insert_into(table)
            .values(follow_up)
            .on_conflict((dsl::conversation_id, dsl::user_id))
            .do_update()
            .set((dsl::due_at.eq(follow_up.due_at), dsl::notice_id.eq(None::<EventId>)))
            .execute(conn)
            .await?;
        Ok(true)
    })
    .await
}

pub(crate) async fn remove_follow_up(
    conn: &mut Conn,
    id: ConversationId,
    user: UserId,
) -> QueryResult<usize> {
    diesel::delete(table.find((id, user))).execute(conn).await
}

pub(crate) async fn settle_follow_up(
    conn: &mut Conn,
    id: ConversationId,
    by: Assignee,
    now: Timestamp,
) -> QueryResult<usize> {
    let user = match by {
        Assignee::User(user) => Some(user),
        Assignee::Recipient(phone) => {
            let user = recipients::table.find(phone).select(recipients::user_id);
            user.first::<Option<UserId>>(conn).await.optional()?.flatten()
        }
    };
    let Some(user) = user else { return Ok(0) };
    diesel::delete(table.find((id, user)).filter(dsl::due_at.le(now))).execute(conn).await
}

pub(crate) async fn follow_ups_due(
    conn: &mut Conn,
    now: Timestamp,
    limit: i64,
) -> QueryResult<Vec<FollowUp>> {
    let unnotified = table.filter(dsl::notice_id.is_null()).filter(dsl::due_at.le(now));
    unnotified.order(dsl::due_at).limit(limit).select(FollowUp::as_select()).load(conn).await
}

pub(crate) async fn plan_follow_up_reminder(
    conn: &mut Conn,
    follow_up: FollowUp,
    is_online: bool,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let FollowUp { conversation_id: id, user_id, due_at } = follow_up;
    in_transaction!(conn, async |conn| {
        // Without the lock, a concurrent erasure could miss the notice, which contains the customer's name.
        conversation::lock(conn, id).await?;

        let event_id = EventId::mint(clock);
        let unnotified =
            table.find((id, user_id)).filter(dsl::notice_id.is_null()).filter(dsl::due_at.eq(due_at));
        let is_claimed = diesel::update(unnotified).set(dsl::notice_id.eq(event_id)).execute(conn).await? > 0;
        if !is_claimed || users::is_disabled(conn, user_id).await? {
            return Ok(());
        }

        let Some(chat) = conversation::conversation(conn, id).await? else { return Ok(()) };
        let Some(to) = team::recipients::id_by_user(conn, user_id).await? else { return Ok(()) };

        let notice = DirectNotice { to, is_online, occasion: AssignmentNotice::FollowUp, event_id };
        Notifier::load(conn, clock, default_country).await?.notify(conn, &chat, notice).await
    })
    .await
}
