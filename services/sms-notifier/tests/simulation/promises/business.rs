//! Plays a sequence against the real store and notifier, and tells the oracle what people did and saw.

use std::time::Duration;

use deskbell_domain::conversations::channel::MessageChannel;
use deskbell_domain::conversations::{Author, ReplySource, TextPrivacy};
use deskbell_domain::incoming_calls::{CallOutcome, missed_call_message};
use deskbell_domain::phone::Country;
use deskbell_domain::routing::Group;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{Clock as _, ConversationId, EventId, Timestamp, UserId};
use deskbell_store::model::chat_call::ChatCall;
use deskbell_store::model::conversation::{
    Assignee, Assignment, ChangeOutcome, ConversationChange, NewReply,
};
use deskbell_store::model::event::OutboxEvent;
use tempfile::TempDir;

use super::oracle::Oracle;
use super::timers::Timers;
use super::{Action, Channel, Scenario, Words};
use crate::reply_routing::recording_providers::Received;
use crate::reply_routing::system_under_test::System;
use crate::reply_routing::{CUSTOMERS, STAFF};
use crate::world::setup::{daily, save_settings};

const BETWEEN_ACTIONS: Duration = Duration::from_secs(7);
/// Long enough for a reply to be texted.
const REPLY_TIME: Duration = Duration::from_secs(35);
const JOBS_MAX: usize = 1_000;

pub struct Business {
    pub system: System,
    timers: Timers,
    oracle: Oracle,
    rotation: Group,
    sam: UserId,
    _folder: TempDir,
}

