//! Photos, PDFs, and voice messages. The message is sent before its files upload, and both are deleted with
//! the chat.

use std::time::Duration;

use deskbell_e2e::{
    Chat, ChatLink, Deployment, FirstMessage, Mode, OWNER, SOON, Service, Setup, e2e_tests, eventually,
};
use deskbell_testkit::{PHOTO_LOCATION, S3Server, TcpProxy, photo, shared_servers, wait_until};
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::offline_replies::enable_offline_replies;

const RECORDING: &[u8] = include_bytes!("../../../crates/media/tests/recordings/firefox.webm");
const MINUTE: Duration = Duration::from_secs(60);

e2e_tests! {
    sms_is_sent_before_files_upload,
    upload_survives_dropped_connection_and_crash,
    admin_can_send_and_remove_file,
    link_page_uploads_once_without_javascript,
}

pub fn declared_file(kind: &str) -> Value {
    json!({ "id": Uuid::new_v4(), "kind": kind })
}

pub async fn download(url: &Value) -> reqwest::Response {
    let client = reqwest::Client::builder().no_proxy().build().expect("HTTP client builds");
    client.get(url.as_str().expect("file has a URL")).send().await.expect("chat-api responds")
}

pub async fn start_chat_with_photo(deskbell: &Deployment) -> Chat {
    let file = declared_file("photo");
    let chat =
        deskbell.website.start_chat(FirstMessage::new("").with_files(std::slice::from_ref(&file))).await;
    chat.upload(&deskbell.url(Service::ChatApi), &file, &photo(60, 40))
        .await
        .expect("chat-api responds")
        .assert_success();
    chat
}

pub async fn first_url(chat: &Chat) -> Value {
    chat.messages().await[0]["files"][0]["url"].take()
}

async fn sms_is_sent_before_files_upload(deskbell: &mut Deployment) {
    let url = deskbell.url(Service::ChatApi);
    let mut files = [declared_file("photo"), declared_file("voice")];
    files[1]["duration_ms"] = 6_200.into();
    let chat = deskbell
        .website
        .start_chat(FirstMessage::new("Water under the sink").with_name("Maria").with_files(&files))
        .await;
    let text = deskbell.first_text(OWNER).await.body;
    assert!(text.contains("Maria: (photo, voice 0:06) Water under the sink"), "{text}");
    let phone = ChatLink::open(&ChatLink::find(&text)).await.expect("the link opens");
    assert!(phone.read().await.text.contains("A photo is on its way."));

    assert_eq!(chat.upload(&url, &files[0], b"<html>").await.expect("chat-api responds").status, 415);
    assert!(phone.read().await.text.contains("The photo didn't upload."));
    for status in [201, 200] {
        for (file, bytes) in files.iter().zip([&photo(600, 400), RECORDING]) {
            assert_eq!(chat.upload(&url, file, bytes).await.expect("chat-api responds").status, status);
        }
    }
    let page = phone.read().await.text;
    assert!(
        page.contains(r#"width="400" height="600" alt="Photo from Maria, "#) && page.contains("<audio"),
        "{page}"
    );
    assert_eq!(deskbell.files().len(), 3, "two sizes and a recording");
    assert!(!deskbell.files().iter().any(|file| String::from_utf8_lossy(file).contains(PHOTO_LOCATION)));
    let address = first_url(&chat).await;
    assert!(
        deskbell
            .files()
            .contains(&download(&address).await.bytes().await.expect("download completes").into())
    );
    let admin = deskbell.admin().await;
    let path = format!("/api/v1/conversations/{}", chat.id);
    assert_eq!(admin.get(&path).await["preview"]["body"], "(photo, voice 0:06) Water under the sink");
}

/// Not in `e2e_tests!`, because the checker would report the deleted chats as lost.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn files_are_deleted_with_erased_or_expired_chat() {
    let setup = Setup::standard()
        .with("DESKBELL__RETENTION__CONVERSATIONS_DAYS", "365")
        .with("DESKBELL__RETENTION__SWEEP_INTERVAL_MS", "200");
    let mut deskbell = Deployment::start(Mode::Services, setup).await;
    let erased = start_chat_with_photo(&deskbell).await;
    let _old = start_chat_with_photo(&deskbell).await;
    let database = deskbell.database();
    let address = first_url(&erased).await;
    let path = format!("/api/v1/conversations/{}", erased.id);
    deskbell.admin().await.send(Method::DELETE, &path, None).await.assert_success();
    assert_eq!(download(&address).await.status(), 404);
    wait_until("one row is left", MINUTE, async || database.count("files").await == 1).await;
    assert_eq!(deskbell.files().len(), 2);
    database.execute("UPDATE conversations SET last_message_at = '2001-01-01'").await;
    wait_until("the folder is empty", MINUTE, async || deskbell.files().is_empty()).await;
    deskbell.stop();
}

