//! Which teammate is texted, in what order, and at what length.

use std::time::Duration;

use deskbell_domain::delivery::TWILIO;

use crate::reply_routing::STAFF;
use crate::reply_routing::system_under_test::System;
use crate::world::setup::{daily, save_settings};

const ADA: usize = 0;
const MIA: &str = STAFF[1].1;
const LEO: &str = STAFF[2].1;

/// It's 9 AM, and Mia is covering for Sam.
pub async fn business() -> System {
    let mut system = System::new().await;
    system.reset(true).await;
    system.cover(0).await;
    system.run_after(0).await;
    system
}

/// Each text to a teammate, after their name.
pub async fn texts_after(system: &mut System, seconds: u64) -> Vec<String> {
    let texts = system.run_after(seconds).await.into_iter().filter(|sent| sent.channel == TWILIO);
    let name = |to: &str| STAFF.iter().find(|(_, phone)| *phone == to).map(|(name, _)| name);
    texts.filter_map(|sent| Some(format!("{} < {}", name(&sent.to)?, sent.text))).collect()
}

async fn leo_handles_ada() -> System {
    let mut system = business().await;
    system.customer_text(ADA, "My sink drips").await;
    system.run_after(300).await;
    system.run_after(10).await;
    system.text(LEO, "Ada: Is ten good?").await;
    system.run_after(60).await;
    system
}

#[tokio::test]
async fn message_is_whole_the_first_time_that_each_phone_shows_it() {
    let mut system = leo_handles_ada().await;
    let long = "It drips a lot. ".repeat(18) + "At eleven?";
    system.customer_text(ADA, &long).await;
    assert_eq!(texts_after(&mut system, 0).await, [format!("Leo < Deskbell: New message from Ada: {long}")]);
    let [mia, leo] = &texts_after(&mut system, 300).await[..] else { panic!("both are reminded") };
    assert!(leo.len() < 160 && leo.ends_with("..."), "{leo}");
    assert!(mia.ends_with(&long), "{mia}");
}

#[tokio::test]
async fn texts_shrink_once_half_of_the_daily_limit_is_spent() {
    let mut system = leo_handles_ada().await;
    system.settings.daily_cap_segments = 30;
    save_settings(&system.store, &system.clock, &system.settings).await;
    let mut is_whole = Vec::new();
    for _ in 0..6 {
        system.customer_text(ADA, &"It drips a lot. ".repeat(18)).await;
        is_whole.push(texts_after(&mut system, 30).await[0].len() > 160);
    }
    assert!(is_whole[0] && !is_whole[5], "{is_whole:?}");
}

#[tokio::test]
async fn on_call_phone_is_texted_before_the_owner() {
    let mut system = business().await;
    system.run_after(86_400).await;
    system.write(ADA, "A pipe has burst").await;
    system.run_after(0).await;
    let texts = texts_after(&mut system, 180).await;
    assert_eq!(texts.iter().map(|text| &text[..3]).collect::<Vec<_>>(), ["Mia", "Sam"]);
}

#[tokio::test]
async fn response_to_a_new_text_notifies_its_sender() {
    for has_unread_message in [false, true] {
        let mut system = leo_handles_ada().await;
        if has_unread_message {
            system.customer_text(ADA, "That works").await;
        }
        system.run_after(60).await;
        assert!(system.text_first(1, ADA, "This is Mia, on my way").await);
        system.run_after(60).await;
        system.customer_text(ADA, "Side door").await;
        assert_eq!(texts_after(&mut system, 30).await, ["Mia < Deskbell: New message from Ada: Side door"]);
    }
}

#[tokio::test]
async fn saving_settings_does_not_send_a_stand_ins_held_text() {
    let mut system = leo_handles_ada().await;
    system.settings.quiet_hours = serde_json::from_value(daily("09:00", "11:00")).unwrap();
    save_settings(&system.store, &system.clock, &system.settings).await;
    system.text(LEO, "STOP").await;
    system.customer_text(ADA, "That works").await;
    assert!(texts_after(&mut system, 60).await.is_empty());
    system.run_after(60).await;
    save_settings(&system.store, &system.clock, &system.settings).await;
    assert!(system.engines[0].reschedule().await.unwrap() > 0);
    assert!(texts_after(&mut system, 60).await.is_empty());
    assert_eq!(texts_after(&mut system, 6_660).await, ["Mia < Deskbell: New message from Ada: That works"]);
}

#[tokio::test]
async fn naming_a_customer_reveals_nothing_and_restores_no_revoked_access() {
    let mut system = business().await;
    system.customer_text(ADA, "My gate code is 4471").await;
    system.run_after(0).await;
    system.text(LEO, "Ada: Hello").await;
    assert_eq!(
        texts_after(&mut system, 10).await,
        ["Leo < Deskbell: Your reply: who gets \"Hello\"? Text Ada, or No"]
    );

    let chat = system.chat_of(ADA).unwrap();
    assert_eq!(system.store.revoke_links(chat, &system.entry()).await.unwrap(), 1, "only Mia had a link");
    for text in ["Ada: Hello", "Ada"] {
        system.text(MIA, text).await;
        system.run_after(10).await;
        system.run_after(10).await;
    }
    assert_eq!(system.messages(chat).await.len(), 1);
}

#[tokio::test]
async fn delayed_message_is_not_replaced_by_the_next() {
    let mut system = leo_handles_ada().await;
    for message in ["Use the side gate", "The dog is friendly"] {
        system.customer_text(ADA, message).await;
        system.clock.advance(Duration::from_secs(20));
        system.check_waits().await;
        system.consume_events().await;
    }
    let texts = texts_after(&mut system, 10).await.concat();
    assert!(texts.contains("side gate") && texts.contains("friendly"), "{texts}");
}

#[tokio::test]
async fn announcement_quotes_only_what_that_phone_has_not_shown() {
    let mut system = business().await;
    system.customer_text(ADA, "My sink drips").await;
    system.run_after(0).await;
    system.customer_text(ADA, "Hello?").await;
    assert_eq!(texts_after(&mut system, 30).await, ["Mia < Deskbell: New message from Ada: Hello?"]);
    system.cover(1).await;
    system.run_after(0).await;
    system.customer_text(ADA, "At ten").await;
    assert_eq!(
        texts_after(&mut system, 60).await,
        ["Leo < Deskbell: New message from Ada: My sink drips / Hello? / At ten"]
    );
}

#[tokio::test]
async fn shown_message_neither_hides_nor_crowds_out_a_new_one() {
    let [first, second, last] = ["one ", "two ", "end "].map(|word| word.repeat(32).trim().to_owned());
    for new in [&first, &second] {
        let mut system = business().await;
        system.customer_text(ADA, &first).await;
        system.run_after(0).await;
        system.run_after(10).await;
        system.customer_text(ADA, new).await;
        system.customer_text(ADA, &last).await;
        assert_eq!(
            texts_after(&mut system, 30).await,
            [format!("Mia < Deskbell: New message from Ada: {new} / {last}")]
        );
    }
}

#[tokio::test]
async fn driving_auto_reply_is_not_quoted_with_the_next_message() {
    let mut system = leo_handles_ada().await;
    system.customer_text(ADA, "I'm driving with Focus turned on.").await;
    system.customer_text(ADA, "Ten works").await;
    assert_eq!(texts_after(&mut system, 30).await, ["Leo < Deskbell: New message from Ada: Ten works"]);
}
