use actix_web::web::{Data, Json, Path};
use deskbell_domain::conversations::Author;
use deskbell_domain::{ConversationId, GroupId};
use deskbell_http::{JsonBody, Problem, RequestTrace};
use deskbell_live::hint::{self, ConversationActivity, Work};
use serde::Deserialize;
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use crate::audit;
use crate::conversations::load_view;
use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

const MESSAGES_CHECKED: u16 = 200;

/// The group to transfer the chat to.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Transfer {
    group_id: GroupId,
}

/// Transfer a chat
///
/// Moves the chat to another group, unassigns it, and notifies the group as if it were a new chat. Has no
/// effect if the chat is already in that group.
#[utoipa::path(post, path = "/api/v1/conversations/{id}/transfer", operation_id = "transfer_conversation",
    params(("id" = Uuid, Path)), request_body = Transfer,
    responses((status = 200, description = "The updated chat.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    trace: RequestTrace,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<Transfer>,
) -> Result<Json<ConversationView>, Problem> {
    let store = &state.store;
    let clock = &*state.clock;

    let chat = store.conversation(*id).await?.ok_or_else(no_such_conversation)?;
    let routing = store.settings().await?.settings.routing;
    let group = routing.groups.iter().find(|group| group.id == body.group_id);
    let group = group.ok_or_else(|| Problem::invalid_field("/group_id", "must be an existing group"))?;
    if routing.group(chat.group_id) == Some(group) {
        return load_view(&state, chat).await.map(Json);
    }

    let messages = store.messages(*id, 0, MESSAGES_CHECKED).await?.messages;
    let has_customer_written = messages.iter().any(|message| message.author == Author::Visitor);
    if !has_customer_written {
        return Err(Problem::conflict(
            "no_customer_message",
            "The customer hasn't written yet. Assign the chat to a teammate instead.",
        ));
    }
    state.limits.transfers.check(&user.id)?;

    let first = store.topic_message(&chat).await?.ok_or_else(no_such_conversation)?;
    let event = deskbell_events::chat::transferred(
        clock,
        chat.details(),
        first.details(),
        group.id,
        chat.is_urgent(clock.now()),
    );
    let event = event.traced(trace.traceparent()).into();
    let entry = audit::entry(
        clock,
        &user.actor(),
        "conversation.pass_on",
        audit::conversation_target(*id),
        json!({ "group": group.name }),
    );
    let transferred = store
        .transfer_to_group(*id, group.id, &event, &entry, state.lease_until(), state.site.default_country)
        .await?;
    let transferred = transferred
        .ok_or_else(|| Problem::conflict("conversation_closed", "This chat is closed. Reopen it first."))?;

    state.publish(event);
    hint::publish_work(&state.bus, Work::Delivery);
    hint::publish_activity(&state.bus, *id, ConversationActivity::Changed);
    load_view(&state, transferred).await.map(Json)
}
