//! Replies reach a customer who has left the website, and no one else.

use deskbell_e2e::{
    Admin, Chat, ChatLink, Deployment, FirstMessage, OWNER, SOON, Service, Setup, client, e2e_tests,
    eventually,
};
use deskbell_twilio_sim::{FaultKind, FaultSpec, NewInbound};
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::websocket_floods::open_socket;

use crate::staff_texts::sms;

const BORIS: &str = "+14155550101";

e2e_tests! {
    text_contains_reply_and_link_opens_chat,
    entering_number_does_not_expose_its_texts,
    staff_opt_out_lasts_until_start,
    number_that_staff_save_needs_its_own_consent,
    number_that_texted_first_can_be_put_back,
    number_without_consent_is_not_texted_where_opt_in_is_required,
    number_in_a_new_area_code_is_texted,
    linked_page_loses_access_with_the_last_link,
    refusal_without_a_number_covers_the_one_on_file,
    text_invites_no_reply_where_twilio_delivers_none,
    stranger_who_texts_wrong_number_loses_the_chat,
    blocked_numbers_accept_common_formats,
    contact_form_sends_no_text_and_untextable_numbers_show_reason,
    widget_does_not_offer_texts_when_sms_is_disabled with with_sms_disabled(),
}

fn with_sms_disabled() -> Setup {
    Setup::standard()
        .with("ENABLE_SMS_NOTIFICATIONS", "false")
        .with("PUBLIC_CHAT_URL", "https://chat.example")
}

/// Sets the terms and privacy URLs that US carriers require, and waits until the widget has the settings.
pub async fn enable_offline_replies(deskbell: &Deployment, channels: Value) -> Admin {
    let admin = deskbell.admin().await;
    let change = admin.change_settings(|settings| {
        settings["business_name"] = "Miller <Plumbing>".into();
        settings["customer_texts"]["terms_url"] = "https://miller.example/terms".into();
        settings["customer_texts"]["privacy_url"] = "https://miller.example/privacy".into();
    });
    change.await;
    eventually("the widget has the new settings", SOON, async || {
        let info = deskbell.website.get("/api/v1/widget").await.ok()?.json();
        (info["business_name"] == "Miller <Plumbing>" && info["answers_by"] == channels).then_some(())
    })
    .await;
    admin
}

pub async fn wait_for_reply_state(admin: &Admin, id: Uuid, state: &str) -> Value {
    eventually(&format!("the reply is {state}"), SOON, async || {
        Some(admin.get(&format!("/api/v1/conversations/{id}")).await["reach"].take())
            .filter(|reach| reach["state"] == state)
    })
    .await
}

pub fn link_token(text: &str) -> &str {
    text.split([' ', '\n', '?']).find_map(|word| word.split_once("/c/")).expect("text has a link").1
}

async fn staff_opt_out_lasts_until_start(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    let link =
        ChatLink::open(&ChatLink::find(&deskbell.first_text(OWNER).await.body)).await.expect("link opens");
    let path = format!("/api/v1/conversations/{}", chat.id);
    let stop = async || admin.send(Method::POST, &format!("{path}/stop-texting"), None).await.json();
    assert_eq!(stop().await["detail"], "this chat has no valid phone number");
    chat.set_phone("cell 415.555.0101").await;
    assert_eq!(stop().await["reach"]["next"]["reason"], "silenced");

    deskbell.twilio.receive(sms(BORIS, "START")).await.expect("simulator accepts the text");
    assert_eq!(admin.get(&path).await["reach"]["can_text"], true);
    link.send(Method::POST, &format!("/r/chat/{}/stop-texting", chat.id), None).await;
    admin.reply_now(chat.id, "At ten").await;
    wait_for_reply_state(&admin, chat.id, "not_reached").await;
    assert!(deskbell.texts_to(BORIS).is_empty());
}

