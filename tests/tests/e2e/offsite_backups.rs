//! Off-site backups, against a real S3 server.

use std::fs;
use std::time::Duration;

use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{Deployment, EVENTUALLY, FirstMessage, Mode, Setup};
use deskbell_files::Storage;
use deskbell_offsite::{OffsiteBackups, Source, SourceDatabase};
use deskbell_runtime::settings::{Bucket, FileLocation};
use deskbell_store::{Store, StoreOptions};
use deskbell_testkit::{S3Fault, S3Server, on_small_disk, start_s3_proxy, wait_until};
use serde_json::Value;

use crate::attachments::{download, first_url, start_chat_with_photo};

const URL: &str = "s3://backups/bright homes";
const BUSY: S3Fault = S3Fault::Error { status: 503, code: "SlowDown", message: "Try again" };
const CAPPED: S3Fault =
    S3Fault::Error { status: 403, code: "AccessDenied", message: "Download cap exceeded" };

/// A stopped installation with two chats, one photo, and its first nightly upload.
struct Site {
    deskbell: Deployment,
    bucket: Bucket,
    objects: Storage,
    /// This database's folder in the bucket.
    folder: String,
    s3: S3Server,
}

impl Site {
    async fn new() -> Option<Self> {
        let Some(s3) = S3Server::start() else {
            eprintln!("skipped: SeaweedFS (weed) is not installed");
            return None;
        };
        let bucket = Bucket {
            endpoint: s3.url.parse().expect("valid URL"),
            region: "us-east-1".to_owned(),
            name: "backups".to_owned(),
            prefix: "bright homes/".to_owned(),
            access_key: S3Server::ACCESS_KEY.to_owned(),
            secret_key: S3Server::SECRET_KEY.into(),
        };
        let objects = Storage::open(FileLocation::Bucket(Box::new(bucket.clone()))).expect("valid bucket");
        wait_until("the bucket exists", EVENTUALLY, async || {
            objects.write("unrelated", vec![0]).await.is_ok()
        })
        .await;

        let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
        start_chat_with_photo(&deskbell).await;
        deskbell.website.start_chat(FirstMessage::new("It's \"dripping\" 💧")).await;
        let admin = deskbell.admin().await;
        let health = async || admin.get("/api/v1/health").await.to_string();
        assert!(health().await.contains("There is no off-site backup"));
        deskbell.stop();
        deskbell.set_env("DESKBELL__BACKUP__STORE", URL);
        deskbell.set_env("DESKBELL__BACKUP__S3_ENDPOINT", &s3.url);
        deskbell.set_env("DESKBELL__BACKUP__S3_ACCESS_KEY", S3Server::ACCESS_KEY);
        deskbell.set_env("DESKBELL__BACKUP__S3_SECRET_KEY", S3Server::SECRET_KEY);
        deskbell.start_all().await;
        wait_until("Health shows the upload", EVENTUALLY, async || {
            health().await.contains("off-site backup is less than an hour old")
        })
        .await;
        deskbell.stop();
        let folder = objects.list("").await.expect("listing succeeds").folders.remove(0);
        Some(Self { deskbell, bucket, objects, folder, s3 })
    }

    fn lose_disk(&self) {
        fs::remove_dir_all(self.deskbell.folder()).expect("the folder exists");
        fs::create_dir(self.deskbell.folder()).expect("the folder can be created");
    }

    /// Every message and attachment.
    async fn contents(&self) -> (Vec<Value>, Vec<Vec<u8>>) {
        let mut files = self.deskbell.files();
        files.sort();
        let columns = "'chat', hex(conversation_id), 'body', body, 'files', files";
        (self.deskbell.database().rows(columns, "FROM (SELECT * FROM messages ORDER BY id)").await, files)
    }

    async fn keys(&self, kind: &str) -> Vec<String> {
        let folder = format!("{}/{kind}/", self.folder);
        let names = self.objects.list(&folder).await.expect("listing succeeds").sizes.into_keys();
        names.map(|name| format!("{folder}{name}")).collect()
    }

    /// Overwrites the last object of a kind, keeping its size.
    async fn damage(&self, kind: &str) {
        let folder = format!("{}/{kind}/", self.folder);
        let mut sizes = self.objects.list(&folder).await.expect("listing succeeds").sizes;
        let (name, bytes) = sizes.pop_last().expect("an object exists");
        self.objects.write(&(folder + &name), vec![7; bytes as usize]).await.expect("write succeeds");
    }

    async fn upload_on_days(&self, days: impl IntoIterator<Item = u64>) {
        let database = self.deskbell.folder().join("deskbell.sqlite");
        let source = Source {
            store: Store::open(&StoreOptions::new(format!("sqlite://{}", database.display())))
                .expect("valid URL"),
            files: Storage::open(FileLocation::Folder(self.deskbell.folder().join("files"))).ok(),
            database: SourceDatabase::Sqlite(database),
        };
        let backups = OffsiteBackups::open(self.bucket.clone()).expect("valid bucket");
        let now = SystemClock.now();
        for day in days {
            backups.upload(&source, now.plus(Duration::from_hours(24 * day))).await.expect("upload succeeds");
        }
    }

