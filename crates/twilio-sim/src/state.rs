//! Shared simulator state, and the handle that tests use to control and inspect it.

use std::collections::{HashMap, HashSet};
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard};

use anyhow::{Context as _, ensure};
use deskbell_domain::Timestamp;
use secrecy::SecretString;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::account::Account;
use crate::call::{self, CallAction, NewIncomingCall, PhoneCall, SimCall};
use crate::expo_push_service::{Expo, ExpoBehavior, ExpoPush};
use crate::faults::{FaultSpec, Faults};
use crate::inbound::{self, InboundReceipt, NewInbound};
use crate::message::{AcceptedMessage, Direction, Message};
use crate::server;
use crate::settings::{Behavior, RecipientRule, SimSettings};
use crate::web_push_service::{self, Device, Push};
use crate::webhooks::Webhooks;

/// Used when neither the settings nor an earlier message name an account.
const DEFAULT_ACCOUNT: &str = "AC00000000000000000000000000000000";

pub(crate) struct Sim {
    pub url: String,
    pub account_sid: Option<String>,
    pub auth_token: SecretString,
    pub webhooks: Webhooks,
    stop: CancellationToken,
    state: Mutex<State>,
}

impl Sim {
    /// The account that owns the numbers that phones text and call.
    pub fn owner_sid(&self, state: &State) -> String {
        let last_used = state.messages.last().map(|message| &message.account_sid);
        self.account_sid.as_ref().or(last_used).map_or(DEFAULT_ACCOUNT, String::as_str).to_owned()
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("state lock is not poisoned")
    }

    /// The task ends when the handle is dropped.
    pub fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) {
        tokio::spawn(self.stop.clone().run_until_cancelled_owned(task));
    }
}

pub(crate) struct State {
    /// Labels for the page of phones, by number.
    pub names: HashMap<String, String>,
    pub account: Account,
    pub behavior: Behavior,
    pub faults: Faults,
    pub rules: HashMap<String, RecipientRule>,
    /// (phone, sender) pairs that have opted out. The sender is a number or a Messaging Service.
    pub opt_outs: HashSet<(String, String)>,
    pub messages: Vec<Message>,
    pub calls: Vec<PhoneCall>,
    pub requests: Vec<RequestRecord>,
    pub callbacks: Vec<CallbackRecord>,
    pub devices: Vec<Device>,
    pub expo: Expo,
}

impl State {
    fn new(account: Account, behavior: Behavior) -> Self {
        Self {
            names: HashMap::new(),
            account,
            behavior,
            faults: Faults::default(),
            rules: HashMap::new(),
            opt_outs: HashSet::new(),
            messages: Vec::new(),
            calls: Vec::new(),
            requests: Vec::new(),
            callbacks: Vec::new(),
            devices: Vec::new(),
            expo: Expo::default(),
        }
    }
}

/// Random, like Twilio's. A SID that repeated after a restart would be dropped as a duplicate.
pub fn new_sid() -> String {
    format!("SM{:032x}", rand::random::<u128>())
}

#[derive(Clone, Debug)]
pub struct RequestRecord {
    /// Starts at 1.
    pub number: usize,
    pub at: Timestamp,
    pub method: String,
    /// The HTTP status, `pending`, or `dropped` if the connection closed without a response.
    pub response_status: String,
}

#[derive(Clone, Debug)]
pub struct CallbackRecord {
    pub forged: bool,
    /// `None` if the receiver didn't respond.
    pub response_status: Option<u16>,
}

#[derive(Clone, Copy, Debug)]
pub struct Counts {
    pub requests: usize,
    /// Messages created through the API.
    pub accepted: usize,
    /// Requests that triggered a fault.
    pub faults: usize,
    /// Status callbacks that got a 2xx response.
    pub callbacks_delivered: usize,
    pub callbacks_failed: usize,
}

pub struct TwilioSim;

impl TwilioSim {
    pub async fn start(settings: SimSettings) -> anyhow::Result<SimHandle> {
        let bind = settings.bind;
        ensure!(
            bind.ip().is_loopback() || settings.allow_non_loopback,
            "{bind} is not a loopback address: set TWILIO_SIM_ALLOW_NON_LOOPBACK=true to listen there"
        );

        let listener = TcpListener::bind(bind).await.with_context(|| format!("cannot listen on {bind}"))?;
        let url = format!("http://{}", listener.local_addr()?);

        let sim = Arc::new(Sim {
            url: url.clone(),
            webhooks: Webhooks::new(&settings)?,
            account_sid: settings.account_sid,
            auth_token: settings.auth_token,
            stop: CancellationToken::new(),
            state: Mutex::new(State::new(settings.account, settings.behavior)),
        });
        sim.spawn(server::accept(listener, Arc::clone(&sim)));
        Ok(SimHandle { url, sim })
    }
}

