//! A removed message's words are gone everywhere, and the notifications about it still go out.

use deskbell_e2e::{
    Admin, ChatLink, Deployment, FirstMessage, OWNER, SOON, Service, e2e_tests, eventually,
    services_e2e_tests,
};
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::offline_replies::enable_offline_replies;

const CUSTOMER: &str = "+14155550101";

e2e_tests! {
    sent_messages_leave_no_trace,
    message_with_the_same_words_keeps_its_quotes,
}

services_e2e_tests! {
    unsent_texts_go_out_without_the_removed_words,
}

async fn remove(admin: &Admin, chat: Uuid, seq: usize) -> Value {
    let path = format!("/api/v1/conversations/{chat}/messages");
    let id = admin.get(&path).await["messages"][seq - 1]["id"].take();
    let id = id.as_str().expect("the chat has that message");
    admin.send(Method::DELETE, &format!("{path}/{id}"), None).await.assert_success().json()
}

async fn sent_messages_leave_no_trace(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let card = format!("My card is\n\"Visa\" zebra4111. {}", "Please charge it today. ".repeat(20));
    let chat = deskbell.website.start_chat(FirstMessage::new(&card)).await;
    let link = ChatLink::find(&deskbell.first_text(OWNER).await.body);
    chat.set_phone(CUSTOMER).await;
    admin.reply_now(chat.id, "The gate code is walrus77").await;
    deskbell.first_text(CUSTOMER).await;
    deskbell.wait_until_settled().await;

    let matches = async |word: &str| {
        admin.get(&format!("/api/v1/conversations?q={word}")).await["conversations"].take()
    };
    for (seq, word, was_sent) in [(1, "zebra4111", false), (2, "walrus77", true)] {
        assert_ne!(matches(word).await, json!([]));

        assert_eq!(remove(&admin, chat.id, seq).await["was_sent"], was_sent);
        assert_eq!(matches(word).await, json!([]));
        assert_eq!(deskbell.database().tables_containing(word).await, [""; 0], "{word}");
        assert_eq!(chat.messages().await[seq - 1]["body"], "(Message removed)");
    }

    let poll = chat.call(Method::GET, "/messages?after_seq=1", &json!({})).await;
    assert_eq!(poll.json()["removed"], json!([1]));
    assert!(ChatLink::open(&link).await.is_ok(), "the link in the notification still works");
}

async fn message_with_the_same_words_keeps_its_quotes(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let chat = deskbell.website.start_chat(FirstMessage::new("48 Oak Ave").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    chat.send("48 Oak Ave").await;
    admin.reply_now(chat.id, "48 Oak Ave.").await;
    let quotes = async || deskbell.database().count("attempts WHERE body LIKE '%48 Oak Ave%'").await;

    for seq in [3, 2] {
        remove(&admin, chat.id, seq).await;
        assert_eq!(quotes().await, 1);
    }
    remove(&admin, chat.id, 1).await;
    assert_eq!(quotes().await, 0);
}

async fn unsent_texts_go_out_without_the_removed_words(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let ada = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    ada.set_phone(CUSTOMER).await;
    deskbell.first_text(OWNER).await;
    deskbell.wait_until_settled().await;
    deskbell.terminate(Service::SmsNotifier);

    // One text is queued with a wrong reply alone, and one with a wrong reply between two good ones.
    admin.reply_now(ada.id, "Gate code walrus77").await;
    for body in ["On my way", "Key under walrus77"] {
        let reply = json!({ "client_message_id": Uuid::new_v4(), "body": body });
        admin.post(&format!("/api/v1/conversations/{}/messages", ada.id), &reply).await;
    }
    admin.reply_now(ada.id, "Ten minutes").await;
    for seq in [2, 4] {
        assert_eq!(remove(&admin, ada.id, seq).await["was_sent"], false);
    }

    // This chat's event is still in the broker.
    let ben = deskbell.website.start_chat(FirstMessage::new("Card zebra4111").with_name("Ben")).await;
    remove(&admin, ben.id, 1).await;

    deskbell.start_service(Service::SmsNotifier).await;
    let about_ben = eventually("the owner is texted about Ben", SOON, async || {
        deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("Ben"))
    });
    assert!(about_ben.await.body.contains("New chat from Ben: (Message removed)"));
    assert!(deskbell.first_text(CUSTOMER).await.body.contains("On my way\nTen minutes"));

    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.database().count("deliveries WHERE reason = 'message_removed'").await, 1);
    assert_eq!((deskbell.texts_to(OWNER).len(), deskbell.texts_to(CUSTOMER).len()), (2, 1));
    let chat = admin.get(&format!("/api/v1/conversations/{}", ada.id)).await;
    assert_eq!(chat["waiting_since"], Value::Null, "the skipped text isn't a failed reply");
}
