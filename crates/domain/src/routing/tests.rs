use std::assert_matches;
use std::time::Duration;

use serde_json::{Value, json};

use super::auto_assignment::{AvailableAgent, UnclaimedChat};
use super::*;
use crate::conversations::owner::Owner;
use crate::incoming_calls::person_to_ring;
use crate::notice_kinds::{NoticeKind, NoticeType};
use crate::notices::office_cover::TimeOffChange;
use crate::notices::recipient_removal::preview_removal;
use crate::notices::recipients::tests::{NOW, recipient, time_off};
use crate::notices::recipients::{Disposition, Notice, plan};
use crate::notices::routing_preview::{PreviewInput, preview_routing};
use crate::phone::Country;
use crate::settings::NotificationSettings;
use crate::team::recipient::{DisabledReason, RecipientRole};
use crate::team::time_off::TimeOff;
use crate::time::{ManualClock, Timestamp};
use crate::{ConversationId, TimeOffId, UserId};

const MINUTE: Duration = Duration::from_secs(60);
/// During Sam's shift.
const SUNDAY_NIGHT: &str = "2026-12-27T02:00:00Z";

fn at(instant: &str) -> Timestamp {
    instant.parse().unwrap()
}

/// Ana is the owner. Sam, Ana, and Ben rotate weekly on Mondays at 08:00 Berlin time.
fn business() -> (NotificationSettings, Vec<Recipient>) {
    let people =
        [("Ana", RecipientRole::Owner), ("Sam", RecipientRole::Manager), ("Ben", RecipientRole::Manager)];
    let people: Vec<_> = (1..)
        .zip(people)
        .map(|(position, (name, role))| Recipient {
            name: name.to_owned(),
            position,
            ..recipient(&format!("+1415555267{position}"), role)
        })
        .collect();
    let turns = json!({ "every": "week", "since": "2026-12-21", "at": "08:00" });
    let plumbers =
        group("Plumbers", json!({ "members": [people[1].id, people[0].id, people[2].id], "turns": turns }));
    let urgent = EscalationSettings { call_after_min: Some(3), ..EscalationSettings::default() };
    let routing = Routing { groups: vec![plumbers], urgent, ..Routing::default() };
    (
        NotificationSettings {
            routing,
            time_zone: "Europe/Berlin".parse().ok(),
            ..NotificationSettings::default()
        },
        people,
    )
}

fn group(name: &str, mut rest: Value) -> Group {
    rest["id"] = json!(GroupId::mint(&ManualClock::new(NOW)));
    rest["name"] = json!(name);
    serde_json::from_value(rest).unwrap()
}

/// The first four rounds: the minute and who is texted. `+` marks those who are also called.
fn notified(settings: &NotificationSettings, people: &[Recipient], message: &str) -> String {
    let input = PreviewInput { at: at(SUNDAY_NIGHT), message, page_url: None, is_marked: false };
    let rounds = preview_routing(input, settings, people).rounds.into_iter().take(4).map(|round| {
        let notified = round.people.iter().filter(|outcome| outcome.text.is_ok());
        let names: Vec<_> = notified
            .map(|outcome| outcome.recipient.name.clone() + outcome.call_at.map_or("", |_| "+"))
            .collect();
        format!("{} {}", round.at.since(input.at).as_secs() / 60, names.join(" "))
    });
    rounds.collect::<Vec<_>>().join(", ")
}

fn shifts(settings: &NotificationSettings, people: &[Recipient], from: &str, until: &str) -> Vec<String> {
    let rotation = settings.rotation(&settings.routing.groups[0], people).unwrap();
    let shifts = rotation.shifts(at(from), at(until)).into_iter();
    shifts
        .map(|shift| {
            format!(
                "{} {}",
                &shift.from.to_string()[5..16],
                shift.recipient.map_or("nobody", |one| &one.name)
            )
        })
        .collect()
}

