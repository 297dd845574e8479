//! Assignments and follow-ups: admin-api plans the text, and the notifier sends it unless the chat was
//! handled.

use std::collections::HashSet;
use std::time::Duration;

use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::notice_kinds::NoticeKind;
use deskbell_domain::phone::Country;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::recipient::RecipientRole::Manager;
use deskbell_domain::{ConversationId, UserId};
use deskbell_store::model::conversation::{Assignee, Assignment, ConversationChange, FollowUp};
use serde_json::json;

use super::Services;
use crate::fixtures::{create_chat, recipient, user};
use crate::test_database::Db;

on_both_databases![
    offline_assignee_is_texted_once_per_assignment,
    online_assignee_is_texted_unless_chat_is_handled,
    quiet_hours_hold,
    follow_up_is_texted_once_unless_removed_or_postponed,
];

struct Fixture {
    services: Services,
    ben: UserId,
    ana: UserId,
    anas_phone: Recipient,
}

impl Fixture {
    async fn new(db: Db) -> Self {
        let services = Services::new(db).await;
        let ben = user(&services.db, "ben@example.com");
        let ana = user(&services.db, "ana@example.com");
        for user in [&ben, &ana] {
            services.db.store.add_user(user, &services.db.audit_entry("user.add")).await.unwrap();
        }
        let anas_phone = Recipient { user_id: Some(ana.id), ..recipient(&services.db, Manager, 1) };
        services.admin.add_recipient(&anas_phone, &services.db.audit_entry("recipient.add")).await.unwrap();
        Self { services, ben: ben.id, ana: ana.id, anas_phone }
    }

    async fn assign(&self, id: ConversationId, to: Assignee, is_online: bool) {
        let assignment = Assignment { by: self.ben, by_name: "Ben", to: Some(to), is_online, details: None };
        let db = &self.services.db;
        let chat = self
            .services
            .admin
            .assign_conversation(id, assignment, &db.audit_entry("assign"), &db.clock, Country::US)
            .await;
        let chat = chat.unwrap().unwrap();
        assert_eq!((chat.assignee(), chat.assigned_by), (Some(to), Some(self.ben)));
    }

    async fn assign_new_chat_to_ana(&self, is_online: bool) -> ConversationId {
        let id = create_chat(&self.services.db, "My tap drips").await.conversation_id;
        self.assign(id, Assignee::User(self.ana), is_online).await;
        id
    }

    async fn change(&self, id: ConversationId, change: ConversationChange) {
        self.services
            .admin
            .change_conversation(id, change, &self.services.db.audit_entry("change"))
            .await
            .unwrap();
    }

    async fn texted_chats(&self) -> Vec<Option<ConversationId>> {
        self.services.lease_texts().await.iter().map(|text| text.delivery.conversation_id).collect()
    }
}

async fn offline_assignee_is_texted_once_per_assignment(db: Db) {
    let fixture = Fixture::new(db).await;
    let id = fixture.assign_new_chat_to_ana(false).await;
    fixture.assign(id, Assignee::User(fixture.ana), false).await;
    let sent = fixture.services.lease_texts().await;
    assert_eq!(
        Vec::from_iter(sent.iter().map(|text| (&*text.delivery.phone, text.delivery.facts.words()))),
        [(fixture.anas_phone.phone.as_e164(), "Ben assigned it to you. \"My tap drips\"".to_owned())]
    );

    let sam = recipient(&fixture.services.db, Manager, 2);
    fixture
        .services
        .admin
        .add_recipient(&sam, &fixture.services.db.audit_entry("recipient.add"))
        .await
        .unwrap();
    let ana = &fixture.anas_phone;
    for (to, phone, previous) in
        [(Assignee::Recipient(sam.id), &sam, ana), (Assignee::User(fixture.ana), ana, &sam)]
    {
        fixture.services.db.advance_s(10);
        fixture.assign(id, to, false).await;

        let texts = fixture.services.lease_texts().await;
        let told: HashSet<_> =
            texts.iter().map(|text| (text.delivery.recipient_id, text.delivery.kind)).collect();
        assert_eq!(
            told,
            [(Some(phone.id), NoticeKind::Assigned), (Some(previous.id), NoticeKind::JobMoved)].into()
        );
        for text in texts {
            assert_eq!(
                text.body.contains("/r/"),
                text.delivery.kind == NoticeKind::Assigned,
                "{}",
                text.body
            );
        }
    }
}

