use std::time::Duration;

use super::*;
use crate::time::{Clock as _, ManualClock};

const MINUTE: Duration = Duration::from_secs(60);
const COMPANY: &str = "Acme Plumbing";

/// Simulates a staff phone's notices and questions on a manual clock.
struct Road {
    clock: ManualClock,
    known: Vec<KnownChat>,
    choice: Option<Choice>,
    waiting: Vec<&'static str>,
    colleagues: Vec<String>,
}

impl Road {
    fn new() -> Self {
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_000_000));
        Self {
            clock,
            known: Vec::new(),
            choice: None,
            waiting: Vec::new(),
            colleagues: vec!["Leo Brown".into()],
        }
    }

    /// Notifies the phone of a new chat, then advances one minute.
    fn told_of(&mut self, name: &str) -> ConversationId {
        let (id, now) = (ConversationId::mint(&self.clock), self.clock.now());
        let name = (!name.is_empty()).then(|| name.to_owned());
        let chat = KnownChat {
            id,
            name,
            known_since: now,
            told_at: now,
            answered_at: None,
            waits: true,
            is_new_emergency: false,
            is_own: false,
            is_over: false,
            thread: Thread::Shared,
        };
        self.known.push(chat);
        self.clock.advance(MINUTE);
        id
    }

    fn of<const N: usize>(names: [&str; N]) -> (Self, [ConversationId; N]) {
        let mut road = Self::new();
        let ids = names.map(|name| road.told_of(name));
        (road, ids)
    }

    fn chat(&mut self, id: ConversationId) -> &mut KnownChat {
        self.known.iter_mut().find(|chat| chat.id == id).unwrap()
    }

    /// Records a reply from the phone, then advances one minute.
    fn answered(&mut self, id: ConversationId) {
        let now = self.clock.now();
        let chat = self.chat(id);
        (chat.answered_at, chat.waits, chat.is_own) = (Some(now), false, true);
        self.clock.advance(MINUTE);
    }

    /// Notifies the phone of a follow-up message, then advances one minute.
    fn told_again(&mut self, id: ConversationId) {
        let now = self.clock.now();
        let chat = self.chat(id);
        (chat.told_at, chat.waits) = (now, true);
        self.clock.advance(MINUTE);
    }

    fn asked(&mut self, offered: &[ConversationId]) {
        self.choice = Some(Choice { offered: offered.to_vec(), chosen: None, at: self.clock.now() });
    }

    fn chose(&mut self, id: ConversationId) {
        let choice = self.choice.as_mut().unwrap();
        (choice.chosen, choice.at) = (Some(id), self.clock.now());
    }

    fn phone(&self) -> Phone<'_> {
        let (known, choice) = (&self.known[..], self.choice.as_ref());
        Phone {
            others: &[],
            context: None,
            customers: &[],
            known,
            choice,
            waiting: &self.waiting,
            colleagues: &self.colleagues,
            now: self.clock.now(),
        }
    }

    fn writes<'w>(&self, body: &'w str) -> Meaning<'w> {
        self.phone().meaning(read(body, COMPANY))
    }

    /// The numbers and customers that the resulting question lists, in order; empty if none is asked.
    fn offers(&self, body: &str) -> Vec<(usize, ConversationId)> {
        let Meaning::Ask(question) = self.writes(body) else { return Vec::new() };
        question.shown.iter().map(|number| (*number, question.offered[number - 1])).collect()
    }
}

fn words_for(chat: ConversationId, words: &str) -> Meaning<'_> {
    Meaning::For { chat, words, is_named: false, is_confirmed: false }
}

