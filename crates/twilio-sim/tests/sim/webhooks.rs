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

use crate::setup::{DEADLINE, FROM, OTHER, TO, TOKEN, client, inbound, send, start_with, text};

/// Webhooks are signed for this URL, and `callback_target` redirects them to the receiver.
pub const PUBLIC: &str = "https://chat.localhost";

pub struct Post {
    pub is_genuine: bool,
    pub params: Vec<(String, String)>,
}

pub struct Stage {
    pub sim: SimHandle,
    posts: UnboundedReceiver<Post>,
}

impl Stage {
    /// The receiver responds to every request with `twiml`.
    pub async fn start(twiml: &'static str) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let sim = start_with(|settings| {
            settings.callback_target = format!("http://{}", listener.local_addr().unwrap()).parse().ok();
            settings.behaviour.inbound_url = Some(format!("{PUBLIC}/inbound"));
        });
        let (sim, (sender, posts)) = (sim.await, unbounded_channel());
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
        let status_callback = format!("{PUBLIC}/status/1?x=y%20z").parse().ok();
        client(&self.sim).create_message(&NewMessage { status_callback, ..text(to, "Hi") }).await.unwrap();
    }

    pub async fn next(&mut self) -> Post {
        tokio::time::timeout(DEADLINE, self.posts.recv()).await.unwrap().unwrap()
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
    let is_genuine = signature::validate(&TOKEN.into(), signed, &format!("{PUBLIC}{}", parts.uri), &params);
    let _ = posts.send(Post { is_genuine, params });
    Ok(Response::new(twiml.into()))
}

#[tokio::test]
async fn each_mode_has_its_sequence_and_only_forgeries_have_a_wrong_signature() {
    for (mode, statuses) in [
        (CallbackMode::Normal, &["sent", "delivered"][..]),
        (CallbackMode::Early, &["sent", "delivered"]),
        (CallbackMode::Duplicated, &["sent", "sent", "delivered", "delivered"]),
        (CallbackMode::Reordered, &["delivered", "sent"]),
        (CallbackMode::Forged, &["failed", "sent", "failed", "delivered"]),
    ] {
        let mut stage = Stage::start("").await;
        stage.sim.update_behaviour(|behaviour| behaviour.callbacks = mode);
        stage.send(TO).await;
        for status in statuses {
            let post = stage.next().await;
            assert_eq!(StatusCallback::parse(&post.params).unwrap().status.as_str(), *status, "{mode:?}");
            assert_eq!(post.is_genuine, *status != "failed", "{mode:?}");
        }
    }
}

#[tokio::test]
async fn an_early_callback_is_answered_before_the_request() {
    let stage = Stage::start("").await;
    stage.sim.update_behaviour(|behaviour| {
        behaviour.callbacks = CallbackMode::Early;
        behaviour.step_ms = 60_000;
    });
    stage.send(TO).await;
    assert_eq!(stage.sim.counts().callbacks_delivered, 1);
}

#[tokio::test]
async fn late_callbacks_are_overtaken_and_lost_ones_never_come() {
    let mut stage = Stage::start("").await;
    stage.sim.update_behaviour(|behaviour| behaviour.late_ms = 1_000);
    let lost = "+15558675388";
    for (to, mode) in [(lost, CallbackMode::Lost), (OTHER, CallbackMode::Late), (TO, CallbackMode::Normal)] {
        stage.sim.set_rule(to, Some(RecipientRule { callbacks: Some(mode), outcome: None }));
        stage.send(to).await;
    }
    for to in [TO, TO, OTHER, OTHER] {
        assert_eq!(stage.next_status().await.to.as_deref(), Some(to));
    }
}

#[tokio::test]
async fn only_the_failure_carries_the_error_code() {
    let mut stage = Stage::start("").await;
    let outcome = Outcome { statuses: vec!["sent".into(), "undelivered".into()], error_code: Some(30003) };
    stage.sim.set_rule(TO, Some(RecipientRule { callbacks: None, outcome: Some(outcome) }));
    stage.send(TO).await;
    assert_eq!(stage.next_status().await.error_code, None);
    assert_eq!(stage.next_status().await.error_code, Some(30003));
}

#[tokio::test]
async fn an_inbound_text_is_posted_as_often_as_asked() {
    let mut stage = Stage::start("<Response></Response>").await;
    let sms = NewInbound { times: Some(2), media: vec![Default::default()], ..inbound(" Hello\n😀 ") };
    let receipt = stage.sim.receive(sms).await.unwrap();
    assert_eq!((receipt.answers, receipt.replies.len()), (vec![Some(200); 2], 0));
    let post = stage.next().await;
    assert!(post.is_genuine && post.params == stage.next().await.params);
    let sms = InboundMessage::parse(&post.params).unwrap();
    assert_eq!((&*sms.from, &*sms.to, &*sms.body, sms.media.len()), (TO, FROM, " Hello\n😀 ", 1));
}

#[tokio::test]
async fn a_forged_inbound_text_has_a_wrong_signature_and_leaves_no_trace() {
    let mut stage = Stage::start("").await;
    stage.sim.receive(NewInbound { forged: true, ..inbound("STOP") }).await.unwrap();
    assert!(!stage.next().await.is_genuine && stage.sim.messages().is_empty());
    send(&stage.sim, TO).await.unwrap();
}

#[tokio::test]
async fn the_webhooks_reply_reaches_the_phone() {
    let stage = Stage::start("<Response><Message>Sent &amp; seen</Message></Response>").await;
    assert_eq!(stage.sim.receive(inbound("HELP")).await.unwrap().replies, ["Sent & seen"]);
    let reply = &stage.sim.messages()[1];
    assert_eq!((reply.direction, &*reply.to, stage.sim.counts().accepted), ("outbound-reply", TO, 0));
}

#[tokio::test]
async fn after_stop_nothing_is_sent_until_start() {
    let mut stage = Stage::start("").await;
    stage.sim.update_behaviour(|behaviour| behaviour.advanced_opt_out = true);
    for (body, word, refusal) in [
        ("stop it", None, None),
        (" Stop ", Some(OptOutType::Stop), Some(21610)),
        ("START", Some(OptOutType::Start), None),
    ] {
        stage.sim.receive(inbound(body)).await.unwrap();
        assert_eq!(InboundMessage::parse(&stage.next().await.params).unwrap().opt_out_type, word);
        assert_eq!(send(&stage.sim, TO).await.err().map(|error| error.code().unwrap()), refusal);
        send(&stage.sim, OTHER).await.unwrap();
    }
}
