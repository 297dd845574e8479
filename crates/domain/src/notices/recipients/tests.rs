use std::assert_matches;

use super::*;
use crate::business::business_hours::QuietHours;
use crate::conversations::owner;
use crate::phone::{Country, PhoneNumber};
use crate::team::recipient::{DisabledReason, RecipientRole};
use crate::time::{Clock, ManualClock};

pub(crate) const NOW: Timestamp = Timestamp::from_micros(1_780_000_000_000_000);

pub(crate) fn recipient(phone: &str, role: RecipientRole) -> Recipient {
    let clock = ManualClock::new(NOW);
    let phone = PhoneNumber::parse(phone, Country::default()).unwrap();
    Recipient { verified_at: Some(clock.now()), ..Recipient::new(&clock, "Someone", phone, role) }
}

pub(crate) fn hours(from: &str, to: &str) -> QuietHours {
    let day = serde_json::json!([{ "from": from, "to": to }]);
    let days = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
    let weekly: serde_json::Map<_, _> = days.map(|name| (name.to_owned(), day.clone())).into_iter().collect();
    serde_json::from_value(serde_json::json!({ "time_zone": "UTC", "weekly": weekly })).unwrap()
}

fn chat(kind: NoticeType) -> Notice {
    Notice::new(NoticeKind::Chat(kind))
}

fn dispositions(notice: &Notice, settings: &NotificationSettings, people: &[Recipient]) -> Vec<Disposition> {
    plan(notice, settings, people, NOW).into_iter().map(|planned| planned.disposition).collect()
}

fn send(kind: NoticeType) -> Disposition {
    Disposition::Send { kind: NoticeKind::Chat(kind), not_before: NOW }
}

#[test]
fn owner_is_first_and_shared_number_is_texted_once() {
    let manager = recipient("+14155552671", RecipientRole::Manager);
    let owner = recipient("+14155552671", RecipientRole::Owner);
    let people = [manager, owner];
    let plans = plan(&chat(NoticeType::NewChat), &NotificationSettings::default(), &people, NOW);
    assert_eq!(plans[0].recipient.unwrap().role, RecipientRole::Owner);
    assert_eq!(plans[0].disposition, send(NoticeType::NewChat));
    assert_eq!(plans[1].disposition, Disposition::Suppress(DeliveryReason::SameNumber));
}

#[test]
fn empty_recipient_list_is_recorded() {
    let settings = NotificationSettings::default();
    assert_eq!(
        dispositions(&chat(NoticeType::NewChat), &settings, &[]),
        [Disposition::Suppress(DeliveryReason::NoRecipients)]
    );
}

#[test]
fn suppression_reports_specific_reason() {
    let settings = NotificationSettings::default();
    let owner = recipient("+14155552671", RecipientRole::Owner);
    let one = |change: fn(&mut Recipient), settings: &NotificationSettings| {
        let mut owner = owner.clone();
        change(&mut owner);
        dispositions(&chat(NoticeType::NewChat), settings, &[owner])[0]
    };
    assert_eq!(
        one(|owner| owner.verified_at = None, &settings),
        Disposition::Suppress(DeliveryReason::Unverified)
    );
    assert_eq!(
        one(|owner| owner.disabled_reason = Some(DisabledReason::OptedOut), &settings),
        Disposition::Suppress(DeliveryReason::RecipientDisabled)
    );
    assert_eq!(
        one(|owner| owner.types = Some([NoticeType::UrgentChat].into()), &settings),
        Disposition::Suppress(DeliveryReason::TypeOff)
    );
    let off = NotificationSettings { enabled: false, ..settings };
    assert_eq!(one(|_| (), &off), Disposition::Suppress(DeliveryReason::SwitchedOff));
}