#[test]
fn what_phones_write_by_themselves_is_nothing() {
    let ours = "Acme Plumbing: New chat from Maria: Water is leaking! https://chat.acme.example/r/AbC";
    for reaction in [
        format!("Liked “{ours}”"),
        format!("Disliked \"{ours}\""),
        format!("👍 to “{ours}”"),
        format!("Reacted 😀 to “{ours}”"),
        format!("Hat „{ours}“ mit „Gefällt mir“ markiert"),
        format!("A aimé « {ours} »"),
        "👍 to “Acme Plumbing: New chat from M…”".to_owned(),
        "I’m driving with Driving Focus turned on. I’ll see your message when I get there.".to_owned(),
        "  \n".to_owned(),
    ] {
        assert_eq!(read(&reaction, COMPANY), Said::Nothing, "{reaction}");
    }
    for words in ["On my way, 20 min", "Acme Plumbing here", "Say \"Acme Plumbing comes\"", "Liked it?"] {
        assert_eq!(read(words, COMPANY), Said::Words(words));
        assert_eq!(read(words, ""), Said::Words(words));
    }
    assert_eq!(
        read("„Zolw: New chat from Maria“ gefällt mir", "Żółw"),
        Said::Nothing,
        "transliterated business name"
    );
    assert_eq!(read("👍 to “\u{200e}שרברב\u{200e}: New chat from Ben…”", "שרברב"), Said::Nothing);
    let cheap = "👍 to “New chat in Hebrew https://chat.acme.example/r/AbC”";
    assert_eq!(read(cheap, "שרברב"), Said::Nothing);
    for ours in ["Сантехник Иван: New chat", "Santekhnik Ivan: New chat in Cyrillic"] {
        assert_eq!(read(&format!("👍 to “{ours}…”"), "Сантехник Иван"), Said::Nothing, "{ours}");
    }
    assert_eq!(read("„New chat https://chat.acme.example/r/AbC“ gefällt mir", ""), Said::Nothing);
    assert_eq!(read("Loved “On my way”", "Acme"), Said::Nothing, "reaction to the sender's own text");
}

#[test]
fn a_number_alone_is_a_choice_in_every_script() {
    let texts =
        [("1", 1), (" 2.", 2), ("3)", 3), ("(4)", 4), ("#5", 5), ("6️⃣", 6), ("٢", 2), ("۳", 3), ("７", 7)];
    for (body, number) in texts {
        assert_eq!(read(body, COMPANY), Said::Number(number, body.trim()), "{body}");
    }
    for words in ["0", "-1", "+1", "80", "80 dollars", "1 hour", "2?", "½", "99999999999999999999999"] {
        assert_eq!(read(words, COMPANY), Said::Words(words));
    }
}

#[test]
fn a_name_alone_chooses_and_reaches_no_customer() {
    let (mut road, [jose, hannah, lee, ivan, yesenia]) =
        Road::of(["José Navarro", "Hannah Schmidt", "Hannah Lee", "Иван 🙂", "Yesenia"]);
    for (words, customer) in [
        ("Jose", jose),
        ("to José!", jose),
        ("hannah schmidt", hannah),
        ("Hannah S", hannah),
        ("Schmi", hannah),
        ("Lee", lee),
        ("ivan", ivan),
        ("Иван", ivan),
        ("Yesenia:", yesenia),
    ] {
        assert_eq!(road.writes(words), Meaning::Chosen(customer), "{words}");
    }
    assert_eq!(road.offers("Hannah")[..2], [(1, lee), (2, hannah)], "both matches are listed first");
    for words in ["Jo", "to", "?", "Yes"] {
        assert!(matches!(road.writes(words), Meaning::Ask(Question { words: Some(_), .. })), "{words}");
    }
    road.asked(&[lee]);
    road.chose(lee);
    assert_eq!(road.writes("José"), Meaning::Chosen(jose), "a different chat can be selected");
}

