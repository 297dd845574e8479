//! Sends signed webhooks, including status callbacks, to the application.

use std::sync::Arc;
use std::time::Duration;

use deskbell_twilio::MessageStatus::{Delivered, Failed, Undelivered};
use deskbell_twilio::signature;
use secrecy::SecretString;
use tokio::sync::{Semaphore, oneshot};
use url::{Host, Url};

use crate::api;
use crate::message::{Message, Step, strftime};
use crate::settings::{CallbackMode, SimSettings};
use crate::state::{CallbackRecord, Sim};

const IN_FLIGHT_MAX: usize = 256;

/// Forged callbacks report the message as filtered by the carrier.
const FORGED_STEP: Step = Step { after: Duration::ZERO, status: Failed, error_code: Some(30007) };

pub(crate) struct Form(Vec<(String, String)>);

impl Form {
    /// The fields that every webhook has.
    pub fn new(account_sid: &str, from: &str, to: &str) -> Self {
        let mut form = Self(Vec::new());
        form.add("AccountSid", account_sid);
        form.add("ApiVersion", api::VERSION);
        form.add("From", from);
        form.add("To", to);
        // Twilio adds fields without notice and sends empty ones; the signature covers both.
        form.add("SimFutureField", "x y&z=1");
        form.add("FromCity", "");
        form
    }

    pub fn for_message(message: &Message) -> Self {
        let mut form = Self::new(&message.account_sid, &message.from, &message.to);
        form.add("MessageSid", &message.sid);
        form.add("SmsSid", &message.sid);
        if let Some(sid) = &message.service_sid {
            form.add("MessagingServiceSid", sid);
        }
        form
    }

    pub fn add(&mut self, name: &str, value: impl Into<String>) {
        self.0.push((name.to_owned(), value.into()));
    }
}

pub(crate) struct Webhooks {
    http: reqwest::Client,
    auth_token: SecretString,
    target: Option<Url>,
    allow_non_loopback: bool,
    slots: Semaphore,
}

impl Webhooks {
    pub fn new(settings: &SimSettings) -> reqwest::Result<Self> {
        // These match Twilio's timeouts.
        let http = reqwest::Client::builder()
            .connect_timeout(Duration::from_secs(5))
            .timeout(Duration::from_secs(15))
            .redirect(reqwest::redirect::Policy::none())
            .retry(reqwest::retry::never())
            .no_proxy()
            .user_agent("TwilioProxy/1.1")
            .build()?;

        Ok(Self {
            http,
            auth_token: settings.auth_token.clone(),
            target: settings.callback_target.clone(),
            allow_non_loopback: settings.allow_non_loopback,
            slots: Semaphore::new(IN_FLIGHT_MAX),
        })
    }

    /// Returns the response status and body, or `None` if there was no response.
    pub async fn post(&self, url: &str, form: &Form, forged: bool) -> Option<(u16, String)> {
        let Some(target) = self.destination(url) else {
            tracing::warn!(url, "skipping webhook: only loopback addresses are allowed");
            return None;
        };

        let token = if forged { &SecretString::from("somebody else's token") } else { &self.auth_token };
        let signature = signature::sign(token, url, &form.0);
        let send =
            || self.http.post(target.clone()).header(signature::HEADER, &signature).form(&form.0).send();

        let _slot = self.slots.acquire().await.ok()?;
        let sent = match send().await {
            // Twilio retries once on a connection failure.
            Err(error) if error.is_connect() => send().await,
            sent => sent,
        };
        let response = sent.inspect_err(|error| tracing::warn!(%error, "webhook request failed")).ok()?;
        Some((response.status().as_u16(), response.text().await.unwrap_or_default()))
    }

    fn destination(&self, url: &str) -> Option<Url> {
        let url: Url = url.parse().ok()?;
        let mut target = self.target.as_ref().unwrap_or(&url).clone();
        target.set_path(url.path());
        target.set_query(url.query());
        let is_loopback = match target.host()? {
            Host::Ipv4(ip) => ip.is_loopback(),
            Host::Ipv6(ip) => ip.is_loopback(),
            Host::Domain(name) => name == "localhost" || name.ends_with(".localhost"),
        };
        (is_loopback || self.allow_non_loopback).then_some(target)
    }
}

/// Posts each status change in the background. In `Early` mode, waits for the first callback to finish.
pub(crate) async fn report_statuses(sim: &Arc<Sim>, message: Message, mode: CallbackMode) {
    let Some(url) = message.status_callback.clone() else { return };

    let mut changes = message.steps[1..].to_vec();
    let mut delay = Duration::ZERO;
    match mode {
        CallbackMode::Lost => return,
        CallbackMode::Late => delay = Duration::from_millis(sim.state().behavior.late_ms),
        CallbackMode::Reordered => changes.reverse(),
        _ => {}
    }

    let (first_sent, first) = oneshot::channel::<()>();
    let mut first_sent = Some(first_sent);
    let shared = Arc::clone(sim);
    sim.spawn(async move {
        for step in &changes {
            tokio::time::sleep_until(message.created_instant + step.after + delay).await;
            match mode {
                CallbackMode::Forged => report(&shared, &url, &message, &FORGED_STEP, true).await,
                CallbackMode::Duplicated => report(&shared, &url, &message, step, false).await,
                _ => {}
            }
            report(&shared, &url, &message, step, false).await;
            drop(first_sent.take());
        }
    });

    if mode == CallbackMode::Early {
        let _ = first.await;
    }
}

async fn report(sim: &Sim, url: &str, message: &Message, step: &Step, forged: bool) {
    let mut form = Form::for_message(message);
    form.add("MessageStatus", step.status.as_str());
    form.add("SmsStatus", step.status.as_str());
    if let Some(code) = step.error_code {
        form.add("ErrorCode", code.to_string());
    }
    if matches!(step.status, Delivered | Undelivered) {
        form.add("RawDlrDoneDate", strftime(message.created_at.plus(step.after), "%y%m%d%H%M"));
    }
    let response_status = sim.webhooks.post(url, &form, forged).await.map(|(status, _)| status);
    sim.state().callbacks.push(CallbackRecord { forged, response_status });
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn non_loopback_destinations_are_rejected() {
        let webhooks = Webhooks::new(&SimSettings::default()).unwrap();
        for url in ["http://127.0.0.1:1/x", "http://[::1]/x", "http://localhost:8082/x"] {
            assert!(webhooks.destination(url).is_some(), "{url}");
        }
        for url in ["https://chat.example.com/x", "http://127.0.0.1.example.com/", "http://192.0.2.1/"] {
            assert!(webhooks.destination(url).is_none(), "{url}");
        }
    }
}
