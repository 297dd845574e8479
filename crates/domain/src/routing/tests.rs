use std::time::Duration;

use serde_json::{Value, json};

use super::duty::Rota;
use super::rehearsal::{Question, rehearse};
use super::share::{Desk, Unclaimed};
use super::*;
use crate::notices::kind::{NoticeKind, NoticeType};
use crate::notices::recipients::tests::{NOW, away, recipient};
use crate::notices::recipients::{Disposition, Notice, plan};
use crate::people::absence::Absence;
use crate::people::recipient::{DisabledReason, RecipientRole};
use crate::settings::NotificationSettings;
use crate::time::{ManualClock, Timestamp};
use crate::{AbsenceId, ConversationId, UserId};

const MINUTE: Duration = Duration::from_secs(60);
/// During Sam's shift.
const SUNDAY_NIGHT: &str = "2026-12-27T02:00:00Z";

fn at(instant: &str) -> Timestamp {
    instant.parse().unwrap()
}

/// Ana is the owner. Sam, Ana, and Ben rotate weekly on Mondays at 08:00 Berlin time.
fn company() -> (NotificationSettings, Vec<Recipient>) {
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
    let urgent = UrgentSteps { call_after_min: Some(3), ..UrgentSteps::default() };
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
    (rest["id"], rest["name"]) = (json!(GroupId::mint(&ManualClock::new(NOW))), json!(name));
    serde_json::from_value(rest).unwrap()
}

/// The first four rounds: the minute and who is texted. `+` marks those who are also called.
fn told(settings: &NotificationSettings, people: &[Recipient], message: &str) -> String {
    let question = Question { at: at(SUNDAY_NIGHT), message, page_url: None, is_marked: false };
    let rounds = rehearse(question, settings, people).rounds.into_iter().take(4).map(|round| {
        let told = round.people.iter().filter(|fate| fate.text.is_ok());
        let names: Vec<_> =
            told.map(|fate| fate.recipient.name.clone() + fate.call_at.map_or("", |_| "+")).collect();
        format!("{} {}", round.at.since(question.at).as_secs() / 60, names.join(" "))
    });
    rounds.collect::<Vec<_>>().join(", ")
}

