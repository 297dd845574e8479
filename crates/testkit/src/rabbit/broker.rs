use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::Result;
use serde_json::{Value, json};

use crate::rabbit_management;

#[derive(Debug, Clone)]
pub struct Broker {
    amqp_port: u16,
    management_port: u16,
}

/// A virtual host for one test, deleted with this value.
#[derive(Debug)]
pub struct TestVhost {
    broker: Broker,
    name: String,
}

impl Broker {
    pub(crate) fn new(amqp_port: u16, management_port: u16) -> Self {
        Self { amqp_port, management_port }
    }

    pub fn management_url(&self) -> String {
        format!("http://127.0.0.1:{}", self.management_port)
    }

    pub fn url(&self, vhost: &str) -> String {
        self.url_for("guest", "guest", vhost)
    }

    pub fn url_for(&self, user: &str, password: &str, vhost: &str) -> String {
        let vhost = vhost.replace('/', "%2f");
        format!("amqp://{user}:{password}@127.0.0.1:{}/{vhost}", self.amqp_port)
    }

    /// Creates a virtual host with a unique name.
    pub fn create_test_vhost(&self) -> Result<TestVhost> {
        static COUNT: AtomicU32 = AtomicU32::new(0);
        let count = COUNT.fetch_add(1, Ordering::Relaxed);
        let name = format!("test-{}-{count}", std::process::id());
        self.put(&format!("/api/vhosts/{name}"), &json!({}))?;
        let all = json!({ "configure": ".*", "write": ".*", "read": ".*" });
        self.put(&format!("/api/permissions/{name}/guest"), &all)?;
        Ok(TestVhost { broker: self.clone(), name })
    }

    /// Calls the management API, as do `put`, `post` and `delete`. Any status but 2xx is an error.
    pub fn get(&self, path: &str) -> Result<Value> {
        Ok(serde_json::from_str(&rabbit_management::request(self.management_port, "GET", path, None)?)?)
    }

    pub fn put(&self, path: &str, body: &Value) -> Result<()> {
        rabbit_management::request(self.management_port, "PUT", path, Some(body)).map(drop)
    }

    pub fn post(&self, path: &str, body: &Value) -> Result<()> {
        rabbit_management::request(self.management_port, "POST", path, Some(body)).map(drop)
    }

    pub fn delete(&self, path: &str) -> Result<()> {
        rabbit_management::request(self.management_port, "DELETE", path, None).map(drop)
    }
}

impl TestVhost {
    pub fn url(&self) -> String {
        self.broker.url(&self.name)
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn broker(&self) -> &Broker {
        &self.broker
    }
}

impl Drop for TestVhost {
    fn drop(&mut self) {
        // Fails if the broker is down; the virtual host is then removed with the broker's folder.
        let _ = self.broker.delete(&format!("/api/vhosts/{}", self.name));
    }
}
