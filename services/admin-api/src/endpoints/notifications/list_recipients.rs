//! Agents see masked numbers.

use actix_web::web::{Data, Json};
use deskbell_domain::notices::staff_reachability::StaffReachability;
use deskbell_domain::offline_replies::SenderKind;
use deskbell_domain::quiet_hours;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::user::UserRole;
use deskbell_http::Problem;
use deskbell_store::StoreResult;
use serde::Serialize;
use utoipa::ToSchema;

use crate::background::staff_reachability;
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::recipient::RecipientView;

/// A list of recipients. The response to a reorder request includes only `recipients`.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct Recipients {
    recipients: Vec<RecipientView>,
    /// Whether an email server is configured.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    can_mail: Option<bool>,
    /// Whether texts are actually sent rather than only logged.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    can_text: Option<bool>,
    /// The number that customers can text, in E.164 format, if known.
    #[serde(skip_serializing_if = "Option::is_none")]
    company_number: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    staff_reach: Option<StaffReachability>,
}

/// List recipients
#[utoipa::path(get, path = "/api/v1/notifications/recipients", operation_id = "list_recipients",
    responses((status = 200, description = "All recipients, starting with the owner.", body = Recipients))
)]
pub(crate) async fn handle(state: Data<AppState>, user: CurrentUser) -> Result<Json<Recipients>, Problem> {
    Ok(Json(Recipients {
        recipients: recipient_views(&state, &user).await?,
        staff_reach: Some(staff_reachability::read(&state).await?),
        can_mail: Some(state.store.email_audience().await?.is_some()),
        can_text: Some(can_text(&state).await?),
        company_number: state.store.business_number().await?,
    }))
}

pub(super) async fn recipient_views(state: &AppState, user: &CurrentUser) -> StoreResult<Vec<RecipientView>> {
    let recipients = state.store.recipients().await?;
    let failing = state.store.failing_devices().await?;
    let settings = state.store.settings().await?.settings;
    let now = state.now();

    let views = recipients.into_iter().map(|recipient| {
        let away_until = recipient.away_until(now);
        let allowed_at = quiet_hours::next_allowed_at(&recipient, &settings, now);
        let alerts_fail = failing.iter().any(|(_, owner, _)| *owner == recipient.id);
        let mut view = match user.role {
            UserRole::Admin => RecipientView::from(recipient),
            UserRole::Agent => RecipientView::masked(recipient),
        };
        view.away_until = away_until;
        view.quiet_until = (allowed_at > now).then_some(allowed_at);
        view.alerts_fail = alerts_fail;
        view
    });
    Ok(views.collect())
}

async fn can_text(state: &AppState) -> StoreResult<bool> {
    Ok(match state.store.sender_kind().await? {
        Some(kind) => kind != SenderKind::Simulated,
        // There's no sender for customer texts, but recipients may still be texted.
        None => !state.site.doctor.is_dry_run() && !state.store.notice_health(state.now()).await?.is_dry_run,
    })
}

impl From<Vec<Recipient>> for Recipients {
    fn from(recipients: Vec<Recipient>) -> Self {
        Self { recipients: recipients.into_iter().map(RecipientView::from).collect(), ..Self::default() }
    }
}