async fn number_that_staff_save_needs_its_own_consent(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Call 415-555-0101. No texts please")).await;
    let path = format!("/api/v1/conversations/{}", chat.id);
    let is_textable_as = async |phone: &str| {
        let saved =
            admin.send(Method::PUT, &format!("{path}/contact"), Some(&json!({ "phone": phone }))).await;
        saved.json()["reach"]["can_text"] == true
    };

    assert!(!is_textable_as(BORIS).await);
    admin.reply_now(chat.id, "At ten").await;
    wait_for_reply_state(&admin, chat.id, "not_reached").await;
    assert!(deskbell.texts_to(BORIS).is_empty());

    admin.post(&format!("{path}/consent"), &json!({})).await;
    assert!(is_textable_as("(415) 555-0101").await, "it's the same number");
    assert!(!is_textable_as("415 555 0102").await, "the consent was for another number");
    assert!(is_textable_as(BORIS).await, "undoing the change keeps the consent");

    deskbell.twilio.receive(sms("+14155550103", "My tap drips")).await.expect("simulator accepts the text");
    deskbell.first_text("+14155550103").await;
    assert!(is_textable_as("415 555 0103").await, "it texted first");

    let token = admin.post("/api/v1/tokens", &json!({ "name": "CRM", "role": "agent", "days": 30 })).await;
    let is_textable_by_token = async |change: Value| {
        let request = client()
            .put(format!("{}{path}/contact", deskbell.url(Service::AdminApi)))
            .bearer_auth(token["token"].as_str().expect("response has a token"));
        assert_eq!(request.json(&change).send().await.expect("admin-api responds").status(), 200);
        admin.get(&path).await["reach"]["can_text"] == true
    };
    assert!(!is_textable_by_token(json!({ "phone": "415 555 0104" })).await);
    assert!(is_textable_by_token(json!({ "phone": "415 555 0105", "sms_consent": true })).await);
    assert_eq!(deskbell.database().count("customer_reach WHERE consent_by LIKE 'CRM%'").await, 1);
    assert!(is_textable_by_token(json!({ "phone": "(415) 555-0105", "name": "Boris" })).await);
    assert!(!is_textable_by_token(json!({ "sms_consent": false })).await);

    let without_number = json!({ "sms_consent": true });
    assert_eq!(admin.send(Method::PUT, &format!("{path}/contact"), Some(&without_number)).await.status, 422);
}

async fn number_without_consent_is_not_texted_where_opt_in_is_required(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;

    let chat = deskbell.website.start_chat(FirstMessage::new("My faucet drips").with_phone_only(BORIS)).await;
    admin.reply_now(chat.id, "At ten").await;
    wait_for_reply_state(&admin, chat.id, "not_reached").await;
    assert!(deskbell.texts_to(BORIS).is_empty());

    let chat = deskbell.website.start_chat(FirstMessage::new("My shower drips")).await;
    let is_textable_after = async |change: &Value| chat.set_contact(change).await["answers_to"].is_string();
    let with_notice = json!({ "phone": "415 555 0102", "agrees_to_texts": true });
    assert!(!is_textable_after(&with_notice).await);
    assert!(!is_textable_after(&with_notice).await, "a retry isn't consent either");
    assert!(is_textable_after(&json!({ "phone": "415 555 0102", "sms_consent": true })).await);
    assert!(is_textable_after(&json!({ "phone": "(415) 555-0102" })).await, "it's the same number");
    assert!(!is_textable_after(&json!({ "phone": "415 555 0103" })).await);
}

async fn number_in_a_new_area_code_is_texted(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone("274-555-0188", true)).await;

    admin.reply_now(chat.id, "On our way").await;
    wait_for_reply_state(&admin, chat.id, "delivered").await;
    deskbell.twilio.receive(sms("+12745550188", "Side door")).await.expect("simulator accepts the text");

    eventually("their text joins the chat", SOON, async || (chat.read().await.len() == 3).then_some(()))
        .await;
}