#[test]
fn words_behind_a_name_and_a_colon_are_for_that_customer() {
    let (mut road, [ada, ben]) = Road::of(["Ada Smith", "Ben"]);
    let confirmed = |words| Meaning::For { chat: ada, words, is_named: true, is_confirmed: true };
    assert_eq!(road.writes("Ada: text me the photo"), confirmed("text me the photo"));
    assert_eq!(road.writes("to ada：at 10:30"), confirmed("at 10:30"));
    assert!(road.phone().keeps(road.clock.now(), "", &confirmed("at 10:30")), "other replies stay held");
    assert_eq!(road.offers("Price: 80"), [(1, ben), (2, ada)], "text before a colon isn't always a name");
    let namesake = road.told_of("Ada Jones");
    let Meaning::Ask(question) = road.writes("Ada: yes, at noon") else {
        panic!("expected a question for an ambiguous name")
    };
    assert_eq!(question.words, Some("yes, at noon"), "the name prefix is stripped");
    assert_eq!(question.offered[..2], [namesake, ada]);
    road.waiting = vec!["On my way"];
    assert_eq!(road.writes("Ben: on my way!"), Meaning::Chosen(ben), "held text isn't sent twice");
}

#[test]
fn words_are_for_the_one_customer_who_was_told_of() {
    let (road, [ada]) = Road::of(["Ada"]);
    assert_eq!(road.writes("On my way"), words_for(ada, "On my way"));
    assert_eq!(road.writes("1"), Meaning::Take(ada));
    assert_eq!(road.writes("2"), words_for(ada, "2"), "treated as a reply");
    assert_eq!(road.phone().meaning(Said::Attachment), Meaning::Attachment);
    road.clock.advance(24 * 60 * MINUTE);
    assert_eq!(road.writes("On my way"), words_for(ada, "On my way"), "still the only chat");
    road.clock.advance(24 * 60 * MINUTE);
    assert_eq!(road.writes("On my way"), Meaning::NoChat);
    assert_eq!(road.writes("Yes"), Meaning::Nothing, "treated as an opt-in keyword");
}

#[test]
fn whoever_was_answered_is_meant_for_a_while_only() {
    let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
    road.answered(ada);
    assert_eq!(road.offers("Until noon"), [(1, ada), (2, ben)]);
    road.clock.advance(15 * MINUTE);
    assert_eq!(
        road.writes("Until noon"),
        Meaning::For { chat: ben, words: "Until noon", is_named: false, is_confirmed: true }
    );
    road.answered(ben);
    road.clock.advance(15 * MINUTE);
    assert_eq!(
        road.offers("Bring the key"),
        [(1, ben), (2, ada)],
        "with no one waiting, both chats are fallback candidates"
    );
}

#[test]
fn a_conversation_goes_on_without_questions() {
    let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
    road.answered(ben);
    road.answered(ada);
    road.told_again(ada);
    assert_eq!(road.writes("The one of the cellar"), words_for(ada, "The one of the cellar"));
    assert_eq!(road.writes("1"), words_for(ada, "1"), "treated as a reply to Ada");
    road.told_again(ben);
    assert_eq!(road.offers("The one of the cellar"), [(1, ben), (2, ada)], "Ben is also waiting");
}

#[test]
fn a_choice_is_for_the_words_that_wait_and_not_for_the_next() {
    let (mut road, [boris, anna]) = Road::of(["Boris", "Anna"]);
    assert_eq!(road.offers("It is 150 dollars"), [(1, anna), (2, boris)]);
    road.asked(&[anna, boris]);
    assert_eq!(road.writes("2"), Meaning::Chosen(boris));
    road.answered(boris);
    road.chose(boris);
    assert_eq!(road.offers("Yes, Saturday 8 to 12"), [(1, anna), (2, boris)], "option numbers are stable");
}

#[test]
fn a_number_is_asked_for_again_once_the_phone_was_told_of_somebody_else() {
    let (mut road, [boris, anna]) = Road::of(["Boris", "Anna"]);
    road.asked(&[anna, boris]);
    road.told_again(anna);
    assert_eq!(road.writes("2"), Meaning::Chosen(boris), "Anna was already an option");
    let carl = road.told_of("Carl");
    assert_eq!(road.offers("2"), [(1, anna), (2, boris), (3, carl)]);
    road.asked(&[anna, boris, carl]);
    assert_eq!(road.writes("2"), Meaning::Chosen(boris));
    assert_eq!(road.offers("4").len(), 3, "4 isn't an option");
    road.known.retain(|chat| chat.id != anna);
    assert_eq!(road.offers("1"), [(2, boris), (3, carl)], "a reply for Anna isn't rerouted");
    road.known.clear();
    assert_eq!(road.writes("1"), Meaning::NoChat);
}

