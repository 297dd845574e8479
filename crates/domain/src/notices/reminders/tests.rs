use super::added::{ADDED_LOOK_MAX, AddedLook, AddedWords};
use super::*;
use crate::time::ManualClock;

const BEGINNING: Timestamp = Timestamp::from_micros(0);

/// A conversation's first wait, which no one has acted on.
const FIRST: Wait = Wait {
    since: BEGINNING,
    began_chat: true,
    urgent_since: None,
    is_taken: false,
    taken_by_phone: None,
    is_read: false,
    answered_by_phone: None,
    last_word_at: BEGINNING,
    told: 0,
};
/// A wait that follows a staff reply.
const LATER: Wait = Wait { began_chat: false, ..FIRST };

const REMINDER: WaitNotice = WaitNotice { kind: NoticeType::UnassignedChat, only: None, is_urgent: false };
const REPLY: WaitNotice = WaitNotice { kind: NoticeType::CustomerReply, only: None, is_urgent: false };

fn after(seconds: u64) -> Timestamp {
    BEGINNING.plus(Duration::from_secs(seconds))
}

fn anybody() -> RecipientId {
    RecipientId::mint(&ManualClock::new(BEGINNING))
}

/// The notices of a wait that never ends, each with its time in seconds.
fn told(wait: Wait, settings: &NotificationSettings, first_look: u64) -> Vec<(u64, WaitNotice)> {
    let (mut wait, mut due_at, mut told) = (wait, Some(after(first_look)), Vec::new());
    while let Some(now) = due_at {
        let look = wait.look(settings, now);
        if let Some(notice) = look.notice {
            told.push((now.since(BEGINNING).as_secs(), notice));
            wait.told += 1;
        }
        assert!(look.again_at.is_none_or(|next| next > now), "next check must be in the future: {wait:?}");
        let until_then = look.again_at.map_or(0, |next| next.since(now).as_secs()) / 60;
        for minute in 0..until_then {
            let latest = settings.latest_look_at(now.plus(minutes(minute)));
            assert!(look.again_at <= Some(latest), "next check exceeds its upper bound: {wait:?}");
        }
        due_at = look.again_at;
    }
    told
}

#[test]
fn a_chat_that_nobody_answers_is_brought_up_with_growing_gaps_eight_times() {
    let reminders = |wait| {
        let minutes = told(wait, &NotificationSettings::default(), 300).into_iter().map(|(at, notice)| {
            assert_eq!(notice, REMINDER);
            at / 60
        });
        minutes.collect::<Vec<_>>()
    };
    assert_eq!(reminders(FIRST), [5, 15, 35, 75, 135, 195, 255, 315]);
    assert_eq!(reminders(Wait { is_taken: true, ..FIRST }), [5, 35, 65, 105, 165, 225, 285, 345]);
}

#[test]
fn of_a_customer_who_writes_again_everybody_hears_after_a_moment_and_once_more() {
    let settings = NotificationSettings::default();
    assert_eq!(told(LATER, &settings, 0), [(30, REPLY), (300, REMINDER)]);
    for (seconds, expected) in [(0, 0), (90, 90)] {
        let settings = NotificationSettings { customer_reply_after_s: seconds, ..settings.clone() };
        assert_eq!(told(LATER, &settings, 0)[0], (expected, REPLY));
    }
    let settings = NotificationSettings { customer_reply_after_s: 600, ..settings };
    assert_eq!(told(LATER, &settings, 0), [(300, REMINDER)], "the reminder would come first");
}

#[test]
fn whoever_answered_from_the_phone_a_moment_ago_hears_at_once_and_alone() {
    let (partner, settings) = (anybody(), NotificationSettings::default());
    let since = |minutes: u64| {
        let answered_at = BEGINNING.minus(Duration::from_secs(minutes * 60));
        told(Wait { answered_by_phone: Some((partner, answered_at)), ..LATER }, &settings, 0)
    };
    let at_once = (0, WaitNotice { only: Some(partner), ..REPLY });
    assert_eq!(since(30), [at_once, (300, REMINDER)]);
    assert_eq!(since(31)[0], (30, REPLY));
}

