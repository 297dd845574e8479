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
const WAIT_TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_millis(100);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum StaffMember {
    Owner,
    Agent,
}

pub(super) struct DemoClient {
    pub(super) stores_files: bool,
    pub(super) http: Client,
    chat_api: String,
    admin_api: String,
    email: String,
    password: String,
    owner_cookie: String,
    agent_cookie: String,
}

impl DemoClient {
    /// Waits for the services and logs the owner in.
    pub(super) async fn connect(settings: &Settings) -> anyhow::Result<Self> {
        let (Some(email), Some(password)) = (&settings.admin.email, &settings.admin.password) else {
            anyhow::bail!("the demo logs in as the owner: set ADMIN_EMAIL and ADMIN_PASSWORD");
        };

        let mut client = Self {
            stores_files: settings.file_location().is_some(),
            http: Client::builder().no_proxy().timeout(REQUEST_TIMEOUT).build()?,
            chat_api: format!("http://127.0.0.1:{}", settings.chat_api.bind.port()),
            admin_api: format!("http://127.0.0.1:{}", settings.admin_api.bind.port()),
            email: email.clone(),
            password: password.expose_secret().to_owned(),
            owner_cookie: String::new(),
            agent_cookie: String::new(),
        };

        for service in [client.chat_api.clone(), client.admin_api.clone()] {
            client
                .wait_until("services to start", async |client| {
                    let ready = client.http.get(format!("{service}/readyz")).send().await;
                    Ok(ready.is_ok_and(|response| response.status().is_success()))
                })
                .await?;
        }

        client.owner_cookie = client.log_in(email, &client.password).await?;
        Ok(client)
    }

    pub(super) fn email(&self) -> &str {
        &self.email
    }

    pub(super) async fn add_agent(&mut self, name: &str, email: &str) -> anyhow::Result<()> {
        let user = json!({ "name": name, "email": email, "role": "agent", "password": self.password });
        self.admin_request(StaffMember::Owner, Method::POST, "/users", Some(user)).await?;
        self.agent_cookie = self.log_in(email, &self.password).await?;
        Ok(())
    }

    /// Calls the admin API. `path` is relative to `/api/v1`.
    pub(super) async fn admin_request(
        &self,
        user: StaffMember,
        method: Method,
        path: &str,
        body: Option<Value>,
    ) -> anyhow::Result<Value> {
        let cookie = match user {
            StaffMember::Owner => &self.owner_cookie,
            StaffMember::Agent => &self.agent_cookie,
        };
        let request = self.http.request(method, format!("{}/api/v1{path}", self.admin_api));
        send_json(request.header(COOKIE, cookie), body).await
    }

    /// Reads, changes, and saves a group of settings as the owner.
    pub(super) async fn edit(&self, path: &str, change: impl FnOnce(&mut Value)) -> anyhow::Result<()> {
        let mut settings = self.admin_request(StaffMember::Owner, Method::GET, path, None).await?;
        change(&mut settings);
        self.admin_request(StaffMember::Owner, Method::PUT, path, Some(settings)).await.map(drop)
    }

    pub(super) async fn edit_routing(&self, change: impl FnOnce(&mut Value)) -> anyhow::Result<()> {
        self.edit("/routing", |stored| {
            change(&mut stored["routing"]);
            *stored = json!({ "version": stored["version"], "routing": stored["routing"] });
        })
        .await
    }

    pub(super) async fn upload(&self, token: &str, path: &str, file: &'static [u8]) -> anyhow::Result<()> {
        let request = self.http.put(format!("{}/api/v1{path}", self.chat_api));
        send_json(request.bearer_auth(token).body(file), None).await.map(drop)
    }

    /// Sends a POST to the chat API. `path` is relative to `/api/v1`.
    pub(super) async fn chat_post(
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
        send_json(request, Some(body)).await
    }

    /// Sends a GET to the chat API. `path` is relative to `/api/v1`.
    pub(super) async fn chat_get(&self, token: &str, path: &str) -> anyhow::Result<Value> {
        send_json(self.http.get(format!("{}/api/v1{path}", self.chat_api)).bearer_auth(token), None).await
    }

    /// Fetches the loader as a browser on `page` would.
    pub(super) async fn load_widget(&self, page: &str) -> anyhow::Result<()> {
        let loader = self.http.get(format!("{}/widget.js", self.chat_api));
        loader.header(REFERER, page).send().await?.error_for_status()?;
        Ok(())
    }

    /// Waits until all texts are sent and all receipts are in.
    pub(super) async fn wait_until_settled(&self) -> anyhow::Result<()> {
        self.wait_until("texts to finish sending", async |client| {
            let health = client.admin_request(StaffMember::Owner, Method::GET, "/health", None).await?;
            if health["unsettled"] != 0 || health["unpublished"] != 0 {
                return Ok(false);
            }
            let sent = client
                .admin_request(StaffMember::Owner, Method::GET, "/notifications/deliveries?step=sent", None)
                .await?;
            Ok(sent["deliveries"].as_array().is_some_and(Vec::is_empty))
        })
        .await
    }

    async fn wait_until(
        &self,
        description: &str,
        condition: impl AsyncFn(&Self) -> anyhow::Result<bool>,
    ) -> anyhow::Result<()> {
        let waiting = async {
            while !condition(self).await? {
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            anyhow::Ok(())
        };
        tokio::time::timeout(WAIT_TIMEOUT, waiting)
            .await
            .with_context(|| format!("timed out waiting for {description}"))?
    }

    async fn log_in(&self, email: &str, password: &str) -> anyhow::Result<String> {
        let session = json!({ "email": email, "password": password });
        let response =
            self.http.post(format!("{}/api/v1/session", self.admin_api)).json(&session).send().await?;
        ensure!(response.status().is_success(), "couldn't log in as {email}: {}", response.status());
        let cookie = response.headers().get(SET_COOKIE).and_then(|cookie| cookie.to_str().ok());
        let cookie = cookie
            .and_then(|cookie| cookie.split(';').next())
            .context("the login response has no session cookie")?;
        Ok(cookie.to_owned())
    }
}

pub(super) async fn send_json(request: RequestBuilder, body: Option<Value>) -> anyhow::Result<Value> {
    let request = match body {
        Some(body) => request.json(&body),
        None => request,
    };
    let response = request.send().await?;
    let status = response.status();
    let url = response.url().clone();
    let text = response.text().await?;
    ensure!(status.is_success(), "{url}: {status} {text}");
    if text.is_empty() { Ok(Value::Null) } else { Ok(serde_json::from_str(&text)?) }
}
