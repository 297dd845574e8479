//! Emails to recipients, and to customers who can't be texted.

use deskbell_e2e::{ChatLink, Deployment, FirstMessage, SOON, Setup, e2e_tests, eventually};
use deskbell_testkit::{ReceivedEmail, SmtpFault};
use deskbell_twilio_sim::{FaultKind, FaultSpec};
use serde_json::json;

use crate::offline_replies::{enable_offline_replies, link_token, wait_for_reply_state};

const SAM: &str = "sam@bright.example";
const BORIS: &str = "boris@example.com";

e2e_tests! {
    deskbell_rings_without_twilio with Setup::standard().with_email().without("TWILIO_ACCOUNT_SID").without("TWILIO_AUTH_TOKEN"),
    emailed_reply_is_complete_and_omits_visitor_input with Setup::standard().with_email(),
    failed_text_falls_back_to_email_then_is_marked_undelivered with Setup::standard().with_email(),
}

async fn wait_for_email(deskbell: &Deployment, index: usize) -> ReceivedEmail {
    eventually("an email arrives", SOON, async || deskbell.smtp.emails().into_iter().nth(index)).await
}

async fn deskbell_rings_without_twilio(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text", "mail"])).await;
    for wrong in [
        json!({ "email_when": "at_once" }),
        json!({ "email": "sam" }),
        json!({ "email": "a@b.example, c@d.example" }),
    ] {
        assert_eq!(admin.edit_owner(&wrong).await.status, 422, "{wrong}");
    }
    admin
        .edit_owner(&json!({ "email": " Sam@Bright.example", "email_when": "if_text_fails" }))
        .await
        .assert_success();
    deskbell.smtp.queue_faults([SmtpFault::Recipient("450 4.2.0 greylisted"), SmtpFault::HangUp]);
    let chat = deskbell
        .website
        .start_chat(FirstMessage::new("My tap drips, see evil.example").with_name("Łucja"))
        .await;

    let first = wait_for_email(deskbell, 0).await;
    let again = wait_for_email(deskbell, 1).await;
    assert_eq!((&*first.to, &*first.subject), (SAM, "New chat from Łucja"));
    assert!(first.body.starts_with("My tap drips, see evil. example\n"), "{}", first.body);
    assert_eq!(first.header("Message-ID"), again.header("Message-ID"));
    let page = ChatLink::open(&ChatLink::find(&first.body)).await.expect("link opens");
    assert!(page.read().await.text.contains("My tap drips"));
    assert_eq!(admin.get("/api/v1/notifications/spend").await["today"]["segments"], 0);

    admin.edit_owner(&json!({ "email": "gone@bright.example" })).await.assert_success();
    assert!(!page.read().await.text.contains("My tap drips"), "changing the address revokes its links");
    deskbell.smtp.queue_faults([SmtpFault::Recipient("550 5.1.1 no such user")]);
    chat.send("A pipe has burst!").await;
    eventually("Health reports the email failure", SOON, async || {
        let health = admin.get("/api/v1/health").await;
        (health["status"] == "alarm"
            && health.to_string().contains("Couldn't send the latest email to Owner"))
        .then_some(())
    })
    .await;
    let doctor = String::from_utf8_lossy_owned(deskbell.run_cli(&["doctor"]).stdout);
    assert!(doctor.contains("accepts email from chat@bright.example"), "{doctor}");
}

async fn emailed_reply_is_complete_and_omits_visitor_input(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text", "mail"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Cheap watches").with_name("Rolex")).await;
    assert_eq!(chat.set_email("Bargains <Boris@example.com>").await, BORIS);
    admin.post(&format!("/api/v1/conversations/{}/send-now", chat.id), &json!({})).await;
    let reply = "A new tap is 80 €.\n".repeat(100) + "At ten?";
    admin.reply_now(chat.id, &reply).await;

    let first = wait_for_email(deskbell, 0).await;
    assert_eq!((&*first.to, &*first.subject), (BORIS, "Miller <Plumbing>: We replied to your message"));
    assert!(first.body.starts_with(&reply), "{}", first.body);
    assert!(
        !["watches", "Rolex", "Bargains"].iter().any(|input| format!("{first:?}").contains(input)),
        "{first:?}"
    );
    assert_eq!(wait_for_reply_state(&admin, chat.id, "sent").await["by"], "mail");
    assert!(!deskbell.database().tables_containing(BORIS).await.contains(&"outbox".to_owned()));
    let link = link_token(&first.body);
    assert_eq!(deskbell.website.open_link(link).await.expect("link opens").read().await.len(), 2);

    chat.set_email("boris@example.org").await;
    assert!(deskbell.website.open_link(link).await.is_err(), "changing the address revokes the link");
    admin.reply_now(chat.id, "Bring the key").await;
    let next = wait_for_email(deskbell, 1).await;
    assert!(next.to == "boris@example.org" && next.body.starts_with("Bring the key\n\n"), "{next:?}");
    assert_eq!(first.header("References"), next.header("References"));
}

async fn failed_text_falls_back_to_email_then_is_marked_undelivered(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text", "mail"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let number = "+14155550101";
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_email(BORIS)).await;
    chat.set_phone(number).await;
    let landline = || FaultSpec {
        to: Some(number.to_owned()),
        status: Some(400),
        code: Some(21_614),
        times: Some(1),
        ..FaultSpec::new(FaultKind::ApiError)
    };

    deskbell.twilio.inject_fault(landline());
    admin.reply_now(chat.id, "At ten").await;
    assert!(wait_for_email(deskbell, 0).await.body.starts_with("At ten\n"));
    assert_eq!(wait_for_reply_state(&admin, chat.id, "sent").await["by"], "mail");

    deskbell.twilio.inject_fault(landline());
    deskbell.smtp.queue_faults([SmtpFault::Recipient("550 5.1.1 no such user")]);
    admin.reply_now(chat.id, "Or at noon").await;
    assert_eq!(
        wait_for_reply_state(&admin, chat.id, "not_reached").await["why"],
        "This address can't receive email."
    );
}
