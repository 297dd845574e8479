//! Connections over an in-memory pipe, with the registry's heartbeat driven by hand.

use std::assert_matches;
use std::sync::Arc;
use std::time::Duration;

use actix_http::ws::{Codec, Frame as WsFrame, Item, Message};
use bytes::{Bytes, BytesMut};
use deskbell_http::NetworkKey;
use proptest::prelude::*;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, DuplexStream};
use tokio::net::TcpStream;
use tokio_util::codec::{Decoder as _, Encoder as _};

use super::{Connection, Disconnect, Event};
use crate::frame::{CloseCode, Frame};
use crate::mailbox::{MAILBOX_CAPACITY, QueuedFrame};
use crate::registry::{ConnectionLimits, ConnectionRegistry};

const NETWORK: NetworkKey = NetworkKey::V6(1);
const NO_LIMITS: ConnectionLimits = ConnectionLimits { connections: 0, per_network: 0 };

struct Client {
    io: DuplexStream,
    codec: Codec,
    received: BytesMut,
}

impl Client {
    async fn send(&mut self, message: Message) {
        let bytes = self.encode(message);
        self.io.write_all(&bytes).await.unwrap();
    }

    fn encode(&mut self, message: Message) -> BytesMut {
        let mut bytes = BytesMut::new();
        self.codec.encode(message, &mut bytes).unwrap();
        bytes
    }

    async fn receive(&mut self) -> Option<WsFrame> {
        loop {
            if let Some(frame) = self.codec.decode(&mut self.received).unwrap() {
                return Some(frame);
            }
            if self.io.read_buf(&mut self.received).await.unwrap() == 0 {
                return None;
            }
        }
    }
}

fn pair(registry: &Arc<ConnectionRegistry>) -> (Client, Connection<DuplexStream>) {
    let (io, server_io) = tokio::io::duplex(64 * 1024);
    let client =
        Client { io, codec: Codec::new().max_size(1 << 20).client_mode(), received: BytesMut::new() };
    (client, Connection::new(server_io, &Bytes::new(), registry.register(NETWORK).unwrap()))
}

#[track_caller]
fn assert_closed_with(event: &Event, code: CloseCode) {
    assert_matches!(event, Event::Disconnect(Disconnect::Close(with)) if *with == code);
}

fn text(event: Event) -> String {
    match event {
        Event::Text(text) => text,
        other => panic!("{other:?}"),
    }
}

/// Advances the registry by `seconds` and polls the connection once.
async fn after_seconds(
    registry: &ConnectionRegistry,
    seconds: usize,
    connection: &mut Connection<DuplexStream>,
) -> Option<Event> {
    (0..seconds).for_each(|_| registry.heartbeat());
    tokio::select! {
        biased;
        event = connection.next() => Some(event),
        () = std::future::ready(()) => None,
    }
}

#[tokio::test]
async fn missing_greeting_closes_connection() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (_client, mut connection) = pair(&registry);
    assert!(after_seconds(&registry, 10, &mut connection).await.is_none());
    assert_closed_with(&after_seconds(&registry, 1, &mut connection).await.unwrap(), CloseCode::POLICY);
}

#[tokio::test]
async fn silent_client_is_closed_after_one_minute() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (mut client, mut connection) = pair(&registry);
    connection.guard().mark_greeted();
    for _ in 0..60 {
        assert!(after_seconds(&registry, 1, &mut connection).await.is_none());
    }
    assert_closed_with(&after_seconds(&registry, 5, &mut connection).await.unwrap(), CloseCode::SILENT);
    for _ in 0..2 {
        assert_eq!(client.receive().await, Some(WsFrame::Ping(Bytes::new())));
    }
}

#[tokio::test]
async fn responsive_client_stays_open_and_is_pinged_every_25_seconds() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let others: Vec<_> = (0..7).map(|_| registry.register(NETWORK).unwrap()).collect();
    let (mut client, mut connection) = pair(&registry);
    connection.guard().mark_greeted();
    drop(others);
    for _ in 0..100 {
        assert!(after_seconds(&registry, 25, &mut connection).await.is_none());
        assert_eq!(client.receive().await, Some(WsFrame::Ping(Bytes::new())));
        client.send(Message::Pong(Bytes::new())).await;
        assert!(after_seconds(&registry, 0, &mut connection).await.is_none());
    }
}

#[tokio::test]
async fn pong_echoes_ping_payload() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (mut client, mut connection) = pair(&registry);
    client.send(Message::Ping(Bytes::from_static(b"mark"))).await;
    client.send(Message::Text("go on".into())).await;
    assert_eq!(text(connection.next().await), "go on");
    connection.flush().await.unwrap();
    assert_eq!(client.receive().await, Some(WsFrame::Pong(Bytes::from_static(b"mark"))));
}

#[tokio::test]
async fn fragments_are_reassembled_across_pings() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (mut client, mut connection) = pair(&registry);
    client.send(Message::Continuation(Item::FirstText(Bytes::from_static(b"one ")))).await;
    client.send(Message::Ping(Bytes::new())).await;
    client.send(Message::Continuation(Item::Continue(Bytes::from_static(b"two ")))).await;
    client.send(Message::Continuation(Item::Last(Bytes::from_static(b"three")))).await;
    assert_eq!(text(connection.next().await), "one two three");
}

