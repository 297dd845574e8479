use std::time::Duration;

use super::*;
use crate::time::{Clock as _, ManualClock};

const MINUTE: Duration = Duration::from_secs(60);
const BUSINESS: &str = "Acme Plumbing";

/// Simulates a staff phone's notices and questions on a manual clock.
struct Harness {
    clock: ManualClock,
    chats: Vec<NotifiedChat>,
    choice: Option<Choice>,
    held: Vec<&'static str>,
    teammates: Vec<String>,
}

impl Harness {
    fn new() -> Self {
        let clock = ManualClock::new(Timestamp::from_micros(1_780_000_000_000_000));
        Self { clock, chats: Vec::new(), choice: None, held: Vec::new(), teammates: vec!["Leo Brown".into()] }
    }

    /// Notifies the phone of a new chat, then advances one minute.
    fn start_chat(&mut self, name: &str) -> ConversationId {
        let (id, now) = (ConversationId::mint(&self.clock), self.clock.now());
        let name = (!name.is_empty()).then(|| name.to_owned());
        let chat = NotifiedChat {
            id,
            name,
            first_notified_at: now,
            notified_at: now,
            replied_at: None,
            is_waiting: true,
            is_newly_urgent: false,
            is_claimed_by_sender: false,
            is_inactive: false,
            thread: Thread::Shared,
        };
        self.chats.push(chat);
        self.clock.advance(MINUTE);
        id
    }

    fn with_chats<const N: usize>(names: [&str; N]) -> (Self, [ConversationId; N]) {
        let mut harness = Self::new();
        let ids = names.map(|name| harness.start_chat(name));
        (harness, ids)
    }

    fn chat(&mut self, id: ConversationId) -> &mut NotifiedChat {
        self.chats.iter_mut().find(|chat| chat.id == id).unwrap()
    }

    /// Records a reply from the phone, then advances one minute.
    fn reply_to(&mut self, id: ConversationId) {
        let now = self.clock.now();
        let chat = self.chat(id);
        (chat.replied_at, chat.is_waiting, chat.is_claimed_by_sender) = (Some(now), false, true);
        self.clock.advance(MINUTE);
    }

    /// Notifies the phone of a follow-up message, then advances one minute.
    fn notify_again(&mut self, id: ConversationId) {
        let now = self.clock.now();
        let chat = self.chat(id);
        (chat.notified_at, chat.is_waiting) = (now, true);
        self.clock.advance(MINUTE);
    }

    fn ask(&mut self, offered: &[ConversationId]) {
        self.choice = Some(Choice { offered: offered.to_vec(), chosen: None, at: self.clock.now() });
    }

    fn choose(&mut self, id: ConversationId) {
        let choice = self.choice.as_mut().unwrap();
        (choice.chosen, choice.at) = (Some(id), self.clock.now());
    }

    fn router(&self) -> ReplyRouter<'_> {
        let (chats, choice) = (&self.chats[..], self.choice.as_ref());
        ReplyRouter {
            all_chats: &[],
            context: None,
            customers: &[],
            chats,
            choice,
            held: &self.held,
            teammates: &self.teammates,
            now: self.clock.now(),
        }
    }

    fn route<'w>(&self, body: &'w str) -> ReplyAction<'w> {
        self.router().route(parse(body, BUSINESS))
    }

    /// The numbers and customers that the resulting question lists, in order; empty if none is asked.
    fn options_for(&self, body: &str) -> Vec<(usize, ConversationId)> {
        let ReplyAction::Ask(question) = self.route(body) else { return Vec::new() };
        question.shown.iter().map(|number| (*number, question.offered[number - 1])).collect()
    }
}

fn forward_to(chat: ConversationId, text: &str) -> ReplyAction<'_> {
    ReplyAction::Forward { chat, text, is_named: false, needs_receipt: false }
}

