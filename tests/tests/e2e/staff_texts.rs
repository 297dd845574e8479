//! The owner replies to customers by text.

use deskbell_e2e::{
    Chat, ChatLink, Deployment, FirstMessage, MANAGER, OWNER, SENDER, SOON, Service, Setup, e2e_tests,
    eventually,
};
use deskbell_twilio_sim::NewInbound;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::mms::media;

e2e_tests! {
    each_reply_keeps_the_name_of_its_authors_account,
    rate_limited_sender_is_notified,
    staff_text_reaches_customer_once,
    log_follows_a_chat_without_personal_data,
    non_replies_are_not_forwarded,
    ambiguous_reply_prompts_for_customer,
    texting_one_claims_chat with with_manager(),
    removing_a_reply_takes_it_out_of_the_claim_notice with with_manager(),
    receipt_links_to_a_page_that_needs_no_login with with_manager(),
    passing_an_emergency_alerts_the_others with with_manager(),
    no_reply_claims_a_chat_whose_passers_are_unknown with with_manager(),
}

pub fn with_manager() -> Setup {
    Setup::standard().with("MANAGER_PHONE_NUMBERS", MANAGER)
}

pub fn sms(from: &str, body: &str) -> NewInbound {
    NewInbound {
        from: from.to_owned(),
        to: Some(SENDER.to_owned()),
        body: body.to_owned(),
        ..NewInbound::default()
    }
}

pub async fn deliver_sms(deskbell: &Deployment, sms: NewInbound) {
    let calls = sms.times.unwrap_or(1);
    let received = deskbell.twilio.receive(sms).await.expect("simulator accepts the text");
    assert_eq!(received.answers, vec![Some(200); calls as usize]);
    assert_eq!(
        received.replies,
        [] as [String; 0],
        "receipts are sent as tracked notices, not in the webhook response"
    );
}

/// Waits until the customer sees exactly these replies.
pub async fn wait_for_replies(chat: &Chat, replies: &[&str]) {
    eventually("the customer sees the replies", SOON, async || {
        let messages = chat.read().await;
        let read: Vec<_> =
            messages.iter().filter(|(author, _)| author == "agent").map(|(_, body)| body).collect();
        (read == replies).then_some(())
    })
    .await;
}

async fn staff_text_reaches_customer_once(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    // A report that comes later would make the alert count as news.
    deskbell.admin().await.wait_for_delivery_state(&chat, "delivered").await;
    deliver_sms(deskbell, NewInbound { times: Some(2), ..sms(OWNER, "Yes") }).await;
    let prompt = deskbell.wait_for_texts(OWNER, 2).await.remove(1);
    assert!(
        prompt.body.contains("Text Ada, or No"),
        "an immediate reply needs confirmation: {}",
        prompt.body
    );
    deliver_sms(deskbell, sms(OWNER, "Ada")).await;
    wait_for_replies(&chat, &["Yes"]).await;
    deliver_sms(deskbell, sms(OWNER, " On my way, 20 min\n")).await;
    wait_for_replies(&chat, &["Yes", "On my way, 20 min"]).await;
    let admin = deskbell.admin().await;
    let path = format!("/api/v1/conversations/{}", chat.id);
    let details = admin.get(&path).await;
    assert_eq!((&details["status"], &details["waiting_since"]), (&"open".into(), &serde_json::Value::Null));
    assert_eq!(deskbell.texts_to(OWNER).len(), 2, "no receipt is sent");
}

async fn log_follows_a_chat_without_personal_data(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("My faucet drips").with_name("Zelda")).await;
    deskbell.first_text(OWNER).await;
    deliver_sms(deskbell, sms(OWNER, "Zelda: Bringing a wrench")).await;
    wait_for_replies(&chat, &["Bringing a wrench"]).await;

    let log =
        [Service::SmsNotifier, Service::AdminApi].map(|service| deskbell.process(service).log()).concat();
    let about_chat: Vec<_> = log.lines().filter(|line| line.contains(&chat.id.to_string())).collect();
    for decision in ["delivery sending", "staff text added to the chat"] {
        assert!(about_chat.iter().any(|line| line.contains(decision)), "{decision} is missing:\n{log}");
    }
    for personal in ["Zelda", "faucet", "wrench", OWNER] {
        assert!(!log.contains(personal), "{personal} is logged:\n{log}");
    }
}

