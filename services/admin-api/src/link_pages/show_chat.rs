use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};

use super::chat_view::{Draft, show};
use super::is_unwatched;
use super::layout::refusal;
use crate::access::LinkHolder;
use crate::state::AppState;

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, request: HttpRequest) -> HttpResponse {
    let shown = show(&state, holder, StatusCode::OK, Draft::default(), !is_unwatched(&request)).await;
    shown.unwrap_or_else(|problem| refusal(&problem))
}
