use actix_web::web::{Data, Json, Path};
use deskbell_domain::notices::recipient_removal::{Coverage, preview_removal};
use deskbell_domain::{RecipientId, Timestamp};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::problems::no_such_recipient;
use crate::state::AppState;
use crate::view::on_call::NamedRecipient;

/// Who would get a recipient's chats if they were removed.
#[derive(Serialize, ToSchema)]
pub(crate) struct RecipientRemovalPreview {
    /// For each group, the recipient's next shift during business hours, and after hours if the outcome differs.
    /// Empty if no chats go to them first in the next 100 days.
    coverage: Vec<CoverageView>,
    /// Whether urgent chats escalate to the recipient as the owner, and no one would take their place.
    loses_backup: bool,
}

/// Who would be notified first about a chat, without the recipient.
#[derive(Serialize, ToSchema)]
#[schema(as = Coverage)]
struct CoverageView {
    /// The name of the chat's group. Null unless there are several groups.
    #[schema(required = true)]
    group: Option<String>,
    /// When the chat starts. Null for right now.
    #[schema(required = true)]
    at: Option<Timestamp>,
    /// Who would be notified about an ordinary chat.
    notified: Vec<NamedRecipient>,
    /// Who would be notified about an urgent chat.
    notified_if_urgent: Vec<NamedRecipient>,
}

/// Preview removing a recipient
///
/// Uses the same rules as real notifications. Nothing is saved or sent.
#[utoipa::path(get, path = "/api/v1/notifications/recipients/{id}/removal", operation_id = "preview_recipient_removal",
    params(("id" = Uuid, Path)),
    responses((status = 200, description = "What removing the recipient would do.", body = RecipientRemovalPreview))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    id: Path<RecipientId>,
) -> Result<Json<RecipientRemovalPreview>, Problem> {
    let settings = state.store.settings().await?.settings;
    let recipients = state.store.recipients().await?;
    if !recipients.iter().any(|person| person.id == *id) {
        return Err(no_such_recipient());
    }

    let now = state.now();
    let has_several_groups = settings.routing.groups.len() > 1;
    let named = |ids: &[RecipientId]| {
        recipients.iter().filter(|person| ids.contains(&person.id)).map(NamedRecipient::from).collect()
    };
    let to_view = |Coverage { group, at, notified }| CoverageView {
        group: group.filter(|_| has_several_groups).map(|group| group.name.clone()),
        at: (at > now).then_some(at),
        notified: named(&notified.ordinary),
        notified_if_urgent: named(&notified.urgent),
    };

    let preview = preview_removal(*id, &settings, &recipients, now);
    let coverage = preview.coverage.into_iter().map(to_view).collect();
    Ok(Json(RecipientRemovalPreview { coverage, loses_backup: preview.loses_backup }))
}
