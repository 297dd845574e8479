use std::process::Output;

use deskbell_e2e::{Deployment, EVENTUALLY, Mode, SOON, Service, Setup, eventually, is_ready, stories};
use deskbell_testkit::{TestDatabase, shared};

stories! {
    all_is_well_where_it_is,
    a_newer_schema_is_named,
    an_address_that_leads_elsewhere_is_named,
}

fn said(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned() + &String::from_utf8_lossy(&output.stderr)
}

async fn all_is_well_where_it_is(deskbell: &mut Deployment) {
    let output = deskbell.deskbell(&["doctor"]);
    let said = said(&output);
    assert!(output.status.success(), "{said}");
    for what in
        ["Database", "Broker", "Twilio account", "Recipients", "Users", "Notification queue", "Failed events"]
    {
        let found = said.lines().any(|line| line.starts_with("ok") && line.contains(what));
        assert!(found, "{what} is not reported as ok:\n{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn what_is_wrong_is_named_with_its_mend() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    assert!(deskbell.deskbell(&["migrate"]).status.success());
    let mut command = deskbell.command("deskbell");
    command.arg("doctor").env("TWILIO_AUTH_TOKEN", "not-the-token");
    let output = command.output().unwrap();
    let said = said(&output);
    assert!(!output.status.success(), "{said}");
    for remedy in ["TWILIO_AUTH_TOKEN", "OWNER_PHONE_NUMBER", "deskbell admin create"] {
        assert!(said.contains(remedy), "{remedy} is not mentioned:\n{said}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_database_user_who_may_not_see_all_is_told_so() {
    let deskbell = Deployment::prepare(Mode::Services, Setup::ordinary()).await;
    let database = shared::postgres().create_test_database().unwrap();
    let (user, password) = (format!("{}_blind", database.name()), "blind");
    let mut migrate = deskbell.command("deskbell");
    assert!(migrate.arg("migrate").env("DATABASE_URL", database.url()).status().unwrap().success());
    see_only_the_schema(&database, &user, password);

    let url = database.url().replace("postgres@", &format!("{user}:{password}@"));
    let mut command = deskbell.command("deskbell");
    let output = command.arg("doctor").env("DATABASE_URL", url).output().unwrap();
    database.execute(&format!("DROP OWNED BY {user}; DROP ROLE {user}")).unwrap();

    let said = said(&output);
    assert!(output.status.success(), "{said}");
    assert!(
        said.contains("note  Recipients: couldn't run this check") && said.contains("deskbell migrate"),
        "{said}"
    );
}

fn see_only_the_schema(database: &TestDatabase, user: &str, password: &str) {
    let grant = format!("GRANT SELECT ON __diesel_schema_migrations TO {user}");
    database
        .execute(&format!("CREATE ROLE {user} LOGIN PASSWORD '{password}'; {grant}"))
        .expect("role is created");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_fresh_folder_is_no_failure_and_stays_empty() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    let said = deskbell.run(&["doctor"]).unwrap();
    assert!(said.contains("note  Database: no database at"), "{said}");
    for command in [&["backup", "copy"][..], &["admin", "reset", "a@example.com"], &["dead-letters", "list"]]
    {
        assert!(deskbell.run(command).unwrap_err().contains("no database found at"), "{command:?}");
    }
    assert_eq!(std::fs::read_dir(deskbell.folder()).unwrap().count(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_process_that_has_just_ended_is_not_said_to_run() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::ordinary()).await;
    let is_running =
        async || deskbell.run(&["doctor"]).ok().filter(|said| said.contains("all services are running"));
    eventually("doctor reports the services running", SOON, is_running).await;
    deskbell.stop();
    let said = deskbell.run(&["doctor"]).unwrap();
    assert!(said.contains("Deskbell is not running"), "{said}");
}

async fn an_address_that_leads_elsewhere_is_named(deskbell: &mut Deployment) {
    let is_running =
        async || deskbell.run(&["doctor"]).ok().filter(|said| said.contains("all services are running"));
    let well = eventually("doctor reports the services running", SOON, is_running).await;
    assert!(!well.contains("for typos") && well.contains("a simulator doesn't text real phones"), "{well}");
    let (chat, panel) = (deskbell.url(Service::ChatApi), deskbell.url(Service::AdminApi));
    let wrong = [("PUBLIC_CHAT_URL", &panel), ("PUBLIC_ADMIN_URL", &chat), ("PUBLIC_NOTIFIER_URL", &chat)];
    let mixed_up =
        said(&deskbell.command("deskbell").arg("doctor").envs(wrong).output().expect("doctor runs"));
    for (setting, _) in wrong {
        assert!(mixed_up.contains(&format!("Check {setting} for typos")), "{mixed_up}");
    }
}

async fn a_newer_schema_is_named(deskbell: &mut Deployment) {
    deskbell
        .database()
        .execute("INSERT INTO __diesel_schema_migrations (version) VALUES ('29990101000001')")
        .await;
    let said = deskbell.run(&["doctor"]).expect("newer schema is compatible");
    assert!(said.contains("note  Database: a newer release"), "{said}");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_installed_settings_file_is_the_only_one_that_is_read() {
    let deskbell = Deployment::prepare(Mode::Embedded, Setup::ordinary()).await;
    std::fs::write(deskbell.folder().join(".env"), "DESKBELL__OF__ANOTHER=program").unwrap();
    let doctor_with = |content: &[u8]| {
        std::fs::write(deskbell.folder().join("deskbell.env"), content).unwrap();
        let mut command = deskbell.command("deskbell");
        said(&command.arg("doctor").env("DESKBELL_CONFIG", "deskbell.env").output().unwrap())
    };
    let said = doctor_with(b"ENABLE_SMS_NOTIFICATIONS=false\r\n");
    assert!(said.contains("texts are logged but not sent"), "{said}");
    for other_encoding in [&b"A\0=\0b\0"[..], b"\xff\xfeA\0=\0b\0", b"BUSINESS_NAME=M\xfcller"] {
        assert!(doctor_with(other_encoding).contains("save it as UTF-8"), "{other_encoding:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_service_that_lacks_its_rights_is_not_ready_and_says_why() {
    let mut deskbell = Deployment::start(Mode::Services, Setup::ordinary()).await;
    deskbell.database().execute("REVOKE INSERT ON messages FROM chat_api").await;
    let url = deskbell.url(Service::ChatApi);
    eventually("chat-api is not ready", EVENTUALLY, async || (!is_ready(&url).await).then_some(())).await;
    deskbell.process(Service::ChatApi).wait_for_line("apply deploy/postgres/roles.sql", SOON);
}
