use super::extra_messages::{ExtraMessages, ExtraMessagesCheck, MAX_EXTRA_CHECK_INTERVAL};
use super::*;
use crate::time::ManualClock;

const START: Timestamp = Timestamp::from_micros(0);

/// A conversation's first wait, which no one has acted on.
const FIRST: Wait = Wait {
    since: START,
    is_first: true,
    urgent_since: None,
    is_claimed: false,
    claimed_by_phone: None,
    is_read: false,
    replied_by_phone: None,
    last_message_at: START,
    notice_count: 0,
};
/// A wait that follows a staff reply.
const LATER: Wait = Wait { is_first: false, ..FIRST };

const REMINDER: WaitNotice = WaitNotice { kind: NoticeType::UnassignedChat, only: None, is_urgent: false };
const REPLY: WaitNotice = WaitNotice { kind: NoticeType::CustomerReply, only: None, is_urgent: false };

fn after(seconds: u64) -> Timestamp {
    START.plus(Duration::from_secs(seconds))
}

fn new_recipient_id() -> RecipientId {
    RecipientId::mint(&ManualClock::new(START))
}

/// The notices of a wait that never ends, each with its time in seconds.
fn notices(wait: Wait, settings: &NotificationSettings, first_check: u64) -> Vec<(u64, WaitNotice)> {
    let (mut wait, mut due_at, mut notices) = (wait, Some(after(first_check)), Vec::new());
    while let Some(now) = due_at {
        let check = wait.check(settings, now);
        if let Some(notice) = check.notice {
            notices.push((now.since(START).as_secs(), notice));
            wait.notice_count += 1;
        }
        assert!(
            check.next_check_at.is_none_or(|next| next > now),
            "next check must be in the future: {wait:?}"
        );
        let until_then = check.next_check_at.map_or(0, |next| next.since(now).as_secs()) / 60;
        for minute in 0..until_then {
            let latest = settings.latest_check_at(now.plus(minutes(minute)));
            assert!(check.next_check_at <= Some(latest), "next check exceeds its upper bound: {wait:?}");
        }
        due_at = check.next_check_at;
    }
    notices
}

#[test]
fn unanswered_chat_gets_eight_reminders_with_backoff() {
    let reminders = |wait| {
        let minutes = notices(wait, &NotificationSettings::default(), 300).into_iter().map(|(at, notice)| {
            assert_eq!(notice, REMINDER);
            at / 60
        });
        minutes.collect::<Vec<_>>()
    };
    assert_eq!(reminders(FIRST), [5, 15, 35, 75, 135, 195, 255, 315]);
    assert_eq!(reminders(Wait { is_claimed: true, ..FIRST }), [5, 35, 65, 105, 165, 225, 285, 345]);
}

#[test]
fn customer_reply_notifies_everyone_after_delay_then_reminds_once() {
    let settings = NotificationSettings::default();
    assert_eq!(notices(LATER, &settings, 0), [(30, REPLY), (300, REMINDER)]);
    for (seconds, expected) in [(0, 0), (90, 90)] {
        let settings = NotificationSettings { customer_reply_after_s: seconds, ..settings.clone() };
        assert_eq!(notices(LATER, &settings, 0)[0], (expected, REPLY));
    }
    let settings = NotificationSettings { customer_reply_after_s: 600, ..settings };
    assert_eq!(notices(LATER, &settings, 0), [(300, REMINDER)], "the reminder would come first");
}

#[test]
fn only_recent_phone_replier_is_notified_immediately() {
    let (partner, settings) = (new_recipient_id(), NotificationSettings::default());
    let since = |minutes: u64| {
        let replied_at = START.minus(Duration::from_secs(minutes * 60));
        notices(Wait { replied_by_phone: Some((partner, replied_at)), ..LATER }, &settings, 0)
    };
    let immediate = (0, WaitNotice { only: Some(partner), ..REPLY });
    assert_eq!(since(30), [immediate, (300, REMINDER)]);
    assert_eq!(since(31)[0], (30, REPLY));
}

#[test]
fn read_or_urgent_message_gets_only_reminders() {
    let settings = NotificationSettings::default();
    let reminder = [(300, REMINDER)];
    assert_eq!(notices(Wait { is_read: true, ..LATER }, &settings, 0), reminder);
    let raised = notices(Wait { urgent_since: Some(after(10)), ..LATER }, &settings, 10);
    assert_eq!(raised[0], (180, WaitNotice { is_urgent: true, ..REMINDER }));
}

