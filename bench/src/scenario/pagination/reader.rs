//! Reads pages the way the widget and the admin panel do.

use std::time::{Duration, Instant};

use anyhow::{Context as _, Result, ensure};
use serde_json::Value;

use super::seed::{LONG_CONVERSATION, VISITOR_TOKEN};
use crate::http_client::{Connection, get, post_json};
use crate::latency_stats::Latencies;
use crate::servers::Sandbox;
use crate::stack::{ADMIN_EMAIL, ADMIN_PASSWORD, Deskbell, Service, Stack};

const PAGE_SIZE: u64 = 50;

#[derive(Debug, Clone, Copy)]
pub(super) enum Page {
    HistoryFirst,
    HistoryLast,
    InboxFirst,
    InboxWaiting,
    InboxCounts,
    InboxDeep,
}

#[derive(Debug)]
pub(super) struct PageReader {
    chat: (Service, Connection),
    admin: (Service, Connection),
    cookie: String,
    last_seq: u64,
    middle_cursor: String,
}

impl PageReader {
    pub(super) async fn start(deskbell: &Deskbell, stack: &Stack, sandbox: &Sandbox) -> Result<Self> {
        let chat = stack.chat(sandbox).start().await?;
        let admin = deskbell.admin(sandbox).start().await?;
        let chat = (Connection::open(chat.address).await.map(|connection| (chat, connection)))?;
        let mut admin = (Connection::open(admin.address).await.map(|connection| (admin, connection)))?;
        let cookie = log_in(&mut admin).await?;
        let mut reader = Self { chat, admin, cookie, last_seq: 0, middle_cursor: String::new() };
        reader.find_cursors().await?;
        Ok(reader)
    }

    /// Excludes one warm-up read.
    pub(super) async fn median_ms(&mut self, page: Page, reads: usize) -> Result<f64> {
        // The servers close connections that were idle while the other database was read.
        for (service, connection) in [&mut self.chat, &mut self.admin] {
            *connection = Connection::open(service.address).await?;
        }
        let request = self.request(page);
        self.read(page, &request).await?;
        let mut times = Latencies::default();
        for _ in 0..reads {
            times.record(self.read(page, &request).await?);
        }
        Ok(times.quantile_ms(0.5))
    }

    async fn read(&mut self, page: Page, request: &str) -> Result<Duration> {
        let connection = match page {
            Page::HistoryFirst | Page::HistoryLast => &mut self.chat.1,
            Page::InboxFirst | Page::InboxWaiting | Page::InboxCounts | Page::InboxDeep => &mut self.admin.1,
        };
        let start = Instant::now();
        let response = connection.exchange(request.as_bytes()).await?;
        let elapsed = start.elapsed();
        ensure!(response.status == 200, "{page:?} returned {}", response.head);
        Ok(elapsed)
    }

    fn request(&self, page: Page) -> String {
        let history = |after_seq: u64| {
            let path = format!(
                "/api/v1/conversations/{LONG_CONVERSATION}/messages?after_seq={after_seq}&limit={PAGE_SIZE}"
            );
            get(&path, self.chat.0.address, &format!("Authorization: Bearer {VISITOR_TOKEN}\r\n"))
        };
        match page {
            Page::HistoryFirst => history(0),
            Page::HistoryLast => history(self.last_seq - PAGE_SIZE),
            Page::InboxFirst => self.inbox(""),
            Page::InboxWaiting => self.inbox("?needs_answer=true&order=waiting"),
            Page::InboxCounts => self.inbox("/counts"),
            Page::InboxDeep => self.inbox(&format!("?cursor={}", self.middle_cursor)),
        }
    }

    fn inbox(&self, query: &str) -> String {
        get(
            &format!("/api/v1/conversations{query}"),
            self.admin.0.address,
            &format!("Cookie: {}\r\n", self.cookie),
        )
    }

    /// Finds the cursor half-way down the inbox and the long conversation's last sequence number.
    async fn find_cursors(&mut self) -> Result<()> {
        let mut cursors: Vec<String> = Vec::new();
        let mut query = "?limit=20".to_owned();
        loop {
            let request = self.inbox(&query);
            let page: Value = serde_json::from_slice(self.admin.1.exchange(request.as_bytes()).await?.body)?;
            let Some(next) = page["next_cursor"].as_str() else { break };
            query = format!("?limit=20&cursor={next}");
            cursors.push(next.to_owned());
        }
        self.middle_cursor = cursors.get(cursors.len() / 2).context("the inbox has only one page")?.clone();
        let path = format!("/api/v1/conversations/{LONG_CONVERSATION}");
        let request = get(&path, self.admin.0.address, &format!("Cookie: {}\r\n", self.cookie));
        let long: Value = serde_json::from_slice(self.admin.1.exchange(request.as_bytes()).await?.body)?;
        self.last_seq = long["last_seq"].as_u64().with_context(|| format!("no last_seq in {long}"))?;
        Ok(())
    }
}

/// Returns the session cookie.
pub(in crate::scenario) async fn log_in(admin: &mut (Service, Connection)) -> Result<String> {
    let json = format!(r#"{{"email":"{ADMIN_EMAIL}","password":"{ADMIN_PASSWORD}"}}"#);
    let request = post_json("/api/v1/session", admin.0.address, &json);
    let response = admin.1.exchange(request.as_bytes()).await?;
    ensure!(response.status == 204, "login returned {}", response.head);
    let cookie = response.head.lines().find_map(|line| {
        let (name, value) = line.split_once(": ")?;
        name.eq_ignore_ascii_case("set-cookie").then(|| value.split(';').next().unwrap_or(value).to_owned())
    });
    cookie.context("login returned no cookie")
}
