use serde_json::json;

use super::*;
use crate::ids::TeammateId;

const SAM: TeammateId = TeammateId::from_uuid(uuid::Uuid::nil());

fn at(time: &str) -> Timestamp {
    format!("2027-01-04T{time}:00Z").parse().unwrap()
}

fn hours<T: serde::de::DeserializeOwned>(from: &str, to: &str) -> T {
    let slots = json!([{ "from": from, "to": to }]);
    serde_json::from_value(json!({ "time_zone": "UTC", "weekly": { "monday": slots, "tuesday": slots } }))
        .unwrap()
}

fn office() -> NotificationSettings {
    NotificationSettings { opening_hours: hours("08:00", "18:00"), ..NotificationSettings::default() }
}

/// Everything that's sent if no one acts.
fn schedule(mut wait: Wait, settings: &NotificationSettings) -> Vec<String> {
    let mut sent = Vec::new();
    let mut next = wait.since;
    while let Some(now) = next {
        let check = wait.check(settings, now);
        if let Some(notice) = check.notice {
            sent.push(format!("{} {:?} {:?}", &now.to_string()[11..16], notice.occasion, notice.audience));
            wait.handling.repeated_at = Some(now);
            assert_eq!(wait.check(settings, now).notice, None, "a second check sends nothing");
        }
        next = check.repeat_at;
    }
    sent
}

/// Sam replied at 10:00, and the customer then wrote these.
fn after_reply(messages: &[(&str, Intent)]) -> Wait {
    Wait {
        status: ConversationStatus::Open,
        handling: Handling::default().reached(SAM, 2, at("10:00")),
        requests: (3..)
            .zip(messages)
            .map(|(seq, &(time, intent))| CustomerMessage { seq, at: at(time), intent })
            .collect(),
        ..Wait::new_chat(at(messages[0].0), false)
    }
}

fn claimed_emergency() -> Wait {
    let handling = Handling::default().claimed(SAM, 1, at("02:01"));
    Wait { status: ConversationStatus::Open, handling, ..Wait::new_chat(at("02:00"), true) }
}

#[test]
fn new_chat_gets_two_reminders_and_two_digests() {
    assert_eq!(
        schedule(Wait::new_chat(at("10:00"), false), &office()),
        [
            "10:05 TeamReminder Team",
            "10:35 TeamReminder Team",
            "18:00 Digest Handler",
            "08:00 Digest Handler"
        ]
    );
}

#[test]
fn paused_reminder_replaces_the_opening_digest() {
    let night = Wait::new_chat(at("02:00"), false);
    assert_eq!(
        schedule(night.clone(), &office()),
        ["08:00 TeamReminder Team", "08:30 TeamReminder Team", "18:00 Digest Handler"]
    );
    let quiet = NotificationSettings { quiet_hours: hours("00:00", "08:00"), ..office() };
    assert_eq!(schedule(night, &quiet)[..2], ["08:05 TeamReminder Team", "08:35 TeamReminder Team"]);
}

#[test]
fn digests_without_business_hours_need_a_time_zone() {
    let wait = Wait::new_chat(at("10:00"), false);
    let unknown = NotificationSettings::default();
    assert_eq!(schedule(wait.clone(), &unknown).len(), 2);
    let known = NotificationSettings { time_zone: "Europe/London".parse().ok(), ..unknown };
    assert_eq!(schedule(wait, &known)[2..], ["17:00 Digest Handler", "08:00 Digest Handler"]);
}

#[test]
fn only_a_question_or_a_returning_customer_reminds_the_team() {
    let first = |messages| schedule(after_reply(messages), &office()).remove(0);
    assert_eq!(first(&[("10:10", Intent::Statement)]), "10:40 HandlerReminder Handler");
    assert_eq!(
        first(&[("10:10", Intent::Statement), ("10:12", Intent::Question)]),
        "10:17 TeamReminder Team"
    );
    assert_eq!(first(&[("22:00", Intent::Statement)]), "08:00 TeamReminder Team");
    assert!(schedule(after_reply(&[("10:10", Intent::WordlessCall)]), &office()).is_empty());
}

