//! Assignments and follow-ups: admin-api plans the text, and the notifier sends it unless the chat was
//! handled.

use std::time::Duration;

use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::people::recipient::RecipientRole::Manager;
use deskbell_domain::phone::Country;
use deskbell_domain::{ConversationId, UserId};
use deskbell_store::model::conversation::{Assignee, ConversationChange, FollowUp, HandOver};
use serde_json::json;

use super::{Services, told};
use crate::db::Db;
use crate::drafts::{recipient, started, user};

on_both_databases![
    whoever_is_not_at_a_desk_is_texted_once_for_each_handing_over,
    whoever_is_at_a_desk_is_texted_unless_they_take_it_up,
    quiet_hours_hold,
    a_follow_up_is_texted_once_unless_it_is_removed_or_put_off,
];

struct Office {
    at: Services,
    ben: UserId,
    ana: UserId,
    anas_phone: Recipient,
}

impl Office {
    async fn of(db: Db) -> Self {
        let at = Services::of(db).await;
        let (ben, ana) = (user(&at.db, "ben@example.com"), user(&at.db, "ana@example.com"));
        for user in [&ben, &ana] {
            at.db.store.add_user(user, &at.db.entry("user.add")).await.unwrap();
        }
        let anas_phone = Recipient { user_id: Some(ana.id), ..recipient(&at.db, Manager, 1) };
        at.admin.add_recipient(&anas_phone, &at.db.entry("recipient.add")).await.unwrap();
        Self { at, ben: ben.id, ana: ana.id, anas_phone }
    }

    async fn hand(&self, id: ConversationId, to: Assignee, is_at_desk: bool) {
        let (given, db) = (HandOver { by: (self.ben, "Ben"), to, is_at_desk }, &self.at.db);
        let chat = self.at.admin.hand_over(id, given, &db.entry("assign"), &db.clock, Country::US).await;
        let chat = chat.unwrap().unwrap();
        assert_eq!((chat.assignee(), chat.handed_over_by), (Some(to), Some(self.ben)));
    }

    async fn handed_to_ana(&self, is_at_desk: bool) -> ConversationId {
        let id = started(&self.at.db, "My tap drips").await.conversation_id;
        self.hand(id, Assignee::User(self.ana), is_at_desk).await;
        id
    }

    async fn change(&self, id: ConversationId, change: ConversationChange) {
        self.at.admin.change_conversation(id, change, &self.at.db.entry("change")).await.unwrap();
    }

    async fn sent(&self) -> Vec<Option<ConversationId>> {
        self.at.sent().await.iter().map(|text| text.delivery.conversation_id).collect()
    }
}

async fn whoever_is_not_at_a_desk_is_texted_once_for_each_handing_over(db: Db) {
    let office = Office::of(db).await;
    let id = office.handed_to_ana(false).await;
    office.hand(id, Assignee::User(office.ana), false).await;
    assert_eq!(
        told(&office.at.sent().await),
        [(office.anas_phone.phone.as_e164(), "Ben assigned it to you.")]
    );

    let sam = recipient(&office.at.db, Manager, 2);
    office.at.admin.add_recipient(&sam, &office.at.db.entry("recipient.add")).await.unwrap();
    for (to, phone) in [(Assignee::Recipient(sam.id), &sam), (Assignee::User(office.ana), &office.anas_phone)]
    {
        office.at.db.advance_s(10);
        office.hand(id, to, false).await;
        assert_eq!(told(&office.at.sent().await), [(phone.phone.as_e164(), "Ben assigned it to you.")]);
    }
}

async fn whoever_is_at_a_desk_is_texted_unless_they_take_it_up(db: Db) {
    let office = Office::of(db).await;
    let overlooked = office.handed_to_ana(true).await;
    let mut seen_to = Vec::new();
    for change in [
        ConversationChange::Claim(office.ana),
        ConversationChange::ClaimByLink(office.anas_phone.id),
        ConversationChange::Assign(Assignee::User(office.ben)),
        ConversationChange::Release,
        ConversationChange::Close { seen: None, asks: true },
    ] {
        let id = office.handed_to_ana(true).await;
        office.change(id, change).await;
        seen_to.push(id);
    }
    let stored = office.at.admin.settings().await.unwrap();
    office.at.db.save_settings(&stored.settings, stored.version).await.unwrap();
    office.at.notifier.reschedule(office.at.db.now()).await.unwrap();
    office.at.db.advance_s(119);
    assert_eq!(office.sent().await, []);
    office.at.db.advance_s(1);
    assert_eq!(office.sent().await, [Some(overlooked)]);
    for id in seen_to {
        let notices = office.at.admin.deliveries_of_conversation(id, 10).await.unwrap();
        let reasons: Vec<_> = notices.iter().map(|notice| notice.reason).collect();
        assert_eq!(reasons, [Some(DeliveryReason::TakenUp)]);
    }
}

async fn quiet_hours_hold(db: Db) {
    let office = Office::of(db).await;
    // The test clock starts on a Thursday at 20:26 UTC.
    let evening =
        json!({ "time_zone": "UTC", "weekly": { "thursday": [{ "from": "20:00", "to": "22:00" }] } });
    let mut stored = office.at.admin.settings().await.unwrap();
    stored.settings.quiet_hours = Some(serde_json::from_value(evening).unwrap());
    office.at.db.save_settings(&stored.settings, stored.version).await.unwrap();
    let id = office.handed_to_ana(false).await;
    assert_eq!(office.sent().await, []);
    office.at.db.advance_s(2 * 3_600);
    assert_eq!(office.sent().await, [Some(id)]);
}

async fn a_follow_up_is_texted_once_unless_it_is_removed_or_put_off(db: Db) {
    let office = Office::of(db).await;
    let (admin, db) = (&office.at.admin, &office.at.db);
    let mut set = Vec::new();
    for _ in 0..3 {
        let conversation_id = started(db, "My tap drips").await.conversation_id;
        let follow_up = FollowUp { conversation_id, user_id: office.ana, due_at: db.now() };
        assert!(admin.set_follow_up(follow_up).await.unwrap());
        for _each_process in 0..2 {
            admin.remind_of(follow_up, true, &db.clock, Country::US).await.unwrap();
        }
        assert_eq!(admin.deliveries_of_conversation(conversation_id, 10).await.unwrap().len(), 1);
        set.push(follow_up);
    }
    admin.remove_follow_up(set[1].conversation_id, office.ana).await.unwrap();
    admin
        .set_follow_up(FollowUp { due_at: db.now().plus(Duration::from_secs(600)), ..set[2] })
        .await
        .unwrap();
    assert_eq!(office.sent().await, []);
    db.advance_s(120);
    assert_eq!(office.sent().await, [Some(set[0].conversation_id)]);
    assert_eq!(admin.follow_ups_due(db.now(), 10).await.unwrap(), []);
}
