//! Conversation actions shared by the admin panel, link pages, and SMS replies.

pub(crate) mod cancel_fallback_texts;
pub(crate) mod change_state;
pub(crate) mod customer_matching;
mod follow_up;
pub(crate) mod job;
pub(crate) mod log_call;
pub(crate) mod notify_teammates;
pub(crate) mod opt_out;
pub(crate) mod reply;
pub(crate) mod review_request;

use deskbell_domain::phone::{PhoneNumber, extract_number};
use deskbell_http::Problem;
use deskbell_store::model::conversation::Conversation;

use crate::state::AppState;
use crate::view::conversation::ConversationView;
use crate::view::user::Names;

pub(crate) async fn load_view(state: &AppState, chat: Conversation) -> Result<ConversationView, Problem> {
    let store = &state.store;
    let country = state.site.default_country;
    let names = Names::load(store).await?;
    Ok(ConversationView::load_all(store, vec![chat], &names, state.now(), country).await?.remove(0))
}

pub(crate) async fn valid_number(state: &AppState, chat: &Conversation) -> Result<PhoneNumber, Problem> {
    let country = state.country().await?;
    let number = chat
        .phone
        .as_ref()
        .and_then(|phone| PhoneNumber::parse(&extract_number(phone, country)?, country).ok());
    number.ok_or_else(|| Problem::invalid("this chat has no valid phone number"))
}
