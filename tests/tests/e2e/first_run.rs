//! Creating the first account from a link in the log, and recovering it from the command line.

use deskbell_e2e::{
    ADMIN_EMAIL, Admin, Deployment, FirstMessage, SOON, Service, Setup, e2e_tests, eventually,
};
use reqwest::Method;
use serde_json::json;

e2e_tests! {
    admin_reset_prints_single_use_link,
    setup_link_creates_first_account_once with without_admin(),
    chat_without_recipients_logs_warning with Setup::standard().without("OWNER_PHONE_NUMBER"),
}

fn without_admin() -> Setup {
    Setup::standard().without("ADMIN_EMAIL").without("ADMIN_PASSWORD")
}

fn find_setup_link(log: &str) -> Option<String> {
    log.split_whitespace().find(|word| word.contains("/setup#")).map(str::to_owned)
}

async fn setup_link_creates_first_account_once(deskbell: &mut Deployment) {
    let older = find_setup_link(&deskbell.process(Service::AdminApi).log()).expect("the log shows a link");
    deskbell.terminate(Service::AdminApi);
    deskbell.start_all().await;
    let newer =
        find_setup_link(&deskbell.process(Service::AdminApi).log()).expect("the log shows a link again");
    assert_ne!(older, newer);

    let wrong =
        Admin::set_up(&format!("{}x", &newer[..newer.len() - 1])).await.expect_err("wrong code is rejected");
    assert_eq!(wrong.json()["code"], "wrong_setup_code");
    let owner = Admin::set_up(&older).await.expect("link from an earlier start still works");
    assert_eq!(owner.get("/api/v1/me").await["role"], "admin");
    assert_eq!(owner.recipients().await[0]["user_id"], owner.get("/api/v1/me").await["id"]);
    let late = Admin::set_up(&newer).await.expect_err("once");
    assert_eq!(late.json()["code"], "setup_done");

    deskbell.terminate(Service::AdminApi);
    deskbell.start_all().await;
    eventually("the owner is still logged in", SOON, async || {
        (owner.get("/api/v1/me").await["name"] == "Olga").then_some(())
    })
    .await;
    assert_eq!(find_setup_link(&deskbell.process(Service::AdminApi).log()), None);
}

async fn chat_without_recipients_logs_warning(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    eventually("the warning is logged", SOON, async || {
        let log = deskbell.process(Service::SmsNotifier).log();
        log.contains("no one to text about this chat; add a phone number").then_some(())
    })
    .await;
}

async fn admin_reset_prints_single_use_link(deskbell: &mut Deployment) {
    let before = deskbell.admin().await;
    let unknown =
        deskbell.run(&["admin", "reset", "olga@example.com"]).expect_err("unknown user is rejected");
    assert!(unknown.contains(&format!("Existing admins: {ADMIN_EMAIL}")), "{unknown}");

    deskbell.run(&["admin", "token", "create", "Nightly export"]).expect("the token is created");

    let output = deskbell.run(&["admin", "reset", &ADMIN_EMAIL.to_uppercase()]).expect("user exists");
    assert!(output.contains("Nightly export"), "the revoked tokens are listed: {output}");
    let link = output.lines().next().expect("the link comes first");
    assert_eq!(before.send(Method::GET, "/api/v1/me", None).await.status, 401);
    let password = "a password that is remembered";
    Admin::accept_invitation(link, password).await.assert_success();
    assert_eq!(Admin::accept_invitation(link, password).await.json()["code"], "invitation_used");
    let after = Admin::log_in(
        deskbell.url(Service::AdminApi),
        &json!({ "email": ADMIN_EMAIL, "password": password }),
    )
    .await;
    assert!(after.get("/api/v1/audit").await.to_string().contains("command line"));
}