#[test]
fn a_number_with_words_behind_it_is_no_choice_unless_they_wait_already() {
    let (mut road, [boris, anna]) = Road::of(["Boris", "Anna"]);
    assert!(
        matches!(road.writes("1 Yes, until noon"), Meaning::Ask(question) if !question.wants_number_alone)
    );
    road.asked(&[anna, boris]);
    road.waiting = vec!["Yes, until noon"];
    for body in ["1 Yes, until noon", "1) yes until noon", "1: Yes, until noon.", "1 - Yes, until noon"] {
        assert_eq!(road.writes(body), Meaning::Chosen(anna), "{body}");
    }
    let asked = road.writes("2 hours");
    let Meaning::Ask(question) = &asked else { panic!("{asked:?}") };
    assert_eq!((question.wants_number_alone, question.words), (true, Some("2 hours")));
    road.clock.advance(20 * MINUTE);
    assert!(
        road.phone().keeps(road.clock.now().minus(20 * MINUTE), "", &asked),
        "held replies are kept together"
    );
    road.waiting.push("2 hours");
    road.asked(&[anna, boris]);
    assert_eq!(road.writes("1 day, perhaps"), Meaning::Wait("1 day, perhaps"), "the question isn't repeated");
    assert_eq!(road.writes("10:30"), Meaning::Wait("10:30"), "a time isn't a choice");
}

#[test]
fn a_whole_name_is_that_name_and_no_longer_one() {
    let (road, [ann, _anna, ben, _benjamin]) = Road::of(["Ann", "Anna Smith", "Ben", "Benjamin"]);
    for (body, chat) in [("Ann: at nine", ann), ("ben", ben), ("to Ben: at ten", ben)] {
        let meaning = road.writes(body);
        let is_meant = matches!(meaning, Meaning::For { chat: of, .. } if of == chat)
            || (body == "ben" && meaning == Meaning::Chosen(ben));
        assert!(is_meant, "{body}: {meaning:?}");
    }
    let (road, [_, _]) = Road::of(["Maria", "Maria Lopez"]);
    assert_eq!(road.offers("Maria: at nine").len(), 2, "both are named Maria");
}

#[test]
fn what_names_somebody_else_does_not_go_along() {
    let (mut road, [boris, anna]) = Road::of(["Boris", "Anna"]);
    road.asked(&[anna, boris]);
    let van = "Leo where is the van?";
    road.waiting =
        vec!["I'm driving right now", "At nine", "Anna, a tap is 80", "1: yes, it is", "2 hours", van];
    let goes = |words: &str, chosen| road.phone().keeps(road.clock.now(), words, &Meaning::Chosen(chosen));
    for (words, to_boris, to_anna) in [
        ("At nine", true, true),
        ("2 hours", true, true),
        ("Anna, a tap is 80", false, true),
        ("1: yes, it is", false, true),
        ("I'm driving right now", false, false),
        (van, false, false),
    ] {
        assert_eq!((goes(words, boris), goes(words, anna)), (to_boris, to_anna), "{words}");
    }
    road.waiting = vec!["I'm driving right now"];
    let alone = road.phone().keeps(road.clock.now(), road.waiting[0], &Meaning::Chosen(boris));
    assert!(alone, "the sender confirmed the only held reply");
}