#[test]
fn urgent_chat_escalates_each_round_and_always_reaches_someone() {
    let (mut settings, mut people) = business();
    let burst = |settings: &_, people: &[_]| notified(settings, people, "Burst pipe");
    assert_eq!(burst(&settings, &people), "0 Sam, 3 Ana Sam+, 10 Ana+ Sam+ Ben, 30 Ana+ Sam+ Ben+");
    assert_eq!(notified(&settings, &people, "A new tap"), "0 Sam, 5 Ana Sam Ben, 35 Ana Sam Ben, 300 Sam");

    people[1].disabled_reason = Some(DisabledReason::OptedOut);
    assert_eq!(burst(&settings, &people), "0 Ana, 3 Ana+, 10 Ana+ Ben, 30 Ana+ Ben+");
    settings.routing.urgent =
        EscalationSettings { owner_after_min: None, everybody_after_min: None, call_after_min: None };
    let vacation = time_off(NOW, at("2027-01-01T00:00:00Z"));
    people[0].time_off.push(vacation);
    assert_eq!(burst(&settings, &people), "0 Ben, 3 Ben, 10 Ben, 30 Ben");
    people[2].time_off.push(vacation);
    assert_eq!(burst(&settings, &people), "0 Ana Ben, 3 Ana Ben, 10 Ana Ben, 30 Ana Ben");
}

/// Ben is in the office on Sundays from midnight until 18:00, which includes [`SUNDAY_NIGHT`].
fn with_office() -> (NotificationSettings, Vec<Recipient>) {
    let (mut settings, people) = business();
    let hours = json!({ "time_zone": "UTC", "weekly": { "sunday": [{ "from": "00:00", "to": "18:00" }] } });
    settings.opening_hours = serde_json::from_value(hours).unwrap();
    settings.routing.groups[0].office = Some(vec![people[2].id]);
    (settings, people)
}

/// Positions in the list of people.
const ANA: usize = 0;
const SAM: usize = 1;
const BEN: usize = 2;

/// When each of the person's duties next comes up, and who would get its ordinary and urgent chats.
fn without(person: usize, settings: &NotificationSettings, people: &[Recipient]) -> Vec<String> {
    let names = |ids: &[RecipientId]| {
        let notified = people.iter().filter(|person| ids.contains(&person.id));
        notified.map(|person| &*person.name).collect::<Vec<_>>().join(" ")
    };

    let coverage = preview_removal(people[person].id, settings, people, at(SUNDAY_NIGHT)).coverage;
    let lines = coverage.iter().map(|duty| {
        let day_and_time = &duty.at.to_string()[5..16];
        format!("{day_and_time} {} / {}", names(&duty.notified.ordinary), names(&duty.notified.urgent))
    });
    lines.collect()
}

#[test]
fn removal_preview_names_who_takes_over_each_duty() {
    let (mut settings, people) = business();
    assert_eq!(without(SAM, &settings, &people), ["12-27T02:00 Ana / Ana"]);
    assert_eq!(without(BEN, &settings, &people), ["01-04T07:00 Sam / Sam"]);

    settings.routing.groups[0].members = vec![people[SAM].id];
    assert_eq!(without(SAM, &settings, &people), ["12-27T02:00 Ana / Ana"], "only the owner, not everyone");
    assert!(without(BEN, &settings, &people).is_empty());

    let (mut settings, people) = with_office();
    settings.routing.groups[0].members = vec![people[SAM].id];
    assert_eq!(without(BEN, &settings, &people), ["12-27T02:00 Sam / Sam"]);
    assert_eq!(without(SAM, &settings, &people), ["12-27T18:00 Ana / Ana"]);
}

#[test]
fn removal_preview_warns_if_urgent_chats_lose_their_owner_step() {
    let (settings, mut people) = business();
    let loses_backup = |person: usize, people: &[Recipient]| {
        preview_removal(people[person].id, &settings, people, NOW).loses_backup
    };

    assert!(loses_backup(ANA, &people) && !loses_backup(SAM, &people));

    people[SAM].role = RecipientRole::Owner;
    people[BEN].role = RecipientRole::Owner;
    assert!(!loses_backup(ANA, &people));
}

