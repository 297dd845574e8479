//! Stores and reads customers' messages the way chat-api does.

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::markers::MISSED_CALL_PREFIX;
use deskbell_domain::conversations::no_reply_needed::{is_acknowledgment, needs_no_reply};
use deskbell_domain::conversations::{MessageUrgency, ReplySource, TextPrivacy};
use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::urgency::can_wait::says_it_can_wait;
use deskbell_domain::urgency::detect::{PhoneMessage, Urgency, detect_urgency};
use deskbell_domain::urgency::offer::says_it_cannot_wait;
use deskbell_domain::{ClientMessageId, Clock as _, ConversationId, EventId, MessageId};
use deskbell_events::NewEvent;
use deskbell_events::v1::{ChatEvent, Event, Quote};
use deskbell_store::model::conversation::{Assignee, Message, NewReply};
use deskbell_store::model::event::OutboxEvent;
use deskbell_store::model::new_text::{NewText, NewTextOutcome};
use deskbell_store::{AppendMessage, StartConversation, Visitor};

use super::CUSTOMERS;
use super::system_under_test::System;

impl System {
    pub fn chat_of(&self, customer: usize) -> Option<ConversationId> {
        self.chats.iter().find(|(owner, _)| *owner == customer).map(|(_, id)| *id)
    }

    pub async fn messages(&self, id: ConversationId) -> Vec<Message> {
        self.store.messages(id, 0, 100).await.unwrap().messages
    }

    /// Sends a widget message with the customer's unverified phone number, then leaves the page. Without a widget, texts.
    pub async fn write(&mut self, customer: usize, body: &str) {
        let token = TokenHash::from_bytes([1; 32]);
        match self.chat_of(customer) {
            Some(id) if self.store.chat_source(id).await.unwrap().is_phone() => {
                return self.customer_text(customer, body).await;
            }
            Some(id) => self.append(id, token, None, body).await,
            None => self.start(customer, MessageChannel::Widget, body).await,
        };
    }

    pub async fn customer_text(&mut self, customer: usize, body: &str) {
        self.text(CUSTOMERS[customer].1.unwrap(), body).await;
        let text = self.store.inbound_texts(self.clock.now(), 1).await.unwrap().remove(0);
        let id = match self.store.find_chat_for_text(&text, Country::US).await.unwrap() {
            Some(chat) => {
                let message = PhoneMessage {
                    body,
                    received_at: text.received_at,
                    emergency_key: None,
                    follows_offer: chat.has_urgent_offer,
                    was_lowered: chat.was_lowered,
                    replied_at: chat.replied_at,
                };
                let urgency = message.urgency(&self.settings, self.clock.now());
                self.append_with_urgency(chat.id, chat.token_hash, Some(chat.privacy), body, urgency).await
            }
            None => self.start(customer, phone_channel(body), body).await,
        };
        let message = self.messages(id).await.pop().unwrap();
        self.store.settle_text(&text, &message, self.clock.now()).await.unwrap();
    }

    pub async fn reply_in_panel(&self, customer: usize, body: &str) {
        let Some(conversation_id) = self.chat_of(customer) else { return };
        self.store.create_reply(&self.new_reply(conversation_id, body)).await.unwrap();
    }

    /// Returns false if the customer can't be texted.
    pub async fn text_first(&mut self, staff: usize, customer: usize, body: &str) -> bool {
        let (name, phone) = CUSTOMERS[customer];
        let id = ConversationId::mint(&*self.clock);
        let text = NewText {
            phone: PhoneNumber::from_e164_stored(phone.unwrap()).unwrap(),
            name: Some(name.to_owned()),
            reply: NewReply { recipient_id: Some(self.staff[staff]), ..self.new_reply(id, body) },
            sender: Assignee::Recipient(self.staff[staff]),
            source: ReplySource::Person,
            consent: Some(self.entry()),
            default_country: Country::US,
        };
        let NewTextOutcome::Created(message) = self.store.send_new_text(&text).await.unwrap() else {
            return false;
        };
        self.chats.extend((message.conversation_id == id).then_some((customer, id)));
        true
    }

    pub fn new_reply(&self, conversation_id: ConversationId, body: &str) -> NewReply {
        NewReply {
            conversation_id,
            id: MessageId::mint(&*self.clock),
            client_message_id: ClientMessageId::mint(&*self.clock),
            author_id: None,
            recipient_id: None,
            body: body.to_owned(),
            files: Default::default(),
            last_seen_seq: None,
            source: ReplySource::Person,
            now: self.clock.now(),
        }
    }

