//! The owner is texted when the database stops saving, although nothing can be queued.

use deskbell_e2e::{Chat, Deployment, EVENTUALLY, FirstMessage, MANAGER, Mode, OWNER, Setup, eventually};

use crate::self_check::restart_with_fast_self_check;
use crate::staff_texts::sms;

const TABLES: [&str; 3] = ["heartbeats", "deliveries", "inbound_sms"];
const QUESTION: &str = "What happened to the server just now?";

async fn reject_writes(deskbell: &Deployment) {
    for table in TABLES {
        let trigger = format!(
            "CREATE TRIGGER full_{table} BEFORE INSERT ON {table} BEGIN SELECT RAISE(FAIL, 'full'); END"
        );
        deskbell.database().execute(&trigger).await;
    }
}

async fn accept_writes(deskbell: &Deployment) {
    for table in TABLES {
        deskbell.database().execute(&format!("DROP TRIGGER full_{table}")).await;
    }
}

async fn owner_is_texted(deskbell: &Deployment, words: &str) {
    eventually(&format!("the owner is texted {words:?}"), EVENTUALLY, async || {
        deskbell.texts_to(OWNER).iter().any(|text| text.body.contains(words)).then_some(())
    })
    .await;
}

/// The owner has just been told about the chat, so a plain text of theirs would go to its customer.
async fn site_in_an_outage() -> (Deployment, Chat) {
    let mut deskbell =
        Deployment::start(Mode::Embedded, Setup::standard().with("MANAGER_PHONE_NUMBERS", MANAGER)).await;
    restart_with_fast_self_check(&mut deskbell).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Do you fix faucets?").with_name("Ada")).await;
    deskbell.first_text(OWNER).await;
    deskbell.wait_until_settled().await;

    reject_writes(&deskbell).await;
    owner_is_texted(&deskbell, "can't save").await;
    (deskbell, chat)
}

async fn assert_outage_is_texted_once_and_owner_is_asked(deskbell: &Deployment, chat: &Chat) {
    deskbell.twilio.receive(sms(OWNER, QUESTION)).await.expect("simulator accepts the text");
    owner_is_texted(deskbell, "who gets").await;
    assert!(chat.read().await.iter().all(|(_, body)| body != QUESTION));

    owner_is_texted(deskbell, "problem fixed").await;
    deskbell.wait_for_self_checks(10).await;
    let count = |to, words| deskbell.texts_to(to).iter().filter(|text| text.body.contains(words)).count();
    assert_eq!(
        [count(OWNER, "needs attention"), count(OWNER, "problem fixed"), count(MANAGER, "Deskbell")],
        [1, 1, 0]
    );
    assert_eq!(deskbell.database().count("deliveries WHERE kind = 'system_problem'").await, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn owner_hears_when_the_outage_starts_and_ends() {
    let (deskbell, chat) = site_in_an_outage().await;

    accept_writes(&deskbell).await;

    assert_outage_is_texted_once_and_owner_is_asked(&deskbell, &chat).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_does_not_forget_the_outage_text() {
    let (mut deskbell, chat) = site_in_an_outage().await;

    deskbell.stop();
    accept_writes(&deskbell).await;
    let database = deskbell.database();
    let last_saved_at = database.seconds_ago(301);
    database
        .execute(&format!("UPDATE heartbeats SET beat_at = {last_saved_at} WHERE service = 'sms-notifier'"))
        .await;
    deskbell.start_all().await;

    assert_outage_is_texted_once_and_owner_is_asked(&deskbell, &chat).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_just_after_the_outage_still_announces_its_end() {
    let (mut deskbell, chat) = site_in_an_outage().await;

    accept_writes(&deskbell).await;
    eventually("the text is logged", EVENTUALLY, async || {
        (deskbell.database().count("deliveries WHERE kind = 'system_problem'").await == 1).then_some(())
    })
    .await;
    deskbell.stop();
    deskbell.start_all().await;

    assert_outage_is_texted_once_and_owner_is_asked(&deskbell, &chat).await;
}
