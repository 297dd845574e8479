//! Personal follow-up reminders ("Remind me") and their notifications.

use deskbell_domain::notices::hand_over::Occasion;
use deskbell_domain::phone::Country;
use deskbell_domain::{Clock, ConversationId, EventId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::hand_over::{Told, tell};
use super::people::users;
use super::{Conn, change, conversation};
use crate::model::conversation::{Assignee, FollowUp};
use crate::schema::follow_ups::{dsl, table};
use crate::schema::recipients;

pub(crate) async fn of_user(conn: &mut Conn, user: UserId, limit: i64) -> QueryResult<Vec<FollowUp>> {
    let own = table.filter(dsl::user_id.eq(user)).order((dsl::due_at, dsl::conversation_id));
    own.limit(limit).select(FollowUp::as_select()).load(conn).await
}

pub(crate) async fn set(conn: &mut Conn, follow_up: FollowUp) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if !change::lock(conn, follow_up.conversation_id).await? {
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

pub(crate) async fn remove(conn: &mut Conn, id: ConversationId, user: UserId) -> QueryResult<usize> {
    diesel::delete(table.find((id, user))).execute(conn).await
}

pub(crate) async fn settle(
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

pub(crate) async fn due(conn: &mut Conn, now: Timestamp, limit: i64) -> QueryResult<Vec<FollowUp>> {
    let untold = table.filter(dsl::notice_id.is_null()).filter(dsl::due_at.le(now));
    untold.order(dsl::due_at).limit(limit).select(FollowUp::as_select()).load(conn).await
}

pub(crate) async fn remind(
    conn: &mut Conn,
    follow_up: FollowUp,
    is_at_desk: bool,
    clock: &dyn Clock,
    default_country: Country,
) -> QueryResult<()> {
    let FollowUp { conversation_id: id, user_id, due_at } = follow_up;
    in_transaction!(conn, async |conn| {
        // Without the lock, a concurrent erasure could miss the notice, which contains the customer's name.
        change::lock(conn, id).await?;
        let event_id = EventId::mint(clock);
        let untold =
            table.find((id, user_id)).filter(dsl::notice_id.is_null()).filter(dsl::due_at.eq(due_at));
        let is_ours = diesel::update(untold).set(dsl::notice_id.eq(event_id)).execute(conn).await? > 0;
        if !is_ours || users::is_disabled(conn, user_id).await? {
            return Ok(());
        }
        let Some(chat) = conversation::find(conn, id).await? else { return Ok(()) };
        let told = Told { to: Assignee::User(user_id), is_at_desk, occasion: Occasion::FollowUp, event_id };
        tell(conn, &chat, told, clock, default_country).await
    })
    .await
}
