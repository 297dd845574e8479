//! File validation, limits, and downloads. The e2e tests cover files across all services.

use std::time::Duration;

use deskbell_domain::{Clock as _, FileId};
use deskbell_store::model::file::FileMetadata;
use deskbell_testkit::in_process_service::Database;
use deskbell_testkit::photo;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::harness::{Chat, TestApp, TestResponse, message, token};

const PDF: &[u8] = b"%PDF-1.7 0123456789";
const MP4: &[u8] = b"\0\0\0\x10ftypmp42\0\0\0\0";

fn message_with_files(body: &str, kinds: &[&str]) -> Value {
    let mut request = message(body);
    request["files"] = kinds.iter().map(|kind| json!({ "id": Uuid::new_v4(), "kind": kind })).collect();
    request
}

async fn upload(app: &TestApp, chat: &Chat, file: &Value, bytes: &[u8]) -> TestResponse {
    let path = format!("/api/v1/conversations/{}/files/{}", chat.id, file["id"].as_str().unwrap());
    app.call(Method::PUT, &path, &[("authorization", &chat.authorization())], bytes.to_vec()).await
}

/// Starts a chat with one attachment and uploads it.
async fn start_and_upload(app: &TestApp, kind: &str, bytes: &[u8]) -> (Chat, TestResponse) {
    let request = message_with_files("", &[kind]);
    let chat = app.start_chat(&request).await;
    let response = upload(app, &chat, &request["files"][0], bytes).await;
    (chat, response)
}

fn download_path(file: &Value) -> &str {
    let url = file["url"].as_str().unwrap();
    &url[url.find("/files/").unwrap()..]
}

on_each_database!(retried_message_must_have_same_files);

async fn retried_message_must_have_same_files(app: TestApp) {
    let mut first = message_with_files("", &["photo"]);
    first["visitor_token"] = token('a').into();
    let chat = app.start_chat(&first).await;
    let second = message_with_files("", &["voice", "photo"]);
    assert_eq!((app.start(&first).await.status, app.send(&chat, &second).await.status), (200, 201));
    assert_eq!(app.send(&chat, &second).await.json()["files"][1]["state"], "coming");
    first["files"] = second["files"].clone();
    app.start(&first).await.assert_problem(409, "client_message_id_conflict");
    let mut other = message_with_files("", &["photo"]);
    other["client_message_id"] = second["client_message_id"].clone();
    app.send(&chat, &other).await.assert_problem(409, "client_message_id_conflict");
    for invalid in [
        message_with_files(" ", &[]),
        message_with_files("Many", &["photo"; 11]),
        message_with_files("A program", &["executable"]),
    ] {
        app.send(&chat, &invalid).await.assert_problem(422, "invalid_body");
        app.start(&invalid).await.assert_problem(422, "invalid_body");
    }
}

#[tokio::test]
async fn photo_needs_reply_regardless_of_text() {
    let app = TestApp::on_sqlite().await;
    let chat = app.start_chat(&message("Hello")).await;
    for (kinds, waits) in [(&[][..], false), (&["photo"], true)] {
        app.execute("UPDATE conversations SET waiting_since = NULL, status = 'open'").await;
        app.send(&chat, &message_with_files("Thank you", kinds)).await;
        let conversation = app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap();
        assert_eq!(conversation.waiting_since.is_some(), waits);
    }
}

