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

use super::message::MessageView;
use crate::openapi::{OriginProblem, QueryProblems, VisitorProblems};
use crate::problems::{conversation_not_found, read};
use crate::state::AppState;
use crate::visitor_auth::VisitorAuth;

const PAGE_DEFAULT: u16 = 50;
const PAGE_MAX: u16 = 200;

/// Which part of the conversation.
#[derive(Deserialize, Validate, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ListMessagesQuery {
    /// Only messages with a higher number.
    #[serde(default)]
    #[validate(range(min = 0))]
    #[param(minimum = 0, default = 0)]
    after_seq: i64,
    /// Most messages on the page.
    #[serde(default = "page_default")]
    #[validate(range(min = 1, max = PAGE_MAX))]
    #[param(minimum = 1, maximum = 200, default = 50)]
    limit: u16,
    /// Number of the last message that the visitor has looked at. If absent, the answers on the page count as seen. Those
    /// that are not seen are sent after the visitor.
    #[validate(range(min = 0))]
    #[param(minimum = 0, nullable = false)]
    seen_seq: Option<i64>,
}

const fn page_default() -> u16 {
    PAGE_DEFAULT
}

/// A page of messages, ordered by `seq`.
#[derive(Serialize, ToSchema)]
#[schema(as = MessagePage)]
pub(crate) struct ListMessagesResponse {
    /// The messages.
    messages: Vec<MessageView>,
    /// Whether there are more after the last of these.
    has_more: bool,
}

/// Reads the visitor's conversation.
#[utoipa::path(
    get,
    path = "/api/v1/conversations/{conversation_id}/messages",
    operation_id = "list_messages",
    tag = "conversations",
    params(
        ("conversation_id" = String, Path, format = Uuid, description = "The conversation"),
        ListMessagesQuery,
    ),
    responses(
        (status = 200, description = "A page of messages", body = ListMessagesResponse),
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
) -> Result<Json<ListMessagesResponse>, Problem> {
    state.limits.count_read(client.network())?;
    let id = conversation_id.into_inner();
    let view = read(state.store.live_view(id, visitor.0)).await?.ok_or_else(conversation_not_found)?;
    state.note_visit(id);
    let mut page = read(state.store.messages(id, query.after_seq, query.limit)).await?;
    page.messages.iter_mut().for_each(|message| message.reveal(view.proven_after));
    let last_answer = page.messages.iter().rfind(|message| message.author == Author::Agent);
    // Errors are ignored so that reading still works when the database refuses writes.
    if let Some(seq) = query.seen_seq.or(last_answer.map(|answer| answer.seq)).filter(|seq| *seq > 0)
        && let Ok(Some(seq)) = read(state.store.mark_seen_by_visitor(id, seq, view.proven_after)).await
    {
        hint::publish_activity(&state.bus, id, ConversationActivity::Seen { author: Author::Visitor, seq });
    }
    let messages =
        page.messages.iter().map(|message| MessageView::new(message, &state.files.addresses)).collect();
    Ok(Json(ListMessagesResponse { messages, has_more: page.has_more }))
}
