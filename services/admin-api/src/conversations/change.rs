//! Shared by claim, assign, close and reopen: writes the change with its audit entry, then publishes a hint.

use actix_web::web::Json;
use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::conversation::{Assignee, Changed, Conversation, ConversationChange};
use serde_json::Value;

use crate::access::CurrentUser;
use crate::audit;
use crate::conversations::tell_others::tell_of_change;
use crate::problems::{no_such_conversation, store_problem};
use crate::state::AppState;
use crate::view::conversation::ConversationView;
use crate::view::user::Names;

pub(crate) async fn apply(
    state: &AppState,
    user: &CurrentUser,
    id: ConversationId,
    change: ConversationChange,
    detail: Value,
) -> Result<Json<ConversationView>, Problem> {
    let entry = audit::conversation_entry(&*state.clock, &user.actor(), id, change, detail);
    let changed = state.store.change_conversation(id, change, &entry).await.map_err(store_problem)?;
    match changed {
        Changed::Done(conversation) => tell(state, *conversation, change, Assignee::User(user.id)).await,
        Changed::TakenBy(other) => {
            let names = Names::read(&state.store).await?;
            Err(Problem::conflict(
                "already_claimed",
                format!("{} has this conversation", names.assignee(other)),
            ))
        }
        Changed::Unread => Err(Problem::conflict(
            "unread_message",
            "the customer has written again meanwhile: read it first",
        )),
        Changed::NotFound => Err(no_such_conversation()),
    }
}

/// Announces a committed change to open panels and to the recipients who were alerted.
pub(crate) async fn tell(
    state: &AppState,
    conversation: Conversation,
    change: ConversationChange,
    by: Assignee,
) -> Result<Json<ConversationView>, Problem> {
    hint::publish_activity(&state.bus, conversation.id, ConversationActivity::Changed);
    tell_of_change(state, conversation.id, change, by).await;
    ConversationView::one(state, conversation).await.map(Json)
}
