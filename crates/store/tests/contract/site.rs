//! Widget settings, widget installations, and SMS usage.

use std::collections::BTreeMap;

use deskbell_domain::company::site::SiteSettings;
use deskbell_domain::delivery::{AttemptOutcome, DeliveryState, SendOutcome};
use deskbell_domain::people::recipient::RecipientRole::{Manager, Owner};
use deskbell_domain::settings::NotificationSettings;
use deskbell_store::model::delivery::DeliveryFilter;
use deskbell_store::model::site::{SiteChange, VersionedSite, WidgetLoad};
use futures_util::future::join_all;

use crate::claims::{Ask, SENDER};
use crate::db::Db;
use crate::drafts::{NEW_CHAT, URGENT_CHAT, event, planned_many, recipient};
use crate::transitions::{accepted, answer};

on_both_databases![
    the_company_has_one_name_in_both_settings,
    of_many_who_change_the_site_at_once_one_succeeds,
    a_website_is_remembered_with_when_it_was_first_and_last_seen,
    strangers_do_not_push_out_the_companys_own_websites,
    recipients_are_put_into_exactly_the_order_given,
    what_was_sent_or_may_have_been_is_counted_by_day,
    deliveries_are_found_by_recipient_kind_and_state,
];

fn named(name: &str) -> SiteSettings {
    SiteSettings {
        allowed_origins: vec![format!("https://{name}.example").parse().unwrap()],
        ..Default::default()
    }
}

async fn change(db: &Db, name: &str, site: &SiteSettings, version: i64) -> Option<i64> {
    let (entry, event) = (db.entry("site.update"), event(db, "settings_changed"));
    let lease_until = db.in_s(30);
    let change = SiteChange { business_name: name, site, version, entry: &entry, event: &event, lease_until };
    db.store.change_site(&change).await.unwrap()
}

async fn the_company_has_one_name_in_both_settings(db: Db) {
    let first = db.store.site().await.unwrap();
    assert_eq!((first.version, first.business_name.as_str()), (0, "Deskbell"));
    let site = named("bright");
    assert_eq!(change(&db, "Bright Homes", &site, 0).await, Some(2), "both settings were written");
    let stored = VersionedSite { business_name: "Bright Homes".to_owned(), site: site.clone(), version: 2 };
    assert_eq!(db.store.site().await.unwrap(), stored);
    assert_eq!(db.store.settings().await.unwrap().settings.business_name, "Bright Homes");
    assert_eq!(change(&db, "Bright Homes", &named("other"), 2).await, Some(3), "the name is unchanged");
    assert_eq!(db.store.settings().await.unwrap().version, 1);

    let settings = NotificationSettings { business_name: "Dark Homes".to_owned(), ..Default::default() };
    db.save_settings(&settings, 1).await.unwrap();
    assert_eq!(change(&db, "Bright Homes", &site, 3).await, None, "a rename makes the version stale");
    assert_eq!(db.store.site().await.unwrap().business_name, "Dark Homes");
    let logged = db.count("audit WHERE action <> 'settings.update'").await;
    assert_eq!(logged, 2, "rejected changes aren't audited");
}

async fn of_many_who_change_the_site_at_once_one_succeeds(db: Db) {
    for round in 0..3 {
        let version = db.store.site().await.unwrap().version;
        let names: Vec<String> = (0..8).map(|number| format!("name-{round}-{number}")).collect();
        let won =
            join_all(names.iter().map(async |name| change(&db, name, &named(name), version).await)).await;
        let winners: Vec<usize> = (0..8).filter(|number| won[*number].is_some()).collect();
        assert_eq!(winners.len(), 1, "{won:?}");
        let stored = db.store.site().await.unwrap();
        assert_eq!(stored.business_name, names[winners[0]]);
        assert_eq!(stored.site, named(&names[winners[0]]));
        assert_eq!(Some(stored.version), won[winners[0]]);
    }
}

async fn seen(db: &Db, origin: &str, allowed: bool) {
    let sighting = WidgetLoad { origin: origin.parse().unwrap(), allowed, at: db.now() };
    db.store.note_installation(&sighting).await.unwrap();
}

async fn a_website_is_remembered_with_when_it_was_first_and_last_seen(db: Db) {
    let first = db.now();
    seen(&db, "https://bright.example", false).await;
    db.advance_s(60);
    seen(&db, "https://www.bright.example", true).await;
    db.advance_s(60);
    seen(&db, "https://bright.example", true).await;
    let known = db.store.installations().await.unwrap();
    let origins: Vec<&str> = known.iter().map(|one| one.origin.as_str()).collect();
    assert_eq!(origins, ["https://bright.example", "https://www.bright.example"]);
    assert_eq!((known[0].first_seen_at, known[0].last_seen_at, known[0].allowed), (first, db.now(), true));
}

