//! Under any interleaving, members get every message once and in order.

use std::sync::Arc;
use std::task::{Context, Waker};

use deskbell_domain::conversations::{Author, ConversationStatus};
use deskbell_domain::{ClientMessageId, ConversationId, MessageId, Timestamp};
use deskbell_store::model::conversation::Message;
use deskbell_store::model::live::LiveView;
use proptest::prelude::*;
use tokio::sync::mpsc;
use uuid::Uuid;

use super::{RoomEvent, Rooms, Subscription};
use crate::frame::Frame;
use crate::hint::{ConversationActivity, ConversationHint};
use crate::mailbox::Mailbox;

const CHAT: ConversationId = ConversationId::from_uuid(Uuid::nil());

/// A simulated conversation and its followers.
struct World {
    rooms: Arc<Rooms>,
    to_read: mpsc::Receiver<ConversationId>,
    /// How many messages are committed.
    committed: i64,
    members: Vec<Member>,
}

struct Member {
    mailbox: Arc<Mailbox>,
    subscription: Subscription,
    /// The last sequence number it has; `None` until its first database read.
    known: Option<i64>,
}

#[derive(Clone, Debug)]
enum Step {
    /// A message is committed by this process, by another that sends a hint, or by one whose hint is lost.
    Commit(By),
    /// A late, duplicate or spurious hint.
    Hint(i64),
    /// The updater reads the queued rooms.
    Read,
    /// The updater refreshes all rooms.
    Look,
    /// A member subscribes, without reading yet.
    Enter,
    /// A subscribed member does its first read.
    Settle(usize),
    Leave(usize),
}

#[derive(Clone, Copy, Debug)]
enum By {
    Us,
    Them,
    Nobody,
}

fn message(seq: i64) -> Message {
    Message {
        conversation_id: CHAT,
        seq,
        id: MessageId::from_uuid(Uuid::nil()),
        author: if seq % 3 == 0 { Author::Agent } else { Author::Visitor },
        author_id: None,
        client_message_id: ClientMessageId::from_uuid(Uuid::nil()),
        body: String::new(),
        files: Default::default(),
        created_at: Timestamp::default(),
        recipient_id: None,
        by_text: None,
        auto: None,
    }
}

fn encoder(_: ConversationId, event: RoomEvent<'_>) -> Option<Frame> {
    match event {
        RoomEvent::Message(message) => Some(Frame::json(&message.seq)),
        _ => Some(Frame::json(&"another event")),
    }
}

impl World {
    fn new() -> Self {
        let (sender, to_read) = mpsc::channel(8);
        let rooms = Arc::new(Rooms::new(Box::new(encoder), sender, "epoch"));
        Self { rooms, to_read, committed: 1, members: Vec::new() }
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
            Step::Commit(by) => {
                self.committed += 1;
                match by {
                    By::Us => self.rooms.publish(&message(self.committed)),
                    By::Them => self.hint(self.committed),
                    By::Nobody => {}
                }
            }
            Step::Hint(seq) => self.hint(seq),
            Step::Read => self.read(),
            Step::Look => self.rooms.apply_view(&self.view()),
            Step::Enter => {
                let mailbox = Arc::new(Mailbox::default());
                let subscription = self.rooms.subscribe(CHAT, &mailbox);
                self.members.push(Member { mailbox, subscription, known: None });
            }
            Step::Settle(which) => self.settle(which),
            Step::Leave(which) if !self.members.is_empty() => {
                self.members.swap_remove(which % self.members.len());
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
        while let Ok(id) = self.to_read.try_recv() {
            let Some(after) = self.rooms.begin_reading(id).and_then(|needs| needs.messages_after) else {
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

    fn settle(&mut self, which: usize) {
        let view = self.view();
        let waiting = self.members.iter_mut().filter(|member| member.known.is_none()).nth(which);
        if let Some(member) = waiting {
            let (settled, _) = member.subscription.settle(view);
            assert!(settled.last_seq <= self.committed, "no update is sent for missing data");
            // The member reads these from the database.
            member.known = Some(settled.last_seq);
        }
    }
}

impl Member {
    fn receive(&mut self) {
        let Some(known) = &mut self.known else { return };
        let found = self.mailbox.look(&Context::from_waker(Waker::noop()), true);
        assert_eq!(found.close, None);
        for mail in found.mail {
            if mail.seq > *known {
                assert_eq!(mail.seq, *known + 1, "messages arrive in sequence");
                *known = mail.seq;
            }
        }
    }
}

fn steps() -> impl Strategy<Value = Vec<Step>> {
    let by = prop_oneof![Just(By::Us), Just(By::Them), Just(By::Nobody)];
    let step = prop_oneof![
        4 => by.prop_map(Step::Commit),
        1 => (0_i64..40).prop_map(Step::Hint),
        3 => Just(Step::Read),
        1 => Just(Step::Look),
        1 => Just(Step::Enter),
        2 => (0_usize..3).prop_map(Step::Settle),
        1 => (0_usize..3).prop_map(Step::Leave),
    ];
    prop::collection::vec(step, 1..120)
}

proptest! {
    #[test]
    fn every_member_is_told_every_message_once_and_in_order(steps in steps()) {
        let mut world = World::new();
        for step in &steps {
            world.step(step);
        }
        // A final refresh finds messages whose hints were lost.
        while world.members.iter().any(|member| member.known.is_none()) {
            world.step(&Step::Settle(0));
        }
        world.step(&Step::Look);
        for _ in 0..200 {
            world.step(&Step::Read);
        }
        for member in &world.members {
            prop_assert_eq!(member.known, Some(world.committed));
        }
        world.members.clear();
        prop_assert!(world.rooms.followed().is_empty(), "empty rooms are removed");
    }
}