#[test]
fn statement_gets_one_reminder_and_one_digest() {
    let sent = |messages: &[_]| schedule(after_reply(messages), &office());

    assert_eq!(sent(&[("10:10", Intent::Remark)]), ["18:00 Digest Handler"]);
    assert_eq!(
        sent(&["10:10", "10:20"].map(|time| (time, Intent::Statement))),
        ["10:40 HandlerReminder Handler", "18:00 Digest Handler"]
    );
    assert_eq!(sent(&[("17:45", Intent::Statement)]), ["18:00 Digest Handler"]);
    assert_eq!(sent(&[("19:00", Intent::Statement)]), ["08:00 HandlerReminder Handler"]);
}

#[test]
fn statement_after_a_reminder_gets_its_own() {
    let mut wait = after_reply(&["10:10", "14:00"].map(|time| (time, Intent::Statement)));
    wait.handling.repeated_at = Some(at("10:40"));

    assert_eq!(wait.check(&office(), at("14:00")).repeat_at, Some(at("14:30")));
}

#[test]
fn remark_just_before_closing_is_listed_in_the_morning() {
    let handling = Handling::default().reached(SAM, 2, at("17:50"));
    let wait = Wait { handling, ..after_reply(&[("17:51", Intent::Remark)]) };

    assert_eq!(schedule(wait, &office()), ["08:00 Digest Handler"]);
}

#[test]
fn first_reminder_delay_is_the_minimum_gap() {
    let slow = NotificationSettings { unassigned_after_s: 3_600, ..office() };
    assert_eq!(
        schedule(Wait::new_chat(at("10:00"), false), &slow)[..2],
        ["11:00 TeamReminder Team", "12:00 TeamReminder Team"]
    );
}

#[test]
fn reminder_missed_in_an_outage_waits_for_opening() {
    let check = Wait::new_chat(at("10:00"), false).check(&office(), at("23:00"));
    assert_eq!(check.notice, None);
    assert_eq!(check.repeat_at, Some(at("08:00").plus(Duration::from_hours(24))));
}

#[test]
fn emergency_repeats_for_twelve_hours_even_with_reminders_off() {
    let settings = NotificationSettings { types: [NoticeType::UrgentChat].into(), ..office() };
    let sent = schedule(Wait::new_chat(at("02:00"), true), &settings);
    assert_eq!(
        sent[..4],
        [
            "02:03 Escalation Team",
            "02:10 Escalation Team",
            "02:30 Escalation Team",
            "03:30 HourlyRepeat Team"
        ]
    );
    assert_eq!(sent.last().unwrap(), "13:30 HourlyRepeat Team");
}

#[test]
fn hazard_after_a_pass_needs_a_second_alert_only_with_routing_groups() {
    let passed_at = Some(at("02:01"));
    let handling = Handling {
        passers: vec![Some(SAM)].into(),
        passed_at,
        repeated_at: passed_at,
        ..Handling::default()
    };
    let wait = Wait { handling, urgent_since: Some(at("02:02")), ..Wait::new_chat(at("02:00"), true) };
    let second_alert = "02:02 Passed Team".to_owned();

    let mut settings = office();
    assert!(!schedule(wait.clone(), &settings).contains(&second_alert));

    let group = json!({ "id": uuid::Uuid::nil(), "name": "Team", "members": [] });
    settings.routing.groups.push(serde_json::from_value(group).unwrap());
    assert!(schedule(wait, &settings).contains(&second_alert));
}

#[test]
fn claim_is_checked_once() {
    let mut wait = claimed_emergency();
    assert_eq!(
        schedule(wait.clone(), &office())[..3],
        ["02:31 ClaimCheck Handler", "02:34 Escalation Handler", "02:41 Escalation Team"]
    );
    wait.handling.repeated_at = Some(at("02:31"));
    wait.handling = wait.handling.claimed(SAM, 1, at("02:32"));
    assert_eq!(schedule(wait, &office()), ["18:00 Digest Handler", "08:00 Digest Handler"]);
}

