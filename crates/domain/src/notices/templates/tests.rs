use proptest::prelude::*;

use super::*;
use crate::notice_kinds::NoticeKind::Chat;
use crate::notice_kinds::NoticeType::*;
use crate::sms::disable_links::tests::looks_like_a_link;

const LINK: &str = "https://chat.acme.example/r/AbCdEfGhIjKlMnOpQrStUv";

fn input<'a>(customer_name: Option<&'a str>, preview: &'a str) -> ComposeInput<'a> {
    ComposeInput {
        claimed_by: None,
        passed_by: None,
        business_name: "Acme Plumbing",
        kind: Chat(NewChat),
        waiting_s: 0,
        bundle: None,
        customer_name,
        preview: preview.into(),
        link: LINK,
        max_length: MaxLength::ONE_SEGMENT,
        other_scripts: OtherScripts::AsWritten,
    }
}

fn compose(customer_name: Option<&str>, preview: &str) -> String {
    SmsText::compose(&input(customer_name, preview)).into_body()
}

#[test]
fn emoji_that_answer_a_question_are_spelled_out() {
    for (emoji, words) in [("👍🏽", ": (thumbs up) http"), ("👎 to “$90”", ": (thumbs down) to")] {
        let text = SmsText::compose(&input(Some("Dana"), emoji));
        assert!(text.body().contains(words) && text.segments() == 1, "{}", text.body());
    }
}

#[test]
fn unreachable_notice_names_recipient() {
    let input = input(Some("Sam"), "opted out. They can text START to resume.");
    let text = SmsText::compose(&ComposeInput { kind: NoticeKind::RecipientUnreachable, ..input });
    assert_eq!(
        text.body(),
        format!("Acme Plumbing: Can't text Sam: opted out. They can text START to resume. {LINK}")
    );
}

#[test]
fn notice_includes_business_customer_preview_and_link() {
    assert_eq!(
        compose(Some("Maria"), "Water is leaking!"),
        format!("Acme Plumbing: New chat from Maria: Water is leaking! {LINK}")
    );
    assert_eq!(compose(None, "Hi"), format!("Acme Plumbing: New chat: Hi {LINK}"));
    assert_eq!(compose(Some(" \n"), ""), format!("Acme Plumbing: New chat {LINK}"));
}

#[test]
fn each_kind_has_expected_headline() {
    for (kind, minutes, start) in [
        (Chat(NewChat), 0, "Acme Plumbing: New chat from Maria: Hi "),
        (Chat(UrgentChat), 0, "Acme Plumbing: URGENT chat from Maria: Hi "),
        (Chat(OfflineHours), 0, "Acme Plumbing: After-hours chat from Maria: Hi "),
        (Chat(CustomerReply), 0, "Acme Plumbing: New message from Maria: Hi "),
        (Chat(UnassignedChat), 12, "Acme Plumbing: Still waiting (12 min): Maria: Hi "),
        (Chat(UrgentChat), 975, "Acme Plumbing: URGENT, waiting 16 h: Maria: Hi "),
        (NoticeKind::Test, 0, "Acme Plumbing: Test notification: Maria: Hi "),
        (NoticeKind::NewLink, 0, "Acme Plumbing: New link to your chat with Maria: Hi "),
    ] {
        let text =
            SmsText::compose(&ComposeInput { kind, waiting_s: minutes * 60, ..input(Some("Maria"), "Hi") });
        assert_eq!(text.body(), format!("{start}{LINK}"));
        assert_eq!(text.segments(), 1);
    }
    let three = BundleSummary {
        has_quotes: false,
        customers: 3,
        names: Vec::new(),
        oldest_since: "21:40".into(),
        latest: Default::default(),
        is_repeat: false,
        other_names: Vec::new(),
    };
    let text = SmsText::compose(&ComposeInput { bundle: Some(&three), ..input(Some("Maria"), "Hi") });
    assert_eq!(text.body(), format!("Acme Plumbing: 3 chats waiting, oldest since 21:40: Maria: Hi {LINK}"));
    assert_eq!(text.segments(), 1);
}

