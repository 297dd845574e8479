//! Rate limited, because each run queries the Twilio account.

use actix_web::web::{Data, Json};
use deskbell_doctor::{Check, Status};
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::state::AppState;

/// What was found.
#[derive(Serialize, ToSchema)]
pub(crate) struct Diagnosis {
    checks: Vec<CheckView>,
}

/// What was found about one thing.
#[derive(Serialize, ToSchema)]
#[schema(as = Check)]
struct CheckView {
    /// A stable identifier for the check.
    #[schema(example = "Twilio account")]
    name: &'static str,
    status: CheckStatus,
    /// What was found.
    title: String,
    /// What to do about it.
    #[serde(skip_serializing_if = "Option::is_none")]
    remedy: Option<String>,
}

/// How a thing stands.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum CheckStatus {
    /// It works.
    Ok,
    /// It works, but somebody should know.
    Warning,
    /// It does not work.
    Failed,
}

/// Look at everything an installation needs
#[utoipa::path(get, path = "/api/v1/doctor", operation_id = "run_doctor", tag = "operations",
    responses((status = 200, description = "What was found.", body = Diagnosis))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Diagnosis>, Problem> {
    state.limits.doctor.check(&())?;
    let checks = state.site.doctor.examine(&state.store, &state.bus, state.now()).await;
    Ok(Json(Diagnosis { checks: checks.into_iter().map(CheckView::from).collect() }))
}

impl From<Check> for CheckView {
    fn from(check: Check) -> Self {
        let status = match check.status {
            Status::Ok => CheckStatus::Ok,
            Status::Warning => CheckStatus::Warning,
            Status::Failed => CheckStatus::Failed,
        };
        Self { name: check.name, status, title: check.title, remedy: check.remedy }
    }
}
