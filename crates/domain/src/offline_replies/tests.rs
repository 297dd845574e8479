use std::time::Duration;

use super::*;
use crate::delivery::DeliveryReason;
use crate::delivery::DeliveryReason::{
    CustomerCap, CustomerTextsOff, NewNumbersLimit, NoNumber, NotTextable, NumberLimit,
};
use crate::phone::Country;
use crate::phone_auto_replies::is_automatic;
use crate::settings::{CustomerTexts, NotificationSettings};
use crate::time::Timestamp;

fn business_in(country: &str) -> NotificationSettings {
    let page = || Some("https://miller.example/terms".to_owned());
    let customer_texts = CustomerTexts { terms_url: page(), privacy_url: page(), ..CustomerTexts::default() };
    NotificationSettings { country: country.parse().ok(), customer_texts, ..NotificationSettings::default() }
}

fn number(settings: &NotificationSettings, typed: &str) -> Result<String, DeliveryReason> {
    let texting = OfflineReplyPolicy {
        settings,
        default_country: Country::US,
        sender: Some(SenderKind::TwoWay),
        email: None,
        recipients: &[],
    };
    texting.textable_number(Some(typed)).map(|number| number.as_e164().to_owned())
}

/// UK daylight saving time starts early on March 29.
fn march(day_and_time: &str) -> Timestamp {
    format!("2026-03-{day_and_time}Z").parse().unwrap()
}

#[test]
fn only_domestic_mobile_numbers_are_texted() {
    for (country, typed, expected) in [
        ("US", "(415) 555-0101, after five", Ok("+14155550101")),
        ("US", "٤١٥ ٥٥٥ ٠١٠١", Ok("+14155550101")),
        ("US", "1-900-555-0101", Err(NotTextable)),
        ("US", "1-800-555-0101", Err(NotTextable)),
        ("US", "555-0101", Err(NotTextable)),
        ("US", "787 234 5678", Ok("+17872345678")),
        ("US", "671 300 1234", Ok("+16713001234")),
        ("CA", "787 234 5678", Err(DeliveryReason::Country)),
        ("US", "876 210 1234", Err(DeliveryReason::Country)),
        ("US", "+44 7400 123456", Err(DeliveryReason::Country)),
        ("US", "ask my wife", Err(NoNumber)),
        ("GB", "07400 123456", Ok("+447400123456")),
        ("GB", "020 7946 0018", Err(NotTextable)),
        ("GB", "056 1234 5678", Err(NotTextable)),
        ("DE", "0151/23456789", Ok("+4915123456789")),
        ("MX", "+52 1 55 1234 5678", Ok("+525512345678")),
        ("BR", "(11) 96123-4567", Ok("+5511961234567")),
        ("FR", "06 12 34 56 78", Ok("+33612345678")),
    ] {
        assert_eq!(number(&business_in(country), typed), expected.map(str::to_owned), "{typed}");
    }
}

#[test]
fn texting_follows_settings() {
    let mut settings = business_in("CA");
    settings.customer_texts.countries = vec!["GB".parse().unwrap()];
    assert!(number(&settings, "+44 7400 123456").is_ok());
    settings.customer_texts.privacy_url = None;
    assert!(number(&settings, "+44 7400 123456").is_ok());
    settings.customer_texts.enabled = false;
    assert_eq!(number(&settings, "+44 7400 123456"), Err(CustomerTextsOff));
    settings.customer_texts.privacy_url = Some("javascript:alert(1)".to_owned());
    assert_eq!(settings.validate().unwrap_err().field, "customer_texts/privacy_url");
}

fn replied_at(at: Timestamp) -> UnseenReplies {
    let presence = CustomerPresence::Left;
    let customer_wrote_at = march("28T10:00:00");
    UnseenReplies {
        first_at: at,
        last_at: at,
        presence,
        customer_wrote_at,
        is_urgent: false,
        can_be_texted: true,
    }
}

fn sent_at(replies: UnseenReplies) -> Timestamp {
    let settings = business_in("GB");
    std::iter::successors(Some(replies.last_at), |now| replies.wait_until(&settings, *now)).last().unwrap()
}

#[test]
fn text_is_debounced_up_to_max_delay() {
    let noon = march("28T12:00:00");
    for (presence, last_s, sent_s) in [
        (CustomerPresence::Left, 0, 30),
        (CustomerPresence::Left, 110, 120),
        (CustomerPresence::OnWebsite, 0, 120),
        (CustomerPresence::OnWebsite, 290, 300),
        (CustomerPresence::Texting, 0, 10),
        (CustomerPresence::Texting, 25, 30),
    ] {
        let last_at = noon.plus(Duration::from_secs(last_s));
        let sent_at = sent_at(UnseenReplies { presence, last_at, ..replied_at(noon) });
        assert_eq!(sent_at.since(noon).as_secs(), sent_s, "{presence:?}");
    }
    let future_dated = replied_at(march("31T12:00:00"));
    assert_eq!(future_dated.wait_until(&business_in("GB"), noon), None);
}

