//! Offers waiting chats to online users. The rules are in `deskbell_domain::routing::auto_assignment`.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::conversations::ConversationStatus;
use deskbell_domain::conversations::owner::ACTIVE_CHAT_WINDOW;
use deskbell_domain::routing::Routing;
use deskbell_domain::routing::auto_assignment::{AvailableAgent, UnclaimedChat};
use deskbell_domain::{ConversationId, Timestamp, UserId};
use diesel::QueryResult;
use diesel::prelude::*;

use super::Conn;
use super::business::settings;
use super::chat_actions::staff_changes;
use super::conversations::unanswered;
use super::team::recipients;
use crate::model::conversation::{Assignee, Conversation, ConversationChange};
use crate::run_query::RunQueryDsl;
use crate::schema::{assignment_offers, conversations};

/// Maximum chats per pass, longest wait first.
const WAITING_MAX: i64 = 500;
/// After this long, an offer is purged and may be made again.
const OFFER_TTL: Duration = Duration::from_secs(12 * 3_600);

#[derive(Queryable)]
struct Offer {
    conversation_id: ConversationId,
    user_id: UserId,
    offered_at: Timestamp,
    is_open: bool,
}

pub(crate) async fn open_offers(
    conn: &mut Conn,
) -> QueryResult<HashMap<ConversationId, (UserId, Timestamp)>> {
    let open: Vec<Offer> = assignment_offers::table.filter(assignment_offers::is_open).load(conn).await?;
    Ok(open.into_iter().map(|offer| (offer.conversation_id, (offer.user_id, offer.offered_at))).collect())
}

pub(crate) async fn auto_assign(
    conn: &mut Conn,
    routing: &Routing,
    online_users: &[UserId],
    now: Timestamp,
) -> QueryResult<Vec<ConversationId>> {
    in_transaction!(conn, async |conn| {
        settings::lock(conn).await?;

        let people = recipients::recipients(conn).await?;
        let person = |user: &UserId| people.iter().find(|person| person.user_id == Some(*user));
        let online_users: &Vec<UserId> = &online_users
            .iter()
            .copied()
            .filter(|user| person(user).is_none_or(|person| !person.is_away(now)))
            .collect();

        let recent_offers: Vec<Offer> = assignment_offers::table
            .filter(assignment_offers::offered_at.gt(now.minus(OFFER_TTL)))
            .load(conn)
            .await?;
        let chats = assignable_chats(conn, online_users, now).await?;

        let outsiders = |chat: &Conversation| {
            let is_outsider = |user: &UserId| {
                person(user).is_some_and(|person| routing.is_only_in_other_groups(person.id, chat.group_id))
            };
            online_users.iter().copied().filter(is_outsider).collect()
        };
        let waiting: Vec<_> =
            chats.iter().filter_map(|chat| unclaimed(chat, &recent_offers, outsiders(chat))).collect();

        let is_obsolete = |offer: &&Offer| {
            offer.is_open
                && !waiting.iter().any(|chat| chat.id == offer.conversation_id && chat.offer.is_some())
        };
        let mut changes: Vec<_> =
            recent_offers.iter().filter(is_obsolete).map(|offer| (offer.conversation_id, None)).collect();

        let agents = workloads(conn, online_users, &recent_offers, now).await?;
        changes.extend(routing.auto_assignment.update_offers(waiting, agents, now));

        for (id, to) in &changes {
            revoke_offers(conn, *id).await?;
            let Some((user, chat)) = to.zip(chats.iter().find(|chat| chat.id == *id)) else { continue };
            offer(conn, chat, user, now).await?;
        }
        Ok(changes.into_iter().map(|(id, _)| id).collect())
    })
    .await
}

pub(super) async fn revoke_offers(conn: &mut Conn, id: ConversationId) -> QueryResult<usize> {
    let of_chat = assignment_offers::table.filter(assignment_offers::conversation_id.eq(id));
    diesel::update(of_chat).set(assignment_offers::is_open.eq(false)).execute(conn).await
}

