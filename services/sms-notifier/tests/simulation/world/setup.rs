//! Settings and recipients for a seed.

use serde_json::{Value, json};

use super::*;

pub fn engine_options(is_multi_day: bool, texts_max: usize) -> EngineOptions {
    EngineOptions {
        stores_files: false,
        policy: DeliveryPolicy::default(),
        segment_time: if is_multi_day { Duration::from_secs(1) } else { Duration::ZERO },
        admin_url: "https://chat.acme.example".to_owned(),
        link_ttl: Duration::from_secs(172_800),
        chat_url: "https://chat.acme.example".to_owned(),
        customer_link_ttl: Duration::from_secs(172_800),
        is_chat_public: true,
        is_admin_public: true,
        has_email: is_multi_day,
        default_country: "US".parse().unwrap(),
        connected_at: None,
        is_sms_disabled: false,
        in_flight: 1,
        urgent_in_flight: 1,
        flood: FloodRules { texts_max },
    }
}

pub async fn save_settings(store: &Store, clock: &ManualClock, settings: &NotificationSettings) {
    let now = clock.now();
    let version = store.settings().await.unwrap().version;
    let entry = &AuditEntry::new(clock, "owner", "settings.update");
    let id = EventId::mint(clock);
    let changed = Event::SettingsChanged(SettingsChanged::default());
    let payload = Envelope::new(id.as_uuid(), now.as_micros(), changed).encode_to_bytes().to_vec();
    let event = &OutboxEvent { id, name: "settings_changed".to_owned(), payload };
    let change = SettingsChange { settings, version, entry, event, now, lease_until: now };
    store.update_settings(&change).await.unwrap().unwrap();
}

pub async fn replace_recipients(store: &Store, clock: &ManualClock, rng: &Mutex<StdRng>) -> Vec<Recipient> {
    for recipient in store.recipients().await.unwrap() {
        store
            .remove_recipient(recipient.id, &AuditEntry::new(clock, "owner", "recipient.remove"))
            .await
            .unwrap();
    }
    let count = rng.lock().unwrap().random_range(1..4);
    let mut recipients = Vec::new();
    for number in 0..count {
        let recipient = recipient(clock, number);
        store.add_recipient(&recipient, &AuditEntry::new(clock, "owner", "recipient.add")).await.unwrap();
        recipients.push(recipient);
    }
    recipients
}

pub fn recipient(clock: &ManualClock, number: i32) -> Recipient {
    let phone = PhoneNumber::from_e164_stored(&format!("+1415555267{number}")).unwrap();
    let role = if number == 0 { RecipientRole::Owner } else { RecipientRole::Manager };
    Recipient {
        position: number,
        verified_at: Some(clock.now()),
        email: Some(format!("person{number}@acme.example")),
        email_when: [EmailPolicy::IfTextFails, EmailPolicy::AtOnce, EmailPolicy::Never]
            [usize::try_from(number).unwrap()],
        ..Recipient::new(clock, format!("Person {number}"), phone, role)
    }
}

/// Business hours or quiet hours, in UTC.
pub fn daily(from: &str, to: &str) -> Value {
    let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    let weekly: Value = days.into_iter().map(|day| (day, json!([{ "from": from, "to": to }]))).collect();
    json!({ "time_zone": "UTC", "weekly": weekly })
}
