use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::{Problem, QueryParams};
use jiff::civil::Date;
use serde::Deserialize;
use utoipa::IntoParams;
use validator::Validate;

use super::{Separator, separator};
use crate::access::AdminUser;
use crate::export::download::start;
use crate::export::tables;
use crate::paging::counted_between;
use crate::state::AppState;

#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ExportMessages {
    /// With `to`: only the chats that `GET /api/v1/numbers` counts for these days of the company.
    #[param(value_type = Option<String>, format = Date)]
    from: Option<Date>,
    /// The last of those days.
    #[param(value_type = Option<String>, format = Date)]
    to: Option<Date>,
    /// `semicolon` is for Excel in countries that write 1,5 for one and a half.
    #[param(inline)]
    separator: Option<Separator>,
}

/// Download messages, one line each
#[utoipa::path(get, path = "/api/v1/export/messages", operation_id = "export_messages", tag = "export", params(ExportMessages),
    responses((status = 200, description = "Chat by chat. The last row has `end` in the column `end_of_file`.",
        body = String, content_type = "text/csv"))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    QueryParams(query): QueryParams<ExportMessages>,
) -> Result<HttpResponse, Problem> {
    let (counted, separator) =
        (counted_between(&state, query.from, query.to).await?, separator(query.separator));
    start(state, &admin, ("messages.csv", counted), async move |to| {
        tables::messages_as_csv(to, separator).await
    })
    .await
}
