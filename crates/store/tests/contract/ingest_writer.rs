//! The ingest writer: batching, limits and shutdown.

use std::assert_matches;
use std::collections::HashMap;
use std::sync::mpsc as threads;
use std::time::Duration;

use deskbell_events::v1::Envelope;
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::{
    AppendMessage, IngestError, IngestLimits, IngestWriter, IngestedMessage, StartConversation,
};
use deskbell_testkit::wait_until;
use futures_util::future::join_all;
use futures_util::poll;
use tokio::runtime::Builder;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;

use crate::fixtures::{
    append, create_chat, expect_created, expect_repeated, retried_append, retried_start, start, urgent_append,
};
use crate::test_database::Db;

on_both_databases![
    concurrent_writes_leave_no_sequence_gaps,
    duplicates_within_batch_are_detected,
    start_and_append_can_share_batch,
    only_new_events_are_forwarded,
    events_stay_in_outbox_when_channel_is_full,
    full_queue_rejects_immediately,
    writer_drains_queue_on_shutdown,
    failed_message_does_not_fail_batch,
    locked_conversation_does_not_block_others,
];

struct Writer {
    handle: IngestWriter,
    task: JoinHandle<()>,
    committed: mpsc::Receiver<OutboxEvent>,
}

fn writer(db: &Db, limits: IngestLimits) -> Writer {
    let (sender, committed) = mpsc::channel(1_000);
    let (handle, task) = IngestWriter::spawn(db.open_second_store(), limits, sender);
    Writer { handle, task, committed }
}

/// A writer that takes nothing from its queue until it's resumed, so that commands share a batch.
struct PausedWriter {
    handle: IngestWriter,
    resume: threads::Sender<()>,
}

fn paused_writer(db: &Db, limits: IngestLimits) -> PausedWriter {
    // This runtime's tasks run only while a thread drives it.
    let runtime = Builder::new_current_thread().enable_all().build().unwrap();
    let Writer { handle, task, .. } = {
        let _context = runtime.enter();
        writer(db, limits)
    };

    let (resume, resumed) = threads::channel();
    std::thread::spawn(move || {
        resumed.recv().unwrap();
        runtime.block_on(task).unwrap();
    });
    PausedWriter { handle, resume }
}

async fn concurrent_writes_leave_no_sequence_gaps(db: Db) {
    const SENDERS: usize = 64;
    const EACH: usize = 6;
    let mut chats = Vec::new();
    for _ in 0..5 {
        chats.push(create_chat(&db, "Hello").await);
    }
    // Two writers simulate two processes.
    let writers = [writer(&db, IngestLimits::default()), writer(&db, IngestLimits::default())];
    let send = async |sender: usize| {
        let mut sent = Vec::new();
        for number in 0..EACH {
            let chat = &chats[(sender + number) % chats.len()];
            let command = append(&db, chat, &format!("{sender}/{number}"));
            sent.push(expect_created(writers[sender % 2].handle.append(command).await));
        }
        sent
    };
    let sent: Vec<_> = join_all((0..SENDERS).map(send)).await.into_iter().flatten().collect();
    assert_eq!(sent.len(), SENDERS * EACH);

    let mut acknowledged: HashMap<_, _> = sent.iter().map(|message| (message.id, message)).collect();
    for chat in &chats {
        let stored = db.store.messages(chat.conversation_id, 0, 1_000).await.unwrap().messages;
        let numbers: Vec<i64> = stored.iter().map(|message| message.seq).collect();
        let expected: Vec<i64> = (1..=i64::try_from(stored.len()).unwrap()).collect();
        assert_eq!(numbers, expected);
        for message in &stored[1..] {
            assert_eq!(acknowledged.remove(&message.id), Some(message));
        }
    }
    assert!(acknowledged.is_empty(), "acknowledged messages are missing");
}

