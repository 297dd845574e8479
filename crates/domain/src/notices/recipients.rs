//! Decides which recipients get a notice, and why the others do not.
//!
//! Every recipient gets exactly one plan per notice, so "not sent" always has a reason. Destination numbers only
//! ever come from the list of recipients.

use std::collections::HashSet;
use std::time::Duration;

pub use super::notice::Notice;
use crate::business::business_hours::is_open;
use crate::conversations::wait_check::Occasion;
use crate::delivery::DeliveryReason;
use crate::ids::{GroupId, TeammateId};
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::escalation::EscalationSteps;
use crate::quiet_hours;
use crate::routing::SkipCause;
use crate::settings::NotificationSettings;
use crate::team::recipient::{DisabledReason, Recipient};
use crate::time::Timestamp;

/// The longest a notice is delayed for a recipient's time off.
const MAX_TIME_OFF_DELAY: Duration = Duration::from_secs(24 * 3_600);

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

#[derive(Clone, Debug)]
pub struct RecipientPlan<'a> {
    /// `None` records that there is no one to notify.
    pub recipient: Option<&'a Recipient>,
    pub disposition: Disposition,
    /// Whether the recipient also gets a phone call.
    pub is_called: bool,
    /// See [`RoutingFacts::goes_first`](crate::notice_facts::RoutingFacts::goes_first).
    pub goes_first: Option<bool>,
    /// Set if routing skips this recipient.
    pub skip_cause: Option<SkipCause>,
}

/// Plans a notice for everyone on the list; the owner first, then by position.
pub fn plan<'a>(
    notice: &Notice,
    settings: &NotificationSettings,
    recipients: &'a [Recipient],
    now: Timestamp,
) -> Vec<RecipientPlan<'a>> {
    let mut plans = plan_texts(notice, settings, recipients, now);

    // An unconfirmed or opted-out number needs attention in the log, but only where it cost someone a text.
    for planned in &mut plans {
        let Some(person) = planned.recipient.filter(|person| !person.is_textable()) else { continue };
        if let Some((reason, cause)) = routine_skip(notice, settings, person, recipients, now) {
            planned.disposition = Disposition::Suppress(reason);
            planned.skip_cause = cause;
        }
    }
    plans
}

/// Why `person` would be skipped even if their number could be texted.
fn routine_skip(
    notice: &Notice,
    settings: &NotificationSettings,
    person: &Recipient,
    recipients: &[Recipient],
    now: Timestamp,
) -> Option<(DeliveryReason, Option<SkipCause>)> {
    use DeliveryReason::{Away, RoutedToOthers, TypeOff};

    // Routing passes over people it can't text, so the whole notice is planned again.
    let mut team = recipients.to_vec();
    let textable = team.iter_mut().find(|other| other.id == person.id)?;
    textable.verified_at = Some(now);
    textable.disabled_reason = None;

    let plans = plan_texts(notice, settings, &team, now);
    let own = plans.into_iter().find(|planned| planned.recipient.is_some_and(|to| to.id == person.id))?;
    match own.disposition {
        Disposition::Suppress(reason @ (RoutedToOthers | Away | TypeOff)) => Some((reason, own.skip_cause)),
        _ => None,
    }
}

