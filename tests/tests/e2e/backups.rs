//! Backup, restore, and migration to PostgreSQL, with 100,000 messages and ongoing traffic.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

use deskbell_e2e::{
    Database, Deployment, EVENTUALLY, FirstMessage, Load, Mode, OWNER, SOON, Service, Setup, eventually,
};
use deskbell_testkit::{postgres_program, shared_servers};
use serde_json::Value;
use uuid::Uuid;

const OLD_MESSAGES: u64 = 100_000;
const SEED_SQL: &str = "BEGIN IMMEDIATE; \
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 1000) \
    INSERT INTO conversations (id, start_client_message_id, token_hash, status, created_at, last_seq, last_message_at, unassigned_repeat) \
    SELECT randomblob(16), randomblob(16), randomblob(32), 'closed', unixepoch() * 1000000, 100, unixepoch() * 1000000, 0 FROM numbers; \
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 100) \
    INSERT INTO messages (conversation_id, seq, id, author, client_message_id, body, created_at) \
    SELECT id, n, randomblob(16), 'agent', randomblob(16), 'It''s \"fixed\" \\ 💧' || char(10) || n, created_at FROM conversations, numbers; \
    COMMIT";
const INTACT: &str = "messages WHERE body LIKE 'It''s \"fixed\" _ 💧_' || seq";

async fn start_seeded_with_load() -> (Deployment, Load) {
    let deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    deskbell.admin().await.change_settings(|settings| settings["daily_cap_segments"] = 100_000.into()).await;
    deskbell.database().execute(SEED_SQL).await;
    let load = Load::start(&deskbell.website, deskbell.ledger(), 2);
    load.wait_for_acks(10).await;
    (deskbell, load)
}

fn acknowledged(deskbell: &Deployment) -> BTreeSet<Uuid> {
    let sent = deskbell.ledger().sent().into_iter();
    sent.filter(|message| message.acknowledged.is_some()).map(|message| message.client_message_id).collect()
}

/// Asserts that the database has the seeded messages and `messages`, and no partially copied chat.
async fn assert_complete(database: &Database, messages: &BTreeSet<Uuid>) {
    let id = format!("'id', {}", database.id_as_text("client_message_id"));
    let rows: Vec<Value> = database.rows(&id, "FROM messages WHERE author = 'visitor'").await;
    let stored: BTreeSet<Uuid> = rows.iter().filter_map(|row| row["id"].as_str()?.parse().ok()).collect();
    assert_eq!(messages.difference(&stored).count(), 0, "acknowledged messages are missing");
    assert_eq!(database.count(INTACT).await, OLD_MESSAGES);
    let partial = "conversations WHERE last_seq <> (SELECT count(*) FROM messages WHERE conversation_id = conversations.id)";
    assert_eq!(database.count(partial).await, 0);
}