#[test]
fn recipient_quiet_hours_override_business_quiet_hours() {
    // `NOW` is 20:26:40 UTC.
    let settings = NotificationSettings { quiet_hours: Some(hours("20:00", "22:00")), ..Default::default() };
    let mut people =
        [recipient("+14155552671", RecipientRole::Owner), recipient("+14155552672", RecipientRole::Manager)];
    people[1].quiet_hours = Some(hours("02:00", "08:00"));
    let plans = dispositions(&chat(NoticeType::NewChat), &settings, &people);
    assert_matches!(plans[0], Disposition::Send { not_before, .. } if not_before > NOW, "{plans:?}");
    assert_eq!(plans[1], send(NoticeType::NewChat));
    let urgent = dispositions(&chat(NoticeType::UrgentChat), &settings, &people);
    assert_eq!(urgent, [send(NoticeType::UrgentChat); 2]);

    let lost = Notice { kind: NoticeKind::RecipientUnreachable, ..chat(NoticeType::NewChat) };
    let held = dispositions(&lost, &settings, &people)[0];
    assert_matches!(held, Disposition::Send { not_before, .. } if not_before > NOW);

    let reply = chat(NoticeType::CustomerReply);
    let held = dispositions(&reply, &settings, &people)[0];
    assert_matches!(held, Disposition::Send { not_before, .. } if not_before > NOW);
    let partner = Notice { only: Some(people[0].id), ..reply };
    assert_eq!(dispositions(&partner, &settings, &people), [send(NoticeType::CustomerReply)]);
}

#[test]
fn recipient_with_urgent_off_gets_fallback_type() {
    // `NOW` is a Thursday evening.
    let hours = r#"{"time_zone": "UTC", "weekly": {"thursday": [{"from": "08:00", "to": "18:00"}]}}"#;
    let open = NotificationSettings::default();
    let closed =
        NotificationSettings { opening_hours: Some(serde_json::from_str(hours).unwrap()), ..open.clone() };
    let notified = |wanted, fallback_type, settings: &NotificationSettings| {
        let mut owner = recipient("+14155552671", RecipientRole::Owner);
        owner.types = Some([wanted].into());
        let notice = Notice { fallback_type, ..chat(NoticeType::UrgentChat) };
        dispositions(&notice, settings, &[owner])[0]
    };
    let type_off = Disposition::Suppress(DeliveryReason::TypeOff);
    for kind in [NoticeType::NewChat, NoticeType::CustomerReply, NoticeType::UnassignedChat] {
        assert_eq!(notified(kind, Some(kind), &open), send(kind));
        assert_eq!(notified(kind, None, &open), type_off);
    }
    let began = Some(NoticeType::NewChat);
    assert_eq!(notified(NoticeType::OfflineHours, began, &closed), send(NoticeType::UrgentChat));
    let every_evening = r#"{"time_zone": "UTC", "weekly": {"thursday": [{"from": "20:00", "to": "24:00"}]}}"#;
    let quiet =
        NotificationSettings { quiet_hours: Some(serde_json::from_str(every_evening).unwrap()), ..closed };
    assert_eq!(
        notified(NoticeType::OfflineHours, began, &quiet),
        send(NoticeType::UrgentChat),
        "bypasses quiet hours"
    );
    let no_urgency =
        NotificationSettings { types: [NoticeType::OfflineHours].into(), quiet_hours: None, ..quiet.clone() };
    assert_eq!(notified(NoticeType::OfflineHours, began, &no_urgency), send(NoticeType::OfflineHours));
    assert_eq!(notified(NoticeType::OfflineHours, began, &open), type_off);
    assert_eq!(notified(NoticeType::OfflineHours, Some(NoticeType::CustomerReply), &quiet), type_off);
}

#[test]
fn unverified_number_gets_no_chat_notices() {
    let unverified = [Recipient { verified_at: None, ..recipient("+14155552671", RecipientRole::Manager) }];
    let is_sent = |kind: &NoticeKind| {
        dispositions(&Notice::new(*kind), &NotificationSettings::default(), &unverified)
            != [Disposition::Suppress(DeliveryReason::Unverified)]
    };
    let sent: Vec<_> = NoticeKind::ALL.into_iter().filter(is_sent).collect();
    assert_eq!(sent, [NoticeKind::Test]);
}

#[test]
fn stopped_teammate_gets_nothing_that_is_sent_to_everyone() {
    let user_id = Some(crate::UserId::mint(&ManualClock::new(NOW)));
    let stopped =
        [Recipient { user_id, verified_at: None, ..recipient("+14155552671", RecipientRole::Owner) }];

    for kind in NoticeKind::ALL {
        let planned = dispositions(&Notice::new(kind), &NotificationSettings::default(), &stopped);
        assert_eq!(planned, [Disposition::Suppress(DeliveryReason::Unverified)], "{kind:?}");
    }
}

