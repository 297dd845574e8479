//! Test client for chat-api, acting as a customer.

use std::sync::Arc;

use deskbell_domain::people::token::VisitorToken;
use reqwest::{Client, Method, StatusCode};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::http::{self, Answer};
use crate::ledger::Ledger;

/// Cheap to clone.
#[derive(Debug, Clone)]
pub struct Website {
    http: Client,
    url: String,
    ledger: Arc<Ledger>,
    /// Sent as `X-Forwarded-For`.
    address: Option<&'static str>,
}

#[derive(Debug, Clone)]
pub struct Opening {
    client_message_id: Uuid,
    token: String,
    body: String,
    name: Option<String>,
    email: Option<String>,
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
pub struct Stored {
    pub id: Uuid,
    pub seq: i64,
}

impl Opening {
    pub fn saying(body: impl Into<String>) -> Self {
        Self {
            client_message_id: Uuid::new_v4(),
            token: VisitorToken::generate(&mut rand::rng()).reveal(),
            body: body.into(),
            name: None,
            email: None,
            customer_token: None,
            urgent: false,
            files: Vec::new(),
        }
    }

    pub fn by(self, name: &str) -> Self {
        Self { name: Some(name.to_owned()), ..self }
    }

    pub fn reached_at(self, email: &str) -> Self {
        Self { email: Some(email.to_owned()), ..self }
    }

    pub fn vouched_for(self, token: &str) -> Self {
        Self { customer_token: Some(token.to_owned()), ..self }
    }

    pub fn announcing(self, files: &[Value]) -> Self {
        Self { files: files.to_vec(), ..self }
    }

    pub fn urgent(self) -> Self {
        Self { urgent: true, ..self }
    }
}

impl Website {
    pub(crate) fn new(url: String, ledger: Arc<Ledger>) -> Self {
        Self { http: http::client(), url, ledger, address: None }
    }

    /// Sends requests as if from another IP address. Deskbell must trust localhost as a proxy.
    #[must_use]
    pub fn seen_from(&self, address: &'static str) -> Self {
        Self { address: Some(address), ..self.clone() }
    }

    pub async fn begin(&self, opening: Opening) -> Chat {
        self.try_begin(&opening).await.unwrap_or_else(|trouble| panic!("failed to start chat: {trouble}"))
    }

    /// Safe to retry with the same message.
    pub async fn try_begin(&self, opening: &Opening) -> Result<Chat, String> {
        let Opening { client_message_id, token, body, name, email, customer_token, urgent, files } = opening;
        self.ledger.sending(*client_message_id, body);
        let mut request = json!({
            "client_message_id": client_message_id, "visitor_token": token, "body": body, "name": name,
            "email": email, "urgent": urgent, "files": files,
        });
        if let Some(token) = customer_token {
            request["customer_token"] = json!(token);
        }
        let answer = self.post("/api/v1/conversations", None, &request).await?;
        let id = uuid_of(&answer["conversation_id"]);
        self.ledger.acknowledged(*client_message_id, id, seq_of(&answer["message"]));
        Ok(Chat { website: self.clone(), id, token: token.clone() })
    }

    /// Opens the link in a text to a customer.
    pub async fn open_link(&self, token: &str) -> Result<Chat, String> {
        let opened = self.post(&format!("/api/v1/links/{token}"), None, &Value::Null).await?;
        let token = opened["visitor_token"].as_str().ok_or("no visitor token")?.to_owned();
        Ok(Chat { website: self.clone(), id: uuid_of(&opened["conversation_id"]), token })
    }

    pub async fn get(&self, path: &str) -> reqwest::Result<Answer> {
        Answer::of(self.http.get(format!("{}{path}", self.url))).await
    }

    async fn post(&self, path: &str, token: Option<&str>, body: &Value) -> Result<Value, String> {
        let mut request = self.http.post(format!("{}{path}", self.url)).json(body);
        if let Some(token) = token {
            request = request.bearer_auth(token);
        }
        if let Some(address) = self.address {
            request = request.header("x-forwarded-for", address);
        }
        let answer = Answer::of(request).await.map_err(|error| format!("{error:?}"))?;
        match answer.status {
            StatusCode::OK | StatusCode::CREATED => Ok(answer.json()),
            status => Err(format!("{status} {}", answer.text)),
        }
    }
}

impl Chat {
    pub async fn write(&self, body: &str) -> Stored {
        let message = self.try_write(Uuid::new_v4(), body).await;
        message.unwrap_or_else(|trouble| panic!("failed to send message: {trouble}"))
    }

    /// Safe to retry with the same ID.
    pub async fn try_write(&self, client_message_id: Uuid, body: &str) -> Result<Stored, String> {
        self.website.ledger.sending(client_message_id, body);
        let path = format!("/api/v1/conversations/{}/messages", self.id);
        let request = json!({ "client_message_id": client_message_id, "body": body });
        let answer = self.website.post(&path, Some(&self.token), &request).await?;
        let stored = Stored { id: uuid_of(&answer["id"]), seq: seq_of(&answer) };
        self.website.ledger.acknowledged(client_message_id, self.id, stored.seq);
        Ok(stored)
    }

    /// Returns the number that replies will be texted to.
    pub async fn give_number(&self, phone: &str) -> Value {
        self.give(&json!({ "phone": phone })).await["answers_to"].take()
    }

    /// Returns the address that replies will be emailed to.
    pub async fn give_address(&self, email: &str) -> Value {
        self.give(&json!({ "email": email })).await["mails_to"].take()
    }

    pub async fn give_name(&self, name: &str) {
        self.give(&json!({ "name": name })).await;
    }

    pub async fn give(&self, contact: &Value) -> Value {
        self.call(Method::PUT, "/contact", contact).await.succeeded().json()
    }

    /// Sends a request to a path under this conversation. A null `body` is omitted.
    pub async fn call(&self, method: Method, below: &str, body: &Value) -> Answer {
        let url = format!("{}/api/v1/conversations/{}{below}", self.website.url, self.id);
        let request = self.website.http.request(method, url).bearer_auth(&self.token);
        Answer::of(if body.is_null() { request } else { request.json(body) })
            .await
            .expect("chat-api responds")
    }

    /// Uploads a previously declared file. `url` is chat-api's base URL.
    pub async fn put(&self, url: &str, file: &Value, bytes: &[u8]) -> reqwest::Result<Answer> {
        let url = format!("{url}/api/v1/conversations/{}/files/{}", self.id, uuid_of(&file["id"]));
        Answer::of(self.website.http.put(url).bearer_auth(&self.token).body(bytes.to_vec())).await
    }

    /// The author and body of each message.
    pub async fn read(&self) -> Vec<(String, String)> {
        let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
        self.messages()
            .await
            .iter()
            .map(|message| (text(&message["author"]), text(&message["body"])))
            .collect()
    }

    pub async fn messages(&self) -> Vec<Value> {
        let url = format!("{}/api/v1/conversations/{}/messages?limit=200", self.website.url, self.id);
        let request = self.website.http.get(url).bearer_auth(&self.token);
        let page = Answer::of(request).await.expect("chat-api responds").succeeded().json();
        page["messages"].as_array().expect("response has messages").clone()
    }
}

fn uuid_of(value: &Value) -> Uuid {
    value.as_str().and_then(|text| text.parse().ok()).unwrap_or_else(|| panic!("{value} is not a UUID"))
}

fn seq_of(message: &Value) -> i64 {
    message["seq"].as_i64().unwrap_or_else(|| panic!("{message} has no seq"))
}
