use actix_web::web::{Data, Json};
use deskbell_domain::company::opening_hours::QuietHours;
use deskbell_domain::people::recipient::Recipient;
use deskbell_http::{JsonBody, Problem};
use serde::Deserialize;
use utoipa::ToSchema;
use validator::Validate;

use super::own_recipient;
use crate::access::CurrentUser;
use crate::audit;
use crate::endpoints::notifications::edit_recipient::given;
use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::alerts::Alerts;

/// The fields to update. Omitted fields are unchanged.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct EditAlerts {
    /// How long to delay a non-urgent text so you can open the push notification first, in seconds. If 0,
    /// both are sent together.
    #[validate(range(min = 0, max = 300))]
    #[schema(minimum = 0, maximum = 300)]
    text_after_s: Option<i32>,
    /// Your quiet hours. If null, the business's quiet hours apply.
    #[serde(default, deserialize_with = "given")]
    quiet_hours: Option<Option<QuietHours>>,
}

/// Update your notification preferences
///
/// Updates your text delay or quiet hours.
#[utoipa::path(patch, path = "/api/v1/me/alerts", operation_id = "edit_alerts", tag = "me", request_body = EditAlerts,
    responses((status = 200, description = "The updated preferences.", body = Alerts))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    JsonBody(body): JsonBody<EditAlerts>,
) -> Result<Json<Alerts>, Problem> {
    let id = own_recipient(&state, &user).await?.id;
    let edit = |own: &mut Recipient| {
        let before = audit::about(own);
        own.text_after_s = body.text_after_s.unwrap_or(own.text_after_s);
        if let Some(quiet_hours) = &body.quiet_hours {
            own.quiet_hours.clone_from(quiet_hours);
        }
        let detail = audit::difference(&before, &audit::about(own));
        audit::entry(&*state.clock, &user.actor(), "recipient.update", format!("recipient:{id}"), detail)
    };
    state.store.edit_recipient(id, &edit, state.now()).await.map_err(store_problem)?;
    Alerts::read(&state, &user).await.map(Json).map_err(store_problem)
}
