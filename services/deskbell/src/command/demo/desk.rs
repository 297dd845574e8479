//! The demo's client for the public APIs, acting as customers, the owner and an agent.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use deskbell_runtime::Settings;
use reqwest::header::{COOKIE, REFERER, SET_COOKIE};
use reqwest::{Client, Method, RequestBuilder};
use secrecy::ExposeSecret as _;
use serde_json::{Value, json};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(20);
/// Timeout for the services to start and for pending texts to settle.
const PATIENCE: Duration = Duration::from_secs(60);
const LOOK_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StaffMember {
    Owner,
    Agent,
}

pub(super) struct DemoClient {
    http: Client,
    chat_api: String,
    admin_api: String,
    twilio: String,
    email: String,
    password: String,
    owner: String,
    agent: String,
}

impl DemoClient {
    /// Waits for the services and logs the owner in.
    pub(super) async fn open(settings: &Settings) -> anyhow::Result<Self> {
        let (Some(email), Some(password)) = (&settings.admin.email, &settings.admin.password) else {
            anyhow::bail!("the demo logs in as the owner: set ADMIN_EMAIL and ADMIN_PASSWORD");
        };
        let mut desk = Self {
            http: Client::builder().no_proxy().timeout(REQUEST_TIMEOUT).build()?,
            chat_api: format!("http://127.0.0.1:{}", settings.chat_api.bind.port()),
            admin_api: format!("http://127.0.0.1:{}", settings.admin_api.bind.port()),
            twilio: settings.twilio.api_base_url.as_str().trim_end_matches('/').to_owned(),
            email: email.clone(),
            password: password.expose_secret().to_owned(),
            owner: String::new(),
            agent: String::new(),
        };
        for service in [desk.chat_api.clone(), desk.admin_api.clone()] {
            desk.until("services to start", async |desk| {
                let ready = desk.http.get(format!("{service}/readyz")).send().await;
                Ok(ready.is_ok_and(|answer| answer.status().is_success()))
            })
            .await?;
        }
        desk.owner = desk.logged_in(email, &desk.password).await?;
        Ok(desk)
    }

    pub(super) fn email(&self) -> &str {
        &self.email
    }

    pub(super) async fn add_agent(&mut self, name: &str, email: &str) -> anyhow::Result<()> {
        let user = json!({ "name": name, "email": email, "role": "agent", "password": self.password });
        self.panel(StaffMember::Owner, Method::POST, "/users", Some(user)).await?;
        self.agent = self.logged_in(email, &self.password).await?;
        Ok(())
    }

    /// Calls the admin API. `path` is relative to `/api/v1`.
    pub(super) async fn panel(
        &self,
        who: StaffMember,
        method: Method,
        path: &str,
        body: Option<Value>,
    ) -> anyhow::Result<Value> {
        let cookie = match who {
            StaffMember::Owner => &self.owner,
            StaffMember::Agent => &self.agent,
        };
        let request = self.http.request(method, format!("{}/api/v1{path}", self.admin_api));
        answered(request.header(COOKIE, cookie), body).await
    }

    /// Sends a POST to the chat API. `path` is relative to `/api/v1`.
    pub(super) async fn visitor(
        &self,
        token: Option<&str>,
        path: &str,
        body: Value,
    ) -> anyhow::Result<Value> {
        let request = self.http.post(format!("{}/api/v1{path}", self.chat_api));
        let request = match token {
            Some(token) => request.bearer_auth(token),
            None => request,
        };
        answered(request, Some(body)).await
    }

    /// Sends a GET to the chat API. `path` is relative to `/api/v1`.
    pub(super) async fn read(&self, token: &str, path: &str) -> anyhow::Result<Value> {
        answered(self.http.get(format!("{}/api/v1{path}", self.chat_api)).bearer_auth(token), None).await
    }

    /// Fetches the loader as a browser on `page` would.
    pub(super) async fn visit(&self, page: &str) -> anyhow::Result<()> {
        let loader = self.http.get(format!("{}/widget.js", self.chat_api));
        loader.header(REFERER, page).send().await?.error_for_status()?;
        Ok(())
    }

    /// Sets the outcome that the Twilio simulator reports for a number.
    pub(super) async fn set_sms_outcome(
        &self,
        number: &str,
        statuses: &[&str],
        code: u32,
    ) -> anyhow::Result<()> {
        let rule = json!({ "outcome": { "statuses": statuses, "error_code": code } });
        let rules = format!("{}/control/recipients/{}", self.twilio, number.replace('+', "%2B"));
        let told = self.http.put(rules).json(&rule).send().await;
        // Without the simulator, texts are only logged and never fail.
        if let Err(error) = told.and_then(reqwest::Response::error_for_status) {
            tracing::info!(error = %error, "failed to reach the Twilio simulator; skipping simulated \
                 delivery failures");
        }
        Ok(())
    }

    /// Waits until all texts are sent and all receipts are in.
    pub(super) async fn settled(&self) -> anyhow::Result<()> {
        self.until("texts to finish sending", async |desk| {
            let health = desk.panel(StaffMember::Owner, Method::GET, "/health", None).await?;
            if health["unsettled"] != 0 || health["unpublished"] != 0 {
                return Ok(false);
            }
            let sent = desk
                .panel(StaffMember::Owner, Method::GET, "/notifications/deliveries?step=sent", None)
                .await?;
            Ok(sent["deliveries"].as_array().is_some_and(Vec::is_empty))
        })
        .await
    }

    async fn until(
        &self,
        what: &str,
        holds: impl AsyncFn(&Self) -> anyhow::Result<bool>,
    ) -> anyhow::Result<()> {
        let waiting = async {
            while !holds(self).await? {
                tokio::time::sleep(LOOK_INTERVAL).await;
            }
            anyhow::Ok(())
        };
        tokio::time::timeout(PATIENCE, waiting)
            .await
            .with_context(|| format!("timed out waiting for {what}"))?
    }

    async fn logged_in(&self, email: &str, password: &str) -> anyhow::Result<String> {
        let session = json!({ "email": email, "password": password });
        let answer =
            self.http.post(format!("{}/api/v1/session", self.admin_api)).json(&session).send().await?;
        ensure!(answer.status().is_success(), "couldn't log in as {email}: {}", answer.status());
        let cookie = answer.headers().get(SET_COOKIE).and_then(|cookie| cookie.to_str().ok());
        let cookie = cookie
            .and_then(|cookie| cookie.split(';').next())
            .context("the login response has no session cookie")?;
        Ok(cookie.to_owned())
    }
}

async fn answered(request: RequestBuilder, body: Option<Value>) -> anyhow::Result<Value> {
    let request = match body {
        Some(body) => request.json(&body),
        None => request,
    };
    let answer = request.send().await?;
    let (status, url, text) = (answer.status(), answer.url().clone(), answer.text().await?);
    ensure!(status.is_success(), "{url}: {status} {text}");
    if text.is_empty() { Ok(Value::Null) } else { Ok(serde_json::from_str(&text)?) }
}
