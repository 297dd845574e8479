//! A logged-in client of admin-api.

use std::net::SocketAddr;

use anyhow::{Context as _, Result, ensure};

use crate::http_client::{Connection, get, post, post_json};
use crate::stack::{ADMIN_EMAIL, ADMIN_PASSWORD};

#[derive(Debug)]
pub struct StaffClient {
    address: SocketAddr,
    connection: Connection,
    pub cookie: String,
}

impl StaffClient {
    pub async fn log_in(address: SocketAddr) -> Result<Self> {
        let mut connection = Connection::open(address).await?;
        let json = format!(r#"{{"email":"{ADMIN_EMAIL}","password":"{ADMIN_PASSWORD}"}}"#);
        let response = connection.exchange(post_json("/api/v1/session", address, &json).as_bytes()).await?;
        ensure!(response.status == 204, "login returned {}", response.head);
        let cookie = response.head.lines().find_map(|line| {
            let (name, value) = line.split_once(": ")?;
            name.eq_ignore_ascii_case("set-cookie")
                .then(|| value.split(';').next().unwrap_or(value).to_owned())
        });
        Ok(Self { address, connection, cookie: cookie.context("login returned no cookie")? })
    }

    /// `path` is relative to `/api/v1/`. Returns the response body.
    pub async fn get(&mut self, path: &str) -> Result<&[u8]> {
        let request = get(&format!("/api/v1/{path}"), self.address, &self.headers());
        self.connection.expect_success(&request).await
    }

    pub async fn post(&mut self, path: &str, json: &str) -> Result<&[u8]> {
        let request = post(&format!("/api/v1/{path}"), self.address, &self.headers(), json);
        self.connection.expect_success(&request).await
    }

    fn headers(&self) -> String {
        format!("Cookie: {}\r\nOrigin: http://{}\r\n", self.cookie, self.address)
    }
}
