//! Records an opt-out that a customer gave in words that Deskbell didn't recognize, or in person.

use deskbell_domain::ConversationId;
use deskbell_http::Problem;
use deskbell_live::hint::{self, ConversationActivity};
use serde_json::json;

use super::valid_number;
use crate::audit::{self, Actor};
use crate::problems::no_such_conversation;
use crate::state::AppState;

pub(crate) async fn stop_texting(state: &AppState, actor: &Actor, id: ConversationId) -> Result<(), Problem> {
    let chat = state.store.conversation(id).await?.ok_or_else(no_such_conversation)?;
    let number = valid_number(state, &chat).await?;
    let entry =
        state.audit_entry(actor, "conversation.stop_texting", audit::conversation_target(id), json!({}));
    state.store.stop_texting(number.as_e164(), &entry).await?;
    hint::publish_activity(&state.bus, id, ConversationActivity::Changed);
    Ok(())
}
