//! Inbound MMS from the owner and from customers.

use deskbell_e2e::{Chat, Deployment, FirstMessage, OWNER, SOON, Service, e2e_tests, eventually};
use deskbell_testkit::{PHOTO_LOCATION, photo, wait_until};
use deskbell_twilio_sim::{NewInbound, NewMedia};
use reqwest::Method;
use serde_json::{Value, json};

use crate::attachments::{declared_file, download};
use crate::offline_replies::enable_offline_replies;
use crate::staff_texts::{deliver_sms, sms};

const BORIS: &str = "+14155550101";

e2e_tests! {
    photos_reach_chosen_customer_and_are_deleted_from_twilio,
    unreadable_photos_notify_owner_once,
    customer_mms_is_visible_only_to_staff,
    video_audio_and_cards_reach_the_chat,
    card_is_kept_and_its_words_trigger_nothing,
    teammates_card_is_sent_without_its_notes,
    customer_is_told_when_a_file_is_refused,
    disabling_attachments_blocks_widget_and_mms_files,
}

pub fn media(content_type: &str, bytes: &[u8]) -> NewMedia {
    NewMedia { content_type: content_type.to_owned(), bytes: bytes.to_vec(), late_for: 0 }
}

fn picture(height: u32) -> NewMedia {
    media("image/jpeg", &photo(40, height))
}

/// Waits for all of a message's photos and returns their widths.
async fn widths(message: impl AsyncFn() -> Option<Value>) -> Vec<u64> {
    let widths =
        async || message().await?["files"].as_array()?.iter().map(|file| file["width"].as_u64()).collect();
    eventually("the photos are stored", SOON, widths).await
}

async fn message_at(chat: &Chat, seq: usize) -> Option<Value> {
    chat.messages().await.into_iter().nth(seq - 1)
}

async fn photos_reach_chosen_customer_and_are_deleted_from_twilio(deskbell: &mut Deployment) {
    let ada = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    deskbell.wait_for_texts(OWNER, 1).await;
    let ben = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ben")).await;
    deskbell.wait_for_texts(OWNER, 2).await;

    let pictures = vec![picture(10), NewMedia { late_for: 2, ..picture(20) }, picture(30)];
    deliver_sms(deskbell, NewInbound { media: pictures, times: Some(2), ..sms(OWNER, "") }).await;
    assert!(deskbell.wait_for_texts(OWNER, 3).await[2].body.contains("Text Ben, Ada, or No"));
    deliver_sms(deskbell, sms(OWNER, "Ada")).await;
    deliver_sms(deskbell, NewInbound { media: vec![picture(50)], ..sms(OWNER, "Ada") }).await;
    assert_eq!(widths(async || message_at(&ada, 2).await).await, [10, 20, 30]);
    assert_eq!(widths(async || message_at(&ada, 3).await).await, [50]);
    deliver_sms(deskbell, NewInbound { media: vec![picture(60)], ..sms(OWNER, "Ben: Like this one?") }).await;
    assert_eq!(widths(async || message_at(&ben, 2).await).await, [60]);
    assert_eq!(ben.read().await[1].1, "Like this one?");

    let is_deleted = async || deskbell.twilio.messages().iter().all(|message| message.media == 0);
    wait_until("the media is deleted from Twilio", SOON, is_deleted).await;
    assert_eq!(deskbell.files().len(), 10);
    assert!(!deskbell.files().iter().any(|file| String::from_utf8_lossy(file).contains(PHOTO_LOCATION)));
}

async fn unreadable_photos_notify_owner_once(deskbell: &mut Deployment) {
    let ada = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    let broken = || media("image/jpeg", b"<html>");
    deliver_sms(
        deskbell,
        NewInbound { media: vec![broken(), picture(10), broken()], ..sms(OWNER, "Ada: Like these?") },
    )
    .await;
    // The owner also learns that Ada has left the website, in either order.
    let receipt = "photo not delivered to Ada. Send it in the chat: ";
    let receipts = || deskbell.texts_to(OWNER).iter().filter(|text| text.body.contains(receipt)).count();
    wait_until("the owner is notified", SOON, async || receipts() > 0).await;
    assert_eq!(message_at(&ada, 2).await.expect("reply is stored")["files"][1]["width"], 10);
    let is_settled = async || deskbell.database().count("files WHERE sms_sid IS NOT NULL").await == 0;
    wait_until("all attachments are processed", SOON, is_settled).await;
    deskbell.wait_until_settled().await;
    assert_eq!(receipts(), 1);
}

