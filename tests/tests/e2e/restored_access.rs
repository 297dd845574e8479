//! A restore brings back chats, but not the access that was taken away. Both databases must behave alike.

use std::path::Path;

use deskbell_e2e::{
    ADMIN_EMAIL, Admin, ChatLink, Deployment, FirstMessage, MANAGER, Mode, OWNER, Service, Setup, client,
};
use deskbell_testkit::{TestDatabase, postgres_program, shared_servers};
use reqwest::Method;
use serde_json::{Value, json};

const SQL_FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../deploy/postgres");
const OLD_PASSWORD: &str = "the password in the backup";
const NEW_PASSWORD: &str = "the password after the backup";
const RECIPIENTS: &str = "/api/v1/notifications/recipients";

macro_rules! on_each_database {
    ($($test:ident),+ $(,)?) => {$(
        mod $test {
            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn on_sqlite() {
                super::$test(super::Server::start(None).await).await;
            }

            #[tokio::test(flavor = "multi_thread", worker_threads = 2)]
            async fn on_postgres() {
                super::$test(super::Server::start(Some(super::shared_servers::database())).await).await;
            }
        }
    )+};
}

on_each_database! {
    sessions_and_links_end,
    access_that_was_taken_away_stays_away,
    restore_says_how_to_replace_the_last_admin_and_recipient,
    changed_number_is_kept,
    expired_audit_entries_give_no_access_back,
    older_database_does_not_override_a_newer_backup,
    new_server_takes_nothing_away,
}

struct Server {
    deskbell: Deployment,
    /// `None` on SQLite.
    postgres: Option<TestDatabase>,
}

impl Server {
    async fn start(postgres: Option<TestDatabase>) -> Self {
        let setup = Setup::standard().with("MANAGER_PHONE_NUMBERS", MANAGER);
        let mut server = Self { deskbell: Deployment::prepare(Mode::Embedded, setup).await, postgres };
        server.migrate();
        server.deskbell.start_all().await;
        server
    }

    fn migrate(&mut self) {
        if let Some(database) = &self.postgres {
            self.deskbell.use_database(database.url());
        }
        self.deskbell.run(&["migrate"]).expect("migrations apply");
    }

    fn back_up(&self, name: &str) {
        match &self.postgres {
            None => self.deskbell.run(&["backup", name]).expect("backup succeeds"),
            Some(database) => self.run("pg_dump", database, &["--format=custom", "--file", name]),
        };
    }

    /// Follows the manual, and returns what the operator is told.
    async fn restore(&mut self, name: &str) -> String {
        self.deskbell.stop();

        let report = match self.postgres.take() {
            None => self.deskbell.run(&["restore", name]).expect("restore succeeds"),
            Some(replaced) => {
                let restored = shared_servers::database();
                self.run("pg_restore", &restored, &["--exit-on-error", "--no-owner", name]);
                restored.execute_file(&Path::new(SQL_FOLDER).join("restored.sql")).expect("script succeeds");

                let target = format!("--set=restored={}", restored.url());
                let script = format!("--file={SQL_FOLDER}/carry-over.sql");
                let report = self.run("psql", &replaced, &["--no-psqlrc", &target, &script]);

                self.deskbell.use_database(restored.url());
                self.postgres = Some(restored);
                report
            }
        };

        self.deskbell.start_all().await;
        report
    }

    /// Starts over with an empty database, which gets its own admin and recipients.
    async fn replace_with_new_server(&mut self) {
        self.deskbell.stop();
        if self.postgres.is_some() {
            self.postgres = Some(shared_servers::database());
        } else {
            let file = self.deskbell.folder().join("new-server.sqlite");
            self.deskbell.use_database(&format!("sqlite://{}", file.display()));
        }

        self.migrate();
        self.deskbell.start_all().await;
    }