#[test]
fn what_a_machine_may_have_written_is_asked_about_once() {
    let (mut road, [boris]) = Road::of(["Boris"]);
    for machine in [
        "I'm driving right now",
        "I’m driving right now. I’ll call you back.",
        "Auto-reply: we are closed",
        "I'm driving. Sent from my car",
        "Sorry, I can't talk right now.",
        "Ich sitze am Steuer und melde mich später",
        "Je conduis actuellement",
        "Ich fahre gerade und melde mich später",
        "Respuesta automática: estoy de viaje",
        "Estou a conduzir",
        "أنا أقود السيارة الآن",
    ] {
        assert_eq!(road.offers(machine), [(1, boris)], "{machine}");
    }
    road.asked(&[boris]);
    road.waiting = vec!["I'm driving right now"];
    road.clock.advance(60 * MINUTE);
    road.told_again(boris);
    assert_eq!(road.writes("I'm driving right now"), Meaning::Wait("I'm driving right now"));
    assert_eq!(road.writes("On my way"), words_for(boris, "On my way"), "a human reply is forwarded");
}

#[test]
fn nobody_reads_and_types_in_no_time() {
    let (mut road, [boris]) = Road::of(["Boris"]);
    road.told_again(boris);
    road.clock.set(road.known[0].told_at.plus(Duration::from_secs(7)));
    assert_eq!(road.offers("I will call you back later"), [(1, boris)]);
    assert_eq!(road.writes("On my way, 20"), words_for(boris, "On my way, 20"));
    road.asked(&[boris]);
    road.waiting = vec!["I will call you back later"];
    assert_eq!(road.writes("Later"), Meaning::Wait("Later"), "also applies right after a question");
    road.choice = None;
    road.chat(boris).answered_at = Some(road.known[0].known_since);
    assert!(
        matches!(road.writes("I will call you back later"), Meaning::For { .. }),
        "typing may have started before the notice"
    );
}

#[test]
fn whoever_has_taken_the_chat_may_type_while_the_customer_does() {
    let (mut road, [pia]) = Road::of(["Pia"]);
    road.asked(&[pia]);
    road.chose(pia);
    road.clock.advance(MINUTE);
    road.told_again(pia);
    road.clock.set(road.known[0].told_at.plus(Duration::from_secs(1)));
    assert_eq!(road.writes("On my way, 10 minutes"), words_for(pia, "On my way, 10 minutes"));
}

#[test]
fn whether_words_were_for_the_only_customer_is_answered_by_yes_or_no() {
    let (mut road, [boris]) = Road::of(["Boris"]);
    road.asked(&[boris]);
    road.waiting = vec!["I'm driving right now"];
    for (body, meaning) in [
        ("Yes", Meaning::Chosen(boris)),
        ("Ja!", Meaning::Chosen(boris)),
        ("No", Meaning::Refused),
        ("não", Meaning::Refused),
    ] {
        assert_eq!(road.writes(body), meaning, "{body}");
    }
    road.clock.advance(MINUTE);
    road.told_again(boris);
    assert_eq!(road.writes("No"), words_for(boris, "No"), "Boris wrote after the question");
}

#[test]
fn words_that_name_somebody_else_are_asked_about() {
    let (mut road, [anna, boris]) = Road::of(["Anna", "Boris Hill"]);
    road.answered(boris);
    road.clock.advance(20 * MINUTE);
    assert!(matches!(road.writes("Hi, at noon"), Meaning::For { chat, .. } if chat == anna));
    assert!(matches!(road.writes("Hi Anna, at noon"), Meaning::For { chat, .. } if chat == anna));
    assert_eq!(
        road.offers("Wrong, that was for boris"),
        [(1, boris), (2, anna)],
        "the named customer is listed first"
    );
    road.chat(boris).name = Some("Will".to_owned());
    assert!(matches!(road.writes("I will come at noon"), Meaning::For { .. }));
}

#[test]
fn that_nobody_is_there_to_answer_is_not_said_to_a_machine_again_and_again() {
    let mut road = Road::new();
    let words = "We are closed. Please call again tomorrow.";
    road.asked(&[]);
    road.clock.advance(119 * MINUTE);
    assert_eq!(road.writes(words), Meaning::Nothing);
    assert_eq!(road.writes("1"), Meaning::Nothing);
    let ada = road.told_of("Ada");
    assert_eq!(road.writes(words), words_for(ada, words), "a new chat arrived");
    road.known.clear();
    assert_eq!(road.writes(words), Meaning::NoChat);
}