#[test]
fn test_notice_reaches_unverified_recipient_with_notifications_off() {
    let settings = NotificationSettings { enabled: false, ..NotificationSettings::default() };
    let mut owner = recipient("+14155552671", RecipientRole::Owner);
    owner.verified_at = None;
    let manager = recipient("+14155552672", RecipientRole::Manager);
    let notice = Notice { only: Some(owner.id), ..Notice::new(NoticeKind::Test) };
    let people = [owner, manager];
    assert_eq!(
        dispositions(&notice, &settings, &people),
        [Disposition::Send { kind: NoticeKind::Test, not_before: NOW }]
    );
}

#[test]
fn delayed_notice_is_rechecked() {
    let settings = NotificationSettings::default();
    let owner = recipient("+14155552671", RecipientRole::Owner);
    let kind = NoticeKind::Chat(NoticeType::NewChat);
    let run_recheck = |kind, settings: &NotificationSettings, owner, chat| {
        recheck(kind, &NoticeFacts::default(), settings, owner, &[], chat, NOW)
            .map(|(to, _)| to.phone.as_e164().to_owned())
    };
    let waits = ChatChanges::default();
    let settled = ChatChanges { is_settled: true, ..waits };
    let superseded = ChatChanges { is_superseded: true, ..waits };
    let to_owner = Ok("+14155552671".to_owned());
    assert_eq!(run_recheck(kind, &settings, Some(&owner), waits), to_owner);
    assert_eq!(run_recheck(kind, &settings, None, waits), Err(DeliveryReason::RecipientRemoved));
    assert_eq!(run_recheck(kind, &settings, Some(&owner), settled), Err(DeliveryReason::Answered));
    assert_eq!(run_recheck(kind, &settings, Some(&owner), superseded), Err(DeliveryReason::Superseded));
    let urgent = NoticeKind::Chat(NoticeType::UrgentChat);
    let at_night = Recipient { types: Some([NoticeType::OfflineHours].into()), ..owner.clone() };
    assert_eq!(run_recheck(urgent, &settings, Some(&at_night), waits), to_owner);
    // A requested link is still useful after the chat has a reply.
    assert_eq!(run_recheck(NoticeKind::NewLink, &settings, Some(&owner), settled), to_owner);
    let off = NotificationSettings { enabled: false, ..settings };
    assert_eq!(run_recheck(kind, &off, Some(&owner), waits), Err(DeliveryReason::SwitchedOff));
}

#[test]
fn delayed_notice_respects_quiet_hours_unless_urgent_or_in_conversation() {
    let quiet = serde_json::json!({ "time_zone": "UTC", "weekly": { "thursday": [{ "from": "20:00", "to": "24:00" }] } });
    let quiet_hours = serde_json::from_value(quiet).unwrap();
    let settings = NotificationSettings { quiet_hours, ..NotificationSettings::default() };
    let owner = recipient("+14155552671", RecipientRole::Owner);
    let not_before = |kind, is_talking_to_customer| {
        let mut facts = NoticeFacts::default();
        facts.chat_mut().unwrap().is_talking_to_customer = is_talking_to_customer;
        recheck(NoticeKind::Chat(kind), &facts, &settings, Some(&owner), &[], ChatChanges::default(), NOW)
            .unwrap()
            .1
    };
    assert_eq!(not_before(NoticeType::CustomerReply, false).to_string(), "2026-05-29T00:00:00Z");
    assert_eq!(not_before(NoticeType::CustomerReply, true), NOW);
    assert_eq!(not_before(NoticeType::UrgentChat, false), NOW);
}

