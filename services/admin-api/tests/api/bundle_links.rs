//! A bundle's link, on a phone that already has some of its chats open.

use std::time::Duration;

use reqwest::Method;

use crate::access::add_recipient;
use crate::client::Client;
use crate::fake_notifier::{self, SentNotice};
use crate::harness::{Chat, TestApp};

const HOUR: Duration = Duration::from_secs(3_600);

/// A bundle about three customers, and a phone that has opened one of the chats through its own link.
async fn bundle_with_one_chat_open(app: &TestApp) -> ([Chat; 3], SentNotice, Client<'_>) {
    add_recipient(app).await;
    let chats = [
        app.chat("Ada", "My tap drips").await,
        app.chat("Ben", "No heating").await,
        app.chat("Cleo", "No water").await,
    ];
    let bundle =
        fake_notifier::notify_morning_summary(app, &chats.each_ref().map(|chat| chat.id)).await.remove(0);
    let single = fake_notifier::notify_urgent_chat(app, chats[0].id).await.remove(0);
    let mut phone = app.anonymous();
    tap(&mut phone, &single).await;
    (chats, bundle, phone)
}

/// Presses the button on the link's page and returns the redirect target.
async fn tap(phone: &mut Client<'_>, notice: &SentNotice) -> String {
    let response = phone.submit(&notice.path(), &[]).await;
    assert_eq!(response.status, 303, "{response:?}");
    phone.store_cookies(&response);
    response.header("location").to_owned()
}

async fn are_open(phone: &Client<'_>, chats: &[Chat; 3]) -> [bool; 3] {
    let mut open = [false; 3];
    for (open, chat) in open.iter_mut().zip(chats) {
        *open = phone.get(&chat.page("")).await.status == 200;
    }
    open
}

async fn urgent_chat_is_listed_first(app: TestApp) {
    let (chats, notice, mut phone) = bundle_with_one_chat_open(&app).await;
    tap(&mut phone, &notice).await;
    app.post_action(&chats[2], "/mark-urgent").await;
    let page = phone.get("/r/chat").await.text;
    assert!(page.find("Cleo").unwrap() < page.find("Ada").unwrap(), "{page}");
}

async fn link_opens_remaining_chats(app: TestApp) {
    let (chats, notice, mut phone) = bundle_with_one_chat_open(&app).await;
    for method in [Method::HEAD, Method::GET] {
        assert_eq!(phone.call(method, &notice.path(), None).await.status, 200);
    }
    let page = phone.get(&notice.path()).await.text;
    assert!(page.contains("3 customers are waiting") && page.contains(">Open chats<"), "{page}");
    assert_eq!(are_open(&phone, &chats).await, [true, false, false], "previewing the link opens no chats");

    for _ in 0..2 {
        assert_eq!(tap(&mut phone, &notice).await, "/r/chat");
        assert_eq!(are_open(&phone, &chats).await, [true; 3]);
    }
    assert_eq!(phone.get(&notice.path()).await.header("location"), "/r/chat");
}

async fn deleted_chat_is_excluded_from_waiting_count(app: TestApp) {
    let (chats, notice, mut phone) = bundle_with_one_chat_open(&app).await;
    let admin = app.admin().await;
    admin.delete(&chats[2].path("")).await.ok(204);
    let page = phone.get(&notice.path()).await.text;
    assert!(page.contains("2 customers are waiting") && page.contains(">Open chat<"), "{page}");
    admin.delete(&chats[0].path("")).await.ok(204);
    assert!(phone.get(&notice.path()).await.text.contains("A customer is waiting"));
    assert_eq!(tap(&mut phone, &notice).await, chats[1].page(""));
}

async fn used_link_redirects_to_already_open_chats(app: TestApp) {
    let (chats, notice, mut phone) = bundle_with_one_chat_open(&app).await;
    let mut other_phone = app.anonymous();
    tap(&mut other_phone, &notice).await;
    assert_eq!(
        phone.get(&notice.path()).await.header("location"),
        "/r/chat",
        "the link was used on another phone"
    );
    assert_eq!(tap(&mut phone, &notice).await, "/r/chat");
    assert_eq!(are_open(&phone, &chats).await, [true, false, false]);

    app.admin().await.delete(&chats[0].path("/links")).await.ok(200);
    assert_eq!(phone.get(&notice.path()).await.status, 410, "this phone has no open chats left");
    assert_eq!(other_phone.get(&notice.path()).await.header("location"), "/r/chat");
}

async fn older_link_does_not_shorten_newer_access(app: TestApp) {
    let (chats, notice, _) = bundle_with_one_chat_open(&app).await;
    app.clock.advance(HOUR * 24);
    let newer = fake_notifier::notify_urgent_chat(&app, chats[0].id).await.remove(0);
    let mut phone = app.anonymous();
    tap(&mut phone, &newer).await;
    tap(&mut phone, &notice).await;
    app.clock.advance(HOUR * 24);
    assert_eq!(are_open(&phone, &chats).await, [true, false, false]);
}

on_each_database! {
    urgent_chat_is_listed_first,
    link_opens_remaining_chats,
    deleted_chat_is_excluded_from_waiting_count,
    used_link_redirects_to_already_open_chats,
    older_link_does_not_shorten_newer_access,
}