#[tokio::test]
async fn upload_must_match_declared_file_and_sender() {
    let app = TestApp::on_sqlite().await;
    for (kind, bytes) in [
        ("photo", &b"<html>"[..]),
        ("photo", PDF),
        ("document", &photo(8, 8)),
        ("voice", PDF),
        ("photo", b""),
        ("photo", MP4),
        ("video", b"<svg xmlns="),
        ("audio", b"MZ\x90\0"),
        ("video", &photo(8, 8)),
        ("document", b"BEGIN:VCARD"),
    ] {
        start_and_upload(&app, kind, bytes).await.1.assert_problem(415, "unreadable_file");
    }
    assert_eq!(app.store.file_usage(None).await.unwrap().files, 0);
    let request = message_with_files("", &["document"]);
    let chat = app.start_chat(&request).await;
    let other = app.start_chat(&message("Hi")).await;
    let file = &request["files"][0];
    // Large enough that the upload is still in progress when the server responds.
    upload(&app, &other, file, &PDF.repeat(500_000)).await.assert_problem(404, "file_not_found");
    upload(&app, &Chat { token: other.token, ..chat.clone() }, file, PDF)
        .await
        .assert_problem(404, "conversation_not_found");
    assert_eq!(upload(&app, &chat, file, PDF).await.status, 201);
}

#[tokio::test]
async fn file_url_is_sandboxed_supports_ranges_and_expires() {
    let app = TestApp::on_sqlite().await;
    let (chat, response) = start_and_upload(&app, "document", PDF).await;
    let file = response.json();
    let whole = app.get(download_path(&file)).await;
    assert_eq!((whole.text.as_bytes(), &file["bytes"]), (PDF, &PDF.len().into()));
    for (name, part) in [
        ("content-type", "application/pdf"),
        ("content-disposition", "attachment"),
        ("content-security-policy", "sandbox"),
        ("x-content-type-options", "nosniff"),
        ("cache-control", "private"),
    ] {
        assert!(whole.headers[name].to_str().unwrap().contains(part), "{name}");
    }
    for (range, status, text) in [
        ("bytes=0-1", 206, "%P"),
        ("bytes=17-", 206, "89"),
        ("bytes=-1", 206, "9"),
        ("bytes=18-99", 206, "9"),
    ] {
        let part = app.call(Method::GET, download_path(&file), &[("range", range)], Vec::new()).await;
        assert_eq!((part.status, &*part.text), (status, text));
    }
    assert_eq!(
        app.call(Method::GET, download_path(&file), &[("range", "bytes=19-")], Vec::new()).await.status,
        416
    );
    app.get(&download_path(&file).replace("full", "small")).await.assert_problem(404, "file_not_found");

    app.clock.advance(Duration::from_hours(2));
    let expired = app.get(download_path(&file)).await;
    expired.assert_problem(410, "address_expired");
    assert_eq!(
        expired.headers["access-control-allow-origin"], "*",
        "the widget must be able to read the expiration error"
    );
    assert_eq!(app.get(download_path(&app.messages(&chat).await[0]["files"][0])).await.status, 200);
}

#[tokio::test]
async fn video_audio_and_undecodable_images_are_stored_as_sent() {
    let app = TestApp::on_sqlite().await;
    for (declared, bytes, kind, media_type, disposition) in [
        ("video", MP4, "video", "video/mp4", "inline; filename*=UTF-8''video"),
        ("audio", MP4, "audio", "audio/mp4", "inline; filename*=UTF-8''audio"),
        ("video", b"#!AMR\n", "audio", "audio/amr", "inline; filename*=UTF-8''audio"),
        (
            "photo",
            b"\0\0\0\x10ftypavif\0\0\0\0",
            "document",
            "image/avif",
            "attachment; filename*=UTF-8''photo",
        ),
    ] {
        let file = start_and_upload(&app, declared, bytes).await.1.json();
        assert_eq!((&file["kind"], &file["media_type"]), (&kind.into(), &media_type.into()));
        let download = app.get(download_path(&file)).await;
        assert_eq!(
            (download.text.as_bytes(), download.headers["content-type"].to_str().unwrap()),
            (bytes, media_type)
        );
        assert!(
            download.headers["content-disposition"].to_str().unwrap().starts_with(disposition),
            "{media_type}"
        );
    }
}

