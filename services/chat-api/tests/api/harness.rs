//! Test harness: a chat API with its own port and database.

use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use deskbell_bus::Bus;
use deskbell_chat_api::Application;
use deskbell_testkit::in_process_service::{Database, Service, ServiceParts, TestService, memory_bus};
use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;
use reqwest::Method;
use serde_json::{Value, json};
use tokio::sync::oneshot;
use uuid::Uuid;

/// Limits are off unless a test sets them.
const DEFAULTS: [(&str, &str); 7] = [
    ("CHAT_API_BIND", "127.0.0.1:0"),
    ("DESKBELL__CHAT_API__WORKERS", "1"),
    ("DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR", "0"),
    ("DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR", "0"),
    ("DESKBELL__CHAT_API__MESSAGES_PER_IP_PER_MINUTE", "0"),
    ("DESKBELL__CHAT_API__MESSAGES_PER_VISITOR_PER_MINUTE", "0"),
    ("DESKBELL__CHAT_API__READS_PER_IP_PER_MINUTE", "0"),
];

pub(crate) struct TestApp {
    service: TestService,
    http: reqwest::Client,
}

impl Deref for TestApp {
    type Target = TestService;

    fn deref(&self) -> &TestService {
        &self.service
    }
}

impl DerefMut for TestApp {
    fn deref_mut(&mut self) -> &mut TestService {
        &mut self.service
    }
}

#[derive(Debug)]
pub(crate) struct TestResponse {
    pub(crate) status: u16,
    pub(crate) headers: reqwest::header::HeaderMap,
    pub(crate) text: String,
}

impl TestApp {
    pub(crate) async fn on_sqlite() -> Self {
        Self::with(Database::sqlite(), &[]).await
    }

    pub(crate) async fn on_postgres() -> Self {
        Self::with(Database::postgres().await, &[]).await
    }

    pub(crate) async fn with(database: Arc<Database>, settings: &[(&str, &str)]) -> Self {
        Self::start_with(database, memory_bus(), settings).await
    }

    pub(crate) async fn on_bus(database: Arc<Database>, bus: Bus) -> Self {
        Self::start_with(database, bus, &[]).await
    }

    async fn start_with(database: Arc<Database>, bus: Bus, settings: &[(&str, &str)]) -> Self {
        let service = TestService::start(SERVICE, database, bus, &[&DEFAULTS, settings].concat()).await;
        Self { service, http: reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap() }
    }

    /// Another instance on the same database, bus and clock.
    pub(crate) async fn start_peer(&self) -> Self {
        Self { service: self.service.start_secondary(SERVICE, &DEFAULTS).await, http: self.http.clone() }
    }

    pub(crate) async fn call(
        &self,
        method: Method,
        path: &str,
        headers: &[(&str, &str)],
        body: Vec<u8>,
    ) -> TestResponse {
        self.try_call(method, path, headers, body).await.unwrap()
    }

    async fn try_call(
        &self,
        method: Method,
        path: &str,
        headers: &[(&str, &str)],
        body: Vec<u8>,
    ) -> reqwest::Result<TestResponse> {
        let mut request = self.http.request(method, format!("{}{path}", self.base_url)).body(body);
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        let response = request.send().await?;
        let status = response.status().as_u16();
        let headers = response.headers().clone();
        Ok(TestResponse { status, headers, text: response.text().await? })
    }

    /// Sends a first message; `None` if the service has stopped listening.
    pub(crate) async fn try_start(&self, request: &Value) -> Option<TestResponse> {
        let body = serde_json::to_vec(request).unwrap();
        let headers = [("content-type", "application/json")];
        self.try_call(Method::POST, "/api/v1/conversations", &headers, body).await.ok()
    }

    pub(crate) async fn get(&self, path: &str) -> TestResponse {
        self.call(Method::GET, path, &[], Vec::new()).await
    }

    pub(crate) async fn start(&self, request: &Value) -> TestResponse {
        self.try_start(request).await.unwrap()
    }