#[test]
fn claim_is_not_checked_before_the_wait_begins() {
    let wait = Wait { since: Some(at("03:00")), ..claimed_emergency() };
    assert_eq!(schedule(wait, &office())[..2], ["03:00 ClaimCheck Handler", "03:03 Escalation Handler"]);
}

#[test]
fn answering_an_earlier_repeat_only_postpones_the_check() {
    let mut wait = claimed_emergency();
    wait.handling.repeated_at = Some(at("02:05"));
    wait.handling = wait.handling.claimed(SAM, 1, at("02:06"));
    assert_eq!(schedule(wait, &office())[0], "02:36 ClaimCheck Handler");
}

#[test]
fn address_just_after_an_emergency_reply_wakes_no_one_else() {
    let sent =
        |message| schedule(Wait { urgent_since: Some(at("09:59")), ..after_reply(&[message]) }, &office());
    assert_eq!(
        sent(("10:02", Intent::Statement))[..2],
        ["10:05 HandlerReminder Handler", "08:00 Digest Handler"]
    );
    assert_eq!(sent(("10:02", Intent::Question))[..2], ["10:05 Escalation Handler", "10:12 Escalation Team"]);
}

#[test]
fn late_statement_rings_only_the_handler_until_they_ignore_it() {
    let messages = ["10:02", "10:20", "10:21", "11:00"].map(|time| (time, Intent::Statement));
    assert_eq!(
        schedule(Wait { urgent_since: Some(at("09:59")), ..after_reply(&messages) }, &office())[..4],
        [
            "10:05 HandlerReminder Handler",
            "10:23 HandlerCall Handler",
            "11:03 Escalation Handler",
            "11:10 Escalation Team"
        ]
    );
}

#[test]
fn third_late_statement_escalates_even_before_the_call() {
    let messages = ["10:40", "10:41", "10:42"].map(|time| (time, Intent::Statement));
    let wait = Wait { urgent_since: Some(at("09:59")), ..after_reply(&messages) };

    assert_eq!(schedule(wait, &office())[..2], ["10:45 Escalation Handler", "10:52 Escalation Team"]);
}

fn follow_ups(messages: &[(&str, Intent)]) -> Vec<String> {
    let mut sent = schedule(Wait { urgent_since: Some(at("09:59")), ..after_reply(messages) }, &office());
    sent.retain(|notice| !notice.contains("Digest"));
    sent
}

#[test]
fn ignoring_thanks_or_a_photo_does_not_make_the_next_statement_escalate() {
    for first in [Intent::Thanks, Intent::Photo] {
        assert_eq!(
            follow_ups(&[("11:00", first), ("11:20", Intent::Remark)]),
            ["11:03 HandlerCall Handler", "11:23 HandlerCall Handler"]
        );
        assert_eq!(follow_ups(&[("11:00", first), ("11:01", Intent::Remark)]), ["11:03 HandlerCall Handler"]);
    }
}

#[test]
fn second_statement_rings_the_handler_even_if_it_says_thanks() {
    assert_eq!(
        follow_ups(&[("11:00", Intent::Thanks), ("11:20", Intent::Thanks)]),
        ["11:03 HandlerCall Handler", "11:23 HandlerCall Handler"]
    );
}

#[test]
fn photos_alone_never_escalate() {
    let photos = ["11:00", "11:01", "11:02", "11:30"].map(|time| (time, Intent::Photo));
    assert_eq!(follow_ups(&photos), ["11:03 HandlerCall Handler"]);
    assert_eq!(
        follow_ups(&[("11:00", Intent::Statement), ("11:10", Intent::Photo)]),
        ["11:03 HandlerCall Handler"]
    );
}

