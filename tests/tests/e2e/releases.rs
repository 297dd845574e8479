//! Backward compatibility of stored data and the API, checked against the release snapshots in
//! `tests/releases`.

mod converted_values;
mod openapi_diff;
mod restore;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use deskbell_e2e::{Admin, Database, Deployment, FirstMessage, Mode, Service, Setup};
use deskbell_testkit::shared_servers;
use flate2::read::GzDecoder;
use serde_json::{Map, Value};
use tempfile::{NamedTempFile, TempPath};

use crate::attachments::download;

/// Data that must survive an upgrade: the table, the columns that the API returns unchanged, and the
/// endpoint.
const PRESERVED_TABLES: [(&str, &[&str], &str); 7] = [
    ("conversations", &["id", "status"], "conversations/{id}"),
    ("messages", &["id", "seq", "body"], "conversations/{id}/messages?limit=200"),
    ("notes", &["id", "body"], "conversations/{id}/notes"),
    ("deliveries", &["id", "kind"], "notifications/deliveries?conversation_id={id}"),
    ("recipients", &["id", "name", "phone", "role"], "notifications/recipients"),
    ("users", &["id", "email", "name", "role"], "users"),
    ("audit", &["id", "action"], "audit?limit=200"),
];

/// Defines a module of tests for each folder in `tests/releases`.
macro_rules! releases {
    ($($module:ident: $folder:literal $(and $extra:ident)?),+ $(,)?) => {
        const RELEASES: &[&str] = &[$($folder),+];

        $(mod $module {
            use super::restore;

            releases!(@ $folder, super::sqlite_data_upgrades_and_moves_to_postgres);
            releases!(@ $folder, super::postgres_data_upgrades);
            releases!(@ $folder, restore::sqlite_backup_restores_to_sqlite);
            releases!(@ $folder, restore::sqlite_backup_restores_to_postgres);
            releases!(@ $folder, restore::postgres_dump_restores);
            $(releases!(@ $folder, super::$extra);)?
        })+
    };
    (@ $folder:literal, $module:ident::$test:ident) => {
        #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
        async fn $test() {
            Box::pin($module::$test(&super::releases_folder().join($folder))).await;
        }
    };
}

releases! {
    format_1: "83f8bf2",
    format_2: "343f5c4" and export_imports,
    v1_0_0: "1.0.0" and export_imports,
    v1_1_0: "1.1.0" and export_imports,
    v1_2_0: "1.2.0" and export_imports,
    v1_3_0: "1.3.0" and export_imports,
    v1_4_0: "1.4.0" and export_imports,
    v1_5_0: "1.5.0" and export_imports,
    v2_0_0: "2.0.0" and export_imports,
    newest: "3.0.0" and export_imports,
}

fn releases_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("releases")
}

#[test]
fn every_release_is_tested() {
    for folder in fs::read_dir(releases_folder()).unwrap() {
        let name = folder.unwrap().file_name();
        assert!(RELEASES.contains(&name.to_str().unwrap()), "add {name:?} to `releases!` as `newest`");
    }
}

/// Decompresses one of the release's text files into a temporary file.
fn unpack(release: &Path, name: &str) -> TempPath {
    let archive = fs::File::open(release.join(format!("{name}.gz"))).expect("the release has this file");
    let mut unpacked = NamedTempFile::with_suffix(name).expect("the temporary folder is writable");
    io::copy(&mut GzDecoder::new(archive), &mut unpacked).expect("the archive is intact");
    unpacked.into_temp_path()
}

fn read_json(file: &Path) -> Value {
    serde_json::from_slice(&fs::read(file).expect("file exists")).expect("valid JSON")
}

fn with_unlimited_retention() -> Setup {
    let keep = |setup: Setup, what| setup.with(&format!("DESKBELL__RETENTION__{what}_DAYS"), "0");
    ["CONVERSATIONS", "DELIVERIES", "AUDIT"].into_iter().fold(Setup::standard(), keep)
}

/// The release's file store, shared by both of its databases. The first release has none.
fn release_files(release: &Path) -> Vec<PathBuf> {
    fs::read_dir(release.join("files")).into_iter().flatten().flatten().map(|file| file.path()).collect()
}

fn install_files(release: &Path, deskbell: &Deployment) {
    let store = deskbell.folder().join("files");
    fs::create_dir_all(&store).expect("the folder is writable");
    for file in release_files(release) {
        fs::copy(&file, store.join(file.file_name().expect("file has a name")))
            .expect("the file is readable");
    }
}

/// Every attachment downloads as one of the release's files. Removes the signed URLs, which change over time.
async fn assert_files_download(release: &Path, pages: &mut [Value]) {
    let mut unclaimed: Vec<_> = release_files(release).iter().flat_map(fs::read).collect();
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

/// A table's rows, by the endpoint that returns them.
type Rows = BTreeMap<String, Vec<Value>>;

/// Call before the current code migrates the tables.
async fn read_tables(database: &Database) -> BTreeMap<&'static str, Rows> {
    let mut stored = BTreeMap::new();
    for (table, columns, path) in PRESERVED_TABLES {
        let chat = if table != "conversations" && path.contains("{id}") { "conversation_id" } else { "id" };
        let mut pairs = vec![format!("'chat', {}", database.id_as_text(chat))];
        pairs.extend(columns.iter().map(|column| match *column {
            "id" => format!("'id', {}", database.id_as_text("id")),
            column => format!("'{column}', {column}"),
        }));
        let from = format!("FROM {table} WHERE {chat} IS NOT NULL ORDER BY id");
        let mut rows = Rows::new();
        for mut row in database.rows::<Map<String, Value>>(&pairs.join(", "), &from).await {
            row["id"] = hyphenated(&row["id"]).into();
            let chat = hyphenated(&row.remove("chat").unwrap_or_default());
            rows.entry(path.replace("{id}", &chat)).or_default().push(row.into());
        }
        assert!(!rows.is_empty(), "the release's {table} is empty");
        stored.insert(table, rows);
    }
    stored
}