#[test]
fn reactions_and_auto_replies_are_ignored() {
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
        assert_eq!(parse(&reaction, BUSINESS), ReplyContent::Empty, "{reaction}");
    }
    for text in ["On my way, 20 min", "Acme Plumbing here", "Say \"Acme Plumbing comes\"", "Liked it?"] {
        assert_eq!(parse(text, BUSINESS), ReplyContent::Text(text));
        assert_eq!(parse(text, ""), ReplyContent::Text(text));
    }
    assert_eq!(
        parse("„Zolw: New chat from Maria“ gefällt mir", "Żółw"),
        ReplyContent::Empty,
        "transliterated business name"
    );
    assert_eq!(parse("👍 to “\u{200e}שרברב\u{200e}: New chat from Ben…”", "שרברב"), ReplyContent::Empty);
    let single_segment = "👍 to “New chat in Hebrew https://chat.acme.example/r/AbC”";
    assert_eq!(parse(single_segment, "שרברב"), ReplyContent::Empty);
    for ours in ["Сантехник Иван: New chat", "Santekhnik Ivan: New chat in Cyrillic"] {
        assert_eq!(parse(&format!("👍 to “{ours}…”"), "Сантехник Иван"), ReplyContent::Empty, "{ours}");
    }
    assert_eq!(parse("„New chat https://chat.acme.example/r/AbC“ gefällt mir", ""), ReplyContent::Empty);
    assert_eq!(parse("Loved “On my way”", "Acme"), ReplyContent::Empty, "reaction to the sender's own text");
}

#[test]
fn lone_digit_parses_in_every_script() {
    let texts =
        [("1", 1), (" 2.", 2), ("3)", 3), ("(4)", 4), ("#5", 5), ("6️⃣", 6), ("٢", 2), ("۳", 3), ("７", 7)];
    for (body, number) in texts {
        assert_eq!(parse(body, BUSINESS), ReplyContent::Number(number, body.trim()), "{body}");
    }
    for text in ["0", "-1", "+1", "80", "80 dollars", "1 hour", "2?", "½", "99999999999999999999999"] {
        assert_eq!(parse(text, BUSINESS), ReplyContent::Text(text));
    }
}

#[test]
fn lone_name_selects_chat_without_forwarding() {
    let (mut harness, [jose, hannah, lee, ivan, yesenia]) =
        Harness::with_chats(["José Navarro", "Hannah Schmidt", "Hannah Lee", "Иван 🙂", "Yesenia"]);
    for (text, customer) in [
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
        assert_eq!(harness.route(text), ReplyAction::Select(customer), "{text}");
    }
    assert_eq!(harness.options_for("Hannah")[..2], [(1, lee), (2, hannah)], "both matches are listed first");
    for text in ["Jo", "to", "?", "Yes"] {
        assert!(matches!(harness.route(text), ReplyAction::Ask(Question { text: Some(_), .. })), "{text}");
    }
    harness.ask(&[lee]);
    harness.choose(lee);
    assert_eq!(harness.route("José"), ReplyAction::Select(jose), "a different chat can be selected");
}

#[test]
fn name_prefix_forwards_to_that_customer() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada Smith", "Ben"]);
    let confirmed = |text| ReplyAction::Forward { chat: ada, text, is_named: true, needs_receipt: true };
    assert_eq!(harness.route("Ada: text me the photo"), confirmed("text me the photo"));
    assert_eq!(harness.route("to ada：at 10:30"), confirmed("at 10:30"));
    assert!(
        harness.router().should_keep_held(harness.clock.now(), "", &confirmed("at 10:30")),
        "other replies stay held"
    );
    assert_eq!(
        harness.options_for("Price: 80"),
        [(1, ben), (2, ada)],
        "text before a colon isn't always a name"
    );
    let namesake = harness.start_chat("Ada Jones");
    let ReplyAction::Ask(question) = harness.route("Ada: yes, at noon") else {
        panic!("expected a question for an ambiguous name")
    };
    assert_eq!(question.text, Some("yes, at noon"), "the name prefix is stripped");
    assert_eq!(question.offered[..2], [namesake, ada]);
    harness.held = vec!["On my way"];
    assert_eq!(harness.route("Ben: on my way!"), ReplyAction::Select(ben), "held text isn't sent twice");
}

