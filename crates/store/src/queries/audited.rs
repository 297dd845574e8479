//! Changes made by people, each in one transaction with its audit entry.

use std::collections::BTreeSet;

use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{ConversationId, DeadLetterId, DeliveryId, RecipientId, Timestamp};
use diesel::QueryResult;
use diesel::result::{DatabaseErrorKind, Error};

use super::{
    Conn, admin, changes, customers, deliveries, events, invitations, links, recipients, users, waits,
};
use crate::audited::{DescribeLinkOpened, EditRecipient, RecipientEditOutcome, SettingsChange};
use crate::model::admin::AuditEntry;
use crate::model::conversation::{Assignee, Changed, ConversationChange};
use crate::model::event::{DeadLetter, OutboxEvent};
use crate::model::link::{Link, LinkUse};
use crate::model::user::User;

pub(crate) async fn change_settings(
    conn: &mut Conn,
    change: &SettingsChange<'_>,
) -> QueryResult<Option<i64>> {
    in_transaction!(conn, async |conn| {
        let was_told = is_anybody_told(conn).await?;
        let country = admin::settings(conn).await?.settings.country;
        let saved = admin::save_settings(conn, change.settings, change.version, change.now).await?;
        if saved.is_some() {
            tell_of_all_who_wait(conn, was_told, change.now).await?;
            if change.settings.country != country {
                customers::forget_national_numbers(conn).await?;
            }
            admin::write_audit(conn, change.entry).await?;
            events::insert_outbox(conn, change.event, change.now, change.lease_until).await?;
        }
        Ok(saved)
    })
    .await
}

async fn is_anybody_told(conn: &mut Conn) -> QueryResult<bool> {
    let is_enabled = admin::settings(conn).await?.settings.enabled;
    Ok(is_enabled && recipients::list(conn).await?.iter().any(Recipient::is_texted))
}

/// When texting becomes possible, notifies at once about all waiting customers.
async fn tell_of_all_who_wait(conn: &mut Conn, was_told: bool, now: Timestamp) -> QueryResult<()> {
    if !was_told && is_anybody_told(conn).await? {
        waits::look_at_all(conn, now).await?;
    }
    Ok(())
}

/// Writes the initial settings and recipients; false if settings exist. Of concurrent callers, one wins.
pub(crate) async fn seed(
    conn: &mut Conn,
    settings: &NotificationSettings,
    people: &[Recipient],
    now: Timestamp,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if admin::save_settings(conn, settings, 0, now).await?.is_none() {
            return Ok(false);
        }
        for person in people {
            recipients::insert(conn, person).await?;
        }
        Ok(true)
    })
    .await
}

pub(crate) async fn add_recipient(
    conn: &mut Conn,
    recipient: &Recipient,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let was_told = is_anybody_told(conn).await?;
        let added = recipients::insert(conn, recipient).await?;
        if added {
            tell_of_all_who_wait(conn, was_told, entry.at).await?;
            admin::write_audit(conn, entry).await?;
        }
        Ok(added)
    })
    .await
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
pub(super) async fn edit_locked_recipient(
    conn: &mut Conn,
    id: RecipientId,
    edit: &EditRecipient<'_>,
    now: Timestamp,
) -> QueryResult<RecipientEditOutcome> {
    let Some(mut recipient) = recipients::lock(conn, id).await? else {
        return Ok(RecipientEditOutcome::NotFound);
    };
    let (before, was_told) = (recipient.clone(), is_anybody_told(conn).await?);
    let entry = edit(&mut recipient);
    recipients::update(conn, &before, &recipient).await?;
    admin::note_change(conn, now).await?;
    tell_of_all_who_wait(conn, was_told, now).await?;
    let is_doubted = before.verified_at.is_some() && recipient.verified_at.is_none();
    if recipient.phone != before.phone || is_doubted {
        links::revoke_of_recipient(conn, id, now).await?;
        changes::release_all(conn, Assignee::Recipient(id), now).await?;
    } else if before.email.is_some() && recipient.email != before.email {
        links::revoke_of_recipient(conn, id, now).await?;
    }
    admin::write_audit(conn, &entry).await?;
    Ok(RecipientEditOutcome::Done(Box::new(recipient)))
}

pub(crate) async fn order_recipients(
    conn: &mut Conn,
    ids: &[RecipientId],
    entry: &AuditEntry,
) -> QueryResult<Option<Vec<Recipient>>> {
    in_transaction!(conn, async |conn| {
        let known: BTreeSet<RecipientId> =
            recipients::list(conn).await?.into_iter().map(|recipient| recipient.id).collect();
        if ids.len() != known.len() || ids.iter().copied().collect::<BTreeSet<_>>() != known {
            return Ok(None);
        }
        // Lock rows in id order, whatever the requested order.
        for id in known {
            let place =
                ids.iter().position(|wanted| *wanted == id).and_then(|place| i32::try_from(place).ok());
            recipients::place(conn, id, place.unwrap_or(i32::MAX)).await?;
        }
        admin::write_audit(conn, entry).await?;
        recipients::list(conn).await.map(Some)
    })
    .await
}

