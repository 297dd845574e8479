//! `/control/…`: exposes part of `SimHandle` over HTTP for the web page, the demo, and browser tests.

use std::sync::Arc;

use base64::Engine as _;
use bytes::Bytes;
use hyper::{Request, StatusCode};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

use crate::call::{self, SimCall};
use crate::message::AcceptedMessage;
use crate::server::{Reply, has_content_type, json_reply, reply};
use crate::state::Sim;
use crate::{inbound, web_push_service};

type Rejection = (StatusCode, String);

pub(crate) async fn handle(sim: &Arc<Sim>, path: &str, request: &Request<Bytes>) -> Reply {
    let reject = |(status, error): Rejection| json_reply(status, &json!({ "error": error }));
    route(sim, path, request).await.unwrap_or_else(reject)
}

async fn route(sim: &Arc<Sim>, path: &str, request: &Request<Bytes>) -> Result<Reply, Rejection> {
    let segments: Vec<&str> = path.split('/').collect();
    let unknown = || (StatusCode::NOT_FOUND, "unknown path or method".to_owned());
    let content: Value = match (request.method().as_str(), &segments[..]) {
        ("GET", ["messages"]) => {
            let messages: Vec<_> = sim.state().messages.iter().map(AcceptedMessage::from).collect();
            json!({ "messages": messages })
        }
        ("GET", ["calls"]) => {
            let calls: Vec<_> = sim.state().calls.iter().map(SimCall::from).collect();
            json!({ "calls": calls })
        }
        ("POST", ["calls"]) => {
            let call = call::place(sim, parse(request)?).await;
            json!(call.map_err(|error| (StatusCode::BAD_REQUEST, error.to_owned()))?)
        }
        ("PUT", ["registration"]) => {
            sim.state().account.registration = parse(request)?;
            return Ok(reply(StatusCode::NO_CONTENT, "text/plain", ""));
        }
        ("POST", ["calls", sid]) => {
            let call = call::respond(sim, sid, parse(request)?).await;
            json!(call.map_err(|error| (StatusCode::BAD_REQUEST, error.to_owned()))?)
        }
        ("POST", ["inbound"]) => {
            let receipt = inbound::receive(sim, parse(request)?).await;
            json!(receipt.map_err(|error| (StatusCode::BAD_REQUEST, error.to_owned()))?)
        }
        ("PUT", ["recipients", number]) => {
            sim.state().rules.insert(number.replace("%2B", "+"), parse(request)?);
            return Ok(reply(StatusCode::NO_CONTENT, "text/plain", ""));
        }
        ("PUT", ["names"]) => {
            sim.state().names = parse(request)?;
            return Ok(reply(StatusCode::NO_CONTENT, "text/plain", ""));
        }
        ("POST", ["devices", server_key]) => {
            let key = web_push_service::BASE64.decode(server_key).map_err(|_| unknown())?;
            web_push_service::subscribe(sim, &key).1
        }
        (method @ ("GET" | "PUT"), ["push", number]) => {
            let mut state = sim.state();
            let device = web_push_service::find_device(&mut state, number).ok_or_else(unknown)?;
            if method == "PUT" {
                device.status = parse(request)?;
            }
            json!({ "pushes": device.pushes })
        }
        ("PUT", ["expo", name]) => json!({ "token": sim.state().expo.set_device(name, parse(request)?) }),
        ("GET", ["expo", name]) => json!({ "pushes": sim.state().expo.pushes(name) }),
        _ => return Err(unknown()),
    };
    Ok(json_reply(StatusCode::OK, &content))
}

/// Requires a JSON content type, which forces a CORS preflight for cross-site requests.
fn parse<T: DeserializeOwned>(request: &Request<Bytes>) -> Result<T, Rejection> {
    if !has_content_type(request, "application/json") {
        return Err((StatusCode::UNSUPPORTED_MEDIA_TYPE, "send Content-Type: application/json".to_owned()));
    }
    serde_json::from_slice(request.body()).map_err(|error| (StatusCode::BAD_REQUEST, error.to_string()))
}
