//! On a disk of 120 MB, the last 50 MB are reserved for the database.

use std::fs;

use deskbell_e2e::{Chat, ChatLink, Deployment, FirstMessage, Mode, OWNER, SOON, Service, Setup};
use deskbell_runtime::disk_space::DiskSpace;
use deskbell_testkit::on_small_disk;
use serde_json::Value;
use tokio::io::AsyncWriteExt as _;
use tokio::net::TcpStream;

use crate::attachments::declared_file;

const DISK_MB: u64 = 120;
const MB: usize = 1_000_000;

fn video(megabytes: usize) -> Vec<u8> {
    [&b"\0\0\0\x10ftypmp42"[..], &vec![0; megabytes * MB]].concat()
}

/// Fills the disk until only this much is free, apart from the reserve.
fn leave_free(deskbell: &Deployment, megabytes: usize) {
    let disk = DiskSpace::at(deskbell.folder()).expect("the disk has a size");
    let available = usize::try_from(disk.free_bytes - disk.reserve_bytes).expect("the disk is small");
    fs::write(deskbell.folder().join("other data"), vec![0; available - megabytes * MB])
        .expect("the data fits");
}

async fn announce_video(deskbell: &Deployment) -> (Chat, Value) {
    let files = [declared_file("video")];
    (deskbell.website.start_chat(FirstMessage::new("Look").with_files(&files)).await, files[0].clone())
}

#[tokio::test(flavor = "multi_thread")]
async fn unfinished_uploads_leave_room_for_chats() {
    on_small_disk(DISK_MB, async || {
        let deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
        let mut stalled = Vec::new();
        for _ in 0..3 {
            let (chat, file) = announce_video(&deskbell).await;
            let head = format!(
                "PUT /api/v1/conversations/{}/files/{} HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {}\r\n\
                 Content-Length: 99000000\r\n\r\n",
                chat.id,
                file["id"].as_str().unwrap(),
                chat.token
            );
            let address = deskbell.url(Service::ChatApi).replace("http://", "");
            let mut upload = TcpStream::connect(address).await.unwrap();
            upload.write_all(&[head.as_bytes(), &video(35)].concat()).await.unwrap();
            stalled.push(upload);
        }
        fs::write(deskbell.folder().join("database growth"), vec![0; 40 * MB]).expect("the reserve is free");
        deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Ada")).await;
        assert!(deskbell.wait_for_texts(OWNER, 4).await[3].body.contains("Ada"));
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_save_leaves_no_partial_file() {
    on_small_disk(DISK_MB, async || {
        let deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
        let (chat, file) = announce_video(&deskbell).await;
        let url = deskbell.url(Service::ChatApi);
        let link = ChatLink::open(&ChatLink::find(&deskbell.first_text(OWNER).await.body)).await.unwrap();
        leave_free(&deskbell, 5);
        // The upload fits, but its stored copy doesn't.
        assert_eq!(chat.upload(&url, &file, &video(3)).await.unwrap().json()["code"], "files_full");
        assert_eq!(deskbell.files().len(), 0);
        let page = link.send_files(uuid::Uuid::new_v4(), "Like this", &[("fix.mp4", &video(3))]).await;
        assert!(format!("{page:?}").contains("Your message was sent, but"), "{page:?}");
        chat.upload(&url, &file, &video(1)).await.unwrap().assert_success();
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn low_space_is_reported_and_then_stops_backups() {
    on_small_disk(DISK_MB, async || {
        let deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
        let admin = deskbell.admin().await;
        for (used_mb, mark, status) in
            [(0, "ok  ", None), (40, "note", Some("warning")), (90, "FAIL", Some("alarm"))]
        {
            fs::write(deskbell.folder().join("other data"), vec![0; used_mb * MB]).unwrap();
            let (Ok(report) | Err(report)) = deskbell.run(&["doctor"]);
            assert!(report.contains(&format!("{mark}  Disk space")), "{report}");
            let health = admin.get("/api/v1/health").await;
            let item = health["words"].as_array().unwrap().iter().find(|item| item["part"] == "disk");
            assert_eq!(item.and_then(|item| item["status"].as_str()), status);
            let backup = deskbell.run(&["backup", "copy.sqlite"]);
            assert_eq!(backup.is_err_and(|error| error.contains("not enough disk space")), mark == "FAIL");
        }
        deskbell.website.start_chat(FirstMessage::new("Hello")).await;
        deskbell.first_text(OWNER).await;
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn old_backups_expire_while_no_new_one_fits() {
    on_small_disk(DISK_MB, async || {
        let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
        deskbell.stop();
        let backups = deskbell.folder().join("nightly");
        fs::create_dir(&backups).unwrap();
        fs::write(backups.join("deskbell-2020-01-01.sqlite"), "older").unwrap();
        fs::write(backups.join("deskbell-2020-01-02.sqlite"), vec![0; 80 * MB]).unwrap();
        deskbell.set_env("DESKBELL__BACKUP__FOLDER", "nightly");
        deskbell.start_all().await;
        deskbell.process(Service::AdminApi).wait_for_line("couldn't back up", SOON);
        let kept: Vec<_> = fs::read_dir(backups).unwrap().map(|file| file.unwrap().file_name()).collect();
        assert_eq!(kept, ["deskbell-2020-01-02.sqlite"]);
    })
    .await;
}

/// An earlier release's database of about 24 MB, on a disk with this much free space.
async fn before_an_upgrade(free_mb: usize) -> Deployment {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::standard()).await;
    let database = deskbell.folder().join("deskbell.sqlite");
    fs::copy(concat!(env!("CARGO_MANIFEST_DIR"), "/releases/2.0.0/deskbell.sqlite"), &database)
        .expect("the release is recorded");
    let padding = 24 * MB as u64 - fs::metadata(database).expect("it was copied").len();
    deskbell.database().execute(&format!("CREATE TABLE padding AS SELECT zeroblob({padding})")).await;

    let free = DiskSpace::at(deskbell.folder()).expect("the disk has a size").free_bytes;
    let other_data = vec![0; usize::try_from(free).expect("the disk is small") - free_mb * MB];
    fs::write(deskbell.folder().join("other data"), other_data).expect("the data fits");
    deskbell
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_before_an_upgrade_may_use_the_reserve() {
    on_small_disk(DISK_MB, async || {
        let deskbell = before_an_upgrade(47).await;

        deskbell.run(&["migrate"]).unwrap();

        assert_eq!(fs::read_dir(deskbell.folder().join("backups")).unwrap().count(), 1);
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_waits_for_its_backup_unless_backups_are_off() {
    on_small_disk(DISK_MB, async || {
        // The copy would fit, but would leave the migration too little.
        let mut deskbell = before_an_upgrade(30).await;
        let migrations = deskbell.database().count("__diesel_schema_migrations").await;

        let error = deskbell.run(&["migrate"]).unwrap_err();
        assert!(
            error.contains("not enough disk space") && error.contains("DESKBELL__BACKUP__DAYS=0"),
            "{error}"
        );
        assert_eq!(deskbell.database().count("__diesel_schema_migrations").await, migrations);

        deskbell.set_env("DESKBELL__BACKUP__DAYS", "0");
        deskbell.run(&["migrate"]).unwrap();
    })
    .await;
}