#[test]
fn reply_is_forwarded_to_only_candidate() {
    let (harness, [ada]) = Harness::with_chats(["Ada"]);
    assert_eq!(harness.route("On my way"), forward_to(ada, "On my way"));
    assert_eq!(harness.route("1"), ReplyAction::Claim(ada));
    assert_eq!(harness.route("2"), forward_to(ada, "2"), "treated as a reply");
    assert_eq!(harness.router().route(ReplyContent::Attachment), ReplyAction::Attachment);
    harness.clock.advance(24 * 60 * MINUTE);
    assert_eq!(harness.route("On my way"), forward_to(ada, "On my way"), "still the only chat");
    harness.clock.advance(24 * 60 * MINUTE);
    assert_eq!(harness.route("On my way"), ReplyAction::NoChat);
    assert_eq!(harness.route("Yes"), ReplyAction::Ignore, "treated as an opt-in keyword");
}

#[test]
fn replied_chat_stays_candidate_for_15_minutes() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
    harness.reply_to(ada);
    assert_eq!(harness.options_for("Until noon"), [(1, ada), (2, ben)]);
    harness.clock.advance(15 * MINUTE);
    assert_eq!(
        harness.route("Until noon"),
        ReplyAction::Forward { chat: ben, text: "Until noon", is_named: false, needs_receipt: true }
    );
    harness.reply_to(ben);
    harness.clock.advance(15 * MINUTE);
    assert_eq!(
        harness.options_for("Bring the key"),
        [(1, ben), (2, ada)],
        "with no one waiting, both chats are fallback candidates"
    );
}

#[test]
fn ongoing_conversation_needs_no_confirmation() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
    harness.reply_to(ben);
    harness.reply_to(ada);
    harness.notify_again(ada);
    assert_eq!(harness.route("The one of the cellar"), forward_to(ada, "The one of the cellar"));
    assert_eq!(harness.route("1"), forward_to(ada, "1"), "treated as a reply to Ada");
    harness.notify_again(ben);
    assert_eq!(harness.options_for("The one of the cellar"), [(1, ben), (2, ada)], "Ben is also waiting");
}

#[test]
fn choice_applies_only_to_held_replies() {
    let (mut harness, [boris, anna]) = Harness::with_chats(["Boris", "Anna"]);
    assert_eq!(harness.options_for("It is 150 dollars"), [(1, anna), (2, boris)]);
    harness.ask(&[anna, boris]);
    assert_eq!(harness.route("2"), ReplyAction::Select(boris));
    harness.reply_to(boris);
    harness.choose(boris);
    assert_eq!(
        harness.options_for("Yes, Saturday 8 to 12"),
        [(1, anna), (2, boris)],
        "option numbers are stable"
    );
}

#[test]
fn question_is_repeated_after_notice_for_new_chat() {
    let (mut harness, [boris, anna]) = Harness::with_chats(["Boris", "Anna"]);
    harness.ask(&[anna, boris]);
    harness.notify_again(anna);
    assert_eq!(harness.route("2"), ReplyAction::Select(boris), "Anna was already an option");
    let carl = harness.start_chat("Carl");
    assert_eq!(harness.options_for("2"), [(1, anna), (2, boris), (3, carl)]);
    harness.ask(&[anna, boris, carl]);
    assert_eq!(harness.route("2"), ReplyAction::Select(boris));
    assert_eq!(harness.options_for("4").len(), 3, "4 isn't an option");
    harness.chats.retain(|chat| chat.id != anna);
    assert_eq!(harness.options_for("1"), [(2, boris), (3, carl)], "a reply for Anna isn't rerouted");
    harness.chats.clear();
    assert_eq!(harness.route("1"), ReplyAction::NoChat);
}