    fn run(&self, program: &str, database: &TestDatabase, arguments: &[&str]) -> String {
        let mut command = postgres_program(program).expect("program is installed");
        command.args(["--dbname", database.url()]).args(arguments).current_dir(self.deskbell.folder());

        let output = command.output().expect("program runs");
        assert!(output.status.success(), "{output:?}");
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    async fn log_in(&self, email: &str, password: &str) -> Admin {
        Admin::log_in(self.deskbell.url(Service::AdminApi), &json!({ "email": email, "password": password }))
            .await
    }

    async fn can_log_in(&self, email: &str, password: &str) -> bool {
        let request = client().post(format!("{}/api/v1/session", self.deskbell.url(Service::AdminApi)));
        let response = request.json(&json!({ "email": email, "password": password })).send().await;
        response.expect("admin-api responds").status().is_success()
    }
}

/// Returns the user's path.
async fn add_admin(owner: &Admin, email: &str) -> String {
    let user = json!({ "email": email, "name": "Teammate", "role": "admin", "password": OLD_PASSWORD });
    path_of("/api/v1/users", &owner.post("/api/v1/users", &user).await)
}

async fn change_password(user: &Admin) {
    let change = json!({ "current": OLD_PASSWORD, "new": NEW_PASSWORD });
    user.send(Method::PUT, "/api/v1/me/password", Some(&change)).await.assert_success();
}

async fn remove_recipient(admin: &Admin, phone: &str) {
    let recipients = admin.recipients().await;
    let recipient = recipients.iter().find(|person| person["phone"] == phone).expect("recipient exists");
    admin.send(Method::DELETE, &path_of(RECIPIENTS, recipient), None).await.assert_success();
}

async fn confirmed_numbers(admin: &Admin) -> Vec<Value> {
    let recipients = admin.recipients().await.into_iter();
    recipients.filter(|person| person["verified"] == true).map(|mut person| person["phone"].take()).collect()
}

fn path_of(collection: &str, item: &Value) -> String {
    format!("{collection}/{}", item["id"].as_str().expect("item has an ID"))
}

async fn sessions_and_links_end(mut server: Server) {
    let owner = server.deskbell.admin().await;
    server.deskbell.website.start_chat(FirstMessage::new("My sink leaks")).await;
    let unused = ChatLink::find(&server.deskbell.first_text(MANAGER).await.body);
    let link = ChatLink::find(&server.deskbell.first_text(OWNER).await.body);
    let opened = ChatLink::open(&link).await.expect("link opens");
    let invitation = json!({ "email": "eve@example.com", "name": "Eve", "role": "admin" });
    let invitation = owner.post("/api/v1/invitations", &invitation).await;
    server.back_up("backup");

    server.restore("backup").await;

    assert_eq!(owner.send(Method::GET, "/api/v1/me", None).await.status, 401);
    assert!(!opened.read().await.text.contains("My sink leaks"));
    for link in [unused, link] {
        let page = ChatLink::preview(&link).await.text;
        assert!(page.contains("Send me a new link"), "{page}");
    }
    let link = invitation["url"].as_str().expect("invitation has a link");
    assert_eq!(Admin::accept_invitation(link, NEW_PASSWORD).await.json()["code"], "invitation_expired");
}

async fn access_that_was_taken_away_stays_away(mut server: Server) {
    let owner = server.deskbell.admin().await;
    let fired = add_admin(&owner, "fired@example.com").await;
    let demoted = add_admin(&owner, "demoted@example.com").await;
    add_admin(&owner, "careful@example.com").await;
    let webhook = json!({ "url": "http://127.0.0.1:9/secret", "events": ["chat.closed"] });
    let webhook = path_of("/api/v1/webhooks", &owner.post("/api/v1/webhooks", &webhook).await);
    server.back_up("backup");

    owner.send(Method::PATCH, &fired, Some(&json!({ "active": false }))).await.assert_success();
    owner.send(Method::PATCH, &demoted, Some(&json!({ "role": "agent" }))).await.assert_success();
    change_password(&server.log_in("demoted@example.com", OLD_PASSWORD).await).await;
    let second_factor = "INSERT INTO totp (user_id, secret, created_at, confirmed_at, last_step) \
        SELECT users.id, token_hash, users.created_at, users.created_at, 0 FROM users, sessions \
        WHERE email = 'careful@example.com' LIMIT 1";
    server.deskbell.database().execute(second_factor).await;
    remove_recipient(&owner, MANAGER).await;
    owner.send(Method::DELETE, &webhook, None).await.assert_success();

    // The second time, the database that's replaced is itself a restored one.
    for _ in 0..2 {
        let report = server.restore("backup").await;

        for line in [
            "fired@example.com stays disabled",
            "demoted@example.com keeps the newer role (agent)",
            "demoted@example.com keeps the newer password",
            "careful@example.com keeps the newer two-factor settings and passkeys",
            &format!("({MANAGER}) is unconfirmed"),
            "A webhook for 127.0.0.1:9 is turned off",
        ] {
            assert!(report.contains(line), "{line}: {report}");
        }
        assert!(!report.contains(ADMIN_EMAIL) && !report.contains("No "), "{report}");
    }

    for email in ["fired@example.com", "demoted@example.com", "careful@example.com"] {
        assert!(!server.can_log_in(email, OLD_PASSWORD).await, "{email}");
    }
    let demoted = server.log_in("demoted@example.com", NEW_PASSWORD).await;
    assert_eq!(demoted.get("/api/v1/me").await["role"], "agent");
    let owner = server.deskbell.admin().await;
    assert_eq!(owner.get("/api/v1/webhooks").await["hooks"][0]["off_reason"], "by_hand");

    server.deskbell.website.start_chat(FirstMessage::new("My sink leaks")).await;
    server.deskbell.first_text(OWNER).await;
    server.deskbell.wait_until_settled().await;
    assert!(server.deskbell.texts_to(MANAGER).is_empty());
}

async fn restore_says_how_to_replace_the_last_admin_and_recipient(mut server: Server) {
    let owner = server.deskbell.admin().await;
    server.back_up("backup");

    add_admin(&owner, "buyer@example.com").await;
    let buyer = server.log_in("buyer@example.com", OLD_PASSWORD).await;
    let seller = path_of("/api/v1/users", &owner.get("/api/v1/me").await);
    let change = json!({ "active": false, "stop_texts": true });
    buyer.send(Method::PATCH, &seller, Some(&change)).await.assert_success();
    remove_recipient(&buyer, MANAGER).await;

    let report = server.restore("backup").await;

    assert!(report.contains("No active admin is left") && report.contains("admin create"), "{report}");
    assert!(report.contains("No one is left to text"), "{report}");
    assert_eq!(server.deskbell.database().count("users WHERE disabled_at IS NULL").await, 0);
    assert_eq!(server.deskbell.database().count("recipients WHERE verified_at IS NOT NULL").await, 0);
    server.deskbell.run(&["admin", "create", "buyer@example.com"]).expect("the advice works");
}

async fn changed_number_is_kept(mut server: Server) {
    const NEW_NUMBER: &str = "+14155552680";
    let owner = server.deskbell.admin().await;
    server.back_up("before");
    owner.edit_owner(&json!({ "phone": NEW_NUMBER, "verified": true })).await.assert_success();
    server.back_up("after");

    let report = server.restore("before").await;
    assert!(report.contains(&format!("keeps the newer number ({NEW_NUMBER})")), "{report}");
    assert_eq!(confirmed_numbers(&server.deskbell.admin().await).await, [NEW_NUMBER, MANAGER]);

    // Undoing the restore loses nothing either.
    server.restore("after").await;
    assert_eq!(confirmed_numbers(&server.deskbell.admin().await).await, [NEW_NUMBER, MANAGER]);
}

async fn expired_audit_entries_give_no_access_back(mut server: Server) {
    let owner = server.deskbell.admin().await;
    let fired = add_admin(&owner, "fired@example.com").await;
    server.back_up("backup");
    owner.send(Method::PATCH, &fired, Some(&json!({ "active": false }))).await.assert_success();
    server.deskbell.database().execute("DELETE FROM audit").await;

    let report = server.restore("backup").await;

    assert!(report.contains("fired@example.com stays disabled"), "{report}");
    assert!(!server.can_log_in("fired@example.com", OLD_PASSWORD).await);
}

/// As when a move to another server is rehearsed first.
async fn older_database_does_not_override_a_newer_backup(mut server: Server) {
    let owner = server.deskbell.admin().await;
    add_admin(&owner, "mia@example.com").await;
    server.back_up("older");

    change_password(&server.log_in("mia@example.com", OLD_PASSWORD).await).await;
    let added = json!({ "name": "Leo", "phone": "+14155552673", "role": "manager", "verified": true });
    owner.post(RECIPIENTS, &added).await;
    server.back_up("newer");

    server.replace_with_new_server().await;
    server.restore("older").await;
    server.log_in("mia@example.com", OLD_PASSWORD).await;
    server.restore("newer").await;

    let mia = server.log_in("mia@example.com", NEW_PASSWORD).await;
    assert_eq!(confirmed_numbers(&mia).await, [OWNER, MANAGER, "+14155552673"]);
}

async fn new_server_takes_nothing_away(mut server: Server) {
    server.back_up("backup");
    server.replace_with_new_server().await;
    remove_recipient(&server.deskbell.admin().await, MANAGER).await;

    let report = server.restore("backup").await;

    assert!(report.contains("a different installation"), "{report}");
    assert_eq!(confirmed_numbers(&server.deskbell.admin().await).await, [OWNER, MANAGER]);
}