    /// The endpoint ends in the bucket's name, as Cloudflare R2 shows it.
    async fn fail_requests(&mut self, choose: impl FnMut(&str) -> Option<S3Fault> + Send + 'static) {
        let url = start_s3_proxy(&self.s3.url, choose).await;
        self.deskbell.set_env("DESKBELL__BACKUP__S3_ENDPOINT", &format!("{url}/backups/"));
    }

    fn restore_first_backup(&self) -> Result<String, String> {
        let list = self.deskbell.run(&["restore", URL, "--list"])?;
        let id =
            list.split_whitespace().find(|word| word.starts_with(&self.folder)).expect("a backup is listed");
        self.deskbell.run(&["restore", URL, "--backup", id])
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn lost_disk_is_restored_from_the_bucket() {
    let Some(mut site) = Site::new().await else { return };
    let before = site.contents().await;
    assert_eq!([before.0.len(), before.1.len()], [2, 2]);
    site.lose_disk();
    site.deskbell.run(&["restore", URL]).unwrap();
    assert_eq!(site.contents().await, before);
    site.deskbell.start_all().await;
    assert!(site.deskbell.run(&["doctor"]).unwrap().contains("accepts backups"));
}

#[tokio::test(flavor = "multi_thread")]
async fn attachments_in_s3_are_backed_up_too() {
    let Some(mut site) = Site::new().await else { return };
    site.deskbell.set_env("DESKBELL__FILES__STORE", "s3://backups/lost");
    site.deskbell.set_env("DESKBELL__FILES__S3_ENDPOINT", &site.s3.url);
    site.deskbell.set_env("DESKBELL__FILES__S3_ACCESS_KEY", S3Server::ACCESS_KEY);
    site.deskbell.set_env("DESKBELL__FILES__S3_SECRET_KEY", S3Server::SECRET_KEY);
    site.deskbell.start_all().await;
    let chat = start_chat_with_photo(&site.deskbell).await;
    let photo =
        async || download(&first_url(&chat).await).await.error_for_status().unwrap().bytes().await.unwrap();
    let original = photo().await;
    site.deskbell.run(&["backup", "--upload"]).unwrap();
    site.deskbell.stop();
    site.lose_disk();
    site.deskbell.set_env("DESKBELL__FILES__STORE", "s3://backups/new");
    site.deskbell.run(&["restore", URL]).unwrap();
    site.deskbell.start_all().await;
    assert_eq!(photo().await, original);
}

#[tokio::test(flavor = "multi_thread")]
async fn empty_new_server_neither_prunes_nor_hides_good_backups() {
    let Some(site) = Site::new().await else { return };
    let before = site.contents().await;
    site.lose_disk();
    site.deskbell.run(&["migrate"]).unwrap();
    site.upload_on_days(1..=32).await;
    assert!(site.deskbell.run(&["restore", URL]).unwrap_err().contains("fewer chats"));
    site.restore_first_backup().unwrap();
    assert_eq!(site.contents().await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_upload_and_damaged_objects_cost_no_good_backup() {
    let Some(mut site) = Site::new().await else { return };
    let before = site.contents().await;
    site.fail_requests(|request| request.starts_with("PUT").then_some(S3Fault::CutOff)).await;
    site.deskbell.run(&["backup", "--upload"]).unwrap_err();
    assert_eq!(site.keys("manifests").await.len(), 1);
    site.deskbell.set_env("DESKBELL__BACKUP__S3_ENDPOINT", &site.s3.url);

    site.deskbell.run(&["backup", "--upload"]).unwrap();
    site.damage("databases").await;
    assert!(site.deskbell.run(&["restore", URL]).unwrap_err().contains("choose another backup"));
    assert_eq!(site.contents().await, before);
    site.damage("manifests").await;
    site.lose_disk();
    assert!(site.deskbell.run(&["restore", URL]).unwrap().contains("manifest is damaged"));
    assert_eq!(site.contents().await, before);

    site.damage("files").await;
    site.lose_disk();
    assert!(site.restore_first_backup().unwrap().contains("it's missing or damaged"));
    assert_eq!(site.contents().await.0, before.0);
}

#[tokio::test(flavor = "multi_thread")]
async fn damaged_attachment_is_repaired_within_a_month() {
    let Some(site) = Site::new().await else { return };
    let before = site.contents().await;
    site.damage("files").await;
    site.upload_on_days(1..=30).await;
    site.lose_disk();
    site.restore_first_backup().unwrap();
    assert_eq!(site.contents().await, before);
}

#[tokio::test(flavor = "multi_thread")]
async fn deleted_attachment_stays_until_its_last_backup_expires() {
    let Some(site) = Site::new().await else { return };
    site.deskbell.database().execute("DELETE FROM files").await;
    site.upload_on_days([1, 1].into_iter().chain(2..=29)).await;
    assert_eq!(site.keys("files").await.len(), 2);
    site.upload_on_days([400, 401]).await;
    assert_eq!(site.keys("files").await.len(), 0);
    assert_eq!([site.keys("manifests").await.len(), site.keys("databases").await.len()], [30, 30]);
}

#[tokio::test(flavor = "multi_thread")]
async fn full_disk_fails_cleanly() {
    on_small_disk(300, async || {
        let Some(site) = Site::new().await else { return };
        let before = site.contents().await;
        let filler = site.deskbell.folder().join("filler");
        let free = deskbell_runtime::disk_space::DiskSpace::at(site.deskbell.folder()).unwrap().free_bytes;
        fs::write(&filler, vec![1; free as usize - 20_000_000]).unwrap();
        for command in [["backup", "--upload"], ["restore", URL]] {
            assert!(site.deskbell.run(&command).unwrap_err().contains("not enough disk space"));
        }
        assert_eq!(site.contents().await, before);
        site.lose_disk();
        site.deskbell.run(&["restore", URL]).unwrap();
        assert_eq!(site.contents().await, before);
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn backup_and_restore_finish_while_requests_keep_failing() {
    const LOCKED: S3Fault =
        S3Fault::Error { status: 400, code: "InvalidRequest", message: "Object Lock needs a checksum" };
    let Some(mut site) = Site::new().await else { return };
    let before = site.contents().await;
    for (every, fault) in [(2, BUSY), (2, S3Fault::CutOff), (10, BUSY)] {
        let mut count = 0;
        site.fail_requests(move |request| {
            count += 1;
            let lacks_checksum = request.starts_with("PUT") && !request.contains("content-md5: ");
            if lacks_checksum { Some(LOCKED) } else { (count % every == 0).then_some(fault) }
        })
        .await;
        let uploaded = site.deskbell.run(&["backup", "--upload"]).unwrap();
        site.lose_disk();
        let output = uploaded + &site.deskbell.run(&["restore", URL]).unwrap();
        assert!(!output.contains("couldn't read"), "{output}");
        assert_eq!(site.contents().await, before);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn archived_objects_are_reported_and_block_nothing() {
    const ARCHIVED: S3Fault =
        S3Fault::Error { status: 403, code: "InvalidObjectState", message: "It's in the archive" };
    let Some(mut site) = Site::new().await else { return };
    let before = site.contents().await;
    site.fail_requests(|request| request.contains("manifests/000001").then_some(ARCHIVED)).await;
    assert!(site.deskbell.run(&["backup", "--upload"]).unwrap().contains("in the archive"));
    assert!(site.deskbell.run(&["doctor"]).unwrap().contains("some files couldn't be read"));

    let is_archived = |request: &str| request.contains("manifests/000001") || request.contains(".full?");
    site.fail_requests(move |request| is_archived(request).then_some(ARCHIVED)).await;
    site.lose_disk();
    assert_eq!(site.deskbell.run(&["restore", URL]).unwrap().matches("in the archive").count(), 2);
    assert_eq!(site.contents().await.0, before.0);
}

#[tokio::test(flavor = "multi_thread")]
async fn unavailable_backup_is_not_passed_over_for_an_older_one() {
    let Some(mut site) = Site::new().await else { return };
    site.upload_on_days([1]).await;
    site.fail_requests(|request| request.contains("manifests/000002").then_some(BUSY)).await;
    site.lose_disk();

    let error = site.deskbell.run(&["restore", URL]).unwrap_err();
    assert!(error.contains("choose one with --backup ID"), "{error}");
    assert!(!site.deskbell.folder().join("deskbell.sqlite").exists());

    let older = site.keys("manifests").await[0].replace("manifests/", "").replace(".json", "");
    site.deskbell.run(&["restore", URL, "--backup", &older]).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn download_cap_stops_a_restore_that_can_then_continue_or_go_on() {
    let Some(mut site) = Site::new().await else { return };
    let before = site.contents().await;
    let is_photo = |request: &str| request.contains(".full?");
    let is_thumbnail = move |request: &str| request.contains("/files/") && !is_photo(request);

    site.lose_disk();
    site.fail_requests(move |request| is_thumbnail(request).then_some(CAPPED)).await;
    let error = site.deskbell.run(&["restore", URL]).unwrap_err();
    assert!(error.contains("after 1 of 2") && error.contains("cap exceeded"), "{error}");

    // The photo can't be downloaded again, so it has to be the one from the first attempt.
    site.fail_requests(move |request| is_photo(request).then_some(CAPPED)).await;
    site.deskbell.run(&["restore", URL]).unwrap();
    assert_eq!(site.contents().await, before);

    site.lose_disk();
    let error = site.deskbell.run(&["restore", URL]).unwrap_err();
    let (_, command) = error.split_once("`deskbell restore ").expect("the error names a command");
    let (file, _) = command.split_once('`').unwrap();
    site.fail_requests(|request| request.contains("/databases/").then_some(CAPPED)).await;
    site.deskbell.run(&["restore", URL]).expect_err("this attempt must not cost the first one's database");
    assert!(site.deskbell.run(&["restore", file]).unwrap().contains("Missing attachments: 1."));
    assert_eq!(site.contents().await.0, before.0);
    assert!(!site.deskbell.folder().join("deskbell-download").exists());
}
