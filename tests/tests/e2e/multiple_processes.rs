//! Concurrent processes: a second embedded one is rejected, and other notifiers cover for one without an
//! account.

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, SOON, Service, Setup, eventually, is_ready};
use deskbell_testkit::{Process, free_port};

#[tokio::test(flavor = "multi_thread")]
async fn second_process_cannot_open_locked_database() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let mut second = Process::spawn("deskbell", &mut deskbell.command("deskbell"));
    assert!(!second.wait(SOON).success());
    let log = second.log();
    assert!(log.contains("another Deskbell process is using") && log.contains("DATABASE_URL"), "{log}");

    for command in
        [&["doctor"][..], &["migrate"], &["dead-letters", "list"], &["admin", "create", "ann@example.com"]]
    {
        let output = deskbell.run_cli(command);
        assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    }
    deskbell.kill9(Service::ChatApi);
    deskbell.start_all().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn notifier_without_account_defers_to_others() {
    let setup = Setup::standard().with("DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN", "0");
    let deskbell = Deployment::start(Mode::Services, setup).await;
    let address = format!("127.0.0.1:{}", free_port());
    let mut command = deskbell.command("sms-notifier");
    command.env("SMS_NOTIFIER_BIND", &address);
    for account in ["TWILIO_ACCOUNT_SID", "TWILIO_AUTH_TOKEN", "TWILIO_PHONE_NUMBER"] {
        command.env_remove(account);
    }
    let mut without_account = Process::spawn("sms-notifier", &mut command);
    let url = format!("http://{address}");
    eventually("the second notifier is ready", SOON, async || is_ready(&url).await.then_some(())).await;

    for number in 0..20 {
        deskbell.website.start_chat(FirstMessage::new(format!("Question {number}"))).await;
    }
    deskbell.wait_for_texts(OWNER, 20).await;
    let log = without_account.log();
    assert!(
        log.contains("leaving notifications to notifiers that have a provider account"),
        "second notifier should have consumed some events:\n{log}"
    );
    assert!(without_account.terminate(SOON).success());
}
