//! Escalates a chat notice: first the handler, then also the on-call person, then the owner, then everyone. During
//! business hours, a group's office takes the on-call person's step.

use crate::conversations::wait_check::Occasion;
use crate::delivery::DeliveryReason;
use crate::ids::GroupId;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::notice::Notice;
use crate::routing::{Group, Routing, SkipCause};
use crate::settings::NotificationSettings;
use crate::team::recipient::{Recipient, RecipientRole};
use crate::time::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Handler,
    OnCall,
    Owner,
    /// Everyone who isn't away.
    Everyone,
    /// Routing leaves no one out, because there are no groups or no other step reaches anyone.
    Unrouted,
}

/// When a recipient would get the notice if it were routed to them, or `None` if they wouldn't.
pub(crate) type TextedAt<'a> = dyn Fn(&Recipient) -> Option<Timestamp> + 'a;

/// The people at [`Step::OnCall`].
enum FirstStep<'a> {
    /// There are no groups, or everyone in the rotation is away.
    NoOne,
    /// The members of a group that has no rotation.
    Members(Vec<&'a Recipient>),
    OnCall(&'a Recipient),
    Office(Vec<&'a Recipient>),
}

impl<'a> FirstStep<'a> {
    fn for_group(
        group: &Group,
        settings: &NotificationSettings,
        recipients: &'a [Recipient],
        texted_at: &TextedAt<'_>,
        now: Timestamp,
    ) -> Self {
        let rotation = settings.rotation(group, recipients);
        let on_call = rotation.as_ref().and_then(|rotation| rotation.at(now).recipient);

        // A chat that quiet hours would hold until opening time is the office's, not the night shift's.
        let hours = settings.opening_hours.as_ref();
        let is_open = |at| hours.is_some_and(|hours| hours.is_open(at));
        let read_at = if is_open(now) { now } else { on_call.and_then(texted_at).unwrap_or(now) };

        let office = group.office_at(hours, recipients, read_at);
        let would_be_reached = |person: &&Recipient| {
            let is_in_time = texted_at(person).is_some_and(|at| is_open(now) || is_open(at));
            is_in_time && !person.is_away(now) && !person.is_sms_unreachable()
        };
        if office.iter().any(would_be_reached) {
            // Before opening, leave out anyone who would be texted at home.
            let is_at_work = |person: &&Recipient| is_open(now) || would_be_reached(person);
            return Self::Office(office.into_iter().filter(is_at_work).collect());
        }

        if rotation.is_none() {
            return Self::Members(group.members_among(recipients));
        }
        on_call.map_or(Self::NoOne, Self::OnCall)
    }

    fn includes(&self, person: &Recipient) -> bool {
        match self {
            Self::NoOne => false,
            Self::OnCall(on_call) => on_call.id == person.id,
            Self::Members(people) | Self::Office(people) => people.iter().any(|other| other.id == person.id),
        }
    }
}

pub(crate) struct EscalationSteps<'a> {
    handler: Option<&'a Recipient>,
    /// The teammate who can't take the emergency, and so is left out.
    passer: Option<&'a Recipient>,
    first: FirstStep<'a>,
    /// The step that adds the business owner.
    owners_step: Step,
    /// How far the notice has escalated.
    notify_step: Step,
    /// How far calls have escalated, if any are made.
    call_step: Option<Step>,
    now: Timestamp,
}

impl<'a> EscalationSteps<'a> {
    pub(crate) fn for_notice(
        notice: &Notice,
        settings: &NotificationSettings,
        recipients: &'a [Recipient],
        texted_at: &TextedAt<'_>,
        now: Timestamp,
    ) -> Self {
        let is_texted = |person: &Recipient| texted_at(person).is_some();
        let handler = recipients.iter().find(|person| notice.is_handled_by(person));

        // A second person must hear of an emergency whose claimant may have fallen asleep.
        let is_hourly_repeat = notice.occasion == Some(Occasion::HourlyRepeat);
        let owners_step = if is_hourly_repeat { Step::Handler } else { Step::Owner };

        let mut steps = Self {
            owners_step,
            handler,
            passer: recipients.iter().find(|person| notice.was_passed_by(person)),
            first: FirstStep::NoOne,
            notify_step: Step::Unrouted,
            call_step: None,
            now,
        };
        let NoticeKind::Chat(kind) = notice.kind else { return steps };
        if notice.only.is_some() {
            return steps;
        }

        let group = settings.routing.group(notice.group);
        if let Some(group) = group {
            steps.first = FirstStep::for_group(group, settings, recipients, texted_at, now);
        }

        // The others may have become unreachable since the pass. Its own alert is still only for them.
        let has_stand_in = recipients.iter().any(|person| {
            steps.includes(Step::Unrouted, person) && !person.is_sms_unreachable() && is_texted(person)
        });
        if !has_stand_in && notice.occasion != Some(Occasion::Passed) {
            steps.passer = None;
        }

        // Skip steps that reach no one. Without groups, only the handler's step applies.
        let all_steps: &[Step] = if group.is_some() {
            &[Step::Handler, Step::OnCall, Step::Owner, Step::Everyone]
        } else {
            &[Step::Handler]
        };
        let reaches_someone = |step: Step| {
            recipients.iter().any(|person| {
                steps.includes(step, person) && !person.is_sms_unreachable() && is_texted(person)
            })
        };
        let is_office_open = group.is_some_and(|group| !group.office().is_empty())
            && settings.opening_hours.as_ref().is_some_and(|hours| hours.is_open(now));
        let reaches_owner = recipients.iter().any(|person| {
            person.role == RecipientRole::Owner
                && !person.is_away(now)
                && !person.is_sms_unreachable()
                && is_texted(person)
        });
        let office_has_chat = is_office_open
            && (matches!(steps.first, FirstStep::Office(_))
                || reaches_owner
                || reaches_someone(Step::Handler));
        let step_at = |minute: u8| {
            let scheduled = scheduled_step(notice, settings, minute, office_has_chat);
            all_steps
                .iter()
                .copied()
                .find(|step| *step >= scheduled && reaches_someone(*step))
                .unwrap_or(Step::Unrouted)
        };

        let round = Round::after(notice.waited_s);
        let notify_step = step_at(round.minute);

        // Calls go to the previous round's people, so someone that this round adds gets only a text for now.
        if kind == NoticeType::UrgentChat && is_call_due(notice, settings, round.minute) {
            let step = step_at(round.previous_minute);
            // Someone stands in for a handler who can't be reached, but never the whole team.
            let is_handler_call = notice.occasion == Some(Occasion::HandlerCall);
            steps.call_step = Some(if is_handler_call { step.min(Step::Owner) } else { step });
        }

        steps.notify_step = notify_step;
        steps
    }

    /// Why `person` isn't notified at this step.
    pub(crate) fn skip_reason(&self, person: &Recipient) -> Option<DeliveryReason> {
        let reason =
            if person.is_away(self.now) { DeliveryReason::Away } else { DeliveryReason::RoutedToOthers };
        (!self.includes(self.notify_step, person)).then_some(reason)
    }

    /// The details behind [`DeliveryReason::RoutedToOthers`]. `group` is the chat's.
    pub(crate) fn skip_cause(
        &self,
        person: &Recipient,
        routing: &Routing,
        group: Option<GroupId>,
    ) -> Option<SkipCause> {
        if self.passer.is_some_and(|passer| passer.id == person.id) {
            return Some(SkipCause::Passed);
        }
        if self.notify_step == Step::Handler {
            return Some(SkipCause::Handler(self.handler?.name.clone()));
        }

        let other_group = SkipCause::OtherGroup(routing.group(group)?.name.clone());
        if routing.is_only_in_other_groups(person.id, group) {
            return Some(other_group);
        }
        match &self.first {
            FirstStep::Office(people) => {
                Some(SkipCause::Office(people.iter().map(|person| person.name.clone()).collect()))
            }
            FirstStep::OnCall(on_call) => Some(SkipCause::OnCall(on_call.name.clone())),
            FirstStep::Members(_) if routing.groups.len() > 1 => Some(other_group),
            FirstStep::Members(_) | FirstStep::NoOne => Some(SkipCause::NotSelected),
        }
    }

    /// `None` if there's no handler, and no one is on call or in the office.
    pub(crate) fn goes_first(&self, person: &Recipient) -> Option<bool> {
        let has_duty = matches!(self.first, FirstStep::OnCall(_) | FirstStep::Office(_));
        if has_duty && self.notify_step != Step::Handler {
            return Some(self.first.includes(person));
        }

        self.handler.map(|handler| handler.id == person.id)
    }

    pub(crate) fn calls(&self, person: &Recipient) -> bool {
        self.call_step.is_some_and(|step| self.includes(step, person))
    }

    fn includes(&self, step: Step, person: &Recipient) -> bool {
        if self.passer.is_some_and(|passer| passer.id == person.id) {
            return false;
        }
        if step == Step::Unrouted {
            return true;
        }

        let is_handler = self.handler.is_some_and(|handler| handler.id == person.id);
        let is_first = step >= Step::OnCall && self.first.includes(person);
        let is_owner = step >= self.owners_step && person.role == RecipientRole::Owner;
        (is_handler || is_first || is_owner || step == Step::Everyone) && !person.is_away(self.now)
    }
}

/// The step that the settings ask for, `minute` minutes into the wait.
fn scheduled_step(
    notice: &Notice,
    settings: &NotificationSettings,
    minute: u8,
    office_has_chat: bool,
) -> Step {
    if notice.is_for_handler {
        return Step::Handler;
    }
    if notice.passed_by.is_some() {
        return Step::Everyone;
    }

    let urgent = settings.routing.urgent;
    let has_passed = |threshold: Option<u8>| threshold.is_some_and(|threshold| threshold <= minute);
    // By day, the technicians are on jobs, and ordinary chats are the office's.
    let is_office_reminder = office_has_chat && notice.occasion.is_some_and(Occasion::is_reminder);
    match notice.kind {
        NoticeKind::Chat(NoticeType::UrgentChat) if has_passed(urgent.everybody_after_min) => Step::Everyone,
        NoticeKind::Chat(NoticeType::UrgentChat) if has_passed(urgent.owner_after_min) => Step::Owner,
        NoticeKind::Chat(NoticeType::UnassignedChat) if is_office_reminder => Step::Owner,
        NoticeKind::Chat(NoticeType::UnassignedChat) => Step::Everyone,
        _ => Step::OnCall,
    }
}

fn is_call_due(notice: &Notice, settings: &NotificationSettings, minute: u8) -> bool {
    let Some(call_after) = settings.routing.urgent.call_after_min else { return false };

    match notice.occasion {
        None | Some(Occasion::MarkedUrgent | Occasion::Passed | Occasion::Escalation) => call_after <= minute,
        Some(Occasion::HandlerCall) => true,
        Some(_) => false,
    }
}

/// An urgent notice's place in the schedule, which has rounds at 0, 3, 10, and 30 minutes.
struct Round {
    minute: u8,
    previous_minute: u8,
}

impl Round {
    /// Repeats fire up to a minute early for bundling. The first can be earlier still if the reminder interval is
    /// shorter.
    const fn after(waited_s: u64) -> Self {
        if waited_s == 0 {
            return Self { minute: 0, previous_minute: 0 };
        }

        match waited_s / 60 {
            ..9 => Self { minute: 3, previous_minute: 0 },
            9..29 => Self { minute: 10, previous_minute: 3 },
            29..31 => Self { minute: 30, previous_minute: 10 },
            31.. => Self { minute: 30, previous_minute: 30 },
        }
    }
}
