//! Records how a teammate's call to a customer went.

use deskbell_domain::ConversationId;
use deskbell_domain::incoming_calls::CallOutcome;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use deskbell_store::model::chat_call::ChatCall;
use deskbell_store::model::conversation::{Assignee, Conversation, ConversationChange};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::{change_state, follow_up};
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::user::Names;

/// A call that you made to the customer.
#[derive(Clone, Copy, Deserialize, ToSchema, Validate)]
#[serde(deny_unknown_fields)]
pub(crate) struct LogCall {
    /// Whether you spoke to the customer.
    spoke: bool,
    /// The `seq` of the last message you read. A newer message still needs a reply.
    #[validate(range(min = 0))]
    #[schema(minimum = 0)]
    seen: i64,
}

pub(crate) async fn log_call(
    state: &AppState,
    id: ConversationId,
    by: Assignee,
    LogCall { spoke, seen }: LogCall,
) -> Result<Conversation, Problem> {
    let names = Names::load(&state.store).await?;
    let name = match by {
        Assignee::User(user) => names.user_name(user),
        Assignee::Recipient(recipient) => names.recipient(recipient),
    };

    let outcome = if spoke { CallOutcome::Spoke } else { CallOutcome::NoAnswer };
    let call = ChatCall::new(outcome, by, name, state.now());
    let chat = state.store.log_outgoing_call(id, &call, by, seen).await?.ok_or_else(no_such_conversation)?;

    if spoke {
        change_state::broadcast(state, id, ConversationChange::claim(by), by).await;
        follow_up::settle(state, id, by).await;
    } else {
        hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    }

    Ok(chat)
}