#[test]
fn everyone_is_notified_if_target_recipient_is_unavailable() {
    let settings = NotificationSettings::default();
    let partner = recipient("+14155552671", RecipientRole::Owner);
    let manager = recipient("+14155552672", RecipientRole::Manager);
    let reply = Notice { only: Some(partner.id), ..Notice::new(NoticeKind::Chat(NoticeType::CustomerReply)) };
    let notified = |people: &[Recipient]| {
        let plans = plan(&reply, &settings, people, NOW).into_iter();
        let sent = plans.filter(|plan| plan.disposition == send(NoticeType::CustomerReply));
        sent.map(|plan| plan.recipient.unwrap().phone.as_e164().to_owned()).collect::<Vec<_>>()
    };
    assert_eq!(notified(&[partner.clone(), manager.clone()]), ["+14155552671"]);
    let unwilling = Recipient { types: Some([NoticeType::NewChat].into()), ..partner.clone() };
    let opted_out = Recipient { disabled_reason: Some(DisabledReason::OptedOut), ..partner };
    for people in [vec![manager.clone()], vec![unwilling, manager.clone()], vec![opted_out, manager]] {
        assert_eq!(notified(&people), ["+14155552672"]);
    }
}

#[test]
fn time_off_delays_non_urgent_notices_if_teammate_covers() {
    let back = NOW.plus(std::time::Duration::from_secs(7_200));
    let sam =
        Recipient { time_off: vec![time_off(NOW, back)], ..recipient("+14155552671", RecipientRole::Owner) };
    let mia = recipient("+14155552672", RecipientRole::Manager);
    let notified_at = |kind, teammate: Recipient| {
        let notice = Notice::new(NoticeKind::Chat(kind));
        let people = [sam.clone(), teammate];
        match plan(&notice, &NotificationSettings::default(), &people, NOW)[0].disposition {
            Disposition::Send { not_before, .. } => not_before,
            Disposition::Suppress(reason) => panic!("{reason:?}"),
        }
    };
    assert_eq!(notified_at(NoticeType::NewChat, mia.clone()), back);
    assert_eq!(notified_at(NoticeType::UrgentChat, mia.clone()), NOW);
    for unavailable in [
        Recipient { time_off: vec![time_off(NOW, back)], ..mia.clone() },
        Recipient { texts_fail: true, ..mia.clone() },
        Recipient { verified_at: None, ..mia.clone() },
        Recipient { types: Some([NoticeType::UrgentChat].into()), ..mia },
    ] {
        assert_eq!(notified_at(NoticeType::NewChat, unavailable), NOW);
    }
}

pub(crate) fn time_off(from: Timestamp, until: Timestamp) -> crate::team::time_off::TimeOff {
    let id = crate::TimeOffId::mint(&ManualClock::new(NOW));
    crate::team::time_off::TimeOff { id, substitute: None, from, until, created_by: None }
}

#[test]
fn untextable_number_is_called_unless_opted_out() {
    let mut settings = NotificationSettings::default();
    settings.routing.urgent.call_after_min = Some(0);
    for (reason, is_called) in [(DisabledReason::BadNumber, true), (DisabledReason::OptedOut, false)] {
        let owner =
            Recipient { disabled_reason: Some(reason), ..recipient("+14155552671", RecipientRole::Owner) };
        assert_eq!(plan(&chat(NoticeType::UrgentChat), &settings, &[owner], NOW)[0].is_called, is_called);
    }
}

#[test]
fn recap_goes_to_teammates_but_not_assignee() {
    use crate::notices::templates::{CallScript, ComposeInput, SmsText};
    use crate::settings::OtherScripts;

    let sam = Recipient { name: "Sam".to_owned(), ..recipient("+14155552671", RecipientRole::Manager) };
    let people = [sam, recipient("+14155552672", RecipientRole::Owner)];
    let notice = Notice { owner: owner::Owner::Claimed(people[0].id.into()), ..chat(NoticeType::UrgentChat) };
    for (to, has_recap) in people.iter().zip([false, true]) {
        let mut facts = NoticeFacts::first_message(None, "Side door");
        facts.chat_mut().unwrap().emergency.cause =
            Some(crate::notice_facts::excerpt::Quote::new(Some(1), "Burst pipe"));
        facts.adapt_to(to, &notice, &people);
        let input = ComposeInput::new(notice.kind, &facts, Duration::ZERO, "LINK", OtherScripts::AsWritten);
        for text in [SmsText::compose(&input).into_body(), CallScript::notice(&input, None).to_string()] {
            assert_eq!(
                ["Sam", "Burst pipe", "Side door"].map(|words| text.contains(words)),
                [has_recap, has_recap, true],
                "{text}"
            );
        }
    }
}
