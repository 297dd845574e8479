//! Sends email through test servers with different encryption modes and injected faults.

use std::time::Duration;

use deskbell_mail::{Account, Email, Failure, Mailer};
use deskbell_testkit::{SmtpFault, SmtpSecurity, SmtpServer, free_port};

const EMAIL: Email<'_> = Email {
    id: "one",
    thread: Some("chat"),
    sender_name: "Miller",
    to: "boris@example.com",
    subject: "Hello",
    body: "At ten",
};

fn mailer(url: &str) -> Mailer {
    let account = Account {
        server: url.parse().expect("a URL"),
        from: "chat@bright.example".parse().expect("a valid address"),
        reply_to: "office@bright.example".parse().ok(),
    };
    Mailer::new(account, Duration::from_secs(5)).expect("the certificate can be read")
}

#[tokio::test]
async fn delivers_with_each_encryption_mode() {
    for security in [SmtpSecurity::Plain, SmtpSecurity::Tls, SmtpSecurity::StartTls] {
        let server = SmtpServer::start(security).await;
        let mailer = mailer(&server.url());
        mailer.check().await.unwrap();
        mailer.send(&EMAIL).await.unwrap();
        let [email] = &server.emails()[..] else { panic!("expected one email: {:?}", server.emails()) };
        for (name, value) in [
            ("Message-ID", "<one@bright.example>"),
            ("References", "<chat@bright.example>"),
            ("Reply-To", "office@bright.example"),
            ("Auto-Submitted", "auto-generated"),
            ("MIME-Version", "1.0"),
        ] {
            assert_eq!(email.header(name).as_deref(), Some(value));
        }
    }
}

#[tokio::test]
async fn user_input_cannot_inject_headers_or_commands() {
    let server = SmtpServer::start(SmtpSecurity::Plain).await;
    let mailer = mailer(&server.url());
    let long = "مرحبا 🔧 ".repeat(300) + "!";
    for sender_name in ["Müller & Söhne, GmbH", "Joe \"Pipes\" <Ltd.>", "A\\B (24/7); a@b", "سباكة النور"]
    {
        for body in ["one\n.\nRCPT TO:<eve@example.com>\n..two", &long] {
            mailer
                .send(&Email { sender_name, subject: "Hi\nBcc: eve@example.com", body, ..EMAIL })
                .await
                .unwrap();
            let email = server.emails().pop().unwrap();
            assert_eq!(
                (&*email.sender_name, &*email.subject, &*email.body),
                (sender_name, "Hi Bcc: eve@example.com", body)
            );
            assert!(email.raw.is_ascii() && email.raw.lines().all(|line| line.len() < 998));
        }
    }
}

#[tokio::test]
async fn failure_indicates_whether_email_may_have_been_accepted() {
    for (fault, failure) in [
        (SmtpFault::Recipient("450 4.2.0 greylisted"), Failure::Deferred),
        (SmtpFault::Recipient("550 5.1.1 <boris@example.com>: not in the relay table"), Failure::Address),
        (SmtpFault::Recipient("550 no mailbox author@example.com"), Failure::Address),
        (SmtpFault::Recipient("550 relay not permitted"), Failure::Account),
        (SmtpFault::Content("451 4.3.0 later"), Failure::Deferred),
        (SmtpFault::Content("554 5.7.1 spam"), Failure::Content),
        (SmtpFault::HangUp, Failure::Unconfirmed),
        (SmtpFault::NoResponse, Failure::Unconfirmed),
    ] {
        let server = SmtpServer::start(SmtpSecurity::Plain).await;
        server.queue_faults([fault]);
        let error = mailer(&server.url()).send(&EMAIL).await.unwrap_err();
        assert_eq!(
            (error.failure, server.emails().is_empty()),
            (failure, failure != Failure::Unconfirmed),
            "{error}"
        );
        assert!(!error.detail.contains('@'), "{error}");
    }
}

#[tokio::test]
async fn wrong_settings_send_nothing() {
    let plain = SmtpServer::start(SmtpSecurity::Plain).await.url();
    let tls = SmtpServer::start(SmtpSecurity::Tls).await.url();
    for (url, failure, detail) in [
        (plain.replace("s3cr", "other"), Failure::Account, "wrong password"),
        (format!("smtp://{}", plain.rsplit_once('@').unwrap().1), Failure::Account, "without a login"),
        (format!("{plain}?tls=required"), Failure::Account, "STARTTLS"),
        (tls.split_once('?').unwrap().0.to_owned(), Failure::Unreachable, "certificate"),
        (format!("smtp://127.0.0.1:{}", free_port()), Failure::Unreachable, "refused"),
    ] {
        let error = mailer(&url).send(&EMAIL).await.unwrap_err();
        assert!(error.failure == failure && error.detail.contains(detail), "{url}: {error:?}");
    }
}

#[tokio::test]
async fn encoded_words_in_headers_are_neutralized() {
    let server = SmtpServer::start(SmtpSecurity::Plain).await;
    let name = "=?utf-8?q?evil=2Eexample?=";
    mailer(&server.url()).send(&Email { sender_name: name, subject: name, ..EMAIL }).await.unwrap();
    let email = server.emails().pop().unwrap();
    assert_eq!([&*email.sender_name, &*email.subject], ["= ?utf-8?q?evil=2Eexample?="; 2]);
}
