//! Twilio's REST API: authentication, routes and errors.

mod calls;
mod create_message;
mod management;
mod read;

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use bytes::Bytes;
use deskbell_domain::{Clock as _, SystemClock};
use hyper::header::AUTHORIZATION;
use hyper::{Request, StatusCode};
use secrecy::ExposeSecret as _;
use serde_json::json;

use crate::account::ManagementApi;
use crate::faults::Operation;
use crate::server::{Reply, WireResponse, full_response, has_content_type, json_reply};
use crate::state::{RequestRecord, Sim};

pub(crate) const VERSION: &str = "2010-04-01";
pub(crate) const ROOT: &str = "/2010-04-01/Accounts/";
/// Twilio serves these paths from messaging.twilio.com.
pub(crate) const MESSAGING_ROOT: &str = "/v1";

/// The number that the Messaging Service sends from.
const SERVICE_NUMBER: &str = "+15005550006";

/// The secret of every API key. All keys are Standard keys.
const API_KEY_SECRET: &str = "sim-api-key-secret";

/// Twilio's magic test number that the account doesn't own. It owns every other number.
const UNOWNED_NUMBER: &str = "+15005550007";

pub(crate) struct ApiError {
    status: StatusCode,
    code: u32,
    message: &'static str,
}

impl ApiError {
    pub const UNAUTHORIZED: Self = Self::new(StatusCode::UNAUTHORIZED, 20003, "Authenticate");
    const FORBIDDEN: Self = Self::new(StatusCode::FORBIDDEN, 20403, "Forbidden");
    const NOT_FOUND: Self = Self::new(StatusCode::NOT_FOUND, 20404, "The requested resource was not found");

    pub const fn new(status: StatusCode, code: u32, message: &'static str) -> Self {
        Self { status, code, message }
    }

    const fn bad_request(code: u32, message: &'static str) -> Self {
        Self::new(StatusCode::BAD_REQUEST, code, message)
    }

    pub fn into_reply(self) -> Reply {
        let content = json!({
            "code": self.code,
            "message": self.message,
            "more_info": format!("https://www.twilio.com/docs/errors/{}", self.code),
            "status": self.status.as_u16(),
        });
        json_reply(self.status, &content)
    }
}

struct ApiRequest<'a> {
    /// Empty for the Messaging API, whose paths don't name the account.
    account: &'a str,
    /// The path after the account SID.
    resource: &'a str,
    /// Form fields for a POST, otherwise query parameters.
    params: HashMap<String, String>,
}

impl<'a> ApiRequest<'a> {
    fn new(path: &'a str, request: &Request<Bytes>) -> Self {
        let (account, resource) = path.split_at(path.find(['/', '.']).unwrap_or(path.len()));
        let encoded: &[u8] = match request.method().as_str() {
            "POST" if has_content_type(request, "application/x-www-form-urlencoded") => request.body(),
            "POST" => &[],
            _ => request.uri().query().unwrap_or_default().as_bytes(),
        };
        let params = form_urlencoded::parse(encoded).into_owned();
        Self { account, resource, params: params.collect() }
    }

    /// An empty value counts as missing.
    fn param(&self, name: &str) -> Option<&str> {
        self.params.get(name).map(String::as_str).filter(|value| !value.is_empty())
    }
}

pub(crate) async fn handle(sim: &Arc<Sim>, path: &str, request: &Request<Bytes>) -> WireResponse {
    let api_request = ApiRequest::new(path, request);
    let method = request.method().as_str();
    if api_request.account.is_empty() || api_request.resource.starts_with("/IncomingPhoneNumbers") {
        return full_response(manage(sim, &api_request, request).await.unwrap_or_else(ApiError::into_reply));
    }

    let (index, fault) = {
        let mut state = sim.state();
        let index = state.requests.len();
        state.requests.push(RequestRecord {
            number: index + 1,
            at: SystemClock.now(),
            method: method.to_owned(),
            response_status: "pending".to_owned(),
        });
        let fault = match (method, api_request.resource) {
            ("POST", "/Messages.json" | "/Calls.json") => {
                state.faults.trigger(Operation::Create, api_request.param("To"))
            }
            ("GET", "/Messages.json" | "/Calls.json") => {
                state.faults.trigger(Operation::List, api_request.param("To"))
            }
            _ => None,
        };
        (index, fault)
    };

    let process = async {
        let reply = route(sim, &api_request, request).await.unwrap_or_else(ApiError::into_reply);
        let latency = Duration::from_millis(sim.state().behavior.latency_ms);
        if !latency.is_zero() {
            tokio::time::sleep(latency).await;
        }
        reply
    };
    let answer = match fault {
        Some(fault) => fault.respond(process).await,
        None => full_response(process.await),
    };

    sim.state().requests[index].response_status = answer
        .as_ref()
        .map_or_else(|_| "dropped".to_owned(), |response| response.status().as_u16().to_string());
    answer
}