async fn duplicates_within_batch_are_detected(db: Db) {
    let writer = paused_writer(&db, IngestLimits::default());
    let chat = create_chat(&db, "Hello").await;

    let first = start(&db, "A");
    let rewritten = StartConversation { body: "B".to_owned(), ..retried_start(&db.clock, &first) };
    let mut starts = Box::pin(join_all(
        [first.clone(), retried_start(&db.clock, &first), rewritten]
            .map(|command| writer.handle.start(command)),
    ));
    let next = urgent_append(&db, &chat, "C");
    let changed = AppendMessage { body: "D".to_owned(), ..retried_append(&db, &next) };
    let mut appends = Box::pin(join_all(
        [next.clone(), retried_append(&db, &next), changed, append(&db, &chat, "E")]
            .map(|command| writer.handle.append(command)),
    ));
    assert!(
        poll!(&mut starts).is_pending() && poll!(&mut appends).is_pending(),
        "all commands should be queued"
    );
    writer.resume.send(()).unwrap();

    let [one, two, three] = <[_; 3]>::try_from(starts.await).unwrap();
    let stored = expect_created(one);
    assert_eq!(expect_repeated(two), stored);
    assert_eq!(three, Err(IngestError::Conflict));
    let [one, two, three, four] = <[_; 4]>::try_from(appends.await).unwrap();
    let stored = expect_created(one);
    assert_eq!((expect_repeated(two), stored.seq), (stored, 2));
    assert_eq!(three, Err(IngestError::Conflict));
    assert_eq!(expect_created(four).seq, 3);
    assert_eq!(db.count("outbox WHERE name = 'urgent_chat'").await, 1);
    assert_eq!(db.count("conversations").await, 2);
}

async fn start_and_append_can_share_batch(db: Db) {
    let writer = paused_writer(&db, IngestLimits::default());
    // The second message's conversation is created in the same batch.
    let chat = start(&db, "one");
    let mut start = Box::pin(writer.handle.start(chat.clone()));
    let mut more = Box::pin(writer.handle.append(append(&db, &chat, "two")));
    assert!(poll!(&mut start).is_pending() && poll!(&mut more).is_pending());
    writer.resume.send(()).unwrap();
    assert_eq!(expect_created(start.await).seq, 1);
    assert_eq!(expect_created(more.await).seq, 2);
}

async fn only_new_events_are_forwarded(db: Db) {
    let mut writer = writer(&db, IngestLimits::default());
    let chat = start(&db, "Hello");
    let urgent = urgent_append(&db, &chat, "Help");
    expect_created(writer.handle.start(chat.clone()).await);
    expect_created(writer.handle.append(append(&db, &chat, "more")).await);
    expect_created(writer.handle.append(urgent.clone()).await);
    expect_repeated(writer.handle.start(retried_start(&db.clock, &chat)).await);
    expect_repeated(writer.handle.append(retried_append(&db, &urgent)).await);
    expect_created(writer.handle.append(urgent_append(&db, &chat, "Help!")).await);
    drop(writer.handle);
    writer.task.await.unwrap();

    let mut forwarded = Vec::new();
    writer.committed.recv_many(&mut forwarded, 100).await;
    assert_eq!(forwarded, [chat.event, urgent.urgent_event.unwrap().with_seq(3).into()]);
    let urgent = Envelope::decode(&forwarded[1].payload).unwrap().event.unwrap();
    assert_eq!(urgent.chat().unwrap().seq, 3);

    // They are also in the outbox, leased to the first publisher.
    assert_eq!(db.store.lease_outbox(db.in_s(29), db.in_s(60), 10).await.unwrap(), []);
    let mut left = db.store.lease_outbox(db.in_s(30), db.in_s(60), 10).await.unwrap();
    left.sort_by_key(|event| event.id != forwarded[0].id);
    assert_eq!(left, forwarded);
}

async fn events_stay_in_outbox_when_channel_is_full(db: Db) {
    let (sender, mut committed) = mpsc::channel(1);
    let (handle, task) = IngestWriter::spawn(db.store.clone(), IngestLimits::default(), sender);
    let outcomes = join_all((0..20).map(|_| handle.start(start(&db, "Hello")))).await;
    assert_eq!(outcomes.into_iter().map(expect_created).count(), 20);
    drop(handle);
    task.await.unwrap();
    assert!(committed.recv().await.is_some() && committed.recv().await.is_none());
    assert_eq!(db.store.lease_outbox(db.in_s(60), db.in_s(90), 100).await.unwrap().len(), 20);
}

