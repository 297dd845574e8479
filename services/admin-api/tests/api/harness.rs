//! An admin API per test, with its own port and database.

use std::ops::{Deref, DerefMut};
use std::sync::Arc;
use std::time::Duration;

use deskbell_admin_api::{Application, create_admin};
use deskbell_domain::auto_replies::AutoReplySettings;
use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::team::bearer_token::{SessionToken, TokenHash, VisitorToken};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{ClientMessageId, Clock as _, ConversationId, EventId, ManualClock, MessageId, UserId};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::user::{Session, User};
use deskbell_store::{AppendMessage, StartConversation, Visitor};
use deskbell_testkit::in_process_service::{Database, Service, ServiceParts, TestService, memory_bus};
use futures_util::FutureExt as _;
use futures_util::future::LocalBoxFuture;
use tokio::sync::oneshot;

use crate::client::Client;

pub(crate) const ADMIN_EMAIL: &str = "owner@example.com";
pub(crate) const ADMIN_PASSWORD: &str = "correct horse battery";
const DAY: Duration = Duration::from_secs(86_400);

/// Limits are off unless a test sets them.
const DEFAULTS: [(&str, &str); 8] = [
    ("DESKBELL__OUTGOING__PRIVATE_HOSTS", "127.0.0.1"),
    ("ADMIN_API_BIND", "127.0.0.1:0"),
    ("ADMIN_EMAIL", ADMIN_EMAIL),
    ("ADMIN_PASSWORD", ADMIN_PASSWORD),
    ("PUBLIC_ADMIN_URL", "http://panel.example"),
    ("DESKBELL__ADMIN_API__REQUESTS_PER_IP_PER_MINUTE", "0"),
    ("DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE", "0"),
    ("DESKBELL__ADMIN__TEST_NOTIFICATIONS_PER_HOUR", "0"),
];

/// A chat's first message.
#[derive(Clone, Copy, PartialEq)]
enum Opening {
    Ordinary,
    Urgent,
    Phone(MessageChannel),
}

pub(crate) struct TestApp {
    pub(crate) service: TestService,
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

impl TestApp {
    pub(crate) async fn on_sqlite() -> Self {
        Self::with(Database::sqlite(), &[]).await
    }

    pub(crate) async fn on_postgres() -> Self {
        Self::with(postgres_with_admin().await, &[]).await
    }

    /// `settings` override the defaults.
    pub(crate) async fn with(database: Arc<Database>, settings: &[(&str, &str)]) -> Self {
        let settings = [&DEFAULTS, settings].concat();
        let service = TestService::start(SERVICE, database, memory_bus(), &settings).await;
        // Auto-replies would race with tests that count messages.
        service.store.seed_auto_replies(&AutoReplySettings::all(false), service.clock.now()).await.unwrap();
        let redirect = reqwest::redirect::Policy::none();
        let http =
            reqwest::Client::builder().tls_certs_only([]).no_proxy().redirect(redirect).build().unwrap();
        Self { service, http }
    }

