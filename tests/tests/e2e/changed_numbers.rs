//! Changing `OWNER_PHONE_NUMBER` and restarting.

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, SENDER, Setup, e2e_tests};

const NEW_OWNER: &str = "+14155552679";

e2e_tests! {
    only_the_new_number_is_texted,
    twilio_number_does_not_replace_the_owners,
}

async fn twilio_number_does_not_replace_the_owners(deskbell: &mut Deployment) {
    deskbell.stop();
    deskbell.set_env("OWNER_PHONE_NUMBER", SENDER);
    assert!(deskbell.run(&["check-settings"]).is_err_and(|error| error.contains("Twilio number")));
    deskbell.start_all().await;

    assert_eq!(deskbell.admin().await.recipients().await[0]["phone"], OWNER);
}

async fn only_the_new_number_is_texted(deskbell: &mut Deployment) {
    deskbell.stop();
    deskbell.set_env("OWNER_PHONE_NUMBER", NEW_OWNER);
    deskbell.start_all().await;

    deskbell.website.start_chat(FirstMessage::new("The faucet drips")).await;

    assert!(deskbell.first_text(NEW_OWNER).await.body.contains("faucet"));
    deskbell.wait_until_settled().await;
    assert_eq!(deskbell.texts_to(OWNER).len(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn after_an_upgrade_or_a_restore_the_number_is_only_recorded() {
    for is_restore in [false, true] {
        let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
        deskbell.stop();
        if is_restore {
            deskbell.run(&["backup", "copy.sqlite"]).expect("the backup is written");
            deskbell.run(&["restore", "copy.sqlite"]).expect("the backup is restored");
        } else {
            deskbell.database().execute("DELETE FROM configured_values").await;
        }
        deskbell.set_env("OWNER_PHONE_NUMBER", NEW_OWNER);

        for _ in 0..2 {
            deskbell.start_all().await;
            let admin = deskbell.admin().await;
            let recipients = admin.recipients().await;
            assert!(recipients.len() == 1 && recipients[0]["phone"] == OWNER, "{recipients:?}");
            let diagnostics = admin.get("/api/v1/doctor").await.to_string();
            assert!(diagnostics.contains(&format!("OWNER_PHONE_NUMBER lists {NEW_OWNER}")), "{diagnostics}");
            deskbell.stop();
        }
    }
}
