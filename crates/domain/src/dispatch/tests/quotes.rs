//! Messages are told apart by their sequence numbers, whatever their words.

use super::*;
use crate::notice_facts::ChatFacts;
use crate::notice_facts::excerpt::{Quote, QuoteExtent};

/// One chat's announcements, oldest first, which quiet hours have held. A sequence number of 0 is unknown.
fn held(announcements: &[&[(i64, &str)]]) -> Fixture {
    let kind = NoticeKind::Chat(NoticeType::CustomerReply);
    let ages = (1..=announcements.len() as u32).rev().map(|hours| HOUR * hours);
    let mut fixture = Fixture::new(&Vec::from_iter(ages.map(|age| (kind, age, age))));

    let chat = fixture.due[0].conversation_id;
    for (notice, messages) in fixture.due.iter_mut().zip(announcements) {
        let quote = |&(seq, words): &(i64, &str)| Quote::new((seq > 0).then_some(seq), words);
        let quotes = messages.iter().map(quote).collect();
        notice.conversation_id = chat;
        notice.facts = NoticeFacts::new(
            ChatFacts { quotes, occasion: Some(Occasion::Message), ..ChatFacts::default() },
            "",
        );
    }

    fixture.conversations.latest = LatestNotices::from_deliveries(fixture.due.iter());
    fixture
}

/// The only text's quotes, the messages that it shows, and the number of notices that it replaced.
fn text(fixture: Fixture) -> (String, Vec<i64>, usize) {
    let Decisions { granted, unsent, .. } = fixture.decide();
    let [(text, attempt)] = &granted[..] else { panic!("{granted:?}") };
    (text.delivery.facts.words(), attempt.shown_quotes.iter().map(|quote| quote.seq).collect(), unsent.len())
}

#[test]
fn only_a_notice_that_quotes_the_same_message_replaces_another() {
    let both = "Yes / Yes, but not Monday".to_owned();
    assert_eq!(
        text(held(&[&[(2, "Yes")], &[(2, "Yes"), (3, "Yes, but not Monday")]])),
        (both.clone(), vec![2, 3], 1)
    );
    assert_eq!(text(held(&[&[(2, "Yes")], &[(3, "Yes, but not Monday")]])), (both.clone(), vec![2, 3], 0));
    assert_eq!(text(held(&[&[(0, "Yes")], &[(3, "Yes, but not Monday")]])), (both, vec![3], 0));
}

#[test]
fn combined_text_keeps_a_message_that_repeats_an_earlier_one() {
    let (words, ..) = text(held(&[&[(2, "Tuesday")], &[(3, "No, Wednesday")], &[(4, "Tuesday")]]));
    assert_eq!(words, "Tuesday / No, Wednesday / Tuesday");
}

#[test]
fn text_leaves_out_what_its_phone_has_shown() {
    let mut fixture = held(&[&[(2, "It's 1 / 2 inch - see http"), (3, "Or is it"), (4, "Hello?")]]);
    let Delivery { conversation_id, phone, .. } = fixture.due[0].clone();
    let shown = |phone: &str, seq, bytes| ShownMessage {
        chat: conversation_id.unwrap(),
        phone: phone.to_owned(),
        extent: QuoteExtent { seq, bytes },
    };
    fixture.conversations.shown =
        vec![shown(&phone, 2, 26), shown("+14155550000", 3, 8), shown(&phone, 3, 5), shown(&phone, 4, 6)];

    assert_eq!(text(fixture).0, "Or is it / Hello?");
}

#[test]
fn shortened_quote_does_not_replace_a_longer_one() {
    let long = "water ".repeat(45);
    let (.., replaced) =
        text(held(&[&[(2, &long)], &[(2, &long), (3, "It reached the fuse box downstairs")]]));
    assert_eq!(replaced, 0);
}

#[test]
fn message_that_was_cut_off_does_not_count_as_shown() {
    let long = "water ".repeat(45);
    let mut rationed = held(&[&[(2, "It drips"), (3, &long)]]);
    rationed.business.settings.daily_cap_segments = 5;
    assert_eq!(text(rationed).1, [2]);
}