async fn upload_survives_dropped_connection_and_crash(deskbell: &mut Deployment) {
    let file = declared_file("photo");
    let bytes = photo(400, 300);
    let chat =
        deskbell.website.start_chat(FirstMessage::new("").with_files(std::slice::from_ref(&file))).await;
    let proxy = TcpProxy::start(&deskbell.url(Service::ChatApi)).await;
    let url = proxy.url();
    proxy.throttle(200);
    proxy.break_after(bytes.len() / 2);
    assert!(chat.upload(&url, &file, &bytes).await.is_err());
    deskbell.wait_until_settled().await;

    let sent = proxy.bytes_sent();
    let kill = async {
        wait_until("the upload is in progress", SOON, async || proxy.bytes_sent() > sent).await;
        proxy.pause();
        deskbell.kill9(Service::ChatApi);
        proxy.resume();
    };
    assert!(tokio::join!(chat.upload(&url, &file, &bytes), kill).0.is_err());
    deskbell.start_all().await;
    assert_eq!((deskbell.files().len(), first_url(&chat).await), (0, Value::Null));

    let twice = tokio::join!(chat.upload(&url, &file, &bytes), chat.upload(&url, &file, &bytes));
    let mut statuses =
        [twice.0, twice.1].map(|response| response.expect("chat-api responds").status.as_u16());
    statuses.sort_unstable();
    assert_eq!(statuses, [200, 201]);
    wait_until("one photo in two sizes is left", MINUTE, async || deskbell.files().len() == 2).await;
    assert_eq!(download(&first_url(&chat).await).await.status(), 200);
    assert_eq!(deskbell.texts_to(OWNER).len(), 1);
}

async fn admin_can_send_and_remove_file(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("What would it cost?")).await;
    chat.set_phone("415 555 0101").await;
    let path = format!("/api/v1/conversations/{}", chat.id);
    let mut quote = declared_file("document");
    quote["name"] = "Quote für \"you\".pdf".into();
    admin
        .post(
            &format!("{path}/messages"),
            &json!({ "client_message_id": Uuid::new_v4(), "body": "", "files": [quote] }),
        )
        .await;
    let forged = chat
        .upload(&deskbell.url(Service::ChatApi), &quote, b"%PDF-1.7 Pay me")
        .await
        .expect("chat-api responds");
    assert_eq!(forged.json()["code"], "file_not_found");
    let file = format!("{path}/files/{}", quote["id"].as_str().expect("file has an ID"));
    assert_eq!(admin.put_bytes(&file, b"%PDF-1.7 $80").await.status, 201);
    admin.post(&format!("{path}/send-now"), &json!({})).await;
    assert!(deskbell.first_text("+14155550101").await.body.contains(": (PDF)\n"));

    let address = chat.messages().await[1]["files"][0]["url"].take();
    let response = download(&address).await;
    assert_eq!(
        response.headers()["content-disposition"],
        "attachment; filename*=UTF-8''Quote%20f%C3%BCr%20%22you%22%2Epdf"
    );
    assert_eq!(response.text().await.expect("download completes"), "%PDF-1.7 $80");

    for _twice in 0..2 {
        admin.send(Method::DELETE, &file, None).await.assert_success();
    }
    assert_eq!(admin.put_bytes(&file, b"%PDF-1.7 again").await.json()["state"], "removed");
    assert_eq!(
        chat.messages().await[1]["files"],
        json!([{ "id": quote["id"], "kind": "document", "state": "removed" }])
    );
    assert_eq!(download(&address).await.status(), 404);
    assert_eq!(deskbell.database().count("messages WHERE files LIKE '%Quote%'").await, 0);
    assert_eq!(deskbell.database().count("audit WHERE action = 'conversation.remove_file'").await, 1);
    wait_until("the folder is empty", MINUTE, async || deskbell.files().is_empty()).await;
}

