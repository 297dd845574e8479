//! The actions of each simulated actor.

use std::sync::Arc;

use deskbell_bus::Event;
use deskbell_domain::delivery::{MAIL, PUSH};
use deskbell_domain::notices::kind::NoticeType;
use deskbell_domain::people::token::{TokenHash, VisitorToken};
use deskbell_domain::{ClientMessageId, Clock as _, ConversationId, EventId, MessageId};
use deskbell_events::v1;
use deskbell_events::v1::{ChatEvent, Envelope};
use deskbell_relay::forward;
use deskbell_sms_notifier::consumer::{acknowledge, gather, take_up};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::reach::InboundText;
use deskbell_store::{PendingEvent, StartConversation, Visitor};
use futures_util::FutureExt as _;

use super::{Chat, Talk, World};

impl World {
    pub(super) async fn start_chat(&mut self) {
        let clock = &*self.clock;
        let (conversation_id, event_id) = (ConversationId::mint(clock), EventId::mint(clock));
        let message_id = MessageId::mint(clock);
        let is_urgent = self.draw(4) == 0;
        let kind = if is_urgent { NoticeType::UrgentChat } else { NoticeType::NewChat };
        let bytes = self.new_chat(kind, event_id, conversation_id, message_id);
        let event = PendingEvent { event_id, name: kind.as_str(), encode: Arc::new(move |_| bytes.clone()) };
        let token_hash = VisitorToken::generate(&mut *self.rng.lock().unwrap()).hash();
        let phone = format!("+44740012345{}", self.started.len());
        let is_by_text = self.days_pass && self.started.len() % 2 == 1;
        let token_hash = if is_by_text { TokenHash::NONE } else { token_hash };
        let command = StartConversation {
            conversation_id,
            message_id,
            client_message_id: ClientMessageId::mint(clock),
            token_hash,
            body: "Water is leaking".to_owned(),
            files: Default::default(),
            visitor: Visitor {
                phone: Some(phone.clone()),
                email: Some(format!("customer{}@example.com", self.started.len())),
                ..Visitor::default()
            },
            now: clock.now(),
            unassigned_due_at: self
                .settings
                .new_chat_reminder_at(is_urgent, clock.now())
                .filter(|_| self.days_pass),
            urgent: is_urgent,
            event: event.clone(),
        };
        let text = InboundText {
            id: command.client_message_id,
            phone,
            body: command.body.clone(),
            files: Default::default(),
            received_at: command.now,
        };
        self.store.start_conversation(command).await.unwrap();
        if is_by_text {
            let first = self.store.messages(conversation_id, 0, 1).await.unwrap().messages.remove(0);
            self.store.settle_text(&text, &first, clock.now()).await.unwrap();
        }
        self.started.push(Chat { event_id, conversation_id, stranger: false });
        if self.days_pass {
            let waits = vec![(clock.now(), None)];
            self.talks.insert(conversation_id, Talk { token_hash, messages: 1, waits });
        }
        // Sometimes the process dies before passing its event to the relay.
        if self.draw(4) > 0 {
            let payload = (event.encode)(1);
            self.handed_over.push(OutboxEvent { id: event_id, name: event.name.to_owned(), payload });
        }
    }

    fn new_chat(
        &self,
        kind: NoticeType,
        event_id: EventId,
        conversation_id: ConversationId,
        message_id: MessageId,
    ) -> Vec<u8> {
        let chat = ChatEvent {
            conversation_id: conversation_id.to_string(),
            message_id: message_id.to_string(),
            seq: 1,
            customer_name: "Maria".to_owned(),
            preview: ["Water is leaking", "My door squeaks"][self.started.len() % 2].to_owned(),
            emergency_share: i32::try_from(self.started.len() % 3).unwrap(),
            ..ChatEvent::default()
        };
        let event = match kind {
            NoticeType::UrgentChat => v1::Event::UrgentChat(chat),
            _ => v1::Event::NewChat(chat),
        };
        Envelope::new(event_id.as_uuid(), self.clock.now().as_micros(), event).encode_to_bytes().to_vec()
    }