impl Business {
    pub async fn open() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("db").display().to_string();
        let mut system = System::open(&format!("sqlite://{path}"), 10).await;
        system.reset(true).await;
        system.settings.opening_hours = serde_json::from_value(daily("08:00", "18:00")).unwrap();
        system.settings.quiet_hours = serde_json::from_value(daily("21:00", "07:00")).unwrap();
        // The promises must hold by text alone, so no one is called, and Sam's account has no device.
        system.settings.routing.urgent.call_after_min = None;
        let sam = system.store.recipients().await.unwrap()[0].user_id.unwrap();
        system.store.set_can_notify(true, system.clock.now()).await.unwrap();
        let mut timers = Timers::open(&path);
        timers.remove_push_devices();
        let rotation = system.settings.routing.groups[0].clone();
        Self { system, timers, oracle: Oracle::default(), rotation, sam, _folder: folder }
    }

    pub async fn play(&mut self, name: &str, scenario: Scenario, actions: &[Action]) {
        self.begin(name, scenario).await;
        for (tag, action) in actions.iter().enumerate() {
            self.oracle.log(&format!("{action:?} #{tag}#"));
            self.act(scenario, *action, tag).await;
            self.wait(BETWEEN_ACTIONS).await;
        }
        while let Some(deadline) = self.oracle.next_deadline() {
            self.wait(deadline.since(self.now()) + BETWEEN_ACTIONS).await;
        }
        self.end().await;
    }

    pub async fn begin(&mut self, name: &str, scenario: Scenario) {
        // Whole rotations pass, so the same person is on call in a seed however it's run.
        let day = Timestamp::from_utc_day((self.now().utc_day() / 3 + 2) * 3);
        self.system.clock.set(day.plus(Duration::from_hours(scenario.hour)));
        self.system.settings.routing.groups =
            Vec::from_iter(scenario.has_rotation.then(|| self.rotation.clone()));
        self.save_settings().await;
        self.oracle = Oracle::default();
        self.oracle.advance_to(self.now());
        self.oracle.log(&format!("{name}: {scenario:?}"));
    }

    pub async fn end(&mut self) {
        self.system
            .store
            .erase_conversations(&[self.chat()], self.now(), &self.system.entry())
            .await
            .unwrap();
        self.system.chats.clear();
    }

    /// Returns the texts that arrive, instead of having the oracle judge them.
    pub async fn collect_texts(&mut self, duration: Duration) -> Vec<Received> {
        let until = self.now().plus(duration);
        for _ in 0..JOBS_MAX {
            if !self.timers.run_next(&mut self.system, until).await {
                self.system.clock.set(until);
                return std::mem::take(&mut self.system.received.lock().unwrap());
            }
        }
        panic!("a timer never stops firing");
    }

    async fn act(&mut self, scenario: Scenario, action: Action, tag: usize) {
        match action {
            Action::Write(words) => self.write(scenario, words, tag).await,
            Action::Read => drop(self.read().await),
            Action::ReplyInPanel => self.reply(scenario, None, tag).await,
            Action::ReplyByText(staff) => self.reply(scenario, Some(staff), tag).await,
            Action::ClaimInPanel => {
                let outcome = self.change(ConversationChange::Claim(self.sam)).await;
                self.oracle.claimed(0, matches!(outcome, ChangeOutcome::Done(_)));
            }
            Action::ClaimByText(staff) => self.claim_by_text(staff).await,
            Action::Assign(staff) => self.assign(staff).await,
            Action::Release => {
                self.change(ConversationChange::Release).await;
                self.oracle.handed_off();
            }
            Action::Transfer => self.transfer().await,
            Action::Speak(staff) => {
                let seen = self.read().await;
                let by = Assignee::Recipient(self.system.staff[staff]);
                let call = ChatCall::new(CallOutcome::Spoke, by, STAFF[staff].0, self.now());
                self.system.store.log_outgoing_call(self.chat(), &call, by, seen).await.unwrap();
                self.oracle.reached_customer(staff);
            }
            Action::NoReplyNeeded => {
                let seen = self.read().await;
                self.change(ConversationChange::NoReplyNeeded { seen }).await;
                self.oracle.ended_wait();
            }
            Action::AutomaticReply => {
                let reply = self.system.new_reply(self.chat(), "Created ticket 4412");
                let reply =
                    NewReply { author_id: Some(self.sam), source: ReplySource::AutomaticToken, ..reply };
                self.system.store.create_reply(&reply).await.unwrap();
            }
            Action::MarkUrgent => {
                self.read().await;
                self.change(ConversationChange::MarkUrgent).await;
                self.oracle.marked_urgent();
            }
            Action::NotUrgentInPanel => {
                let seen = self.read().await;
                self.change(ConversationChange::NotUrgent { seen }).await;
                self.oracle.marked_not_urgent();
            }
            Action::NotUrgentByText(staff) => self.not_urgent_by_text(staff).await,
            Action::ItCanWait => self.say_it_can_wait(scenario).await,
            Action::Close => {
                let seen = Some(self.read().await);
                self.change(ConversationChange::Close { seen, request_rating: false }).await;
                self.oracle.closed();
            }
            Action::SaveSettings => {
                self.save_settings().await;
                self.system.engines[0].reschedule().await.unwrap();
            }
            Action::WaitMinutes(minutes) => self.wait(Duration::from_mins(minutes)).await,
        }
    }

    async fn write(&mut self, scenario: Scenario, words: Words, tag: usize) {
        // In other chats, these may accept an ordinary emergency offer, which is no part of the promises.
        if matches!(words, Words::CannotWait | Words::Yes) && !self.oracle.was_just_lowered() {
            return;
        }

        let text = words.text(tag);
        self.oracle.customer_wrote(words, &text, scenario.channel);
        let is_spoken = scenario.channel == Channel::Call && !matches!(words, Words::Okay | Words::Thanks);
        let body = if is_spoken { missed_call_message(&text) } else { text };
        self.send(scenario, &body).await;
    }

    pub async fn send(&mut self, scenario: Scenario, body: &str) {
        if scenario.channel == Channel::Sms {
            return self.system.customer_text(customer(scenario), body).await;
        }

        let (token, privacy) = credentials(scenario);
        match self.system.chat_of(customer(scenario)) {
            Some(id) => self.system.append(id, token, privacy, body).await,
            None => {
                let channel = match scenario.channel {
                    Channel::Widget => MessageChannel::Widget,
                    Channel::Form => MessageChannel::Form,
                    Channel::Sms => MessageChannel::Sms,
                    Channel::Call => MessageChannel::Call,
                };
                self.system.start(customer(scenario), channel, body).await
            }
        };
    }

    /// Returns the last message's number.
    async fn read(&mut self) -> i64 {
        let store = &self.system.store;
        let seq = store.conversation(self.chat()).await.unwrap().unwrap().last_seq;
        store.mark_seen(self.chat(), Author::Agent, seq).await.unwrap();
        self.oracle.read();
        seq
    }

    async fn reply(&mut self, scenario: Scenario, by_text: Option<usize>, tag: usize) {
        let body = format!("On my way #{tag}#");
        let (name, phone) = CUSTOMERS[customer(scenario)];
        match by_text {
            Some(staff) if self.oracle.can_reply(staff) => {
                self.system.text(STAFF[staff].1, &format!("{name}: {body}")).await;
            }
            Some(_) => return,
            None => {
                self.oracle.read();
                let reply =
                    NewReply { author_id: Some(self.sam), ..self.system.new_reply(self.chat(), &body) };
                self.system.store.create_reply(&reply).await.unwrap();
            }
        }
        let was_waiting = self.oracle.is_waiting;
        self.oracle.replied(by_text.unwrap_or(0));
        self.wait(REPLY_TIME).await;
        if !self.oracle.last_text_to(phone.unwrap()).contains(&body) {
            // A mobile's reply may only be held until morning.
            self.oracle.reply_did_not_arrive(was_waiting && scenario.has_landline);
        }
    }

    async fn claim_by_text(&mut self, staff: usize) {
        if !self.oracle.was_woken(staff) {
            return;
        }
        let phone = STAFF[staff].1;
        self.system.text(phone, "1").await;
        self.wait(Duration::ZERO).await;
        self.oracle.claimed(staff, self.oracle.last_text_to(phone).contains("you claimed"));
    }

    async fn not_urgent_by_text(&mut self, staff: usize) {
        if !self.oracle.was_woken(staff) {
            return;
        }
        let phone = STAFF[staff].1;
        self.system.text(phone, "0").await;
        self.wait(Duration::ZERO).await;
        let words = self
            .oracle
            .last_text_to(phone)
            .split_once("can wait, text \"")
            .and_then(|(_, rest)| rest.split_once('"'))
            .map(|(words, _)| words.to_owned());
        self.oracle.require(words.is_some(), "0 asked nothing");
        self.wait(BETWEEN_ACTIONS).await;
        self.system.text(phone, &words.unwrap()).await;
        self.wait(Duration::ZERO).await;
        if self.oracle.last_text_to(phone).contains("marked not urgent") {
            self.oracle.require(!self.oracle.has_unseen_emergency(), "it covered an unseen urgent message");
            self.oracle.marked_not_urgent();
        }
    }

    async fn say_it_can_wait(&mut self, scenario: Scenario) {
        let (_, privacy) = credentials(scenario);
        let System { store, settings, .. } = &self.system;
        let chat = store.conversation(self.chat()).await.unwrap().unwrap();
        let from = privacy.map_or(MessageChannel::Widget, |_| MessageChannel::Sms);
        if store.may_customer_correct(&chat, from, settings, self.now()).await.unwrap() {
            self.send(scenario, "LATER").await;
            let message = self.system.messages(chat.id).await.pop().unwrap();
            self.system.store.correct_by_customer(&message, &self.system.settings, self.now()).await.unwrap();
            self.oracle.said_it_can_wait(scenario.channel);
        }
    }

    async fn assign(&mut self, staff: usize) {
        let System { store, clock, .. } = &self.system;
        let to = Assignee::Recipient(self.system.staff[staff]);
        let assignment =
            Assignment { by: self.sam, by_name: "Sam", to: Some(to), is_online: false, details: None };
        let before = store.conversation(self.chat()).await.unwrap();
        let entry = self.system.entry();
        let after = store.assign_conversation(self.chat(), assignment, &entry, &**clock, Country::US).await;
        // Choosing the current assignee again does nothing.
        if after.unwrap() != before {
            self.oracle.assigned(staff);
        }
    }

    /// The group's own notification is left out, so escalation can't depend on it.
    async fn transfer(&mut self) {
        let System { store, clock, .. } = &self.system;
        let event =
            OutboxEvent { id: EventId::mint(&**clock), name: "new_chat".to_owned(), payload: Vec::new() };
        store
            .transfer_to_group(
                self.chat(),
                self.rotation.id,
                &event,
                &self.system.entry(),
                self.now(),
                Country::US,
            )
            .await
            .unwrap();
        self.oracle.handed_off();
    }

    async fn change(&self, change: ConversationChange) -> ChangeOutcome {
        self.system.store.change_conversation(self.chat(), change, &self.system.entry()).await.unwrap()
    }

    async fn save_settings(&self) {
        save_settings(&self.system.store, &self.system.clock, &self.system.settings).await;
    }

    async fn wait(&mut self, duration: Duration) {
        let until = self.now().plus(duration);
        for _ in 0..JOBS_MAX {
            if !self.timers.run_next(&mut self.system, until).await {
                self.system.clock.set(until);
                return self.oracle.advance_to(until);
            }
            self.oracle.advance_to(self.now());
            for text in self.system.received.lock().unwrap().drain(..) {
                self.oracle.phone_showed(text);
            }
        }
        self.oracle.require(false, "a timer never stops firing");
    }

    fn chat(&self) -> ConversationId {
        self.system.chats[0].1
    }

    fn now(&self) -> Timestamp {
        self.system.clock.now()
    }
}

const fn customer(scenario: Scenario) -> usize {
    if scenario.has_landline { 2 } else { 0 }
}

const fn credentials(scenario: Scenario) -> (TokenHash, Option<TextPrivacy>) {
    match scenario.channel {
        Channel::Widget => (TokenHash::from_bytes([1; 32]), None),
        Channel::Form => (TokenHash::NONE, Some(TextPrivacy::Withheld)),
        Channel::Sms | Channel::Call => (TokenHash::NONE, Some(TextPrivacy::Shown)),
    }
}
