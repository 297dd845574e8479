//! Shared by the endpoints that update a conversation: applies the change and builds the response.

use actix_web::web::Json;
use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_store::model::conversation::{Assignee, ChangeOutcome, ConversationChange};
use serde_json::Value;

use crate::conversations::{change_state, load_view};
use crate::principal::CurrentUser;
use crate::problems::{no_one_to_alert, no_such_conversation};
use crate::state::AppState;
use crate::view::conversation::ConversationView;
use crate::view::user::Names;

pub(super) async fn apply(
    state: &AppState,
    user: &CurrentUser,
    id: ConversationId,
    change: ConversationChange,
    detail: Value,
) -> Result<Json<ConversationView>, Problem> {
    match change_state::change(state, id, change, Assignee::User(user.id), &user.actor(), detail).await? {
        ChangeOutcome::Done(conversation) => load_view(state, *conversation).await.map(Json),
        ChangeOutcome::ClaimedBy(other) => {
            let names = Names::load(&state.store).await?;
            Err(Problem::conflict(
                "already_claimed",
                format!("{} has already claimed this chat", names.assignee(other)),
            ))
        }
        ChangeOutcome::UnseenMessages => {
            Err(Problem::conflict("unread_message", "The customer sent a new message. Read it first."))
        }
        ChangeOutcome::NoCustomerMessage => Err(Problem::conflict(
            "no_customer_message",
            "The customer hasn't written yet. Assign the chat to a teammate instead.",
        )),
        ChangeOutcome::NotUrgent => {
            Err(Problem::conflict("not_urgent", "Only an urgent chat can be passed."))
        }
        ChangeOutcome::NoOneToAlert => Err(no_one_to_alert()),
        ChangeOutcome::NotFound => Err(no_such_conversation()),
    }
}
