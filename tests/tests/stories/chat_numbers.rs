//! Per-chat numbers under failures. `days/chat_numbers.txt` covers the normal case.

use deskbell_e2e::{Deployment, OWNER, Opening, SENDER, SOON, Service, Setup, eventually, stories};
use deskbell_twilio_sim::NewInbound;
use reqwest::Method;

use crate::sms_answers::{reads, sms};

const THREAD: &str = "+14155550001";
/// Not in the simulator's account.
const NOT_OURS: &str = "+15005550007";

stories! {
    a_thread_outlasts_an_outage_and_ends_with_the_links with numbers(" +1 500 555 0006; +1 (415) 555-0001,"),
    a_wrong_number_loses_no_alert with numbers(NOT_OURS).with("DESKBELL__NOTIFIER__CIRCUIT_OPEN_MS", "60000"),
}

fn numbers(list: &str) -> Setup {
    Setup::ordinary().with("TWILIO_CHAT_NUMBERS", list)
}

async fn a_thread_outlasts_an_outage_and_ends_with_the_links(deskbell: &mut Deployment) {
    let in_thread = |words| NewInbound { to: Some(THREAD.to_owned()), ..sms(OWNER, words) };
    let chat = deskbell.website.begin(Opening::saying("Hello").by("Ada")).await;
    assert_eq!(deskbell.first_text(OWNER).await.from.as_deref(), Some(THREAD));
    deskbell.twilio.receive(in_thread("Ada: Hello")).await.expect("simulator accepts the text");
    reads(&chat, &["Hello"]).await;
    deskbell.website.begin(Opening::saying("Hello").by("Ben")).await;
    deskbell.settled().await;

    deskbell.terminate(Service::SmsNotifier);
    deskbell.twilio.receive(in_thread("At ten")).await.expect("simulator accepts the text");
    deskbell.start_all().await;
    reads(&chat, &["Hello", "At ten"]).await;

    deskbell.twilio.receive(in_thread("I'm driving")).await.expect("simulator accepts the text");
    eventually("the owner is asked to confirm", SOON, async || {
        deskbell.phone(OWNER).into_iter().find(|text| text.body.contains("send to Ada?"))
    })
    .await;
    deskbell
        .admin()
        .await
        .send(Method::DELETE, &format!("/api/v1/conversations/{}/links", chat.id), None)
        .await
        .succeeded();
    deskbell.twilio.receive(in_thread("I found this phone")).await.expect("simulator accepts the text");
    eventually("the sender gets an error", SOON, async || {
        deskbell.phone(OWNER).into_iter().find(|text| text.body.contains("has no active chat"))
    })
    .await;
    deskbell.twilio.receive(sms(OWNER, "1")).await.expect("simulator accepts the text");
    deskbell.twilio.receive(sms(OWNER, "Ada: 80")).await.expect("simulator accepts the text");
    eventually("the reply is held instead of sent to Ben", SOON, async || {
        deskbell.phone(OWNER).into_iter().find(|text| text.body.contains("send to Ben?"))
    })
    .await;
    reads(&chat, &["Hello", "At ten"]).await;
}

async fn a_wrong_number_loses_no_alert(deskbell: &mut Deployment) {
    deskbell.website.begin(Opening::saying("Hello")).await;
    assert_eq!(deskbell.first_text(OWNER).await.from.as_deref(), Some(SENDER));
    assert_eq!(deskbell.database().count("sender_budgets WHERE circuit_until IS NOT NULL").await, 0);
    let admin = deskbell.admin().await;
    eventually("Health reports the number", SOON, async || {
        admin.get("/api/v1/health").await.to_string().contains(NOT_OURS).then_some(())
    })
    .await;
    let said = String::from_utf8(deskbell.deskbell(&["doctor"]).stdout).expect("output is UTF-8");
    assert!(said.contains(NOT_OURS) && said.contains("TWILIO_CHAT_NUMBERS"), "{said}");
}
