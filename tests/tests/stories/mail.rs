//! Emails to recipients, and to customers who can't be texted.

use deskbell_e2e::{ChatLink, Deployment, Opening, SOON, Setup, eventually, stories};
use deskbell_testkit::{ReceivedMail, SmtpFault};
use deskbell_twilio_sim::{FaultKind, FaultSpec};
use serde_json::json;

use crate::reaching::{reach_in, token_in, with_terms};

const SAM: &str = "sam@bright.example";
const BORIS: &str = "boris@example.com";

stories! {
    deskbell_rings_without_twilio with Setup::ordinary().with_mail().without("TWILIO_ACCOUNT_SID").without("TWILIO_AUTH_TOKEN"),
    the_whole_answer_follows_by_mail_without_a_word_of_the_visitor with Setup::ordinary().with_mail(),
    a_mail_follows_a_text_that_failed_and_then_somebody_has_to_call with Setup::ordinary().with_mail(),
}

async fn mail(deskbell: &Deployment, place: usize) -> ReceivedMail {
    eventually("an email arrives", SOON, async || deskbell.smtp.mails().into_iter().nth(place)).await
}

async fn deskbell_rings_without_twilio(deskbell: &mut Deployment) {
    let admin = with_terms(deskbell, json!(["text", "mail"])).await;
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
        .succeeded();
    deskbell.smtp.script([SmtpFault::Recipient("450 4.2.0 greylisted"), SmtpFault::HangUp]);
    let chat = deskbell.website.begin(Opening::saying("My tap drips, see evil.example").by("Łucja")).await;

    let (first, again) = (mail(deskbell, 0).await, mail(deskbell, 1).await);
    assert_eq!((&*first.to, &*first.subject), (SAM, "New chat from Łucja"));
    assert!(first.body.starts_with("My tap drips, see evil. example\n"), "{}", first.body);
    assert_eq!(first.header("Message-ID"), again.header("Message-ID"));
    let page = ChatLink::open(&ChatLink::find(&first.body)).await.expect("link opens");
    assert!(page.read().await.text.contains("My tap drips"));
    assert_eq!(admin.get("/api/v1/notifications/spend").await["today"]["segments"], 0);

    admin.edit_owner(&json!({ "email": "gone@bright.example" })).await.succeeded();
    assert!(!page.read().await.text.contains("My tap drips"), "changing the address revokes its links");
    deskbell.smtp.script([SmtpFault::Recipient("550 5.1.1 no such user")]);
    chat.write("A pipe has burst!").await;
    eventually("Health reports the email failure", SOON, async || {
        let health = admin.get("/api/v1/health").await;
        (health["status"] == "alarm"
            && health.to_string().contains("Couldn't send the latest email to Owner"))
        .then_some(())
    })
    .await;
    let doctor = String::from_utf8_lossy(&deskbell.deskbell(&["doctor"]).stdout).into_owned();
    assert!(doctor.contains("accepts email from chat@bright.example"), "{doctor}");
}

async fn the_whole_answer_follows_by_mail_without_a_word_of_the_visitor(deskbell: &mut Deployment) {
    let admin = with_terms(deskbell, json!(["text", "mail"])).await;
    let chat = deskbell.website.begin(Opening::saying("Cheap watches").by("Rolex")).await;
    assert_eq!(chat.give_address("Bargains <Boris@example.com>").await, BORIS);
    admin.post(&format!("/api/v1/conversations/{}/send-now", chat.id), &json!({})).await;
    let answer = "A new tap is 80 €.\n".repeat(100) + "At ten?";
    admin.answer_now(chat.id, &answer).await;

    let first = mail(deskbell, 0).await;
    assert_eq!((&*first.to, &*first.subject), (BORIS, "Miller <Plumbing>: We replied to your message"));
    assert!(first.body.starts_with(&answer), "{}", first.body);
    assert!(
        !["watches", "Rolex", "Bargains"].iter().any(|theirs| format!("{first:?}").contains(theirs)),
        "{first:?}"
    );
    assert_eq!(reach_in(&admin, chat.id, "sent").await["by"], "mail");
    assert!(!deskbell.database().tables_with(BORIS).await.contains(&"outbox".to_owned()));
    let link = token_in(&first.body);
    assert_eq!(deskbell.website.open_link(link).await.expect("link opens").read().await.len(), 2);

    chat.give_address("boris@example.org").await;
    assert!(deskbell.website.open_link(link).await.is_err(), "changing the address revokes the link");
    admin.answer_now(chat.id, "Bring the key").await;
    let next = mail(deskbell, 1).await;
    assert!(next.to == "boris@example.org" && next.body.starts_with("Bring the key\n\n"), "{next:?}");
    assert_eq!(first.header("References"), next.header("References"));
}

async fn a_mail_follows_a_text_that_failed_and_then_somebody_has_to_call(deskbell: &mut Deployment) {
    let admin = with_terms(deskbell, json!(["text", "mail"])).await;
    admin.change_settings(|settings| settings["types"] = json!(["new_chat"])).await;
    let number = "+14155550101";
    let chat = deskbell.website.begin(Opening::saying("Hello").reached_at(BORIS)).await;
    chat.give_number(number).await;
    let landline = || FaultSpec {
        to: Some(number.to_owned()),
        status: Some(400),
        code: Some(21_614),
        times: Some(1),
        ..FaultSpec::new(FaultKind::ApiError)
    };

    deskbell.twilio.script_fault(landline());
    admin.answer_now(chat.id, "At ten").await;
    assert!(mail(deskbell, 0).await.body.starts_with("At ten\n"));
    assert_eq!(reach_in(&admin, chat.id, "sent").await["by"], "mail");

    deskbell.twilio.script_fault(landline());
    deskbell.smtp.script([SmtpFault::Recipient("550 5.1.1 no such user")]);
    admin.answer_now(chat.id, "Or at noon").await;
    assert_eq!(reach_in(&admin, chat.id, "not_reached").await["why"], "This address can't receive email.");
}