pub(crate) async fn acknowledge_delivery(
    conn: &mut Conn,
    id: DeliveryId,
    now: Timestamp,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let acknowledged = deliveries::acknowledge(conn, id, now).await?;
        if acknowledged {
            admin::write_audit(conn, entry).await?;
        }
        Ok(acknowledged)
    })
    .await
}

pub(crate) async fn remove_recipient(
    conn: &mut Conn,
    id: RecipientId,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        if !recipients::delete(conn, id).await? {
            return Ok(false);
        }
        links::revoke_of_recipient(conn, id, entry.at).await?;
        changes::release_all(conn, Assignee::Recipient(id), entry.at).await?;
        admin::write_audit(conn, entry).await?;
        Ok(true)
    })
    .await
}

pub(crate) async fn add_user(conn: &mut Conn, user: &User, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let added = users::insert(conn, user).await?;
        if added {
            admin::write_audit(conn, entry).await?;
        }
        Ok(added)
    })
    .await
}

pub(crate) async fn change_password(
    conn: &mut Conn,
    user: &User,
    hash: &str,
    entry: &AuditEntry,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        users::set_password(conn, user.id, hash).await?;
        invitations::forget_resets(conn, user.id).await?;
        admin::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn change_conversation(
    conn: &mut Conn,
    id: ConversationId,
    change: ConversationChange,
    entry: &AuditEntry,
) -> QueryResult<Changed> {
    in_transaction!(conn, async |conn| {
        let changed = changes::change(conn, id, change, entry.at).await?;
        if matches!(changed, Changed::Done(_)) {
            admin::write_audit(conn, entry).await?;
        }
        Ok(changed)
    })
    .await
}

/// Spends a link and keeps its chats open in the browser until it expires. Fails if the recipient was removed.
pub(crate) async fn open_link(
    conn: &mut Conn,
    token: TokenHash,
    browser: TokenHash,
    now: Timestamp,
    entry: &DescribeLinkOpened<'_>,
) -> QueryResult<LinkUse> {
    in_transaction!(conn, async |conn| {
        // Lock order: recipient, then link, as when editing or removing a recipient.
        let Some(known) = links::peek(conn, token).await? else { return Ok(LinkUse::Unknown) };
        let recipient = recipients::lock(conn, known.recipient_id).await?;
        let used = links::spend(conn, token, now).await?;
        let LinkUse::Spent(link) = used else { return Ok(used) };
        let Some(recipient) = recipient else { return Ok(LinkUse::Revoked) };
        let others = links::other_chats(conn, token).await?;
        for id in std::iter::once(link.conversation_id).chain(others) {
            let opened = Link { conversation_id: id, ..link.clone() };
            links::keep_open(conn, browser, &opened).await?;
            admin::write_audit(conn, &entry(&opened, &recipient)).await?;
        }
        Ok(LinkUse::Spent(link))
    })
    .await
}

pub(crate) async fn revoke_links(
    conn: &mut Conn,
    id: ConversationId,
    entry: &AuditEntry,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let shut = links::shut(conn, id, entry.at).await?;
        admin::write_audit(conn, entry).await?;
        Ok(shut)
    })
    .await
}

pub(crate) async fn replay(
    conn: &mut Conn,
    message: &DeadLetter,
    event: &OutboxEvent,
    entry: &AuditEntry,
) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let replayed = events::replay(conn, message, event, entry.at).await?;
        if replayed {
            admin::write_audit(conn, entry).await?;
        }
        Ok(replayed)
    })
    .await
}

pub(crate) async fn dismiss(conn: &mut Conn, id: DeadLetterId, entry: &AuditEntry) -> QueryResult<bool> {
    in_transaction!(conn, async |conn| {
        let dismissed = events::dismiss(conn, id).await?;
        if dismissed {
            admin::write_audit(conn, entry).await?;
        }
        Ok(dismissed)
    })
    .await
}

pub(crate) async fn write_event(
    conn: &mut Conn,
    event: &OutboxEvent,
    entry: &AuditEntry,
    lease_until: Timestamp,
) -> QueryResult<()> {
    in_transaction!(conn, async |conn| {
        events::insert_outbox(conn, event, entry.at, lease_until).await?;
        admin::write_audit(conn, entry).await
    })
    .await
}

pub(crate) async fn write_event_once(
    conn: &mut Conn,
    event: &OutboxEvent,
    entry: &AuditEntry,
    lease_until: Timestamp,
) -> QueryResult<bool> {
    match write_event(conn, event, entry, lease_until).await {
        Ok(()) => Ok(true),
        Err(Error::DatabaseError(DatabaseErrorKind::UniqueViolation, _)) => Ok(false),
        Err(error) => Err(error),
    }
}
