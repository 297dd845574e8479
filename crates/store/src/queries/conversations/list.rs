//! The inbox list. Keyset pagination keeps a page's cost independent of the number of past conversations.

use std::collections::HashMap;

use deskbell_domain::auto_replies::MAX_PER_DAY;
use deskbell_domain::conversations::job::{Outcome, gone_quiet_range};
use deskbell_domain::conversations::{Author, ConversationStatus, MessageUrgency};
use deskbell_domain::{ConversationId, RecipientId, TeammateId, UserId};
use diesel::QueryResult;
use diesel::dsl::{count, not, sql};
use diesel::prelude::*;
use diesel::sql_types::{BigInt, Bool};

use super::files::{self, MessageContent};
use super::search::SearchScope;
use super::team::recipients;
use super::{Conn, PipelinedConn, reports, uuid_sql};
use crate::model::conversation::{
    Assignee, Conversation, ConversationCounts, ConversationFilter, ConversationOrder, Preview,
};
use crate::run_query::RunQueryDsl;
use crate::schema::{conversations, messages};
use crate::sql::{Instant, substr, unindexed};

const PREVIEW_CHARS: i32 = 120;
/// The customer has an unanswered message. Literal SQL, because a partial index is used only by queries that
/// repeat its condition.
pub(super) const NEEDS_REPLY: &str =
    "conversations.waiting_since IS NOT NULL AND conversations.status <> 'closed'";

/// Staff replied, but the reply wasn't delivered.
const ONLY_UNDELIVERED: &str = "conversations.unreached_seq > 0 AND conversations.unreached_seq > conversations.seen_by_visitor \
    AND conversations.waiting_since IS NULL AND conversations.status <> 'closed'";

/// The ID of a chat's assignee, or of the phone that claimed it by link, or else [`NO_OWNER`]. A claim by link only
/// counts while the chat is open. Two indexes are on this exact expression.
const OWNER: &str = "coalesce(conversations.assignee_id, \
    CASE WHEN conversations.status = 'open' THEN conversations.taker_id END, '00000000-0000-0000-0000-000000000000')";
const NO_OWNER: &str = "'00000000-0000-0000-0000-000000000000'";

/// `coalesce` only avoids the index. Few chats are waiting, so it's faster to sort them than to look for them among
/// all chats, newest first.
const UNINDEXED_LAST_MESSAGE_AT: &str = "coalesce(conversations.last_message_at, conversations.created_at)";

/// Automatic replies don't count.
const IS_TEAMS_WORD_LAST: &str = "(SELECT author FROM messages WHERE conversation_id = conversations.id \
    AND auto IS NULL AND NOT is_automated ORDER BY seq DESC LIMIT 1) = 'agent'";

#[derive(Clone, Copy)]
enum WaitKind {
    Unanswered,
    Undelivered,
}

impl WaitKind {
    /// The SQL condition, and the column that holds the start of the wait.
    const fn sql(self) -> (&'static str, &'static str) {
        match self {
            Self::Unanswered => (NEEDS_REPLY, "conversations.waiting_since"),
            Self::Undelivered => (ONLY_UNDELIVERED, "conversations.last_message_at"),
        }
    }
}

pub(crate) async fn list_conversations(
    conn: &mut Conn,
    filter: &ConversationFilter,
    limit: u16,
) -> QueryResult<Vec<Conversation>> {
    let searches = match &filter.text {
        Some(text) => SearchScope::all(conn, text).await?.into_iter().map(Some).collect(),
        None => vec![None],
    };
    let only_waiting =
        filter.urgent || filter.needs_reply == Some(true) || filter.order == ConversationOrder::Waiting;
    let waits: &[_] =
        if only_waiting { &[Some(WaitKind::Unanswered), Some(WaitKind::Undelivered)] } else { &[None] };
    let owners = owner_conditions(conn, filter, only_waiting).await?;

    // One query per combination, so that each uses its own index.
    let mut found = Vec::new();
    for search in searches {
        for wait in waits {
            for owner in &owners {
                let is_full = found.len() == usize::from(limit);
                let last = if is_full { found.last() } else { None };
                let page = page(conn, filter, search.as_ref(), *wait, owner.as_deref(), limit, last).await?;
                merge(&mut found, page, filter.order, limit);
            }
        }
    }

    Ok(found)
}

fn merge(found: &mut Vec<Conversation>, page: Vec<Conversation>, order: ConversationOrder, limit: u16) {
    found.extend(page);
    found.sort_by(|one, next| {
        let one = order.sort_key(one);
        let next = order.sort_key(next);
        match order {
            ConversationOrder::Recent => next.cmp(&one),
            ConversationOrder::Waiting => one.cmp(&next),
        }
    });
    found.dedup_by_key(|conversation| conversation.id);
    found.truncate(usize::from(limit));
}

