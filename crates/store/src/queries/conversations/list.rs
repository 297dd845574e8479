//! The inbox list. Keyset pagination keeps a page's cost independent of the number of conversations.

use std::collections::HashMap;

use deskbell_domain::conversations::Author;
use deskbell_domain::conversations::auto_replies::MAX_PER_DAY;
use deskbell_domain::{ConversationId, RecipientId, UserId};
use diesel::QueryResult;
use diesel::dsl::{count, not, sql};
use diesel::prelude::*;
use diesel::sql_types::Bool;
use diesel_async::RunQueryDsl;
use uuid::Uuid;

use super::files::{self, MessageContent};
use super::search::SearchScope;
use super::team::recipients;
use super::{Conn, reports};
use crate::model::conversation::{
    Conversation, ConversationCounts, ConversationFilter, ConversationOrder, Preview,
};
use crate::schema::{conversations, messages};
use crate::sql::{Instant, substr};

const PREVIEW_CHARS: i32 = 120;
/// The customer has an unanswered message. Literal SQL, because a partial index is used only by queries that
/// repeat its condition.
const NEEDS_REPLY: &str = "conversations.waiting_since IS NOT NULL AND conversations.status <> 'closed'";

/// Staff replied, but the reply wasn't delivered.
const ONLY_UNDELIVERED: &str = "conversations.unreached_seq > 0 AND conversations.unreached_seq > conversations.seen_by_visitor \
    AND conversations.waiting_since IS NULL AND conversations.status <> 'closed'";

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

pub(crate) async fn conversations(
    conn: &mut Conn,
    filter: &ConversationFilter,
    limit: u16,
) -> QueryResult<Vec<Conversation>> {
    let searches = match &filter.text {
        Some(text) => SearchScope::ALL.into_iter().map(|scope| Some((scope, text))).collect(),
        None => vec![None],
    };
    let only_waiting = filter.needs_reply == Some(true) || filter.order == ConversationOrder::Waiting;
    let waits: &[_] =
        if only_waiting { &[Some(WaitKind::Unanswered), Some(WaitKind::Undelivered)] } else { &[None] };
    // One query per combination, so that each uses its own index. Their pages are merged below.
    let mut found = Vec::new();
    for search in searches {
        for wait in waits {
            found.extend(page(conn, filter, search, *wait, limit).await?);
        }
    }
    found.sort_by(|one, next| {
        let (one, next) = (filter.order.sort_key(one), filter.order.sort_key(next));
        match filter.order {
            ConversationOrder::Recent => next.cmp(&one),
            ConversationOrder::Waiting => one.cmp(&next),
        }
    });
    found.dedup_by_key(|conversation| conversation.id);
    found.truncate(usize::from(limit));
    Ok(found)
}

async fn page(
    conn: &mut Conn,
    filter: &ConversationFilter,
    search: Option<(SearchScope, &String)>,
    wait: Option<WaitKind>,
    limit: u16,
) -> QueryResult<Vec<Conversation>> {
    let mut query = conversations::table.select(Conversation::as_select()).into_boxed();
    if let Some(status) = filter.status {
        query = query.filter(conversations::status.eq(status.as_str()));
    }
    if let Some(wait) = wait {
        query = query.filter(sql::<Bool>(wait.sql().0));
    }
    if filter.needs_reply == Some(false) {
        query = query.filter(conversations::status.eq("open")).filter(is_answered());
    }
    query = match filter.assignee {
        Some(Some(user)) => query.filter(is_assigned_to(user, recipient_id_or_nil(conn, user).await?)),
        Some(None) => query.filter(conversations::assignee_id.is_null()).filter(is_not_claimed_by_link()),
        None => query,
    };
    if filter.urgent {
        query = query
            .filter(conversations::urgent_since.is_not_null())
            .filter(conversations::waiting_since.is_not_null())
            .filter(conversations::status.eq_any(["waiting", "open"]));
    }
    if let Some(counted) = &filter.report_filter {
        query = query.filter(reports::condition(counted));
    }
    if let Some((scope, text)) = search {
        let Some(condition) = scope.condition(text) else { return Ok(Vec::new()) };
        query = query.filter(condition);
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
        ConversationOrder::Recent => {
            query.order((conversations::last_message_at.desc(), conversations::id.desc()))
        }
        ConversationOrder::Waiting => query.order((since(), conversations::id)),
    };
    query.limit(i64::from(limit)).load(conn).await
}

#[diesel::dsl::auto_type(no_type_alias)]
fn is_answered() -> _ {
    conversations::waiting_since
        .is_null()
        .and(conversations::unreached_seq.le(conversations::seen_by_visitor))
}

/// A claim by link only counts while the conversation is open.
#[diesel::dsl::auto_type(no_type_alias)]
fn is_not_claimed_by_link() -> _ {
    conversations::taker_id.is_null().or(conversations::status.ne("open"))
}

/// Assigned to the user, or claimed by link from their phone.
#[diesel::dsl::auto_type(no_type_alias)]
fn is_assigned_to(user: UserId, phone: RecipientId) -> _ {
    let by_phone = conversations::taker_id.assume_not_null().eq(phone);
    conversations::assignee_id
        .assume_not_null()
        .eq(user)
        .or(conversations::assignee_id.is_null().and(conversations::status.eq("open")).and(by_phone))
}

/// Returns the user's recipient ID, or the nil UUID, which matches no rows.
async fn recipient_id_or_nil(conn: &mut Conn, user: UserId) -> QueryResult<RecipientId> {
    let phone = recipients::id_by_user(conn, user).await?;
    Ok(phone.unwrap_or(RecipientId::from_uuid(Uuid::nil())))
}

pub(crate) async fn conversation_counts(conn: &mut Conn, user: UserId) -> QueryResult<ConversationCounts> {
    let phone = recipient_id_or_nil(conn, user).await?;
    let (waiting, answered, mine, unassigned, urgent) = conversations::table
        .filter(conversations::status.eq_any(["waiting", "open"]))
        .select((
            count(conversations::id).aggregate_filter(not(is_answered())),
            count(conversations::id).aggregate_filter(is_answered()),
            count(conversations::id).aggregate_filter(is_assigned_to(user, phone)),
            count(conversations::id)
                .aggregate_filter(conversations::assignee_id.is_null().and(is_not_claimed_by_link())),
            count(conversations::id).aggregate_filter(
                conversations::urgent_since.is_not_null().and(conversations::waiting_since.is_not_null()),
            ),
        ))
        .first(conn)
        .await?;
    Ok(ConversationCounts { waiting, answered, mine, unassigned, urgent })
}

pub(crate) async fn conversations_by_ids(
    conn: &mut Conn,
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
        .order(messages::seq)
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
