//! Adds, edits, and removes recipients, along with their chats, links, and rotations.

use std::collections::BTreeSet;

use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::{RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::result::{DatabaseErrorKind, Error};

use super::business::settings;
use super::chat_actions::staff_changes;
use super::routing::groups;
use super::team::recipients;
use super::{Conn, audit, links, settings_changes};
use crate::model::conversation::Assignee;
use crate::model::recipient::{EditRecipient, RecipientEditOutcome};
use crate::model::settings_and_audit::AuditEntry;

pub(crate) async fn add_recipient(
    conn: &mut Conn,
    recipient: &Recipient,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| insert_recipient(conn, recipient, entry).await).await
}

/// Runs in the caller's transaction.
pub(super) async fn insert_recipient(
    conn: &mut Conn,
    recipient: &Recipient,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    let was_notifying = settings_changes::is_anyone_notified(conn).await?;
    let unlink_entry = recipients::unlink_entry(conn, recipient, entry).await?;

    let added = recipients::insert(conn, recipient).await?;
    if added {
        if let Some(entry) = &unlink_entry {
            audit::write_audit(conn, entry).await?;
        }
        settings_changes::notify_waiting_if_newly_enabled(conn, was_notifying, entry.at).await?;
        audit::write_audit(conn, entry).await?;
    }
    Ok(added)
}

pub(crate) async fn edit_recipient(
    conn: &mut Conn,
    id: RecipientId,
    edit: &EditRecipient<'_>,
    now: Timestamp,
) -> QueryResult<RecipientEditOutcome> {
    let edited = in_transaction!(conn, async |conn| edit_locked_recipient(conn, id, edit, now).await).await;
    match edited {
        Err(Error::DatabaseError(DatabaseErrorKind::UniqueViolation, _)) => {
            Ok(RecipientEditOutcome::NumberTaken)
        }
        other => other,
    }
}

/// Runs in the caller's transaction.
pub(crate) async fn edit_locked_recipient(
    conn: &mut Conn,
    id: RecipientId,
    edit: &EditRecipient<'_>,
    now: Timestamp,
) -> QueryResult<RecipientEditOutcome> {
    let Some(mut recipient) = recipients::lock(conn, id).await? else {
        return Ok(RecipientEditOutcome::NotFound);
    };
    let before = recipient.clone();
    let was_notifying = settings_changes::is_anyone_notified(conn).await?;

    let entry = edit(&mut recipient);
    if recipient.user_id != before.user_id {
        // The text delay was the previous user's preference.
        recipient.text_after_s = 0;
    }

    if let Some(entry) = recipients::unlink_entry(conn, &recipient, &entry).await? {
        audit::write_audit(conn, &entry).await?;
    }
    recipients::update(conn, &before, &recipient).await?;
    settings::record_change(conn, now).await?;
    settings_changes::notify_waiting_if_newly_enabled(conn, was_notifying, now).await?;

    let lost_verification = before.verified_at.is_some() && recipient.verified_at.is_none();
    if recipient.phone != before.phone || lost_verification {
        links::revoke_for_recipient(conn, id, now).await?;
        staff_changes::release_all(conn, Assignee::Recipient(id), now).await?;
    } else if before.email.is_some() && recipient.email != before.email {
        links::revoke_for_recipient(conn, id, now).await?;
    }

    audit::write_audit(conn, &entry).await?;
    Ok(RecipientEditOutcome::Done(Box::new(recipient)))
}

pub(crate) async fn reorder_recipients(
    conn: &mut Conn,
    ids: &[RecipientId],
    entry: &AuditEntry,
) -> QueryResult<Option<Vec<Recipient>>> {
    in_transaction!(conn, async |conn| {
        let known: BTreeSet<RecipientId> =
            recipients::recipients(conn).await?.into_iter().map(|recipient| recipient.id).collect();
        let lists_each_once =
            ids.len() == known.len() && ids.iter().copied().collect::<BTreeSet<_>>() == known;
        if !lists_each_once {
            return Ok(None);
        }

        // Lock rows in id order, whatever the requested order.
        for id in known {
            let index =
                ids.iter().position(|wanted| *wanted == id).and_then(|index| i32::try_from(index).ok());
            recipients::set_position(conn, id, index.unwrap_or(i32::MAX)).await?;
        }

        audit::write_audit(conn, entry).await?;
        recipients::recipients(conn).await.map(Some)
    })
    .await
}

pub(crate) async fn remove_recipient(
    conn: &mut Conn,
    id: RecipientId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| delete_recipient(conn, id, entry).await).await
}

/// Runs in the caller's transaction.
pub(super) async fn delete_recipient(
    conn: &mut Conn,
    id: RecipientId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    if recipients::lock(conn, id).await?.is_none() {
        return Ok(false);
    }

    groups::remove_from_rotations(conn, id, entry.at).await?;
    recipients::delete(conn, id).await?;
    settings::record_change(conn, entry.at).await?;
    links::revoke_for_recipient(conn, id, entry.at).await?;
    staff_changes::release_all(conn, Assignee::Recipient(id), entry.at).await?;

    audit::write_audit(conn, entry).await?;
    Ok(true)
}