    pub async fn start(&mut self, customer: usize, channel: MessageChannel, body: &str) -> ConversationId {
        let has_token = channel == MessageChannel::Widget;
        let clock = &*self.clock;
        let now = self.clock.now();
        let urgent = self.is_urgent(body);
        let id = ConversationId::mint(clock);
        let event_id = EventId::mint(clock);
        let (name, phone) = CUSTOMERS[customer];
        let chat = ChatEvent {
            conversation_id: id.to_string(),
            seq: 1,
            customer_name: name.to_owned(),
            preview: body.to_owned(),
            quotes: vec![Quote { seq: 1, excerpt: body.to_owned() }],
            ..ChatEvent::default()
        };
        let event = if urgent { Event::UrgentChat(chat) } else { Event::NewChat(chat) };
        let event = OutboxEvent::from(NewEvent::new(event_id, now, event));
        self.events.push(event.payload.clone());
        let start = StartConversation {
            conversation_id: id,
            message_id: MessageId::mint(clock),
            client_message_id: ClientMessageId::mint(clock),
            token_hash: if has_token { TokenHash::from_bytes([1; 32]) } else { TokenHash::NONE },
            channel,
            body: body.to_owned(),
            files: Default::default(),
            visitor: Visitor {
                name: Some(name.to_owned()),
                phone: phone.map(str::to_owned),
                ..Visitor::default()
            },
            now,
            repeat_at: self.settings.new_chat_reminder_at(urgent, now),
            urgency: urgent.then_some(MessageUrgency::Guessed),
            event,
        };
        self.store.start_conversation(start).await.unwrap();
        self.chats.push((customer, id));
        id
    }

    pub async fn append(
        &mut self,
        id: ConversationId,
        token_hash: TokenHash,
        privacy: Option<TextPrivacy>,
        body: &str,
    ) -> ConversationId {
        let raises_again = says_it_cannot_wait(body)
            && self.store.recently_lowered_at(id, self.clock.now()).await.unwrap().is_some();
        let urgency = detect_urgency(body, raises_again, &self.settings);
        self.append_with_urgency(id, token_hash, privacy, body, urgency).await
    }

    async fn append_with_urgency(
        &mut self,
        id: ConversationId,
        token_hash: TokenHash,
        privacy: Option<TextPrivacy>,
        body: &str,
        urgency: Option<Urgency>,
    ) -> ConversationId {
        let urgent_event = if urgency.is_some() { Some(self.urgent_event(id, body).await) } else { None };
        let urgent_bytes = urgent_event.clone().map(NewEvent::encode);
        let correction = says_it_can_wait(body).then_some(MessageUrgency::Withdrawn);
        let message = AppendMessage {
            conversation_id: id,
            message_id: MessageId::mint(&*self.clock),
            client_message_id: ClientMessageId::mint(&*self.clock),
            token_hash,
            body: body.to_owned(),
            files: Default::default(),
            now: self.clock.now(),
            channel: privacy.map_or(MessageChannel::Widget, |_| phone_channel(body)),
            privacy,
            needs_reply: !needs_no_reply(body) && correction.is_none(),
            is_acknowledgment: is_acknowledgment(body),
            raises_priority: false,
            can_roll_over: false,
            urgency: urgency.map(Into::into).or(correction),
            urgent_event,
        };
        self.store.append_message(message).await.unwrap();
        if let Some(bytes) = urgent_bytes
            && self.store.conversation(id).await.unwrap().unwrap().urgent_since == Some(self.clock.now())
        {
            self.events.push(bytes);
        }
        id
    }

    fn is_urgent(&self, body: &str) -> bool {
        self.settings.urgent_words.matches(body).is_some()
    }

    async fn urgent_event(&self, id: ConversationId, body: &str) -> NewEvent {
        let chat = self.store.conversation(id).await.unwrap().unwrap();
        let earlier = self.store.unanswered_messages(&chat, self.clock.now()).await.unwrap();
        let messages =
            earlier.iter().map(|message| (message.seq, &*message.body)).chain([(chat.last_seq + 1, body)]);
        let quote = |(seq, body): (i64, &str)| Quote { seq: seq.unsigned_abs(), excerpt: body.to_owned() };
        let event = Event::UrgentChat(ChatEvent {
            conversation_id: id.to_string(),
            seq: chat.last_seq.unsigned_abs() + 1,
            customer_name: chat.name.unwrap(),
            quotes: messages.map(quote).collect(),
            ..ChatEvent::default()
        });
        NewEvent::new(EventId::mint(&*self.clock), self.clock.now(), event)
    }
}

fn phone_channel(body: &str) -> MessageChannel {
    if body.starts_with(MISSED_CALL_PREFIX) { MessageChannel::Call } else { MessageChannel::Sms }
}
