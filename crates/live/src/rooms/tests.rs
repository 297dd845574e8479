//! Under any interleaving, members get every message once and in order.

use std::sync::Arc;
use std::task::{Context, Waker};

use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ClientMessageId, ConversationId, MessageId, Timestamp};
use deskbell_store::model::conversation::Message;
use deskbell_store::model::widget_state::LiveView;
use proptest::prelude::*;
use tokio::sync::mpsc;
use uuid::Uuid;

use super::{RoomEvent, Rooms, Subscription};
use crate::frame::Frame;
use crate::hint::{ConversationActivity, ConversationHint};
use crate::mailbox::Mailbox;

const CHAT: ConversationId = ConversationId::from_uuid(Uuid::nil());

/// A simulated conversation and its followers.
struct Simulation {
    rooms: Arc<Rooms>,
    read_queue: mpsc::Receiver<ConversationId>,
    /// How many messages are committed.
    committed: i64,
    members: Vec<Member>,
}

struct Member {
    mailbox: Arc<Mailbox>,
    subscription: Subscription,
    /// The last sequence number it has; `None` until its first database read.
    last_seq: Option<i64>,
}

#[derive(Clone, Debug)]
enum Step {
    /// A message is committed by this process, by another that sends a hint, or by one whose hint is lost.
    Commit(Committer),
    /// A late, duplicate or spurious hint.
    Hint(i64),
    /// The updater reads the queued rooms.
    Read,
    /// The updater refreshes all rooms.
    Refresh,
    /// A member subscribes, without reading yet.
    Subscribe,
    /// A subscribed member does its first read.
    Settle(usize),
    Leave(usize),
}

#[derive(Clone, Copy, Debug)]
enum Committer {
    Local,
    Remote,
    RemoteHintLost,
}

fn message(seq: i64) -> Message {
    Message {
        conversation_id: CHAT,
        seq,
        id: MessageId::from_uuid(Uuid::nil()),
        author: if seq % 3 == 0 { Author::Agent } else { Author::Visitor },
        author_id: None,
        author_name: None,
        client_message_id: ClientMessageId::from_uuid(Uuid::nil()),
        body: String::new(),
        files: Default::default(),
        created_at: Timestamp::default(),
        recipient_id: None,
        channel: deskbell_domain::conversations::channel::MessageChannel::Widget,
        privacy: None,
        auto: None,
        is_automated: false,
        removed_at: None,
        urgency: None,
    }
}

fn encoder(_: ConversationId, event: RoomEvent<'_>) -> Option<Frame> {
    match event {
        RoomEvent::Message(message) => Some(Frame::json(&message.seq)),
        _ => Some(Frame::json(&"another event")),
    }
}

impl Simulation {
    fn new() -> Self {
        let (sender, read_queue) = mpsc::channel(8);
        let rooms = Arc::new(Rooms::new(Box::new(encoder), sender, "epoch"));
        Self { rooms, read_queue, committed: 1, members: Vec::new() }
    }

    fn view(&self) -> LiveView {
        LiveView {
            id: CHAT,
            last_seq: self.committed,
            status: ConversationStatus::Waiting,
            urgent_since: None,
            agent: None,
            seen_by_visitor: 0,
            seen_by_agent: 0,
            is_claimed: false,
            safety_seq: None,
            is_opened_by_link: false,
            proven_after: None,
        }
    }

    fn step(&mut self, step: &Step) {
        match *step {
            Step::Commit(committer) => {
                self.committed += 1;
                match committer {
                    Committer::Local => self.rooms.publish(&message(self.committed)),
                    Committer::Remote => self.hint(self.committed),
                    Committer::RemoteHintLost => {}
                }
            }
            Step::Hint(seq) => self.hint(seq),
            Step::Read => self.read(),
            Step::Refresh => self.rooms.apply_view(&self.view()),
            Step::Subscribe => {
                let mailbox = Arc::new(Mailbox::default());
                let subscription = self.rooms.subscribe(CHAT, &mailbox);
                self.members.push(Member { mailbox, subscription, last_seq: None });
            }
            Step::Settle(index) => self.settle(index),
            Step::Leave(index) if !self.members.is_empty() => {
                self.members.swap_remove(index % self.members.len());
            }
            Step::Leave(_) => {}
        }
        self.members.iter_mut().for_each(Member::receive);
    }

    fn hint(&self, seq: i64) {
        self.rooms.apply_hint(ConversationHint {
            conversation_id: CHAT,
            what: ConversationActivity::Message { seq },
        });
    }

    fn read(&mut self) {
        while let Ok(id) = self.read_queue.try_recv() {
            let Some(after) = self.rooms.begin_reading(id).and_then(|plan| plan.messages_after) else {
                continue;
            };
            // Pages of two.
            let page: Vec<Message> = (after + 1..=self.committed).take(2).map(message).collect();
            if page.is_empty() {
                self.rooms.mark_complete(id);
            } else {
                self.rooms.append(id, &page);
            }
        }
    }

    fn settle(&mut self, index: usize) {
        let view = self.view();
        let waiting = self.members.iter_mut().filter(|member| member.last_seq.is_none()).nth(index);
        if let Some(member) = waiting {
            let (settled, _) = member.subscription.settle(view);
            assert!(settled.last_seq <= self.committed, "no update is sent for missing data");
            // The member reads these from the database.
            member.last_seq = Some(settled.last_seq);
        }
    }
}

impl Member {
    fn receive(&mut self) {
        let Some(last_seq) = &mut self.last_seq else { return };
        let pending = self.mailbox.poll(&Context::from_waker(Waker::noop()), true);
        assert_eq!(pending.close, None);
        for queued in pending.frames {
            if queued.seq > *last_seq {
                assert_eq!(queued.seq, *last_seq + 1, "messages arrive in sequence");
                *last_seq = queued.seq;
            }
        }
    }
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let committer =
        prop_oneof![Just(Committer::Local), Just(Committer::Remote), Just(Committer::RemoteHintLost)];
    let step = prop_oneof![
        4 => committer.prop_map(Step::Commit),
        1 => (0_i64..40).prop_map(Step::Hint),
        3 => Just(Step::Read),
        1 => Just(Step::Refresh),
        1 => Just(Step::Subscribe),
        2 => (0_usize..3).prop_map(Step::Settle),
        1 => (0_usize..3).prop_map(Step::Leave),
    ];
    prop::collection::vec(step, 1..120)
}

proptest! {
    #[test]
    fn members_receive_every_message_once_in_order(steps in steps()) {
        let mut simulation = Simulation::new();
        for step in &steps {
            simulation.step(step);
        }
        // A final refresh finds messages whose hints were lost.
        while simulation.members.iter().any(|member| member.last_seq.is_none()) {
            simulation.step(&Step::Settle(0));
        }
        simulation.step(&Step::Refresh);
        for _ in 0..200 {
            simulation.step(&Step::Read);
        }
        for member in &simulation.members {
            prop_assert_eq!(member.last_seq, Some(simulation.committed));
        }
        simulation.members.clear();
        prop_assert!(simulation.rooms.subscribed_ids().is_empty(), "empty rooms are removed");
    }
}