#[test]
fn other_scripts_are_sent_as_written_or_named() {
    let arabic = input(Some("أحمد"), "الماء يتسرب من السقف 😀");
    let text = SmsText::compose(&arabic);
    assert_eq!(
        text.body(),
        format!("Acme Plumbing: New chat from أحمد\u{200e}: الماء يتسرب من السقف (grinning) {LINK}")
    );
    assert_eq!(text.segments(), 2);
    let named = SmsText::compose(&ComposeInput { other_scripts: OtherScripts::Named, ..arabic.clone() });
    assert_eq!(named.body(), format!("Acme Plumbing: New chat in Arabic {LINK}"));
    assert_eq!(named.segments(), 1);
    for (kind, minutes, start) in [
        (Chat(OfflineHours), 0, "After-hours chat in Arabic from Ada"),
        (Chat(UrgentChat), 10, "URGENT, waiting 10 min, in Arabic: Ada"),
        (NoticeKind::RecipientUnreachable, 0, "Can't text Ada: lm' ytsrb mn lsqf (grinning)"),
    ] {
        let input =
            ComposeInput { kind, waiting_s: minutes * 60, customer_name: Some("Ada"), ..arabic.clone() };
        let text = SmsText::compose(&ComposeInput { other_scripts: OtherScripts::Named, ..input });
        assert_eq!(text.body(), format!("Acme Plumbing: {start} {LINK}"));
    }
    let long = "天花板漏水。".repeat(50);
    let text = SmsText::compose(&input(Some("Li"), &long));
    assert!(text.body().ends_with(&format!("... {LINK}")) && text.segments() == 2, "{}", text.body());
}

#[test]
fn list_numbers_stay_next_to_rtl_names() {
    let question = input(None, "who's it for? Text 1 أحمد, 2 \"כמה?\", 3 \"كم 5\", 4 Ben");
    let question =
        ComposeInput { kind: NoticeKind::ReplyReceipt, max_length: MaxLength::segments(2), ..question };
    let text = SmsText::compose(&question).into_body();
    let names = "1 أحمد\u{200e}, 2 \"כמה?\"\u{200e}, 3 \"كم 5\"\u{200e}, 4 Ben";
    assert!(text.contains(names), "{text}");
    let quoted = ComposeInput { preview: "1 \"שלום, כמה\", 2 Ben".into(), ..question };
    for other_scripts in [OtherScripts::AsWritten, OtherScripts::Named] {
        let text = SmsText::compose(&ComposeInput { other_scripts, ..quoted.clone() }).into_body();
        assert!(text.contains("1 \"שלום, כמה\"\u{200e}, 2 Ben"), "{text}");
    }
    let hebrew = ComposeInput { business_name: "שרברב", ..input(Some("Ben"), "Hi") };
    let text = SmsText::compose(&hebrew).into_body();
    assert_eq!(text, format!("\u{200e}שרברב\u{200e}: New chat from Ben: Hi {LINK}"));
    let cheap = SmsText::compose(&ComposeInput { other_scripts: OtherScripts::Named, ..hebrew }).into_body();
    assert_eq!(cheap, format!("New chat from Ben: Hi {LINK}"));
    let sentence = "اليوم, 3";
    assert!(
        SmsText::compose(&input(None, sentence)).body().contains(sentence),
        "Arabic messages are unchanged"
    );
}

#[test]
fn preview_is_truncated_first() {
    let body = compose(Some("Maria"), &"Water leaks from the ceiling! ".repeat(9));
    let shown = "Water leaks from the ceiling! Water leaks from the ceiling! Water...";
    assert_eq!(body, format!("Acme Plumbing: New chat from Maria: {shown} {LINK}"));
    assert_eq!(count(&body).segments, 1);
}

#[test]
fn long_names_are_truncated_after_preview_is_dropped() {
    let name = "Maximiliana ".repeat(8);
    let business = "The Honourable Company of Plumbers ".repeat(3);
    let text = SmsText::compose(&ComposeInput { business_name: &business, ..input(Some(&name), "Help") });
    assert_eq!(
        text.body(),
        format!(
            "The Honourable...: New chat from Maximiliana Maximiliana Maximiliana Maximiliana Maximiliana \
             Maximiliana... {LINK}"
        )
    );
    assert_eq!(text.segments(), 1);
}

#[test]
fn oversized_link_is_not_truncated() {
    let link = format!("https://chat.example/{}", "a".repeat(160));
    let text = SmsText::compose(&ComposeInput { link: &link, ..input(Some("Maria"), "Help") });
    assert_eq!(text.body(), format!("New chat {link}"));
    assert_eq!(text.segments(), 2);
}