async fn non_replies_are_not_forwarded(deskbell: &mut Deployment) {
    deliver_sms(deskbell, sms(OWNER, "Anybody there?")).await;
    let notice = deskbell.first_text(OWNER).await;
    assert!(notice.body.contains("Your reply: no recent chat"), "{}", notice.body);

    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    let text = deskbell.wait_for_texts(OWNER, 2).await.remove(1);
    for body in [&format!("Liked “{}”", text.body), "", "Help"] {
        deliver_sms(deskbell, sms(OWNER, body)).await;
    }
    deliver_sms(
        deskbell,
        NewInbound { media: vec![media("application/zip", b"PK")], ..sms(OWNER, "This one?") },
    )
    .await;
    let notice = deskbell.wait_for_texts(OWNER, 3).await.remove(2);
    assert!(notice.body.contains("Your reply: not sent. Can't forward this attachment"), "{}", notice.body);
    assert!(
        notice.body.contains("in the chat with Ada: http") && notice.body.contains("/r/"),
        "{}",
        notice.body
    );

    deliver_sms(deskbell, sms(OWNER, "Ada: Now I write")).await;
    wait_for_replies(&chat, &["Now I write"]).await;
}

async fn ambiguous_reply_prompts_for_customer(deskbell: &mut Deployment) {
    let ada = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    let ben = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ben")).await;
    deskbell.wait_for_texts(OWNER, 2).await;

    deliver_sms(deskbell, sms(OWNER, "On my way")).await;
    let prompt = deskbell.wait_for_texts(OWNER, 3).await.remove(2);
    assert!(prompt.body.contains("who gets \"On my way\"? Text Ben, Ada, or No"), "{}", prompt.body);
    deliver_sms(deskbell, sms(OWNER, "ada")).await;
    wait_for_replies(&ada, &["On my way"]).await;

    deliver_sms(deskbell, sms(OWNER, "Tomorrow")).await;
    let prompt = deskbell.wait_for_texts(OWNER, 4).await.remove(3);
    assert!(prompt.body.contains("Text Ada, Ben, or No"), "{}", prompt.body);
    deliver_sms(deskbell, sms(OWNER, "Ben")).await;
    wait_for_replies(&ben, &["Tomorrow"]).await;
    wait_for_replies(&ada, &["On my way"]).await;
}

async fn texting_one_claims_chat(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Burst pipe").with_name("Ada").urgent()).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    deskbell.wait_for_texts(MANAGER, 1).await;

    deliver_sms(deskbell, sms(OWNER, "1")).await;
    let claimed = deskbell.wait_for_texts(OWNER, 2).await.remove(1);
    assert!(claimed.body.contains("Your reply: you claimed the chat with Ada"), "{}", claimed.body);
    let notice = deskbell.wait_for_texts(MANAGER, 2).await.remove(1);
    assert!(notice.body.contains("Owner claimed it"), "{}", notice.body);
    wait_for_replies(&chat, &[]).await;
}

async fn removing_a_reply_takes_it_out_of_the_claim_notice(deskbell: &mut Deployment) {
    let first = FirstMessage::new("Burst pipe").with_name("Ada").with_phone("+14155550101", true).urgent();
    let chat = deskbell.website.start_chat(first).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    deskbell.wait_for_texts(MANAGER, 1).await;

    deliver_sms(deskbell, sms(OWNER, "Ada: The lockbox is behind the ficus")).await;
    let notice = deskbell.wait_for_texts(MANAGER, 2).await.remove(1);
    assert!(notice.body.contains("replied \"The lockbox is behind the ficus\""), "{}", notice.body);

    let admin = deskbell.admin().await;
    let path = format!("/api/v1/conversations/{}/messages", chat.id);
    let messages = admin.get(&path).await["messages"].take();
    let reply = messages
        .as_array()
        .into_iter()
        .flatten()
        .find(|message| message["body"].to_string().contains("ficus"));
    let id = reply.and_then(|reply| reply["id"].as_str()).expect("the chat has the reply");
    admin.send(Method::DELETE, &format!("{path}/{id}"), None).await.assert_success();

    let log = json!(admin.deliveries_for(&chat).await).to_string();
    assert!(log.contains("(Message removed)") && !log.contains("ficus"), "{log}");
}

