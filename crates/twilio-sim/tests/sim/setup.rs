//! Starts a simulator on a free port and builds clients for it.

use std::time::Duration;

use deskbell_twilio::{Auth, Client, ClientSettings, Credentials, Message, NewMessage, SendError, Sender};
use deskbell_twilio_sim::{NewInbound, SimHandle, SimSettings, TwilioSim};

pub const ACCOUNT: &str = "AC00000000000000000000000000000000";
pub const TOKEN: &str = "sim-auth-token";
pub const SERVICE: &str = "MG0123456789abcdef0123456789ABCDEF";
pub const FROM: &str = "+15005550006";
pub const TO: &str = "+15558675310";
pub const OTHER: &str = "+15558675399";

pub const TIMEOUT: Duration = Duration::from_secs(10);

pub async fn start() -> SimHandle {
    start_with(|_| {}).await
}

pub async fn start_with(change: impl FnOnce(&mut SimSettings)) -> SimHandle {
    let mut settings = SimSettings::default();
    settings.behavior.step_ms = 0;
    change(&mut settings);
    TwilioSim::start(settings).await.unwrap()
}

pub fn client(sim: &SimHandle) -> Client {
    client_with(sim, ACCOUNT, Auth::AuthToken(TOKEN.into()), TIMEOUT)
}

pub fn client_with(sim: &SimHandle, account: &str, auth: Auth, timeout: Duration) -> Client {
    let credentials = Credentials { account_sid: account.to_owned(), auth };
    let settings = ClientSettings { base_url: sim.url.parse().unwrap(), credentials };
    Client::new(deskbell_twilio::http_client(timeout).unwrap(), settings)
}

pub fn http() -> reqwest::Client {
    deskbell_twilio::http_client(TIMEOUT).unwrap()
}

pub fn text(to: &str, body: &str) -> NewMessage {
    NewMessage {
        to: to.to_owned(),
        sender: Sender::From(FROM.to_owned()),
        body: body.to_owned(),
        status_callback: None,
        validity_period_s: None,
    }
}

pub async fn send(sim: &SimHandle, to: &str) -> Result<Message, SendError> {
    client(sim).create_message(&text(to, "Hi")).await
}

pub fn inbound(body: &str) -> NewInbound {
    NewInbound {
        from: TO.to_owned(),
        to: Some(FROM.to_owned()),
        body: body.to_owned(),
        ..NewInbound::default()
    }
}
