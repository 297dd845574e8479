//! Escalates a chat notice: first the handler, then also the on-call person, then the owner, then everyone.

use super::on_call::Rotation;
use crate::delivery::DeliveryReason;
use crate::notices::kind::{NoticeKind, NoticeType};
use crate::notices::notice::Notice;
use crate::notices::policy::Occasion;
use crate::settings::NotificationSettings;
use crate::team::recipient::{Recipient, RecipientRole};
use crate::time::Timestamp;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Step {
    Handler,
    OnCall,
    Owner,
    Everyone,
}

pub(crate) struct EscalationSteps<'a> {
    handler: Option<&'a Recipient>,
    /// Empty if there are no groups.
    first: Vec<&'a Recipient>,
    /// How far the notice has escalated; `None` notifies everyone, including people who are away.
    notify_step: Option<Step>,
    /// How far calls have escalated, if any are made.
    call_step: Option<Option<Step>>,
    pub(crate) on_call: Option<&'a Recipient>,
    now: Timestamp,
}

impl<'a> EscalationSteps<'a> {
    /// `is_texted` reports whether a recipient would get the notice if it were routed to them.
    pub(crate) fn for_notice(
        notice: &Notice,
        settings: &NotificationSettings,
        recipients: &'a [Recipient],
        is_texted: &dyn Fn(&Recipient) -> bool,
        now: Timestamp,
    ) -> Self {
        let handler = recipients.iter().find(|person| notice.is_handled_by(person));
        let mut steps =
            Self { handler, first: Vec::new(), notify_step: None, call_step: None, on_call: None, now };
        let NoticeKind::Chat(kind) = notice.kind else { return steps };
        if notice.only.is_some() {
            return steps;
        }

        let group = settings.routing.group(notice.group);
        let urgent = settings.routing.urgent;
        if let Some(group) = group {
            let rotation = Rotation::for_group(group, recipients, settings.local_time_zone());
            steps.on_call = rotation.as_ref().and_then(|rotation| rotation.at(now).recipient);
            steps.first =
                rotation.map_or_else(|| group.members_among(recipients), |_| Vec::from_iter(steps.on_call));
        }

        let is_reached = |minutes: Option<u8>, round| minutes.is_some_and(|minutes| minutes <= round);
        let wanted = |round| match kind {
            _ if notice.is_for_handler => Step::Handler,
            NoticeType::UrgentChat if is_reached(urgent.everybody_after_min, round) => Step::Everyone,
            NoticeType::UrgentChat if is_reached(urgent.owner_after_min, round) => Step::Owner,
            NoticeType::UnassignedChat => Step::Everyone,
            _ => Step::OnCall,
        };

        // Skip steps that reach no one.
        let reaches = |step: &Step| {
            recipients.iter().any(|person| {
                steps.includes(Some(*step), person) && !person.is_sms_unreachable() && is_texted(person)
            })
        };
        let step_for = |round| {
            let from_here = [Step::Handler, Step::OnCall, Step::Owner, Step::Everyone]
                .into_iter()
                .filter(|step| *step >= wanted(round));
            from_here.filter(|step| group.is_some() || *step == Step::Handler).find(reaches)
        };

        let (round, before) = rounds(notice.waited_s);
        let is_call_due = match notice.occasion {
            None | Some(Occasion::MarkedUrgent | Occasion::Escalation) => {
                is_reached(urgent.call_after_min, round)
            }
            Some(Occasion::HandlerCall) => urgent.call_after_min.is_some(),
            Some(_) => false,
        };
        let calls = kind == NoticeType::UrgentChat && is_call_due;

        let notify_step = step_for(round);
        steps.call_step = calls.then(|| match step_for(before) {
            // Someone stands in for a handler who can't be reached, but never the whole team.
            None | Some(Step::Everyone) if notice.occasion == Some(Occasion::HandlerCall) => {
                Some(Step::Owner)
            }
            step => step,
        });
        steps.notify_step = notify_step;
        if notify_step == Some(Step::Handler) {
            steps.on_call = None;
        }
        steps
    }

    /// Why `person` isn't notified at this step.
    pub(crate) fn skip_reason(&self, person: &Recipient) -> Option<DeliveryReason> {
        let reason =
            if person.is_away(self.now) { DeliveryReason::Away } else { DeliveryReason::RoutedToOthers };
        (!self.includes(self.notify_step, person)).then_some(reason)
    }

    /// `None` if there's neither a handler nor anyone on call.
    pub(crate) fn goes_first(&self, person: &Recipient) -> Option<bool> {
        self.on_call.or(self.handler).map(|first| first.id == person.id)
    }

    pub(crate) fn calls(&self, person: &Recipient) -> bool {
        self.call_step.is_some_and(|step| self.includes(step, person))
    }

    fn includes(&self, step: Option<Step>, person: &Recipient) -> bool {
        let Some(step) = step else { return true };
        let is_handler = self.handler.is_some_and(|handler| handler.id == person.id);
        let is_first = step >= Step::OnCall && self.first.iter().any(|first| first.id == person.id);
        let is_owner = step >= Step::Owner && person.role == RecipientRole::Owner;
        (is_handler || is_first || is_owner || step == Step::Everyone) && !person.is_away(self.now)
    }
}

/// The nominal minute of the current and previous urgent repeat. Repeats fire up to a minute early for
/// bundling; the first can be earlier still if the reminder interval is shorter.
const fn rounds(waited_s: u64) -> (u8, u8) {
    match waited_s / 60 {
        _ if waited_s == 0 => (0, 0),
        ..9 => (3, 0),
        9..29 => (10, 3),
        29..31 => (30, 10),
        31.. => (30, 30),
    }
}