fn plan_texts<'a>(
    notice: &Notice,
    settings: &NotificationSettings,
    recipients: &'a [Recipient],
    now: Timestamp,
) -> Vec<RecipientPlan<'a>> {
    let notice = &fall_back_to_everyone(*notice, settings, recipients, now);
    let mut listed: Vec<&Recipient> =
        recipients.iter().filter(|recipient| notice.only.is_none_or(|only| recipient.id == only)).collect();
    listed.sort_by_key(|recipient| (recipient.role, recipient.position, recipient.id));
    if listed.is_empty() {
        let disposition = Disposition::Suppress(DeliveryReason::NoRecipients);
        return vec![RecipientPlan {
            recipient: None,
            disposition,
            is_called: false,
            goes_first: None,
            skip_cause: None,
        }];
    }

    let texted_at = |person: &Recipient| match decide(notice, settings, person, now) {
        Disposition::Send { not_before, .. } => Some(not_before),
        Disposition::Suppress(_) => None,
    };
    let steps = EscalationSteps::for_notice(notice, settings, recipients, &texted_at, now);

    let mut phones = HashSet::new();
    let planned = listed.into_iter().map(|recipient| {
        // For someone who wouldn't be texted anyway, the log gives that reason instead of routing.
        let skip_reason = if texted_at(recipient).is_some() { steps.skip_reason(recipient) } else { None };
        // They may have left the business, so even a test has to be addressed to them.
        let is_stopped_teammate = recipient.user_id.is_some() && !recipient.may_be_notified();
        let disposition = match skip_reason {
            Some(reason) => Disposition::Suppress(reason),
            None if is_stopped_teammate && notice.only.is_none() => {
                Disposition::Suppress(DeliveryReason::Unverified)
            }
            None if !phones.insert(recipient.phone.as_e164()) => {
                Disposition::Suppress(DeliveryReason::SameNumber)
            }
            None => decide_with_time_off(notice, settings, recipient, recipients, now),
        };

        // A number that can't receive texts, such as a landline, may still ring.
        let by_call = match recipient.disabled_reason {
            Some(DisabledReason::BadNumber) if steps.skip_reason(recipient).is_none() => {
                decide(notice, settings, &recipient.for_non_sms(), now)
            }
            _ => disposition,
        };
        let is_urgent = matches!(by_call, Disposition::Send { kind, .. } if kind.is_urgent());

        let skip_cause = match skip_reason {
            Some(DeliveryReason::RoutedToOthers) => {
                steps.skip_cause(recipient, &settings.routing, notice.group)
            }
            _ => None,
        };
        RecipientPlan {
            recipient: Some(recipient),
            disposition,
            is_called: is_urgent && steps.calls(recipient),
            goes_first: steps.goes_first(recipient),
            skip_cause,
        }
    });
    planned.collect()
}

/// Whether passing an emergency would alert anyone, by text or otherwise.
pub fn has_someone_to_alert(
    passed_by: TeammateId,
    group: Option<GroupId>,
    settings: &NotificationSettings,
    recipients: &[Recipient],
    now: Timestamp,
) -> bool {
    let notice = Notice {
        group,
        occasion: Some(Occasion::Passed),
        passed_by: Some(passed_by),
        ..Notice::new(NoticeKind::Chat(NoticeType::UrgentChat))
    };
    let on_any_channel = |person: &Recipient| {
        let has_other_channel = person.has_device || person.notification_email().is_some();
        if has_other_channel { person.for_non_sms() } else { person.clone() }
    };

    let people: Vec<_> = recipients.iter().map(on_any_channel).collect();
    plan(&notice, settings, &people, now).iter().any(|to| matches!(to.disposition, Disposition::Send { .. }))
}

/// Why `recipient` gets no text when a chat starts with a notice of this `kind`. Shifts, time off, and quiet hours
/// don't count, because they pass.
pub fn why_never_texted_first(
    kind: NoticeType,
    recipient: &Recipient,
    settings: &NotificationSettings,
    now: Timestamp,
) -> Option<DeliveryReason> {
    let notice = Notice::new(NoticeKind::Chat(kind));
    if let Disposition::Suppress(reason) = decide(&notice, settings, recipient, now) {
        return Some(reason);
    }
    if settings.daily_cap_segments == 0 {
        return Some(DeliveryReason::DailyCap);
    }

    let groups = &settings.routing.groups;
    let is_left_out = !groups.is_empty() && !groups.iter().any(|group| group.includes(recipient.id));
    is_left_out.then_some(DeliveryReason::RoutedToOthers)
}

/// Notifies everyone if the intended recipient was removed or doesn't want the notice, so the customer isn't
/// missed.
fn fall_back_to_everyone(
    notice: Notice,
    settings: &NotificationSettings,
    recipients: &[Recipient],
    now: Timestamp,
) -> Notice {
    let NoticeKind::Chat(_) = notice.kind else { return notice };
    let is_notified = |recipient: &Recipient| {
        notice.only == Some(recipient.id)
            && matches!(decide(&notice, settings, recipient, now), Disposition::Send { .. })
    };

    if recipients.iter().any(is_notified) { notice } else { Notice { only: None, ..notice } }
}

/// What has happened in the conversation while a notice was waiting.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ChatChanges {
    /// Whether the requested action, such as replying to the customer, is done.
    pub is_settled: bool,
    /// Whether the same recipient has a newer notice about the conversation.
    pub is_superseded: bool,
}

