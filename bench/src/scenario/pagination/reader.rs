//! Reads pages the way the widget and the admin panel do.

use std::time::Instant;

use anyhow::{Context as _, Result};
use serde_json::Value;

use super::seed::{LONG_CONVERSATION, VISITOR_TOKEN};
use crate::http_client::{Connection, get};
use crate::latency_stats::Latencies;
use crate::stack::{Installation, Running};
use crate::staff_client::StaffClient;

const MESSAGES_PER_PAGE: u64 = 50;
/// Few enough that the small database fills a page too.
const CHATS_PER_PAGE: u64 = 20;

#[derive(Debug, Clone, Copy)]
pub(super) enum Page {
    FirstMessages,
    LastMessages,
    /// The first page for this query string.
    Inbox(&'static str),
    MiddleOfInbox,
    WaitingCount,
}

#[derive(Debug)]
pub(super) struct PageReader {
    running: Running,
    staff: StaffClient,
    last_seq: u64,
    middle_cursor: String,
}

impl PageReader {
    pub(super) async fn start(installation: &Installation) -> Result<Self> {
        let running = installation.start().await?;
        let mut staff = StaffClient::log_in(running.admin).await?;
        let long: Value =
            serde_json::from_slice(staff.get(&format!("conversations/{LONG_CONVERSATION}")).await?)?;
        let last_seq = long["last_seq"].as_u64().with_context(|| format!("no last_seq in {long}"))?;
        let middle_cursor = find_middle_cursor(&mut staff).await?;
        Ok(Self { running, staff, last_seq, middle_cursor })
    }

    pub(super) async fn median_ms(&mut self, page: Page, reads: usize) -> Result<f64> {
        let mut widget = Connection::open(self.running.chat).await?;
        let inbox = |query: &str| format!("conversations?limit={CHATS_PER_PAGE}&{query}");

        let mut times = Latencies::default();
        for _ in 0..reads {
            let start = Instant::now();
            match page {
                Page::FirstMessages => widget.expect_success(&self.history(0)).await,
                Page::LastMessages => {
                    widget.expect_success(&self.history(self.last_seq - MESSAGES_PER_PAGE)).await
                }
                Page::Inbox(query) => self.staff.get(&inbox(query)).await,
                Page::MiddleOfInbox => {
                    self.staff.get(&inbox(&format!("cursor={}", self.middle_cursor))).await
                }
                Page::WaitingCount => self.staff.get("conversations/waiting-count").await,
            }?;
            times.record(start.elapsed());
        }
        Ok(times.quantile_ms(0.5))
    }

    fn history(&self, after_seq: u64) -> String {
        let path = format!(
            "/api/v1/conversations/{LONG_CONVERSATION}/messages?after_seq={after_seq}&limit={MESSAGES_PER_PAGE}"
        );
        get(&path, self.running.chat, &format!("Authorization: Bearer {VISITOR_TOKEN}\r\n"))
    }
}

async fn find_middle_cursor(staff: &mut StaffClient) -> Result<String> {
    let mut cursors: Vec<String> = Vec::new();
    loop {
        let cursor = cursors.last().map_or_default(|cursor| format!("&cursor={cursor}"));
        let page = staff.get(&format!("conversations?limit={CHATS_PER_PAGE}{cursor}")).await?;
        let page: Value = serde_json::from_slice(page)?;
        let Some(next) = page["next_cursor"].as_str() else { break };
        cursors.push(next.to_owned());
    }
    cursors.get(cursors.len() / 2).cloned().context("the inbox has only one page")
}
