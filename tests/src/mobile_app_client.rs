//! Test client for the admin panel installed as an app on a recipient's phone.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use deskbell_testkit::WebSocket;
use reqwest::Method;
use reqwest::header::{COOKIE, USER_AGENT};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::{ADMIN_PASSWORD, Admin, Deployment, SOON, Service, TestResponse, eventually};

#[derive(Debug)]
pub struct MobileApp {
    pub user: Admin,
    /// The device's index in the push service simulator.
    pub device: usize,
}

impl MobileApp {
    /// Creates a user for the recipient with this phone if needed, logs in, and enables push notifications.
    pub async fn install(deskbell: &Deployment, name: &str, phone: &str, text_after_s: u32) -> Self {
        let admin = deskbell.admin().await;
        let email = format!("{}@bright.example", name.to_lowercase());
        let recipient = admin.recipients().await.into_iter().find(|recipient| recipient["phone"] == phone);
        let recipient = recipient.expect("recipient exists");
        let path = format!(
            "/api/v1/notifications/recipients/{}",
            recipient["id"].as_str().expect("recipient has an ID")
        );

        let account = json!({ "name": name, "email": email, "role": "agent", "password": ADMIN_PASSWORD });
        let added = admin.send(Method::POST, "/api/v1/users", Some(&account)).await;
        if added.status.is_success() {
            admin
                .send(Method::PATCH, &path, Some(&json!({ "user_id": added.json()["id"] })))
                .await
                .assert_success();
        }

        let login = json!({ "email": email, "password": ADMIN_PASSWORD });
        let user = Admin::log_in(deskbell.url(Service::AdminApi), &login).await;

        let key = eventually("the push key is available", SOON, async || {
            URL_SAFE_NO_PAD.decode(user.get("/api/v1/me/push").await["public_key"].as_str()?).ok()
        });
        let (device, subscription) = deskbell.twilio.subscribe(&key.await);
        let app = Self { user, device };
        app.register_subscription(&subscription).await.assert_success();

        let preferences = json!({ "text_after_s": text_after_s });
        app.user.send(Method::PATCH, "/api/v1/me/push", Some(&preferences)).await.assert_success();
        app
    }

    pub async fn register_subscription(&self, subscription: &Value) -> TestResponse {
        let Admin { http, url, cookie } = &self.user;
        let request = http.put(format!("{url}/api/v1/me/push/device")).header(COOKIE, cookie);
        TestResponse::fetch(request.header(USER_AGENT, "iPhone").json(subscription))
            .await
            .expect("admin-api responds")
    }

    /// Marks the chat as seen up to `seq`, or up to its last message.
    pub async fn view_chat(&self, chat: Uuid, seq: Option<i64>) {
        let Admin { url, cookie, .. } = &self.user;
        let last_seq = self.user.get(&format!("/api/v1/conversations/{chat}")).await["last_seq"].as_i64();
        let live = format!("{}/api/v1/live", url.replacen("http", "ws", 1));
        let mut socket = WebSocket::connect(&live, &[("cookie", cookie), ("origin", url)])
            .await
            .expect("WebSocket connects");

        for frame in [
            json!({ "type": "hello" }),
            json!({ "type": "follow", "conversation_id": chat, "after_seq": 0 }),
            json!({ "type": "seen", "conversation_id": chat, "seq": seq.or(last_seq) }),
            // Frames are handled in order, so the error for this second hello means the others are done.
            json!({ "type": "hello" }),
        ] {
            socket.send_json(&frame).await;
        }
        assert_eq!(socket.frame_of_type("error").await["code"], "unexpected_frame");
    }
}