async fn linked_page_loses_access_with_the_last_link(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(BORIS, true)).await;
    let open_new_link = async |count: usize| {
        admin.reply_now(chat.id, "At ten").await;
        let texts = deskbell.wait_for_texts(BORIS, count).await;
        deskbell.website.open_link(link_token(&texts[count - 1].body)).await.expect("link opens")
    };
    let can_read = async |page: &Chat| page.call(Method::GET, "/messages", &Value::Null).await.status == 200;
    let database = deskbell.database();
    let expire_oldest_link = async || {
        let now = database.seconds_ago(0);
        let expired = database.seconds_ago(60);
        let oldest = format!("SELECT min(link_expires_at) FROM visitor_keys WHERE link_expires_at > {now}");
        let update = format!("UPDATE visitor_keys SET link_expires_at = {expired}");
        database.execute(&format!("{update} WHERE link_expires_at = ({oldest})")).await;
    };

    let page = open_new_link(1).await;
    open_new_link(2).await;
    expire_oldest_link().await;
    assert!(can_read(&page).await, "the second link is still valid");

    let mut socket = open_socket(deskbell, &page).await;
    expire_oldest_link().await;
    assert!(!can_read(&page).await);
    assert!(page.try_send(Uuid::new_v4(), "Hello?").await.is_err());
    chat.send("The key is under the mat").await;
    assert_eq!(socket.wait_for_close().await, Some(4401));

    let newer_page = open_new_link(3).await;
    assert!(!can_read(&page).await, "a new link doesn't let the old page back in");

    // An unread reply to the old number would leave a notice to the team queued for 15 minutes.
    newer_page.read().await;
    newer_page.set_phone("415 555 0102").await;
    assert!(can_read(&newer_page).await, "whoever corrects the number stays in the chat");
    let old_link = deskbell.texts_to(BORIS).remove(2).body;
    assert!(deskbell.website.open_link(link_token(&old_link)).await.is_err());
    expire_oldest_link().await;
    assert!(!can_read(&newer_page).await);
}

async fn number_that_texted_first_can_be_put_back(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    deskbell.twilio.receive(sms(BORIS, "My faucet drips")).await.expect("simulator accepts the text");
    deskbell.first_text(BORIS).await;
    let chats = admin.get("/api/v1/conversations").await;
    let id = chats["conversations"][0]["id"].as_str().expect("the text started a chat");
    let is_textable_as = async |phone: &str| {
        let path = format!("/api/v1/conversations/{id}/contact");
        let saved = admin.send(Method::PUT, &path, Some(&json!({ "phone": phone }))).await;
        saved.json()["reach"]["can_text"] == true
    };

    assert!(!is_textable_as("415 555 0102").await);
    assert!(!is_textable_as("").await);
    assert!(!is_textable_as("415 555 0103").await);
    assert!(is_textable_as("(415) 555-0101").await);
}

async fn refusal_without_a_number_covers_the_one_on_file(deskbell: &mut Deployment) {
    enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My faucet drips")).await;
    let is_declined_after = async |change| chat.set_contact(&change).await["sms_declined"] == true;

    assert!(!is_declined_after(json!({ "phone": BORIS, "sms_consent": true })).await);
    assert!(!is_declined_after(json!({ "name": "Boris" })).await);
    assert!(is_declined_after(json!({ "sms_consent": false })).await);
    assert!(is_declined_after(json!({ "phone": " ", "sms_consent": true })).await, "consent needs a number");
}

async fn text_invites_no_reply_where_twilio_delivers_none(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    for (number, can_reply) in [("+13406421234", false), ("+16847331234", false), ("+17872345678", true)] {
        let chat = deskbell.website.start_chat(FirstMessage::new("My faucet drips")).await;
        chat.set_phone(number).await;
        admin.reply_now(chat.id, "At ten").await;

        let text = deskbell.first_text(number).await.body;
        assert_eq!((text.contains("Reply by text"), text.contains("STOP")), (can_reply, can_reply), "{text}");
    }
}

