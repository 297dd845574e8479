//! Test client for chat-api, acting as a customer.

use std::sync::Arc;

use deskbell_domain::team::bearer_token::VisitorToken;
use reqwest::{Client, Method, StatusCode};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::http_client::{self, TestResponse};
use crate::message_ledger::Ledger;

/// Cheap to clone.
#[derive(Debug, Clone)]
pub struct Website {
    http: Client,
    url: String,
    ledger: Arc<Ledger>,
    /// Sent as `X-Forwarded-For`.
    address: Option<String>,
}

#[derive(Debug, Clone)]
pub struct FirstMessage {
    client_message_id: Uuid,
    token: String,
    body: String,
    name: Option<String>,
    email: Option<String>,
    /// With the state of the consent checkbox.
    phone: Option<(String, Option<bool>)>,
    customer_token: Option<String>,
    urgent: bool,
    files: Vec<Value>,
}

#[derive(Debug, Clone)]
pub struct Chat {
    website: Website,
    pub id: Uuid,
    pub token: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StoredMessage {
    pub id: Uuid,
    pub seq: i64,
}

impl FirstMessage {
    pub fn new(body: impl Into<String>) -> Self {
        Self {
            client_message_id: Uuid::new_v4(),
            token: VisitorToken::generate(&mut rand::rng()).reveal(),
            body: body.into(),
            name: None,
            email: None,
            phone: None,
            customer_token: None,
            urgent: false,
            files: Vec::new(),
        }
    }

    pub fn with_name(self, name: &str) -> Self {
        Self { name: Some(name.to_owned()), ..self }
    }

    pub fn with_email(self, email: &str) -> Self {
        Self { email: Some(email.to_owned()), ..self }
    }

    pub fn with_phone(self, phone: &str, sms_consent: bool) -> Self {
        Self { phone: Some((phone.to_owned(), Some(sms_consent))), ..self }
    }

    /// Omits `sms_consent`.
    pub fn with_phone_only(self, phone: &str) -> Self {
        Self { phone: Some((phone.to_owned(), None)), ..self }
    }

    pub fn with_customer_token(self, token: &str) -> Self {
        Self { customer_token: Some(token.to_owned()), ..self }
    }

    pub fn with_files(self, files: &[Value]) -> Self {
        Self { files: files.to_vec(), ..self }
    }

    pub fn urgent(self) -> Self {
        Self { urgent: true, ..self }
    }
}

impl Website {
    pub(crate) fn new(url: String, ledger: Arc<Ledger>) -> Self {
        Self { http: http_client::client(), url, ledger, address: None }
    }

    /// Sends requests as if from another IP address. Deskbell must trust localhost as a proxy.
    #[must_use]
    pub fn with_ip(&self, address: &str) -> Self {
        Self { address: Some(address.to_owned()), ..self.clone() }
    }

    pub async fn start_chat(&self, message: FirstMessage) -> Chat {
        self.try_start_chat(&message).await.unwrap_or_else(|error| panic!("failed to start chat: {error}"))
    }

    /// Safe to retry with the same message.
    pub async fn try_start_chat(&self, message: &FirstMessage) -> Result<Chat, String> {
        let FirstMessage {
            client_message_id,
            token,
            body,
            name,
            email,
            phone,
            customer_token,
            urgent,
            files,
        } = message;
        self.ledger.record_send(*client_message_id, body);

        let mut request = json!({
            "client_message_id": client_message_id, "visitor_token": token, "body": body, "name": name,
            "email": email, "urgent": urgent, "files": files,
        });
        if let Some((phone, sms_consent)) = phone {
            request["phone"] = json!(phone);
            if let Some(is_checked) = sms_consent {
                request["sms_consent"] = json!(is_checked);
            }
        }
        if let Some(token) = customer_token {
            request["customer_token"] = json!(token);
        }

        let response = self.post("/api/v1/conversations", None, &request).await?;
        let id = parse_uuid(&response["conversation_id"]);
        self.ledger.record_ack(*client_message_id, id, parse_seq(&response["message"]));
        Ok(Chat { website: self.clone(), id, token: token.clone() })
    }

    /// Opens the link in a text to a customer.
    pub async fn open_link(&self, token: &str) -> Result<Chat, String> {
        let opened = self.post(&format!("/api/v1/links/{token}"), None, &Value::Null).await?;
        let token = opened["visitor_token"].as_str().ok_or("no visitor token")?.to_owned();
        Ok(Chat { website: self.clone(), id: parse_uuid(&opened["conversation_id"]), token })
    }

    pub async fn get(&self, path: &str) -> reqwest::Result<TestResponse> {
        TestResponse::fetch(self.http.get(format!("{}{path}", self.url))).await
    }

