use actix_web::web::{Data, Json};
use deskbell_domain::Timestamp;
use deskbell_domain::routing::duty::FORESEEN;
use deskbell_http::{Problem, QueryParams};
use serde::{Deserialize, Serialize};
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::duty::{AbsenceView, ShiftView};

#[derive(Deserialize, Validate, IntoParams)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct Span {
    /// Now if absent.
    from: Option<Timestamp>,
    /// At most 100 days later, which it is if absent.
    until: Option<Timestamp>,
}

/// Who is on duty, and who is away.
#[derive(Serialize, ToSchema)]
pub(crate) struct Duty {
    /// Empty if no group takes turns.
    shifts: Vec<ShiftView>,
    /// All that have not ended by `from`.
    absences: Vec<AbsenceView>,
}

/// Show who is on duty
#[utoipa::path(get, path = "/api/v1/duty", operation_id = "show_duty", tag = "notifications",
    params(Span), responses((status = 200, description = "Shifts and absences.", body = Duty))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    QueryParams(span): QueryParams<Span>,
) -> Result<Json<Duty>, Problem> {
    let from = span.from.unwrap_or_else(|| state.now());
    let until = span.until.unwrap_or(from.plus(FORESEEN)).min(from.plus(FORESEEN));
    let settings = state.store.settings().await.map_err(store_problem)?.settings;
    let people = state.store.recipients().await.map_err(store_problem)?;
    let mut absences: Vec<_> =
        people.iter().flat_map(|whose| whose.absences.iter().map(move |absence| (whose, absence))).collect();
    absences.retain(|(_, absence)| absence.until > from);
    absences.sort_by_key(|(_, absence)| absence.from);
    Ok(Json(Duty {
        shifts: ShiftView::all(&settings, &people, from, until),
        absences: absences
            .into_iter()
            .map(|(whose, absence)| AbsenceView::new(whose, absence, &people))
            .collect(),
    }))
}
