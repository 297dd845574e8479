//! Customers who chat, and a teammate who replies to each of them in the admin panel.

use std::collections::VecDeque;
use std::time::Duration;

use anyhow::{Context as _, Result, anyhow, ensure};
use deskbell_testkit::WebSocket;
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};

use crate::http_client::Connection;
use crate::message_tag;
use crate::scenario::uploads::{self, Upload};
use crate::stack::{Running, Stack, Urgency, uuid};
use crate::staff_client::StaffClient;
use crate::twilio_stub::SmsSink;
use crate::widget_client::WidgetClient;

const CHAT_INTERVAL: Duration = Duration::from_millis(250);
/// Each widget stays open for this many later chats.
const OPEN_WIDGETS: usize = 50;
const URGENT_EVERY: u64 = 10;
const PHOTO_EVERY: u64 = 50;
const REPORT_EVERY: u64 = 200;
const STEP_TIMEOUT: Duration = Duration::from_secs(20);

/// Fails if a request is rejected, or if a text or a reply doesn't arrive.
pub(super) async fn run(running: &mut Running, stack: &Stack, duration: Duration) -> Result<()> {
    let mut staff = StaffClient::log_in(running.admin).await?;
    let origin = format!("http://{}", running.admin);
    let live = format!("ws://{}/api/v1/live", running.admin);
    let panel = WebSocket::connect(&live, &[("Cookie", &staff.cookie), ("Origin", &origin)]).await;
    let mut panel = panel.map_err(|rejection| anyhow!("the admin panel was rejected: {rejection:?}"))?;
    ensure!(panel.send_text(r#"{"type":"hello"}"#).await, "the admin panel was disconnected");
    tokio::select! {
        result = chat_until(running, stack, &mut staff, Instant::now() + duration) => result,
        code = panel.wait_for_close() => Err(anyhow!("the admin panel was disconnected with code {code:?}")),
    }
}

async fn chat_until(
    running: &mut Running,
    stack: &Stack,
    staff: &mut StaffClient,
    end: Instant,
) -> Result<()> {
    let photo = Upload::resized_photo();
    let mut widgets = VecDeque::new();
    let mut ticks = interval(CHAT_INTERVAL);
    ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);

    let mut number = 0;
    while ticks.tick().await < end {
        number += 1;
        let widget = timeout(STEP_TIMEOUT, chat(running, stack, staff, number)).await;
        widgets.push_front(widget.with_context(|| format!("chat {number} timed out"))??);
        widgets.truncate(OPEN_WIDGETS);

        if number % PHOTO_EVERY == 0 {
            uploads::send(running.chat, &photo).await?;
        }
        if number % REPORT_EVERY == 0 {
            staff.get("reports?days=30").await?;
        }
    }

    eprintln!("{number} chats got a text and a reply");
    Ok(())
}

/// Plays one chat from its first message to its closing, and returns the widget.
async fn chat(
    running: &mut Running,
    stack: &Stack,
    staff: &mut StaffClient,
    number: u64,
) -> Result<WidgetClient> {
    let mut connection = Connection::open(running.chat).await?;
    let chat =
        stack.parse_chat(number, connection.expect_success(&stack.request(running.chat)(number)).await?)?;
    let mut widget = WidgetClient::open(running.chat, &stack.handshake(&chat)).await?;
    wait_for_text(&mut running.twilio, number).await?;

    let urgency = if number.is_multiple_of(URGENT_EVERY) { Urgency::Urgent } else { Urgency::Normal };
    widget.send_text(&stack.message_frame(&chat, 0, urgency)).await?;
    widget.wait_for_ack().await?;

    let path = format!("conversations/{}", chat.id);
    staff.get("conversations?needs_answer=true&order=waiting").await?;
    staff.get(&format!("{path}/messages")).await?;

    let id = uuid(rand::random());
    let tag = message_tag::encode(number);
    let reply = format!(r#"{{"client_message_id":"{id}","body":"{tag} We can come on Thursday."}}"#);
    staff.post(&format!("{path}/messages"), &reply).await?;
    while message_tag::find(widget.receive().await?.as_bytes()) != Some(number) {}

    staff.post(&format!("{path}/close"), "{}").await?;
    Ok(widget)
}

async fn wait_for_text(twilio: &mut SmsSink, number: u64) -> Result<()> {
    while twilio.arrivals.recv().await.context("the Twilio stub has stopped")?.number() != Some(number) {}
    Ok(())
}