#[test]
fn office_takes_the_first_step_only_while_open_and_reachable() {
    let burst = |settings: &_, people: &[_]| notified(settings, people, "Burst pipe");
    let on_call_first = "0 Sam, 3 Ana Sam+,";

    let (mut settings, mut people) = with_office();
    assert_eq!(burst(&settings, &people), "0 Ben, 3 Ana Ben+, 10 Ana+ Sam Ben+, 30 Ana+ Sam+ Ben+");

    people[2].disabled_reason = Some(DisabledReason::OptedOut);
    assert!(burst(&settings, &people).starts_with(on_call_first));

    people[2].disabled_reason = None;
    people[2].time_off.push(time_off(NOW, at("2027-01-01T00:00:00Z")));
    assert!(burst(&settings, &people).starts_with(on_call_first));

    people[2].time_off.clear();
    settings.opening_hours = None;
    assert!(burst(&settings, &people).starts_with(on_call_first), "no business hours");
}

#[test]
fn office_reminders_skip_technicians_unless_no_one_else_can_be_reached() {
    let (settings, mut people) = with_office();
    people.push(Recipient { name: "Kim".to_owned(), position: 9, ..another_phone(&people[SAM]) });
    let first_reminder =
        |people: &[_]| notified(&settings, people, "A new tap").split(", ").nth(1).unwrap().to_owned();
    assert_eq!(first_reminder(&people), "5 Ana Ben");

    people[BEN].disabled_reason = Some(DisabledReason::OptedOut);
    assert_eq!(first_reminder(&people), "5 Ana Sam", "the person on call got the chat");

    people[ANA].disabled_reason = Some(DisabledReason::OptedOut);
    assert_eq!(first_reminder(&people), "5 Sam Kim");
}

fn another_phone(like: &Recipient) -> Recipient {
    let phone = crate::phone::PhoneNumber::from_e164_stored("+14155552699").unwrap();
    Recipient { id: RecipientId::mint(&ManualClock::new(NOW)), phone, ..like.clone() }
}

#[test]
fn substitute_takes_an_office_members_chats_and_calls() {
    let (settings, mut people) = with_office();
    let substitute = Some(people[0].id);
    people[2].time_off.push(TimeOff { substitute, ..time_off(NOW, at("2027-01-01T00:00:00Z")) });

    assert!(notified(&settings, &people, "A new tap").starts_with("0 Ana, 5"));
    assert_eq!(person_to_ring(&settings, &people, None, at(SUNDAY_NIGHT)).unwrap().name, "Ana");
}

#[test]
fn substitute_is_told_when_office_cover_is_added_or_canceled() {
    let (mut settings, working) = with_office();
    let now = at(SUNDAY_NIGHT);
    let told = |settings: &NotificationSettings, before: &[Recipient], after: &[Recipient]| {
        let clock = settings.clock(Country::US, now);
        let change = TimeOffChange { before, after };
        let messages = change.office_messages(&settings.routing.groups[0], settings, &clock, now);
        let name = |id| &working.iter().find(|person| person.id == id).unwrap().name;
        messages.into_iter().map(|(to, text)| format!("{}: {text}", name(to))).collect::<Vec<_>>()
    };
    let with_time_off = |entries: &[(Option<RecipientId>, &str)]| {
        let mut people = working.clone();
        let entry =
            |(substitute, until): &(_, &str)| TimeOff { substitute: *substitute, ..time_off(now, at(until)) };
        people[2].time_off = entries.iter().map(entry).collect();
        people
    };
    let morning = (Some(working[0].id), "2026-12-27T12:00:00Z");
    let covered = with_time_off(&[morning]);

    assert_eq!(
        told(&settings, &working, &covered),
        ["Ana: you're covering for Ben during business hours until Sun Dec 27, 1:00 PM."]
    );
    assert_eq!(told(&settings, &covered, &working), ["Ana: you're no longer covering for Ben."]);
    assert!(told(&settings, &covered, &covered).is_empty());
    assert!(told(&settings, &working, &with_time_off(&[(None, morning.1)])).is_empty(), "no one was named");

    let both = with_time_off(&[morning, (morning.0, "2026-12-30T12:00:00Z")]);
    let mut extended = both.clone();
    extended[2].time_off.remove(0);
    assert!(told(&settings, &both, &extended).is_empty(), "Ana still covers");

    settings.routing.groups[0].office = Some(vec![working[2].id, working[0].id]);
    assert!(told(&settings, &working, &covered).is_empty(), "Ana gets these chats already");
}