async fn strangers_do_not_push_out_the_companys_own_websites(db: Db) {
    seen(&db, "https://bright.example", true).await;
    for number in 0..105 {
        db.advance_s(1);
        seen(&db, &format!("https://stranger-{number}.example"), false).await;
    }
    let known = db.store.installations().await.unwrap();
    assert_eq!(known.len(), 100);
    assert!(known.iter().any(|one| one.origin == "https://bright.example"), "{known:?}");
    assert!(
        !known.iter().any(|one| one.origin == "https://stranger-5.example"),
        "the oldest origins are evicted"
    );
}

async fn recipients_are_put_into_exactly_the_order_given(db: Db) {
    let people = [recipient(&db, Owner, 1), recipient(&db, Manager, 2), recipient(&db, Manager, 3)];
    for person in &people {
        assert!(db.store.add_recipient(person, &db.entry("recipient.add")).await.unwrap());
    }
    let [owner, ada, ben] = people.map(|person| person.id);
    let entry = db.entry("recipient.order");
    for wrong in [vec![], vec![ben, ada], vec![ben, ada, ada], vec![owner, ada, ben, ben]] {
        assert_eq!(db.store.order_recipients(&wrong, &entry).await.unwrap(), None, "{wrong:?}");
    }
    let ordered = db.store.order_recipients(&[owner, ben, ada], &entry).await.unwrap().unwrap();
    assert_eq!(ordered.iter().map(|one| one.id).collect::<Vec<_>>(), [owner, ben, ada]);
    assert_eq!(db.store.recipients().await.unwrap(), ordered);
}

async fn what_was_sent_or_may_have_been_is_counted_by_day(db: Db) {
    let owner = recipient(&db, Owner, 1);
    let ask = Ask { segments: 2, ..Ask::default() };
    planned_many(&db, &owner, NEW_CHAT, 1).await;
    let yesterday = ask.of(&db, &db.store).await.attempts.remove(0);
    db.store.apply(SENDER, &[accepted(&db, yesterday.attempt_id)]).await.unwrap();
    db.advance_s(86_400);
    planned_many(&db, &owner, NEW_CHAT, 3).await;
    let today = ask.of(&db, &db.store).await.attempts;
    assert_eq!(today.len(), 3);
    // One is ambiguous, one was not sent, and one is in flight.
    let unclear = answer(&db, today[0].attempt_id, SendOutcome::Ambiguous);
    let mut not_sent = answer(&db, today[1].attempt_id, SendOutcome::NotSent);
    not_sent.end.outcome = Some(AttemptOutcome::NotSent);
    db.store.apply(SENDER, &[unclear, not_sent]).await.unwrap();
    let today = db.now().utc_day();
    let in_utc = NotificationSettings::default();
    let counted = async |first, of: &_| db.store.segments_by_day(first, None, of).await.unwrap();
    assert_eq!(counted(today, &in_utc).await, BTreeMap::from([(today, 4)]));
    assert_eq!(counted(today - 20, &in_utc).await, BTreeMap::from([(today - 1, 2), (today, 4)]));
    // 20:26 in London is the next morning in Tokyo.
    let in_tokyo = NotificationSettings { time_zone: "Asia/Tokyo".parse().ok(), ..in_utc };
    assert_eq!(counted(today, &in_tokyo).await, BTreeMap::from([(today, 2), (today + 1, 4)]));
}

async fn deliveries_are_found_by_recipient_kind_and_state(db: Db) {
    let (owner, manager) = (recipient(&db, Owner, 1), recipient(&db, Manager, 2));
    planned_many(&db, &owner, NEW_CHAT, 2).await;
    planned_many(&db, &manager, URGENT_CHAT, 1).await;
    let found = async |filter: DeliveryFilter| db.store.deliveries(&filter, 10).await.unwrap().len();
    let all = DeliveryFilter::default();
    assert_eq!(found(DeliveryFilter { recipient_id: Some(owner.id), ..all.clone() }).await, 2);
    assert_eq!(found(DeliveryFilter { kind: Some(URGENT_CHAT), ..all.clone() }).await, 1);
    let waiting = vec![DeliveryState::Ready, DeliveryState::Sending];
    assert_eq!(found(DeliveryFilter { states: waiting.clone(), ..all.clone() }).await, 3);
    let nobody =
        DeliveryFilter { recipient_id: Some(owner.id), kind: Some(URGENT_CHAT), states: waiting, ..all };
    assert_eq!(found(nobody).await, 0);
}
