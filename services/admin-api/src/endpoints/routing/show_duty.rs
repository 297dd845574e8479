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
    /// The start of the time range. Defaults to now.
    from: Option<Timestamp>,
    /// The end of the time range. The default and maximum is 100 days after `from`.
    until: Option<Timestamp>,
}

/// On-call shifts and time off.
#[derive(Serialize, ToSchema)]
pub(crate) struct Duty {
    /// The shifts in the time range. Empty if no group has a rotation.
    shifts: Vec<ShiftView>,
    /// All time off that ends after `from`.
    absences: Vec<AbsenceView>,
}

/// Get the on-call schedule
#[utoipa::path(get, path = "/api/v1/duty", operation_id = "show_duty", tag = "notifications",
    params(Span), responses((status = 200, description = "On-call shifts and time off.", body = Duty))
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