/// These requests aren't recorded, because they don't send or read messages or calls.
async fn manage(
    sim: &Sim,
    api_request: &ApiRequest<'_>,
    request: &Request<Bytes>,
) -> Result<Reply, ApiError> {
    authenticate(sim, api_request.account, request)?;
    let availability = sim.state().account.management_api;
    match availability {
        ManagementApi::Available => {}
        ManagementApi::ReadOnly if request.method().is_safe() => {}
        ManagementApi::ReadOnly | ManagementApi::Forbidden => return Err(ApiError::FORBIDDEN),
        ManagementApi::Hanging => std::future::pending().await,
    }
    let content = management::route(&mut sim.state().account, request.method().as_str(), api_request)?;
    Ok(json_reply(StatusCode::OK, &content))
}

async fn route(
    sim: &Arc<Sim>,
    api_request: &ApiRequest<'_>,
    request: &Request<Bytes>,
) -> Result<Reply, ApiError> {
    let user = authenticate(sim, api_request.account, request)?;

    let content = match (request.method().as_str(), api_request.resource) {
        ("POST", "/Messages.json") => return create_message::create(sim, api_request).await,
        ("POST", "/Calls.json") => return calls::create(sim, api_request),
        (method, resource) if resource.contains("/Media") => {
            return crate::media::handle(&mut sim.state(), method, resource).ok_or(ApiError::NOT_FOUND);
        }
        ("GET", "/Messages.json") => read::list(&sim.state(), api_request)?,
        ("GET", "/Calls.json") => calls::list(&sim.state(), api_request)?,
        ("GET", resource) if resource.starts_with("/Calls/") => {
            calls::fetch(&sim.state(), api_request).ok_or(ApiError::NOT_FOUND)?
        }
        ("GET", ".json") if is_sid(&user, "SK") => return Err(ApiError::UNAUTHORIZED),
        ("GET", ".json") => read::account(&sim.state(), api_request),
        ("GET", _) => read::message(&sim.state(), api_request).ok_or(ApiError::NOT_FOUND)?,
        _ => return Err(ApiError::NOT_FOUND),
    };
    Ok(json_reply(StatusCode::OK, &content))
}

/// Returns the SID of the account or API key.
fn authenticate(sim: &Sim, account: &str, request: &Request<Bytes>) -> Result<String, ApiError> {
    let exists = |sid: &str| is_sid(sid, "AC") && sim.account_sid.as_deref().is_none_or(|only| only == sid);
    let (user, password) = basic_credentials(request).ok_or(ApiError::UNAUTHORIZED)?;
    let is_own_account = if exists(&user) && password == sim.auth_token.expose_secret() {
        user == account
    } else if is_sid(&user, "SK") && password == API_KEY_SECRET {
        exists(account)
    } else {
        return Err(ApiError::UNAUTHORIZED);
    };
    if is_own_account || account.is_empty() { Ok(user) } else { Err(ApiError::NOT_FOUND) }
}

fn basic_credentials(request: &Request<Bytes>) -> Option<(String, String)> {
    let encoded = request.headers().get(AUTHORIZATION)?.to_str().ok()?.strip_prefix("Basic ")?;
    let decoded = String::from_utf8(BASE64.decode(encoded).ok()?).ok()?;
    let (user, password) = decoded.split_once(':')?;
    Some((user.to_owned(), password.to_owned()))
}

fn is_sid(text: &str, prefix: &str) -> bool {
    text.strip_prefix(prefix)
        .is_some_and(|hex| hex.len() == 32 && hex.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

/// Checks E.164 syntax only.
pub(crate) fn is_phone_number(text: &str) -> bool {
    text.strip_prefix('+').is_some_and(|digits| {
        (7..=15).contains(&digits.len())
            && digits.bytes().all(|byte| byte.is_ascii_digit())
            && !digits.starts_with('0')
    })
}
