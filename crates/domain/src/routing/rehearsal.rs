//! Previews the notifications for a chat that no one replies to, by running the real rules on a simulated
//! clock. A property test in the notifier compares the preview with actual behavior.

use std::time::Duration;

use super::Group;
use crate::delivery::DeliveryReason;
use crate::notices::budget::Reserve;
use crate::notices::bundling::MOMENT;
use crate::notices::calls::RecentCalls;
use crate::notices::facts::NoticeFacts;
use crate::notices::first_message::{MessageNotice, notice_for_first_message, urgency_of};
use crate::notices::kind::{NoticeKind, NoticeType};
use crate::notices::recipients::{ChatSince, Disposition, Notice, Planned, plan, recheck};
use crate::notices::reminders::Wait;
use crate::people::recipient::Recipient;
use crate::settings::NotificationSettings;
use crate::time::Timestamp;

/// A wait raises at most nine notices, but with reminders off it's rechecked forever.
const LOOKS_MAX: usize = 40;

#[derive(Clone, Copy, Debug)]
pub struct Question<'a> {
    pub at: Timestamp,
    pub message: &'a str,
    pub page_url: Option<&'a str>,
    /// Whether the customer marks the chat as urgent.
    pub is_marked: bool,
}

#[derive(Debug)]
pub struct Rehearsal<'a> {
    pub first: MessageNotice,
    pub group: Option<&'a Group>,
    pub rounds: Vec<Round<'a>>,
}

/// One notice and its outcome for every recipient.
#[derive(Debug)]
pub struct Round<'a> {
    pub at: Timestamp,
    pub notice: Notice,
    pub people: Vec<Fate<'a>>,
}

#[derive(Debug)]
pub struct Fate<'a> {
    pub recipient: &'a Recipient,
    pub on_duty: Option<&'a Recipient>,
    /// The text's kind and send time, or why it's suppressed.
    pub text: Result<(NoticeKind, Timestamp), DeliveryReason>,
    pub call_at: Option<Timestamp>,
}

pub fn rehearse<'a>(
    question: Question<'_>,
    settings: &'a NotificationSettings,
    recipients: &'a [Recipient],
) -> Rehearsal<'a> {
    let urgency = urgency_of(question.message, question.is_marked, settings);
    let first = notice_for_first_message(urgency, settings, question.at);
    let group = settings.routing.group_for(question.page_url, question.message);
    let round = |(at, notice): (Timestamp, Notice)| {
        let notice = Notice { group: group.map(|group| group.id), ..notice };
        let planned = plan(&notice, settings, recipients, at).into_iter();
        Round { at, notice, people: planned.filter_map(|planned| fate(planned, &notice, at)).collect() }
    };
    let mut rounds: Vec<_> = notices(first, settings, question.at).into_iter().map(round).collect();
    for place in 0..recipients.len() {
        let mut fates: Vec<_> = rounds.iter_mut().map(|round| &mut round.people[place]).collect();
        claim_texts(&mut fates, settings, recipients);
        claim_calls(&mut fates);
    }
    Rehearsal { first, group, rounds }
}

fn notices(
    first: MessageNotice,
    settings: &NotificationSettings,
    since: Timestamp,
) -> Vec<(Timestamp, Notice)> {
    let notice = |is_urgent: bool, kind| match is_urgent {
        true => Notice { in_place_of: Some(kind), ..Notice::of(NoticeKind::Chat(NoticeType::UrgentChat)) },
        false => Notice::of(NoticeKind::Chat(kind)),
    };
    let is_urgent = first.urgency.is_some();
    let mut raised =
        vec![(since, notice(is_urgent, if is_urgent { NoticeType::NewChat } else { first.kind }))];
    let mut wait = Wait {
        since,
        began_chat: true,
        urgent_since: is_urgent.then_some(since),
        is_taken: false,
        taken_by_phone: None,
        is_read: false,
        answered_by_phone: None,
        last_word_at: since,
        told: 0,
    };
    let mut due = settings.new_chat_reminder_at(is_urgent, since);
    for _ in 0..LOOKS_MAX {
        let Some(now) = due else { break };
        let look = wait.look(settings, now);
        if let Some(reminder) = look.notice {
            wait.told += 1;
            let waited_s = now.since(since).as_secs();
            raised.push((now, Notice { waited_s, ..notice(reminder.is_urgent, reminder.kind) }));
        }
        due = look.again_at;
    }
    raised
}

fn fate<'a>(planned: Planned<'a>, notice: &Notice, at: Timestamp) -> Option<Fate<'a>> {
    let soonest = at.plus(if notice.waited_s > 0 { MOMENT } else { Duration::ZERO });
    let text = match planned.disposition {
        Disposition::Send { kind, not_before } => Ok((kind, not_before.max(soonest))),
        Disposition::Suppress(reason) => Err(reason),
    };
    let call_at = planned.is_called.then_some(soonest);
    Some(Fate { recipient: planned.recipient?, on_duty: planned.on_duty, text, call_at })
}

/// Simulates claiming one person's texts: reminders are spaced out, and a later notice supersedes a queued
/// one.
fn claim_texts(fates: &mut [&mut Fate<'_>], settings: &NotificationSettings, recipients: &[Recipient]) {
    let mut last: Option<(bool, Timestamp)> = None;
    for place in 0..fates.len() {
        let Ok((kind, due_at)) = fates[place].text else { continue };
        let told_at = last.filter(|(was_urgent, _)| *was_urgent == kind.is_urgent()).map(|(_, at)| at);
        let at = told_at
            .and_then(|at| settings.reminder_waits_until(at, kind.is_urgent(), due_at))
            .unwrap_or(due_at);
        let (notice, people) = ((kind, &NoticeFacts::default()), (Some(fates[place].recipient), recipients));
        let checked = recheck(notice, settings, people, ChatSince::default(), at).and_then(|(_, at)| {
            let is_overtaken =
                fates[place + 1..].iter().any(|later| later.text.is_ok_and(|(_, due_at)| due_at <= at));
            if is_overtaken { Err(DeliveryReason::Overtaken) } else { Ok((kind, at)) }
        });
        last = checked.ok().map(|(_, at)| (kind.is_urgent(), at)).or(last);
        fates[place].text = checked;
    }
}

fn claim_calls(fates: &mut [&mut Fate<'_>]) {
    let mut earlier = RecentCalls::default();
    for fate in fates {
        let to = fate.recipient.id;
        fate.call_at = fate.call_at.and_then(|due_at| earlier.next_at(to, None, Reserve::Whole, due_at).ok());
        earlier.0.extend(fate.call_at.map(|at| (to, None, at)));
    }
}