async fn customer_mms_is_visible_only_to_staff(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("A leak").with_name("Boris")).await;
    chat.set_phone(BORIS).await;
    admin.reply_now(chat.id, "Please send a photo.").await;
    deskbell.first_text(BORIS).await;

    let attached = vec![media("text/html", b"<html>"), picture(10)];
    deliver_sms(deskbell, NewInbound { media: attached, ..sms(BORIS, "Thanks") }).await;
    let path = format!("/api/v1/conversations/{}/messages", chat.id);
    let texted = async || admin.get(&path).await["messages"].get(2).cloned();
    assert_eq!(widths(texted).await, [10]);
    let message = texted().await.expect("message is stored");
    assert_eq!(message["body"], "Thanks (Sent an attachment that can't be displayed)");
    assert_eq!(download(&message["files"][0]["small_url"]).await.status(), 200);
    assert_eq!(
        chat.messages().await[2]["files"],
        Value::Null,
        "hidden from the widget, whose number is unverified"
    );

    deliver_sms(
        deskbell,
        NewInbound { media: vec![NewMedia { late_for: 1_000, ..picture(10) }], ..sms("+14155550102", "") },
    )
    .await;
    let is_notified =
        async || deskbell.texts_to(OWNER).iter().any(|text| text.body.contains("Phone 0102: (photo)"));
    wait_until("the owner is notified before the photo downloads", SOON, is_notified).await;
    assert!(deskbell.first_text("+14155550102").await.body.contains("We'll text you back"));
}

async fn video_audio_and_cards_reach_the_chat(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let video = b"\0\0\0\x10ftyp3gp4\0\0\0\0";
    let map = "https://maps.google.com/?q=37.774900,-122.419400";
    let attached = vec![
        media("text/x-vcard", b"BEGIN:VCARD\r\nGEO:37.7749;-122.4194\r\nEND:VCARD\r\n"),
        media("video/3gpp", video),
        media("audio/amr", b"#!AMR\n"),
        media("image/jpeg", b"II*\0"),
    ];
    deliver_sms(deskbell, NewInbound { media: attached, ..sms(BORIS, "Here") }).await;
    let notification = deskbell.first_text(OWNER).await.body;
    assert!(notification.contains("(photo, video, audio) Here (Location)"), "{notification}");
    let is_deleted = async || deskbell.twilio.messages().iter().all(|message| message.media == 0);
    wait_until("the media is deleted from Twilio", SOON, is_deleted).await;
    let chat = admin.get("/api/v1/conversations").await["conversations"][0]["id"].clone();
    let path = format!("/api/v1/conversations/{}/messages", chat.as_str().expect("the chat exists"));
    let message = admin.get(&path).await["messages"][0].clone();
    assert_eq!(message["body"], format!("Here\n(Location)\u{a0}{map}"));
    let types = [0, 1, 2].map(|index| message["files"][index]["media_type"].clone());
    assert_eq!(types, ["video/3gpp", "audio/amr", "image/tiff"]);
    let downloaded = download(&message["files"][0]["url"]).await.bytes().await.expect("the video downloads");
    assert_eq!(&downloaded[..], video);

    let card = vec![media("text/vcard", b"BEGIN:VCARD\r\nFN:Ada\r\nEND:VCARD\r\n")];
    deliver_sms(deskbell, NewInbound { media: card, ..sms(BORIS, "Please stop") }).await;
    let stored_card = async || {
        Some(admin.get(&path).await["messages"][1].clone()).filter(|text| text["files"][0]["state"] == "here")
    };
    let message = eventually("the card is stored as a file", SOON, stored_card).await;
    assert_eq!(
        (&message["body"], &message["files"][0]["media_type"]),
        (&json!("(Opted out of texts) Please stop"), &json!("text/vcard"))
    );
}

