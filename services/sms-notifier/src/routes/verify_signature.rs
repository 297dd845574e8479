//! Verifies Twilio's request signatures.

use actix_web::HttpRequest;
use actix_web::web::Bytes;
use deskbell_http::Problem;
use deskbell_twilio::callback::parse_form;
use deskbell_twilio::signature;

use super::AppState;

const PARAMS_MAX: usize = 200;

/// Returns the form's parameters if the signature matches the public URL; otherwise a uniform 403.
pub(super) fn verify_signature(
    state: &AppState,
    request: &HttpRequest,
    body: &Bytes,
) -> Result<Vec<(String, String)>, Problem> {
    let forbidden = || {
        metrics::counter!("twilio_callbacks_refused_total").increment(1);
        Problem::forbidden(
            "The Twilio signature is missing or invalid for this URL. If Twilio sent this request, check \
             PUBLIC_NOTIFIER_URL and TWILIO_AUTH_TOKEN.",
        )
    };
    let token = state.auth_token.as_ref().ok_or_else(forbidden)?;
    let provided = request
        .headers()
        .get(signature::HEADER)
        .and_then(|value| value.to_str().ok())
        .ok_or_else(forbidden)?;
    let params = parse_form(body);
    if params.len() > PARAMS_MAX {
        return Err(forbidden());
    }
    let url = format!("{}{}", state.public_url, request.uri());
    if signature::validate(token, provided, &url, &params) { Ok(params) } else { Err(forbidden()) }
}
