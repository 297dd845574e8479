//! Previews the notifications for a chat that no one replies to, by running the real rules on a simulated
//! clock. A property test in the notifier compares the preview with actual behavior.

use std::time::Duration;

use crate::conversations::wait_check::Audience;
use crate::delivery::{BATCH_DELAY, DeliveryReason};
use crate::ids::GroupId;
use crate::notice_facts::NoticeFacts;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::call_limits::{RecentCalls, UrgentCall};
use crate::notices::first_message::{MessageNotice, notice_for_first_message};
use crate::notices::policy::Wait;
use crate::notices::recipients::{ChatChanges, Disposition, Notice, RecipientPlan, plan, recheck};
use crate::priority::Priority;
use crate::routing::{Group, SkipCause};
use crate::settings::NotificationSettings;
use crate::team::recipient::Recipient;
use crate::time::Timestamp;
use crate::urgency::detect::detect_urgency;

#[derive(Clone, Copy, Debug)]
pub struct PreviewInput<'a> {
    pub at: Timestamp,
    pub message: &'a str,
    pub page_url: Option<&'a str>,
    /// Whether the customer marks the chat as urgent.
    pub is_marked: bool,
}

#[derive(Debug)]
pub struct RoutingPreview<'a> {
    pub first: MessageNotice,
    pub group: Option<&'a Group>,
    pub rounds: Vec<Round<'a>>,
}

/// One notice and its outcome for every recipient.
#[derive(Debug)]
pub struct Round<'a> {
    pub at: Timestamp,
    pub notice: Notice,
    pub people: Vec<RecipientOutcome<'a>>,
}

#[derive(Debug)]
pub struct RecipientOutcome<'a> {
    pub recipient: &'a Recipient,
    pub skip_cause: Option<SkipCause>,
    /// The text's kind and send time, or why it's suppressed.
    pub text: Result<(NoticeKind, Timestamp), DeliveryReason>,
    pub call_at: Option<Timestamp>,
}

pub fn preview_routing<'a>(
    input: PreviewInput<'_>,
    settings: &'a NotificationSettings,
    recipients: &'a [Recipient],
) -> RoutingPreview<'a> {
    let urgency = detect_urgency(input.message, input.is_marked, settings);
    let first = notice_for_first_message(urgency, settings, input.at);
    let group = settings.routing.group_for(input.page_url, input.message);
    let group_id = group.map(|group| group.id);

    let round = |(at, notice): (Timestamp, Notice)| {
        let notice = Notice { group: group_id, ..notice };
        let planned = plan(&notice, settings, recipients, at).into_iter();
        Round { at, notice, people: planned.filter_map(|planned| outcome(planned, &notice, at)).collect() }
    };
    let mut rounds: Vec<_> = notices(first, group_id, settings, input.at).into_iter().map(round).collect();

    for index in 0..recipients.len() {
        let mut outcomes: Vec<_> = rounds.iter_mut().map(|round| &mut round.people[index]).collect();
        lease_texts(&mut outcomes, settings, recipients);
        lease_calls(&mut outcomes);
    }
    RoutingPreview { first, group, rounds }
}

fn notices(
    first: MessageNotice,
    group: Option<GroupId>,
    settings: &NotificationSettings,
    since: Timestamp,
) -> Vec<(Timestamp, Notice)> {
    let notice = |is_urgent: bool, kind| {
        if is_urgent {
            Notice { fallback_type: Some(kind), ..Notice::new(NoticeKind::Chat(NoticeType::UrgentChat)) }
        } else {
            Notice::new(NoticeKind::Chat(kind))
        }
    };
    let is_urgent = first.urgency.is_some();
    let mut raised =
        vec![(since, notice(is_urgent, if is_urgent { NoticeType::NewChat } else { first.kind }))];

    let mut wait = Wait { group, ..Wait::new_chat(since, is_urgent) };
    let mut due = settings.new_chat_reminder_at(is_urgent, since);
    while let Some(now) = due {
        let check = wait.check(settings, now);
        if let Some(repeat) = check.notice {
            wait.handling.repeated_at = Some(now);
            let notice = Notice {
                waited_s: now.since(since).as_secs(),
                occasion: Some(repeat.occasion),
                is_for_handler: repeat.audience == Audience::Handler,
                ..notice(repeat.is_urgent, NoticeType::UnassignedChat)
            };
            raised.push((now, notice));
        }
        due = check.repeat_at;
    }
    raised
}

fn outcome<'a>(planned: RecipientPlan<'a>, notice: &Notice, at: Timestamp) -> Option<RecipientOutcome<'a>> {
    let soonest = at.plus(if notice.waited_s > 0 { BATCH_DELAY } else { Duration::ZERO });
    let text = match planned.disposition {
        Disposition::Send { kind, not_before } => Ok((kind, not_before.max(soonest))),
        Disposition::Suppress(reason) => Err(reason),
    };
    let call_at = planned.is_called.then_some(soonest);
    Some(RecipientOutcome { recipient: planned.recipient?, skip_cause: planned.skip_cause, text, call_at })
}

/// Simulates sending one person's texts: reminders are spaced out, and a later notice supersedes a queued
/// one.
fn lease_texts(
    outcomes: &mut [&mut RecipientOutcome<'_>],
    settings: &NotificationSettings,
    recipients: &[Recipient],
) {
    let mut last: Option<(bool, Timestamp)> = None;
    for index in 0..outcomes.len() {
        let Ok((kind, due_at)) = outcomes[index].text else { continue };
        let notified_at = last.filter(|(was_urgent, _)| *was_urgent == kind.is_urgent()).map(|(_, at)| at);
        let at = notified_at
            .and_then(|at| settings.reminder_waits_until(at, kind.is_urgent(), due_at))
            .unwrap_or(due_at);

        let checked = recheck(
            kind,
            &NoticeFacts::default(),
            settings,
            Some(outcomes[index].recipient),
            recipients,
            ChatChanges::default(),
            at,
        )
        .and_then(|(_, at)| {
            let is_superseded =
                outcomes[index + 1..].iter().any(|later| later.text.is_ok_and(|(_, due_at)| due_at <= at));
            if is_superseded { Err(DeliveryReason::Superseded) } else { Ok((kind, at)) }
        });

        if let Ok((_, at)) = checked {
            last = Some((kind.is_urgent(), at));
        }
        outcomes[index].text = checked;
    }
}

fn lease_calls(outcomes: &mut [&mut RecipientOutcome<'_>]) {
    // The preview assumes that the customer's network has had no other urgent chat today.
    let is_first_chat = true;
    let mut earlier = RecentCalls::default();
    for outcome in outcomes {
        let call = UrgentCall { to: outcome.recipient.id, chat: None, priority: Priority::Emergency };
        outcome.call_at =
            outcome.call_at.and_then(|due_at| earlier.next_at(call, is_first_chat, due_at).ok());
        earlier.0.extend(outcome.call_at.map(|at| (call, at)));
    }
}
