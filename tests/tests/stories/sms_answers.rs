//! The owner replies to customers by text.

use deskbell_e2e::{Chat, Deployment, MANAGER, OWNER, Opening, SENDER, SOON, Setup, eventually, stories};
use deskbell_twilio_sim::NewInbound;

use crate::mms::media;

stories! {
    whoever_is_taken_for_a_machine_is_told_so,
    an_answer_by_sms_reaches_the_customer_once,
    what_is_no_answer_gets_into_no_chat,
    of_two_customers_one_is_chosen,
    a_one_takes_the_chat with with_manager(),
}

fn with_manager() -> Setup {
    Setup::ordinary().with("MANAGER_PHONE_NUMBERS", MANAGER)
}

pub fn sms(from: &str, body: &str) -> NewInbound {
    NewInbound {
        from: from.to_owned(),
        to: Some(SENDER.to_owned()),
        body: body.to_owned(),
        ..NewInbound::default()
    }
}

pub async fn receives(deskbell: &Deployment, sms: NewInbound) {
    let calls = sms.times.unwrap_or(1);
    let received = deskbell.twilio.receive(sms).await.expect("simulator accepts the text");
    assert_eq!(received.answers, vec![Some(200); calls as usize]);
    assert_eq!(
        received.replies,
        [] as [String; 0],
        "what is said goes out as a notice, which is accounted for"
    );
}

/// Waits until the customer sees exactly these replies.
pub async fn reads(chat: &Chat, answers: &[&str]) {
    eventually("the customer sees the replies", SOON, async || {
        let messages = chat.read().await;
        let read: Vec<_> =
            messages.iter().filter(|(author, _)| author == "agent").map(|(_, body)| body).collect();
        (read == answers).then_some(())
    })
    .await;
}

async fn an_answer_by_sms_reaches_the_customer_once(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Hello").by("Ada")).await;
    deskbell.first_text(OWNER).await;
    receives(deskbell, NewInbound { times: Some(2), ..sms(OWNER, " On my way, 20 min\n") }).await;
    let asked = deskbell.texts(OWNER, 2).await.remove(1);
    assert!(asked.body.contains("send to Ada? Text 1 for yes"), "nobody types so fast: {}", asked.body);
    receives(deskbell, sms(OWNER, "1")).await;
    reads(&chat, &["On my way, 20 min"]).await;
    deskbell.texts(OWNER, 3).await;
    receives(deskbell, sms(OWNER, "Yes")).await;
    reads(&chat, &["On my way, 20 min", "Yes"]).await;
    let admin = deskbell.admin().await;
    let path = format!("/api/v1/conversations/{}", chat.id);
    let stands = admin.get(&path).await;
    assert_eq!((&stands["status"], &stands["waiting_since"]), (&"open".into(), &serde_json::Value::Null));
    assert_eq!(deskbell.phone(OWNER).len(), 3, "no further receipt is sent");
}

async fn what_is_no_answer_gets_into_no_chat(deskbell: &mut Deployment) {
    receives(deskbell, sms(OWNER, "Anybody there?")).await;
    let told = deskbell.first_text(OWNER).await;
    assert!(told.body.contains("Your reply: not sent. No recent chat"), "{}", told.body);

    let chat = deskbell.website.begin(Opening::saying("Hello").by("Ada")).await;
    let text = deskbell.texts(OWNER, 2).await.remove(1);
    for body in [&format!("Liked “{}”", text.body), "", "Help"] {
        receives(deskbell, sms(OWNER, body)).await;
    }
    receives(deskbell, NewInbound { media: vec![media("audio/amr", b"#!AMR")], ..sms(OWNER, "This one?") })
        .await;
    let told = deskbell.texts(OWNER, 3).await.remove(2);
    assert!(told.body.contains("Your reply: not sent. Can't forward this attachment"), "{}", told.body);
    assert!(told.body.contains("in the chat with Ada: http") && told.body.contains("/r/"), "{}", told.body);

    receives(deskbell, sms(OWNER, "Ada: Now I write")).await;
    reads(&chat, &["Now I write"]).await;
}

async fn of_two_customers_one_is_chosen(deskbell: &mut Deployment) {
    let ada = deskbell.website.begin(Opening::saying("Hello").by("Ada")).await;
    deskbell.texts(OWNER, 1).await;
    let ben = deskbell.website.begin(Opening::saying("Hello").by("Ben")).await;
    deskbell.texts(OWNER, 2).await;

    receives(deskbell, sms(OWNER, "On my way")).await;
    let asked = deskbell.texts(OWNER, 3).await.remove(2);
    assert!(asked.body.contains("who's it for? Text 1 Ben, 2 Ada"), "{}", asked.body);
    receives(deskbell, sms(OWNER, "20 minutes")).await;
    receives(deskbell, sms(OWNER, "ada")).await;
    reads(&ada, &["On my way", "20 minutes"]).await;
    let confirmed = deskbell.texts(OWNER, 4).await.remove(3);
    assert!(confirmed.body.contains("Your reply: 2 texts sent to Ada"), "{}", confirmed.body);

    receives(deskbell, sms(OWNER, "Tomorrow")).await;
    let asked = deskbell.texts(OWNER, 5).await.remove(4);
    assert!(asked.body.contains("who's it for? Text 1 Ben, 2 Ada"), "{}", asked.body);
    receives(deskbell, sms(OWNER, "1")).await;
    reads(&ben, &["Tomorrow"]).await;
    reads(&ada, &["On my way", "20 minutes"]).await;
}

async fn a_one_takes_the_chat(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Burst pipe").by("Ada").urgent()).await;
    deskbell.texts(OWNER, 1).await;
    deskbell.texts(MANAGER, 1).await;

    receives(deskbell, sms(OWNER, "1")).await;
    let taken = deskbell.texts(OWNER, 2).await.remove(1);
    assert!(taken.body.contains("Your reply: you claimed the chat with Ada"), "{}", taken.body);
    let told = deskbell.texts(MANAGER, 2).await.remove(1);
    assert!(told.body.contains("Owner claimed it"), "{}", told.body);
    reads(&chat, &[]).await;
}

async fn whoever_is_taken_for_a_machine_is_told_so(deskbell: &mut Deployment) {
    for _ in 0..20 {
        deskbell.twilio.receive(sms(OWNER, "Hello")).await.expect("simulator accepts the text");
    }
    eventually("the sender is notified", SOON, async || {
        deskbell.phone(OWNER).into_iter().find(|text| text.body.contains("too many texts"))
    })
    .await;
}
