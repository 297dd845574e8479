//! The API matches Twilio's fields, errors, and pagination.

use deskbell_twilio::{Auth, ListFilter, NewMessage, ReadError, Sender};
use deskbell_twilio_sim::NewInbound;
use serde_json::{Value, json};

use crate::setup::{
    ACCOUNT, FROM, OTHER, SERVICE, TIMEOUT, TO, TOKEN, client, client_with, http, inbound, send, start,
    start_with, text,
};

#[tokio::test]
async fn message_has_documented_fields_and_advances_status() {
    let sim = start().await;
    let request = http().post(format!("{}/2010-04-01/Accounts/{ACCOUNT}/Messages.json", sim.url));
    let request =
        request.basic_auth(ACCOUNT, Some(TOKEN)).form(&[("To", TO), ("From", FROM), ("Body", "Hi")]);
    let created: Value = request.send().await.unwrap().json().await.unwrap();
    let expected = json!({
        "sid": created["sid"], "account_sid": ACCOUNT, "messaging_service_sid": null, "direction": "outbound-api",
        "from": FROM, "to": TO, "body": "Hi", "num_media": "0", "num_segments": "1", "status": "queued",
        "error_code": null, "error_message": null, "date_created": created["date_created"], "date_sent": null,
        "price": null, "price_unit": "USD",
    });
    assert_eq!(created, expected);

    let later = client(&sim).fetch_message(created["sid"].as_str().unwrap()).await.unwrap();
    assert_eq!((later.status.as_str(), later.price.as_deref()), ("delivered", Some("-0.00750")));
    assert!(later.date_created.is_some() && later.date_sent.is_some());
}

#[tokio::test]
async fn messaging_service_assigns_sender_after_accepting() {
    let sim = start().await;
    let message = NewMessage { sender: Sender::MessagingService(SERVICE.to_owned()), ..text(TO, "Hi") };
    let created = client(&sim).create_message(&message).await.unwrap();
    assert_eq!((created.status.as_str(), created.from, created.num_segments), ("accepted", None, Some(0)));
    assert_eq!(client(&sim).fetch_message(&created.sid).await.unwrap().from.as_deref(), Some(FROM));
}

#[tokio::test]
async fn credentials_are_scoped_to_account() {
    let sim = start_with(|settings| settings.account_sid = Some(ACCOUNT.to_owned())).await;
    let other = "AC11111111111111111111111111111111";
    let key = |secret: &str| Auth::ApiKey { sid: ACCOUNT.replace("AC", "SK"), secret: secret.into() };
    for (account, auth, expected) in [
        (ACCOUNT, Auth::AuthToken(TOKEN.into()), 200),
        (ACCOUNT, key("sim-api-key-secret"), 200),
        (ACCOUNT, Auth::AuthToken("wrong".into()), 401),
        (ACCOUNT, key(TOKEN), 401),
        (other, Auth::AuthToken(TOKEN.into()), 401),
        (other, key("sim-api-key-secret"), 404),
    ] {
        let status =
            match client_with(&sim, account, auth, TIMEOUT).list_messages(&ListFilter::default(), 1).await {
                Ok(_) => 200,
                Err(ReadError::Api { status, .. }) => status,
                Err(error) => panic!("{error}"),
            };
        assert_eq!(status, expected, "{account}");
    }
    let with_key = client_with(&sim, ACCOUNT, key("sim-api-key-secret"), TIMEOUT);
    assert!(with_key.fetch_account().await.is_err() && client(&sim).fetch_account().await.is_ok());
}

#[tokio::test]
async fn invalid_parameters_return_twilio_error_codes() {
    let sim = start().await;
    let from = |from: &str| NewMessage { sender: Sender::From(from.to_owned()), ..text(TO, "Hi") };
    let valid_for = |seconds| NewMessage { validity_period_s: Some(seconds), ..text(TO, "Hi") };
    for (message, code) in [
        (text("", "Hi"), Some(21604)),
        (text("5558675310", "Hi"), Some(21211)),
        (text(TO, ""), Some(21602)),
        (text(TO, &"é".repeat(1_601)), Some(21617)),
        (text(TO, &"é".repeat(1_600)), None),
        (from(""), Some(21603)),
        (from("+1"), Some(21212)),
        (from("+15005550007"), Some(21606)),
        (from("12345"), None),
        (from("Deskbell"), None),
        (valid_for(0), Some(21624)),
        (valid_for(36_001), Some(21624)),
        (valid_for(36_000), None),
        (NewMessage { sender: Sender::MessagingService("MG1".to_owned()), ..text(TO, "Hi") }, Some(21701)),
        (NewMessage { status_callback: "http://a_b.localhost/".parse().ok(), ..text(TO, "Hi") }, Some(21609)),
    ] {
        let rejection = client(&sim).create_message(&message).await.err();
        assert_eq!(rejection.map(|error| error.code().unwrap()), code);
    }
    assert_eq!(sim.counts().accepted, 4);
}

#[tokio::test]
async fn account_owns_all_numbers_except_magic_number() {
    let sim = start().await;
    assert!(client(&sim).find_number(FROM).await.unwrap().unwrap().capabilities.sms);
    assert!(client(&sim).find_number("+15005550007").await.unwrap().is_none());
}

#[tokio::test]
async fn list_paginates_newest_first() {
    let sim = start().await;
    let mut sent = Vec::new();
    for _ in 0..5 {
        sent.insert(0, send(&sim, TO).await.unwrap().sid);
        send(&sim, OTHER).await.unwrap();
    }
    for (page_size, pages, count) in [(1, 9, 5), (2, 9, 5), (5, 9, 5), (2, 2, 4)] {
        let filter =
            ListFilter { to: Some(TO.to_owned()), page_size: Some(page_size), ..ListFilter::default() };
        let listed = client(&sim).list_messages(&filter, pages).await.unwrap();
        assert_eq!(listed.into_iter().map(|message| message.sid).collect::<Vec<_>>(), sent[..count]);
    }
}

#[tokio::test]
async fn lists_filter_by_sender_and_day_and_may_lag() {
    let sim = start_with(|settings| settings.behavior.step_ms = 60_000).await;
    let unsent = send(&sim, TO).await.unwrap();
    sim.receive(NewInbound { media: vec![Default::default()], ..inbound("") }).await.unwrap();
    sim.update_behavior(|behavior| behavior.list_visibility_delay_ms = 60_000);
    send(&sim, TO).await.unwrap();

    let all = ListFilter::default;
    for (filter, media_counts) in [
        (all(), &[1, 0][..]),
        (ListFilter { from: Some(FROM.to_owned()), ..all() }, &[0]),
        (ListFilter { since_day_of: unsent.date_created, ..all() }, &[1]),
        (ListFilter { since_day_of: "2999-01-01T00:00:00Z".parse().ok(), ..all() }, &[]),
    ] {
        let listed = client(&sim).list_messages(&filter, 1).await.unwrap();
        assert_eq!(listed.iter().map(|message| message.num_media.unwrap()).collect::<Vec<_>>(), media_counts);
    }
}
