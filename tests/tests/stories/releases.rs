//! Backward compatibility of stored data and the API, checked against the release snapshots in
//! `tests/releases`.

mod openapi;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use deskbell_e2e::{Admin, Database, Deployment, Mode, Opening, Service, Setup};
use deskbell_testkit::shared;
use serde_json::Value;

use crate::files::download;

/// Data that must survive an upgrade: the table, the columns that the API returns unchanged, and the
/// endpoint.
const KEPT: [(&str, &[&str], &str); 7] = [
    ("conversations", &["id", "status"], "conversations/{id}"),
    ("messages", &["id", "seq", "body"], "conversations/{id}/messages?limit=200"),
    ("notes", &["id", "body"], "conversations/{id}/notes"),
    ("deliveries", &["id", "kind"], "notifications/deliveries?conversation_id={id}"),
    ("recipients", &["id", "name", "phone", "role"], "notifications/recipients"),
    ("users", &["id", "email", "name", "role"], "users"),
    ("audit", &["id", "action"], "audit?limit=200"),
];

fn releases() -> Vec<PathBuf> {
    let folders =
        fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("releases")).expect("releases folder exists");
    let releases: Vec<PathBuf> = folders.flatten().map(|folder| folder.path()).collect();
    assert!(!releases.is_empty());
    releases
}

fn read_json(file: &Path) -> Value {
    serde_json::from_slice(&fs::read(file).expect("file exists")).expect("valid JSON")
}

fn forgetting_nothing() -> Setup {
    let keep = |setup: Setup, what| setup.with(&format!("DESKBELL__RETENTION__{what}_DAYS"), "0");
    ["CONVERSATIONS", "DELIVERIES", "AUDIT"].into_iter().fold(Setup::ordinary(), keep)
}

/// The release's file store, shared by both of its databases. The first release has none.
fn files_of(release: &Path) -> Vec<PathBuf> {
    fs::read_dir(release.join("files")).into_iter().flatten().flatten().map(|file| file.path()).collect()
}

fn install_files(release: &Path, deskbell: &Deployment) {
    let store = deskbell.folder().join("files");
    fs::create_dir_all(&store).expect("the folder is writable");
    for file in files_of(release) {
        fs::copy(&file, store.join(file.file_name().expect("file has a name")))
            .expect("the file is readable");
    }
}

/// Every attachment downloads as one of the release's files. Removes the signed URLs, which change over time.
async fn assert_files_download(release: &Path, pages: &mut [Value]) {
    let mut unclaimed: Vec<_> = files_of(release).iter().flat_map(fs::read).collect();
    let stored = unclaimed.len();
    let messages = pages.iter_mut().filter_map(|page| page["messages"].as_array_mut()).flatten();
    for file in messages.filter_map(|message| message.get_mut("files")?.as_array_mut()).flatten() {
        for url in [file["url"].take(), file["small_url"].take()].iter().filter(|url| url.is_string()) {
            let bytes = download(url).await.bytes().await.expect("the download completes");
            let found = unclaimed.iter().position(|stored| *stored == bytes);
            unclaimed
                .swap_remove(found.unwrap_or_else(|| panic!("{file} doesn't download as it was stored")));
        }
    }
    assert_eq!(unclaimed.len(), stored / 2, "only the other database's files are left");
}

/// Reads each table's rows. Call before the current code migrates them.
async fn stored_in(database: &Database) -> BTreeMap<&'static str, Vec<Value>> {
    let mut stored = BTreeMap::new();
    for (table, columns, _) in KEPT {
        let pair = |column: &&str| match *column {
            "id" => format!("'id', {}", database.text_of_id("id")),
            column => format!("'{column}', {column}"),
        };
        let pairs: Vec<String> = columns.iter().map(pair).collect();
        let of_a_chat = if table == "deliveries" { " WHERE conversation_id IS NOT NULL" } else { "" };
        let mut rows: Vec<Value> =
            database.rows(&pairs.join(", "), &format!("FROM {table}{of_a_chat}")).await;
        for row in &mut rows {
            let id: uuid::Uuid = row["id"].as_str().and_then(|id| id.parse().ok()).expect("row has an ID");
            row["id"] = id.to_string().into();
        }
        assert!(!rows.is_empty(), "the release's {table} is empty");
        stored.insert(table, rows);
    }
    stored
}

/// Whether any object in `response` has all the fields of `row`.
fn shows(answer: &Value, row: &Value) -> bool {
    let is_it =
        row.as_object().is_some_and(|row| row.iter().all(|(name, value)| answer.get(name) == Some(value)));
    is_it
        || match answer {
            Value::Array(items) => items.iter().any(|item| shows(item, row)),
            Value::Object(fields) => fields.values().any(|field| shows(field, row)),
            _ => false,
        }
}