async fn stranger_who_texts_wrong_number_loses_the_chat(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("The gate code is 4471")).await;
    chat.set_phone(BORIS).await;
    admin.reply_now(chat.id, "At ten").await;
    let text = deskbell.first_text(BORIS).await.body;

    deskbell.twilio.receive(sms(BORIS, "Wrong number")).await.expect("simulator accepts the text");
    wait_for_reply_state(&admin, chat.id, "not_reached").await;
    assert!(deskbell.website.open_link(link_token(&text)).await.is_err());

    // The stranger's text is no consent for the corrected number, and doesn't hide later replies.
    let corrected = chat.set_contact(&json!({ "phone": "415 555 0102", "sms_consent": false })).await;
    assert_eq!(corrected["sms_declined"], true);
    admin.reply_now(chat.id, "Still at ten").await;
    assert!(chat.read().await.iter().any(|(_, body)| body == "Still at ten"));
}

async fn text_contains_reply_and_link_opens_chat(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Cheap watches").with_name("Boris")).await;
    assert_eq!(chat.set_phone("415.555.0101, after five").await, "(415) 555-0101");
    admin.reply_now(chat.id, "Tomorrow at ten.").await;

    let text = deskbell.first_text(BORIS).await.body;
    assert!(text.starts_with("Miller <Plumbing>: Tomorrow at ten.\n"), "{text}");
    assert!(!["Boris", "watches", "five"].iter().any(|input| text.contains(input)), "{text}");
    let page =
        deskbell.website.get(&format!("/c/{}", link_token(&text))).await.expect("chat-api responds").text;
    assert!(page.contains("Miller &lt;Plumbing&gt;"), "{page}");
    assert!(!["Boris", "watches", "Tomorrow"].iter().any(|word| page.contains(word)), "{page}");
    wait_for_reply_state(&admin, chat.id, "delivered").await;
    assert_eq!(admin.get("/api/v1/notifications/spend").await["today"]["customer_segments"], 1);

    let on_another_phone = deskbell.website.open_link(link_token(&text)).await.expect("link opens");
    on_another_phone.send("Thanks!").await;
    assert_eq!(on_another_phone.read().await.len(), 3);
    assert_eq!(deskbell.database().tables_containing(link_token(&text)).await, [] as [String; 0]);
    assert!(!deskbell.database().tables_containing(BORIS).await.contains(&"outbox".to_owned()));

    let mut socket = open_socket(deskbell, &on_another_phone).await;

    let path = format!("/api/v1/conversations/{}/contact", chat.id);
    admin.send(Method::PUT, &path, Some(&json!({ "phone": "415 555 0102" }))).await.assert_success();
    assert!(
        deskbell.website.open_link(link_token(&text)).await.is_err(),
        "changing the number revokes the link"
    );

    chat.send("The key is under the mat").await;
    assert_eq!(socket.wait_for_close().await, Some(4401));
}