#[test]
fn digit_with_text_selects_only_if_text_is_already_held() {
    let (mut harness, [boris, anna]) = Harness::with_chats(["Boris", "Anna"]);
    assert!(
        matches!(harness.route("1 Yes, until noon"), ReplyAction::Ask(question) if !question.wants_number_only)
    );
    harness.ask(&[anna, boris]);
    harness.held = vec!["Yes, until noon"];
    for body in ["1 Yes, until noon", "1) yes until noon", "1: Yes, until noon.", "1 - Yes, until noon"] {
        assert_eq!(harness.route(body), ReplyAction::Select(anna), "{body}");
    }
    let asked = harness.route("2 hours");
    let ReplyAction::Ask(question) = &asked else { panic!("{asked:?}") };
    assert_eq!((question.wants_number_only, question.text), (true, Some("2 hours")));
    harness.clock.advance(20 * MINUTE);
    assert!(
        harness.router().should_keep_held(harness.clock.now().minus(20 * MINUTE), "", &asked),
        "held replies are kept together"
    );
    harness.held.push("2 hours");
    harness.ask(&[anna, boris]);
    assert_eq!(
        harness.route("1 day, perhaps"),
        ReplyAction::Hold("1 day, perhaps"),
        "the question isn't repeated"
    );
    assert_eq!(harness.route("10:30"), ReplyAction::Hold("10:30"), "a time isn't a choice");
}

#[test]
fn exact_name_match_beats_prefix_match() {
    let (harness, [ann, _anna, ben, _benjamin]) =
        Harness::with_chats(["Ann", "Anna Smith", "Ben", "Benjamin"]);
    for (body, chat) in [("Ann: at nine", ann), ("ben", ben), ("to Ben: at ten", ben)] {
        let action = harness.route(body);
        let is_routed = matches!(action, ReplyAction::Forward { chat: target, .. } if target == chat)
            || (body == "ben" && action == ReplyAction::Select(ben));
        assert!(is_routed, "{body}: {action:?}");
    }
    let (harness, [_, _]) = Harness::with_chats(["Maria", "Maria Lopez"]);
    assert_eq!(harness.options_for("Maria: at nine").len(), 2, "both are named Maria");
}

#[test]
fn held_reply_naming_someone_else_is_discarded() {
    let (mut harness, [boris, anna]) = Harness::with_chats(["Boris", "Anna"]);
    harness.ask(&[anna, boris]);
    let van = "Leo where is the van?";
    harness.held =
        vec!["I'm driving right now", "At nine", "Anna, a tap is 80", "1: yes, it is", "2 hours", van];
    let is_forwarded = |text: &str, chosen| {
        harness.router().should_keep_held(harness.clock.now(), text, &ReplyAction::Select(chosen))
    };
    for (text, to_boris, to_anna) in [
        ("At nine", true, true),
        ("2 hours", true, true),
        ("Anna, a tap is 80", false, true),
        ("1: yes, it is", false, true),
        ("I'm driving right now", false, false),
        (van, false, false),
    ] {
        assert_eq!((is_forwarded(text, boris), is_forwarded(text, anna)), (to_boris, to_anna), "{text}");
    }
    harness.held = vec!["I'm driving right now"];
    let alone =
        harness.router().should_keep_held(harness.clock.now(), harness.held[0], &ReplyAction::Select(boris));
    assert!(alone, "the sender confirmed the only held reply");
}

#[test]
fn likely_auto_reply_prompts_only_once() {
    let (mut harness, [boris]) = Harness::with_chats(["Boris"]);
    for auto_reply in [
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
        assert_eq!(harness.options_for(auto_reply), [(1, boris)], "{auto_reply}");
    }
    harness.ask(&[boris]);
    harness.held = vec!["I'm driving right now"];
    harness.clock.advance(60 * MINUTE);
    harness.notify_again(boris);
    assert_eq!(harness.route("I'm driving right now"), ReplyAction::Hold("I'm driving right now"));
    assert_eq!(harness.route("On my way"), forward_to(boris, "On my way"), "a human reply is forwarded");
}

