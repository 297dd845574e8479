//! The core flow: a customer writes, staff get a text, and someone replies.

use deskbell_e2e::{
    BUSINESS, Chat, Deployment, FirstMessage, MANAGER, OWNER, SOON, Setup, e2e_tests, eventually,
};
use deskbell_testkit::WebhookReceiver;
use serde_json::json;

e2e_tests! {
    new_chat_texts_owner,
    non_latin_text_is_sent_unchanged,
    thirty_messages_in_one_chat_send_one_sms,
    urgent_keyword_sends_one_more_sms,
    owner_also_listed_as_manager_gets_one_sms with with_managers(&[OWNER, MANAGER]),
    every_recipient_gets_one_sms with with_managers(&[MANAGER, "+14155552673"]),
    agent_reply_reaches_visitor,
    unanswered_chat_sends_reminder,
    follow_up_message_notifies_again,
    urgent_chat_sends_reminders_until_claimed with with_managers(&[MANAGER]),
}

fn with_managers(phones: &[&str]) -> Setup {
    Setup::standard().with("MANAGER_PHONE_NUMBERS", &phones.join(","))
}

async fn new_chat_texts_owner(deskbell: &mut Deployment) {
    deskbell
        .website
        .start_chat(FirstMessage::new("My sink is leaking. Can you come today?").with_name("Maria"))
        .await;

    let text = deskbell.first_text(OWNER).await;

    assert_eq!(text.segments, 1, "{}", text.body);
    let link = format!("{}/r/", deskbell.url(deskbell_e2e::Service::AdminApi));
    for part in [BUSINESS, "New chat", "Maria", "My sink is leaking", &link] {
        assert!(text.body.contains(part), "{part:?} is missing in {:?}", text.body);
    }
}

async fn non_latin_text_is_sent_unchanged(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("الماء يتسرب من السقف").with_name("أحمد 😀")).await;
    let text = deskbell.first_text(OWNER).await;
    assert!(
        text.body.contains(": URGENT chat from أحمد\u{200e}: الماء يتسرب من السقف - Text 1"),
        "{}",
        text.body
    );
    assert_eq!(text.segments, 3);

    deskbell.admin().await.change_settings(|settings| settings["other_scripts"] = json!("named")).await;
    deskbell.website.start_chat(FirstMessage::new("你好，请问多少钱？")).await;
    let text = deskbell.wait_for_texts(OWNER, 2).await.remove(1);
    assert!(text.body.contains(": New chat in Chinese from Visitor "), "{}", text.body);
    assert_eq!(text.segments, 1);
}

async fn thirty_messages_in_one_chat_send_one_sms(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello?")).await;
    for number in 2..=30 {
        assert_eq!(chat.send(&format!("message {number}")).await.seq, number);
    }

    deskbell.wait_until_settled().await;

    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
    assert_eq!(chat.read().await.len(), 30);
}

async fn urgent_keyword_sends_one_more_sms(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello, I have a question.")).await;
    deskbell.first_text(OWNER).await;
    chat.send("The basement is flooding, this is an emergency!").await;
    chat.send("Emergency! Please!").await;

    deskbell.wait_for_texts(OWNER, 2).await;
    deskbell.wait_until_settled().await;

    let texts = deskbell.texts_to(OWNER);
    assert_eq!(texts.len(), 2, "chat that's already urgent doesn't notify again");
    assert!(texts[1].body.contains("URGENT"), "{}", texts[1].body);
}

async fn owner_also_listed_as_manager_gets_one_sms(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
    assert_eq!(deskbell.texts_to(MANAGER).len(), 1);
}

async fn every_recipient_gets_one_sms(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.wait_until_settled().await;
    for phone in [OWNER, MANAGER, "+14155552673"] {
        assert_eq!(deskbell.texts_to(phone).len(), 1, "{phone}");
    }
}

