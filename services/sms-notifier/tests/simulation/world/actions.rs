//! The actions of each simulated actor.

use deskbell_bus::Event;
use deskbell_domain::conversations::MessageUrgency;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::delivery::{EMAIL, PUSH};
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::team::bearer_token::{TokenHash, VisitorToken};
use deskbell_domain::{ClientMessageId, Clock as _, ConversationId, EventId, MessageId};
use deskbell_events::v1;
use deskbell_events::v1::{ChatEvent, Envelope};
use deskbell_relay::publish_batch;
use deskbell_sms_notifier::consumer::{acknowledge, collect_batch, consume_batch};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::offline_reply::InboundText;
use deskbell_store::{StartConversation, Visitor};
use futures_util::FutureExt as _;

use super::{Chat, ChatHistory, World};

impl World {
    pub(super) async fn start_chat(&mut self) {
        let clock = &*self.clock;
        let conversation_id = ConversationId::mint(clock);
        let event_id = EventId::mint(clock);
        let message_id = MessageId::mint(clock);
        // It takes several emergencies to go over even the smallest daily cap.
        let is_urgent = if self.cap == 1 { self.roll(4) > 0 } else { self.roll(4) == 0 };
        let kind = if is_urgent { NoticeType::UrgentChat } else { NoticeType::NewChat };
        let bytes = self.encode_chat_event(kind, event_id, conversation_id, message_id);
        let event = OutboxEvent { id: event_id, name: kind.as_str().to_owned(), payload: bytes };
        let token_hash = VisitorToken::generate(&mut *self.rng.lock().unwrap()).hash();
        let phone = format!("+44740012345{}", self.started.len());
        let is_by_text = self.is_multi_day && self.started.len() % 2 == 1;
        let token_hash = if is_by_text { TokenHash::NONE } else { token_hash };
        let command = StartConversation {
            conversation_id,
            message_id,
            client_message_id: ClientMessageId::mint(clock),
            token_hash,
            channel: if is_by_text { MessageChannel::Sms } else { MessageChannel::Widget },
            body: "Water is leaking".to_owned(),
            files: Default::default(),
            visitor: Visitor {
                phone: Some(phone.clone()),
                email: Some(format!("customer{}@example.com", self.started.len())),
                ..Visitor::default()
            },
            now: clock.now(),
            repeat_at: self
                .settings
                .new_chat_reminder_at(is_urgent, clock.now())
                .filter(|_| self.is_multi_day),
            urgency: is_urgent.then_some(MessageUrgency::Guessed),
            event: event.clone(),
        };
        let text = InboundText {
            call_state: None,
            consent_at: None,
            emergency_key: None,
            teammate_id: None,
            teammate_name: None,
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
        self.started.push(Chat { event_id, conversation_id, is_external: false });
        if self.is_multi_day {
            let waits = vec![(clock.now(), None)];
            self.histories.insert(conversation_id, ChatHistory { token_hash, messages: 1, waits });
        }
        // Sometimes the process dies before passing its event to the relay.
        if self.roll(4) > 0 {
            self.relay_queue.push(event);
        }
    }

    fn encode_chat_event(
        &self,
        kind: NoticeType,
        event_id: EventId,
        conversation_id: ConversationId,
        message_id: MessageId,
    ) -> Vec<u8> {
        let words = ["Water is leaking", "My door squeaks"][self.started.len() % 2];
        let chat = ChatEvent {
            conversation_id: conversation_id.to_string(),
            message_id: message_id.to_string(),
            seq: 1,
            customer_name: "Maria".to_owned(),
            preview: words.to_owned(),
            quotes: vec![v1::Quote { seq: 1, excerpt: words.to_owned() }],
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
    pub(super) async fn publish_external_event(&mut self) {
        let clock = &*self.clock;
        let conversation_id = ConversationId::mint(clock);
        let event_id = EventId::mint(clock);
        let body = self
            .encode_chat_event(NoticeType::NewChat, event_id, conversation_id, MessageId::mint(clock))
            .into();
        let name = NoticeType::NewChat.as_str().to_owned();
        self.broker.bus.publish(&Event { id: event_id.as_uuid(), name, body }).await.unwrap();
        self.started.push(Chat { event_id, conversation_id, is_external: true });
        self.fault_counts.external_events += 1;
    }

    /// Empties the queue. Events that only the broker had are permanently lost.
    pub(super) async fn lose_disk(&mut self) {
        self.broker.lose_disk();
        self.fault_counts.lost_disks += 1;
        for chat in std::mem::take(&mut self.started) {
            if !chat.is_external || self.is_planned(&chat).await {
                self.started.push(chat);
            }
        }
    }

    pub(super) async fn relay(&mut self) {
        let batch = std::mem::take(&mut self.relay_queue);
        if !batch.is_empty() {
            publish_batch(&self.store, &*self.clock, batch, self.broker.publisher()).await;
        }
    }

    pub(super) async fn sweep(&mut self) {
        self.sweeper.sweep(&self.store, &*self.clock, self.broker.publisher()).await.unwrap();
    }

    pub(super) async fn consume(&mut self) {
        while let Some(Some(first)) = self.broker.events.next().now_or_never() {
            let batch = collect_batch(first, &mut self.broker.events, 64);
            let slots = usize::try_from(self.roll(4)).unwrap();
            match consume_batch(&self.engine, &batch, slots).await {
                Ok(consumed) => {
                    self.leased.extend(consumed.attempts);
                    acknowledge(batch).await;
                }
                Err(_crash) => {
                    drop(batch);
                    self.crash();
                    return;
                }
            }
        }
    }

    pub(super) async fn lease(&mut self) {
        let urgent_only = self.roll(5) == 0;
        let limit = 1 + usize::try_from(self.roll(6)).unwrap();
        let lease = self.engine.lease(limit, urgent_only).await.unwrap();
        self.leased.extend(lease.attempts);
        if self.has_push_devices {
            self.leased.extend(self.push_engine.lease(limit, urgent_only).await.unwrap().attempts);
        }
        if self.is_multi_day {
            self.leased.extend(self.email_engine.lease(limit, urgent_only).await.unwrap().attempts);
        }
    }

    pub(super) async fn send(&mut self) {
        if self.leased.is_empty() {
            return;
        }
        let leased = self.leased.swap_remove(usize::try_from(self.roll(1_000)).unwrap() % self.leased.len());
        let engine = match &*leased.delivery.provider {
            EMAIL => &self.email_engine,
            PUSH => &self.push_engine,
            _ => &self.engine,
        };
        match engine.send(&leased).await {
            Ok(completed) if !leased.delivery.is_text() => engine.settle(&[completed]).await.unwrap(),
            Ok(completed) => self.completed.push(completed),
            Err(_crash) => self.crash(),
        }
    }

    pub(super) async fn settle(&mut self) {
        let batch = std::mem::take(&mut self.completed);
        self.engine.settle(&batch).await.unwrap();
    }

    /// Delivers one pending receipt, possibly before the response to its request.
    pub(super) async fn deliver_receipt(&mut self) -> Result<(), String> {
        let receipt = {
            let mut records = self.provider.records.lock().unwrap();
            if records.receipts.is_empty() {
                return Ok(());
            }
            records.receipts.swap_remove(0)
        };
        if self.completed.iter().any(|completed| completed.attempt_id == receipt.attempt_id) {
            self.provider.records.lock().unwrap().early_receipts += 1;
        }
        let known = self.engine.apply_report(receipt.clone()).await.map_err(|error| error.to_string())?;
        if known {
            Ok(())
        } else {
            Err(format!("a message went out before its attempt was committed: {receipt:?}"))
        }
    }

    pub(super) async fn run_maintenance(&mut self) {
        self.engine.reschedule().await.unwrap();
        self.engine.expire_leases().await.unwrap();
        self.engine.reconcile().await.unwrap();
        self.email_engine.reconcile().await.unwrap();
        self.push_engine.reconcile().await.unwrap();
        self.engine.poll_statuses().await.unwrap();
    }

    /// Simulates a crash: in-memory state is lost, and leases expire.
    pub(super) fn crash(&mut self) {
        self.leased.clear();
        self.completed.clear();
        self.relay_queue.clear();
    }
}