    pub(crate) async fn start_chat(&self, request: &Value) -> Chat {
        let response = self.start(request).await;
        assert_eq!(response.status, 201, "{response:?}");
        Chat::from_response(&response)
    }

    pub(crate) async fn send(&self, chat: &Chat, request: &Value) -> TestResponse {
        let body = serde_json::to_vec(request).unwrap();
        let authorization = chat.authorization();
        let headers = [("content-type", "application/json"), ("authorization", authorization.as_str())];
        self.call(Method::POST, &chat.messages_path(), &headers, body).await
    }

    pub(crate) async fn list(&self, chat: &Chat, query: &str) -> TestResponse {
        let authorization = chat.authorization();
        let path = format!("{}{query}", chat.messages_path());
        self.call(Method::GET, &path, &[("authorization", &authorization)], Vec::new()).await
    }

    pub(crate) async fn messages(&self, chat: &Chat) -> Vec<Value> {
        let response = self.list(chat, "?limit=200").await;
        assert_eq!(response.status, 200, "{response:?}");
        response.json()["messages"].as_array().unwrap().clone()
    }

    /// Runs raw SQL; SQLite only.
    pub(crate) async fn execute(&self, sql: &str) {
        let path = self.database_url().replace("sqlite://", "");
        let sql = sql.to_owned();
        tokio::task::spawn_blocking(move || {
            use diesel::Connection as _;
            use diesel::connection::SimpleConnection as _;
            let mut connection = diesel::SqliteConnection::establish(&path).unwrap();
            connection
                .batch_execute(&format!("PRAGMA busy_timeout = 5000; PRAGMA foreign_keys = ON; {sql}"))
                .unwrap();
        })
        .await
        .unwrap();
    }

    pub(crate) async fn conversation_count(&self) -> usize {
        self.store.conversations(&Default::default(), 1_000).await.unwrap().len()
    }
}

const SERVICE: Service = Service { run, role: "chat_api" };

fn run(parts: ServiceParts, listening: oneshot::Sender<u16>) -> LocalBoxFuture<'static, ()> {
    async move {
        let ServiceParts { mut settings, store, bus, clock, shutdown } = parts;
        settings.files.decoder = Some(env!("CARGO_BIN_EXE_chat-api").into());
        let app = Application::build(&settings, store, bus, clock, shutdown).await.unwrap();
        listening.send(app.port()).unwrap();
        app.run_until_stopped().await.unwrap();
    }
    .boxed_local()
}

impl TestResponse {
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap()
    }

    #[track_caller]
    pub(crate) fn assert_problem(&self, status: u16, code: &str) {
        assert_eq!((self.status, self.code().as_str()), (status, code), "{self:?}");
        assert_eq!(self.headers["content-type"], "application/problem+json");
    }

    /// Empty if the response is not a problem.
    pub(crate) fn code(&self) -> String {
        let body: Value = serde_json::from_str(&self.text).unwrap_or_default();
        body["code"].as_str().unwrap_or_default().to_owned()
    }
}

#[derive(Debug, Clone)]
pub(crate) struct Chat {
    pub(crate) id: String,
    pub(crate) token: String,
}

impl Chat {
    pub(crate) fn from_response(response: &TestResponse) -> Self {
        let body = response.json();
        let text = |field: &str| body[field].as_str().unwrap().to_owned();
        Self { id: text("conversation_id"), token: text("visitor_token") }
    }

    pub(crate) fn messages_path(&self) -> String {
        format!("/api/v1/conversations/{}/messages", self.id)
    }

    pub(crate) fn authorization(&self) -> String {
        format!("Bearer {}", self.token)
    }
}

/// A message with a fresh id.
pub(crate) fn message(body: &str) -> Value {
    json!({ "client_message_id": Uuid::new_v4(), "body": body })
}

/// A well-formed visitor token.
pub(crate) fn token(letter: char) -> String {
    letter.to_string().repeat(42) + "A"
}
