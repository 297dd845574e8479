use actix_web::web::{Data, Json, Path};
use deskbell_domain::{ConversationId, RecipientId, UserId};
use deskbell_http::{JsonBody, Problem};
use deskbell_live::hint::{self, Work};
use deskbell_store::model::conversation::{Assignee, Assignment, ConversationChange};
use serde::{Deserialize, Deserializer};
use serde_json::json;
use utoipa::ToSchema;
use validator::Validate;

use crate::audit;
use crate::conversations::{cancel_fallback_texts, change_state, job, load_view};
use crate::principal::CurrentUser;
use crate::problems::no_such_conversation;
use crate::state::AppState;
use crate::view::conversation::ConversationView;

/// The user or recipient to assign the chat to.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Assign {
    /// The ID of the user, or null to unassign the chat. Required unless you provide `recipient_id`.
    #[serde(default, deserialize_with = "given")]
    #[schema(value_type = Option<UserId>)]
    #[expect(clippy::option_option, reason = "an omitted field is an error, while null unassigns")]
    user_id: Option<Option<UserId>>,
    /// The ID of a recipient to assign the chat to instead of a user.
    recipient_id: Option<RecipientId>,
    /// Replaces the chat's job details, so that the assignee gets one text with both. An empty string clears them.
    job_details: Option<String>,
}

fn given<'de, T: Deserialize<'de>, D: Deserializer<'de>>(field: D) -> Result<Option<T>, D::Error> {
    T::deserialize(field).map(Some)
}

/// Assign a chat
///
/// Texts the teammate, with any job details, if they're linked to a verified recipient. The previous assignee is told
/// that the job has moved. Unless the chat is urgent, quiet hours apply, and without job details, someone with the
/// admin panel open first gets two minutes to claim it. Assigning a chat to yourself, or to the token's creator, claims
/// it without a text.
#[utoipa::path(post, path = "/api/v1/conversations/{id}/assign", operation_id = "assign_conversation",
    params(("id" = Uuid, Path)), request_body = Assign,
    responses((status = 200, description = "The updated chat.", body = ConversationView))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<ConversationId>,
    JsonBody(body): JsonBody<Assign>,
) -> Result<Json<ConversationView>, Problem> {
    let id = *id;
    let (to, name) = body.assignee(&state).await?.unzip();
    let edit = body.job_details.map(|typed| job::details_edit(&state, &user, id, &typed)).transpose()?;

    let is_online = matches!(to, Some(Assignee::User(to)) if state.live.is_available(to));
    let assignment = Assignment { by: user.id, by_name: &user.name, to, is_online, details: edit.as_ref() };
    let change = assignment.change();
    let entry = audit::conversation_entry(&*state.clock, &user.actor(), id, change, json!({ "to": name }));
    let result = state
        .store
        .assign_conversation(id, assignment, &entry, &*state.clock, state.site.default_country)
        .await;
    let conversation = result?.ok_or_else(no_such_conversation)?;

    hint::publish_work(&state.bus, Work::Delivery);
    change_state::broadcast(&state, id, change, Assignee::User(user.id)).await;
    // An emergency's calls continue until the assignee claims it.
    if let ConversationChange::Assign(to) = change
        && !conversation.is_urgent(state.now())
    {
        cancel_fallback_texts::on_claim(&state, id, to).await;
    }

    load_view(&state, conversation).await.map(Json)
}

impl Assign {
    /// The assignee and their name for the audit log. A recipient linked to an active user resolves to that user.
    async fn assignee(&self, state: &AppState) -> Result<Option<(Assignee, String)>, Problem> {
        let (user, phone) = match (self.user_id, self.recipient_id) {
            (None, None) => {
                return Err(Problem::invalid_field("/user_id", "is required; use null to unassign"));
            }
            (Some(Some(_)), Some(_)) => {
                return Err(Problem::invalid_field("/recipient_id", "can't be combined with user_id"));
            }
            (Some(None), None) => return Ok(None),
            (Some(user), None) => (user, None),
            (_, Some(id)) => {
                let all = state.store.recipients().await?;
                let phone = all.into_iter().find(|phone| phone.id == id);
                (phone.as_ref().and_then(|phone| phone.user_id), phone)
            }
        };

        if let Some(id) = user
            && let Some(user) = state.store.user(id).await?
            && user.disabled_at.is_none()
        {
            return Ok(Some((Assignee::User(id), user.email)));
        }

        match phone {
            Some(phone) if phone.is_textable() => Ok(Some((Assignee::Recipient(phone.id), phone.name))),
            _ if self.recipient_id.is_some() => {
                Err(Problem::invalid_field("/recipient_id", "must be a recipient who receives texts"))
            }
            _ => Err(Problem::invalid_field("/user_id", "must be an active user")),
        }
    }
}
