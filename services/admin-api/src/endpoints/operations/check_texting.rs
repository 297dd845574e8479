//! Rate limited, because each run queries the Twilio account.

use actix_web::web::{Data, Json};
use deskbell_domain::offline_replies::SenderKind;
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use super::run_doctor::DiagnosticCheck;
use crate::state::AppState;

/// How far Twilio is set up.
#[derive(Serialize, ToSchema)]
pub(crate) struct TextingSetup {
    /// Whether texts are passed to Twilio. If not, they're only logged.
    connected: bool,
    /// Whether US carriers block texts because the number's registration is missing, in review, or rejected.
    awaits_registration: bool,
    /// The lines to add to the server's settings file. Values that start with `your-` are placeholders.
    #[schema(example = json!(["TWILIO_ACCOUNT_SID=your-account-sid"]))]
    missing_settings: Vec<String>,
    /// The results for the account, numbers, webhooks, and registration. Empty if Twilio isn't connected.
    checks: Vec<DiagnosticCheck>,
}

/// Check the Twilio setup
#[utoipa::path(get, path = "/api/v1/doctor/texting", operation_id = "check_twilio_setup",
    responses((status = 200, description = "What's set up and what's missing.", body = TextingSetup))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<TextingSetup>, Problem> {
    state.limits.doctor.check(&())?;
    let doctor = &state.site.doctor;
    // With separate services, only sms-notifier may have the credentials.
    let is_connected_elsewhere = doctor.may_lack_credentials()
        && (state.store.sender_kind().await? > Some(SenderKind::Simulated)
            || state.store.call_capability().await?.is_some());
    let connected = doctor.has_provider() || is_connected_elsewhere;

    doctor.load_twilio_report(&state.store).await?;
    let checks = if connected { doctor.check_sms().await } else { Vec::new() };
    Ok(Json(TextingSetup {
        connected,
        awaits_registration: checks.iter().any(deskbell_doctor::awaits_registration),
        missing_settings: if is_connected_elsewhere { Vec::new() } else { doctor.missing_sms_settings() },
        checks: checks.into_iter().map(DiagnosticCheck::from).collect(),
    }))
}
