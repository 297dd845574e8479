//! The core flow: a customer writes, staff get a text, and someone replies.

use deskbell_e2e::{BUSINESS, Chat, Deployment, MANAGER, OWNER, Opening, SOON, Setup, eventually, stories};
use deskbell_testkit::HookReceiver;
use serde_json::json;

stories! {
    a_customers_message_rings_the_owners_phone,
    words_in_another_script_reach_the_phone_as_they_are_written,
    thirty_messages_in_one_chat_are_one_sms,
    an_urgent_word_rings_once_more,
    an_owner_who_is_listed_as_manager_too_gets_one_sms with with_managers(&[OWNER, MANAGER]),
    every_recipient_gets_one_sms with with_managers(&[MANAGER, "+14155552673"]),
    an_agents_answer_reaches_the_visitor,
    a_chat_that_nobody_answers_rings_again,
    the_second_question_rings_too,
    an_urgent_chat_rings_again_until_somebody_has_it with with_managers(&[MANAGER]),
}

fn with_managers(phones: &[&str]) -> Setup {
    Setup::ordinary().with("MANAGER_PHONE_NUMBERS", &phones.join(","))
}

async fn a_customers_message_rings_the_owners_phone(deskbell: &mut Deployment) {
    deskbell.website.begin(Opening::saying("My sink is leaking. Can you come today?").by("Maria")).await;

    let text = deskbell.first_text(OWNER).await;

    assert_eq!(text.segments, 1, "{}", text.body);
    let link = format!("{}/r/", deskbell.url(deskbell_e2e::Service::AdminApi));
    for part in [BUSINESS, "New chat", "Maria", "My sink is leaking", &link] {
        assert!(text.body.contains(part), "{part:?} is missing in {:?}", text.body);
    }
}

async fn words_in_another_script_reach_the_phone_as_they_are_written(deskbell: &mut Deployment) {
    deskbell.website.begin(Opening::saying("الماء يتسرب من السقف").by("أحمد 😀")).await;
    let text = deskbell.first_text(OWNER).await;
    assert!(
        text.body.contains(": URGENT chat from أحمد\u{200e}: الماء يتسرب من السقف http"),
        "{}",
        text.body
    );
    assert_eq!(text.segments, 2);

    deskbell.admin().await.change_settings(|settings| settings["other_scripts"] = json!("named")).await;
    deskbell.website.begin(Opening::saying("你好，请问多少钱？")).await;
    let text = deskbell.texts(OWNER, 2).await.remove(1);
    assert!(text.body.contains(": New chat in Chinese http"), "{}", text.body);
    assert_eq!(text.segments, 1);
}

async fn thirty_messages_in_one_chat_are_one_sms(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Hello?")).await;
    for number in 2..=30 {
        assert_eq!(chat.write(&format!("message {number}")).await.seq, number);
    }

    deskbell.settled().await;

    assert_eq!(deskbell.phone(OWNER).len(), 1);
    assert_eq!(chat.read().await.len(), 30);
}

async fn an_urgent_word_rings_once_more(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Hello, I have a question.")).await;
    deskbell.first_text(OWNER).await;
    chat.write("The basement is flooding, this is an emergency!").await;
    chat.write("Emergency! Please!").await;

    deskbell.texts(OWNER, 2).await;
    deskbell.settled().await;

    let texts = deskbell.phone(OWNER);
    assert_eq!(texts.len(), 2, "chat that's already urgent doesn't notify again");
    assert!(texts[1].body.contains("URGENT"), "{}", texts[1].body);
}

async fn an_owner_who_is_listed_as_manager_too_gets_one_sms(deskbell: &mut Deployment) {
    deskbell.website.begin(Opening::saying("Hello")).await;
    deskbell.settled().await;
    assert_eq!(deskbell.phone(OWNER).len(), 1);
    assert_eq!(deskbell.phone(MANAGER).len(), 1);
}

async fn every_recipient_gets_one_sms(deskbell: &mut Deployment) {
    deskbell.website.begin(Opening::saying("Hello")).await;
    deskbell.settled().await;
    for phone in [OWNER, MANAGER, "+14155552673"] {
        assert_eq!(deskbell.phone(phone).len(), 1, "{phone}");
    }
}