#[tokio::test]
async fn video_loses_its_location() {
    let app = TestApp::on_sqlite().await;
    let video = [MP4, b"\0\0\0\x14moov\0\0\0\x0cudta+37."].concat();

    let file = start_and_upload(&app, "video", &video).await.1.json();
    let stored = app.get(download_path(&file)).await.text;
    assert_eq!(stored.as_bytes(), [MP4, b"\0\0\0\x14moov\0\0\0\x0cfree\0\0\0\0"].concat());
}

#[tokio::test]
async fn first_message_can_have_a_large_video_and_an_empty_body_cancels() {
    let app = TestApp::on_sqlite().await;
    let video = [MP4, &vec![0; 80_000_000]].concat();
    assert_eq!(start_and_upload(&app, "video", &video).await.1.json()["bytes"], video.len());
    let (chat, canceled) = start_and_upload(&app, "video", b"").await;
    canceled.assert_problem(415, "unreadable_file");
    assert_eq!(app.messages(&chat).await[0]["files"][0]["refused"], true);
}

#[tokio::test]
async fn cancel_discards_an_upload_that_is_still_running() {
    let app = TestApp::on_sqlite().await;
    let request = message_with_files("", &["video"]);
    let chat = app.start_chat(&request).await;
    let file = &request["files"][0];
    let id = file["id"].as_str().unwrap().parse().unwrap();
    let key = FileId::mint(&*app.clock);
    let running = app.store.announced_file(chat.id.parse().unwrap(), id, None).await.unwrap().unwrap();
    let facts = FileMetadata { media_type: Some("video/mp4".to_owned()), ..FileMetadata::default() };
    app.store.begin_file(key, &running, &facts, app.clock.now()).await.unwrap();
    upload(&app, &chat, file, b"").await;
    assert!(!app.store.attach_file(key, &running, app.clock.now()).await.unwrap());
    assert_eq!(upload(&app, &chat, file, MP4).await.status, 201, "a new attempt is accepted");
}

#[tokio::test]
async fn file_limits_do_not_block_text_messages() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__FILES__MAX_TOTAL_MB", "1")]).await;
    assert_eq!(start_and_upload(&app, "document", &PDF.repeat(60_000)).await.1.status, 201);
    start_and_upload(&app, "document", PDF).await.1.assert_problem(503, "files_full");

    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__CHAT_API__FILES_PER_IP_PER_HOUR", "3")]).await;
    assert_eq!(
        start_and_upload(&app, "document", &PDF.repeat(220_000)).await.1.status,
        201,
        "a large file counts twice"
    );
    let (chat, _) = start_and_upload(&app, "document", PDF).await;
    start_and_upload(&app, "document", PDF).await.1.assert_problem(429, "too_many_requests");
    assert_eq!(app.send(&chat, &message("Still here")).await.status, 201);

    let app = TestApp::on_sqlite().await;
    let (chat, _) = start_and_upload(&app, "document", PDF).await;
    let more = message_with_files("", &["document"]);
    app.execute("UPDATE files SET bytes = 500000000").await;
    app.send(&chat, &more).await;
    upload(&app, &chat, &more["files"][0], PDF).await.assert_problem(409, "chat_files_full");
    assert_eq!(start_and_upload(&app, "document", PDF).await.1.status, 201, "another chat has room");
}

#[tokio::test]
async fn files_are_disabled_without_storage() {
    for (app, is_allowed) in [(TestApp::on_sqlite().await, true), (TestApp::on_postgres().await, false)] {
        assert_eq!(app.get("/api/v1/widget").await.json()["files_allowed"], is_allowed);
        assert_eq!(
            start_and_upload(&app, "document", PDF).await.1.code(),
            if is_allowed { "" } else { "files_off" }
        );
    }
}