/// `last` ends a page that's already full, so there's no need to look past it.
async fn page(
    conn: &mut Conn,
    filter: &ConversationFilter,
    search: Option<&SearchScope>,
    wait: Option<WaitKind>,
    owner: Option<&str>,
    limit: u16,
    last: Option<&Conversation>,
) -> QueryResult<Vec<Conversation>> {
    let mut query = conversations::table.select(Conversation::as_select()).into_boxed();
    if let Some(status) = filter.status {
        let has_status = conversations::status.eq(status);
        query = if wait.is_some() { query.filter(unindexed(has_status)) } else { query.filter(has_status) };
    }
    if let Some(wait) = wait {
        query = query.filter(sql::<Bool>(wait.sql().0));
    }
    if filter.needs_reply == Some(false) {
        query = query.filter(sql::<Bool>("conversations.status = 'open'")).filter(is_answered());
    }
    if filter.urgent {
        query = query.filter(conversations::urgent_since.is_not_null());
    }
    if !filter.outcomes.is_empty() {
        query = query.filter(sql::<Bool>(&has_outcome(&filter.outcomes)));
    }
    if let Some(now) = filter.gone_quiet_at {
        let (earliest, latest) = gone_quiet_range(now).into_inner();
        query = query
            .filter(conversations::last_message_at.between(earliest, latest))
            .filter(conversations::status.ne(ConversationStatus::Closed))
            .filter(sql::<Bool>(&has_outcome(&[None])))
            .filter(sql::<Bool>(IS_TEAMS_WORD_LAST));
    }
    if let Some(owner) = owner {
        query = query.filter(sql::<Bool>(owner));
    }
    if let Some(counted) = &filter.report_filter {
        query = query.filter(reports::condition(counted));
    }
    if let Some(scope) = search {
        query = query.filter(scope.condition());
    }

    if let (ConversationOrder::Recent, Some(last)) = (filter.order, last) {
        query = query.filter(conversations::last_message_at.ge(last.last_message_at));
    }

    let since = || sql::<Instant>(wait.unwrap_or(WaitKind::Unanswered).sql().1);
    // The first cursor condition is logically redundant, but the index scan needs it.
    query = match (filter.order, filter.after) {
        (ConversationOrder::Recent, Some((at, id))) => query
            .filter(conversations::last_message_at.le(at))
            .filter(conversations::last_message_at.lt(at).or(conversations::id.lt(id))),
        (ConversationOrder::Waiting, Some((at, id))) => {
            query.filter(since().ge(at)).filter(since().gt(at).or(conversations::id.gt(id)))
        }
        (_, None) => query,
    };

    query = match filter.order {
        ConversationOrder::Recent if wait.is_some() => {
            query.order((sql::<Instant>(UNINDEXED_LAST_MESSAGE_AT).desc(), conversations::id.desc()))
        }
        ConversationOrder::Recent => {
            query.order((conversations::last_message_at.desc(), conversations::id.desc()))
        }
        ConversationOrder::Waiting => query.order((since(), conversations::id)),
    };
    query.limit(i64::from(limit)).load(conn).await
}

fn has_outcome(outcomes: &[Option<Outcome>]) -> String {
    let names: Vec<_> = outcomes.iter().map(|outcome| outcome.map_or("", Outcome::as_str)).collect();
    format!(
        "coalesce((SELECT outcome FROM conversation_extras WHERE conversation_id = conversations.id), '') IN ('{}')",
        names.join("', '")
    )
}

#[diesel::dsl::auto_type(no_type_alias)]
fn is_answered() -> _ {
    conversations::waiting_since
        .is_null()
        .and(conversations::undelivered_seq.le(conversations::seen_by_visitor))
}

/// The IDs that a person's chats are stored under: their account's and their phone's.
async fn owners(conn: &mut Conn, person: Assignee) -> QueryResult<Vec<Assignee>> {
    let Assignee::User(user) = person else { return Ok(vec![person]) };
    let phone = recipients::id_by_user(conn, user).await?.map(Assignee::Recipient);
    Ok(std::iter::once(person).chain(phone).collect())
}

fn owner_sql(owner: Option<Assignee>) -> String {
    owner.map_or(NO_OWNER.to_owned(), |owner| uuid_sql(TeammateId::from(owner).as_uuid()))
}