async fn an_agents_answer_reaches_the_visitor(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Do you work on Sundays?")).await;
    let admin = deskbell.admin().await;
    let waiting = admin.get("/api/v1/conversations?status=waiting").await;
    assert_eq!(waiting["conversations"][0]["id"], json!(chat.id));

    let path = format!("/api/v1/conversations/{}", chat.id);
    let answer = json!({ "client_message_id": uuid::Uuid::new_v4(), "body": "Yes, from ten." });
    admin.post(&format!("{path}/claim"), &json!({})).await;
    admin.post(&format!("{path}/messages"), &answer).await;
    admin.post(&format!("{path}/messages"), &answer).await;

    let expected = [("visitor", "Do you work on Sundays?"), ("agent", "Yes, from ten.")];
    let expected = expected.map(|(author, body)| (author.to_owned(), body.to_owned()));
    assert_eq!(chat.read().await, expected, "retried reply is stored once");
    admin.post(&format!("{path}/close"), &json!({})).await;
    assert_eq!(admin.get(&path).await["status"], "closed");
}

async fn a_chat_that_nobody_answers_rings_again(deskbell: &mut Deployment) {
    let receiver = HookReceiver::start().await;
    let hook = json!({ "url": receiver.url, "events": ["chat.waiting"] });
    deskbell.admin().await.post("/api/v1/hooks", &hook).await;
    let chat = deskbell.website.begin(Opening::saying("Is anybody there?")).await;
    deskbell.first_text(OWNER).await;

    time_passes(deskbell, 5).await;

    let texts = deskbell.texts(OWNER, 2).await;
    assert!(texts[1].body.contains("Still waiting"), "{}", texts[1].body);
    let call = eventually("the webhook arrives", SOON, async || receiver.calls().pop()).await;
    assert_eq!(
        (&call.json()["type"], deskbell.database().count("outgoing").await),
        (&json!("chat.waiting"), 1)
    );

    answer(deskbell, &chat, "Yes!").await;
    assert_eq!(deskbell.database().count(DUE).await, 0);
}

async fn the_second_question_rings_too(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("Can you come today?")).await;
    deskbell.first_text(OWNER).await;
    answer(deskbell, &chat, "When are you at home?").await;
    chat.write("After five.").await;

    time_passes(deskbell, 1).await;

    let texts = deskbell.texts(OWNER, 2).await;
    assert!(texts[1].body.contains("New message: After five."), "{}", texts[1].body);
}

async fn an_urgent_chat_rings_again_until_somebody_has_it(deskbell: &mut Deployment) {
    let chat = deskbell.website.begin(Opening::saying("There is a gas leak!").by("Maria")).await;
    deskbell.first_text(OWNER).await;
    deskbell.first_text(MANAGER).await;
    time_passes(deskbell, 3).await;
    let texts = deskbell.texts(OWNER, 2).await;
    assert!(texts[1].body.contains("URGENT, waiting 3 min: Maria: "), "{}", texts[1].body);
    deskbell.texts(MANAGER, 2).await;

    answer(deskbell, &chat, "On our way").await;
    let claimed = deskbell.texts(MANAGER, 3).await.remove(2).body;
    assert!(claimed.contains("Urgent chat with Maria: ") && claimed.contains(" claimed it "), "{claimed}");
    deskbell.settled().await;
    assert_eq!(deskbell.phone(OWNER).len(), 2, "the owner is the admin who replied");
}

/// Chats with a scheduled reminder.
const DUE: &str = "conversations WHERE unassigned_due_at IS NOT NULL";

/// Backdates the wait by `minutes` and makes its reminder due.
async fn time_passes(deskbell: &Deployment, minutes: u32) {
    let database = deskbell.database();
    assert_eq!(database.count(DUE).await, 1);
    let (due, since) = (database.seconds_ago(1), database.seconds_ago(60 * minutes));
    let urgent = format!("CASE WHEN urgent_since IS NULL THEN NULL ELSE {since} END");
    let change = format!("SET unassigned_due_at = {due}, waiting_since = {since}, urgent_since = {urgent}");
    database.execute(&format!("UPDATE conversations {change} WHERE unassigned_due_at IS NOT NULL")).await;
}

async fn answer(deskbell: &Deployment, chat: &Chat, text: &str) {
    let answer = json!({ "client_message_id": uuid::Uuid::new_v4(), "body": text });
    deskbell.admin().await.post(&format!("/api/v1/conversations/{}/messages", chat.id), &answer).await;
}