    pub async fn wait_until_staff_can_be_notified(&self) {
        let can_notify =
            async || self.get("/api/v1/widget").await.is_ok_and(|info| info.json()["can_notify"] == true);
        deskbell_testkit::wait_until("staff can be notified", crate::EVENTUALLY, can_notify).await;
    }

    async fn post(&self, path: &str, token: Option<&str>, body: &Value) -> Result<Value, String> {
        let mut request = self.http.post(format!("{}{path}", self.url)).json(body);
        if let Some(token) = token {
            request = request.bearer_auth(token);
        }
        if let Some(address) = &self.address {
            request = request.header("x-forwarded-for", address);
        }
        let response = TestResponse::fetch(request).await.map_err(|error| format!("{error:?}"))?;
        match response.status {
            StatusCode::OK | StatusCode::CREATED => Ok(response.json()),
            status => Err(format!("{status} {}", response.text)),
        }
    }
}

impl Chat {
    pub async fn send(&self, body: &str) -> StoredMessage {
        let message = self.try_send(Uuid::new_v4(), body).await;
        message.unwrap_or_else(|error| panic!("failed to send message: {error}"))
    }

    /// Safe to retry with the same ID.
    pub async fn try_send(&self, client_message_id: Uuid, body: &str) -> Result<StoredMessage, String> {
        self.post_message(client_message_id, body, false).await
    }

    pub async fn send_urgent(&self, body: &str) -> StoredMessage {
        self.post_message(Uuid::new_v4(), body, true).await.expect("the message is accepted")
    }

    async fn post_message(
        &self,
        client_message_id: Uuid,
        body: &str,
        urgent: bool,
    ) -> Result<StoredMessage, String> {
        self.website.ledger.record_send(client_message_id, body);
        let path = format!("/api/v1/conversations/{}/messages", self.id);
        let request = json!({ "client_message_id": client_message_id, "body": body, "urgent": urgent });
        let response = self.website.post(&path, Some(&self.token), &request).await?;
        let stored = StoredMessage { id: parse_uuid(&response["id"]), seq: parse_seq(&response) };
        self.website.ledger.record_ack(client_message_id, self.id, stored.seq);
        Ok(stored)
    }

    /// Returns the number that replies will be texted to.
    pub async fn set_phone(&self, phone: &str) -> Value {
        self.set_contact(&json!({ "phone": phone, "sms_consent": true })).await["answers_to"].take()
    }

    /// Returns the address that replies will be emailed to.
    pub async fn set_email(&self, email: &str) -> Value {
        self.set_contact(&json!({ "email": email })).await["mails_to"].take()
    }

    pub async fn set_name(&self, name: &str) {
        self.set_contact(&json!({ "name": name })).await;
    }

    pub async fn set_contact(&self, contact: &Value) -> Value {
        self.call(Method::PUT, "/contact", contact).await.assert_success().json()
    }

    /// Sends a request to a path under this conversation. A null `body` is omitted.
    pub async fn call(&self, method: Method, subpath: &str, body: &Value) -> TestResponse {
        let url = format!("{}/api/v1/conversations/{}{subpath}", self.website.url, self.id);
        let request = self.website.http.request(method, url).bearer_auth(&self.token);
        TestResponse::fetch(if body.is_null() { request } else { request.json(body) })
            .await
            .expect("chat-api responds")
    }

    /// Uploads a previously declared file. `url` is chat-api's base URL.
    pub async fn upload(&self, url: &str, file: &Value, bytes: &[u8]) -> reqwest::Result<TestResponse> {
        let url = format!("{url}/api/v1/conversations/{}/files/{}", self.id, parse_uuid(&file["id"]));
        TestResponse::fetch(self.website.http.put(url).bearer_auth(&self.token).body(bytes.to_vec())).await
    }

    /// The author and body of each message. Reports the replies as seen.
    pub async fn read(&self) -> Vec<(String, String)> {
        let messages = self.messages().await;
        if let Some(reply) = messages.iter().rfind(|message| message["author"] == "agent") {
            let query = format!("/messages?limit=1&seen_seq={}", parse_seq(reply));
            self.call(Method::GET, &query, &Value::Null).await.assert_success();
        }

        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        messages.iter().map(|message| (text(&message["author"]), text(&message["body"]))).collect()
    }

    pub async fn messages(&self) -> Vec<Value> {
        let url = format!("{}/api/v1/conversations/{}/messages?limit=200", self.website.url, self.id);
        let request = self.website.http.get(url).bearer_auth(&self.token);
        let page = TestResponse::fetch(request).await.expect("chat-api responds").assert_success().json();
        page["messages"].as_array().expect("response has messages").clone()
    }
}

fn parse_uuid(value: &Value) -> Uuid {
    value.as_str().and_then(|text| text.parse().ok()).unwrap_or_else(|| panic!("{value} is not a UUID"))
}

fn parse_seq(message: &Value) -> i64 {
    message["seq"].as_i64().unwrap_or_else(|| panic!("{message} has no seq"))
}