    /// Another program publishes an event; once it is confirmed, we are responsible for it.
    pub(super) async fn hear_from_a_stranger(&mut self) {
        let clock = &*self.clock;
        let (conversation_id, event_id) = (ConversationId::mint(clock), EventId::mint(clock));
        let body =
            self.new_chat(NoticeType::NewChat, event_id, conversation_id, MessageId::mint(clock)).into();
        let name = NoticeType::NewChat.as_str().to_owned();
        self.broker.bus.publish(&Event { id: event_id.as_uuid(), name, body }).await.unwrap();
        self.started.push(Chat { event_id, conversation_id, stranger: true });
        self.totals.strangers += 1;
    }

    /// Empties the queue. Events that only the broker had are permanently lost.
    pub(super) async fn lose_disk(&mut self) {
        self.broker.lose_disk();
        self.totals.lost_disks += 1;
        for chat in std::mem::take(&mut self.started) {
            if !chat.stranger || self.is_planned(&chat).await {
                self.started.push(chat);
            }
        }
    }

    pub(super) async fn relay(&mut self) {
        let batch = std::mem::take(&mut self.handed_over);
        if !batch.is_empty() {
            forward(&self.store, &*self.clock, batch, self.broker.publisher()).await;
        }
    }

    pub(super) async fn sweep(&mut self) {
        self.sweeper.sweep(&self.store, &*self.clock, self.broker.publisher()).await.unwrap();
    }

    pub(super) async fn consume(&mut self) {
        while let Some(Some(first)) = self.broker.events.next().now_or_never() {
            let batch = gather(first, &mut self.broker.events, 64);
            let slots = usize::try_from(self.draw(4)).unwrap();
            match take_up(&self.engine, &batch, slots).await {
                Ok(taken) => {
                    self.claimed.extend(taken.attempts);
                    acknowledge(batch).await;
                }
                Err(_crash) => {
                    drop(batch);
                    self.die();
                    return;
                }
            }
        }
    }

    pub(super) async fn claim(&mut self) {
        let urgent_only = self.draw(5) == 0;
        let limit = 1 + usize::try_from(self.draw(6)).unwrap();
        let claim = self.engine.claim(limit, urgent_only).await.unwrap();
        self.claimed.extend(claim.attempts);
        if self.has_apps {
            self.claimed.extend(self.push_engine.claim(limit, urgent_only).await.unwrap().attempts);
        }
        if self.days_pass {
            self.claimed.extend(self.mail_engine.claim(limit, urgent_only).await.unwrap().attempts);
        }
    }

    pub(super) async fn send(&mut self) {
        if self.claimed.is_empty() {
            return;
        }
        let claimed =
            self.claimed.swap_remove(usize::try_from(self.draw(1_000)).unwrap() % self.claimed.len());
        let engine = match &*claimed.delivery.provider {
            MAIL => &self.mail_engine,
            PUSH => &self.push_engine,
            _ => &self.engine,
        };
        match engine.send(&claimed).await {
            Ok(ended) if !claimed.delivery.is_text() => engine.settle(&[ended]).await.unwrap(),
            Ok(ended) => self.ended.push(ended),
            Err(_crash) => self.die(),
        }
    }

    pub(super) async fn settle(&mut self) {
        let batch = std::mem::take(&mut self.ended);
        self.engine.settle(&batch).await.unwrap();
    }

    /// Delivers one pending receipt, possibly before the response to its request.
    pub(super) async fn receipt(&mut self) -> Result<(), String> {
        let receipt = {
            let mut records = self.provider.records.lock().unwrap();
            if records.receipts.is_empty() {
                return Ok(());
            }
            records.receipts.swap_remove(0)
        };
        if self.ended.iter().any(|ended| ended.attempt_id == receipt.attempt_id) {
            self.provider.records.lock().unwrap().early += 1;
        }
        let known = self.engine.report(receipt.clone()).await.map_err(|error| error.to_string())?;
        if known {
            Ok(())
        } else {
            Err(format!("a message went out before its attempt was committed: {receipt:?}"))
        }
    }

    pub(super) async fn keep(&mut self) {
        self.engine.reschedule().await.unwrap();
        self.engine.expire().await.unwrap();
        self.engine.reconcile().await.unwrap();
        self.mail_engine.reconcile().await.unwrap();
        self.push_engine.reconcile().await.unwrap();
        self.engine.ask().await.unwrap();
    }

    /// Simulates a crash: in-memory state is lost, and leases expire.
    pub(super) fn die(&mut self) {
        self.claimed.clear();
        self.ended.clear();
        self.handed_over.clear();
    }
}