#[test]
fn chat_held_until_opening_time_goes_to_the_office() {
    let (mut settings, people) = with_office();
    let first_for = |settings: &_, kind| {
        let planned =
            plan(&Notice::new(NoticeKind::Chat(kind)), settings, &people, at("2026-12-26T23:00:00Z"));
        let sent = planned.iter().find(|to| matches!(to.disposition, Disposition::Send { .. }));
        sent.unwrap().recipient.unwrap().name.clone()
    };
    let quiet_until = |end: &str| {
        let weekly = json!({ "saturday": [{ "from": "22:00", "to": end }] });
        serde_json::from_value(json!({ "time_zone": "UTC", "weekly": weekly })).unwrap()
    };

    settings.quiet_hours = quiet_until("24:00");
    assert_eq!(first_for(&settings, NoticeType::OfflineHours), "Ben");
    assert_eq!(first_for(&settings, NoticeType::UrgentChat), "Sam", "an emergency isn't held");

    settings.quiet_hours = quiet_until("23:30");
    assert_eq!(first_for(&settings, NoticeType::OfflineHours), "Sam", "it's still after hours then");
}

#[test]
fn call_rings_first_available_person_in_office_and_then_on_call() {
    let (mut settings, people) = with_office();
    settings.routing.groups[0].office = Some(vec![people[2].id, people[0].id]);
    let rung = |people: &[Recipient], forwarded_from, time| {
        person_to_ring(&settings, people, forwarded_from, at(time)).unwrap().name.clone()
    };
    let bens_phone = Some(people[2].phone.as_e164());

    assert_eq!(rung(&people, None, SUNDAY_NIGHT), "Ben");
    assert_eq!(rung(&people, bens_phone, SUNDAY_NIGHT), "Ana");
    assert_eq!(rung(&people, None, "2026-12-27T18:00:00Z"), "Sam");

    let mut without_ana = people.clone();
    without_ana[0].time_off.push(time_off(NOW, at("2027-01-01T00:00:00Z")));
    assert_eq!(rung(&without_ana, bens_phone, SUNDAY_NIGHT), "Sam");
}

#[test]
fn skipped_recipient_gets_the_cause_that_applied() {
    let (mut settings, people) = with_office();
    let why_not_ana = |settings: &_, notice: Notice, time| {
        plan(&notice, settings, &people, at(time))[0].skip_cause.as_ref().unwrap().explanation()
    };
    let reply = Notice::new(NoticeKind::Chat(NoticeType::CustomerReply));
    let for_sam = Notice { owner: Owner::Assigned(people[1].id.into()), is_for_handler: true, ..reply };
    let passed = Notice { passed_by: Some(people[0].id.into()), ..reply };

    assert_eq!(why_not_ana(&settings, reply, SUNDAY_NIGHT), "During business hours, chats go to Ben.");
    assert_eq!(why_not_ana(&settings, reply, "2026-12-27T18:00:00Z"), "Sam is on call.");
    assert_eq!(why_not_ana(&settings, for_sam, SUNDAY_NIGHT), "Sam has this chat.");
    assert_eq!(why_not_ana(&settings, passed, SUNDAY_NIGHT), "They passed this emergency to the team.");

    settings.routing.groups.insert(0, group("Electricians", json!({ "members": [people[2].id] })));
    assert_eq!(why_not_ana(&settings, reply, SUNDAY_NIGHT), "This chat is for the Electricians group.");
}