fn hyphenated(id: &Value) -> String {
    id.as_str().and_then(|id| id.parse::<uuid::Uuid>().ok()).expect("value is a UUID").to_string()
}

/// Whether any object in `response` has all the fields of `row`.
fn contains_row(response: &Value, row: &Value) -> bool {
    let is_match =
        row.as_object().is_some_and(|row| row.iter().all(|(name, value)| response.get(name) == Some(value)));
    is_match
        || match response {
            Value::Array(items) => items.iter().any(|item| contains_row(item, row)),
            Value::Object(fields) => fields.values().any(|field| contains_row(field, row)),
            _ => false,
        }
}

/// Returns the API responses by table.
async fn assert_api_returns(
    deskbell: &Deployment,
    release: &Path,
    stored: &BTreeMap<&'static str, Rows>,
) -> BTreeMap<&'static str, Value> {
    let admin = Admin::log_in(deskbell.url(Service::AdminApi), &read_json(&release.join("login.json"))).await;
    let mut shown = BTreeMap::new();
    for (&table, rows_by_path) in stored {
        let mut responses = Vec::new();
        for (path, rows) in rows_by_path {
            let response = admin.get(&format!("/api/v1/{path}")).await;
            let missing: Vec<&Value> = rows.iter().filter(|row| !contains_row(&response, row)).collect();
            assert!(missing.is_empty(), "{} of {table} are not shown: {missing:#?}", release.display());
            responses.push(response);
        }
        if table == "messages" {
            assert_files_download(release, &mut responses).await;
        }
        shown.insert(table, Value::Array(responses));
    }
    for settings in ["notifications/settings", "quick-replies", "site"] {
        shown.insert(settings, admin.get(&format!("/api/v1/{settings}")).await);
    }
    shown
}

async fn assert_notifies(deskbell: &Deployment) {
    deskbell.website.start_chat(FirstMessage::new("After the upgrade").urgent()).await;
    let is_texted =
        async || deskbell.twilio.messages().into_iter().find(|text| text.body.contains("After the upgrade"));
    deskbell_e2e::eventually("a recipient is texted", deskbell_e2e::EVENTUALLY, is_texted).await;
}

async fn sqlite_data_upgrades_and_moves_to_postgres(release: &Path) {
    let mut deskbell = Deployment::prepare(Mode::Embedded, with_unlimited_retention()).await;
    fs::copy(release.join("deskbell.sqlite"), deskbell.folder().join("deskbell.sqlite")).unwrap();
    install_files(release, &deskbell);
    let stored = read_tables(&deskbell.database()).await;
    deskbell.run(&["backup", "before-the-upgrade"]).unwrap();
    deskbell.run(&["restore", "before-the-upgrade"]).unwrap();
    let migrations = deskbell.database().count("__diesel_schema_migrations").await;
    deskbell.start_all().await;
    let was_migrated = deskbell.database().count("__diesel_schema_migrations").await > migrations;
    let mut backups = fs::read_dir(deskbell.folder().join("backups")).into_iter().flatten().flatten();
    assert_eq!(
        backups.any(|file| file.file_name().to_string_lossy().contains("before-upgrade")),
        was_migrated
    );
    let on_sqlite = assert_api_returns(&deskbell, release, &stored).await;
    deskbell.stop();

    let target = shared_servers::database();
    deskbell.run(&["move", "--to", target.url()]).unwrap();
    deskbell.use_database(target.url());
    deskbell.start_all().await;
    let on_postgres = assert_api_returns(&deskbell, release, &stored).await;
    for key in ["messages", "notes", "notifications/settings", "quick-replies", "site"] {
        assert_eq!(on_postgres[key], on_sqlite[key], "{key}");
    }
    assert_notifies(&deskbell).await;
    deskbell.stop();
}

async fn postgres_data_upgrades(release: &Path) {
    let database = shared_servers::database();
    let vhost = shared_servers::vhost();
    database.execute_file(&unpack(release, "postgres.sql")).unwrap();
    let stored = read_tables(&Database::from_url(database.url())).await;
    let mut deskbell = Deployment::prepare(
        Mode::Services,
        with_unlimited_retention().with_servers(database.url(), &vhost.url()),
    )
    .await;
    install_files(release, &deskbell);
    deskbell.start_all().await;
    assert_api_returns(&deskbell, release, &stored).await;
    assert_notifies(&deskbell).await;
    deskbell.stop();
}

async fn export_imports(release: &Path) {
    let export = unpack(release, "everything.jsonl");
    let mut chats = 0;
    let mut deskbell = Deployment::start(Mode::Embedded, with_unlimited_retention()).await;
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
    assert!(chats > 0);
}

#[test]
fn api_is_backward_compatible() {
    let current = Path::new(env!("CARGO_MANIFEST_DIR")).join("../web/api-client/openapi");
    for release in RELEASES.iter().map(|name| releases_folder().join(name)) {
        for document in ["chat-api.json", "admin-api.json"] {
            let breaks = openapi_diff::breaking_changes(
                &read_json(&unpack(&release, document)),
                &read_json(&current.join(document)),
            );
            assert!(breaks.is_empty(), "{document} of {}:\n{}", release.display(), breaks.join("\n"));
        }
    }
}
