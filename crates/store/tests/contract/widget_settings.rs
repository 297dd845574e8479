//! Widget settings, widget installations, and SMS usage.

use std::collections::BTreeMap;

use deskbell_domain::business::widget_settings::WidgetSettings;
use deskbell_domain::delivery::{AttemptOutcome, DeliveryState, SendOutcome};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::RecipientRole::{Manager, Owner};
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::widget_settings::{VersionedWidgetSettings, WidgetLoad, WidgetSettingsChange};
use futures_util::future::join_all;

use crate::delivery_leases::{LeaseOptions, SENDER};
use crate::delivery_transitions::{accepted, send_result};
use crate::fixtures::{NEW_CHAT, URGENT_CHAT, event, plan_notices, plan_two_segment_notices, recipient};
use crate::test_database::Db;

on_both_databases![
    business_name_is_shared_by_both_settings,
    only_one_concurrent_update_succeeds,
    installation_records_first_and_last_seen,
    unknown_origins_do_not_evict_allowed_ones,
    reordering_requires_each_recipient_exactly_once,
    daily_usage_counts_sent_and_possibly_sent_segments,
    deliveries_filter_by_recipient_kind_and_state,
];

fn settings_for(name: &str) -> WidgetSettings {
    WidgetSettings {
        allowed_origins: vec![format!("https://{name}.example").parse().unwrap()],
        ..Default::default()
    }
}

async fn change(db: &Db, name: &str, settings: &WidgetSettings, version: i64) -> Option<i64> {
    let entry = db.audit_entry("site.update");
    let event = event(db, "settings_changed");
    let lease_until = db.in_s(30);
    let change = WidgetSettingsChange {
        business_name: name,
        settings,
        version,
        entry: &entry,
        event: &event,
        lease_until,
    };
    db.store.update_widget_settings(&change).await.unwrap()
}

async fn business_name_is_shared_by_both_settings(db: Db) {
    let first = db.store.widget_settings().await.unwrap();
    assert_eq!((first.version, first.business_name.as_str()), (0, "Deskbell"));
    let site = settings_for("bright");
    assert_eq!(change(&db, "Bright Homes", &site, 0).await, Some(2), "both settings were written");
    let stored = VersionedWidgetSettings {
        business_name: "Bright Homes".to_owned(),
        settings: site.clone(),
        version: 2,
    };
    assert_eq!(db.store.widget_settings().await.unwrap(), stored);
    assert_eq!(db.store.settings().await.unwrap().settings.business_name, "Bright Homes");
    assert_eq!(
        change(&db, "Bright Homes", &settings_for("other"), 2).await,
        Some(3),
        "the name is unchanged"
    );
    assert_eq!(db.store.settings().await.unwrap().version, 1);

    let settings = NotificationSettings { business_name: "Dark Homes".to_owned(), ..Default::default() };
    db.save_settings(&settings, 1).await.unwrap();
    assert_eq!(change(&db, "Bright Homes", &site, 3).await, None, "a rename makes the version stale");
    assert_eq!(db.store.widget_settings().await.unwrap().business_name, "Dark Homes");
    let logged = db.count("audit WHERE action <> 'settings.update'").await;
    assert_eq!(logged, 2, "rejected changes aren't audited");
}

async fn only_one_concurrent_update_succeeds(db: Db) {
    for round in 0..3 {
        let version = db.store.widget_settings().await.unwrap().version;
        let names: Vec<String> = (0..8).map(|number| format!("name-{round}-{number}")).collect();
        let results =
            join_all(names.iter().map(async |name| change(&db, name, &settings_for(name), version).await))
                .await;
        let winners: Vec<usize> = (0..8).filter(|number| results[*number].is_some()).collect();
        assert_eq!(winners.len(), 1, "{results:?}");
        let stored = db.store.widget_settings().await.unwrap();
        assert_eq!(stored.business_name, names[winners[0]]);
        assert_eq!(stored.settings, settings_for(&names[winners[0]]));
        assert_eq!(Some(stored.version), results[winners[0]]);
    }
}

async fn record_load(db: &Db, origin: &str, allowed: bool) {
    let load = WidgetLoad { origin: origin.parse().unwrap(), allowed, at: db.now() };
    db.store.record_installation(&load).await.unwrap();
}

async fn installation_records_first_and_last_seen(db: Db) {
    let first = db.now();
    record_load(&db, "https://bright.example", false).await;
    db.advance_s(60);
    record_load(&db, "https://www.bright.example", true).await;
    db.advance_s(60);
    record_load(&db, "https://bright.example", true).await;
    let installations = db.store.installations().await.unwrap();
    let origins: Vec<&str> = installations.iter().map(|item| item.origin.as_str()).collect();
    assert_eq!(origins, ["https://bright.example", "https://www.bright.example"]);
    assert_eq!(
        (installations[0].first_seen_at, installations[0].last_seen_at, installations[0].allowed),
        (first, db.now(), true)
    );
}

