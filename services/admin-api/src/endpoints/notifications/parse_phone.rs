use actix_web::web::{Data, Json};
use deskbell_http::{JsonBody, Problem};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;
use validator::Validate;

use super::add_recipient::parse_phone;
use crate::state::AppState;

/// A number, as it is being typed.
#[derive(Deserialize, Validate, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct TypedPhone {
    /// Without + it is a number of the default country.
    #[schema(example = "(415) 555-2671")]
    phone: String,
}

/// The number that is meant.
#[derive(Serialize, ToSchema)]
pub(crate) struct ParsedPhone {
    #[schema(example = "+14155552671")]
    e164: String,
    /// As its country writes it.
    #[schema(example = "(415) 555-2671")]
    national: String,
    /// Two letters; null for numbers of no single country.
    #[schema(example = "US")]
    country: Option<String>,
}

/// Read a phone number
#[utoipa::path(post, path = "/api/v1/notifications/recipients/parse-phone", operation_id = "parse_phone",
    tag = "notifications", request_body = TypedPhone,
    responses((status = 200, description = "The number that is meant.", body = ParsedPhone))
)]
pub(crate) async fn handle(
    state: Data<AppState>,
    JsonBody(typed): JsonBody<TypedPhone>,
) -> Result<Json<ParsedPhone>, Problem> {
    let phone = parse_phone(&state, &typed.phone).await?;
    Ok(Json(ParsedPhone {
        e164: phone.as_e164().to_owned(),
        national: phone.national(),
        country: phone.country().map(|country| country.code().to_owned()),
    }))
}
