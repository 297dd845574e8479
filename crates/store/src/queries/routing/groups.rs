use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::lifecycle::Event;
use deskbell_domain::phone::Country;
use deskbell_domain::{ConversationId, GroupId, ManualClock, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::prelude::*;

use super::business::settings;
use super::chat_actions::direct_notices::Notifier;
use super::chat_actions::jobs::{self, Move};
use super::conversations::{conversation, lifecycle, unanswered};
use super::team::recipients;
use super::{Conn, audit, auto_assignment, events};
use crate::model::conversation::Conversation;
use crate::model::event::OutboxEvent;
use crate::model::settings_and_audit::AuditEntry;
use crate::run_query::RunQueryDsl;
use crate::schema::conversations;

pub(crate) async fn transfer_to_group(
    conn: &mut Conn,
    id: ConversationId,
    group: GroupId,
    event: &OutboxEvent,
    entry: &AuditEntry,
    lease_until: Timestamp,
    default_country: Country,
) -> QueryResult<Option<Conversation>> {
    in_transaction!(conn, async |conn| {
        let chat = conversation::lock(conn, id).await?;
        let Some(chat) = chat.filter(|chat| chat.status != ConversationStatus::Closed) else {
            return Ok(None);
        };

        let clock = ManualClock::new(entry.at);
        let notifier = Notifier::load(conn, &clock, default_country).await?;
        jobs::take_from_assignee(conn, &notifier, &chat, Move { to: None, by: entry.actor_id }).await?;

        diesel::update(conversations::table.find(id))
            .set(conversations::group_id.eq(group))
            .execute(conn)
            .await?;
        let customer_wrote_at = unanswered::customer_wrote_at(conn, id).await?;
        lifecycle::lock_and_apply(conn, id, Event::Transfer { customer_wrote_at }, entry.at).await?;
        auto_assignment::revoke_offers(conn, id).await?;

        events::insert_outbox(conn, event, entry.at, lease_until).await?;
        audit::write_audit(conn, entry).await?;
        conversation::conversation(conn, id).await
    })
    .await
}

/// Call this before deleting the recipient.
pub(crate) async fn remove_from_rotations(
    conn: &mut Conn,
    id: RecipientId,
    now: Timestamp,
) -> QueryResult<()> {
    settings::lock(conn).await?;
    let stored = settings::settings(conn).await?;
    let people = recipients::recipients(conn).await?;

    let mut changed = stored.settings.clone();
    changed.routing.remove_from_rotations(id, &stored.settings.local_time_zone(), &people, now);

    if changed.routing != stored.settings.routing {
        settings::save_settings(conn, &changed, stored.version, now).await?;
    }
    Ok(())
}