async fn epoch(database: &Database) -> Value {
    database.rows("'epoch', value", "FROM settings WHERE section = 'epoch'").await.remove(0)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backup_taken_under_load_can_be_restored() {
    let (mut deskbell, load) = start_seeded_with_load().await;
    let before = acknowledged(&deskbell);
    let first_epoch = epoch(&deskbell.database()).await;
    deskbell.run(&["backup", "copy.sqlite"]).unwrap();
    load.stop().await;
    let late = deskbell.website.start_chat(FirstMessage::new("After the backup")).await;
    let error = deskbell.run(&["restore", "copy.sqlite"]).unwrap_err();
    assert!(error.contains("stop it first"), "{error}");

    deskbell.kill9(Service::ChatApi);
    deskbell.run(&["restore", "copy.sqlite"]).unwrap();
    deskbell.start_all().await;
    assert_complete(&deskbell.database(), &before).await;
    assert_ne!(epoch(&deskbell.database()).await, first_epoch);
    assert!(late.try_send(Uuid::new_v4(), "Still there?").await.is_err());
    deskbell.website.start_chat(FirstMessage::new("After the restore")).await;
    let is_texted =
        async || deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("After the restore"));
    eventually("the owner is texted", EVENTUALLY, is_texted).await;
    deskbell.stop();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn move_to_postgres_and_backup_preserve_data() {
    let (mut deskbell, load) = start_seeded_with_load().await;
    let target = shared_servers::database();
    let before = acknowledged(&deskbell);
    let owner = deskbell.admin().await;
    let move_args = ["move", "--to", target.url()];
    let trial = deskbell.run(&move_args).unwrap();
    assert!(trial.contains("stop Deskbell and run this command again"), "{trial}");
    assert_complete(&Database::from_url(target.url()), &before).await;

    load.wait_for_acks(10).await;
    deskbell.stop();
    let output = deskbell.run(&move_args).unwrap();
    let messages = deskbell.database().count("messages").await;
    assert!(
        output.contains(&format!("{messages:>10} {messages:>10}")) && output.contains("Set DATABASE_URL"),
        "{output}"
    );
    let sqlite = format!("sqlite://{}", deskbell.folder().join("deskbell.sqlite").display());
    deskbell.use_database(target.url());
    deskbell.start_all().await;
    load.wait_for_acks(10).await;
    assert_eq!(owner.get("/api/v1/me").await["role"], "admin", "sessions survive the move");

    let again = deskbell.command("deskbell").args(move_args).env("DATABASE_URL", sqlite).output().unwrap();
    assert!(String::from_utf8_lossy(&again.stderr).contains("won't overwrite it"), "{again:?}");
    back_up_and_restore_postgresql(&deskbell, target.url()).await;
    load.stop().await;
    // The checker would flag the seeded chats for having no notices. Deleting them can deadlock with a running
    // server.
    deskbell.stop();
    deskbell.database().execute("DELETE FROM conversations WHERE status = 'closed'").await;
    deskbell.start_all().await;
    deskbell.wait_until_settled().await;
    deskbell.check_invariants().await;
    deskbell.stop();
}

/// Follows deploy/postgres/README.md.
async fn back_up_and_restore_postgresql(deskbell: &Deployment, url: &str) {
    let before = acknowledged(deskbell);
    let restored = shared_servers::database();
    let hint = deskbell.run(&["backup", "copy"]).expect_err("backup refers to pg_dump");
    let dump = ["--format=custom", "--no-privileges", "--file=deskbell.dump"];
    assert!(hint.contains(&format!("pg_dump {}", dump.join(" "))), "{hint}");
    let restore = ["--exit-on-error", "--no-owner", "deskbell.dump"];
    for (program, arguments, url) in [("pg_dump", dump, url), ("pg_restore", restore, restored.url())] {
        let mut command = postgres_program(program).expect("program is installed");
        let status = command.args(["--dbname", url]).args(arguments).current_dir(deskbell.folder()).status();
        assert!(status.expect("program runs").success(), "{program}");
    }
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../deploy/postgres/restored.sql");
    restored.execute_file(&script).expect("script succeeds");
    let restored = Database::from_url(restored.url());
    assert_complete(&restored, &before).await;
    assert_ne!(epoch(&restored).await, epoch(&deskbell.database()).await);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backups_run_automatically_and_stale_copies_are_detected() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let admin = deskbell.admin().await;
    eventually("Health reports the backup's age", SOON, async || {
        admin
            .get("/api/v1/health")
            .await
            .to_string()
            .contains("The last backup is less than an hour old")
            .then_some(())
    })
    .await;
    let file = deskbell.folder().join("deskbell.sqlite");
    let copy = deskbell.folder().join("by-hand");
    deskbell.website.start_chat(FirstMessage::new("Copied by hand")).await;
    eventually("a manual copy contains the message", EVENTUALLY, async || {
        fs::copy(&file, &copy).unwrap();
        String::from_utf8_lossy(&fs::read(&copy).unwrap()).contains("Copied by hand").then_some(())
    })
    .await;

    deskbell.website.start_chat(FirstMessage::new("Only in the log")).await;
    deskbell.kill9(Service::ChatApi);
    let nightly = fs::read_dir(deskbell.folder().join("backups")).unwrap().next().unwrap().unwrap().path();
    fs::copy(&nightly, &file).unwrap();
    for command in ["run", "doctor", "migrate"] {
        let error = deskbell.run(&[command]).unwrap_err();
        assert!(error.contains("is an older copy"), "{command}: {error}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn missing_database_is_not_replaced_while_its_backups_exist() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let backups = deskbell.folder().canonicalize().unwrap().join("backups");
    let nightly = eventually("the first backup is made", SOON, async || {
        let mut files = fs::read_dir(&backups).ok()?.flatten().map(|file| file.path());
        files.find(|file| file.extension().is_some_and(|extension| extension == "sqlite"))
    })
    .await;
    deskbell.stop();
    let file = deskbell.folder().join("deskbell.sqlite");
    fs::remove_file(&file).unwrap();

    // Turning backups off doesn't make the old ones any less of a clue.
    for (command, days) in [("migrate", "7"), ("migrate", "0"), ("run", "7")] {
        deskbell.set_env("DESKBELL__BACKUP__DAYS", days);
        let error = deskbell.run(&[command]).unwrap_err();
        assert!(error.contains(&format!("deskbell restore \"{}\"", nightly.display())), "{command}: {error}");
        assert!(error.contains(&format!("move the backups out of {}", backups.display())), "{error}");
        assert!(!file.exists());
    }

    let report = deskbell.run(&["doctor"]).unwrap_err();
    assert!(report.contains("deskbell restore"), "{report}");

    deskbell.run(&["restore", nightly.to_str().unwrap()]).unwrap();
    deskbell.start_all().await;
    deskbell.stop();

    fs::remove_file(&file).unwrap();
    fs::rename(&backups, deskbell.folder().join("old-backups")).unwrap();
    deskbell.start_all().await;
    deskbell.stop();
}

#[tokio::test(flavor = "multi_thread")]
async fn chat_blocked_after_the_backup_stays_blocked() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Cheap ads")).await;
    deskbell.run(&["backup", "copy"]).unwrap();
    deskbell
        .admin()
        .await
        .post(&format!("/api/v1/conversations/{}/block", chat.id), &serde_json::json!({}))
        .await;
    deskbell.stop();
    deskbell.run(&["restore", "copy"]).unwrap();
    assert_eq!(deskbell.database().count("conversations WHERE is_blocked AND status = 'closed'").await, 1);
}