/// Rechecks a delayed notice before sending. Returns the recipient and the earliest time to send, or the
/// reason to drop it. `teammates` may cover for a recipient who has time off.
pub fn recheck<'a>(
    kind: NoticeKind,
    facts: &NoticeFacts,
    settings: &NotificationSettings,
    recipient: Option<&'a Recipient>,
    teammates: &[Recipient],
    chat: ChatChanges,
    now: Timestamp,
) -> Result<(&'a Recipient, Timestamp), DeliveryReason> {
    let recipient = recipient.ok_or(DeliveryReason::RecipientRemoved)?;

    // An urgent notice may have been planned for a recipient who only wants after-hours chats.
    let fallback_type = kind.is_urgent().then_some(NoticeType::OfflineHours);
    let notice = Notice { fallback_type, ..Notice::new(kind) };
    let ignores_quiet_hours = kind.is_urgent() || facts.ignores_quiet_hours();
    let not_before = match decide_with_time_off(&notice, settings, recipient, teammates, now) {
        Disposition::Suppress(reason) => return Err(reason),
        Disposition::Send { .. } if ignores_quiet_hours => now,
        Disposition::Send { not_before, .. } => not_before,
    };

    if chat.is_settled
        && let Some(reason) = kind.rules().when_settled
    {
        return Err(reason);
    }

    let can_be_superseded =
        matches!(kind, NoticeKind::Chat(_) | NoticeKind::RecipientUnreachable) || kind.is_about_job();
    if can_be_superseded && chat.is_superseded {
        return Err(DeliveryReason::Superseded);
    }
    Ok((recipient, not_before))
}

/// Time off delays the same notices as quiet hours, provided a teammate is notified. With routing groups,
/// [`EscalationSteps`] decides instead.
fn decide_with_time_off(
    notice: &Notice,
    settings: &NotificationSettings,
    recipient: &Recipient,
    teammates: &[Recipient],
    now: Timestamp,
) -> Disposition {
    let can_cover = |other: &Recipient| {
        let is_notified = matches!(decide(notice, settings, other, now), Disposition::Send { .. });
        is_notified && !other.is_away(now) && !other.is_sms_unreachable()
    };

    match (decide(notice, settings, recipient, now), recipient.away_until(now)) {
        (Disposition::Send { kind: kind @ NoticeKind::Chat(_), .. }, Some(until))
            if settings.routing.groups.is_empty()
                && !quiet_hours::is_exempt_at_planning(kind, notice.only.is_some())
                && teammates.iter().any(can_cover) =>
        {
            if until.since(now) > MAX_TIME_OFF_DELAY {
                return Disposition::Suppress(DeliveryReason::Away);
            }
            Disposition::Send { kind, not_before: quiet_hours::next_allowed_at(recipient, settings, until) }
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
    if !recipient.may_be_notified() && !rules.allows_unverified {
        return Disposition::Suppress(DeliveryReason::Unverified);
    }

    if !rules.can_wait {
        return Disposition::Send { kind: notice.kind, not_before: now };
    }

    let kind = match notice.kind {
        NoticeKind::Chat(kind) => {
            let is_hourly_repeat = notice.occasion == Some(Occasion::HourlyRepeat);
            let fallback_type = if is_hourly_repeat { None } else { notice.fallback_type };
            let effective = effective_type(kind, fallback_type, settings, recipient, now);
            let Some(kind) = effective else { return Disposition::Suppress(DeliveryReason::TypeOff) };
            NoticeKind::Chat(kind)
        }
        other => other,
    };

    let is_exempt = quiet_hours::is_exempt_at_planning(kind, notice.only.is_some());
    let not_before = if is_exempt { now } else { quiet_hours::next_allowed_at(recipient, settings, now) };
    Disposition::Send { kind, not_before }
}

/// The type sent to a recipient, if any. Someone who only wants after-hours chats gets an after-hours
/// emergency as urgent, so it bypasses quiet hours.
fn effective_type(
    kind: NoticeType,
    fallback_type: Option<NoticeType>,
    settings: &NotificationSettings,
    recipient: &Recipient,
    now: Timestamp,
) -> Option<NoticeType> {
    let wanted = |kind: &NoticeType| settings.types.contains(kind) && recipient.wants(*kind);
    let began_while_closed =
        fallback_type == Some(NoticeType::NewChat) && !is_open(settings.opening_hours.as_ref(), now);

    let effective = [Some(kind), fallback_type].into_iter().flatten().find(wanted);
    if effective.is_some() {
        return effective;
    }

    let as_urgent = if settings.types.contains(&kind) { kind } else { NoticeType::OfflineHours };
    (began_while_closed && wanted(&NoticeType::OfflineHours)).then_some(as_urgent)
}

#[cfg(test)]
pub(crate) mod tests;