async fn link_page_uploads_once_without_javascript(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Which tap?")).await;
    let phone =
        ChatLink::open(&ChatLink::find(&deskbell.first_text(OWNER).await.body)).await.expect("link opens");
    let form = Uuid::new_v4();
    let tap = photo(60, 40);
    for (files, message) in [
        (
            &[("tap.jpg", &tap[..]), ("x.jpg", b"<html>")][..],
            "Not sent. x.jpg: This file is damaged or isn't supported",
        ),
        (&[("tap.jpg", &tap[..]); 11], "up to 10 files at a time"),
    ] {
        let page = phone.send_files(form, "This tap", files).await.text;
        assert!(page.contains(message) && page.contains("This tap</textarea>"), "{page}");
    }
    assert_eq!((chat.read().await.len(), deskbell.files().len()), (1, 0));
    for _twice in 0..2 {
        assert_eq!(
            phone.send_files(form, "This tap", &[("tap.pdf", &tap), ("price", b"%PDF-1.4")]).await.status,
            303
        );
    }
    let [_, reply] = &chat.messages().await[..] else { panic!("expected exactly one reply") };
    assert_eq!((&reply["files"][0]["width"], &reply["files"][1]["name"]), (&40.into(), &"price.pdf".into()));
    assert_eq!((deskbell.files().len(), &reply["body"]), (3, &"This tap".into()));
    assert_eq!(phone.send_files(Uuid::new_v4(), "Words alone", &[("", b"")]).await.status, 303);
    assert_eq!(chat.messages().await[2]["files"], Value::Null);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backup_and_move_include_files() {
    let mut deskbell =
        Deployment::start(Mode::Embedded, Setup::standard().without("DESKBELL__FILES__STORE")).await;
    let chat = start_chat_with_photo(&deskbell).await;
    let original = download(&first_url(&chat).await).await.bytes().await.unwrap();
    assert!(deskbell.run(&["backup", "copy"]).unwrap().contains("copy.files"));
    deskbell
        .admin()
        .await
        .send(Method::DELETE, &format!("/api/v1/conversations/{}", chat.id), None)
        .await
        .assert_success();
    wait_until("the folder is empty", MINUTE, async || deskbell.files().is_empty()).await;
    start_chat_with_photo(&deskbell).await;
    deskbell.stop();

    let files = deskbell.folder().join("copy.files");
    let moved = deskbell.folder().join("away");
    std::fs::rename(&files, &moved).unwrap();
    assert!(deskbell.run(&["restore", "copy"]).unwrap().contains("Missing attachments: 1."));
    std::fs::rename(moved, files).unwrap();
    assert!(!deskbell.run(&["restore", "copy"]).unwrap().contains("Missing attachments"));
    assert_eq!(deskbell.files().len(), 2, "restore removes the newer photo");

    let target = shared_servers::database();
    let message = deskbell.run(&["move", "--to", target.url()]).unwrap();
    deskbell.use_database(target.url());
    assert!(deskbell.run(&["doctor"]).unwrap_err().contains("attachments, but file storage isn't set up"));
    deskbell.set_env(
        "DESKBELL__FILES__STORE",
        message.split_once("DESKBELL__FILES__STORE=").unwrap().1.lines().next().unwrap(),
    );
    deskbell.start_all().await;
    assert_eq!(download(&first_url(&chat).await).await.bytes().await.unwrap(), original);
    deskbell.stop();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn files_can_be_stored_in_s3() {
    let Some(s3) = S3Server::start() else {
        return eprintln!("skipped: SeaweedFS (weed) is not installed");
    };
    let setup = Setup::standard()
        .with("DESKBELL__FILES__STORE", "s3://photos/miller")
        .with("DESKBELL__FILES__S3_ENDPOINT", &s3.url)
        .with("DESKBELL__FILES__S3_ACCESS_KEY", S3Server::ACCESS_KEY)
        .with("DESKBELL__FILES__S3_SECRET_KEY", "wrong");
    let mut deskbell = Deployment::prepare(Mode::Services, setup).await;
    assert!(deskbell.run(&["doctor"]).unwrap_err().contains("403 Forbidden SignatureDoesNotMatch"));
    deskbell.set_env("DESKBELL__FILES__S3_SECRET_KEY", S3Server::SECRET_KEY);
    deskbell.start_all().await;
    let works =
        async || deskbell.run(&["doctor"]).ok().filter(|message| message.contains("in s3://photos/miller/"));
    eventually("doctor's storage check passes", MINUTE, works).await;

    let chat = start_chat_with_photo(&deskbell).await;
    let address = first_url(&chat).await;
    let whole = download(&address).await.bytes().await.unwrap();
    let client = reqwest::Client::builder().no_proxy().build().unwrap();
    let part = client.get(address.as_str().unwrap()).header("range", "bytes=6-9").send().await.unwrap();
    assert_eq!((&whole[6..10], &part.bytes().await.unwrap()[..]), (&b"JFIF"[..], &b"JFIF"[..]));

    // The row is put back after the sweep, to see whether the bytes are gone too.
    let database = deskbell.database();
    database.execute("CREATE TABLE before AS SELECT * FROM files").await;
    database.execute("UPDATE files SET conversation_id = NULL").await;
    wait_until("the file is swept", MINUTE, async || database.count("files").await == 0).await;
    database.execute("INSERT INTO files SELECT * FROM before").await;
    assert_eq!(download(&address).await.status(), 404);
    assert!(deskbell.run(&["doctor"]).unwrap_err().contains("the latest attachment is missing from s3://"));
    deskbell.stop();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn health_reports_missing_attachments() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    start_chat_with_photo(&deskbell).await;
    deskbell.stop();
    deskbell.set_env("DESKBELL__FILES__STORE", "fiels");
    assert!(deskbell.run(&["backup", "copy"]).unwrap().contains("and not backed up: 1."));
    deskbell.start_all().await;
    let admin = deskbell.admin().await;
    let is_reported = async || {
        admin.get("/api/v1/health").await.to_string().contains("The latest attachment is missing from")
    };
    wait_until("Health reports the missing file", SOON, is_reported).await;
    deskbell.stop();
}