async fn agent_reply_reaches_visitor(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Do you work on Sundays?")).await;
    let admin = deskbell.admin().await;
    let waiting = admin.get("/api/v1/conversations?status=waiting").await;
    assert_eq!(waiting["conversations"][0]["id"], json!(chat.id));

    let path = format!("/api/v1/conversations/{}", chat.id);
    let reply = json!({ "client_message_id": uuid::Uuid::new_v4(), "body": "Yes, from ten." });
    admin.post(&format!("{path}/claim"), &json!({})).await;
    admin.post(&format!("{path}/messages"), &reply).await;
    admin.post(&format!("{path}/messages"), &reply).await;

    let expected = [("visitor", "Do you work on Sundays?"), ("agent", "Yes, from ten.")];
    let expected = expected.map(|(author, body)| (author.to_owned(), body.to_owned()));
    assert_eq!(chat.read().await, expected, "retried reply is stored once");
    admin.post(&format!("{path}/close"), &json!({})).await;
    assert_eq!(admin.get(&path).await["status"], "closed");
}

async fn unanswered_chat_sends_reminder(deskbell: &mut Deployment) {
    let receiver = WebhookReceiver::start().await;
    let webhook = json!({ "url": receiver.url, "events": ["chat.waiting"] });
    deskbell.admin().await.post("/api/v1/webhooks", &webhook).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Is anybody there?")).await;
    deskbell.first_text(OWNER).await;

    backdate_wait(deskbell, 5).await;

    let texts = deskbell.wait_for_texts(OWNER, 2).await;
    assert!(texts[1].body.contains("Still waiting"), "{}", texts[1].body);
    let call = eventually("the webhook arrives", SOON, async || receiver.requests().pop()).await;
    assert_eq!(
        (&call.json()["type"], deskbell.database().count("outgoing").await),
        (&json!("chat.waiting"), 1)
    );

    reply(deskbell, &chat, "Yes!").await;
    assert_eq!(deskbell.database().count(DUE).await, 0);
}

async fn follow_up_message_notifies_again(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Can you come today?").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    reply(deskbell, &chat, "When are you at home?").await;
    chat.send("After five.").await;

    backdate_wait(deskbell, 1).await;

    let texts = deskbell.wait_for_texts(OWNER, 2).await;
    assert!(texts[1].body.contains("New message from Ada: After five."), "{}", texts[1].body);
}

async fn urgent_chat_sends_reminders_until_claimed(deskbell: &mut Deployment) {
    let chat =
        deskbell.website.start_chat(FirstMessage::new("There is a gas leak!").with_name("Maria")).await;
    deskbell.first_text(OWNER).await;
    deskbell.first_text(MANAGER).await;
    backdate_wait(deskbell, 3).await;
    let texts = deskbell.wait_for_texts(OWNER, 2).await;
    assert!(texts[1].body.contains("URGENT, waiting 3 min: Maria: "), "{}", texts[1].body);
    deskbell.wait_for_texts(MANAGER, 2).await;

    reply(deskbell, &chat, "On our way").await;
    let claimed = deskbell.wait_for_texts(MANAGER, 3).await.remove(2).body;
    assert!(claimed.contains("Urgent chat with Maria: ") && claimed.contains(" claimed it "), "{claimed}");
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 2, "the owner is the admin who replied");
}

/// Chats with a scheduled reminder.
const DUE: &str = "conversations WHERE unassigned_due_at IS NOT NULL";

/// Backdates the wait by `minutes` and makes its reminder due.
async fn backdate_wait(deskbell: &Deployment, minutes: u32) {
    let database = deskbell.database();
    assert_eq!(database.count(DUE).await, 1);
    let due = database.seconds_ago(1);
    let since = database.seconds_ago(60 * minutes);
    let urgent = format!("CASE WHEN urgent_since IS NULL THEN NULL ELSE {since} END");
    // A check between these statements must still find the messages within the wait.
    database.execute(&format!("UPDATE conversations SET waiting_since = {since}")).await;
    database.execute(&format!("UPDATE messages SET created_at = {since}")).await;
    let change = format!("SET unassigned_due_at = {due}, urgent_since = {urgent}");
    database.execute(&format!("UPDATE conversations {change}")).await;
}

async fn reply(deskbell: &Deployment, chat: &Chat, text: &str) {
    let reply = json!({ "client_message_id": uuid::Uuid::new_v4(), "body": text });
    deskbell.admin().await.post(&format!("/api/v1/conversations/{}/messages", chat.id), &reply).await;
}