async fn full_queue_rejects_immediately(db: Db) {
    let limits = IngestLimits { batch_max: 1, queue_max: 3, ..IngestLimits::default() };
    let writer = paused_writer(&db, limits);
    let mut sending = Box::pin(join_all((0..10).map(|_| writer.handle.start(start(&db, "Hello")))));
    assert!(poll!(&mut sending).is_pending(), "queued commands should be pending");
    writer.resume.send(()).unwrap();
    let outcomes = sending.await;
    let stored = outcomes.iter().filter(|outcome| matches!(outcome, Ok(IngestedMessage::Created(_)))).count();
    let rejected = outcomes.iter().filter(|outcome| **outcome == Err(IngestError::Overloaded)).count();
    assert_eq!((stored, rejected), (3, 7));
    assert_eq!(db.count("messages").await, 3);
}

async fn writer_drains_queue_on_shutdown(db: Db) {
    let writer = writer(&db, IngestLimits { batch_max: 7, ..IngestLimits::default() });
    for _ in 0..100 {
        // The client sends and disconnects.
        let mut sending = Box::pin(writer.handle.start(start(&db, "Hello")));
        let _ = poll!(&mut sending);
    }
    drop(writer.handle);
    wait_until("the writer exits", Duration::from_secs(20), async || writer.task.is_finished()).await;
    assert_eq!((db.count("messages").await, db.count("outbox").await), (100, 100));
}

async fn failed_message_does_not_fail_batch(db: Db) {
    let writer = paused_writer(&db, IngestLimits::default());
    let chat = create_chat(&db, "Hello").await;
    // A duplicate event id can only be our own bug, and must not fail the rest of the batch.
    let broken = StartConversation { event: chat.event.clone(), ..start(&db, "broken") };
    let mut starts = Box::pin(join_all(
        [start(&db, "one"), broken, start(&db, "two")].map(|command| writer.handle.start(command)),
    ));
    let mut more = Box::pin(writer.handle.append(append(&db, &chat, "three")));
    assert!(poll!(&mut starts).is_pending() && poll!(&mut more).is_pending());
    writer.resume.send(()).unwrap();

    let [one, broken, two] = <[_; 3]>::try_from(starts.await).unwrap();
    assert_eq!((expect_created(one).body, expect_created(two).body), ("one".to_owned(), "two".to_owned()));
    assert_matches!(broken, Err(IngestError::Unavailable(_)));
    assert_eq!(expect_created(more.await).seq, 2);
    assert_eq!((db.count("conversations").await, db.count("outbox").await), (3, 3));
}

async fn locked_conversation_does_not_block_others(db: Db) {
    if !db.is_postgres() {
        return; // SQLite has no row-level locks.
    }
    let writer = writer(&db, IngestLimits::default());
    let held = create_chat(&db, "Hello").await;
    let free = create_chat(&db, "Hello").await;
    let lock = db.lock_conversation(held.conversation_id).await;

    let mut alone = Box::pin(writer.handle.append(append(&db, &held, "one")));
    assert!(poll!(&mut alone).is_pending());
    expect_created(writer.handle.append(append(&db, &free, "one")).await);

    let paused = paused_writer(&db, IngestLimits::default());
    let mut in_a_batch = Box::pin(paused.handle.append(append(&db, &held, "two")));
    let mut same_batch = Box::pin(paused.handle.append(append(&db, &free, "two")));
    assert!(poll!(&mut in_a_batch).is_pending() && poll!(&mut same_batch).is_pending());
    paused.resume.send(()).unwrap();
    assert_eq!(expect_created(same_batch.await).seq, 3);
    assert!(poll!(&mut alone).is_pending() && poll!(&mut in_a_batch).is_pending());

    drop(lock);
    let numbers = [expect_created(alone.await).seq, expect_created(in_a_batch.await).seq];
    assert_matches!(numbers, [2, 3] | [3, 2]);
}
