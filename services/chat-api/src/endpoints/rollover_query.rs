//! The query parameter that both ways of sending a message share.

use actix_web::HttpRequest;
use actix_web::web::Query;
use serde::Deserialize;
use utoipa::IntoParams;

#[derive(Deserialize, IntoParams)]
#[into_params(parameter_in = Query)]
pub(crate) struct RolloverQuery {
    /// If true, a message that needs a reply fails with `conversation_expired` in an expired chat, so that you can
    /// start a new chat with it. On a WebSocket, you get an `error` frame. A chat expires once it has been closed
    /// and silent for 7 days, or silent for 30.
    #[serde(default)]
    #[param(default = false)]
    rollover: bool,
}

impl RolloverQuery {
    /// These routes have always ignored their query, so a malformed one isn't an error.
    pub(crate) fn is_set(request: &HttpRequest) -> bool {
        Query::<Self>::from_query(request.query_string()).is_ok_and(|query| query.rollover)
    }
}
