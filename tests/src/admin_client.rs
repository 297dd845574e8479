//! Test clients for the admin panel and for the chat link in an SMS.

use reqwest::header::{CONTENT_TYPE, COOKIE};
use reqwest::{Client, Method};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::deployment_settings::{ADMIN_EMAIL, ADMIN_PASSWORD, BUSINESS};
use crate::http_client::{self, TestResponse};
use crate::{Chat, EVENTUALLY, eventually};

/// A logged-in admin panel user.
#[derive(Debug)]
pub struct Admin {
    pub(crate) http: Client,
    pub(crate) url: String,
    pub(crate) cookie: String,
}

impl Admin {
    pub async fn log_in(url: String, credentials: &Value) -> Self {
        let http = http_client::client();
        let request = http.post(format!("{url}/api/v1/session")).json(credentials);
        let response = TestResponse::fetch(request).await.expect("admin-api responds").assert_success();
        let cookie = response.cookie().expect("login sets a cookie");
        Self { http, url, cookie }
    }

    /// Creates the first account with the setup link that's logged on first start.
    pub async fn set_up(link: &str) -> Result<Self, TestResponse> {
        let http = http_client::client();
        let (url, code) = link.split_once("/setup#").expect("valid setup link");
        let account = json!({
            "code": code,
            "business_name": BUSINESS,
            "name": "Olga",
            "email": ADMIN_EMAIL,
            "password": ADMIN_PASSWORD,
        });
        let request = http.post(format!("{url}/api/v1/setup")).json(&account);
        let response = TestResponse::fetch(request).await.expect("admin-api responds");
        match response.cookie() {
            Some(cookie) if response.status.is_success() => Ok(Self { http, url: url.to_owned(), cookie }),
            _ => Err(response),
        }
    }

    /// Sets a password with an invitation or password reset link.
    pub async fn accept_invitation(link: &str, password: &str) -> TestResponse {
        let (url, token) = link.split_once("/invite#").expect("valid invitation link");
        let request = http_client::client().post(format!("{url}/api/v1/invitations/accept"));
        TestResponse::fetch(request.json(&json!({ "token": token, "password": password })))
            .await
            .expect("admin-api responds")
    }

    pub async fn get(&self, path: &str) -> Value {
        self.send(Method::GET, path, None).await.assert_success().json()
    }

    pub async fn post(&self, path: &str, body: &Value) -> Value {
        self.send(Method::POST, path, Some(body)).await.assert_success().json()
    }

    pub async fn send(&self, method: Method, path: &str, body: Option<&Value>) -> TestResponse {
        let mut request =
            self.http.request(method, format!("{}{path}", self.url)).header(COOKIE, &self.cookie);
        if let Some(body) = body {
            request = request.json(body);
        }
        TestResponse::fetch(request).await.expect("admin-api responds")
    }

    pub async fn put_bytes(&self, path: &str, bytes: &[u8]) -> TestResponse {
        let request = self.http.put(format!("{}{path}", self.url)).header(COOKIE, &self.cookie);
        TestResponse::fetch(request.body(bytes.to_vec())).await.expect("admin-api responds")
    }

    pub async fn change_settings(&self, change: impl FnOnce(&mut Value)) {
        let mut settings = self.get("/api/v1/notifications/settings").await;
        change(&mut settings);
        self.send(Method::PUT, "/api/v1/notifications/settings", Some(&settings)).await.assert_success();
    }

    pub async fn change_routing(&self, change: impl FnOnce(&mut Value)) {
        let mut stored = self.get("/api/v1/routing").await;
        change(&mut stored["routing"]);
        let body = json!({ "version": stored["version"], "routing": stored["routing"] });
        self.send(Method::PUT, "/api/v1/routing", Some(&body)).await.assert_success();
    }

    pub async fn reply_now(&self, id: Uuid, text: &str) {
        let reply = json!({ "client_message_id": Uuid::new_v4(), "body": text });
        self.post(&format!("/api/v1/conversations/{id}/messages"), &reply).await;
        self.post(&format!("/api/v1/conversations/{id}/send-now"), &json!({})).await;
    }

    pub async fn recipients(&self) -> Vec<Value> {
        let page = self.get("/api/v1/notifications/recipients").await;
        page["recipients"].as_array().expect("response has recipients").clone()
    }

    /// Changes the first recipient.
    pub async fn edit_owner(&self, change: &Value) -> TestResponse {
        let owner = self.recipients().await.remove(0);
        let id = owner["id"].as_str().expect("recipient has an ID");
        self.send(Method::PATCH, &format!("/api/v1/notifications/recipients/{id}"), Some(change)).await
    }

    pub async fn disabled_reason(&self, phone: &str) -> Option<String> {
        let recipients = self.recipients().await;
        let recipient = recipients.iter().find(|recipient| recipient["phone"] == phone);
        recipient.expect("recipient exists")["disabled_reason"].as_str().map(str::to_owned)
    }

