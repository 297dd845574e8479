use deskbell_domain::{ConversationId, GroupId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;

use super::company::settings;
use super::conversations::{change, waits};
use super::people::recipients;
use super::{Conn, audit, events, offers};
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Changed, Conversation, ConversationChange};
use crate::model::event::OutboxEvent;
use crate::schema::conversations;

pub(crate) async fn pass_on(
    conn: &mut Conn,
    id: ConversationId,
    group: GroupId,
    event: &OutboxEvent,
    entry: &AuditEntry,
    lease_until: Timestamp,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let going_on = conversations::table.find(id).filter(conversations::status.ne("closed"));
        if diesel::update(going_on).set(conversations::group_id.eq(group)).execute(conn).await? == 0 {
            return Ok(None);
        }
        waits::begin_again(conn, id).await?;
        let Changed::Done(chat) = change::change(conn, id, ConversationChange::Release, entry.at).await?
        else {
            return Ok(None);
        };
        offers::withdraw(conn, id).await?;
        events::insert_outbox(conn, event, entry.at, lease_until).await?;
        audit::write_audit(conn, entry).await?;
        Ok(Some(*chat))
    })
    .await
}

/// Call this before deleting the recipient.
pub(crate) async fn leave_rotations(conn: &mut Conn, id: RecipientId, now: Timestamp) -> QueryResult<()> {
    settings::lock(conn).await?;
    let (stored, people) = (settings::settings(conn).await?, recipients::list(conn).await?);
    let mut changed = stored.settings.clone();
    for group in changed.routing.groups.iter_mut().filter(|group| group.turns.is_some()) {
        group.members.retain(|member| *member != id && people.iter().any(|person| person.id == *member));
    }
    changed.routing.keep_current_shifts(&stored.settings, &people, now);
    if changed.routing != stored.settings.routing {
        settings::save_settings(conn, &changed, stored.version, now).await?;
    }
    Ok(())
}