#[test]
fn words_for_a_chat_that_is_over_reach_no_other_customer() {
    let (mut road, [ben, ada]) = Road::of(["Ben", "Ada"]);
    road.chat(ada).is_over = true;
    assert_eq!(road.offers("On my way"), [(1, ada), (2, ben)]);
    road.told_again(ben);
    assert!(
        matches!(road.writes("On my way"), Meaning::For { chat, .. } if chat == ben),
        "Ben's notice is newer"
    );
    road.known.retain(|chat| chat.id == ada);
    assert_eq!(road.offers("On my way"), [(1, ada)]);
    road.asked(&[ada]);
    road.waiting = vec!["On my way"];
    assert_eq!(road.writes("20 min"), Meaning::Wait("20 min"));
    road.told_again(ada);
    road.chat(ada).is_over = false;
    assert_eq!(road.writes("On my way"), words_for(ada, "On my way"), "the reopened chat receives the reply");
}

#[test]
fn whoever_has_not_chosen_is_asked_again_after_a_while() {
    let (mut road, [ben, ada]) = Road::of(["Ben", "Ada"]);
    road.asked(&[ada, ben]);
    road.waiting = vec!["On my way"];
    let asked_at = road.clock.now();
    road.clock.advance(14 * MINUTE);
    let asked = road.writes("20 min");
    assert!(matches!(&asked, Meaning::Ask(Question { words: Some("20 min"), wants_number_alone: true, .. })));
    assert!(road.phone().keeps(asked_at, "", &asked));
    road.clock.advance(MINUTE);
    let asked = road.writes("On my way");
    assert!(matches!(asked, Meaning::Ask(_)));
    assert!(!road.phone().keeps(asked_at, "", &asked), "stale replies aren't combined with new ones");
    let chosen = road.writes("2");
    assert_eq!(chosen, Meaning::Chosen(ben));
    assert!(road.phone().keeps(asked_at, "", &chosen));
    road.clock.advance(105 * MINUTE);
    assert!(!road.phone().keeps(asked_at, "", &chosen), "held replies expire after two hours");
    assert!(
        matches!(road.writes("2"), Meaning::Ask(Question { words: None, .. })),
        "a late choice isn't treated as a reply"
    );
}

#[test]
fn words_are_not_for_whoever_came_later() {
    let (mut road, [_, ada]) = Road::of(["Ben", "Ada"]);
    let written_at = road.clock.now();
    road.clock.advance(MINUTE);
    let carl = road.told_of("Carl");
    assert!(road.phone().keeps(written_at, "", &Meaning::Chosen(ada)));
    assert!(!road.phone().keeps(written_at, "", &Meaning::Chosen(carl)));
}

#[test]
fn on_a_busy_day_the_numbers_do_not_run_out() {
    let mut road = Road::new();
    for name in ["A", "B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L"] {
        road.told_of(name);
        if let Meaning::Ask(question) = road.writes("On my way") {
            assert!(
                question.shown.len() <= 6 && question.shown.iter().all(|number| *number <= 9),
                "{question:?}"
            );
            let latest = road.known.last().unwrap().id;
            assert!(question.shown.iter().any(|number| question.offered[number - 1] == latest));
            let offered = question.offered.clone();
            road.asked(&offered);
        }
    }
}

#[test]
fn a_choice_that_a_wrong_clock_has_dated_does_not_hold() {
    let mut road = Road::new();
    road.clock.advance(3 * 24 * 60 * MINUTE);
    road.asked(&[]);
    road.clock.set(road.choice.as_ref().unwrap().at.minus(3 * 24 * 60 * MINUTE));
    assert_eq!(road.writes("On my way"), Meaning::NoChat, "the response is sent again");
}