    /// Another instance on the same database, bus and clock.
    pub(crate) async fn second_instance(&self) -> Self {
        Self { service: self.service.start_secondary(SERVICE, &DEFAULTS).await, http: self.http.clone() }
    }

    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}{path}", self.base_url)
    }

    pub(crate) fn anonymous(&self) -> Client<'_> {
        Client::new(self, &self.http)
    }

    /// Returns a client logged in as the initial admin.
    pub(crate) async fn admin(&self) -> Client<'_> {
        let admin = self.store.user_by_email(ADMIN_EMAIL).await.unwrap().unwrap();
        self.logged_in(admin.id).await
    }

    /// Returns a client logged in as an agent with this name and the admin's password.
    pub(crate) async fn agent(&self, name: &str) -> Client<'_> {
        let admin = self.store.user_by_email(ADMIN_EMAIL).await.unwrap().unwrap();
        let user = User {
            id: UserId::mint(&*self.clock),
            email: format!("{name}@example.com").to_lowercase(),
            name: name.to_owned(),
            role: UserRole::Agent,
            password_hash: admin.password_hash,
            created_at: self.clock.now(),
            disabled_at: None,
        };
        let long_ago = ManualClock::new(self.clock.now().minus(Duration::from_secs(3_600)));
        self.store.add_user(&user, &AuditEntry::new(&long_ago, "owner", "user.add")).await.unwrap();
        let stored = self.store.user_by_email(&user.email).await.unwrap().unwrap();
        self.logged_in(stored.id).await
    }

    pub(crate) async fn logged_in(&self, user: UserId) -> Client<'_> {
        let token = SessionToken::generate(&mut rand::rng());
        let session = Session {
            user_id: user,
            created_at: self.clock.now(),
            expires_at: self.clock.now().plus(DAY),
            confirmed_at: None,
        };
        let long_ago = ManualClock::new(self.clock.now().minus(Duration::from_secs(3_600)));
        let entry = AuditEntry::new(&long_ago, "somebody", "user.log_in");
        self.store.add_session(token.hash(), &session, &entry).await.unwrap();
        self.anonymous().with_cookie("deskbell", &token.reveal())
    }

    pub(crate) async fn chat(&self, name: &str, text: &str) -> Chat {
        let token = VisitorToken::generate(&mut rand::rng());
        let visitor = Visitor { name: Some(name.to_owned()), ..Visitor::default() };
        self.chat_by(visitor, text, token).await
    }

    pub(crate) async fn chat_by(&self, visitor: Visitor, text: &str, token: VisitorToken) -> Chat {
        self.start_chat(visitor, text, token, Opening::Ordinary).await
    }

    pub(crate) async fn urgent_chat(&self, text: &str) -> Chat {
        self.start_chat(Visitor::default(), text, VisitorToken::generate(&mut rand::rng()), Opening::Urgent)
            .await
    }

    pub(crate) async fn chat_by_text(&self, text: &str) -> Chat {
        self.start_chat(
            Visitor::default(),
            text,
            VisitorToken::generate(&mut rand::rng()),
            Opening::Phone(MessageChannel::Sms),
        )
        .await
    }

    pub(crate) async fn chat_by_call(&self, text: &str) -> Chat {
        let opening = Opening::Phone(MessageChannel::Call);
        self.start_chat(Visitor::default(), text, VisitorToken::generate(&mut rand::rng()), opening).await
    }

    async fn start_chat(&self, visitor: Visitor, text: &str, token: VisitorToken, opening: Opening) -> Chat {
        let clock = &*self.clock;
        let id = ConversationId::mint(clock);
        let event_id = EventId::mint(clock);
        let channel = if let Opening::Phone(channel) = opening { channel } else { MessageChannel::Widget };
        let start = StartConversation {
            conversation_id: id,
            message_id: MessageId::mint(clock),
            client_message_id: ClientMessageId::mint(clock),
            token_hash: if channel.is_phone() { TokenHash::NONE } else { token.hash() },
            channel,
            body: text.to_owned(),
            files: Default::default(),
            visitor,
            now: clock.now(),
            repeat_at: Some(clock.now().plus(Duration::from_secs(5 * 60))),
            urgency: (opening == Opening::Urgent).then_some(MessageUrgency::Guessed),
            event: OutboxEvent { id: event_id, name: "new_chat".to_owned(), payload: Vec::new() },
        };
        self.store.start_conversation(start).await.unwrap();
        // The chat's own event is not under test.
        self.store.mark_published(&[event_id], clock.now()).await.unwrap();
        Chat { id, token }
    }

    /// Replies as the admin.
    pub(crate) async fn reply(&self, chat: &Chat, text: &str) {
        let body = serde_json::json!({ "client_message_id": uuid::Uuid::new_v4(), "body": text });
        self.admin().await.post(&chat.path("/messages"), body).await.ok(201);
    }

    /// Posts an action such as `/close` as the admin.
    pub(crate) async fn post_action(&self, chat: &Chat, action: &str) {
        self.admin().await.post(&chat.path(action), serde_json::json!({})).await.ok(200);
    }

    pub(crate) async fn send_as_visitor(&self, chat: &Chat, text: &str) {
        let clock = &*self.clock;
        let append = AppendMessage {
            conversation_id: chat.id,
            message_id: MessageId::mint(clock),
            client_message_id: ClientMessageId::mint(clock),
            token_hash: chat.token.hash(),
            body: text.to_owned(),
            files: Default::default(),
            now: clock.now(),
            needs_reply: true,
            is_acknowledgment: false,
            raises_priority: false,
            can_roll_over: false,
            urgency: None,
            channel: MessageChannel::Widget,
            privacy: None,
            urgent_event: None,
        };
        self.store.append_message(append).await.unwrap();
    }
}

const SERVICE: Service = Service { run, role: "admin_api" };

fn run(parts: ServiceParts, listening: oneshot::Sender<u16>) -> LocalBoxFuture<'static, ()> {
    async move {
        let ServiceParts { settings, store, bus, clock, shutdown } = parts;
        let app = Application::build(&settings, store, bus, clock, shutdown).await.unwrap();
        listening.send(app.port()).unwrap();
        app.run_until_stopped().await.unwrap();
    }
    .boxed_local()
}

pub(crate) async fn postgres_with_admin() -> Arc<Database> {
    let database = Database::seeded_postgres("with_admin", async |store, clock| {
        create_admin(store, clock, ADMIN_EMAIL, ADMIN_PASSWORD.into()).await.unwrap();
    });
    database.await
}

pub(crate) struct Chat {
    pub(crate) id: ConversationId,
    pub(crate) token: VisitorToken,
}

impl Chat {
    pub(crate) fn path(&self, rest: &str) -> String {
        format!("/api/v1/conversations/{}{rest}", self.id)
    }

    pub(crate) fn page(&self, rest: &str) -> String {
        format!("/r/chat/{}{rest}", self.id)
    }
}
