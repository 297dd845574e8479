//! Works out how the recipients follow `OWNER_PHONE_NUMBER` and `MANAGER_PHONE_NUMBERS`, without any I/O.
//!
//! Only the difference counts, so that what an admin did in the panel stays.

use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_domain::{Clock, RecipientId, Timestamp, UserId};
use deskbell_runtime::settings::SeedRecipients;

/// The name of the recipient from `OWNER_PHONE_NUMBER`, until its user enters their own.
pub(super) const OWNER_PLACEHOLDER: &str = "Owner";

pub(super) struct Team<'a> {
    pub(super) recipients: &'a [Recipient],
    pub(super) disabled_users: &'a [UserId],
}

#[derive(Default)]
pub(super) struct RecipientChanges {
    pub(super) edited: Vec<(RecipientId, Edit)>,
    pub(super) added: Vec<Recipient>,
    pub(super) removed: Vec<Recipient>,
}

pub(super) struct Edit {
    phone: PhoneNumber,
    role: RecipientRole,
    confirms: bool,
}

impl RecipientChanges {
    pub(super) fn for_first_start(numbers: &SeedRecipients, clock: &dyn Clock) -> Self {
        let no_one = Team { recipients: &[], disabled_users: &[] };
        Self::between(&SeedRecipients::default(), numbers, &no_one, clock)
    }

    pub(super) fn between(
        before: &SeedRecipients,
        after: &SeedRecipients,
        team: &Team<'_>,
        clock: &dyn Clock,
    ) -> Self {
        let is_dropped = |recipient: &&Recipient| {
            before.role_of(&recipient.phone).is_some() && after.role_of(&recipient.phone).is_none()
        };
        let removed = team.recipients.iter().filter(is_dropped).cloned().collect();
        let mut changes = Self { removed, ..Self::default() };

        for (phone, role) in after.listed() {
            let previous_role = before.role_of(phone);
            if previous_role == Some(role) {
                continue;
            }

            // A former owner who stays on as a manager may have been removed or unconfirmed in the panel.
            let confirms = previous_role != Some(RecipientRole::Owner);
            let edit = Edit { phone: phone.clone(), role, confirms };
            match team.recipients.iter().find(|recipient| recipient.phone == *phone) {
                Some(recipient) if team.has_disabled(recipient) || !edit.changes(recipient) => {}
                Some(recipient) => changes.edited.push((recipient.id, edit)),
                None if !confirms => {}
                None if role == RecipientRole::Owner
                    && let Some(owner) = changes.keep_owner(before, team) =>
                {
                    changes.edited.push((owner, edit));
                }
                None => changes.add(phone, role, team, clock),
            }
        }
        changes
    }

    /// An owner with a new number keeps their name, login, and place in routing. If the panel has since demoted or
    /// disabled them, the new number is someone else's.
    fn keep_owner(&mut self, before: &SeedRecipients, team: &Team<'_>) -> Option<RecipientId> {
        let is_owner = |recipient: &Recipient| {
            before.owner.as_ref() == Some(&recipient.phone)
                && recipient.role == RecipientRole::Owner
                && !team.has_disabled(recipient)
        };
        let index = self.removed.iter().position(is_owner)?;
        Some(self.removed.remove(index).id)
    }

    fn add(&mut self, phone: &PhoneNumber, role: RecipientRole, team: &Team<'_>, clock: &dyn Clock) {
        let others = || team.recipients.iter().chain(&self.added);
        let name = match role {
            RecipientRole::Owner => OWNER_PLACEHOLDER.to_owned(),
            RecipientRole::Manager => (1..=others().count() + 1)
                .map(|number| format!("Manager {number}"))
                .find(|name| others().all(|other| other.name != *name))
                .expect("there are more names than recipients"),
        };
        let position = others().map(|other| other.position.saturating_add(1)).max().unwrap_or(0);

        let recipient = Recipient::new(clock, name, phone.clone(), role);
        self.added.push(Recipient { position, verified_at: Some(clock.now()), ..recipient });
    }
}

impl Team<'_> {
    fn has_disabled(&self, recipient: &Recipient) -> bool {
        recipient.user_id.is_some_and(|user| self.disabled_users.contains(&user))
    }
}

impl Edit {
    fn changes(&self, recipient: &Recipient) -> bool {
        recipient.role != self.role || (self.confirms && !recipient.may_be_notified())
    }

    pub(super) fn apply(&self, recipient: &mut Recipient, now: Timestamp) {
        recipient.change_phone(&self.phone);
        recipient.role = self.role;
        if self.confirms {
            recipient.verified_at.get_or_insert(now);
        }
    }
}
