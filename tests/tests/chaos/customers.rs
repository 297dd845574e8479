//! Kills each service in turn while customer texts and emails are in flight.

use deskbell_e2e::{EVENTUALLY, Mode, Opening, SENDER, Service};
use deskbell_testkit::{SmtpFault, wait_until};
use deskbell_twilio_sim::NewInbound;
use serde_json::json;

use crate::{impatient, start};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_text_to_or_from_a_customer_is_lost_or_doubled() {
    let mut deskbell = start(Mode::Services, impatient().with("DEFAULT_COUNTRY", "GB")).await;
    deskbell.twilio.update_behaviour(|behaviour| behaviour.latency_ms = 300);
    let (admin, database) = (deskbell.admin().await, deskbell.database());
    let mut phones = Vec::new();
    for service in [Service::SmsNotifier, Service::AdminApi, Service::ChatApi] {
        for _customer in 0..5 {
            let phone = format!("+4474001234{:02}", phones.len());
            let chat = deskbell.website.begin(Opening::saying("Hello")).await;
            chat.give_number(&phone).await;
            admin.answer_now(chat.id, "At ten").await;
            let (from, to) = (phone.clone(), Some(SENDER.to_owned()));
            let thanks = NewInbound { from, to, body: "Thanks".to_owned(), ..NewInbound::default() };
            deskbell.twilio.receive(thanks).await.expect("simulator accepts the text");
            phones.push(phone);
        }
        let (from, to) = (format!("+4474001235{:02}", phones.len()), Some(SENDER.to_owned()));
        let stranger = NewInbound { from, to, body: "My tap drips".to_owned(), ..NewInbound::default() };
        deskbell.twilio.receive(stranger).await.expect("simulator accepts the text");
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
    deskbell.settled().await;
    deskbell.check().await;
    assert!(phones.iter().all(|phone| !deskbell.phone(phone).is_empty()));
    for once_each in [
        "conversations WHERE name IS NULL",
        "deliveries WHERE kind = 'customer_answer'",
        "messages WHERE body = 'Thanks'",
    ] {
        assert_eq!(database.count(once_each).await, 15, "{once_each}");
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn no_mail_is_lost_or_doubled_unflagged() {
    let mut deskbell = start(Mode::Services, impatient().with_mail()).await;
    let (admin, smtp) = (deskbell.admin().await, deskbell.smtp.clone());
    admin.edit_owner(&json!({ "email": "sam@bright.example", "email_when": "at_once" })).await.succeeded();
    wait_until("email is enabled", EVENTUALLY, async || {
        admin.get("/api/v1/notifications/recipients").await["can_mail"] == true
    })
    .await;
    for (round, service) in
        [Service::SmsNotifier, Service::AdminApi, Service::ChatApi].into_iter().enumerate()
    {
        let before = smtp.mails().len();
        smtp.script([SmtpFault::Silence]);
        for customer in 0..3 {
            let chat = deskbell
                .website
                .begin(Opening::saying("Hello").reached_at(&format!("c{round}{customer}@example.com")))
                .await;
            admin.answer_now(chat.id, "At ten").await;
        }
        wait_until("an email is in flight", EVENTUALLY, async || smtp.mails().len() > before).await;
        deskbell.kill9(service);
        deskbell.start_all().await;
        deskbell.settled().await;
    }

    deskbell.check().await;
    assert_eq!(
        deskbell.database().count("deliveries WHERE kind = 'customer_answer' AND state = 'sent'").await,
        9
    );
    assert!(
        deskbell.database().count("deliveries WHERE provider = 'mail' AND resend IS NOT NULL").await >= 3
    );
}
