//! `POST /api/v1/links/{token}`: exchanges a customer's link for a new visitor token.

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::people::token::{LinkToken, VisitorToken};
use deskbell_http::{ClientIp, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::openapi::{LinkProblem, OriginProblem, QueryProblems};
use crate::problems::{link_not_found, read};
use crate::state::AppState;

/// The conversation that a link leads to.
#[derive(Serialize, ToSchema)]
pub(crate) struct LinkOpened {
    conversation_id: ConversationId,
    /// Opens the conversation, as its first token does. The latest 20 that its links gave are good.
    visitor_token: String,
    /// The language in which it began, a BCP 47 tag.
    #[schema(required = true)]
    locale: Option<String>,
}

/// Opens the conversation of a link.
#[utoipa::path(
    post,
    path = "/api/v1/links/{token}",
    operation_id = "open_link",
    tag = "conversations",
    params(("token" = String, Path, description = "What follows `/c/` in the link")),
    responses((status = 201, description = "Opened", body = LinkOpened), LinkProblem, QueryProblems, OriginProblem),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    token: Path<String>,
) -> Result<HttpResponse, Problem> {
    state.limits.count_read(client.network())?;
    let link = LinkToken::parse(&token).map_err(|_| link_not_found())?;
    let key = VisitorToken::generate(&mut rand::rng());
    let opened = read(state.store.open_customer_link(link.hash(), key.hash(), state.clock.now())).await?;
    let chat = opened.ok_or_else(link_not_found)?;
    Ok(HttpResponse::Created().json(LinkOpened {
        conversation_id: chat.id,
        visitor_token: key.reveal(),
        locale: chat.locale,
    }))
}
