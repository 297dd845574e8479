//! Simulates several days: business hours, quiet hours, follow-up messages, replies, and reminders.

use std::collections::HashMap;
use std::time::Duration;

use deskbell_domain::conversations::ReplySource;
use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, Clock as _, ConversationId, MessageId, Timestamp};
use deskbell_store::AppendMessage;
use deskbell_store::model::conversation::{ConversationChange, NewReply};
use deskbell_store::model::settings_and_audit::AuditEntry;

use super::World;
use super::setup::daily;

const HOUR: Duration = Duration::from_secs(3_600);
/// The idle period at the end: two mornings, since reminders missed within a step are sent as one.
pub const IDLE_PERIOD: Duration = HOUR.saturating_mul(42);
/// Clock step during the idle period.
const IDLE_STEP: Duration = HOUR.saturating_mul(2);

pub struct ChatHistory {
    pub token_hash: TokenHash,
    pub messages: usize,
    /// Start and end of each wait.
    pub waits: Vec<(Timestamp, Option<Timestamp>)>,
}

pub type ChatHistories = HashMap<ConversationId, ChatHistory>;

pub fn with_hours(settings: NotificationSettings) -> NotificationSettings {
    NotificationSettings {
        opening_hours: serde_json::from_value(daily("08:00", "18:00")).unwrap(),
        quiet_hours: serde_json::from_value(daily("21:00", "07:00")).unwrap(),
        country: "GB".parse().ok(),
        ..settings
    }
}

impl World {
    /// Randomly adds a visitor message or a reply, and sometimes skips ahead a few hours.
    pub(super) async fn simulate_activity(&mut self) {
        match self.roll(4) {
            0 => self.append_visitor_message().await,
            1 => self.reply().await,
            _ => {}
        }
        self.check_waits().await;
        self.send_offline_replies().await;
        if self.roll(5) == 0 {
            self.clock.advance(HOUR * self.roll(8));
        }
    }

    fn random_chat(&self) -> Option<ConversationId> {
        let chats: Vec<_> = self.started.iter().filter(|chat| !chat.is_external).collect();
        let number = usize::try_from(self.roll(1_000)).unwrap();
        (!chats.is_empty()).then(|| chats[number % chats.len()].conversation_id)
    }

    async fn append_visitor_message(&mut self) {
        let Some(id) = self.random_chat() else { return };
        let clock = &*self.clock;
        let now = self.clock.now();
        let history = self.histories.get_mut(&id).unwrap();
        let command = AppendMessage {
            conversation_id: id,
            message_id: MessageId::mint(clock),
            client_message_id: ClientMessageId::mint(clock),
            token_hash: history.token_hash,
            body: "And tomorrow?".to_owned(),
            files: Default::default(),
            now,
            needs_reply: true,
            is_acknowledgment: false,
            raises_priority: false,
            can_roll_over: false,
            urgency: None,
            privacy: None,
            channel: MessageChannel::Widget,
            urgent_event: None,
        };
        self.store.append_message(command).await.unwrap();
        history.messages += 1;
        if history.waits.last().is_none_or(|(_, until)| until.is_some()) {
            history.waits.push((now, None));
        }
    }

    async fn reply(&mut self) {
        let Some(id) = self.random_chat() else { return };
        let number = usize::try_from(self.roll(4)).unwrap();
        let clock = &*self.clock;
        let now = self.clock.now();
        let reply = NewReply {
            conversation_id: id,
            id: MessageId::mint(clock),
            client_message_id: ClientMessageId::mint(clock),
            author_id: None,
            recipient_id: self.recipients.get(number).map(|recipient| recipient.id),
            body: format!("On my way, {}", self.histories[&id].messages),
            files: Default::default(),
            last_seen_seq: None,
            source: ReplySource::Person,
            now,
        };
        self.store.create_reply(&reply).await.unwrap();
        let history = self.histories.get_mut(&id).unwrap();
        history.messages += 1;
        history.end_wait(now);
    }

    pub(super) async fn check_waits(&mut self) {
        let clock = &*self.clock;
        let now = self.clock.now();
        let lease_until = now.plus(Duration::from_secs(30));
        let raised = self.store.check_waits(now, lease_until, 100, Country::US, clock).await.unwrap().events;
        // Sometimes the process dies before passing its events to the relay.
        if self.roll(4) > 0 {
            self.relay_queue.extend(raised);
        }
    }

    /// No customer is on the website, so every reply is sent by text or email.
    pub(super) async fn send_offline_replies(&self) {
        let store = &self.store;
        let clock = &*self.clock;
        for id in store.unseen_replies_due(clock.now(), 100).await.unwrap() {
            store.check_unseen_replies(id, clock, Country::US, None).await.unwrap();
        }
        for text in store.undelivered_replies(100).await.unwrap() {
            store.follow_up_undelivered(&text, clock, Country::US).await.unwrap();
        }
    }

    /// Leases all due notices as fast as the rate limit allows.
    pub(super) async fn lease_all(&mut self) {
        for engine in [&self.engine, &self.email_engine, &self.push_engine] {
            loop {
                let lease = engine.lease(100, false).await.unwrap();
                self.leased.extend(lease.attempts);
                let Some(until) = lease.wait_until else { break };
                self.clock.set(until);
            }
        }
    }

    /// Idles for `IDLE_PERIOD`, then closes all conversations.
    pub(super) async fn idle_then_close(&mut self) -> Result<(), String> {
        let end = self.clock.now().plus(IDLE_PERIOD);
        while self.clock.now() < end {
            self.clock.advance(IDLE_STEP);
            self.fault_free_round().await?;
            self.fault_free_round().await?;
        }
        let clock = &*self.clock;
        let now = self.clock.now();
        for (id, history) in &mut self.histories {
            let entry = AuditEntry::new(clock, "owner", "conversation.close");
            let close = ConversationChange::Close { seen: None, request_rating: true };
            self.store.change_conversation(*id, close, &entry).await.unwrap();
            history.end_wait(now);
        }
        Ok(())
    }
}

impl ChatHistory {
    fn end_wait(&mut self, now: Timestamp) {
        if let Some((_, until @ None)) = self.waits.last_mut() {
            *until = Some(now);
        }
    }
}