#[test]
fn what_has_been_read_or_rang_as_urgent_is_not_told_again_but_still_reminded_of() {
    let settings = NotificationSettings::default();
    let reminder = [(300, REMINDER)];
    assert_eq!(told(Wait { is_read: true, ..LATER }, &settings, 0), reminder);
    let rang = told(Wait { urgent_since: Some(after(10)), ..LATER }, &settings, 10);
    assert_eq!(rang[0], (180, WaitNotice { is_urgent: true, ..REMINDER }));
}

#[test]
fn reminders_of_the_same_minute_come_together() {
    let first = |seconds, settings: &NotificationSettings| {
        settings.unassigned_reminder_at(after(seconds)).unwrap().since(BEGINNING).as_secs()
    };
    let settings = NotificationSettings::default();
    assert_eq!([0, 1, 59, 60].map(|began| first(began, &settings)), [300, 300, 300, 360]);
    let soon = NotificationSettings { unassigned_after_s: 60, ..settings };
    assert_eq!([0, 19, 20].map(|began| first(began, &soon)), [60, 60, 80]);
}

#[test]
fn nobody_is_reminded_of_what_they_have_just_been_told() {
    let settings = NotificationSettings::default();
    let until = |told_at, is_urgent| {
        let until = settings.reminder_waits_until(after(told_at), is_urgent, after(600));
        until.map(|until| until.since(BEGINNING).as_secs())
    };
    assert_eq!([300, 359, 360].map(|told_at| until(told_at, false)), [None, None, Some(660)]);
    assert_eq!([479, 480, 599].map(|told_at| until(told_at, true)), [None, Some(660), Some(720)]);
}