async fn unknown_origins_do_not_evict_allowed_ones(db: Db) {
    record_load(&db, "https://bright.example", true).await;
    for number in 0..105 {
        db.advance_s(1);
        record_load(&db, &format!("https://stranger-{number}.example"), false).await;
    }
    let installations = db.store.installations().await.unwrap();
    assert_eq!(installations.len(), 100);
    assert!(installations.iter().any(|item| item.origin == "https://bright.example"), "{installations:?}");
    assert!(
        !installations.iter().any(|item| item.origin == "https://stranger-5.example"),
        "the oldest origins are evicted"
    );
}

async fn reordering_requires_each_recipient_exactly_once(db: Db) {
    let recipients = [recipient(&db, Owner, 1), recipient(&db, Manager, 2), recipient(&db, Manager, 3)];
    for person in &recipients {
        assert!(db.store.add_recipient(person, &db.audit_entry("recipient.add")).await.unwrap());
    }
    let [owner, ada, ben] = recipients.map(|person| person.id);
    let entry = db.audit_entry("recipient.order");
    for wrong in [vec![], vec![ben, ada], vec![ben, ada, ada], vec![owner, ada, ben, ben]] {
        assert_eq!(db.store.reorder_recipients(&wrong, &entry).await.unwrap(), None, "{wrong:?}");
    }
    let ordered = db.store.reorder_recipients(&[owner, ben, ada], &entry).await.unwrap().unwrap();
    assert_eq!(ordered.iter().map(|item| item.id).collect::<Vec<_>>(), [owner, ben, ada]);
    assert_eq!(db.store.recipients().await.unwrap(), ordered);
}

async fn daily_usage_counts_sent_and_possibly_sent_segments(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let request = LeaseOptions::default();
    plan_two_segment_notices(&db, &owner, 1).await;
    let yesterday = request.lease(&db, &db.store).await.attempts.remove(0);
    db.store.apply_delivery_changes(SENDER, &[accepted(&db, yesterday.attempt_id)]).await.unwrap();
    db.advance_s(86_400);
    plan_two_segment_notices(&db, &owner, 3).await;
    let today = request.lease(&db, &db.store).await.attempts;
    assert_eq!(today.len(), 3);
    // One is ambiguous, one was not sent, and one is in flight.
    let ambiguous = send_result(&db, today[0].attempt_id, SendOutcome::Ambiguous);
    let mut not_sent = send_result(&db, today[1].attempt_id, SendOutcome::NotSent);
    not_sent.end.outcome = Some(AttemptOutcome::NotSent);
    db.store.apply_delivery_changes(SENDER, &[ambiguous, not_sent]).await.unwrap();
    let today = db.now().utc_day();
    let in_utc = NotificationSettings::default();
    let segments_since =
        async |first, settings: &_| db.store.segments_by_day(first, None, settings).await.unwrap();
    assert_eq!(segments_since(today, &in_utc).await, BTreeMap::from([(today, 4)]));
    assert_eq!(segments_since(today - 20, &in_utc).await, BTreeMap::from([(today - 1, 2), (today, 4)]));
    // 20:26 in London is the next morning in Tokyo.
    let in_tokyo = NotificationSettings { time_zone: "Asia/Tokyo".parse().ok(), ..in_utc };
    assert_eq!(segments_since(today, &in_tokyo).await, BTreeMap::from([(today, 2), (today + 1, 4)]));
}

async fn deliveries_filter_by_recipient_kind_and_state(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let manager = recipient(&db, Manager, 2);
    plan_notices(&db, &owner, NEW_CHAT, 2).await;
    plan_notices(&db, &manager, URGENT_CHAT, 1).await;
    let count = async |filter: DeliveryFilter| db.store.deliveries(&filter, 10).await.unwrap().len();
    let all = DeliveryFilter::default();
    assert_eq!(count(DeliveryFilter { recipient_id: Some(owner.id), ..all.clone() }).await, 2);
    assert_eq!(count(DeliveryFilter { kind: Some(URGENT_CHAT), ..all.clone() }).await, 1);
    let waiting = vec![DeliveryState::Ready, DeliveryState::Sending];
    assert_eq!(count(DeliveryFilter { states: waiting.clone(), ..all.clone() }).await, 3);
    let no_match =
        DeliveryFilter { recipient_id: Some(owner.id), kind: Some(URGENT_CHAT), states: waiting, ..all };
    assert_eq!(count(no_match).await, 0);
}