#[tokio::test]
async fn daily_quota_spans_chats_and_grows_after_reply() {
    let app = TestApp::with(Database::sqlite(), &[("DESKBELL__CHAT_API__FILE_MB_PER_IP_PER_DAY", "1")]).await;
    let pdf = PDF.repeat(12_000);
    assert_eq!(start_and_upload(&app, "document", &pdf).await.1.status, 201);
    let request = message_with_files("", &["document"; 4]);
    let chat = app.start_chat(&request).await;
    upload(&app, &chat, &request["files"][0], &pdf).await.assert_problem(409, "chat_files_full");

    app.execute("UPDATE conversations SET first_reply_at = created_at").await;
    for (index, status) in [201, 201, 201, 409].into_iter().enumerate() {
        assert_eq!(upload(&app, &chat, &request["files"][index], &pdf).await.status, status);
    }
}

fn position(bytes: &[u8], part: &[u8]) -> usize {
    bytes.windows(part.len()).position(|window| window == part).unwrap()
}

/// A valid recording with 2,000 tags for 2,000 targets, which take about 700 MB to read.
fn webm_with_many_tags() -> Vec<u8> {
    let element = |id: &[u8], body: &[u8]| [id, &(body.len() as u32 | 1 << 28).to_be_bytes(), body].concat();
    let webm = include_bytes!("../../../../crates/media/tests/recordings/chromium.webm");
    let at = position(webm, b"\x73\xc5") + 2;
    let targets = element(b"\x63\xc5", &webm[at + 1..][..usize::from(webm[at] & 127)]).repeat(2_000);
    let tags = element(b"\x67\xc8", &element(b"\x45\xa3", b"A")).repeat(2_000);
    let tags =
        element(b"\x12\x54\xc3\x67", &element(b"\x73\x73", &[element(b"\x63\xc0", &targets), tags].concat()));
    let info = webm[..at].windows(4).rposition(|id| id == b"\x15\x49\xa9\x66").unwrap();
    let segment = b"\x18\x53\x80\x67";
    let cluster = at + position(&webm[at..], b"\x1f\x43\xb6\x75");
    let body = [&webm[info..cluster], &tags, &webm[cluster..]].concat();
    [&webm[..position(webm, segment)], &element(segment, &body)].concat()
}

#[tokio::test]
async fn decoder_exhaustion_does_not_affect_other_uploads() {
    let app = TestApp::on_sqlite().await;
    // The pixels fit in memory, but a progressive JPEG's coefficients double the requirement.
    let mut progressive = photo(8, 8);
    let ordinary = photo(64, 48);
    let webm = webm_with_many_tags();
    let frame = position(&progressive, &[0xff, 0xc0, 0, 17]);
    progressive[frame + 1..frame + 9].copy_from_slice(&[0xc2, 0, 17, 8, 0x15, 0, 0x15, 0]);
    let last_coefficient = position(&progressive, &[0xff, 0xda]) + 12;
    progressive[last_coefficient] = 0;
    let (tags, coefficients, other) = tokio::join!(
        start_and_upload(&app, "voice", &webm),
        start_and_upload(&app, "photo", &progressive),
        start_and_upload(&app, "photo", &ordinary)
    );
    tags.1.assert_problem(415, "unreadable_file");
    coefficients.1.assert_problem(413, "too_many_pixels");
    assert_eq!((other.1.status, &other.1.json()["width"]), (201, &48.into()));
}

#[tokio::test]
async fn missing_or_wrong_file_store_is_not_reported_as_deletion() {
    let database = Database::postgres().await;
    let folder = tempfile::tempdir().unwrap();
    let start =
        async |store: &str| TestApp::with(database.clone(), &[("DESKBELL__FILES__STORE", store)]).await;
    let folder = folder.path().to_str().unwrap();
    let file = start_and_upload(&start(folder).await, "document", PDF).await.1.json();
    for store in ["", &format!("{folder}/other")] {
        let text = start(store).await.get(download_path(&file)).await.text;
        assert!(text.contains("DESKBELL__FILES__STORE") && !text.contains("deleted"), "{text}");
    }
}