#[test]
fn reminders_in_same_minute_are_aligned() {
    let first = |seconds, settings: &NotificationSettings| {
        settings.unassigned_reminder_at(after(seconds)).unwrap().since(START).as_secs()
    };
    let settings = NotificationSettings::default();
    assert_eq!([0, 1, 59, 60].map(|began| first(began, &settings)), [300, 300, 300, 360]);
    let soon = NotificationSettings { unassigned_after_s: 60, ..settings };
    assert_eq!([0, 19, 20].map(|began| first(began, &soon)), [60, 60, 80]);
}

#[test]
fn reminder_is_delayed_after_recent_notice() {
    let settings = NotificationSettings::default();
    let until = |notified_at, is_urgent| {
        let until = settings.reminder_waits_until(after(notified_at), is_urgent, after(600));
        until.map(|until| until.since(START).as_secs())
    };
    assert_eq!([300, 359, 360].map(|notified_at| until(notified_at, false)), [None, None, Some(660)]);
    assert_eq!([479, 480, 599].map(|notified_at| until(notified_at, true)), [None, Some(660), Some(720)]);
}

#[test]
fn disabled_type_notifies_no_one() {
    let mut settings = NotificationSettings::default();
    settings.types.remove(&NoticeType::CustomerReply);
    assert_eq!(notices(LATER, &settings, 0), [(300, REMINDER)]);
    settings.types.remove(&NoticeType::UnassignedChat);
    assert_eq!(settings.unassigned_reminder_at(START), None);
    for wait in [FIRST, LATER] {
        let check = WaitCheck { notice: None, next_check_at: Some(after(600)) };
        assert_eq!(wait.check(&settings, after(300)), check, "keeps checking in case the type is re-enabled");
    }
}

/// A London business that is open 08:00-18:00 daily, with quiet hours 21:00-07:00.
fn with_hours() -> NotificationSettings {
    let every_day = |from: &str, to: &str| {
        let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
        let slots = serde_json::json!([{ "from": from, "to": to }]);
        let weekly: serde_json::Map<_, _> =
            days.into_iter().map(|day| (day.to_owned(), slots.clone())).collect();
        serde_json::json!({ "time_zone": "Europe/London", "weekly": weekly })
    };
    NotificationSettings {
        opening_hours: serde_json::from_value(every_day("08:00", "18:00")).unwrap(),
        quiet_hours: serde_json::from_value(every_day("21:00", "07:00")).unwrap(),
        ..NotificationSettings::default()
    }
}

/// The notice times of a wait that begins at a time of day: `22:03 urgent`, or `+1 08:05` for the next day.
fn notice_times(begins: &str, wait: Wait) -> Vec<String> {
    let begins: Timestamp = format!("2026-02-03T{begins}:00Z").parse().unwrap();
    let urgent_since = wait.urgent_since.map(|_| begins);
    let wait = Wait { since: begins, last_message_at: begins, urgent_since, ..wait };
    let settings = with_hours();
    let first = settings.new_chat_reminder_at(wait.urgent_since.is_some(), begins).unwrap();
    let first = if wait.is_first { first } else { begins };
    notices(wait, &settings, first.since(START).as_secs())
        .into_iter()
        .map(|(at, notice)| {
            let at = after(at);
            let days = at.utc_day() - begins.utc_day();
            let day = if days > 0 { format!("+{days} ") } else { String::new() };
            let urgent = if notice.is_urgent { " urgent" } else { "" };
            format!("{day}{}{urgent}", &at.to_string()[11..16])
        })
        .collect()
}

#[test]
fn reminders_pause_after_hours_without_being_dropped() {
    let notices = notice_times("22:00", FIRST);
    assert_eq!(notices[..5], ["+1 08:05", "+1 08:15", "+1 08:35", "+1 09:15", "+1 10:15"]);
    assert_eq!(notices.len(), 8);
    assert_eq!(notice_times("17:50", FIRST)[..2], ["17:55", "+1 08:05"], "the next would be at 18:05");
    assert_eq!(notice_times("22:00", LATER), ["22:00", "+1 08:05"], "a reply, and one reminder");
}

#[test]
fn permanent_pause_does_not_block_reminders() {
    let mut settings = with_hours();
    settings.quiet_hours =
        serde_json::from_value(serde_json::to_value(settings.opening_hours.as_ref().unwrap()).unwrap())
            .unwrap();
    assert_eq!(notices(FIRST, &settings, 300).len(), 8);
    let settings = NotificationSettings { unassigned_after_s: 12 * 3_600, ..with_hours() };
    assert!(!notices(FIRST, &settings, 43_200).is_empty(), "interval is longer than the business day");
}

