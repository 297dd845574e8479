use std::collections::HashMap;

use deskbell_domain::team::names::{FORMER_RECIPIENT, FORMER_USER};
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{RecipientId, TeammateId, Timestamp, UserId};
use deskbell_store::model::account::SignInStatus;
use deskbell_store::model::conversation::Message;
use deskbell_store::model::conversation::{Assignee, Conversation};
use deskbell_store::model::job::Job;
use deskbell_store::model::user::{Teammate, User};
use deskbell_store::{Store, StoreResult};
use serde::Serialize;
use utoipa::ToSchema;
use uuid::Uuid;

use crate::site_config::SiteConfig;

/// The maximum number of users listed. Deskbell isn't designed for larger teams.
pub(crate) const USERS_MAX: i64 = 1_000;

/// A member of the team.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = User)]
pub(crate) struct UserView {
    pub(crate) id: UserId,
    pub(crate) name: String,
    pub(crate) email: String,
    pub(crate) role: UserRole,
    /// Whether the user can log in.
    pub(crate) active: bool,
    pub(crate) created_at: Timestamp,
    /// When the user's away status ends.
    pub(crate) away_until: Option<Timestamp>,
    /// Whether two-factor authentication is enabled. Null when requested by an agent.
    totp: Option<bool>,
    /// The number of passkeys the user has. Null when requested by an agent.
    passkeys: Option<i64>,
    /// When the user last used the admin panel, accurate to about a minute. Available only while they're
    /// logged in. Null when requested by an agent.
    last_seen_at: Option<Timestamp>,
}

impl UserView {
    /// Adds the fields that only admins see.
    pub(crate) fn set_sign_in_status(&mut self, status: SignInStatus, site: &SiteConfig) {
        self.totp = Some(status.totp);
        self.passkeys = Some(status.passkeys);
        self.last_seen_at = status.session_until.map(|until| site.last_seen(until));
    }
}

impl From<User> for UserView {
    fn from(user: User) -> Self {
        Self {
            id: user.id,
            name: user.name,
            email: user.email,
            role: user.role,
            active: user.disabled_at.is_none(),
            created_at: user.created_at,
            away_until: None,
            totp: None,
            passkeys: None,
            last_seen_at: None,
        }
    }
}

/// A user's ID and name.
#[derive(Clone, Debug, Serialize, ToSchema)]
pub(crate) struct Person {
    pub(crate) id: UserId,
    pub(crate) name: String,
}

/// The names of users and recipients.
#[derive(Debug, Default)]
pub(crate) struct Names {
    teammates: HashMap<UserId, Teammate>,
    recipients: HashMap<RecipientId, Recipient>,
}

impl Names {
    pub(crate) async fn load(store: &Store) -> StoreResult<Self> {
        let teammates = store.teammates(USERS_MAX).await?;
        let recipients = store.recipients().await?;
        Ok(Self {
            teammates: teammates.into_iter().map(|teammate| (teammate.id, teammate)).collect(),
            recipients: recipients.into_iter().map(|recipient| (recipient.id, recipient)).collect(),
        })
    }

    /// A removed user keeps their id and gets a placeholder name.
    pub(crate) fn person(&self, id: UserId) -> Person {
        Person { id, name: self.user_name(id).to_owned() }
    }

    /// A linked recipient is shown as their user.
    pub(crate) fn teammate(&self, id: TeammateId) -> Person {
        let id = self.teammate_id(id.as_uuid());
        Person { id: UserId::from_uuid(id), name: self.teammate_name(id).to_owned() }
    }

    /// The user or recipient with this ID.
    pub(crate) fn find_assignee(&self, id: Uuid) -> Assignee {
        let id = self.teammate_id(id);
        let phone = RecipientId::from_uuid(id);
        if self.recipients.contains_key(&phone) {
            Assignee::Recipient(phone)
        } else {
            Assignee::User(UserId::from_uuid(id))
        }
    }

    pub(crate) fn job_assignees(&self, job: &Job, chat: &Conversation) -> Vec<Person> {
        let mut assignees = job.assignees(chat, self.recipients.values());
        assignees.sort_by_key(|person| person.position);
        assignees.into_iter().map(|person| self.teammate(person.id.into())).collect()
    }

    pub(crate) fn user_name(&self, id: UserId) -> &str {
        self.teammates.get(&id).map_or(FORMER_USER, |teammate| teammate.name.as_str())
    }

    pub(crate) fn recipient(&self, id: RecipientId) -> &str {
        self.recipients.get(&id).map_or(FORMER_RECIPIENT, |recipient| &recipient.name)
    }

    pub(crate) fn linked_user(&self, id: RecipientId) -> Option<UserId> {
        self.recipients.get(&id)?.user_id
    }

    /// The user who wrote a reply, in the admin panel or on their linked phone.
    pub(crate) fn author_account(&self, message: &Message) -> Option<UserId> {
        message.author_id.or_else(|| self.linked_user(message.recipient_id?))
    }

    /// One ID per person: a linked recipient's ID becomes its user's.
    pub(crate) fn teammate_id(&self, user_or_recipient: Uuid) -> Uuid {
        self.linked_user(RecipientId::from_uuid(user_or_recipient)).map_or(user_or_recipient, UserId::as_uuid)
    }

    /// Every ID that [`Self::teammate_id`] maps to `id`.
    pub(crate) fn teammate_aliases(&self, id: Uuid) -> Vec<Uuid> {
        let recipients = self.recipients.keys().map(|recipient| recipient.as_uuid());
        recipients.filter(|recipient| self.teammate_id(*recipient) == id).chain([id]).collect()
    }

    pub(crate) fn teammate_name(&self, id: Uuid) -> &str {
        let user = self.teammates.get(&UserId::from_uuid(id)).map(|user| &user.name);
        let recipient = self.recipients.get(&RecipientId::from_uuid(id)).map(|recipient| &recipient.name);
        user.or(recipient).map_or("Former teammate", String::as_str)
    }

    pub(crate) fn author(&self, user: Option<UserId>, recipient: Option<RecipientId>) -> Option<String> {
        let user = user.map(|id| self.user_name(id));
        user.or(recipient.map(|id| self.recipient(id))).map(str::to_owned)
    }

    pub(crate) fn assignee(&self, assignee: Assignee) -> String {
        match assignee {
            Assignee::User(id) => self.user_name(id).to_owned(),
            Assignee::Recipient(id) => format!("{} (by SMS)", self.recipient(id)),
        }
    }

    pub(crate) fn has_assignee_of(&self, conversation: &Conversation) -> bool {
        match conversation.assignee() {
            Some(Assignee::User(id)) => self.has_user(id),
            Some(Assignee::Recipient(id)) => self.recipients.contains_key(&id),
            None => true,
        }
    }

    pub(crate) fn has_user(&self, id: UserId) -> bool {
        self.teammates.contains_key(&id)
    }

    pub(crate) fn away_until(&self, id: UserId) -> Option<Timestamp> {
        self.teammates.get(&id).and_then(|teammate| teammate.away_until)
    }
}