#[test]
fn implausibly_fast_reply_is_treated_as_automatic() {
    let (mut harness, [boris]) = Harness::with_chats(["Boris"]);
    harness.notify_again(boris);
    harness.clock.set(harness.chats[0].notified_at.plus(Duration::from_secs(7)));
    assert_eq!(harness.options_for("I will call you back later"), [(1, boris)]);
    assert_eq!(harness.route("On my way, 20"), forward_to(boris, "On my way, 20"));
    harness.ask(&[boris]);
    harness.held = vec!["I will call you back later"];
    assert_eq!(harness.route("Later"), ReplyAction::Hold("Later"), "also applies right after a question");
    harness.choice = None;
    harness.chat(boris).replied_at = Some(harness.chats[0].first_notified_at);
    assert!(
        matches!(harness.route("I will call you back later"), ReplyAction::Forward { .. }),
        "typing may have started before the notice"
    );
}

#[test]
fn fast_reply_is_forwarded_after_recent_choice() {
    let (mut harness, [pia]) = Harness::with_chats(["Pia"]);
    harness.ask(&[pia]);
    harness.choose(pia);
    harness.clock.advance(MINUTE);
    harness.notify_again(pia);
    harness.clock.set(harness.chats[0].notified_at.plus(Duration::from_secs(1)));
    assert_eq!(harness.route("On my way, 10 minutes"), forward_to(pia, "On my way, 10 minutes"));
}

#[test]
fn single_option_question_accepts_yes_or_no() {
    let (mut harness, [boris]) = Harness::with_chats(["Boris"]);
    harness.ask(&[boris]);
    harness.held = vec!["I'm driving right now"];
    for (body, action) in [
        ("Yes", ReplyAction::Select(boris)),
        ("Ja!", ReplyAction::Select(boris)),
        ("No", ReplyAction::Discard),
        ("não", ReplyAction::Discard),
    ] {
        assert_eq!(harness.route(body), action, "{body}");
    }
    harness.clock.advance(MINUTE);
    harness.notify_again(boris);
    assert_eq!(harness.route("No"), forward_to(boris, "No"), "Boris wrote after the question");
}

#[test]
fn reply_naming_another_customer_prompts() {
    let (mut harness, [anna, boris]) = Harness::with_chats(["Anna", "Boris Hill"]);
    harness.reply_to(boris);
    harness.clock.advance(20 * MINUTE);
    assert!(matches!(harness.route("Hi, at noon"), ReplyAction::Forward { chat, .. } if chat == anna));
    assert!(matches!(harness.route("Hi Anna, at noon"), ReplyAction::Forward { chat, .. } if chat == anna));
    assert_eq!(
        harness.options_for("Wrong, that was for boris"),
        [(1, boris), (2, anna)],
        "the named customer is listed first"
    );
    harness.chat(boris).name = Some("Will".to_owned());
    assert!(matches!(harness.route("I will come at noon"), ReplyAction::Forward { .. }));
}

#[test]
fn no_chat_response_is_rate_limited() {
    let mut harness = Harness::new();
    let text = "We are closed. Please call again tomorrow.";
    harness.ask(&[]);
    harness.clock.advance(119 * MINUTE);
    assert_eq!(harness.route(text), ReplyAction::Ignore);
    assert_eq!(harness.route("1"), ReplyAction::Ignore);
    let ada = harness.start_chat("Ada");
    assert_eq!(harness.route(text), forward_to(ada, text), "a new chat arrived");
    harness.chats.clear();
    assert_eq!(harness.route(text), ReplyAction::NoChat);
}

#[test]
fn reply_to_inactive_chat_is_not_rerouted() {
    let (mut harness, [ben, ada]) = Harness::with_chats(["Ben", "Ada"]);
    harness.chat(ada).is_inactive = true;
    assert_eq!(harness.options_for("On my way"), [(1, ada), (2, ben)]);
    harness.notify_again(ben);
    assert!(
        matches!(harness.route("On my way"), ReplyAction::Forward { chat, .. } if chat == ben),
        "Ben's notice is newer"
    );
    harness.chats.retain(|chat| chat.id == ada);
    assert_eq!(harness.options_for("On my way"), [(1, ada)]);
    harness.ask(&[ada]);
    harness.held = vec!["On my way"];
    assert_eq!(harness.route("20 min"), ReplyAction::Hold("20 min"));
    harness.notify_again(ada);
    harness.chat(ada).is_inactive = false;
    assert_eq!(
        harness.route("On my way"),
        forward_to(ada, "On my way"),
        "the reopened chat receives the reply"
    );
}

