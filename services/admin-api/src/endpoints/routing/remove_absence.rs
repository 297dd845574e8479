use actix_web::HttpResponse;
use actix_web::web::{Data, Path};
use deskbell_domain::AbsenceId;
use deskbell_http::Problem;
use deskbell_live::hint;

use crate::access::CurrentUser;
use crate::audit;
use crate::background::duty;
use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::duty::AbsenceView;

/// Remove time off
///
/// Cancels upcoming time off, or ends current time off early.
#[utoipa::path(delete, path = "/api/v1/absences/{id}", operation_id = "remove_absence", tag = "notifications",
    params(("id" = Uuid, Path)), responses((status = 204, description = "The time off was removed."))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    id: Path<AbsenceId>,
) -> Result<HttpResponse, Problem> {
    let people = state.store.recipients().await.map_err(store_problem)?;
    let found = people
        .iter()
        .find_map(|whose| Some((whose, whose.absences.iter().find(|absence| absence.id == *id)?)));
    if let Some((whose, absence)) = found {
        let about = AbsenceView::new(whose, absence, &people).about();
        let entry = audit::entry(
            &*state.clock,
            &user.actor(),
            "absence.remove",
            format!("recipient:{}", whose.id),
            about,
        );
        state.store.remove_absence(*id, &entry).await.map_err(store_problem)?;
        hint::publish_people_changed(&state.bus);
        duty::tell_of_absence(&state, &people, user.id).await;
    }
    Ok(HttpResponse::NoContent().finish())
}