#[test]
fn a_type_that_is_off_tells_nobody() {
    let mut settings = NotificationSettings::default();
    settings.types.remove(&NoticeType::CustomerReply);
    assert_eq!(told(LATER, &settings, 0), [(300, REMINDER)]);
    settings.types.remove(&NoticeType::UnassignedChat);
    assert_eq!(settings.unassigned_reminder_at(BEGINNING), None);
    for wait in [FIRST, LATER] {
        let look = WaitLook { notice: None, again_at: Some(after(600)) };
        assert_eq!(wait.look(&settings, after(300)), look, "keeps checking in case the type is re-enabled");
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
fn evening(begins: &str, wait: Wait) -> Vec<String> {
    let begins: Timestamp = format!("2026-02-03T{begins}:00Z").parse().unwrap();
    let urgent_since = wait.urgent_since.map(|_| begins);
    let wait = Wait { since: begins, last_word_at: begins, urgent_since, ..wait };
    let settings = with_hours();
    let first = settings.new_chat_reminder_at(wait.urgent_since.is_some(), begins).unwrap();
    let first = if wait.began_chat { first } else { begins };
    told(wait, &settings, first.since(BEGINNING).as_secs())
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
fn reminders_rest_while_the_company_is_closed_and_lose_none_of_their_number() {
    let told = evening("22:00", FIRST);
    assert_eq!(told[..5], ["+1 08:05", "+1 08:15", "+1 08:35", "+1 09:15", "+1 10:15"]);
    assert_eq!(told.len(), 8);
    assert_eq!(evening("17:50", FIRST)[..2], ["17:55", "+1 08:05"], "the next would be at 18:05");
    assert_eq!(evening("22:00", LATER), ["22:00", "+1 08:05"], "a reply, and one reminder");
}

#[test]
fn hours_that_never_meet_do_not_silence_a_chat_for_ever() {
    let mut settings = with_hours();
    settings.quiet_hours =
        serde_json::from_value(serde_json::to_value(settings.opening_hours.as_ref().unwrap()).unwrap())
            .unwrap();
    assert_eq!(told(FIRST, &settings, 300).len(), 8);
    let settings = NotificationSettings { unassigned_after_s: 12 * 3_600, ..with_hours() };
    assert!(!told(FIRST, &settings, 43_200).is_empty(), "interval is longer than the business day");
}

#[test]
fn an_urgent_chat_rings_again_at_night_until_somebody_has_it() {
    let urgent = Wait { urgent_since: Some(BEGINNING), ..FIRST };
    let at_night = ["23:03 urgent", "23:10 urgent", "23:30 urgent", "+1 08:05 urgent"];
    assert_eq!(evening("23:00", urgent)[..4], at_night);
    assert_eq!(
        evening("12:00", urgent)[..4],
        ["12:03 urgent", "12:10 urgent", "12:30 urgent", "13:10 urgent"]
    );

    let taken = Wait { is_taken: true, ..urgent };
    let settings = NotificationSettings::default();
    assert_eq!(told(taken, &settings, 30 * 60)[0], (30 * 60, REMINDER), "claimed for 30 minutes");
    let sleeper = Some(anybody());
    let asked = told(Wait { taken_by_phone: sleeper, ..taken }, &settings, 30 * 60);
    let at_once = WaitNotice { only: sleeper, is_urgent: true, ..REMINDER };
    assert_eq!(asked[..2], [(30 * 60, at_once), (60 * 60, REMINDER)]);
}

#[test]
fn whoever_took_an_urgent_chat_in_its_first_minute_is_asked_alone() {
    let (rang, sleeper, settings) = (after(5), Some(anybody()), NotificationSettings::default());
    let taken =
        Wait { since: rang, urgent_since: Some(rang), is_taken: true, taken_by_phone: sleeper, ..FIRST };
    let look_at = settings.taken_reminder_at(after(40)).unwrap();
    let notice = taken.look(&settings, look_at).notice.unwrap();
    assert_eq!((notice.only, notice.is_urgent), (sleeper, true));
}

#[test]
fn a_customer_who_goes_on_in_an_urgent_chat_is_urgent_too() {
    let partner = anybody();
    let before = Some(BEGINNING.minus(minutes(5)));
    let reply = Wait { urgent_since: before, is_taken: true, ..LATER };
    let urgent = |at, notice| (at, WaitNotice { is_urgent: true, ..notice });
    let repeats = [urgent(180, REMINDER), urgent(600, REMINDER)];
    let settings = NotificationSettings::default();
    let (first, others) = told(reply, &settings, 0).split_first().map(|(a, b)| (*a, b.to_vec())).unwrap();
    assert_eq!((first, &others[..2]), (urgent(30, REPLY), &repeats[..]));
    let by_phone = Wait { answered_by_phone: before.map(|at| (partner, at)), ..reply };
    let to_partner = urgent(0, WaitNotice { only: Some(partner), ..REPLY });
    assert_eq!(told(by_phone, &settings, 0)[..3], [to_partner, repeats[0], repeats[1]]);
    let read = Wait { is_read: true, taken_by_phone: Some(partner), ..reply };
    assert_eq!(told(read, &settings, 0), [(30 * 60, REMINDER)], "the claimant may be on the way");
}

#[test]
fn urgency_rings_once_in_half_an_hour_and_is_over_after_half_a_day() {
    assert!(rings_as_urgent(None, after(0)));
    assert!(!rings_as_urgent(Some(after(0)), after(30 * 60 - 1)));
    assert!(rings_as_urgent(Some(after(0)), after(30 * 60)));
    assert!(rings_as_urgent(Some(after(3 * 86_400)), after(0)), "clock was set back");
    assert!(stays_urgent(after(0), after(12 * 3_600 - 1)) && !stays_urgent(after(0), after(12 * 3_600)));
}

/// Runs the extra-message checks to completion; returns the elapsed seconds and the last result.
fn told_of_added(wait: Wait, added: AddedWords, settings: &NotificationSettings) -> (u64, AddedLook) {
    let mut now = added.since;
    loop {
        let look = wait.look_at_added(added, settings, now);
        match look.again_at {
            Some(at) => {
                assert!(at > now && at <= now.plus(ADDED_LOOK_MAX), "{look:?}");
                now = at;
            }
            None => return (now.since(added.since).as_secs(), look),
        }
    }
}

const ADDED: AddedWords = AddedWords { since: after_minutes(5), told_unread: 0, is_reminder_due: true };

const fn after_minutes(minutes: i64) -> Timestamp {
    Timestamp::from_micros(minutes * 60_000_000)
}

#[test]
fn whoever_has_the_chat_hears_each_word_and_everybody_hears_of_an_emergency_that_is_not_read() {
    let (sleeper, settings) = (Some(anybody()), NotificationSettings::default());
    let taken = Wait { is_taken: true, taken_by_phone: sleeper, ..FIRST };
    let emergency = Wait { urgent_since: Some(BEGINNING), ..taken };
    let to_them = WaitNotice { only: sleeper, ..REPLY };

    let (after_s, look) = told_of_added(emergency, ADDED, &settings);
    assert_eq!((after_s, look.notice), (10, Some(WaitNotice { is_urgent: true, ..to_them })));
    let remind_at = look.remind_at.unwrap();
    assert_eq!(remind_at, after_minutes(8));
    let goes_on = Wait { last_word_at: ADDED.since, ..emergency };
    let everybody = WaitNotice { is_urgent: true, ..REMINDER };
    assert_eq!(goes_on.look(&settings, remind_at).notice, Some(everybody));
    let read = Wait { is_read: true, ..goes_on };
    assert_eq!(
        read.look(&settings, remind_at),
        WaitLook::later(after_minutes(35)),
        "the claimant has read the message"
    );
    assert_eq!(read.look(&settings, after_minutes(35)).notice.unwrap().only, sleeper);

    let (after_s, look) = told_of_added(taken, ADDED, &settings);
    assert_eq!((after_s, look), (10, AddedLook { notice: Some(to_them), ..AddedLook::default() }));
    assert_eq!(told_of_added(Wait { is_read: true, ..taken }, ADDED, &settings).1, AddedLook::default());
}

#[test]
fn an_emergency_that_somebody_has_at_a_desk_is_everybodys_if_they_do_not_read_on() {
    let settings = NotificationSettings::default();
    let at_a_desk = Wait { is_taken: true, urgent_since: Some(BEGINNING), ..FIRST };
    let (after_s, look) = told_of_added(at_a_desk, ADDED, &settings);
    assert_eq!((after_s, look.notice), (30, Some(WaitNotice { is_urgent: true, ..REPLY })));
    let nobodys = Wait { is_taken: false, ..at_a_desk };
    assert_eq!(
        told_of_added(nobodys, ADDED, &settings).1,
        AddedLook::default(),
        "urgent repeats already cover it"
    );
}

#[test]
fn a_customer_who_comes_back_when_nobody_is_reminded_any_more_is_told_of() {
    let settings = NotificationSettings::default();
    let back = AddedWords { since: after_minutes(60), is_reminder_due: false, ..ADDED };
    let (after_s, look) = told_of_added(LATER, back, &settings);
    assert_eq!((after_s, look.notice, look.remind_at), (30, Some(REPLY), Some(after_minutes(65))));
    for added in
        [AddedWords { is_reminder_due: true, ..back }, AddedWords { since: after_minutes(6), ..back }]
    {
        assert_eq!(told_of_added(LATER, added, &settings).1, AddedLook::default());
    }
}

#[test]
fn the_more_was_told_and_not_read_the_fewer_texts_tell_of_the_rest() {
    let settings = NotificationSettings::default();
    let taken = Wait { is_taken: true, taken_by_phone: Some(anybody()), ..FIRST };
    let moments = [0, 3, 4, 8, 12, 16, 40, 1_000].map(|told_unread| {
        let added = AddedWords { told_unread, ..ADDED };
        told_of_added(taken, added, &settings).0
    });
    assert_eq!(moments, [10, 10, 20, 40, 80, 160, 3_600, 3_600]);
}

#[test]
fn an_ordinary_chat_wakes_nobody_who_has_not_just_answered_it() {
    let partner = anybody();
    let night: Timestamp = "2026-02-03T23:00:00Z".parse().unwrap();
    let taken = Wait { since: night, last_word_at: night, taken_by_phone: Some(partner), ..FIRST };
    let added = AddedWords { since: night.plus(minutes(1)), ..ADDED };
    assert_eq!(told_of_added(taken, added, &with_hours()).1, AddedLook::default());
    let talks = Wait { answered_by_phone: Some((partner, night)), ..taken };
    assert_eq!(told_of_added(talks, added, &with_hours()).1.notice.unwrap().only, Some(partner));
    let emergency = Wait { urgent_since: Some(night), is_taken: true, ..taken };
    assert_eq!(told_of_added(emergency, added, &with_hours()).1.notice.unwrap().only, Some(partner));
}