#[test]
fn unanswered_question_is_repeated_later() {
    let (mut harness, [ben, ada]) = Harness::with_chats(["Ben", "Ada"]);
    harness.ask(&[ada, ben]);
    harness.held = vec!["On my way"];
    let asked_at = harness.clock.now();
    harness.clock.advance(14 * MINUTE);
    let asked = harness.route("20 min");
    assert!(matches!(
        &asked,
        ReplyAction::Ask(Question { text: Some("20 min"), wants_number_only: true, .. })
    ));
    assert!(harness.router().should_keep_held(asked_at, "", &asked));
    harness.clock.advance(MINUTE);
    let asked = harness.route("On my way");
    assert!(matches!(asked, ReplyAction::Ask(_)));
    assert!(
        !harness.router().should_keep_held(asked_at, "", &asked),
        "stale replies aren't combined with new ones"
    );
    let chosen = harness.route("2");
    assert_eq!(chosen, ReplyAction::Select(ben));
    assert!(harness.router().should_keep_held(asked_at, "", &chosen));
    harness.clock.advance(105 * MINUTE);
    assert!(!harness.router().should_keep_held(asked_at, "", &chosen), "held replies expire after two hours");
    assert!(
        matches!(harness.route("2"), ReplyAction::Ask(Question { text: None, .. })),
        "a late choice isn't treated as a reply"
    );
}

#[test]
fn held_reply_is_not_sent_to_newer_chat() {
    let (mut harness, [_, ada]) = Harness::with_chats(["Ben", "Ada"]);
    let written_at = harness.clock.now();
    harness.clock.advance(MINUTE);
    let carl = harness.start_chat("Carl");
    assert!(harness.router().should_keep_held(written_at, "", &ReplyAction::Select(ada)));
    assert!(!harness.router().should_keep_held(written_at, "", &ReplyAction::Select(carl)));
}

#[test]
fn option_numbers_are_reused_when_exhausted() {
    let mut harness = Harness::new();
    for name in ["A", "B", "C", "D", "E", "F", "G", "H", "I", "J", "K", "L"] {
        harness.start_chat(name);
        if let ReplyAction::Ask(question) = harness.route("On my way") {
            assert!(
                question.shown.len() <= 6 && question.shown.iter().all(|number| *number <= 9),
                "{question:?}"
            );
            let latest = harness.chats.last().unwrap().id;
            assert!(question.shown.iter().any(|number| question.offered[number - 1] == latest));
            let offered = question.offered.clone();
            harness.ask(&offered);
        }
    }
}

#[test]
fn future_dated_choice_is_ignored() {
    let mut harness = Harness::new();
    harness.clock.advance(3 * 24 * 60 * MINUTE);
    harness.ask(&[]);
    harness.clock.set(harness.choice.as_ref().unwrap().at.minus(3 * 24 * 60 * MINUTE));
    assert_eq!(harness.route("On my way"), ReplyAction::NoChat, "the response is sent again");
}

#[test]
fn label_uses_name_or_message_excerpt() {
    for (name, text, is_ambiguous, expected) in [
        (Some("María Fernández-Gómez"), "My boiler\nis cold", false, "María Fernánde"),
        (Some("María Fernández-Gómez"), "My boiler\nis cold", true, "María Fern (\"My boiler\")"),
        (None, "  tap\n\ndrips a lot", false, "\"tap drips\""),
    ] {
        assert_eq!(label(name, Some(text), is_ambiguous), expected);
    }
}