#[test]
fn unusable_number_is_the_reason_only_if_a_text_was_due() {
    use crate::delivery::DeliveryReason::{RecipientDisabled, RoutedToOthers, TypeOff, Unverified};
    use crate::notices::recipients::Disposition::Suppress;
    use crate::team::recipient::DisabledReason;

    let (settings, people) = business();
    let sam = 1;
    let ben = 2;
    let outcome = |person: usize, change: fn(&mut Recipient)| {
        let mut people = people.clone();
        change(&mut people[person]);
        let notice = Notice::new(NoticeKind::Chat(NoticeType::NewChat));
        plan(&notice, &settings, &people, at(SUNDAY_NIGHT))[person].disposition
    };
    let unconfirm: fn(&mut Recipient) = |person| person.verified_at = None;
    let opt_out: fn(&mut Recipient) = |person| person.disabled_reason = Some(DisabledReason::OptedOut);
    let only_urgent: fn(&mut Recipient) = |person| {
        person.verified_at = None;
        person.types = Some([NoticeType::UrgentChat].into());
    };

    assert_eq!(outcome(ben, unconfirm), Suppress(RoutedToOthers));
    assert_eq!(outcome(ben, opt_out), Suppress(RoutedToOthers));
    assert_eq!(outcome(sam, only_urgent), Suppress(TypeOff));
    assert_eq!(outcome(sam, unconfirm), Suppress(Unverified), "Sam is on call");
    assert_eq!(outcome(sam, opt_out), Suppress(RecipientDisabled));
}

#[test]
fn without_groups_all_are_notified_and_time_off_skips_only_non_urgent() {
    let (mut settings, mut people) = business();
    settings.routing.groups.clear();
    people[2].time_off.push(time_off(NOW, at("2027-01-01T00:00:00Z")));
    assert!(notified(&settings, &people, "Burst pipe").starts_with("0 Ana Sam Ben, 3 Ana+ Sam+ Ben+"));
    assert!(notified(&settings, &people, "A new tap").starts_with("0 Ana Sam, 5 Ana Sam,"));
}