#[test]
fn urgent_chat_repeats_overnight_until_claimed() {
    let urgent = Wait { urgent_since: Some(START), ..FIRST };
    let at_night = ["23:03 urgent", "23:10 urgent", "23:30 urgent", "+1 08:05 urgent"];
    assert_eq!(notice_times("23:00", urgent)[..4], at_night);
    assert_eq!(
        notice_times("12:00", urgent)[..4],
        ["12:03 urgent", "12:10 urgent", "12:30 urgent", "13:10 urgent"]
    );

    let claimed = Wait { is_claimed: true, ..urgent };
    let settings = NotificationSettings::default();
    assert_eq!(notices(claimed, &settings, 30 * 60)[0], (30 * 60, REMINDER), "claimed for 30 minutes");
    let claimant = Some(new_recipient_id());
    let asked = notices(Wait { claimed_by_phone: claimant, ..claimed }, &settings, 30 * 60);
    let immediate = WaitNotice { only: claimant, is_urgent: true, ..REMINDER };
    assert_eq!(asked[..2], [(30 * 60, immediate), (60 * 60, REMINDER)]);
}

#[test]
fn urgent_chat_claimed_in_first_minute_reminds_only_claimant() {
    let (raised, claimant, settings) = (after(5), Some(new_recipient_id()), NotificationSettings::default());
    let claimed = Wait {
        since: raised,
        urgent_since: Some(raised),
        is_claimed: true,
        claimed_by_phone: claimant,
        ..FIRST
    };
    let check_at = settings.claimed_reminder_at(after(40)).unwrap();
    let notice = claimed.check(&settings, check_at).notice.unwrap();
    assert_eq!((notice.only, notice.is_urgent), (claimant, true));
}

#[test]
fn customer_reply_in_urgent_chat_is_urgent() {
    let partner = new_recipient_id();
    let before = Some(START.minus(minutes(5)));
    let reply = Wait { urgent_since: before, is_claimed: true, ..LATER };
    let urgent = |at, notice| (at, WaitNotice { is_urgent: true, ..notice });
    let repeats = [urgent(180, REMINDER), urgent(600, REMINDER)];
    let settings = NotificationSettings::default();
    let (first, others) = notices(reply, &settings, 0).split_first().map(|(a, b)| (*a, b.to_vec())).unwrap();
    assert_eq!((first, &others[..2]), (urgent(30, REPLY), &repeats[..]));
    let by_phone = Wait { replied_by_phone: before.map(|at| (partner, at)), ..reply };
    let to_partner = urgent(0, WaitNotice { only: Some(partner), ..REPLY });
    assert_eq!(notices(by_phone, &settings, 0)[..3], [to_partner, repeats[0], repeats[1]]);
    let read = Wait { is_read: true, claimed_by_phone: Some(partner), ..reply };
    assert_eq!(notices(read, &settings, 0), [(30 * 60, REMINDER)], "the claimant may be on the way");
}

#[test]
fn urgency_is_raised_once_per_30_minutes_and_expires_after_12_hours() {
    assert!(should_raise_urgent(None, after(0)));
    assert!(!should_raise_urgent(Some(after(0)), after(30 * 60 - 1)));
    assert!(should_raise_urgent(Some(after(0)), after(30 * 60)));
    assert!(should_raise_urgent(Some(after(3 * 86_400)), after(0)), "clock was set back");
    assert!(stays_urgent(after(0), after(12 * 3_600 - 1)) && !stays_urgent(after(0), after(12 * 3_600)));
}

/// Runs the extra-message checks to completion; returns the elapsed seconds and the last result.
fn run_extra_checks(
    wait: Wait,
    extra: ExtraMessages,
    settings: &NotificationSettings,
) -> (u64, ExtraMessagesCheck) {
    let mut now = extra.since;
    loop {
        let check = wait.check_extra_messages(extra, settings, now);
        match check.next_check_at {
            Some(at) => {
                assert!(at > now && at <= now.plus(MAX_EXTRA_CHECK_INTERVAL), "{check:?}");
                now = at;
            }
            None => return (now.since(extra.since).as_secs(), check),
        }
    }
}

const EXTRA: ExtraMessages =
    ExtraMessages { since: after_minutes(5), notified_unread: 0, is_reminder_due: true };

const fn after_minutes(minutes: i64) -> Timestamp {
    Timestamp::from_micros(minutes * 60_000_000)
}