#[test]
fn names_with_same_label_are_ambiguous() {
    let (harness, _) = Harness::with_chats(["María Fernández-Gómez"]);
    let has_same_label = |name| harness.chats[0].has_same_label(name);
    assert!(has_same_label("maria fernandez-lopez"), "labels are truncated");
    assert!(!has_same_label("Maria"));
}

#[test]
fn teammate_question_or_wrong_number_reply_prompts() {
    let (harness, [kate]) = Harness::with_chats(["Kate"]);
    for text in [
        "Leo can you take this one?",
        "leo, could you go?",
        "Wrong number. Who is this?",
        "Please stop texting me",
    ] {
        assert_eq!(harness.options_for(text), [(1, kate)], "{text}");
    }
    assert_eq!(harness.route("Leo will be there at five"), forward_to(kate, "Leo will be there at five"));
    assert_eq!(harness.route("Can Leo come at five?"), forward_to(kate, "Can Leo come at five?"));
}

#[test]
fn held_replies_can_be_discarded() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
    harness.held = vec!["I come at five"];
    harness.ask(&[ben, ada]);
    for text in ["0", "0.", "No", "Nobody!", "never mind", "Personne", "لا أحد"] {
        assert_eq!(harness.route(text), ReplyAction::Discard, "{text}");
        assert!(!harness.router().should_keep_held(
            harness.clock.now(),
            "I come at five",
            &ReplyAction::Discard
        ));
    }
    assert!(
        matches!(harness.route("Yes"), ReplyAction::Ask(Question { text: None, .. })),
        "yes is ambiguous with two options"
    );
    harness.clock.advance(MINUTE);
    harness.notify_again(ben);
    assert_eq!(harness.route("0"), ReplyAction::Discard);
    assert_ne!(harness.route("No"), ReplyAction::Discard, "Ben wrote after the question");
}

#[test]
fn zero_and_multiple_digits_are_not_forwarded() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
    harness.reply_to(ada);
    harness.notify_again(ada);
    assert_eq!(harness.route("0"), ReplyAction::Discard);
    harness.held = vec!["I come at five"];
    harness.ask(&[ben, ada]);
    for text in ["1, 2", "1 and 2", "1 2", "2 & 1"] {
        let ReplyAction::Ask(question) = harness.route(text) else { panic!("{text}") };
        assert_eq!((question.text, question.wants_number_only), (None, true), "{text}");
    }
}

#[test]
fn customer_description_is_not_held() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
    harness.held = vec!["I come at five"];
    harness.ask(&[ben, ada]);
    harness.clock.advance(MINUTE);
    for text in ["Both please", "the tiles guy", "Ben I think", "The one with the sink", "los dos"] {
        let ReplyAction::Ask(question) = harness.route(text) else { panic!("{text}") };
        assert_eq!((question.text, question.shown.len()), (None, 2), "{text}");
    }
}

#[test]
fn common_prefix_ends_at_word_boundary() {
    assert_eq!(common_prefix_len(&["Hello, my sink leaks", "Hello, my tap drips"]), "Hello, my ".len());
    assert_eq!(common_prefix_len(&["Hello", "Hello, my tap drips"]), 0);
    assert_eq!(common_prefix_len(&["Hello you", "Hello you"]), "Hello ".len());
    assert_eq!(common_prefix_len(&["Ünal ruft an", "Über uns"]), 0);
}

#[test]
fn weekday_or_price_does_not_match_older_customer_name() {
    let (mut harness, [_, _, monica]) = Harness::with_chats(["Tommy Price", "Satish", "Monica"]);
    harness.reply_to(monica);
    harness.clock.advance(20 * 60 * MINUTE);
    let boris = harness.start_chat("Boris");
    for text in ["Mon: 8 to 12", "Price: 150 dollars", "Sat"] {
        assert_eq!(harness.route(text), forward_to(boris, text));
    }
    assert_eq!(
        harness.route("Monica: at 8"),
        ReplyAction::Forward { chat: monica, text: "at 8", is_named: true, needs_receipt: true }
    );
}

