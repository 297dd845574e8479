//! Recipients who have a push device and sometimes view a chat.

use std::time::Duration;

use deskbell_domain::team::bearer_token::{SessionToken, TokenHash};
use deskbell_domain::team::push_device::Device;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{Clock as _, DeviceId, ManualClock, UserId};
use deskbell_store::Store;
use deskbell_store::model::conversation::Assignee;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_store::model::user::{Session, User};

use super::World;

impl World {
    pub(super) async fn register_push_devices(&mut self) {
        self.engine.ensure_push_key().await.unwrap();
        for index in 0..self.recipients.len() {
            let token = SessionToken::generate(&mut *self.rng.lock().unwrap()).hash();
            let user =
                user_with_device(&self.store, &self.clock, token, &self.recipients[index].id.to_string())
                    .await;
            let clock = &*self.clock;
            let text_after_s = [0, 30, 60, 300][usize::try_from(self.roll(4)).unwrap()];
            // Edit twice, because linking a user resets `text_after_s`.
            let edit = |person: &mut Recipient| {
                person.user_id = Some(user);
                person.text_after_s = text_after_s;
                AuditEntry::new(clock, "owner", "recipient.update")
            };
            for _ in 0..2 {
                self.store.edit_recipient(self.recipients[index].id, &edit, clock.now()).await.unwrap();
            }
        }
        self.recipients = self.store.recipients().await.unwrap();
    }

    pub(super) async fn view_random_chat(&mut self) {
        let random_index = |count: usize| usize::try_from(self.roll(1_000)).unwrap() % count.max(1);
        let Some(chat) = self.started.get(random_index(self.started.len())).map(|chat| chat.conversation_id)
        else {
            return;
        };
        let person = self.recipients[random_index(self.recipients.len())].id;
        self.store.record_chat_viewed(chat, Assignee::Recipient(person), 1, self.clock.now()).await.unwrap();
        self.views.push((chat, person, self.clock.now()));
    }
}

pub async fn user_with_device(
    store: &Store,
    clock: &ManualClock,
    token: TokenHash,
    endpoint: &str,
) -> UserId {
    let now = clock.now();
    let id = UserId::mint(clock);
    let entry = || AuditEntry::new(clock, "owner", "user.add");
    let email = format!("{id}@acme.example");
    let name = "Sam".to_owned();
    let role = UserRole::Agent;
    let user =
        User { id, email, name, role, password_hash: String::new(), created_at: now, disabled_at: None };
    store.add_user(&user, &entry()).await.unwrap();
    let expires_at = now.plus(Duration::from_secs(14 * 86_400));
    let session = Session { user_id: id, created_at: now, expires_at, confirmed_at: None };
    store.add_session(token, &session, &entry()).await.unwrap();
    let device = Device {
        id: DeviceId::mint(clock),
        session: token.as_bytes().to_vec(),
        endpoint: endpoint.to_owned(),
        p256dh: Vec::new(),
        auth: Vec::new(),
        name: "iPhone".to_owned(),
        created_at: now,
        shown_at: None,
        failing_since: None,
        platform: None,
        shows_previews: false,
    };
    store.save_device(id, &device, &entry()).await.unwrap();
    id
}