/// Returns the API responses by table.
async fn assert_shown(
    deskbell: &Deployment,
    release: &Path,
    stored: &BTreeMap<&str, Vec<Value>>,
) -> BTreeMap<&'static str, Value> {
    let admin = Admin::log_in(deskbell.url(Service::AdminApi), &read_json(&release.join("login.json"))).await;
    let mut shown = BTreeMap::new();
    for (table, _, path) in KEPT {
        let mut answers = Vec::new();
        for chat in stored["conversations"].iter().take(if path.contains("{id}") { usize::MAX } else { 1 }) {
            let path = path.replace("{id}", chat["id"].as_str().unwrap_or_default());
            answers.push(admin.get(&format!("/api/v1/{path}")).await);
        }
        if table == "messages" {
            assert_files_download(release, &mut answers).await;
        }
        let answers = Value::Array(answers);
        let missing: Vec<&Value> = stored[table].iter().filter(|row| !shows(&answers, row)).collect();
        assert!(missing.is_empty(), "{} of {table} are not shown: {missing:#?}", release.display());
        shown.insert(table, answers);
    }
    for settings in ["notifications/settings", "quick-replies", "site"] {
        shown.insert(settings, admin.get(&format!("/api/v1/{settings}")).await);
    }
    shown
}

async fn assert_rings(deskbell: &Deployment) {
    deskbell.website.begin(Opening::saying("After the upgrade").urgent()).await;
    let is_texted =
        async || deskbell.twilio.messages().into_iter().find(|text| text.body.contains("After the upgrade"));
    deskbell_e2e::eventually("a recipient is texted", deskbell_e2e::EVENTUALLY, is_texted).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_a_release_stored_in_sqlite_opens_and_moves() {
    for release in releases() {
        let mut deskbell = Deployment::prepare(Mode::Embedded, forgetting_nothing()).await;
        fs::copy(release.join("deskbell.sqlite"), deskbell.folder().join("deskbell.sqlite")).unwrap();
        install_files(&release, &deskbell);
        let stored = stored_in(&deskbell.database()).await;
        deskbell.run(&["backup", "before-the-upgrade"]).unwrap();
        deskbell.run(&["restore", "before-the-upgrade"]).unwrap();
        deskbell.start_all().await;
        let on_sqlite = assert_shown(&deskbell, &release, &stored).await;
        deskbell.stop();

        let target = shared::database();
        deskbell.run(&["move", "--to", target.url()]).unwrap();
        deskbell.use_database(target.url());
        deskbell.start_all().await;
        let on_postgres = assert_shown(&deskbell, &release, &stored).await;
        for at_rest in ["messages", "notes", "notifications/settings", "quick-replies", "site"] {
            assert_eq!(on_postgres[at_rest], on_sqlite[at_rest], "{at_rest}");
        }
        assert_rings(&deskbell).await;
        deskbell.stop();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_a_release_stored_in_postgresql_opens() {
    for release in releases() {
        let (database, vhost) = (shared::database(), shared::vhost());
        database.execute_file(&release.join("postgres.sql")).unwrap();
        let stored = stored_in(&Database::at(database.url())).await;
        let mut deskbell =
            Deployment::prepare(Mode::Services, forgetting_nothing().on(database.url(), &vhost.url())).await;
        install_files(&release, &deskbell);
        deskbell.start_all().await;
        assert_shown(&deskbell, &release, &stored).await;
        assert_rings(&deskbell).await;
        deskbell.stop();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_released_export_imports() {
    let mut chats = 0;
    for export in
        releases().iter().map(|release| release.join("everything.jsonl")).filter(|file| file.exists())
    {
        let mut deskbell = Deployment::start(Mode::Embedded, forgetting_nothing()).await;
        deskbell.run(&["import", "--settings", export.to_str().unwrap()]).unwrap();
        let admin = deskbell.admin().await;
        for line in fs::read_to_string(export).unwrap().lines() {
            let record: Value = serde_json::from_str(line).unwrap();
            let (Some(id), Some(exported)) = (record["id"].as_str(), record["messages"].as_array()) else {
                continue;
            };
            let page = admin.get(&format!("/api/v1/conversations/{id}/messages")).await;
            for (index, message) in exported.iter().enumerate() {
                let body = page["messages"][index]["body"].as_str().unwrap();
                assert!(body.contains(message["text"].as_str().unwrap()), "{message} became {body}");
            }
            chats += 1;
        }
        deskbell.stop();
    }
    assert!(chats > 0);
}

#[test]
fn every_call_of_a_release_still_works() {
    let today = Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/api-client/openapi");
    for release in releases() {
        for document in ["chat-api.json", "admin-api.json"] {
            let breaks =
                openapi::breaks(&read_json(&release.join(document)), &read_json(&today.join(document)));
            assert!(breaks.is_empty(), "{document} of {}:\n{}", release.display(), breaks.join("\n"));
        }
    }
}