/// Stops the simulator on drop. All lists are oldest first.
pub struct SimHandle {
    /// The value for `TWILIO_API_BASE_URL`, and the address of the page.
    pub url: String,
    sim: Arc<Sim>,
}

impl SimHandle {
    /// Includes inbound messages.
    pub fn messages(&self) -> Vec<AcceptedMessage> {
        self.sim.state().messages.iter().map(AcceptedMessage::from).collect()
    }

    /// Makes every text and call so far older.
    pub fn backdate(&self, by: std::time::Duration) {
        let mut state = self.sim.state();
        for message in &mut state.messages {
            message.created_at = message.created_at.minus(by);
        }
        for call in &mut state.calls {
            call.created_at = call.created_at.minus(by);
        }
    }

    pub fn calls(&self) -> Vec<SimCall> {
        self.sim.state().calls.iter().map(SimCall::from).collect()
    }

    /// Calls one of the account's numbers, and waits for its webhook to respond or fail.
    pub async fn place_call(&self, call: NewIncomingCall) -> SimCall {
        call::place(&self.sim, call).await.expect("the numbers should be valid")
    }

    /// Waits for the webhooks to respond or fail. Panics if the call doesn't exist or has ended.
    pub async fn respond_to_call(&self, sid: &str, action: CallAction) -> SimCall {
        call::respond(&self.sim, sid, action).await.expect("the call should be active")
    }

    pub fn account(&self) -> Account {
        self.sim.state().account.clone()
    }

    pub fn update_account(&self, change: impl FnOnce(&mut Account)) {
        change(&mut self.sim.state().account);
    }

    pub fn requests(&self) -> Vec<RequestRecord> {
        self.sim.state().requests.clone()
    }

    pub fn callbacks(&self) -> Vec<CallbackRecord> {
        self.sim.state().callbacks.clone()
    }

    pub fn counts(&self) -> Counts {
        let state = self.sim.state();
        let delivered =
            state.callbacks.iter().filter(|sent| matches!(sent.response_status, Some(200..=299))).count();
        Counts {
            requests: state.requests.len(),
            accepted: state
                .messages
                .iter()
                .filter(|message| message.direction == Direction::Outbound)
                .count(),
            faults: state.faults.total_triggered,
            callbacks_delivered: delivered,
            callbacks_failed: state.callbacks.len() - delivered,
        }
    }

    pub fn inject_fault(&self, fault: FaultSpec) {
        self.sim.state().faults.add(fault);
    }

    pub fn clear_faults(&self) {
        self.sim.state().faults.clear();
    }

    pub fn update_behavior(&self, change: impl FnOnce(&mut Behavior)) {
        change(&mut self.sim.state().behavior);
    }

    pub fn set_rule(&self, number: &str, rule: Option<RecipientRule>) {
        self.sim.state().rules.insert(number.to_owned(), rule.unwrap_or_default());
    }

    /// Subscribes a device with the server's public key. Returns the device index and its subscription JSON.
    pub fn subscribe(&self, server_key: &[u8]) -> (usize, serde_json::Value) {
        web_push_service::subscribe(&self.sim, server_key)
    }

    pub fn pushes(&self, device: usize) -> Vec<Push> {
        self.sim.state().devices[device].pushes.clone()
    }

    /// Sets the response status for pushes to a device; `None` hangs. Pushes are delivered only with 201.
    pub fn set_push_status(&self, device: usize, status: Option<u16>) {
        self.sim.state().devices[device].status = status;
    }

    /// Adds or updates a device that has the native app. Returns its Expo push token.
    pub fn set_expo_device(&self, name: &str, behavior: ExpoBehavior) -> String {
        self.sim.state().expo.set_device(name, behavior)
    }

    pub fn expo_pushes(&self, name: &str) -> Vec<ExpoPush> {
        self.sim.state().expo.pushes(name)
    }

    /// Waits for the webhook to respond or fail.
    pub async fn receive(&self, sms: NewInbound) -> Result<InboundReceipt, &'static str> {
        inbound::receive(&self.sim, sms).await
    }
}

impl fmt::Debug for SimHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SimHandle").field("url", &self.url).finish_non_exhaustive()
    }
}

impl Drop for SimHandle {
    fn drop(&mut self) {
        self.sim.stop.cancel();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn non_loopback_bind_is_rejected_by_default() {
        let all_interfaces = SimSettings { bind: "0.0.0.0:0".parse().unwrap(), ..SimSettings::default() };
        let error = TwilioSim::start(all_interfaces).await.err().unwrap();
        assert!(error.to_string().contains("TWILIO_SIM_ALLOW_NON_LOOPBACK"));
    }
}
