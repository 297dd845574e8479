//! The parts of the demo that need the Twilio simulator: named phones and a missed call.

use anyhow::Context as _;
use deskbell_runtime::Settings;
use deskbell_store::Store;
use serde_json::{Value, json};

use super::client::{DemoClient, send_json};

const CALLER: &str = "+14155550108";
const VOICEMAIL: &str =
    "Hi, this is Walter on Cedar Street. My garbage disposal is jammed. Please call me back.";

pub(super) async fn run(client: &DemoClient, settings: &Settings, store: &Store) -> anyhow::Result<()> {
    let Some(business) = settings.sms_provider()?.call_number() else { return Ok(()) };
    let control = settings.sms.twilio.api_base_url.join("control")?;

    let recipients = store.recipients().await?;
    let mut names: Value =
        recipients.iter().map(|person| (person.phone.as_e164(), person.name.as_str())).collect();
    names[&business] = store.settings().await?.settings.business_name.into();
    names[CALLER] = "Walter (customer)".into();
    send_json(client.http.put(format!("{control}/names")), Some(names)).await?;

    // The call goes straight to voicemail, whatever the time of day.
    let mut handling = json!("take_message");
    client.edit_routing(|routing| std::mem::swap(&mut routing["incoming_calls"], &mut handling)).await?;
    if let Err(error) = leave_voicemail(client, &format!("{control}/calls"), &business).await {
        tracing::warn!(%error, "the demo has no missed call; check the simulator's TWILIO_SIM_INBOUND_URL");
    }
    client.edit_routing(|routing| routing["incoming_calls"] = handling).await
}

async fn leave_voicemail(client: &DemoClient, calls_url: &str, business: &str) -> anyhow::Result<()> {
    let call =
        send_json(client.http.post(calls_url), Some(json!({ "from": CALLER, "to": business }))).await?;
    let sid = call["sid"].as_str().context("the call has no SID")?;
    for action in [json!({ "say": VOICEMAIL }), json!({ "press": "1" })] {
        send_json(client.http.post(format!("{calls_url}/{sid}")), Some(action)).await?;
    }
    Ok(())
}