#[test]
fn customers_cannot_inject_links_or_newlines() {
    let body = compose(Some("Bob\nhttps://evil.example"), &format!("{LINK}\r\nwww．evil．com ｅｖｉｌ。com"));
    assert_eq!(body.matches(LINK).count(), 1);
    assert_eq!(body.matches("://").count(), 1);
    assert!(!looks_like_a_link(body.strip_suffix(LINK).unwrap()), "{body}");
    assert!(!body.contains(['\n', '\r']));
}

#[test]
fn higher_limit_allows_more_segments() {
    let long = "word [x] ".repeat(100);
    for segments in 1..=10 {
        let text = SmsText::compose(&ComposeInput {
            max_length: MaxLength::segments(segments),
            ..input(None, &long)
        });
        assert!(text.segments() <= segments, "{segments}");
    }
    let two = SmsText::compose(&ComposeInput { max_length: MaxLength::segments(2), ..input(None, &long) });
    assert_eq!(two.segments(), 2);
}

#[test]
fn debug_output_redacts_body() {
    assert_eq!(format!("{:?}", SmsText::compose(&input(None, "secret"))), "SmsText(1 segments)");
}

/// Arbitrary input, much of it resembling links and email addresses.
fn any_text() -> impl Strategy<Value = String> {
    let piece = prop_oneof![
        any::<String>(),
        "[a-z0-9.:/@ -]{0,30}",
        r"[ (]?[a-z]{1,9}(\.[a-z]{1,9})?@[a-z]{1,9}\.[a-z]{2,3}[ .:)-]?",
        Just("https://".to_owned()),
        Just(LINK.to_owned()),
        Just("．。…․𝐞𝐯𝐢𝐥🔥€[]".to_owned()),
        "\\PC{0,200}",
    ];
    proptest::collection::vec(piece, 0..5).prop_map(|pieces| pieces.concat())
}

const KINDS: [NoticeKind; 7] = [
    Chat(NewChat),
    Chat(UrgentChat),
    Chat(OfflineHours),
    Chat(CustomerReply),
    Chat(UnassignedChat),
    NoticeKind::Test,
    NoticeKind::NewLink,
];

proptest! {
    #![proptest_config(ProptestConfig::with_cases(512))]

    #[test]
    fn notice_fits_limit_and_has_one_link(
        business in any_text(),
        name in proptest::option::of(any_text()),
        preview in any_text(),
        kind in proptest::sample::select(&KINDS[..]),
        waiting_s in prop_oneof![Just(0), any::<u64>()],
        link in "https://[a-z.]{3,40}/r/[A-Za-z0-9_-]{22}",
        other_scripts in prop_oneof![Just(OtherScripts::AsWritten), Just(OtherScripts::Named)],
    ) {
        let text = SmsText::compose(&ComposeInput {
            claimed_by: None,
            passed_by: None,
            business_name: &business,
            kind,
            waiting_s,
            bundle: None,
            customer_name: name.as_deref(),
            preview: preview.into(),
            link: &link,
            max_length: MaxLength::ONE_SEGMENT,
            other_scripts,
        });
        let body = text.body();
        let is_latin = gsm7::is_gsm7(body);
        prop_assert!(is_latin || other_scripts == OtherScripts::AsWritten);
        prop_assert!(text.segments() <= if is_latin { 1 } else { 2 }, "{}", body);
        prop_assert_eq!(count(body).segments, text.segments());
        prop_assert!(!body.contains(['\n', '\r', '\t']));
        prop_assert_eq!(body.matches(&link).count(), 1);
        let rest = body.strip_suffix(&link);
        prop_assert!(rest.is_some_and(|rest| rest.ends_with(' ') && !looks_like_a_link(rest)), "{}", body);
    }
}

#[test]
fn only_alerts_keep_addresses_intact() {
    let facts = NoticeFacts { preview: "Can't reach 127.0.0.1".to_owned(), ..NoticeFacts::default() };
    for kind in [NoticeKind::SystemProblem, NoticeKind::WebhookDisabled, NoticeKind::ReplyReceipt] {
        let input = ComposeInput::new(kind, &facts, Duration::ZERO, "", OtherScripts::AsWritten);
        for body in [
            SmsText::compose(&input).into_body(),
            PushText::notice(&input).body,
            EmailText::notice(&input, false).to_string(),
        ] {
            assert_eq!(body.contains("127.0.0.1"), kind != NoticeKind::ReplyReceipt, "{body}");
        }
    }
}
