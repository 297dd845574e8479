//! Status callbacks and inbound messages, tested against a receiver that verifies signatures.

use bytes::Bytes;
use deskbell_twilio::callback::{InboundMessage, OptOutType, StatusCallback, parse_form};
use deskbell_twilio::{NewMessage, signature};
use deskbell_twilio_sim::{CallbackMode, NewInbound, Outcome, RecipientRule, SimHandle};
use http_body_util::{BodyExt as _, Full};
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use tokio::net::TcpListener;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};

use crate::setup::{FROM, OTHER, TIMEOUT, TO, TOKEN, client, inbound, send, start_with, text};

/// Webhooks are signed for this URL, and `callback_target` redirects them to the receiver.
pub const PUBLIC_URL: &str = "https://chat.localhost";

pub struct Post {
    pub has_valid_signature: bool,
    pub params: Vec<(String, String)>,
}

pub struct Harness {
    pub sim: SimHandle,
    posts: UnboundedReceiver<Post>,
}

impl Harness {
    /// The receiver responds to every request with `twiml`.
    pub async fn start(twiml: &'static str) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let sim = start_with(|settings| {
            settings.callback_target = format!("http://{}", listener.local_addr().unwrap()).parse().ok();
            settings.account.default_webhooks.sms_url = Some(format!("{PUBLIC_URL}/inbound"));
        });
        let sim = sim.await;
        let (sender, posts) = unbounded_channel();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let sender = sender.clone();
                let service = service_fn(move |request| record(request, sender.clone(), twiml));
                tokio::spawn(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
            }
        });
        Self { sim, posts }
    }

    async fn send(&self, to: &str) {
        let status_callback = format!("{PUBLIC_URL}/status/1?x=y%20z").parse().ok();
        client(&self.sim).create_message(&NewMessage { status_callback, ..text(to, "Hi") }).await.unwrap();
    }

    pub async fn next(&mut self) -> Post {
        tokio::time::timeout(TIMEOUT, self.posts.recv()).await.unwrap().unwrap()
    }

    async fn next_status(&mut self) -> StatusCallback {
        StatusCallback::parse(&self.next().await.params).unwrap()
    }
}

async fn record(
    request: Request<Incoming>,
    posts: UnboundedSender<Post>,
    twiml: &'static str,
) -> hyper::Result<Response<Full<Bytes>>> {
    let (parts, body) = request.into_parts();
    let params = parse_form(&body.collect().await?.to_bytes());
    let signed = parts.headers[signature::HEADER].to_str().unwrap();
    let has_valid_signature =
        signature::validate(&TOKEN.into(), signed, &format!("{PUBLIC_URL}{}", parts.uri), &params);
    let _ = posts.send(Post { has_valid_signature, params });
    Ok(Response::new(twiml.into()))
}

#[tokio::test]
async fn callback_modes_produce_expected_order_and_signatures() {
    for (mode, statuses) in [
        (CallbackMode::Normal, &["sent", "delivered"][..]),
        (CallbackMode::Early, &["sent", "delivered"]),
        (CallbackMode::Duplicated, &["sent", "sent", "delivered", "delivered"]),
        (CallbackMode::Reordered, &["delivered", "sent"]),
        (CallbackMode::Forged, &["failed", "sent", "failed", "delivered"]),
    ] {
        let mut harness = Harness::start("").await;
        harness.sim.update_behavior(|behavior| behavior.callbacks = mode);
        harness.send(TO).await;
        for status in statuses {
            let post = harness.next().await;
            assert_eq!(StatusCallback::parse(&post.params).unwrap().status.as_str(), *status, "{mode:?}");
            assert_eq!(post.has_valid_signature, *status != "failed", "{mode:?}");
        }
    }
}

#[tokio::test]
async fn early_callback_precedes_create_response() {
    let harness = Harness::start("").await;
    harness.sim.update_behavior(|behavior| {
        behavior.callbacks = CallbackMode::Early;
        behavior.step_ms = 60_000;
    });
    harness.send(TO).await;
    assert_eq!(harness.sim.counts().callbacks_delivered, 1);
}

#[tokio::test]
async fn late_callbacks_arrive_last_and_lost_ones_never() {
    let mut harness = Harness::start("").await;
    harness.sim.update_behavior(|behavior| behavior.late_ms = 1_000);
    let lost = "+15558675388";
    for (to, mode) in [(lost, CallbackMode::Lost), (OTHER, CallbackMode::Late), (TO, CallbackMode::Normal)] {
        harness.sim.set_rule(to, Some(RecipientRule { callbacks: Some(mode), outcome: None }));
        harness.send(to).await;
    }
    for to in [TO, TO, OTHER, OTHER] {
        assert_eq!(harness.next_status().await.to.as_deref(), Some(to));
    }
}

#[tokio::test]
async fn only_failure_callback_has_error_code() {
    let mut harness = Harness::start("").await;
    let outcome = Outcome { statuses: vec!["sent".into(), "undelivered".into()], error_code: Some(30003) };
    harness.sim.set_rule(TO, Some(RecipientRule { callbacks: None, outcome: Some(outcome) }));
    harness.send(TO).await;
    assert_eq!(harness.next_status().await.error_code, None);
    assert_eq!(harness.next_status().await.error_code, Some(30003));
}

#[tokio::test]
async fn inbound_webhook_can_be_duplicated() {
    let mut harness = Harness::start("<Response></Response>").await;
    let sms = NewInbound { times: Some(2), media: vec![Default::default()], ..inbound(" Hello\n😀 ") };
    let receipt = harness.sim.receive(sms).await.unwrap();
    assert_eq!((receipt.answers, receipt.replies.len()), (vec![Some(200); 2], 0));
    let post = harness.next().await;
    assert!(post.has_valid_signature && post.params == harness.next().await.params);
    let sms = InboundMessage::parse(&post.params).unwrap();
    assert_eq!((&*sms.from, &*sms.to, &*sms.body, sms.media.len()), (TO, FROM, " Hello\n😀 ", 1));
}

#[tokio::test]
async fn forged_inbound_text_has_bad_signature_and_is_not_recorded() {
    let mut harness = Harness::start("").await;
    harness.sim.receive(NewInbound { forged: true, ..inbound("STOP") }).await.unwrap();
    assert!(!harness.next().await.has_valid_signature && harness.sim.messages().is_empty());
    send(&harness.sim, TO).await.unwrap();
}

#[tokio::test]
async fn twiml_reply_is_sent_to_phone() {
    let harness = Harness::start("<Response><Message>Sent &amp; seen</Message></Response>").await;
    assert_eq!(harness.sim.receive(inbound("HELP")).await.unwrap().replies, ["Sent & seen"]);
    let reply = &harness.sim.messages()[1];
    assert_eq!((reply.direction, &*reply.to, harness.sim.counts().accepted), ("outbound-reply", TO, 0));
}

#[tokio::test]
async fn stop_blocks_sending_until_start() {
    let mut harness = Harness::start("").await;
    harness.sim.update_behavior(|behavior| behavior.advanced_opt_out = true);
    for (body, keyword, error_code) in [
        ("stop it", None, None),
        (" Stop ", Some(OptOutType::Stop), Some(21610)),
        ("START", Some(OptOutType::Start), None),
    ] {
        harness.sim.receive(inbound(body)).await.unwrap();
        assert_eq!(InboundMessage::parse(&harness.next().await.params).unwrap().opt_out_type, keyword);
        assert_eq!(send(&harness.sim, TO).await.err().map(|error| error.code().unwrap()), error_code);
        send(&harness.sim, OTHER).await.unwrap();
    }
}
