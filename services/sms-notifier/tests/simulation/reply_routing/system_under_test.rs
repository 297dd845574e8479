//! The real store, notifier and background steps, on a manual clock.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use deskbell_domain::delivery::{CALL, PUSH, ProviderStatus, TWILIO};
use deskbell_domain::phone::{Country, PhoneNumber};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::SessionToken;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::{
    AttemptId, Clock as _, ConversationId, EventId, GroupId, ManualClock, RecipientId, TimeOffId,
};
use deskbell_sms_notifier::engine::{AttemptReport, Engine, RawEvent};
use deskbell_sms_notifier::fault_injection::Faults;
use deskbell_sms_notifier::providers::ReceivedSms;
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::inbound_sms::SmsKeyword;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::staff_text::SettleStaffText;
use deskbell_store::{Store, StoreOptions};
use serde_json::json;

use super::recording_providers::{Phones, Received};
use super::{CUSTOMERS, MOBILES, STAFF};
use crate::world::push_devices::user_with_device;
use crate::world::setup::{engine_options, recipient, save_settings};

const DAY: Duration = Duration::from_secs(86_400);
const BATCH: i64 = 100;

pub struct System {
    pub store: Store,
    pub clock: Arc<ManualClock>,
    pub settings: NotificationSettings,
    /// Every chat, with the index of its customer.
    pub chats: Vec<(usize, ConversationId)>,
    /// Encoded events that the notifier hasn't seen yet.
    pub events: Vec<Vec<u8>>,
    pub staff: Vec<RecipientId>,
    /// For texts, push notifications and calls.
    pub engines: [Engine; 3],
    pub received: Arc<Mutex<Vec<Received>>>,
}

impl System {
    pub async fn new() -> Self {
        Self::open("sqlite::memory:", 0).await
    }

    /// A `texts_max` of 0 turns flood control off.
    pub async fn open(database_url: &str, texts_max: usize) -> Self {
        let store = Store::open(&StoreOptions::new(database_url)).unwrap();
        store.migrate().await.unwrap();
        let clock = Arc::new(ManualClock::new("2026-10-01T00:00:00Z".parse().unwrap()));
        let received = Arc::default();
        let phones = |channel| Arc::new(Phones { channel, received: Arc::clone(&received) });
        let texts = Engine::new(
            store.clone(),
            Arc::clone(&clock) as _,
            phones(TWILIO),
            engine_options(false, texts_max),
            Faults::default(),
            [0; 32],
        );
        texts.register_sender().await.unwrap();
        texts.ensure_push_key().await.unwrap();
        let engines =
            [texts.clone(), texts.for_pushes(Some(phones(PUSH)), None), texts.with_provider(phones(CALL))];
        let settings = NotificationSettings {
            country: "GB".parse().ok(),
            daily_cap_segments: 1_000,
            ..NotificationSettings::default()
        };
        Self {
            store,
            clock,
            settings,
            chats: Vec::new(),
            events: Vec::new(),
            staff: Vec::new(),
            engines,
            received,
        }
    }

    /// Starts over at 9 AM with no chats. With a rotation, Sam is on call first.
    pub async fn reset(&mut self, has_rotation: bool) {
        let today = self.clock.now().plus(DAY * 3).to_string()[..10].to_owned();
        self.clock.set(format!("{today}T09:00:00Z").parse().unwrap());
        let chats: Vec<_> = self.chats.drain(..).map(|(_, id)| id).collect();
        self.store.erase_conversations(&chats, self.clock.now(), &self.entry()).await.unwrap();
        for (_, phone) in &CUSTOMERS[..MOBILES] {
            self.text(phone.unwrap(), "START").await;
        }
        self.replace_staff().await;
        let turns = json!({ "every": "day", "since": today, "at": "08:00" });
        let group = json!({ "id": GroupId::mint(&*self.clock), "name": "Team", "members": self.staff, "turns": turns });
        self.settings.routing.groups =
            Vec::from_iter(has_rotation.then(|| serde_json::from_value(group).unwrap()));
        self.settings.routing.urgent.call_after_min = Some(3);
        save_settings(&self.store, &self.clock, &self.settings).await;
    }

    async fn replace_staff(&mut self) {
        for id in std::mem::take(&mut self.staff) {
            self.store.remove_recipient(id, &self.entry()).await.unwrap();
        }
        let token = SessionToken::generate(&mut rand::rng()).hash();
        let sam = user_with_device(&self.store, &self.clock, token, STAFF[0].1).await;
        for (position, (name, phone)) in (0..).zip(STAFF) {
            let person = Recipient {
                name: name.to_owned(),
                phone: PhoneNumber::from_e164_stored(phone).unwrap(),
                user_id: (position == 0).then_some(sam),
                text_after_s: if position == 0 { 300 } else { 0 },
                ..recipient(&self.clock, position)
            };
            self.store.add_recipient(&person, &self.entry()).await.unwrap();
            self.staff.push(person.id);
        }
    }

    pub fn entry(&self) -> AuditEntry {
        AuditEntry::new(&*self.clock, "owner", "test")
    }

