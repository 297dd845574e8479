use deskbell_domain::people::absence::Absence;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::routing::duty::Rota;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AbsenceId, GroupId, RecipientId, Timestamp};
use serde::Serialize;
use utoipa::ToSchema;

/// A recipient's ID and name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
pub(crate) struct NamedRecipient {
    id: RecipientId,
    name: String,
}

impl From<&Recipient> for NamedRecipient {
    fn from(recipient: &Recipient) -> Self {
        Self { id: recipient.id, name: recipient.name.clone() }
    }
}

/// An on-call shift, trimmed to the requested time range.
#[derive(Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = Shift)]
pub(crate) struct ShiftView {
    group_id: GroupId,
    /// The on-call recipient. Null if all group members are away. In that case, the owner is notified, with
    /// all recipients as the fallback.
    recipient: Option<NamedRecipient>,
    /// The originally scheduled recipient, if they're away.
    in_place_of: Option<NamedRecipient>,
    from: Timestamp,
    until: Timestamp,
}

impl ShiftView {
    /// Ordered by group, then by time.
    pub(crate) fn all(
        settings: &NotificationSettings,
        recipients: &[Recipient],
        from: Timestamp,
        until: Timestamp,
    ) -> Vec<Self> {
        let of_groups = settings.routing.groups.iter().flat_map(|group| {
            let rota = Rota::of(group, recipients, settings.local_time_zone());
            rota.into_iter().flat_map(move |rota| rota.shifts(from, until)).map(|shift| Self {
                group_id: group.id,
                recipient: shift.recipient.map(Into::into),
                in_place_of: shift.in_place_of.map(Into::into),
                from: shift.from,
                until: shift.until,
            })
        });
        of_groups.collect()
    }
}

/// A recipient's time off.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = Absence)]
pub(crate) struct AbsenceView {
    id: AbsenceId,
    recipient: NamedRecipient,
    /// The recipient who covers the shifts. If null, the next person in the rotation covers them.
    instead: Option<NamedRecipient>,
    from: Timestamp,
    until: Timestamp,
}

impl AbsenceView {
    pub(crate) fn new(whose: &Recipient, absence: &Absence, recipients: &[Recipient]) -> Self {
        let instead = recipients.iter().find(|person| Some(person.id) == absence.instead).map(Into::into);
        Self { id: absence.id, recipient: whose.into(), instead, from: absence.from, until: absence.until }
    }

    pub(crate) fn about(&self) -> serde_json::Value {
        let instead = self.instead.as_ref().map(|person| &person.name);
        serde_json::json!({ "name": self.recipient.name, "instead": instead, "from": self.from, "until": self.until })
    }
}