#[test]
fn extra_messages_notify_claimant_then_everyone_if_urgent_and_unread() {
    let (claimant, settings) = (Some(new_recipient_id()), NotificationSettings::default());
    let claimed = Wait { is_claimed: true, claimed_by_phone: claimant, ..FIRST };
    let emergency = Wait { urgent_since: Some(START), ..claimed };
    let to_claimant = WaitNotice { only: claimant, ..REPLY };

    let (after_s, check) = run_extra_checks(emergency, EXTRA, &settings);
    assert_eq!((after_s, check.notice), (10, Some(WaitNotice { is_urgent: true, ..to_claimant })));
    let remind_at = check.remind_at.unwrap();
    assert_eq!(remind_at, after_minutes(8));
    let continued = Wait { last_message_at: EXTRA.since, ..emergency };
    let everybody = WaitNotice { is_urgent: true, ..REMINDER };
    assert_eq!(continued.check(&settings, remind_at).notice, Some(everybody));
    let read = Wait { is_read: true, ..continued };
    assert_eq!(
        read.check(&settings, remind_at),
        WaitCheck::later(after_minutes(35)),
        "the claimant has read the message"
    );
    assert_eq!(read.check(&settings, after_minutes(35)).notice.unwrap().only, claimant);

    let (after_s, check) = run_extra_checks(claimed, EXTRA, &settings);
    assert_eq!(
        (after_s, check),
        (10, ExtraMessagesCheck { notice: Some(to_claimant), ..ExtraMessagesCheck::default() })
    );
    assert_eq!(
        run_extra_checks(Wait { is_read: true, ..claimed }, EXTRA, &settings).1,
        ExtraMessagesCheck::default()
    );
}

#[test]
fn unread_urgent_chat_claimed_in_admin_notifies_everyone() {
    let settings = NotificationSettings::default();
    let claimed_in_admin = Wait { is_claimed: true, urgent_since: Some(START), ..FIRST };
    let (after_s, check) = run_extra_checks(claimed_in_admin, EXTRA, &settings);
    assert_eq!((after_s, check.notice), (30, Some(WaitNotice { is_urgent: true, ..REPLY })));
    let unassigned = Wait { is_claimed: false, ..claimed_in_admin };
    assert_eq!(
        run_extra_checks(unassigned, EXTRA, &settings).1,
        ExtraMessagesCheck::default(),
        "urgent repeats already cover it"
    );
}

#[test]
fn returning_customer_triggers_notice_when_no_reminder_is_pending() {
    let settings = NotificationSettings::default();
    let back = ExtraMessages { since: after_minutes(60), is_reminder_due: false, ..EXTRA };
    let (after_s, check) = run_extra_checks(LATER, back, &settings);
    assert_eq!((after_s, check.notice, check.remind_at), (30, Some(REPLY), Some(after_minutes(65))));
    for extra in
        [ExtraMessages { is_reminder_due: true, ..back }, ExtraMessages { since: after_minutes(6), ..back }]
    {
        assert_eq!(run_extra_checks(LATER, extra, &settings).1, ExtraMessagesCheck::default());
    }
}

#[test]
fn batching_delay_grows_with_unread_messages() {
    let settings = NotificationSettings::default();
    let claimed = Wait { is_claimed: true, claimed_by_phone: Some(new_recipient_id()), ..FIRST };
    let delays = [0, 3, 4, 8, 12, 16, 40, 1_000].map(|notified_unread| {
        let extra = ExtraMessages { notified_unread, ..EXTRA };
        run_extra_checks(claimed, extra, &settings).0
    });
    assert_eq!(delays, [10, 10, 20, 40, 80, 160, 3_600, 3_600]);
}

#[test]
fn non_urgent_chat_in_quiet_hours_notifies_only_recent_replier() {
    let partner = new_recipient_id();
    let night: Timestamp = "2026-02-03T23:00:00Z".parse().unwrap();
    let claimed = Wait { since: night, last_message_at: night, claimed_by_phone: Some(partner), ..FIRST };
    let extra = ExtraMessages { since: night.plus(minutes(1)), ..EXTRA };
    assert_eq!(run_extra_checks(claimed, extra, &with_hours()).1, ExtraMessagesCheck::default());
    let active = Wait { replied_by_phone: Some((partner, night)), ..claimed };
    assert_eq!(run_extra_checks(active, extra, &with_hours()).1.notice.unwrap().only, Some(partner));
    let emergency = Wait { urgent_since: Some(night), is_claimed: true, ..claimed };
    assert_eq!(run_extra_checks(emergency, extra, &with_hours()).1.notice.unwrap().only, Some(partner));
}
