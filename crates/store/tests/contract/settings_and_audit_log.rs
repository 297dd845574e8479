//! Settings and the audit log.

use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::urgent_keywords::UrgentKeywords;
use deskbell_domain::{AuditId, UserId};
use deskbell_store::model::settings_and_audit::{AuditEntry, VersionedSettings};
use futures_util::future::join_all;
use serde_json::json;

use crate::fixtures::event;
use crate::test_database::Db;

on_both_databases![
    settings_use_defaults_until_saved,
    concurrent_settings_saves_have_one_winner,
    unreadable_settings_get_their_defaults,
    migration_updates_only_unedited_urgent_keywords,
    audit_log_is_paginated,
];

async fn settings_use_defaults_until_saved(db: Db) {
    let defaults = VersionedSettings { settings: NotificationSettings::default(), version: 0 };
    assert_eq!(db.store.settings().await.unwrap(), defaults);
    let settings = NotificationSettings {
        business_name: "Bücher & Söhne \"GmbH\" 📚".to_owned(),
        daily_cap_segments: 7,
        enabled: false,
        types: [].into(),
        ..Default::default()
    };
    assert_eq!(db.save_settings(&settings, 5).await, None, "there is no version 5");
    assert_eq!(db.save_settings(&settings, 0).await, Some(1));
    assert_eq!(
        db.store.settings().await.unwrap(),
        VersionedSettings { settings: settings.clone(), version: 1 }
    );
    assert_eq!(db.save_settings(&settings, 0).await, None);
    assert_eq!(db.save_settings(&settings, 1).await, Some(2));
}

async fn concurrent_settings_saves_have_one_winner(db: Db) {
    for version in 0..3 {
        let save = async |number: u32| {
            let settings = NotificationSettings { daily_cap_segments: number, ..Default::default() };
            db.save_settings(&settings, version).await.map(|_| number)
        };
        let winners: Vec<u32> = join_all((0..8).map(save)).await.into_iter().flatten().collect();
        let stored = db.store.settings().await.unwrap();
        assert_eq!((winners, stored.version), (vec![stored.settings.daily_cap_segments], version + 1));
    }
}

async fn unreadable_settings_get_their_defaults(db: Db) {
    let mut document = serde_json::to_value(NotificationSettings::default()).unwrap();
    document["business_name"] = json!("Acme");
    document["types"] = json!(["new_chat"]);
    document["other_scripts"] = json!("by_fax");
    document["quiet_hours"] = json!({ "unless": "full moon" });
    document["fax"] = json!("555");
    assert_eq!(db.save_settings(&NotificationSettings::default(), 0).await, Some(1));
    db.execute(&format!("UPDATE settings SET value = '{document}' WHERE section = 'notifications'")).await;

    let read = db.store.settings().await.unwrap().settings;
    let expected = NotificationSettings {
        business_name: "Acme".to_owned(),
        types: [NoticeType::NewChat].into(),
        ..NotificationSettings::default()
    };
    assert_eq!(read, expected);
}

/// Reruns the `urgent_words` migration on data stored by an earlier release.
async fn migration_updates_only_unedited_urgent_keywords(db: Db) {
    let sql = if db.is_postgres() {
        include_str!("../../migrations/postgres/2026-12-20-000001_urgent_words/up.sql")
    } else {
        include_str!("../../migrations/sqlite/2026-12-20-000001_urgent_words/up.sql")
    };
    let earlier = &sql[sql.find("{\"de\"").unwrap()..=sql.rfind('}').unwrap()];
    let earlier: UrgentKeywords = serde_json::from_str(&earlier.replace("''", "'")).unwrap();
    let mut changed = earlier.by_language().clone();
    changed.remove("pt");
    let changed = UrgentKeywords::new(changed).unwrap();
    for (version, (stored, expected)) in
        (0..).zip([(earlier, UrgentKeywords::default()), (changed.clone(), changed)])
    {
        let settings = NotificationSettings { urgent_words: stored, ..Default::default() };
        db.save_settings(&settings, version).await.unwrap();
        db.execute(sql).await;
        assert_eq!(db.store.settings().await.unwrap().settings.urgent_words, expected);
    }
}

async fn audit_log_is_paginated(db: Db) {
    let mut entries = Vec::new();
    for number in 0..5 {
        db.advance_s(1);
        let entry = AuditEntry {
            id: AuditId::mint(&db.clock),
            at: db.now(),
            actor_id: (number % 2 == 0).then(|| UserId::mint(&db.clock)),
            actor: "ann@example.com".to_owned(),
            action: "settings.update".to_owned(),
            target: format!("{number}"),
            detail: json!({ "changed": ["types"], "é": null, "n": 1.5 }),
        };
        db.store.write_event(&event(&db, "test_notification"), &entry, db.now()).await.unwrap();
        entries.insert(0, entry);
    }
    assert_eq!(db.store.audit_log(None, 3).await.unwrap(), entries[..3]);
    assert_eq!(db.store.audit_log(Some(entries[2].id), 3).await.unwrap(), entries[3..]);
    assert_eq!(db.store.audit_log(Some(entries[4].id), 3).await.unwrap(), []);
}
