//! `POST /api/v1/links/{token}`: exchanges a customer's link for a new visitor token.

use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::ConversationId;
use deskbell_domain::team::bearer_token::{LinkToken, VisitorToken};
use deskbell_http::{ClientIp, Problem};
use serde::Serialize;
use utoipa::ToSchema;

use crate::openapi::{LinkProblem, OriginProblem, QueryProblems};
use crate::problems::{link_not_found, run_query};
use crate::state::AppState;

/// The linked chat and a token to access it.
#[derive(Serialize, ToSchema)]
pub(crate) struct LinkOpened {
    conversation_id: ConversationId,
    /// A new token with the same access as the chat's original token. It expires with the chat's last link to
    /// the same number or email address. Only the 20 most recent tokens issued through a chat's links are valid.
    visitor_token: String,
    /// The language the chat started in, as a BCP 47 tag.
    #[schema(required = true)]
    locale: Option<String>,
}

/// Open a chat link
///
/// Exchanges the token in a link that was texted or emailed to the customer for a new `visitor_token`.
#[utoipa::path(
    post,
    path = "/api/v1/links/{token}",
    operation_id = "open_link",
    tag = "conversations",
    params(("token" = String, Path, description = "The token that follows `/c/` in the link")),
    responses(
        (status = 201, description = "The chat ID and a new token", body = LinkOpened),
        LinkProblem,
        QueryProblems,
        OriginProblem,
    ),
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    client: ClientIp,
    token: Path<String>,
) -> Result<HttpResponse, Problem> {
    state.limits.count_read(client.network())?;
    let link = LinkToken::parse(&token).map_err(|_| link_not_found())?;

    let visitor_token = VisitorToken::generate(&mut rand::rng());
    let opened =
        run_query(state.store.open_customer_link(link.hash(), visitor_token.hash(), state.clock.now()))
            .await?;
    let chat = opened.ok_or_else(link_not_found)?;

    Ok(HttpResponse::Created().json(LinkOpened {
        conversation_id: chat.id,
        visitor_token: visitor_token.reveal(),
        locale: chat.locale,
    }))
}