#[tokio::test]
async fn protocol_errors_map_to_close_codes() {
    let long = Bytes::from(vec![b'a'; 40_000]);
    let cases: [(Vec<Message>, CloseCode); 5] = [
        (vec![Message::Binary(Bytes::new())], CloseCode::UNSUPPORTED),
        (vec![Message::Continuation(Item::FirstBinary(Bytes::new()))], CloseCode::UNSUPPORTED),
        (
            vec![
                Message::Continuation(Item::FirstText(long.clone())),
                Message::Continuation(Item::Last(long.clone())),
            ],
            CloseCode::TOO_BIG,
        ),
        (
            vec![
                Message::Continuation(Item::FirstText(Bytes::from_static(b"\xf0\x9f"))),
                Message::Continuation(Item::Last(Bytes::from_static(b"\x94"))),
            ],
            CloseCode::INVALID_TEXT,
        ),
        (vec![Message::Close(None)], CloseCode::NORMAL),
    ];
    for (messages, code) in cases {
        let registry = ConnectionRegistry::new(NO_LIMITS);
        let (mut client, mut connection) = pair(&registry);
        let sending = async {
            for message in messages {
                client.send(message).await;
            }
        };
        let (event, ()) = tokio::join!(connection.next(), sending);
        assert_closed_with(&event, code);
    }
    let unmasked = [0x81, 0x01, b'a'];
    let reserved_bits = [0xf1, 0x81, 0, 0, 0, 0, b'a'];
    for broken in [&unmasked[..], &reserved_bits[..]] {
        let registry = ConnectionRegistry::new(NO_LIMITS);
        let (mut client, mut connection) = pair(&registry);
        client.io.write_all(broken).await.unwrap();
        assert_closed_with(&connection.next().await, CloseCode::PROTOCOL);
    }
}

#[tokio::test]
async fn endless_frame_is_rejected_at_size_limit() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (mut client, mut connection) = pair(&registry);
    let head = [0x81, 0xff, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0];
    let sending = async {
        client.io.write_all(&head).await.unwrap();
        while client.io.write_all(&[0; 4_096]).await.is_ok() {}
    };
    tokio::select! {
        event = connection.next() => assert_closed_with(&event, CloseCode::TOO_BIG),
        () = sending => panic!("unexpected disconnect"),
    }
}

#[tokio::test]
async fn slow_reader_is_closed_when_mailbox_overflows() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (mut client, mut connection) = pair(&registry);
    let mailbox = Arc::clone(connection.guard().mailbox());
    let frame = Frame::json(&"x".repeat(100_000));
    mailbox.post(QueuedFrame { room: None, seq: 1, frame: frame.clone() });
    let Event::Frames(queued) = connection.next().await else { panic!("expected a queued frame") };
    queued.into_iter().for_each(|queued| connection.send(queued.frame));
    for seq in 2..=MAILBOX_CAPACITY as i64 + 1 {
        mailbox.post(QueuedFrame { room: None, seq, frame: frame.clone() });
    }
    let result = tokio::time::timeout(Duration::from_millis(50), connection.next()).await;
    assert!(result.is_err(), "the client hasn't read the first frame yet");
    mailbox.post(QueuedFrame::without_room(frame));
    assert_closed_with(&connection.next().await, CloseCode::TOO_SLOW);
    let (received, ()) = tokio::join!(
        async { (client.receive().await, client.receive().await) },
        connection.close(CloseCode::TOO_SLOW),
    );
    assert_matches!(received.0, Some(WsFrame::Text(text)) if text.len() == 100_002, "whole");
    assert_matches!(received.1, Some(WsFrame::Close(Some(reason))) if u16::from(reason.code) == 4408);
}

#[tokio::test]
async fn idle_connection_holds_no_buffers() {
    let registry = ConnectionRegistry::new(NO_LIMITS);
    let (mut client, mut connection) = pair(&registry);
    client.send(Message::Text("a".repeat(10_000).into())).await;
    text(connection.next().await);
    connection.send(Frame::json(&"b"));
    connection.flush().await.unwrap();
    tokio::select! {
        biased;
        event = connection.next() => panic!("{event:?}"),
        () = std::future::ready(()) => {}
    }
    assert_eq!((connection.reader.capacity(), connection.writer.capacity()), (0, 0));
    let size = size_of::<Connection<TcpStream>>();
    assert!(size <= 320, "{size} bytes for each connection");
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn messages_survive_arbitrary_chunking(
        texts in prop::collection::vec("\\PC{0,200}", 1..20),
        cuts in prop::collection::vec(1_usize..300, 1..20),
    ) {
        run(async move {
            let registry = ConnectionRegistry::new(NO_LIMITS);
            let (mut client, mut connection) = pair(&registry);
            let mut bytes = BytesMut::new();
            for text in &texts {
                bytes.unsplit(client.encode(Message::Text(text.clone().into())));
            }
            let sending = async {
                let mut cuts = cuts.iter().cycle();
                while !bytes.is_empty() {
                    let length = (*cuts.next().unwrap()).min(bytes.len());
                    client.io.write_all(&bytes.split_to(length)).await.unwrap();
                    tokio::task::yield_now().await;
                }
            };
            let receiving = async {
                for expected in &texts {
                    assert_eq!(&text(connection.next().await), expected);
                }
            };
            tokio::join!(sending, receiving);
        });
    }

    #[test]
    fn arbitrary_input_does_not_panic(garbage in prop::collection::vec(any::<u8>(), 0..2_000)) {
        run(async move {
            let registry = ConnectionRegistry::new(NO_LIMITS);
            let (mut client, mut connection) = pair(&registry);
            client.io.write_all(&garbage).await.unwrap();
            client.io.shutdown().await.unwrap();
            while !matches!(connection.next().await, Event::Disconnect(_)) {}
        });
    }
}

fn run(test: impl Future<Output = ()>) {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(test);
}