async fn receipt_links_to_a_page_that_needs_no_login(deskbell: &mut Deployment) {
    deliver_sms(deskbell, sms(MANAGER, "?")).await;
    let help = deskbell.first_text(MANAGER).await.body;
    let (_, link) = help.split_once("Chats you've opened: ").expect("the receipt ends with a link");

    let page = ChatLink::preview(link).await;
    assert!(page.text.contains("No chats are open in this browser"), "{page:?}");
}

async fn passing_an_emergency_alerts_the_others(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Burst pipe").with_name("Ada").urgent()).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    deskbell.wait_for_texts(MANAGER, 1).await;

    deliver_sms(deskbell, sms(OWNER, "PASS")).await;
    let alert = deskbell.wait_for_texts(MANAGER, 2).await.remove(1);
    assert!(alert.body.contains("(Owner can't take it) from Ada: Burst pipe"), "{}", alert.body);
    let receipt = deskbell.wait_for_texts(OWNER, 2).await.remove(1);
    assert!(receipt.body.contains("alerting everyone else about Ada"), "{}", receipt.body);
    wait_for_replies(&chat, &[]).await;
}

async fn rate_limited_sender_is_notified(deskbell: &mut Deployment) {
    for _ in 0..20 {
        deskbell.twilio.receive(sms(OWNER, "Hello")).await.expect("simulator accepts the text");
    }
    eventually("the sender is notified", SOON, async || {
        deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("too many texts"))
    })
    .await;
}

async fn no_reply_claims_a_chat_whose_passers_are_unknown(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("Burst pipe").with_name("Ada").urgent()).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    deskbell.wait_for_texts(MANAGER, 1).await;
    deliver_sms(deskbell, sms(OWNER, "PASS")).await;
    deskbell.wait_for_texts(MANAGER, 2).await;
    let with_unknown = r#"'[null, "00000000-0000-7000-8000-000000000001"]'"#;
    deskbell.database().execute(&format!("UPDATE chat_handling SET passers = {with_unknown}")).await;

    deliver_sms(deskbell, sms(MANAGER, "Ada: Trying to find someone")).await;
    let receipt = deskbell.wait_for_texts(MANAGER, 3).await.remove(2);
    assert!(receipt.body.contains("It's still unclaimed"), "{}", receipt.body);
}

async fn each_reply_keeps_the_name_of_its_authors_account(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My tap drips").with_name("Ada")).await;
    let path = format!("/api/v1/conversations/{}", chat.id);
    let reply_by_text = async |body: &str, seq: i64| {
        deliver_sms(deskbell, sms(OWNER, body)).await;
        eventually("the reply is stored", SOON, async || {
            (admin.get(&path).await["last_seq"] == seq).then_some(())
        })
        .await;
    };
    deskbell.first_text(OWNER).await;

    reply_by_text("Ada which tap is it?", 2).await;
    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": "We can come at 3" });
    let from_panel = admin.post(&format!("{path}/messages"), &reply).await;

    let phone = admin.get("/api/v1/notifications/recipients").await["recipients"][0]["id"].take();
    let phone_path = format!("/api/v1/notifications/recipients/{}", phone.as_str().expect("ID is a string"));
    let unlink = json!({ "user_id": null });
    admin.send(Method::PATCH, &phone_path, Some(&unlink)).await.assert_success();
    reply_by_text("Ada see you then", 4).await;

    let page = chat.call(Method::GET, "/messages", &Value::Null).await.json();
    let names = [1, 2, 3].map(|index| &page["messages"][index]["author_name"]);
    let account = &from_panel["agent"]["name"];
    assert_eq!(names, [account, account, &Value::Null]);
}