    /// Someone texts the business.
    pub async fn text(&mut self, from: &str, body: &str) {
        let clock = &*self.clock;
        let now = self.clock.now();
        let sms = ReceivedSms {
            sid: EventId::mint(clock).to_string(),
            from: from.to_owned(),
            to: TWILIO.to_owned(),
            body: body.to_owned(),
            media: Vec::new(),
            received_at: now,
            keyword: match body {
                "STOP" => Some(SmsKeyword::Stop),
                "START" => Some(SmsKeyword::Start),
                _ => None,
            },
        };
        self.engines[0].process_inbound(&sms).await.unwrap();
        self.settle_staff_texts().await;
    }

    pub async fn press_one(&mut self, attempt: AttemptId) {
        let (call, _) = self.store.call(attempt).await.unwrap().unwrap();
        self.engines[2].claim_by_keypress(attempt, attempt.to_string(), &call).await.unwrap();
        self.settle_staff_texts().await;
    }

    async fn settle_staff_texts(&mut self) {
        let overdue = self.store.overdue_staff_texts(self.clock.now()).await.unwrap();
        for sid in self.store.pending_staff_texts(BATCH).await.unwrap().into_iter().chain(overdue) {
            let options = SettleStaffText {
                clock: &*self.clock,
                default_country: Country::US,
                lease_until: self.clock.now(),
            };
            let settled = self.store.settle_staff_text(&sid, &options).await.unwrap();
            self.events.extend(settled.and_then(|settled| settled.receipt).map(|event| event.payload));
        }
    }

    pub async fn close(&self, customer: usize) {
        let Some(id) = self.chat_of(customer) else { return };
        let close = ConversationChange::Close { seen: None, request_rating: false };
        self.store.change_conversation(id, close, &self.entry()).await.unwrap();
    }

    /// Returns the call's ID.
    pub async fn answer_call(&self, staff: usize, from: Option<&str>) -> String {
        let sid = EventId::mint(&*self.clock).to_string();
        let now = self.clock.now();
        self.store.start_forwarded_call(&sid, self.staff[staff], from, now).await.unwrap();
        sid
    }

    pub async fn hang_up(&self, sid: &str) {
        self.store.end_forwarded_call(sid, self.clock.now()).await.unwrap();
    }

    pub async fn confirm_delivery(&self, text: &Received) {
        let Some(attempt_id) = text.attempt.filter(|_| text.channel == TWILIO) else { return };
        let sid = attempt_id.to_string();
        let report = ProviderStatus::Delivered.into();
        let report = AttemptReport { attempt_id, sid, status_text: "delivered".to_owned(), report };
        self.engines[0].apply_report(report).await.unwrap();
    }

    pub async fn cover(&self, staff: usize) {
        let from = self.clock.now();
        let substitute = Some(self.staff[(staff + 1) % STAFF.len()]);
        let absence = TimeOff {
            id: TimeOffId::mint(&*self.clock),
            substitute,
            from,
            until: from.plus(DAY / 4),
            created_by: None,
        };
        self.store.add_time_off(self.staff[staff], &absence, &self.entry()).await.unwrap();
    }

    /// Advances the clock, does everything that's due, and returns what arrived on phones.
    pub async fn run_after(&mut self, seconds: u64) -> Vec<Received> {
        self.clock.advance(Duration::from_secs(seconds));
        self.settle_staff_texts().await;
        self.notify_on_call().await;
        self.check_waits().await;
        self.consume_events().await;
        self.check_unseen_replies().await;
        let now = self.clock.now();
        for engine in self.engines.iter().cycle() {
            self.follow_up_undelivered().await;
            if self.store.next_due_at(false).await.unwrap().is_none_or(|at| at > now) {
                break;
            }
            crate::routing_preview::send_due(engine).await;
        }
        std::mem::take(&mut self.received.lock().unwrap())
    }

    async fn notify_on_call(&self) {
        let has_rotation = !self.settings.routing.groups.is_empty();
        if has_rotation && self.store.has_on_call_changed(self.clock.now()).await.unwrap() {
            self.store.notify_on_call(&*self.clock, Country::US).await.unwrap();
        }
    }

    pub async fn check_waits(&mut self) {
        let now = self.clock.now();
        let checked = self.store.check_waits(now, now, BATCH, Country::US, &*self.clock).await;
        self.events.extend(checked.unwrap().events.into_iter().map(|event| event.payload));
    }

    pub async fn consume_events(&mut self) {
        let batch: Vec<_> = self.events.iter().map(|body| RawEvent { name: "", body }).collect();
        self.engines[0].consume(&batch, 0).await.unwrap();
        self.events.clear();
    }

    pub async fn check_unseen_replies(&self) {
        for id in self.store.unseen_replies_due(self.clock.now(), BATCH).await.unwrap() {
            self.store.check_unseen_replies(id, &*self.clock, Country::US, None).await.unwrap();
        }
    }

    pub async fn follow_up_undelivered(&self) {
        for text in self.store.undelivered_replies(BATCH).await.unwrap() {
            self.store.follow_up_undelivered(&text, &*self.clock, Country::US).await.unwrap();
        }
    }
}
