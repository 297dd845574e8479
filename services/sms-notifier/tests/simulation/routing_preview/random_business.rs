//! Generates a random business: hours, recipients, time off, groups, and escalation steps.

use std::sync::Mutex;
use std::time::Duration;

use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::routing::{EscalationSettings, Group, Routing};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::{Clock as _, GroupId, ManualClock, TimeOffId};
use deskbell_store::Store;
use deskbell_store::model::settings_and_audit::AuditEntry;
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom as _, SliceRandom as _};
use rand::{RngExt as _, SeedableRng as _};
use serde_json::json;

use crate::world::setup::{replace_recipients, save_settings};
use crate::world::with_hours;

const MINUTE: Duration = Duration::from_secs(60);

pub async fn generate(store: &Store, clock: &ManualClock, rng: &mut StdRng) -> NotificationSettings {
    let people = replace_recipients(store, clock, &Mutex::new(StdRng::seed_from_u64(rng.random()))).await;
    for person in &people {
        randomize_recipient(store, clock, rng, person, &people).await;
    }
    let mut step = || *[None, Some(0), Some(3), Some(10), Some(30)].choose(rng).unwrap();
    let urgent =
        EscalationSettings { owner_after_min: step(), everybody_after_min: step(), call_after_min: step() };
    let groups = (0..rng.random_range(0..3)).map(|index| group(clock, rng, &people, index)).collect();
    let hours = with_hours(NotificationSettings::default());
    let settings = NotificationSettings {
        routing: Routing { groups, urgent, ..Routing::default() },
        time_zone: ["UTC", "America/New_York", "Asia/Kolkata"].choose(rng).unwrap().parse().ok(),
        opening_hours: hours.opening_hours.clone().filter(|_| rng.random()),
        quiet_hours: hours.quiet_hours.clone().filter(|_| rng.random()),
        unassigned_after_s: *[60, 300, 300, 1_800].choose(rng).unwrap(),
        types: NoticeType::ALL.into_iter().filter(|_| rng.random_range(0..12) > 0).collect(),
        ..hours
    };
    save_settings(store, clock, &settings).await;
    settings
}

async fn randomize_recipient(
    store: &Store,
    clock: &ManualClock,
    rng: &mut StdRng,
    person: &Recipient,
    people: &[Recipient],
) {
    let variant = rng.random_range(0..10);
    let now = clock.now();
    let entry = || AuditEntry::new(clock, "owner", "recipient.update");
    let types = NoticeType::ALL.into_iter().filter(|_| rng.random()).collect::<Vec<_>>();
    let edit = |person: &mut Recipient| {
        match variant {
            0 => person.disabled_reason = Some(DisabledReason::OptedOut),
            1 => person.verified_at = None,
            2 => person.types = Some(types.iter().copied().collect()),
            _ => person.quiet_hours = with_hours(NotificationSettings::default()).quiet_hours,
        }
        entry()
    };
    if variant < 5 {
        store.edit_recipient(person.id, &edit, now).await.unwrap();
    }
    if rng.random_range(0..3) == 0 {
        let from = now.minus(MINUTE * 20).plus(MINUTE * rng.random_range(0..40));
        let until = from.plus(MINUTE * *[25, 120, 5_000].choose(rng).unwrap());
        let substitute = people.choose(rng).map(|other| other.id).filter(|id| *id != person.id);
        let time_off = TimeOff { id: TimeOffId::mint(clock), substitute, from, until, created_by: None };
        store.add_time_off(person.id, &time_off, &entry()).await.unwrap();
    }
}

fn group(clock: &ManualClock, rng: &mut StdRng, people: &[Recipient], index: usize) -> Group {
    let mut members: Vec<_> = people.iter().map(|person| person.id).collect();
    members.shuffle(rng);
    members.truncate(rng.random_range(1..=people.len()));
    let rotation = json!({ "every": (["day", "week"].choose(rng)), "since": "2026-12-21", "at": "08:00" });
    let (pages, words) =
        if index == 0 { (json!([]), json!([])) } else { (json!(["/electric"]), json!(["socket"])) };
    let rotation = (rng.random_range(0..4) > 0).then_some(rotation);
    let office: Vec<_> = people
        .iter()
        .filter(|_| rotation.is_some() && rng.random_ratio(1, 3))
        .map(|person| person.id)
        .collect();
    let group = json!({ "id": GroupId::mint(clock), "name": "Group", "business_hours_members": office, "members": members, "turns": rotation, "pages": pages, "words": words });
    serde_json::from_value(group).unwrap()
}