#[test]
fn assignee_and_on_call_are_both_notified() {
    let (settings, mut people) = business();
    let ben = uuid::Uuid::from_u128(1);
    people[2].user_id = Some(UserId::from_uuid(ben));
    let notified = |assignee: Option<uuid::Uuid>| {
        let owner = assignee.map(crate::TeammateId::from_uuid).map_or(Owner::None, Owner::Assigned);
        let reply = Notice { owner, ..Notice::new(NoticeKind::Chat(NoticeType::CustomerReply)) };
        let planned = plan(&reply, &settings, &people, at(SUNDAY_NIGHT)).into_iter();
        let sent = planned.filter(|planned| matches!(planned.disposition, Disposition::Send { .. }));
        sent.map(|planned| planned.recipient.unwrap().name.as_str()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!([None, Some(ben), Some(people[0].id.as_uuid())].map(notified), ["Sam", "Sam Ben", "Ana Sam"]);
}

#[test]
fn outgoing_on_call_is_notified_unless_shift_ends_on_schedule() {
    let (settings, mut people) = business();
    let ana = people[0].id;
    let sam = people[1].id;
    let now = at(SUNDAY_NIGHT);
    let messages = |people: &[Recipient], before| {
        let rotation = settings.rotation(&settings.routing.groups[0], people).unwrap();
        let messages =
            rotation.handoff_messages(Some(before), None, &settings.clock("DE".parse().unwrap(), now), now);
        messages.into_iter().map(|(_, message)| message).collect::<Vec<_>>()
    };
    assert_eq!(messages(&people, (ana, now)), ["you're on until Mon 28 Dec, 08:00. Next: Ana."]);
    assert_eq!(
        messages(&people, (ana, now.plus(MINUTE)))[0],
        "Sam took over for you until Mon 28 Dec, 08:00."
    );
    let created_by = Some(UserId::from_uuid(uuid::Uuid::from_u128(1)));
    people[1].time_off.push(TimeOff { created_by, ..time_off(now, at("2026-12-30T00:00:00Z")) });
    assert_eq!(
        messages(&people, (sam, now))[0],
        "Ana is covering until Mon 28 Dec, 08:00.",
        "Ana's own shift starts then"
    );
}

#[test]
fn substitute_is_notified_when_shift_is_added_or_canceled() {
    let (settings, usual) = business();
    let now = at(SUNDAY_NIGHT);
    let messages = |before: &[Recipient], after: &[Recipient]| {
        let rotation = |people| settings.rotation(&settings.routing.groups[0], people).unwrap();
        rotation(after).schedule_change_messages(
            &rotation(before),
            None,
            &settings.clock("DE".parse().unwrap(), now),
            now,
        )
    };
    let with = |from, until| {
        let mut people = usual.clone();
        people[0].time_off.push(TimeOff { substitute: Some(usual[1].id), ..time_off(at(from), at(until)) });
        people
    };
    let sam = usual[1].id;
    let two_days = with("2026-12-29T07:00:00Z", "2026-12-31T07:00:00Z");
    assert_eq!(
        messages(&usual, &two_days),
        [(sam, "you're covering for Ana from Tue 29 Dec, 08:00 until Thu 31 Dec, 08:00.".to_owned())]
    );
    let canceled =
        "you're no longer covering from Tue 29 Dec, 08:00 until Thu 31 Dec, 08:00. Ana is on call instead.";
    assert_eq!(messages(&two_days, &usual), [(sam, canceled.to_owned())]);
    let months = messages(&usual, &with("2027-01-02T07:00:00Z", "2027-03-01T07:00:00Z"));
    assert_matches!(&months[..], [(_, message)]
            if message.ends_with("08:00. More shift changes through Mon 15 Feb, 08:00."),
        "{months:?}");
    let mut starting_now = usual.clone();
    for person in [1, 0] {
        let entry = time_off(now, at("2026-12-31T07:00:00Z"));
        starting_now[person].time_off.push(TimeOff { substitute: Some(usual[2].id), ..entry });
    }
    assert_eq!(messages(&usual, &starting_now), [], "Ben's shift starts now, so the handoff text covers it");
    assert_eq!(
        messages(&usual, &with("2027-01-05T07:00:00Z", "2027-01-07T07:00:00Z")),
        [],
        "Ben is already on call that week"
    );
}

#[test]
fn shifts_change_at_local_time_across_dst() {
    let (settings, people) = business();
    let spring = shifts(&settings, &people, "2027-03-22T06:59:00Z", "2027-04-01T00:00:00Z");
    assert_eq!(spring, ["03-22T06:59 Sam", "03-22T07:00 Ana", "03-29T06:00 Ben"]);
    let previous_fall = shifts(&settings, &people, "2026-10-19T06:00:00Z", "2026-11-01T00:00:00Z");
    assert_eq!(previous_fall, ["10-19T06:00 Sam", "10-26T07:00 Ana"]);
}

#[test]
fn away_member_is_skipped_and_latest_substitute_wins() {
    let (settings, mut people) = business();
    let ana = people[0].id;
    let sam = people[1].id;
    let ben = people[2].id;
    let clock = ManualClock::new(NOW);
    let entry = |from: u8, until: u8, substitute| {
        clock.advance(MINUTE);
        let day = |day| at(&format!("2026-12-{day}T00:00:00Z"));
        TimeOff { id: TimeOffId::mint(&clock), substitute, ..time_off(day(from), day(until)) }
    };
    people[1].time_off = vec![entry(22, 27, None), entry(23, 26, Some(ben)), entry(24, 25, Some(ana))];
    people[2].time_off = vec![entry(25, 27, Some(sam))];
    people[0].time_off = vec![entry(26, 27, None)];
    assert_eq!(
        shifts(&settings, &people, "2026-12-21T12:00:00Z", "2026-12-28T00:00:00Z"),
        [
            "12-21T12:00 Sam",
            "12-22T00:00 Ana",
            "12-23T00:00 Ben",
            "12-24T00:00 Ana",
            "12-26T00:00 nobody",
            "12-27T00:00 Sam"
        ]
    );
}

#[test]
fn group_is_chosen_by_page_then_keyword_then_default() {
    let (mut settings, people) = business();
    let members = [people[2].id];
    settings.routing.groups.extend([
        group("Roofers", json!({ "members": members, "words": ["gutter"] })),
        group(
            " Electricians ",
            json!({ "members": members, "pages": ["example.com/Electric/"], "words": ["fuse box"] }),
        ),
    ]);
    let routing = settings.routing.clone().validated(&people).unwrap();
    for (page, message, name) in [
        (Some("https://example.com/electrical/sockets?a=1"), "My gutter", "Electricians"),
        (Some("https://example.com/"), "The GUTTERS leak", "Roofers"),
        (None, "It is the fuse box", "Electricians"),
        (Some("https://example.com/about/electric"), "Hello", "Plumbers"),
    ] {
        assert_eq!(routing.group_for(page, message).unwrap().name, name, "{page:?} {message}");
    }
    assert!(notified(&settings, &people, "My gutter").starts_with("0 Ben, 5 Ana Sam Ben"));
    assert_eq!(routing.validated(&people[..2]).unwrap_err().field, "/groups/0/members");
}

#[test]
fn chat_is_offered_to_least_busy_agent_and_never_reoffered() {
    let clock = ManualClock::new(NOW);
    let [ana, ben] = [1, 2].map(|id| UserId::from_uuid(uuid::Uuid::from_u128(id)));
    let agent =
        |user| AvailableAgent { user, chats: 0, last_offer_at: (user == ana).then_some(NOW.minus(MINUTE)) };
    let chat = |index: u32| {
        let id = ConversationId::mint(&clock);
        let since = NOW.minus(MINUTE * (9 - index));
        UnclaimedChat { id, is_urgent: index == 4, since, offer: None, excluded: Vec::new() }
    };
    let mut chats: Vec<_> = (0..5).map(chat).collect();
    let rule = AutoAssignment { on: true, max_chats: 2, reassign_after_min: 2 };
    let mut after = |minutes, agents: &[UserId]| {
        let now = NOW.plus(MINUTE * minutes);
        for (id, to) in rule.update_offers(chats.clone(), agents.iter().copied().map(agent).collect(), now) {
            let chat = chats.iter_mut().find(|chat| chat.id == id).unwrap();
            chat.offer = to.map(|to| (to, now));
            chat.excluded.extend(to);
        }
        let initial =
            |chat: &UnclaimedChat| chat.offer.map_or('-', |(to, _)| if to == ana { 'A' } else { 'B' });
        chats.iter().map(initial).collect::<String>()
    };
    assert_eq!(after(0, &[ana, ben]), "AAB-B", "the urgent chat goes first, to the longest-idle agent");
    assert_eq!(after(1, &[ana, ben]), "AAB-B");
    assert_eq!(after(1, &[ana]), "AA---");
    assert_eq!(after(2, &[ana, ben]), "BBA-A");
    assert_eq!(after(4, &[ana, ben]), "---B-");
}

#[test]
fn editing_members_keeps_current_shift() {
    let (before, people) = business();
    // In Ana's second week.
    let now = at("2027-01-20T12:00:00Z");
    for (members, on_call) in [(&[0, 2][..], "Ana"), (&[1, 0], "Ana"), (&[2, 1, 0], "Ana"), (&[1, 2], "Ben")]
    {
        let mut routing = before.routing.clone();
        routing.groups[0].members = members.iter().map(|index: &usize| people[*index].id).collect();
        routing.keep_current_shifts(&before.routing, &before.local_time_zone(), &people, now);
        let shift = before.rotation(&routing.groups[0], &people).unwrap().at(now);
        assert_eq!((&*shift.recipient.unwrap().name, shift.until), (on_call, at("2027-01-25T07:00:00Z")));
    }
}