async fn offer(conn: &mut Conn, chat: &Conversation, user: UserId, now: Timestamp) -> QueryResult<()> {
    if let Some(assignee) = chat.assignee()
        && staff_changes::is_assigned_to(conn, chat.id, assignee).await?
    {
        staff_changes::change(conn, chat.id, ConversationChange::Release, now).await?;
    }
    let earlier = assignment_offers::conversation_id.eq(chat.id).and(assignment_offers::user_id.eq(user));
    diesel::delete(
        assignment_offers::table.filter(earlier.or(assignment_offers::offered_at.le(now.minus(OFFER_TTL)))),
    )
    .execute(conn)
    .await?;
    let key = (assignment_offers::conversation_id.eq(chat.id), assignment_offers::user_id.eq(user));
    let row = (key, assignment_offers::offered_at.eq(now), assignment_offers::is_open.eq(true));
    diesel::insert_into(assignment_offers::table).values(row).execute(conn).await.map(drop)
}

/// Returns waiting chats that are unassigned, or whose customer came back while the assignee is offline.
async fn assignable_chats(
    conn: &mut Conn,
    online_users: &[UserId],
    now: Timestamp,
) -> QueryResult<Vec<Conversation>> {
    let waiting: Vec<Conversation> = conversations::table
        .filter(
            conversations::waiting_since
                .is_not_null()
                .and(conversations::status.eq_any(ConversationStatus::NOT_CLOSED)),
        )
        .order((conversations::urgent_since.is_null(), conversations::waiting_since))
        .limit(WAITING_MAX)
        .select(Conversation::as_select())
        .load(conn)
        .await?;

    let mut chats = Vec::new();
    for chat in waiting {
        let is_assignable = match chat.assignee() {
            None => true,
            Some(Assignee::User(user)) if !online_users.contains(&user) && is_unseen(&chat) => {
                let reply = unanswered::last_reply(conn, chat.id).await?;
                reply.is_some_and(|reply| now.since(reply.created_at) > ACTIVE_CHAT_WINDOW)
            }
            Some(_) => false,
        };
        if is_assignable {
            chats.push(chat);
        }
    }
    Ok(chats)
}

/// Whether the customer's last message is unread and the chat hasn't been reassigned.
fn is_unseen(chat: &Conversation) -> bool {
    chat.seen_by_agent < chat.last_seq && chat.assignment_id.is_none()
}

fn unclaimed(chat: &Conversation, recent_offers: &[Offer], outsiders: Vec<UserId>) -> Option<UnclaimedChat> {
    let since = chat.waiting_since?;
    let in_this_wait =
        recent_offers.iter().filter(|offer| offer.conversation_id == chat.id && offer.offered_at >= since);
    Some(UnclaimedChat {
        id: chat.id,
        is_urgent: chat.urgent_since.is_some(),
        since,
        offer: in_this_wait
            .clone()
            .find(|offer| offer.is_open)
            .map(|offer| (offer.user_id, offer.offered_at)),
        excluded: in_this_wait.map(|offer| offer.user_id).chain(outsiders).collect(),
    })
}

/// Answered, idle chats don't count toward a user's load, even if they're still open.
async fn workloads(
    conn: &mut Conn,
    users: &[UserId],
    recent_offers: &[Offer],
    now: Timestamp,
) -> QueryResult<Vec<AvailableAgent>> {
    let is_active = conversations::last_message_at.gt(now.minus(ACTIVE_CHAT_WINDOW));
    let assignees: Vec<Option<UserId>> = conversations::table
        .filter(
            conversations::assignee_id
                .eq_any(users)
                .and(conversations::status.eq_any(ConversationStatus::NOT_CLOSED)),
        )
        .filter(conversations::waiting_since.is_not_null().or(is_active))
        .select(conversations::assignee_id)
        .load(conn)
        .await?;

    let workload = |&user: &UserId| AvailableAgent {
        user,
        chats: assignees.iter().filter(|assignee| **assignee == Some(user)).count(),
        last_offer_at: recent_offers
            .iter()
            .filter(|offer| offer.user_id == user)
            .map(|offer| offer.offered_at)
            .max(),
    };
    Ok(users.iter().map(workload).collect())
}
