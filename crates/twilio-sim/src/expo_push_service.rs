//! Simulates Expo's push service: tickets, receipts, and their errors. Compressed requests aren't supported.

use std::collections::HashMap;

use bytes::Bytes;
use hyper::{Request, StatusCode};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use crate::server::{Reply, json_reply};

pub(crate) const ROOT: &str = "/--/api/v2/push/";
const MESSAGE_MAX_BYTES: usize = 4_096;

/// How Expo treats one device's messages. By default, it delivers them.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct ExpoBehavior {
    /// Fails the whole request with this HTTP status.
    pub status: Option<u16>,
    /// An error code, such as `DeviceNotRegistered`.
    pub ticket_error: Option<String>,
    pub receipt_error: Option<String>,
}

/// A message that was given a ticket.
#[derive(Clone, Debug, Serialize)]
pub struct ExpoPush {
    pub path: String,
    pub content_type: Option<String>,
    pub authorization: Option<String>,
    /// The request body.
    pub messages: Value,
}

#[derive(Default)]
pub(crate) struct Expo {
    devices: HashMap<String, (ExpoBehavior, Vec<ExpoPush>)>,
    receipts: HashMap<String, Value>,
}

impl Expo {
    /// Creates the device if it's new. Returns its token.
    pub(crate) fn set_device(&mut self, name: &str, behavior: ExpoBehavior) -> String {
        self.devices.entry(token(name)).or_default().0 = behavior;
        token(name)
    }

    pub(crate) fn pushes(&self, name: &str) -> Vec<ExpoPush> {
        self.devices.get(&token(name)).map_or_default(|(_, pushes)| pushes.clone())
    }

    pub(crate) fn handle(&mut self, action: &str, request: &Request<Bytes>) -> Reply {
        let body: Value = serde_json::from_slice(request.body()).unwrap_or_default();
        let data = match (action, body.as_array(), body["ids"].as_array()) {
            ("send", Some(messages), _) => {
                messages.iter().map(|message| self.send(message, &body, request)).collect()
            }
            ("getReceipts", _, Some(ids)) => {
                let found = ids.iter().filter_map(|id| self.receipts.get_key_value(id.as_str()?));
                Ok(found.map(|(id, receipt)| (id.clone(), receipt.clone())).collect::<Map<_, _>>().into())
            }
            _ => Err(400),
        };
        data.map_or_else(request_error, |data: Value| json_reply(StatusCode::OK, &json!({ "data": data })))
    }

    /// Returns the message's ticket, or the HTTP status that fails the request.
    fn send(&mut self, message: &Value, body: &Value, request: &Request<Bytes>) -> Result<Value, u16> {
        let to = message["to"].as_str().ok_or(400_u16)?;
        let error = |code: &str| {
            let details = json!({ "error": code, "expoPushToken": to });
            json!({ "status": "error", "message": format!("Couldn't notify {to}"), "details": details })
        };

        let Some((behavior, pushes)) = self.devices.get_mut(to) else {
            return Ok(error("DeviceNotRegistered"));
        };
        if let Some(status) = behavior.status {
            return Err(status);
        }
        if let Some(code) = &behavior.ticket_error {
            return Ok(error(code));
        }

        let header = |name: &str| Some(request.headers().get(name)?.to_str().ok()?.to_owned());
        pushes.push(ExpoPush {
            path: request.uri().path().to_owned(),
            content_type: header("content-type"),
            authorization: header("authorization"),
            messages: body.clone(),
        });

        let too_big = (message.to_string().len() > MESSAGE_MAX_BYTES).then_some("MessageTooBig");
        let receipt = too_big.or(behavior.receipt_error.as_deref()).map_or(json!({ "status": "ok" }), error);
        let id = format!("00000000-0000-4000-8000-{:012x}", self.receipts.len());
        self.receipts.insert(id.clone(), receipt);
        Ok(json!({ "status": "ok", "id": id }))
    }
}

fn token(name: &str) -> String {
    format!("ExponentPushToken[{name}]")
}

fn request_error(status: u16) -> Reply {
    let code = match status {
        401 | 403 => "UNAUTHORIZED",
        429 => "TOO_MANY_REQUESTS",
        500.. => "INTERNAL_SERVER_ERROR",
        _ => "VALIDATION_ERROR",
    };
    let errors = json!({ "errors": [{ "code": code, "message": "The request failed." }] });
    json_reply(StatusCode::from_u16(status).unwrap_or(StatusCode::BAD_REQUEST), &errors)
}
