use actix_web::web::{Data, Json};
use deskbell_domain::Timestamp;
use deskbell_http::Problem;
use deskbell_store::model::person::OpenSession;
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::access::CurrentUser;
use crate::problems::store_problem;
use crate::state::AppState;

pub(super) const SESSIONS_MAX: i64 = 100;

/// Where one is logged in.
#[derive(Serialize, ToSchema)]
pub(crate) struct Sessions {
    /// The newest first.
    sessions: Vec<SessionView>,
}

/// A browser that is logged in.
#[derive(Serialize, ToSchema)]
#[schema(as = Session)]
struct SessionView {
    /// Names the session; opens nothing.
    id: Uuid,
    created_at: Timestamp,
    /// To a minute or so.
    last_seen_at: Timestamp,
    /// Whether it is the one that asks.
    current: bool,
}

/// List one's sessions
#[utoipa::path(get, path = "/api/v1/me/sessions", operation_id = "list_sessions", tag = "me", responses(
    (status = 200, description = "Where one is logged in.", body = Sessions)
))]
pub(crate) async fn handle(state: Data<AppState>, user: CurrentUser) -> Result<Json<Sessions>, Problem> {
    let open = state.store.sessions_of(user.id, state.now(), SESSIONS_MAX).await.map_err(store_problem)?;
    let view = |session: OpenSession| SessionView {
        id: id_of(&session),
        created_at: session.created_at,
        last_seen_at: state.site.last_seen(session.expires_at).max(session.created_at),
        current: session.token.matches(&user.session),
    };
    Ok(Json(Sessions { sessions: open.into_iter().map(view).collect() }))
}

/// A prefix of the token's hash, from which the token cannot be recovered.
pub(super) fn id_of(session: &OpenSession) -> Uuid {
    let mut id = [0; 16];
    id.copy_from_slice(&session.token.as_bytes()[..16]);
    uuid::Builder::from_custom_bytes(id).into_uuid()
}