#[test]
fn night_texts_wait_for_morning_unless_customer_is_awake() {
    let late = replied_at(march("28T22:00:00"));
    assert_eq!(sent_at(late), march("29T07:00:00"));
    assert_eq!(sent_at(replied_at(march("29T05:00:00"))), march("29T07:00:00"));
    let at_the_last_moment = replied_at(march("28T20:59:45"));
    assert_eq!(
        at_the_last_moment.held_until(&business_in("GB"), at_the_last_moment.last_at),
        Some(march("29T07:00:00"))
    );
    assert_eq!(sent_at(UnseenReplies { is_urgent: true, ..late }), march("28T22:00:00"));
    for awake in [
        UnseenReplies { customer_wrote_at: march("28T20:30:00"), ..late },
        UnseenReplies { can_be_texted: false, ..late },
    ] {
        assert_eq!(sent_at(awake), march("28T22:00:30"), "{awake:?}");
    }
}

#[test]
fn text_limits_apply_at_exact_thresholds() {
    let text = |phone: usize, is_confirmed, segments, day: usize| SentText {
        phone: phone.to_string(),
        is_confirmed,
        segments,
        at: march(&format!("{day:02}T12:00:00")),
    };
    let mut settings = business_in("GB");
    settings.customer_texts.daily_cap_segments = 100;
    let first_rejected = |nth: &dyn Fn(usize) -> SentText| {
        let texts: Vec<SentText> = (0..50).map(nth).collect();
        (0..50).find_map(|sent| Some((sent, check_limits(&texts[sent], &texts[..sent], &settings).err()?)))
    };
    assert_eq!(first_rejected(&|_| text(0, false, 1, 1)), Some((10, NumberLimit)));
    assert_eq!(first_rejected(&|n| text(0, false, 1, 1 + n / 2)), Some((30, NumberLimit)));
    assert_eq!(first_rejected(&|_| text(0, true, 1, 1)), Some((30, NumberLimit)));
    assert_eq!(first_rejected(&|n| text(n, false, 1, 1)), Some((40, NewNumbersLimit)));
    assert_eq!(first_rejected(&|n| text(n, true, 3, 1)), Some((33, CustomerCap)));
    assert_eq!(first_rejected(&|n| text(n, true, 3, 1 + n / 30)), None);
}

#[test]
fn emails_and_receipts_have_separate_limits() {
    let mut settings = business_in("GB");
    settings.customer_texts.daily_cap_segments = 100;
    let sent =
        |to: usize, day| SentText { phone: to.to_string(), is_confirmed: true, segments: 1, at: march(day) };
    let yesterday = "01T12:00:00";
    let today = "02T12:00:00";
    let room = |check: fn(&SentText, &[SentText], &NotificationSettings) -> Result<(), DeliveryReason>,
                addresses: usize| {
        let all: Vec<_> =
            (0..600).map(|n| sent(n % addresses, if n < 300 { yesterday } else { today })).collect();
        (300..600).take_while(|n| check(&all[*n], &all[..*n], &settings).is_ok()).count()
    };
    assert_eq!(
        [
            room(check_email_limits, 1),
            room(check_email_limits, 100),
            room(|text, sent, settings| check_receipt_limit(text, false, sent, settings), 100),
            room(|text, sent, settings| check_receipt_limit(text, true, sent, settings), 100)
        ],
        [30, 200, 50, 75]
    );
}

#[test]
fn emergencies_and_complaints_are_not_treated_as_automatic() {
    for (message, expected) in [
        ("I'm driving right now", true),
        ("I'm driving home, my wife says there is a gas leak!", false),
        ("Liked “Bright Homes: We come about the gas leak”", true),
        ("Hat „Deskbell: At te…“ mit „Gefällt mir“ markiert", true),
        ("Reacted 😀 to “Deskbell: Is it \"on\"? We'll see. https://chat.example/c/Ab”", true),
        ("I’m driving with Driving Focus turned on. I’ll see your message when I get there.", true),
        ("(I’m not receiving notifications. If this is urgent, reply “urgent”.)", true),
        ("Auto-reply: I'm driving, can't talk now. Sent from my car", true),
        ("I'm driving home can you come at five", false),
        ("I'm driving back, please cancel today", false),
        ("I'm not receiving notifications from your site. Please call", false),
        ("Sorry, I had Driving Focus turned on. There is a gas leak", false),
        ("You said \"Deskbell: At ten\". Nobody came.", false),
        ("You wrote \"Deskbell: At ten\" but nobody came and I can't wait", false),
        ("\"Deskbell: At ten\" nobody came", false),
        ("\"Deskbell: At ten https://chat.example/c/Ab\" gas leak", false),
        ("\"Deskbell: At ten https://chat.example/c/Ab\". Nobody came.", false),
        ("Is this \"Deskbell\"? My address: 12 Elm St", false),
        ("Disliked “Bright Homes: At ten”", false),
        ("Questioned “Bright Homes: At ten”", false),
    ] {
        let found = is_automatic(message, &NotificationSettings::default(), Duration::ZERO);
        assert_eq!(found, expected, "{message}");
    }
}
