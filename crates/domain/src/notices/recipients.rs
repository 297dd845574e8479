//! Decides which recipients get a notice, and why the others do not.
//!
//! Every recipient gets exactly one plan per notice, so "not sent" always has a reason. Destination numbers only
//! ever come from the list of recipients.

use std::collections::HashSet;
use std::time::Duration;

use super::quiet_hours;
use crate::company::opening_hours::is_open;
use crate::delivery::DeliveryReason;
use crate::ids::{GroupId, RecipientId, UserId};
use crate::notices::facts::NoticeFacts;
use crate::notices::kind::{NoticeKind, NoticeType};
use crate::people::recipient::{DisabledReason, Recipient};
use crate::routing::steps::Steps;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// The longest a notice is delayed for a recipient's time off.
const RESTS_MAX: Duration = Duration::from_secs(24 * 3_600);

#[derive(Clone, Copy, Debug)]
pub struct Notice {
    pub kind: NoticeKind,
    /// For an urgent notice: the type it would otherwise have. Recipients with urgent notices off get that.
    pub in_place_of: Option<NoticeType>,
    /// The one recipient to text; `None` means all.
    pub only: Option<RecipientId>,
    /// The chat's routing group.
    pub group: Option<GroupId>,
    /// The user or recipient the chat is assigned to.
    pub assignee: Option<uuid::Uuid>,
    /// Time since the wait began or the chat became urgent; 0 except for reminders.
    pub waited_s: u64,
}

impl Notice {
    pub const fn of(kind: NoticeKind) -> Self {
        Self { kind, in_place_of: None, only: None, group: None, assignee: None, waited_s: 0 }
    }

    pub(crate) fn is_assigned_to(&self, person: &Recipient) -> bool {
        self.assignee
            .is_some_and(|id| id == person.id.as_uuid() || Some(id) == person.user_id.map(UserId::as_uuid))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disposition {
    Send {
        /// The kind sent to this recipient, which may differ from the notice's.
        kind: NoticeKind,
        /// Now, or the end of the quiet hours.
        not_before: Timestamp,
    },
    Suppress(DeliveryReason),
}

#[derive(Clone, Copy, Debug)]
pub struct Planned<'a> {
    /// `None` records that there is no one to notify.
    pub recipient: Option<&'a Recipient>,
    pub disposition: Disposition,
    /// Whether the recipient also gets a phone call.
    pub is_called: bool,
    /// Who is on call, if that's why this recipient is skipped.
    pub on_duty: Option<&'a Recipient>,
}

/// Plans a notice for everyone on the list; the owner first, then by position.
pub fn plan<'a>(
    notice: &Notice,
    settings: &NotificationSettings,
    recipients: &'a [Recipient],
    now: Timestamp,
) -> Vec<Planned<'a>> {
    let notice = &or_to_everybody(*notice, settings, recipients, now);
    let mut listed: Vec<&Recipient> =
        recipients.iter().filter(|recipient| notice.only.is_none_or(|only| recipient.id == only)).collect();
    listed.sort_by_key(|recipient| (recipient.role, recipient.position, recipient.id));
    if listed.is_empty() {
        let disposition = Disposition::Suppress(DeliveryReason::NoRecipients);
        return vec![Planned { recipient: None, disposition, is_called: false, on_duty: None }];
    }
    let is_texted =
        |person: &Recipient| matches!(decide(notice, settings, person, now), Disposition::Send { .. });
    let steps = Steps::of(notice, settings, recipients, &is_texted, now);
    let mut phones = HashSet::new();
    let planned = listed.into_iter().map(|recipient| {
        let objection = steps.objection(recipient).filter(|_| is_texted(recipient));
        let disposition = match objection {
            Some(reason) => Disposition::Suppress(reason),
            None if !phones.insert(recipient.phone.as_e164()) => {
                Disposition::Suppress(DeliveryReason::SameNumber)
            }
            None => decide_among(notice, settings, (recipient, recipients), now),
        };
        // A number that can't receive texts, such as a landline, may still ring.
        let by_call = match recipient.disabled_reason {
            Some(DisabledReason::BadNumber) if steps.objection(recipient).is_none() => {
                decide(notice, settings, &recipient.beside_texts(), now)
            }
            _ => disposition,
        };
        let is_urgent = matches!(by_call, Disposition::Send { kind, .. } if kind.is_urgent());
        let on_duty = steps.on_duty.filter(|_| objection == Some(DeliveryReason::NotInTurn));
        Planned {
            recipient: Some(recipient),
            disposition,
            is_called: is_urgent && steps.calls(recipient),
            on_duty,
        }
    });
    planned.collect()
}

/// Notifies everyone if the intended recipient was removed or doesn't want the notice, so the customer isn't
/// missed.
fn or_to_everybody(
    notice: Notice,
    settings: &NotificationSettings,
    recipients: &[Recipient],
    now: Timestamp,
) -> Notice {
    let NoticeKind::Chat(_) = notice.kind else { return notice };
    let is_told = |recipient: &Recipient| {
        notice.only == Some(recipient.id)
            && matches!(decide(&notice, settings, recipient, now), Disposition::Send { .. })
    };
    Notice { only: notice.only.filter(|_| recipients.iter().any(is_told)), ..notice }
}

