//! Page loads in Chromium on a slow network. `web/bench` drives the browser.

use std::process::Stdio;

use anyhow::{Context as _, Result, ensure};
use serde::Deserialize;
use serde_json::json;
use tokio::process::Command;

use super::{Bench, Sample};
use crate::metrics::{self, PageLoad};
use crate::stack::{ADMIN_EMAIL, ADMIN_PASSWORD, Deployment, Installation, Stack, free_address};
use crate::start_chats;

/// Chats in the inbox.
const CHATS: u64 = 20;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Timings {
    widget: Timing,
    sms_link: Timing,
    first_visit: Timing,
    next_visit: Timing,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Timing {
    ms: f64,
    round_trips: f64,
}

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let mut installation = Installation::create(&bench.servers, stack, Deployment::Sqlite).await?;
    let chat_proxy = free_address();
    let admin_proxy = free_address();
    installation.admin_proxy = Some(admin_proxy);
    let mut running = installation.start().await?;

    start_chats::start_many(stack, running.chat, CHATS).await?;
    let text = running.twilio.arrivals.recv().await.context("no text was sent")?;

    let site = json!({
        "chat": { "port": running.chat.port(), "proxyPort": chat_proxy.port() },
        "admin": { "port": running.admin.port(), "proxyPort": admin_proxy.port() },
        "login": { "email": ADMIN_EMAIL, "password": ADMIN_PASSWORD },
        "smsForm": String::from_utf8(text.form)?,
    });
    let browser = Command::new("npm")
        .args(["run", "--silent", "--prefix", "web", "bench"])
        .env("DESKBELL_SITE", site.to_string())
        .stdout(Stdio::piped())
        .spawn()?;
    let output = browser.wait_with_output().await?;
    ensure!(output.status.success(), "the browser benchmark failed");

    let Timings { widget, sms_link, first_visit, next_visit } = serde_json::from_slice(&output.stdout)?;
    let samples = |(metrics, timing): (&'static PageLoad, Timing)| {
        [(&metrics.time, timing.ms), (&metrics.round_trips, timing.round_trips)]
    };
    let loads = [
        (&metrics::WIDGET_LOAD, widget),
        (&metrics::SMS_LINK_LOAD, sms_link),
        (&metrics::PANEL_FIRST_LOAD, first_visit),
        (&metrics::PANEL_NEXT_LOAD, next_visit),
    ];
    Ok(loads.into_iter().flat_map(samples).collect())
}