fn shifts(settings: &NotificationSettings, people: &[Recipient], from: &str, until: &str) -> Vec<String> {
    let rota = Rota::of(&settings.routing.groups[0], people, settings.local_time_zone()).unwrap();
    let shifts = rota.shifts(at(from), at(until)).into_iter();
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
fn an_emergency_goes_further_with_each_round_and_never_to_nobody() {
    let (mut settings, mut people) = company();
    let burst = |settings: &_, people: &[_]| told(settings, people, "Burst pipe");
    assert_eq!(burst(&settings, &people), "0 Sam, 3 Ana Sam+, 10 Ana+ Sam+ Ben, 30 Ana+ Sam+ Ben+");
    assert_eq!(told(&settings, &people, "A new tap"), "0 Sam, 5 Ana Sam Ben, 15 Ana Sam Ben, 35 Ana Sam Ben");

    people[1].disabled_reason = Some(DisabledReason::OptedOut);
    assert_eq!(burst(&settings, &people), "0 Ana, 3 Ana+, 10 Ana+ Ben, 30 Ana+ Ben+");
    settings.routing.urgent =
        UrgentSteps { owner_after_min: None, everybody_after_min: None, call_after_min: None };
    let holiday = away(NOW, at("2027-01-01T00:00:00Z"));
    people[0].absences.push(holiday);
    assert_eq!(burst(&settings, &people), "0 Ben, 3 Ben, 10 Ben, 30 Ben");
    people[2].absences.push(holiday);
    assert_eq!(burst(&settings, &people), "0 Ana Ben, 3 Ana Ben, 10 Ana Ben, 30 Ana Ben");
}

#[test]
fn without_groups_everybody_is_told_at_once_and_a_holiday_only_rests_ordinary_chats() {
    let (mut settings, mut people) = company();
    settings.routing.groups.clear();
    people[2].absences.push(away(NOW, at("2027-01-01T00:00:00Z")));
    assert!(told(&settings, &people, "Burst pipe").starts_with("0 Ana Sam Ben, 3 Ana+ Sam+ Ben+"));
    assert!(told(&settings, &people, "A new tap").starts_with("0 Ana Sam, 5 Ana Sam,"));
}

#[test]
fn whoever_has_the_chat_is_told_beside_whoever_is_on_duty() {
    let (settings, mut people) = company();
    let ben = uuid::Uuid::from_u128(1);
    people[2].user_id = Some(UserId::from_uuid(ben));
    let told = |assignee| {
        let reply = Notice { assignee, ..Notice::of(NoticeKind::Chat(NoticeType::CustomerReply)) };
        let planned = plan(&reply, &settings, &people, at(SUNDAY_NIGHT)).into_iter();
        let sent = planned.filter(|planned| matches!(planned.disposition, Disposition::Send { .. }));
        sent.map(|planned| planned.recipient.unwrap().name.as_str()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!([None, Some(ben), Some(people[0].id.as_uuid())].map(told), ["Sam", "Sam Ben", "Ana Sam"]);
}

#[test]
fn whoever_is_relieved_hears_of_it_unless_their_turn_ends_as_planned() {
    let (settings, mut people) = company();
    let (ana, sam, now) = (people[0].id, people[1].id, at(SUNDAY_NIGHT));
    let news = |people: &[Recipient], before| {
        let rota = Rota::of(&settings.routing.groups[0], people, settings.local_time_zone()).unwrap();
        let news = rota.news(Some(before), None, &settings.clock("DE".parse().unwrap(), now), now);
        news.into_iter().map(|(_, words)| words).collect::<Vec<_>>()
    };
    assert_eq!(news(&people, (ana, now)), ["you're on until Mon 08:00. Next: Ana."]);
    assert_eq!(news(&people, (ana, now.plus(MINUTE)))[0], "Sam took over for you until Mon 08:00.");
    let created_by = Some(UserId::from_uuid(uuid::Uuid::from_u128(1)));
    people[1].absences.push(Absence { created_by, ..away(now, at("2026-12-30T00:00:00Z")) });
    assert_eq!(
        news(&people, (sam, now))[0],
        "Ana is covering until Mon 08:00.",
        "Ana's own shift starts then"
    );
}

#[test]
fn a_stand_in_hears_of_a_coming_turn_when_it_is_given_and_when_it_is_taken_back() {
    let ((settings, usual), now) = (company(), at(SUNDAY_NIGHT));
    let news = |before: &[Recipient], after: &[Recipient]| {
        let rota =
            |people| Rota::of(&settings.routing.groups[0], people, settings.local_time_zone()).unwrap();
        rota(after).news_ahead(&rota(before), None, &settings.clock("DE".parse().unwrap(), now), now)
    };
    let with = |from, until| {
        let mut people = usual.clone();
        people[0].absences.push(Absence { instead: Some(usual[1].id), ..away(at(from), at(until)) });
        people
    };
    let (sam, two_days) = (usual[1].id, with("2026-12-29T07:00:00Z", "2026-12-31T07:00:00Z"));
    assert_eq!(
        news(&usual, &two_days),
        [(sam, "you're covering for Ana from Tue 08:00 until Thu 08:00.".to_owned())]
    );
    let taken_back = "you're no longer covering from Tue 08:00 until Thu 08:00. Ana is on call instead.";
    assert_eq!(news(&two_days, &usual), [(sam, taken_back.to_owned())]);
    let months = news(&usual, &with("2027-01-02T07:00:00Z", "2027-03-01T07:00:00Z"));
    assert!(
        matches!(&months[..], [(_, words)]
            if words.ends_with("08:00. More shift changes through 15 Feb, 08:00.")),
        "{months:?}"
    );
    let mut at_once = usual.clone();
    for person in [1, 0] {
        let absence = away(now, at("2026-12-31T07:00:00Z"));
        at_once[person].absences.push(Absence { instead: Some(usual[2].id), ..absence });
    }
    assert_eq!(news(&usual, &at_once), [], "Ben's shift starts now, so the handoff text covers it");
    assert_eq!(
        news(&usual, &with("2027-01-05T07:00:00Z", "2027-01-07T07:00:00Z")),
        [],
        "Ben is already on call that week"
    );
}

#[test]
fn turns_change_at_eight_on_the_wall_over_both_changes_of_the_clocks() {
    let (settings, people) = company();
    let spring = shifts(&settings, &people, "2027-03-22T06:59:00Z", "2027-04-01T00:00:00Z");
    assert_eq!(spring, ["03-22T06:59 Sam", "03-22T07:00 Ana", "03-29T06:00 Ben"]);
    let autumn_before = shifts(&settings, &people, "2026-10-19T06:00:00Z", "2026-11-01T00:00:00Z");
    assert_eq!(autumn_before, ["10-19T06:00 Sam", "10-26T07:00 Ana"]);
}

#[test]
fn who_is_away_is_passed_over_and_whoever_took_over_last_counts() {
    let (settings, mut people) = company();
    let (ana, sam, ben) = (people[0].id, people[1].id, people[2].id);
    let clock = ManualClock::new(NOW);
    let absence = |from: u8, until: u8, instead| {
        clock.advance(MINUTE);
        let day = |day| at(&format!("2026-12-{day}T00:00:00Z"));
        Absence { id: AbsenceId::mint(&clock), instead, ..away(day(from), day(until)) }
    };
    people[1].absences = vec![absence(22, 27, None), absence(23, 26, Some(ben)), absence(24, 25, Some(ana))];
    people[2].absences = vec![absence(25, 27, Some(sam))];
    people[0].absences = vec![absence(26, 27, None)];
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
fn a_chat_belongs_to_the_group_of_its_page_or_its_words_or_to_the_first() {
    let (mut settings, people) = company();
    let members = [people[2].id];
    settings.routing.groups.extend([
        group("Roofers", json!({ "members": members, "words": ["gutter"] })),
        group(
            " Electricians ",
            json!({ "members": members, "pages": ["example.com/Electric/"], "words": ["fuse box"] }),
        ),
    ]);
    let routing = settings.routing.clone().checked(&people).unwrap();
    for (page, message, name) in [
        (Some("https://example.com/electrical/sockets?a=1"), "My gutter", "Electricians"),
        (Some("https://example.com/"), "The GUTTERS leak", "Roofers"),
        (None, "It is the fuse box", "Electricians"),
        (Some("https://example.com/about/electric"), "Hello", "Plumbers"),
    ] {
        assert_eq!(routing.group_for(page, message).unwrap().name, name, "{page:?} {message}");
    }
    assert!(told(&settings, &people, "My gutter").starts_with("0 Ben, 5 Ana Sam Ben"));
    assert_eq!(routing.checked(&people[..2]).unwrap_err().field, "/groups/0/members");
}

#[test]
fn chats_go_to_the_emptiest_desk_and_on_to_the_next_but_never_back() {
    let clock = ManualClock::new(NOW);
    let [ana, ben] = [1, 2].map(|id| UserId::from_uuid(uuid::Uuid::from_u128(id)));
    let desk = |user| Desk { user, chats: 0, last_offer_at: (user == ana).then_some(NOW.minus(MINUTE)) };
    let chat = |place: u32| {
        let (id, since) = (ConversationId::mint(&clock), NOW.minus(MINUTE * (9 - place)));
        Unclaimed { id, is_urgent: place == 4, since, offer: None, not_for: Vec::new() }
    };
    let mut chats: Vec<_> = (0..5).map(chat).collect();
    let rule = Sharing { on: true, most: 2, back_after_min: 2 };
    let mut after = |minutes, desks: &[UserId]| {
        let now = NOW.plus(MINUTE * minutes);
        for (id, to) in rule.hand_out(chats.clone(), desks.iter().copied().map(desk).collect(), now) {
            let chat = chats.iter_mut().find(|chat| chat.id == id).unwrap();
            chat.offer = to.map(|to| (to, now));
            chat.not_for.extend(to);
        }
        let initial = |chat: &Unclaimed| chat.offer.map_or('-', |(to, _)| if to == ana { 'A' } else { 'B' });
        chats.iter().map(initial).collect::<String>()
    };
    assert_eq!(after(0, &[ana, ben]), "AAB-B", "the urgent chat goes first, to the longest-idle agent");
    assert_eq!(after(1, &[ana, ben]), "AAB-B");
    assert_eq!(after(1, &[ana]), "AA---");
    assert_eq!(after(2, &[ana, ben]), "BBA-A");
    assert_eq!(after(4, &[ana, ben]), "---B-");
}

#[test]
fn editing_the_members_keeps_the_current_shift() {
    let (before, people) = company();
    // In Ana's second week.
    let now = at("2027-01-20T12:00:00Z");
    for (members, on_call) in [(&[0, 2][..], "Ana"), (&[1, 0], "Ana"), (&[2, 1, 0], "Ana"), (&[1, 2], "Ben")]
    {
        let mut routing = before.routing.clone();
        routing.groups[0].members = members.iter().map(|index: &usize| people[*index].id).collect();
        routing.keep_current_shifts(&before, &people, now);
        let shift = Rota::of(&routing.groups[0], &people, before.local_time_zone()).unwrap().at(now);
        assert_eq!((&*shift.recipient.unwrap().name, shift.until), (on_call, at("2027-01-25T07:00:00Z")));
    }
}