#[test]
fn polite_customer_who_keeps_asking_reaches_the_team() {
    for [first, second, third] in [
        [Intent::Thanks; 3],
        [Intent::Thanks, Intent::Statement, Intent::Remark],
        [Intent::Photo, Intent::Statement, Intent::Thanks],
    ] {
        let sent = follow_ups(&[("11:00", first), ("11:10", second), ("11:20", third)]);
        assert!(sent.contains(&"11:30 Escalation Team".to_owned()), "{sent:?}");
    }
}

#[test]
fn late_statement_escalates_if_no_one_has_reached_the_customer() {
    let mut wait = claimed_emergency();
    wait.handling.is_confirmed = true;
    wait.requests.push(CustomerMessage { seq: 2, at: at("03:00"), intent: Intent::Statement });
    assert_eq!(schedule(wait, &office())[..2], ["03:03 Escalation Handler", "03:10 Escalation Team"]);
}

#[test]
fn message_after_done_reaches_the_team_unless_it_is_a_photo_or_says_thanks() {
    for (intent, reaches_team) in
        [(Intent::Remark, true), (Intent::Statement, true), (Intent::Thanks, false), (Intent::Photo, false)]
    {
        for (time, team_alert) in [("10:05", "10:15 TeamReminder Team"), ("10:40", "10:50 TeamReminder Team")]
        {
            let mut wait = Wait { urgent_since: Some(at("09:59")), ..after_reply(&[(time, intent)]) };
            wait.handling.is_done = true;

            let sent = schedule(wait, &office());
            assert_eq!(sent.contains(&team_alert.to_owned()), reaches_team, "{intent:?}: {sent:?}");
        }
    }
}

/// When everyone is alerted between 04:00 and 06:00, if the claim is ignored and the customer asks at these times.
fn team_alerts(mut wait: Wait, questions: &[&str]) -> Vec<String> {
    let question =
        |(seq, time): (i64, &&str)| CustomerMessage { seq, at: at(time), intent: Intent::Question };
    wait.requests.extend((2..).zip(questions).map(question));

    let sent = schedule(wait, &office());
    let times = sent.iter().filter(|notice| notice.ends_with("Team")).map(|notice| notice[..5].to_owned());
    times.filter(|time| ("04:00".."06:00").contains(&time.as_str())).collect()
}

#[test]
fn question_in_an_ignored_claim_alerts_the_team_within_ten_minutes() {
    let alerts = |questions| team_alerts(claimed_emergency(), questions);

    assert_eq!(alerts(&["04:05"]), ["04:01", "04:15", "05:01"]);
    assert_eq!(alerts(&["04:55"]), ["04:01", "05:01"]);
    assert_eq!(alerts(&["02:10", "04:45"]), ["04:40", "04:55", "05:40"]);
}

#[test]
fn further_questions_alert_the_team_at_most_every_thirty_minutes() {
    let alerts = team_alerts(claimed_emergency(), &["04:05", "04:12", "04:20", "04:30"]);
    assert_eq!(alerts, ["04:01", "04:15", "04:45", "05:01"]);
}

#[test]
fn mark_in_an_ignored_claim_counts_like_a_question() {
    let mut wait = claimed_emergency();
    wait.handling.marked_urgent_at = Some(at("04:05"));

    assert_eq!(team_alerts(wait, &[]), ["04:01", "04:15", "05:01"]);
}

#[test]
fn chat_from_a_blocked_network_is_only_listed_the_next_morning() {
    for is_urgent in [false, true] {
        let wait = Wait { is_from_blocked_network: true, ..Wait::new_chat(at("15:00"), is_urgent) };
        assert_eq!(schedule(wait, &office()), ["08:00 Digest Handler"]);
    }
}

#[test]
fn batches_grow_while_messages_go_unread() {
    let delay_s = |ignored| {
        let message = CustomerMessage { seq: 2, at: at("10:00"), intent: Intent::Statement };
        let wait = Wait { ignored, unannounced: Some(message), ..Wait::new_chat(message.at, false) };
        wait.check(&office(), message.at).announce_at.unwrap().since(message.at).as_secs()
    };
    assert_eq!([0, 1, 2, 1_000].map(delay_s), [30, 60, 120, 3_600]);
}