    /// Newest first.
    pub async fn deliveries_for(&self, chat: &Chat) -> Vec<Value> {
        self.deliveries(chat.id).await
    }

    /// Newest first.
    pub async fn deliveries(&self, conversation_id: Uuid) -> Vec<Value> {
        let path = format!("/api/v1/notifications/deliveries?conversation_id={conversation_id}");
        let page = self.get(&path).await;
        page["deliveries"].as_array().expect("response has deliveries").clone()
    }

    /// Waits until a chat's only delivery is in `state`.
    pub async fn wait_for_delivery_state(&self, chat: &Chat, state: &str) -> Value {
        self.wait_for_delivery(chat, "state", state).await
    }

    /// Waits until a chat's only delivery has `reason`.
    pub async fn wait_for_delivery_reason(&self, chat: &Chat, reason: &str) -> Value {
        self.wait_for_delivery(chat, "reason", reason).await
    }

    async fn wait_for_delivery(&self, chat: &Chat, name: &str, value: &str) -> Value {
        eventually(&format!("the notice's {name} is {value}"), EVENTUALLY, async || {
            let mut deliveries = self.deliveries_for(chat).await;
            assert!(deliveries.len() <= 1, "expected at most one delivery: {deliveries:#?}");
            deliveries.pop().filter(|delivery| delivery[name] == value)
        })
        .await
    }
}

/// A recipient's browser after opening the link in an SMS.
#[derive(Debug)]
pub struct ChatLink {
    http: Client,
    url: String,
    cookie: String,
    path: String,
}

impl ChatLink {
    /// Panics if the text has no link.
    pub fn find(text: &str) -> String {
        let link = text.split_whitespace().find(|word| word.contains("/r/"));
        link.unwrap_or_else(|| panic!("no link in {text:?}")).to_owned()
    }

    /// Fetches the link's page without opening the chat, as a preview bot would.
    pub async fn preview(link: &str) -> TestResponse {
        TestResponse::fetch(http_client::client().get(link)).await.expect("admin-api responds")
    }

    /// Submits the button on the link's page.
    pub async fn open(link: &str) -> Result<Self, TestResponse> {
        Self::open_with_cookie(link, "").await
    }

    /// Opens another link in the same browser.
    pub async fn open_another(&self, link: &str) -> Result<Self, TestResponse> {
        Self::open_with_cookie(link, &self.cookie).await
    }

    async fn open_with_cookie(link: &str, cookie: &str) -> Result<Self, TestResponse> {
        let http = http_client::client();
        let response =
            TestResponse::fetch(http.post(link).header(COOKIE, cookie)).await.expect("admin-api responds");
        let url = link.split("/r/").next().unwrap_or_default().to_owned();
        match (response.cookie(), response.location()) {
            (Some(cookie), Some(path)) => Ok(Self { http, url, cookie, path }),
            _ => Err(response),
        }
    }

    pub async fn read(&self) -> TestResponse {
        self.send(Method::GET, &self.path, None).await
    }

    /// Replies through the page's form.
    pub async fn reply(&self, conversation_id: Uuid, body: &str) -> TestResponse {
        let body = body.replace(' ', "+");
        let client_message_id = Uuid::new_v4();
        let form = format!("client_message_id={client_message_id}&body={body}");
        self.send(Method::POST, &format!("/r/chat/{conversation_id}/reply"), Some(form)).await
    }

    /// Submits the form with attachments, like a browser without JavaScript.
    pub async fn send_files(&self, form_id: Uuid, text: &str, files: &[(&str, &[u8])]) -> TestResponse {
        let part = |name: &str, content: &[u8]| {
            [format!("--edge\r\nContent-Disposition: form-data; {name}\r\n\r\n").as_bytes(), content, b"\r\n"]
                .concat()
        };
        let mut form = part(r#"name="client_message_id""#, form_id.to_string().as_bytes());
        form.extend(part(r#"name="body""#, text.as_bytes()));
        form.extend(
            files.iter().flat_map(|(name, bytes)| part(&format!(r#"name="file"; filename="{name}""#), bytes)),
        );
        form.extend(b"--edge--\r\n");
        let request = self.http.post(format!("{}{}/files", self.url, self.path)).header(COOKIE, &self.cookie);
        let request = request.header(CONTENT_TYPE, "multipart/form-data; boundary=edge").body(form);
        TestResponse::fetch(request).await.expect("admin-api responds")
    }

    pub async fn send(&self, method: Method, path: &str, form: Option<String>) -> TestResponse {
        let mut request =
            self.http.request(method, format!("{}{path}", self.url)).header(COOKIE, &self.cookie);
        if let Some(form) = form {
            request = request.header(CONTENT_TYPE, "application/x-www-form-urlencoded").body(form);
        }
        TestResponse::fetch(request).await.expect("admin-api responds")
    }
}
