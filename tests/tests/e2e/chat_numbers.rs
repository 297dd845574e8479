//! Per-chat numbers under failures. `days/chat_numbers.txt` covers the normal case.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SENDER, SOON, Service, Setup, e2e_tests, eventually};
use deskbell_twilio_sim::NewInbound;
use reqwest::Method;

use crate::staff_texts::{sms, wait_for_replies};

const CHAT_NUMBER: &str = "+14155550001";
/// Not in the simulator's account.
const UNOWNED_NUMBER: &str = "+15005550007";

e2e_tests! {
    thread_survives_outage_and_ends_when_links_are_revoked with with_chat_numbers(" +1 500 555 0006; +1 (415) 555-0001,"),
    unowned_chat_number_falls_back_to_main_number with with_chat_numbers(UNOWNED_NUMBER).with("DESKBELL__NOTIFIER__CIRCUIT_OPEN_MS", "60000"),
}

fn with_chat_numbers(list: &str) -> Setup {
    Setup::standard().with("TWILIO_CHAT_NUMBERS", list)
}

async fn thread_survives_outage_and_ends_when_links_are_revoked(deskbell: &mut Deployment) {
    let in_thread = |body| NewInbound { to: Some(CHAT_NUMBER.to_owned()), ..sms(OWNER, body) };
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    assert_eq!(deskbell.first_text(OWNER).await.from.as_deref(), Some(CHAT_NUMBER));
    deskbell.twilio.receive(in_thread("Ada: Hello")).await.expect("simulator accepts the text");
    wait_for_replies(&chat, &["Hello"]).await;
    deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ben")).await;
    deskbell.wait_until_settled().await;

    deskbell.terminate(Service::SmsNotifier);
    deskbell.twilio.receive(in_thread("At ten")).await.expect("simulator accepts the text");
    deskbell.start_all().await;
    wait_for_replies(&chat, &["Hello", "At ten"]).await;

    deskbell.twilio.receive(in_thread("I'm driving")).await.expect("simulator accepts the text");
    eventually("the owner is asked to confirm", SOON, async || {
        deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("to Ada? Text Yes or No"))
    })
    .await;
    deskbell
        .admin()
        .await
        .send(Method::DELETE, &format!("/api/v1/conversations/{}/links", chat.id), None)
        .await
        .assert_success();
    deskbell.twilio.receive(in_thread("I found this phone")).await.expect("simulator accepts the text");
    eventually("the sender gets an error", SOON, async || {
        deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("has no active chat"))
    })
    .await;
    deskbell.twilio.receive(sms(OWNER, "1")).await.expect("simulator accepts the text");
    deskbell.twilio.receive(sms(OWNER, "Ada: 80")).await.expect("simulator accepts the text");
    eventually("the reply is held instead of sent to Ben", SOON, async || {
        deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("no customer named \"Ada\""))
    })
    .await;
    wait_for_replies(&chat, &["Hello", "At ten"]).await;
}

async fn unowned_chat_number_falls_back_to_main_number(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    assert_eq!(deskbell.first_text(OWNER).await.from.as_deref(), Some(SENDER));
    assert_eq!(deskbell.database().count("sender_budgets WHERE circuit_until IS NOT NULL").await, 0);
    let admin = deskbell.admin().await;
    eventually("Health reports the number", SOON, async || {
        admin.get("/api/v1/health").await.to_string().contains(UNOWNED_NUMBER).then_some(())
    })
    .await;
    let output = String::from_utf8(deskbell.run_cli(&["doctor"]).stdout).expect("output is UTF-8");
    assert!(output.contains(UNOWNED_NUMBER) && output.contains("TWILIO_CHAT_NUMBERS"), "{output}");
}