#[test]
fn customers_are_told_apart_by_what_a_text_shows_of_them() {
    for (name, words, needs_words, called) in [
        (Some("María Fernández-Gómez"), "My boiler\nis cold", false, "María Fernánde"),
        (Some("María Fernández-Gómez"), "My boiler\nis cold", true, "María Fern (\"My boiler\")"),
        (None, "  tap\n\ndrips a lot", false, "\"tap drips\""),
    ] {
        assert_eq!(label(name, Some(words), needs_words), called);
    }
}

#[test]
fn whoever_a_text_calls_the_same_is_a_namesake() {
    let (road, _) = Road::of(["María Fernández-Gómez"]);
    let is_called = |name| road.known[0].is_called(name);
    assert!(is_called("maria fernandez-lopez"), "labels are truncated");
    assert!(!is_called("Maria"));
}

#[test]
fn what_is_said_to_a_colleague_or_by_a_stranger_is_asked_about() {
    let (road, [kate]) = Road::of(["Kate"]);
    for words in [
        "Leo can you take this one?",
        "leo, could you go?",
        "Wrong number. Who is this?",
        "Please stop texting me",
    ] {
        assert_eq!(road.offers(words), [(1, kate)], "{words}");
    }
    assert_eq!(road.writes("Leo will be there at five"), words_for(kate, "Leo will be there at five"));
    assert_eq!(road.writes("Can Leo come at five?"), words_for(kate, "Can Leo come at five?"));
}

#[test]
fn what_waits_can_be_dropped() {
    let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
    road.waiting = vec!["I come at five"];
    road.asked(&[ben, ada]);
    for words in ["0", "0.", "No", "Nobody!", "never mind", "Personne", "لا أحد"] {
        assert_eq!(road.writes(words), Meaning::Refused, "{words}");
        assert!(!road.phone().keeps(road.clock.now(), "I come at five", &Meaning::Refused));
    }
    assert!(
        matches!(road.writes("Yes"), Meaning::Ask(Question { words: None, .. })),
        "yes is ambiguous with two options"
    );
    road.clock.advance(MINUTE);
    road.told_again(ben);
    assert_eq!(road.writes("0"), Meaning::Refused);
    assert_ne!(road.writes("No"), Meaning::Refused, "Ben wrote after the question");
}

#[test]
fn a_lone_zero_and_several_numbers_reach_no_customer() {
    let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
    road.answered(ada);
    road.told_again(ada);
    assert_eq!(road.writes("0"), Meaning::Refused);
    road.waiting = vec!["I come at five"];
    road.asked(&[ben, ada]);
    for words in ["1, 2", "1 and 2", "1 2", "2 & 1"] {
        let Meaning::Ask(question) = road.writes(words) else { panic!("{words}") };
        assert_eq!((question.words, question.wants_number_alone), (None, true), "{words}");
    }
}

#[test]
fn what_is_written_to_a_question_is_read_by_nobody() {
    let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
    road.waiting = vec!["I come at five"];
    road.asked(&[ben, ada]);
    road.clock.advance(MINUTE);
    for words in ["Both please", "the tiles guy", "Ben I think", "The one with the sink", "los dos"] {
        let Meaning::Ask(question) = road.writes(words) else { panic!("{words}") };
        assert_eq!((question.words, question.shown.len()), (None, 2), "{words}");
    }
}

#[test]
fn words_that_begin_alike_are_shown_from_where_they_differ() {
    assert_eq!(same_beginning(&["Hello, my sink leaks", "Hello, my tap drips"]), "Hello, my ".len());
    assert_eq!(same_beginning(&["Hello", "Hello, my tap drips"]), 0);
    assert_eq!(same_beginning(&["Hello you", "Hello you"]), "Hello ".len());
    assert_eq!(same_beginning(&["Ünal ruft an", "Über uns"]), 0);
}

#[test]
fn a_day_or_a_price_is_no_customer_of_yesterday() {
    let (mut road, [_, _, monica]) = Road::of(["Tommy Price", "Satish", "Monica"]);
    road.answered(monica);
    road.clock.advance(20 * 60 * MINUTE);
    let boris = road.told_of("Boris");
    for words in ["Mon: 8 to 12", "Price: 150 dollars", "Sat"] {
        assert_eq!(road.writes(words), words_for(boris, words));
    }
    assert_eq!(
        road.writes("Monica: at 8"),
        Meaning::For { chat: monica, words: "at 8", is_named: true, is_confirmed: true }
    );
}

