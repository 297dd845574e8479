//! Kills each service in turn while customer texts and emails are in flight.

use deskbell_e2e::{EVENTUALLY, FirstMessage, Mode, SENDER, Service};
use deskbell_testkit::{SmtpFault, wait_until};
use deskbell_twilio_sim::NewInbound;
use serde_json::json;

use crate::{chaos_setup, start};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn customer_texts_are_not_lost_or_duplicated() {
    let mut deskbell = start(Mode::Services, chaos_setup().with("DEFAULT_COUNTRY", "GB")).await;
    deskbell.twilio.update_behavior(|behavior| behavior.latency_ms = 300);
    let admin = deskbell.admin().await;
    let database = deskbell.database();
    let mut phones = Vec::new();
    for service in [Service::SmsNotifier, Service::AdminApi, Service::ChatApi] {
        for _customer in 0..5 {
            let phone = format!("+4474001234{:02}", phones.len());
            let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
            chat.set_phone(&phone).await;
            admin.reply_now(chat.id, "At ten").await;
            let from = phone.clone();
            let to = Some(SENDER.to_owned());
            let thanks = NewInbound { from, to, body: "Thanks".to_owned(), ..NewInbound::default() };
            deskbell.twilio.receive(thanks).await.expect("simulator accepts the text");
            phones.push(phone);
        }
        let from = format!("+4474001235{:02}", phones.len());
        let to = Some(SENDER.to_owned());
        let new_customer = NewInbound { from, to, body: "My tap drips".to_owned(), ..NewInbound::default() };
        deskbell.twilio.receive(new_customer).await.expect("simulator accepts the text");
        deskbell.kill9(service);
        deskbell.start_all().await;
    }

    wait_until("all texts are added to chats", EVENTUALLY, async || {
        database.count("customer_texts").await == 0
    })
    .await;
    let receipts =
        async || database.count("deliveries WHERE kind = 'customer_receipt' AND state = 'delivered'").await;
    wait_until("each new customer has a receipt", EVENTUALLY, async || receipts().await == 3).await;
    deskbell.wait_until_settled().await;
    deskbell.check_invariants().await;
    assert!(phones.iter().all(|phone| !deskbell.texts_to(phone).is_empty()));
    for once_each in [
        "conversations WHERE name IS NULL",
        "deliveries WHERE kind = 'customer_answer'",
        "messages WHERE body = 'Thanks'",
    ] {
        assert_eq!(database.count(once_each).await, 15, "{once_each}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn emails_are_not_lost_and_duplicates_are_flagged() {
    let mut deskbell = start(Mode::Services, chaos_setup().with_email()).await;
    let admin = deskbell.admin().await;
    let smtp = deskbell.smtp.clone();
    admin
        .edit_owner(&json!({ "email": "sam@bright.example", "email_when": "at_once" }))
        .await
        .assert_success();
    wait_until("email is enabled", EVENTUALLY, async || {
        admin.get("/api/v1/notifications/recipients").await["can_mail"] == true
    })
    .await;
    for (round, service) in
        [Service::SmsNotifier, Service::AdminApi, Service::ChatApi].into_iter().enumerate()
    {
        let before = smtp.emails().len();
        smtp.queue_faults([SmtpFault::NoResponse]);
        for customer in 0..3 {
            let chat = deskbell
                .website
                .start_chat(FirstMessage::new("Hello").with_email(&format!("c{round}{customer}@example.com")))
                .await;
            admin.reply_now(chat.id, "At ten").await;
        }
        wait_until("an email is in flight", EVENTUALLY, async || smtp.emails().len() > before).await;
        deskbell.kill9(service);
        deskbell.start_all().await;
        deskbell.wait_until_settled().await;
    }

    deskbell.check_invariants().await;
    assert_eq!(
        deskbell.database().count("deliveries WHERE kind = 'customer_answer' AND state = 'sent'").await,
        9
    );
    assert!(
        deskbell.database().count("deliveries WHERE provider = 'mail' AND resend IS NOT NULL").await >= 3
    );
}