#[test]
fn digit_one_refers_to_latest_notice() {
    let (mut harness, [anna, boris]) = Harness::with_chats(["Anna", "Boris"]);
    harness.ask(&[anna, boris]);
    harness.choose(anna);
    harness.reply_to(anna);
    harness.notify_again(boris);
    assert_eq!(harness.options_for("1"), [(1, anna), (2, boris)]);
    assert!(matches!(harness.route("2"), ReplyAction::Ask(Question { text: Some("2"), .. })));

    harness.reply_to(boris);
    harness.notify_again(boris);
    harness.chat(boris).is_newly_urgent = true;
    assert_eq!(harness.route("1"), ReplyAction::Claim(boris));
}

#[test]
fn single_held_reply_may_mention_other_customers() {
    let (mut harness, [bill, anna]) = Harness::with_chats(["Bill", "Anna"]);
    harness.ask(&[anna, bill]);
    for (text, is_forwarded) in
        [("Bill is before you, I come at 5", true), ("I send the bill", true), ("Hi Bill, at 5", false)]
    {
        harness.held = vec![text];
        assert_eq!(
            harness.router().should_keep_held(harness.clock.now(), text, &ReplyAction::Select(anna)),
            is_forwarded,
            "{text}"
        );
    }
}

#[test]
fn open_question_survives_later_notices() {
    let (mut harness, [anna, dan]) = Harness::with_chats(["Anna", "Dan"]);
    harness.reply_to(anna);
    harness.reply_to(dan);
    harness.ask(&[anna, dan]);
    harness.held.push("Is that ok");
    harness.notify_again(dan);
    harness.chat(dan).is_waiting = false;
    assert_eq!(
        harness.options_for("and parking please"),
        [(1, anna), (2, dan)],
        "after an undelivered notice"
    );

    harness.chat(anna).thread = Thread::Elsewhere;
    let carl = harness.start_chat("Carl");
    assert_eq!(harness.options_for("1"), [(1, anna), (2, dan), (3, carl)]);
}

#[test]
fn digit_after_earlier_question_can_be_reply() {
    for (digit, is_settled, minutes) in
        [("2", true, 1), ("1", true, 1), ("5", true, 1), ("2", false, 1), ("2", false, 200)]
    {
        let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
        harness.ask(&[ada, ben]);
        if is_settled {
            harness.choose(ben);
        }
        harness.reply_to(ben);
        harness.clock.advance(MINUTE * minutes);
        harness.notify_again(ben);
        let kept = match harness.route(digit) {
            ReplyAction::Ask(question) => question.text,
            ReplyAction::Forward { chat, text, .. } if chat == ben => Some(text),
            _ => None,
        };
        assert_eq!(kept, Some(digit), "{is_settled} {minutes}");
    }
}

#[test]
fn held_reply_is_discarded_after_intervening_activity() {
    for between in [Harness::reply_to, Harness::notify_again] {
        let (mut harness, [ada, ben, cy]) = Harness::with_chats(["Ada", "Ben", "Cy"]);
        harness.ask(&[ada, ben, cy]);
        harness.held = vec!["Code is 4471"];
        let written_at = harness.clock.now();
        harness.clock.advance(MINUTE);
        let is_kept = |harness: &Harness| {
            harness.router().should_keep_held(written_at, "Code is 4471", &harness.route("90 dollars"))
        };
        assert!(is_kept(&harness));
        between(&mut harness, ben);
        assert!(!is_kept(&harness));
    }
}

#[test]
fn urgent_claim_is_interrupted_only_by_newer_urgent_chat() {
    let (mut harness, [ada, ben]) = Harness::with_chats(["Ada", "Ben"]);
    harness.chat(ben).is_newly_urgent = true;
    harness.ask(&[ada, ben]);
    harness.clock.advance(MINUTE);
    let cy = harness.start_chat("Cy");
    assert_eq!(harness.route("2"), ReplyAction::Select(ben));
    harness.chat(cy).is_newly_urgent = true;
    assert_eq!(harness.options_for("2").len(), 3);
}
