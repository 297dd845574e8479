use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use deskbell_http::{ClientIp, Problem};

use crate::access::{CurrentUser, same_origin};
use crate::live::{Visit, visit};
use crate::state::AppState;

/// Follow everything that happens
///
/// A WebSocket: JSON in text frames, `ClientFrame` one way and `ServerFrame` the other. `hello` is said first. The server
/// pings every 25 s and hangs up on a client that is silent for 60 s. After a lost connection the panel reads its lists
/// again and follows its conversations after the last number that it has; nothing is missed or repeated then.
///
/// Close codes: 1003 binary frame, 1007 not UTF-8, 1008 no `hello`, 1009 too big, 1012 the server restarts (come back
/// after a random time of up to 5 s), 1013 something is away (come back later), 4401 the session has ended (log in),
/// 4408 too slow (resume at once), 4429 too many frames or connections (come back after 30 s).
#[utoipa::path(get, path = "/api/v1/live", operation_id = "live", tag = "conversations",
    responses((status = 101, description = "The connection speaks WebSocket from here on."))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    user: CurrentUser,
    client: ClientIp,
    request: HttpRequest,
) -> Result<HttpResponse, Problem> {
    deskbell_live::verify(&request)?;
    same_origin(&request, &state.site)?;
    let panel = Visit { state, user, network: client.network() };
    deskbell_live::accept(&request, move |stream, received| visit(panel, stream, received))
}
