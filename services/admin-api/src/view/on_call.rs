use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::Recipient;
use deskbell_domain::team::time_off::TimeOff;
use deskbell_domain::{GroupId, RecipientId, TimeOffId, Timestamp};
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
        let shifts = settings.routing.groups.iter().flat_map(|group| {
            let rotation = settings.rotation(group, recipients);
            rotation.into_iter().flat_map(move |rotation| rotation.shifts(from, until)).map(|shift| Self {
                group_id: group.id,
                recipient: shift.recipient.map(Into::into),
                in_place_of: shift.covering_for.map(Into::into),
                from: shift.from,
                until: shift.until,
            })
        });
        shifts.collect()
    }
}

/// The people who are notified instead of a group's on-call recipient, because the business is open.
#[derive(Debug, Serialize, ToSchema)]
pub(crate) struct OfficeShift {
    group_id: GroupId,
    /// The group's `business_hours_members` who can be texted. Anyone who is away is left out, or replaced by
    /// their substitute.
    recipients: Vec<NamedRecipient>,
    /// Closing time. Null if the business doesn't close.
    until: Option<Timestamp>,
}

impl OfficeShift {
    /// Omits the groups that have no one in the office at `at`.
    pub(crate) fn all(settings: &NotificationSettings, recipients: &[Recipient], at: Timestamp) -> Vec<Self> {
        let hours = settings.opening_hours.as_ref();
        let shifts = settings.routing.groups.iter().map(|group| Self {
            group_id: group.id,
            recipients: group.textable_office_at(hours, recipients, at).into_iter().map(Into::into).collect(),
            until: hours.and_then(|hours| hours.next_change(at)),
        });
        shifts.filter(|shift| !shift.recipients.is_empty()).collect()
    }
}

/// A recipient's time off.
#[derive(Debug, Serialize, ToSchema)]
#[schema(as = TimeOff)]
pub(crate) struct TimeOffView {
    id: TimeOffId,
    recipient: NamedRecipient,
    /// The recipient who covers the shifts. If null, the next person in the rotation covers them.
    instead: Option<NamedRecipient>,
    from: Timestamp,
    until: Timestamp,
}

impl TimeOffView {
    pub(crate) fn new(recipient: &Recipient, time_off: &TimeOff, recipients: &[Recipient]) -> Self {
        let instead = recipients.iter().find(|person| Some(person.id) == time_off.substitute).map(Into::into);
        Self {
            id: time_off.id,
            recipient: recipient.into(),
            instead,
            from: time_off.from,
            until: time_off.until,
        }
    }

    pub(crate) fn audit_detail(&self) -> serde_json::Value {
        let instead = self.instead.as_ref().map(|person| &person.name);
        serde_json::json!({ "name": self.recipient.name, "instead": instead, "from": self.from, "until": self.until })
    }
}