async fn online_assignee_is_texted_unless_chat_is_handled(db: Db) {
    let fixture = Fixture::new(db).await;
    let overlooked = fixture.assign_new_chat_to_ana(true).await;
    let mut handled = Vec::new();
    for change in [
        ConversationChange::Claim(fixture.ana),
        ConversationChange::ClaimByLink(fixture.anas_phone.id),
        ConversationChange::Assign(Assignee::User(fixture.ben)),
        ConversationChange::Release,
        ConversationChange::Close { seen: None, request_rating: true },
    ] {
        let id = fixture.assign_new_chat_to_ana(true).await;
        fixture.change(id, change).await;
        handled.push(id);
    }
    let stored = fixture.services.admin.settings().await.unwrap();
    fixture.services.db.save_settings(&stored.settings, stored.version).await.unwrap();
    fixture.services.notifier.reschedule(fixture.services.db.now()).await.unwrap();
    fixture.services.db.advance_s(119);
    assert_eq!(fixture.texted_chats().await, []);
    fixture.services.db.advance_s(1);
    assert_eq!(fixture.texted_chats().await, [Some(overlooked)]);
    for id in handled {
        let notices = fixture.services.admin.conversation_deliveries(id, 10).await.unwrap();
        let reasons: Vec<_> = notices.iter().map(|notice| notice.reason).collect();
        assert_eq!(reasons, [Some(DeliveryReason::AlreadyHandled)]);
    }
}

async fn quiet_hours_hold(db: Db) {
    let fixture = Fixture::new(db).await;
    // The test clock starts on a Thursday at 20:26 UTC.
    let evening =
        json!({ "time_zone": "UTC", "weekly": { "thursday": [{ "from": "20:00", "to": "22:00" }] } });
    let mut stored = fixture.services.admin.settings().await.unwrap();
    stored.settings.quiet_hours = Some(serde_json::from_value(evening).unwrap());
    fixture.services.db.save_settings(&stored.settings, stored.version).await.unwrap();
    let id = fixture.assign_new_chat_to_ana(false).await;
    assert_eq!(fixture.texted_chats().await, []);
    fixture.services.db.advance_s(2 * 3_600);
    assert_eq!(fixture.texted_chats().await, [Some(id)]);
}

async fn follow_up_is_texted_once_unless_removed_or_postponed(db: Db) {
    let fixture = Fixture::new(db).await;
    let admin = &fixture.services.admin;
    let db = &fixture.services.db;
    let mut follow_ups = Vec::new();
    for _ in 0..3 {
        let conversation_id = create_chat(db, "My tap drips").await.conversation_id;
        let follow_up = FollowUp { conversation_id, user_id: fixture.ana, due_at: db.now() };
        assert!(admin.set_follow_up(follow_up).await.unwrap());
        for _each_process in 0..2 {
            admin.plan_follow_up_reminder(follow_up, true, &db.clock, Country::US).await.unwrap();
        }
        assert_eq!(admin.conversation_deliveries(conversation_id, 10).await.unwrap().len(), 1);
        follow_ups.push(follow_up);
    }
    admin.remove_follow_up(follow_ups[1].conversation_id, fixture.ana).await.unwrap();
    admin
        .set_follow_up(FollowUp { due_at: db.now().plus(Duration::from_secs(600)), ..follow_ups[2] })
        .await
        .unwrap();
    assert_eq!(fixture.texted_chats().await, []);
    db.advance_s(120);
    assert_eq!(fixture.texted_chats().await, [Some(follow_ups[0].conversation_id)]);
    assert_eq!(admin.follow_ups_due(db.now(), 10).await.unwrap(), []);
}
