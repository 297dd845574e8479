//! Phone numbers, the Messaging Service, and carrier registration.

use serde_json::{Value, json};

use super::read::INVALID_PARAMETER;
use super::{ApiError, ApiRequest, ROOT, SERVICE_NUMBER, UNOWNED_NUMBER, is_phone_number, is_sid};
use crate::account::{Account, NumberWebhooks, Registration};

const SERVICE_SID: &str = "MG00000000000000000000000000000001";
const REJECTION: &str = "The opt-in flow could not be verified.";

pub(super) fn route(
    account: &mut Account,
    method: &str,
    request: &ApiRequest<'_>,
) -> Result<Value, ApiError> {
    let segments: Vec<&str> = request.resource.trim_end_matches(".json").split('/').skip(1).collect();
    match (method, &segments[..]) {
        ("GET", ["IncomingPhoneNumbers"]) if request.param("PhoneNumber").is_none() => {
            Ok(list_numbers(account, request))
        }
        ("GET", ["IncomingPhoneNumbers"]) => Ok(find_number(account, request)),
        ("POST", ["IncomingPhoneNumbers", sid]) => update_number(account, sid, request),
        ("GET", ["Services"]) => Ok(page("services", [service(account, SERVICE_SID)])),
        // Every well-formed SID names the one service.
        (_, ["Services", sid, ..]) if !is_sid(sid, "MG") => Err(ApiError::NOT_FOUND),
        ("GET", ["Services", sid]) => {
            add_number(account, SERVICE_NUMBER);
            Ok(service(account, sid))
        }
        ("POST", ["Services", sid]) => {
            let defers =
                request.param("UseInboundWebhookOnNumber").and_then(|text| text.parse::<bool>().ok());
            account.discards_texts = !defers.ok_or(INVALID_PARAMETER)?;
            account.updates += 1;
            Ok(service(account, sid))
        }
        ("GET", ["Services", _, "PhoneNumbers"]) => {
            let entry = |number: &String| json!({ "sid": number_sid(number), "phone_number": number });
            Ok(page("phone_numbers", account.numbers.keys().map(entry)))
        }
        ("GET", ["Services", _, "Compliance", "Usa2p"]) => {
            Ok(page("compliance", campaign(account.registration)))
        }
        ("GET", ["Tollfree", "Verifications"]) => {
            Ok(page("verifications", verification(account.registration)))
        }
        _ => Err(ApiError::NOT_FOUND),
    }
}

fn add_number<'a>(account: &'a mut Account, number: &str) -> &'a NumberWebhooks {
    account.numbers.entry(number.to_owned()).or_insert_with(|| account.default_webhooks.clone())
}

fn number_sid(number: &str) -> String {
    format!("PN{:0>32}", number.trim_start_matches('+'))
}

fn list_numbers(account: &mut Account, request: &ApiRequest<'_>) -> Value {
    add_number(account, SERVICE_NUMBER);
    let parameter = |name| request.param(name)?.parse::<u16>().ok().map(usize::from);
    let page = parameter("Page").unwrap_or(0);
    let size = parameter("PageSize").unwrap_or(50);
    let listed = account.numbers.iter().skip(page * size).take(size);
    let listed: Vec<Value> = listed.map(|(number, webhooks)| number_json(number, webhooks)).collect();
    let next = page + 1;
    let next_page_uri = (account.numbers.len() > next * size)
        .then(|| format!("{ROOT}{}{}?PageSize={size}&Page={next}", request.account, request.resource));
    json!({ "incoming_phone_numbers": listed, "next_page_uri": next_page_uri })
}

fn find_number(account: &mut Account, request: &ApiRequest<'_>) -> Value {
    let owned =
        request.param("PhoneNumber").filter(|number| is_phone_number(number) && *number != UNOWNED_NUMBER);
    let owned = owned.filter(|number| account.released_number.as_deref() != Some(*number));
    let found = owned.map(|number| number_json(number, add_number(account, number)));
    json!({ "incoming_phone_numbers": found.as_slice() })
}

fn update_number(account: &mut Account, sid: &str, request: &ApiRequest<'_>) -> Result<Value, ApiError> {
    let mut numbers = account.numbers.iter_mut();
    let (number, webhooks) =
        numbers.find(|(number, _)| number_sid(number) == sid).ok_or(ApiError::NOT_FOUND)?;
    for (name, value) in &request.params {
        let url = request.param(name).map(str::to_owned);
        match name.as_str() {
            "SmsUrl" => webhooks.sms_url = url,
            "VoiceUrl" => webhooks.voice_url = url,
            "StatusCallback" => webhooks.status_callback = url,
            "SmsMethod" | "VoiceMethod" | "StatusCallbackMethod" if value == "POST" => {}
            _ => return Err(INVALID_PARAMETER),
        }
    }
    account.updates += 1;
    Ok(number_json(number, webhooks))
}

/// Twilio reports unset URLs as either null or empty.
fn number_json(number: &str, webhooks: &NumberWebhooks) -> Value {
    json!({
        "sid": number_sid(number),
        "phone_number": number,
        "capabilities": { "sms": true, "mms": true, "voice": true, "fax": false },
        "sms_url": webhooks.sms_url.as_deref().unwrap_or_default(),
        "sms_method": "POST",
        "sms_application_sid": null,
        "voice_url": webhooks.voice_url,
        "voice_method": "POST",
        "voice_application_sid": null,
        "trunk_sid": null,
        "status_callback": webhooks.status_callback.as_deref().unwrap_or_default(),
        "status_callback_method": "POST",
    })
}

fn service(account: &Account, sid: &str) -> Value {
    json!({ "sid": sid, "inbound_request_url": null, "use_inbound_webhook_on_number": !account.discards_texts })
}

fn campaign(registration: Registration) -> Option<Value> {
    let (status, errors) = match registration {
        Registration::NotRegistered => return None,
        Registration::InReview => ("IN_PROGRESS", json!([])),
        Registration::Approved => ("VERIFIED", json!([])),
        Registration::Rejected => ("FAILED", json!([{ "error_code": 30_909, "description": REJECTION }])),
    };
    Some(json!({ "campaign_status": status, "errors": errors }))
}

fn verification(registration: Registration) -> Option<Value> {
    let (status, reason) = match registration {
        Registration::NotRegistered => return None,
        Registration::InReview => ("IN_REVIEW", None),
        Registration::Approved => ("TWILIO_APPROVED", None),
        Registration::Rejected => ("TWILIO_REJECTED", Some(REJECTION)),
    };
    Some(json!({ "status": status, "rejection_reason": reason }))
}

fn page(key: &str, items: impl IntoIterator<Item = Value>) -> Value {
    json!({ key: Value::from_iter(items), "meta": { "key": key, "page": 0, "next_page_url": null } })
}
