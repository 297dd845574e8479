//! Latency of incoming texts on separate services, compared with a web chat's SMS on the same installation.
//!
//! Messages arrive one at a time after a random pause, so that they don't fall into step with a polling loop.

use std::net::SocketAddr;
use std::time::{Duration, Instant};

use anyhow::{Context as _, Result};
use tokio::time::{sleep, timeout};

use super::{Bench, Sample};
use crate::http_client::{Connection, post_json};
use crate::latency_stats::Latencies;
use crate::message_tag;
use crate::metrics::{self, TextLatency};
use crate::stack::{Deployment, Installation, OWNER_PHONE, Running, Stack, uuid};
use crate::start_chats::Chat;
use crate::twilio_stub::SmsSink;
use crate::twilio_webhook::incoming_text;
use crate::widget_client::WidgetClient;

/// Not measured, because each database connection prepares a statement the first time that it runs it.
const WARMUP_MESSAGES: usize = 20;
const PAUSE_MAX: Duration = Duration::from_millis(500);
const ARRIVAL_TIMEOUT: Duration = Duration::from_secs(20);

pub(super) async fn run(bench: &Bench, stack: &Stack) -> Result<Vec<Sample>> {
    let mut installation = Installation::create(&bench.servers, stack, Deployment::Postgres).await?;
    installation.receives_webhooks = true;
    let database = installation.connect_to_postgres().await?;
    let running = installation.start().await?;
    let mut business = Business { stack, running, last_tag: 0 };
    let count = bench.options.texts;

    // With two customers waiting, Deskbell asks who a text is for, unless it starts with a name.
    let (ada, _) = business.start_chat("Ada").await?;
    business.start_chat("Ben").await?;
    let questions = measure(count, async || {
        let latency = business.draw_question().await?;
        // A phone gets only 20 questions in 10 minutes, and an open question changes the next one.
        database.batch_execute("DELETE FROM sms_answers; DELETE FROM sms_threads").await?;
        Ok(latency)
    })
    .await?;

    let mut widget = WidgetClient::open(business.running.chat, &stack.handshake(&ada)).await?;
    let replies = measure(count, async || business.reply_to_ada(&mut widget).await).await?;

    let first_texts = measure(count, async || business.text_as_new_customer().await).await?;
    let web_chats = measure(count, async || Ok(business.start_chat("Cy").await?.1)).await?;
    business.running.stop();

    let mut samples = vec![
        (&metrics::WEB_CHAT_P50, web_chats.quantile_ms(0.50)),
        (&metrics::WEB_CHAT_P99, web_chats.quantile_ms(0.99)),
    ];
    samples.extend(compare(&metrics::STAFF_TEXT_TO_WIDGET, &replies, &web_chats));
    samples.extend(compare(&metrics::CUSTOMER_TEXT_TO_SMS, &first_texts, &web_chats));
    samples.extend(compare(&metrics::STAFF_TEXT_TO_QUESTION, &questions, &web_chats));
    Ok(samples)
}

async fn measure(count: usize, mut send: impl AsyncFnMut() -> Result<Duration>) -> Result<Latencies> {
    for _ in 0..WARMUP_MESSAGES {
        send().await?;
    }

    let mut latencies = Latencies::default();
    for _ in 0..count {
        sleep(PAUSE_MAX.mul_f64(rand::random())).await;
        latencies.record(send().await?);
    }
    Ok(latencies)
}

fn compare(metrics: &'static TextLatency, texts: &Latencies, web_chats: &Latencies) -> [Sample; 3] {
    let median = texts.quantile_ms(0.50);
    [
        (&metrics.p50, median),
        (&metrics.p99, texts.quantile_ms(0.99)),
        (&metrics.ratio, median / web_chats.quantile_ms(0.50)),
    ]
}

/// Plays the owner and the customers. Each method sends one message and waits until it has arrived.
struct Business<'a> {
    stack: &'a Stack,
    running: Running,
    last_tag: u64,
}

impl Business<'_> {
    /// Returns the chat, and the time until the owner's SMS.
    async fn start_chat(&mut self, name: &str) -> Result<(Chat, Duration)> {
        let (tag, body) = self.tagged("Can someone look at my water heater on Thursday?");
        let id = uuid(rand::random());
        let json = format!(r#"{{"client_message_id":"{id}","name":"{name}","body":"{body}"}}"#);
        let request = post_json("/api/v1/conversations", self.running.chat, &json);

        let sms = wait_for_sms(&mut self.running.twilio, tag);
        let (response, latency) = time_request(self.running.chat, &request, sms).await?;
        Ok((self.stack.parse_chat(tag, &response)?, latency))
    }

    async fn reply_to_ada(&mut self, widget: &mut WidgetClient) -> Result<Duration> {
        let (tag, body) = self.tagged("We can be there at ten.");
        let request = incoming_text(self.running.notifier, OWNER_PHONE, &format!("Ada: {body}"));
        Ok(time_request(self.running.notifier, &request, wait_for_message(widget, tag)).await?.1)
    }

    /// The question quotes the owner's text, including its tag.
    async fn draw_question(&mut self) -> Result<Duration> {
        self.text_until_sms(OWNER_PHONE, "On my way.").await
    }

    async fn text_as_new_customer(&mut self) -> Result<Duration> {
        let phone = format!("+1415{}", 5_560_000 + self.last_tag);
        self.text_until_sms(&phone, "Can someone look at my water heater on Thursday?").await
    }

    async fn text_until_sms(&mut self, from: &str, words: &str) -> Result<Duration> {
        let (tag, body) = self.tagged(words);
        let request = incoming_text(self.running.notifier, from, &body);
        let sms = wait_for_sms(&mut self.running.twilio, tag);
        Ok(time_request(self.running.notifier, &request, sms).await?.1)
    }

    /// Returns a new tag, and the words with that tag in front.
    fn tagged(&mut self, words: &str) -> (u64, String) {
        self.last_tag += 1;
        (self.last_tag, format!("{} {words}", message_tag::encode(self.last_tag)))
    }
}

/// Returns the response, and the time from sending the request until the moment that `arrival` returns.
async fn time_request(
    server: SocketAddr,
    request: &str,
    arrival: impl Future<Output = Result<Instant>>,
) -> Result<(Vec<u8>, Duration)> {
    let mut connection = Connection::open(server).await?;

    let sent_at = Instant::now();
    let both = async { tokio::try_join!(connection.expect_success(request), arrival) };
    let (response, arrived_at) = timeout(ARRIVAL_TIMEOUT, both)
        .await
        .with_context(|| format!("nothing arrived after {request}"))??;
    Ok((response.to_vec(), arrived_at - sent_at))
}

async fn wait_for_sms(twilio: &mut SmsSink, tag: u64) -> Result<Instant> {
    loop {
        let arrival = twilio.arrivals.recv().await.context("the Twilio stub stopped")?;
        if arrival.number() == Some(tag) {
            return Ok(arrival.at);
        }
    }
}

async fn wait_for_message(widget: &mut WidgetClient, tag: u64) -> Result<Instant> {
    while message_tag::find(widget.receive().await?.as_bytes()) != Some(tag) {}
    Ok(Instant::now())
}