/// One SQL condition for each owner that the assignee filter matches, written so that it uses the best index.
async fn owner_conditions(
    conn: &mut Conn,
    filter: &ConversationFilter,
    only_waiting: bool,
) -> QueryResult<Vec<Option<String>>> {
    let Some(assignee) = filter.assignee else { return Ok(vec![None]) };
    let owners = match assignee {
        Some(person) => owners(conn, person).await?.into_iter().map(Some).collect(),
        None => vec![None],
    };

    let may_be_closed = !only_waiting && filter.needs_reply != Some(false);
    let condition = |owner: Option<Assignee>| {
        let id = owner_sql(owner);
        match owner {
            // `IS TRUE` keeps SQLite from preferring the owner's index to the much smaller one of urgent chats.
            _ if filter.urgent => format!("({OWNER} = {id}) IS TRUE"),
            // The owner's indexes leave out closed chats. Those can have an assignee, but no claim by phone.
            Some(Assignee::User(_)) if may_be_closed => format!("conversations.assignee_id = {id}"),
            Some(Assignee::Recipient(_)) if may_be_closed => {
                format!("{OWNER} = {id} AND conversations.status = 'open'")
            }
            _ => format!("{OWNER} = {id}"),
        }
    };
    Ok(owners.into_iter().map(condition).map(Some).collect())
}

pub(crate) async fn conversation_counts(conn: &mut Conn, user: UserId) -> QueryResult<ConversationCounts> {
    let own_ids: Vec<_> =
        owners(conn, Assignee::User(user)).await?.into_iter().map(Some).map(owner_sql).collect();
    let is_mine = format!("{OWNER} IN ({})", own_ids.join(", "));
    let (waiting, answered, mine, unassigned, urgent) = conversations::table
        .filter(conversations::status.eq_any(ConversationStatus::NOT_CLOSED))
        .select((
            count(conversations::id).aggregate_filter(not(is_answered())),
            count(conversations::id).aggregate_filter(is_answered()),
            count(conversations::id).aggregate_filter(sql::<Bool>(&is_mine)),
            count(conversations::id).aggregate_filter(sql::<Bool>(&format!("{OWNER} = {NO_OWNER}"))),
            count(conversations::id)
                .aggregate_filter(conversations::urgent_since.is_not_null().and(not(is_answered()))),
        ))
        .first(conn)
        .await?;
    Ok(ConversationCounts { waiting, answered, mine, unassigned, urgent })
}

pub(crate) async fn waiting_count(conn: &mut Conn, limit: u16) -> QueryResult<i64> {
    // Without the sort order, PostgreSQL may look for the waiting chats among all the closed ones.
    let count = |wait: WaitKind| {
        let (condition, since) = wait.sql();
        format!(
            "(SELECT count(*) FROM (SELECT 1 FROM conversations WHERE {condition} ORDER BY {since} LIMIT {limit}) AS waits)"
        )
    };
    let both = format!("{} + {}", count(WaitKind::Unanswered), count(WaitKind::Undelivered));
    let total: i64 = diesel::select(sql::<BigInt>(&both)).get_result(conn).await?;
    Ok(total.min(limit.into()))
}

pub(crate) async fn conversations_by_ids(
    conn: &mut impl PipelinedConn,
    ids: &[ConversationId],
) -> QueryResult<Vec<Conversation>> {
    conversations::table
        .filter(conversations::id.eq_any(ids))
        .select(Conversation::as_select())
        .load(conn)
        .await
}

/// The start of the last message that a person wrote in each conversation. Later rows replace earlier ones.
pub(crate) async fn previews(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<HashMap<ConversationId, Preview>> {
    type Row = (ConversationId, Author, Option<UserId>, Option<RecipientId>, MessageContent);
    let rows: Vec<Row> = messages::table
        .inner_join(conversations::table)
        .filter(conversations::id.eq_any(ids))
        .filter(messages::seq.ge(conversations::last_seq - i64::from(MAX_PER_DAY)))
        .filter(messages::auto.is_null())
        .filter(messages::urgency.is_null().or(messages::urgency.ne(MessageUrgency::Withdrawn)))
        // The last row wins, so a script's reply doesn't hide the request.
        .order((messages::is_automated.desc(), messages::seq))
        .select((
            messages::conversation_id,
            messages::author,
            messages::author_id,
            messages::recipient_id,
            (substr(messages::body, 1, PREVIEW_CHARS), messages::files),
        ))
        .load(conn)
        .await?;

    let preview = |(id, author, author_id, recipient_id, content): Row| {
        (id, Preview { author, author_id, recipient_id, body: preview_text(content) })
    };
    Ok(rows.into_iter().map(preview).collect())
}

/// The start of each conversation's first message.
pub(crate) async fn first_message_previews(
    conn: &mut Conn,
    ids: &[ConversationId],
) -> QueryResult<Vec<(ConversationId, String)>> {
    let rows: Vec<(ConversationId, MessageContent)> = messages::table
        .filter(messages::conversation_id.eq_any(ids))
        .filter(messages::seq.eq(1))
        .select((messages::conversation_id, (substr(messages::body, 1, PREVIEW_CHARS), messages::files)))
        .load(conn)
        .await?;
    Ok(rows.into_iter().map(|(id, content)| (id, preview_text(content))).collect())
}

fn preview_text(content: MessageContent) -> String {
    files::body_with_file_labels(content).chars().take(PREVIEW_CHARS as usize).collect()
}