/// What has happened in the conversation while a notice was waiting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChatSince {
    /// Whether the requested action, such as replying to the customer, is done.
    pub is_settled: bool,
    /// Whether the same recipient has a newer notice about the conversation.
    pub is_overtaken: bool,
}

/// Rechecks a delayed notice before sending. Returns the recipient and the earliest time to send, or the
/// reason to drop it. `teammates` may cover for a recipient who has time off.
pub fn recheck<'a>(
    (kind, facts): (NoticeKind, &NoticeFacts),
    settings: &NotificationSettings,
    (recipient, colleagues): (Option<&'a Recipient>, &[Recipient]),
    chat: ChatSince,
    now: Timestamp,
) -> Result<(&'a Recipient, Timestamp), DeliveryReason> {
    let recipient = recipient.ok_or(DeliveryReason::RecipientRemoved)?;
    // An urgent notice may have been planned for a recipient who only wants after-hours chats.
    let in_place_of = kind.is_urgent().then_some(NoticeType::OfflineHours);
    let notice = Notice { in_place_of, ..Notice::of(kind) };
    let rings_at_night = quiet_hours::rings_when_claimed(kind, facts);
    let not_before = match decide_among(&notice, settings, (recipient, colleagues), now) {
        Disposition::Suppress(reason) => return Err(reason),
        Disposition::Send { .. } if rings_at_night => now,
        Disposition::Send { not_before, .. } => not_before,
    };
    if let Some(reason) = kind.rules().when_settled.filter(|_| chat.is_settled) {
        return Err(reason);
    }
    match kind {
        NoticeKind::Chat(_) | NoticeKind::RecipientUnreachable if chat.is_overtaken => {
            Err(DeliveryReason::Overtaken)
        }
        _ => Ok((recipient, not_before)),
    }
}

/// Time off delays the same notices as quiet hours, provided a teammate is notified. With routing groups,
/// [`EscalationSteps`] decides instead.
fn decide_among(
    notice: &Notice,
    settings: &NotificationSettings,
    (recipient, colleagues): (&Recipient, &[Recipient]),
    now: Timestamp,
) -> Disposition {
    let stands_in = |other: &Recipient| {
        let is_told = matches!(decide(notice, settings, other, now), Disposition::Send { .. });
        is_told && !other.is_away(now) && !other.is_lost()
    };
    match (decide(notice, settings, recipient, now), recipient.away_until(now)) {
        (Disposition::Send { kind: kind @ NoticeKind::Chat(_), .. }, Some(until))
            if settings.routing.groups.is_empty()
                && !quiet_hours::rings_when_planned(kind, notice.only.is_some())
                && colleagues.iter().any(stands_in) =>
        {
            if until.since(now) > RESTS_MAX {
                return Disposition::Suppress(DeliveryReason::Away);
            }
            Disposition::Send { kind, not_before: quiet_hours::ends_for(recipient, settings, until) }
        }
        (decided, _) => decided,
    }
}

fn decide(
    notice: &Notice,
    settings: &NotificationSettings,
    recipient: &Recipient,
    now: Timestamp,
) -> Disposition {
    if recipient.disabled_reason.is_some() {
        return Disposition::Suppress(DeliveryReason::RecipientDisabled);
    }
    let rules = notice.kind.rules();
    if rules.can_wait && !settings.enabled {
        return Disposition::Suppress(DeliveryReason::SwitchedOff);
    }
    if recipient.verified_at.is_none() && !rules.reaches_unverified {
        return Disposition::Suppress(DeliveryReason::Unverified);
    }
    if !rules.can_wait {
        return Disposition::Send { kind: notice.kind, not_before: now };
    }
    let kind = match notice.kind {
        NoticeKind::Chat(kind) => {
            let told = effective_type(kind, notice.in_place_of, settings, recipient, now);
            let Some(kind) = told else { return Disposition::Suppress(DeliveryReason::TypeOff) };
            NoticeKind::Chat(kind)
        }
        other => other,
    };
    let rings = quiet_hours::rings_when_planned(kind, notice.only.is_some());
    let not_before = if rings { now } else { quiet_hours::ends_for(recipient, settings, now) };
    Disposition::Send { kind, not_before }
}

/// The type sent to a recipient, if any. Someone who only wants after-hours chats gets an after-hours
/// emergency as urgent, so it bypasses quiet hours.
fn effective_type(
    kind: NoticeType,
    in_place_of: Option<NoticeType>,
    settings: &NotificationSettings,
    recipient: &Recipient,
    now: Timestamp,
) -> Option<NoticeType> {
    let wanted = |kind: &NoticeType| settings.types.contains(kind) && recipient.wants(*kind);
    let began_while_closed =
        in_place_of == Some(NoticeType::NewChat) && !is_open(settings.opening_hours.as_ref(), now);
    let told = [Some(kind), in_place_of].into_iter().flatten().find(wanted);
    told.or_else(|| {
        let as_urgent = if settings.types.contains(&kind) { kind } else { NoticeType::OfflineHours };
        (began_while_closed && wanted(&NoticeType::OfflineHours)).then_some(as_urgent)
    })
}

#[cfg(test)]
pub(crate) mod tests;