#[test]
fn a_one_is_about_the_latest_text() {
    let (mut road, [anna, boris]) = Road::of(["Anna", "Boris"]);
    road.asked(&[anna, boris]);
    road.chose(anna);
    road.answered(anna);
    road.told_again(boris);
    assert_eq!(road.offers("1"), [(1, anna), (2, boris)]);
    assert!(matches!(road.writes("2"), Meaning::Ask(Question { words: Some("2"), .. })));

    road.answered(boris);
    road.told_again(boris);
    road.chat(boris).is_new_emergency = true;
    assert_eq!(road.writes("1"), Meaning::Take(boris));
}

#[test]
fn whoever_is_chosen_for_one_text_may_read_of_others_in_it() {
    let (mut road, [bill, anna]) = Road::of(["Bill", "Anna"]);
    road.asked(&[anna, bill]);
    for (words, goes) in
        [("Bill is before you, I come at 5", true), ("I send the bill", true), ("Hi Bill, at 5", false)]
    {
        road.waiting = vec![words];
        assert_eq!(road.phone().keeps(road.clock.now(), words, &Meaning::Chosen(anna)), goes, "{words}");
    }
}

#[test]
fn an_open_question_outlasts_the_texts_that_come_after_it() {
    let (mut road, [anna, dan]) = Road::of(["Anna", "Dan"]);
    road.answered(anna);
    road.answered(dan);
    road.asked(&[anna, dan]);
    road.waiting.push("Is that ok");
    road.told_again(dan);
    road.chat(dan).waits = false;
    assert_eq!(road.offers("and parking please"), [(1, anna), (2, dan)], "after an undelivered notice");

    road.chat(anna).thread = Thread::Elsewhere;
    let carl = road.told_of("Carl");
    assert_eq!(road.offers("1"), [(1, anna), (2, dan), (3, carl)]);
}

#[test]
fn a_digit_after_an_earlier_question_can_be_a_reply() {
    for (digit, is_settled, minutes) in
        [("2", true, 1), ("1", true, 1), ("5", true, 1), ("2", false, 1), ("2", false, 200)]
    {
        let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
        road.asked(&[ada, ben]);
        if is_settled {
            road.chose(ben);
        }
        road.answered(ben);
        road.clock.advance(MINUTE * minutes);
        road.told_again(ben);
        let kept = match road.writes(digit) {
            Meaning::Ask(question) => question.words,
            Meaning::For { chat, words, .. } if chat == ben => Some(words),
            _ => None,
        };
        assert_eq!(kept, Some(digit), "{is_settled} {minutes}");
    }
}

#[test]
fn a_held_text_is_not_combined_with_one_written_after_other_activity() {
    for between in [Road::answered, Road::told_again] {
        let (mut road, [ada, ben, cy]) = Road::of(["Ada", "Ben", "Cy"]);
        road.asked(&[ada, ben, cy]);
        road.waiting = vec!["Code is 4471"];
        let written_at = road.clock.now();
        road.clock.advance(MINUTE);
        let is_kept =
            |road: &Road| road.phone().keeps(written_at, "Code is 4471", &road.writes("90 dollars"));
        assert!(is_kept(&road));
        between(&mut road, ben);
        assert!(!is_kept(&road));
    }
}

#[test]
fn only_another_emergency_interrupts_claiming_one() {
    let (mut road, [ada, ben]) = Road::of(["Ada", "Ben"]);
    road.chat(ben).is_new_emergency = true;
    road.asked(&[ada, ben]);
    road.clock.advance(MINUTE);
    let cy = road.told_of("Cy");
    assert_eq!(road.writes("2"), Meaning::Chosen(ben));
    road.chat(cy).is_new_emergency = true;
    assert_eq!(road.offers("2").len(), 3);
}