async fn entering_number_does_not_expose_its_texts(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["acknowledge_texts"] = false.into()).await;
    deskbell.kill9(Service::ChatApi);
    let first = NewInbound { times: Some(2), ..sms(BORIS, "My tap drips") };
    deskbell.twilio.receive(first).await.expect("simulator accepts the text");
    deskbell.start_all().await;
    assert!(deskbell.first_text(OWNER).await.body.contains("New chat from Phone 0101: My tap drips"));
    let listed = admin.get("/api/v1/conversations").await;
    let id = serde_json::from_value(listed["conversations"][0]["id"].clone()).expect("chat exists");
    admin.reply_now(id, "Which one?").await;
    let own = deskbell.website.open_link(link_token(&deskbell.first_text(BORIS).await.body)).await;
    let own = own.expect("link opens");
    assert_eq!(own.read().await[0].1, "My tap drips");

    let impostor = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    assert_eq!(
        impostor.set_contact(&json!({ "phone": BORIS, "sms_consent": false })).await["sms_declined"],
        true
    );
    impostor.set_contact(&json!({ "phone": BORIS, "sms_consent": true })).await;
    admin.reply_now(impostor.id, "Hello?").await;

    wait_for_reply_state(&admin, impostor.id, "delivered").await;
    deskbell
        .twilio
        .receive(sms(BORIS, "The key is under the mat"))
        .await
        .expect("simulator accepts the text");
    let shown =
        eventually("the text is added to the chat", SOON, async || impostor.read().await.into_iter().nth(2))
            .await;
    assert_eq!(shown, ("visitor".to_owned(), String::new()));
    assert_eq!(impostor.set_contact(&json!({ "name": "Boris" })).await["text_only"], true);
    let admin_view =
        &admin.get(&format!("/api/v1/conversations/{}/messages", impostor.id)).await["messages"][2];
    assert_eq!(
        (&admin_view["body"], &admin_view["via"]),
        (&json!("The key is under the mat"), &json!("text"))
    );

    let path = format!("/api/v1/conversations/{}", impostor.id);
    admin
        .post(
            &format!("{path}/messages"),
            &json!({ "client_message_id": Uuid::new_v4(), "body": "Found it" }),
        )
        .await;
    impostor.read().await;
    admin.post(&format!("{path}/send-now"), &json!({})).await;
    eventually("the reply is texted even though the widget read it", SOON, async || {
        deskbell.twilio.messages().into_iter().find(|text| text.to == BORIS && text.body.contains("Found it"))
    })
    .await;
}

async fn contact_form_sends_no_text_and_untextable_numbers_show_reason(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    // Otherwise the test would have to wait for the notices that ask recipients to call.
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let unanswered = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    unanswered.set_phone("415 555 0102").await;
    unanswered.send("Hello again").await;
    admin.post(&format!("/api/v1/conversations/{}/send-now", unanswered.id), &json!({})).await;
    let landline = FaultSpec {
        to: Some(BORIS.to_owned()),
        status: Some(400),
        code: Some(21_614),
        ..FaultSpec::new(FaultKind::ApiError)
    };
    deskbell.twilio.inject_fault(landline);

    for (number, reason) in [
        ("1 900 555 0101", "This isn't a mobile number, or it's mistyped."),
        ("+44 7400 123456", "Texts to this country are turned off."),
        (OWNER, "Replies aren't texted to your team's own numbers."),
        (BORIS, "This number can't receive texts."),
    ] {
        let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        chat.set_phone(number).await;
        admin.reply_now(chat.id, "At ten").await;
        assert_eq!(wait_for_reply_state(&admin, chat.id, "not_reached").await["why"], reason);
    }
    deskbell.wait_until_settled().await;
    assert!(deskbell.twilio.messages().iter().all(|text| text.to == OWNER && text.body.contains("New chat")));
}

async fn widget_does_not_offer_texts_when_sms_is_disabled(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.wait_until_settled().await;
    enable_offline_replies(deskbell, json!([])).await;
    assert_eq!(chat.set_phone(BORIS).await, Value::Null);
}

async fn blocked_numbers_accept_common_formats(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    for (typed, status) in [
        ("(800) 555-0199", 204),
        ("%2B1 800%2F555.0199", 204),
        ("415 555 0177, 415 555 0178", 422),
        ("0199", 422),
        (OWNER, 409),
    ] {
        assert_eq!(
            admin.send(Method::PUT, &format!("/api/v1/blocked-numbers/{typed}"), None).await.status,
            status,
            "{typed}"
        );
    }
    let listed = &admin.get("/api/v1/blocked-numbers").await["numbers"];
    assert_eq!((&listed[0]["phone"], &listed[1]), (&json!("+18005550199"), &Value::Null));
}