async fn card_is_kept_and_its_words_trigger_nothing(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let card =
        b"BEGIN:VCARD\r\nFN:Gas Leak Emergency\r\nORG:Unsubscribe\r\nNOTE:Gate code 4411\r\nEND:VCARD\r\n";
    let with_card = |text| NewInbound { media: vec![media("text/vcard", card)], ..sms(BORIS, text) };
    deliver_sms(deskbell, with_card("")).await;
    let notification = deskbell.first_text(OWNER).await.body;
    assert!(notification.contains("New chat from Phone 0101: (Contact) Gas Leak"), "{notification}");
    let receipt = deskbell.first_text(BORIS).await.body;
    assert!(receipt.contains("We'll text you back"), "no opt-out and no safety advice: {receipt}");

    let is_deleted = async || deskbell.twilio.messages().iter().all(|message| message.media == 0);
    wait_until("the card is deleted from Twilio", SOON, is_deleted).await;
    assert_eq!(deskbell.files(), [card]);
    let chat = admin.get("/api/v1/conversations").await["conversations"][0]["id"].clone();
    let path = format!("/api/v1/conversations/{}/messages", chat.as_str().expect("the chat exists"));
    let message = admin.get(&path).await["messages"][0].clone();
    assert!(message["body"].to_string().contains("Gate code 4411"), "{message}");
    assert_eq!(download(&message["files"][0]["url"]).await.status(), 200);

    deliver_sms(deskbell, with_card("(Location) basement, burst pipe")).await;
    let is_urgent = async || deskbell.texts_to(OWNER).iter().any(|text| text.body.contains("URGENT"));
    wait_until("the customer's own words make the chat urgent", SOON, is_urgent).await;
}

async fn teammates_card_is_sent_without_its_notes(deskbell: &mut Deployment) {
    let chat =
        deskbell.website.start_chat(FirstMessage::new("Do you know an electrician?").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    let card = media("text/vcard", b"BEGIN:VCARD\r\nFN:Joe\r\nNOTE:Pays late\r\nTEL:555\r\nEND:VCARD\r\n");
    deliver_sms(deskbell, NewInbound { media: vec![card, picture(10)], ..sms(OWNER, "Ada: Try him") }).await;
    assert_eq!(widths(async || message_at(&chat, 2).await).await, [10], "only the photo is attached");
    assert_eq!(chat.read().await[1].1, "Try him\n(Contact)\u{a0}Joe, 555");
}

async fn customer_is_told_when_a_file_is_refused(deskbell: &mut Deployment) {
    enable_offline_replies(deskbell, json!(["text"])).await;
    let refusals =
        || deskbell.texts_to(BORIS).iter().filter(|text| text.body.contains("couldn't open a file")).count();
    // The first is refused by its type, and the second only once it's downloaded.
    for (count, media_type) in [(1, "image/svg+xml"), (2, "video/mp4")] {
        deliver_sms(deskbell, NewInbound { media: vec![media(media_type, b"<svg/>")], ..sms(BORIS, "Look") })
            .await;
        wait_until("the customer is told", SOON, async || refusals() == count).await;
    }
    deliver_sms(deskbell, sms(BORIS, "It's a leak")).await;
    wait_until("the text is stored", SOON, async || deskbell.database().count("messages").await == 3).await;
    deskbell.wait_until_settled().await;
    assert_eq!(
        (refusals(), deskbell.texts_to(BORIS).len()),
        (2, 2),
        "no receipt claims that the file arrived"
    );
}

async fn disabling_attachments_blocks_widget_and_mms_files(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let mut site = admin.get("/api/v1/site").await;
    site["widget"]["files_allowed"] = false.into();
    admin.send(Method::PUT, "/api/v1/site", Some(&site)).await.assert_success();
    let is_disabled = async || {
        deskbell.website.get("/api/v1/widget").await.is_ok_and(|info| info.json()["files_allowed"] == false)
    };
    wait_until("the widget has attachments disabled", SOON, is_disabled).await;
    let file = [declared_file("photo")];
    let chat =
        deskbell.website.start_chat(FirstMessage::new("From a window that was open").with_files(&file)).await;
    let rejected = chat
        .upload(&deskbell.url(Service::ChatApi), &file[0], &photo(8, 8))
        .await
        .expect("chat-api responds");
    assert_eq!(rejected.json()["code"], "files_off");
    deskbell.first_text(OWNER).await;
    deliver_sms(deskbell, NewInbound { media: vec![picture(10)], ..sms(BORIS, "") }).await;
    assert!(deskbell.wait_for_texts(OWNER, 2).await[1].body.contains("Sent an attachment"));
    let card = vec![media("text/vcard", b"BEGIN:VCARD\r\nFN:Ada\r\nEND:VCARD\r\n")];
    deliver_sms(deskbell, NewInbound { media: card, ..sms("+14155550102", "") }).await;
    let notification = deskbell.wait_for_texts(OWNER, 3).await.remove(2).body;
    assert!(notification.contains("(Contact) Ada") && !notification.contains("(Sent"), "{notification}");
    let at_twilio: usize = deskbell.twilio.messages().iter().map(|message| message.media).sum();
    assert_eq!(at_twilio, 2, "Twilio keeps the only copies");
    assert_eq!(deskbell.database().count("files WHERE refused_at IS NULL").await, 0);
}
