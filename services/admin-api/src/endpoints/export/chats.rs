use actix_web::HttpResponse;
use actix_web::web::Data;
use deskbell_http::{Problem, QueryParams};
use jiff::civil::Date;
use serde::Deserialize;
use utoipa::{IntoParams, ToSchema};
use validator::Validate;

use super::{Separator, separator};
use crate::access::AdminUser;
use crate::export::download::start;
use crate::export::tables;
use crate::paging::counted_between;
use crate::state::AppState;
use crate::view::chat_line::ChatLine;

#[derive(Deserialize, IntoParams, Validate)]
#[serde(deny_unknown_fields)]
#[into_params(parameter_in = Query)]
pub(crate) struct ExportChats {
    /// `csv` if absent.
    #[param(inline)]
    format: Option<Format>,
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

/// What kind of file.
#[derive(Clone, Copy, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
enum Format {
    Csv,
    Json,
}

/// Download chats, one line each
#[utoipa::path(get, path = "/api/v1/export/chats", operation_id = "export_chats", tag = "export", params(ExportChats),
    responses((status = 200, description = "The oldest first. The last row of a CSV file has `end` in the column `end_of_file`.",
        content((Vec<ChatLine> = "application/json"), (String = "text/csv"))))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    AdminUser(admin): AdminUser,
    QueryParams(query): QueryParams<ExportChats>,
) -> Result<HttpResponse, Problem> {
    let (counted, separator) =
        (counted_between(&state, query.from, query.to).await?, separator(query.separator));
    match query.format {
        Some(Format::Json) => start(state, &admin, ("chats.json", counted), tables::chats_as_json).await,
        _ => {
            start(state, &admin, ("chats.csv", counted), async move |to| {
                tables::chats_as_csv(to, separator).await
            })
            .await
        }
    }
}
