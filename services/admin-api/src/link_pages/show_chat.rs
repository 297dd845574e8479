use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};

use super::chat_view::{Draft, show};
use super::is_background_refresh;
use super::layout::problem_page;
use crate::principal::LinkHolder;
use crate::state::AppState;

pub(crate) async fn handle(state: Data<AppState>, holder: LinkHolder, request: HttpRequest) -> HttpResponse {
    let page = show(&state, holder, StatusCode::OK, Draft::default(), !is_background_refresh(&request)).await;
    page.unwrap_or_else(|problem| problem_page(&problem))
}
