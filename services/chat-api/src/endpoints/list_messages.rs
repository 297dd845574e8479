//! `GET /api/v1/conversations/{id}/messages`

use actix_web::web::{Data, Json, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_http::{ClientIp, Problem, QueryParams};
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use super::message_view::MessageView;
use crate::openapi::{OriginProblem, QueryProblems, VisitorProblems};
use crate::problems::{conversation_not_found, run_query};
use crate::state::AppState;
use crate::widget::visitor_auth::VisitorAuth;

const DEFAULT_PAGE_SIZE: u16 = 50;
const PAGE_MAX: u16 = 200;

/// Pagination and read receipt parameters.
#[derive(Deserialize, Validate, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ListMessagesQuery {
    /// Return only messages with a `seq` greater than this value.
    #[serde(default)]
    #[validate(range(min = 0))]
    #[param(minimum = 0, default = 0)]
    after_seq: i64,
    /// The maximum number of messages to return.
    #[serde(default = "page_default")]
    #[validate(range(min = 1, max = PAGE_MAX))]
    #[param(minimum = 1, maximum = 200, default = 50)]
    limit: u16,
    /// The `seq` of the last message the customer has seen. If omitted, nothing is marked as seen. Unseen
    /// replies can be sent to the customer by text or email.
    #[validate(range(min = 0))]
    #[param(minimum = 0, nullable = false)]
    seen_seq: Option<i64>,
}

const fn page_default() -> u16 {
    DEFAULT_PAGE_SIZE
}

/// A page of messages, ordered by `seq`.
#[derive(Serialize, ToSchema)]
pub(crate) struct MessagePage {
    /// The messages on this page.
    messages: Vec<MessageView>,
    /// Whether more messages follow this page.
    has_more: bool,
    /// The `seq` of each message up to `after_seq` that the business has removed. Discard their text and files.
    /// Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    removed: Vec<i64>,
}

/// The removed messages among those that a client already has.
pub(crate) async fn removed_up_to(
    state: &AppState,
    id: ConversationId,
    seq: i64,
) -> Result<Vec<i64>, Problem> {
    if seq == 0 {
        return Ok(Vec::new());
    }

    let mut removed = run_query(state.store.removed_seqs(id)).await?;
    removed.retain(|removed| *removed <= seq);
    Ok(removed)
}

/// List messages
///
/// Returns a page of the chat's messages, oldest first.
#[utoipa::path(
    get,
    path = "/api/v1/conversations/{conversation_id}/messages",
    operation_id = "list_messages",
    tag = "conversations",
    params(
        ("conversation_id" = String, Path, format = Uuid, description = "The chat ID"),
        ListMessagesQuery,
    ),
    responses(
        (status = 200, description = "A page of messages", body = MessagePage),
        VisitorProblems,
        QueryProblems,
        OriginProblem,
    ),
    security(("visitor_token" = [])),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    visitor: VisitorAuth,
    conversation_id: Path<ConversationId>,
    QueryParams(query): QueryParams<ListMessagesQuery>,
) -> Result<Json<MessagePage>, Problem> {
    state.limits.count_read(client.network())?;
    let id = conversation_id.into_inner();
    let view = run_query(state.store.live_view(id, visitor.0, state.clock.now()))
        .await?
        .ok_or_else(conversation_not_found)?;
    state.record_visit(id);

    let mut page = run_query(state.store.messages(id, query.after_seq, query.limit)).await?;
    page.messages.iter_mut().for_each(|message| message.reveal(view.proven_after));

    // Ignore errors so that listing still works when the database rejects writes.
    if let Some(seq) = query.seen_seq
        && seq > 0
        && let Ok(Some(seq)) = run_query(state.store.mark_seen_by_visitor(id, seq, view.proven_after)).await
    {
        hint::publish_activity(&state.bus, id, ConversationActivity::Seen { author: Author::Visitor, seq });
    }

    let messages =
        page.messages.iter().map(|message| MessageView::new(message, &state.files.addresses)).collect();
    let removed = removed_up_to(&state, id, query.after_seq).await?;
    Ok(Json(MessagePage { messages, has_more: page.has_more, removed }))
}
