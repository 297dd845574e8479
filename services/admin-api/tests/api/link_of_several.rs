//! A bundle's link, on a phone that already has some of its chats open.

use std::time::Duration;

use reqwest::Method;

use crate::access::add_recipient;
use crate::app::{Chat, TestApp};
use crate::client::Client;
use crate::notifier::{self, Texted};

const HOUR: Duration = Duration::from_secs(3_600);

/// A bundle about three customers, and a phone that has opened one of the chats through its own link.
async fn one_of_three_is_open(app: &TestApp) -> ([Chat; 3], Texted, Client<'_>) {
    add_recipient(app).await;
    let chats = [
        app.chat("Ada", "My tap drips").await,
        app.chat("Ben", "No heating").await,
        app.chat("Cleo", "No water").await,
    ];
    let about_all = notifier::tell_in_the_morning(app, &chats.each_ref().map(|chat| chat.id)).await.remove(0);
    let about_one = notifier::tell_of_urgent_chat(app, chats[0].id).await.remove(0);
    let mut phone = app.anonymous();
    tap(&mut phone, &about_one).await;
    (chats, about_all, phone)
}

/// Presses the button on the link's page and returns the redirect target.
async fn tap(phone: &mut Client<'_>, texted: &Texted) -> String {
    let answer = phone.submit(&texted.path(), &[]).await;
    assert_eq!(answer.status, 303, "{answer:?}");
    phone.keep_cookies(&answer);
    answer.header("location").to_owned()
}

async fn are_open(phone: &Client<'_>, chats: &[Chat; 3]) -> [bool; 3] {
    let mut open = [false; 3];
    for (open, chat) in open.iter_mut().zip(chats) {
        *open = phone.get(&chat.page("")).await.status == 200;
    }
    open
}

async fn the_link_opens_those_that_are_not_open_yet(app: TestApp) {
    let (chats, texted, mut phone) = one_of_three_is_open(&app).await;
    for method in [Method::HEAD, Method::GET] {
        assert_eq!(phone.call(method, &texted.path(), None).await.status, 200);
    }
    let page = phone.get(&texted.path()).await.text;
    assert!(page.contains("2 more customers are waiting") && page.contains(">Open chats<"), "{page}");
    assert_eq!(are_open(&phone, &chats).await, [true, false, false], "previewing the link opens no chats");

    for _ in 0..2 {
        assert_eq!(tap(&mut phone, &texted).await, "/r/chat");
        assert_eq!(are_open(&phone, &chats).await, [true; 3]);
    }
    assert_eq!(phone.get(&texted.path()).await.header("location"), "/r/chat");
}

async fn a_chat_that_was_deleted_waits_no_more(app: TestApp) {
    let (chats, texted, mut phone) = one_of_three_is_open(&app).await;
    let admin = app.admin().await;
    admin.delete(&chats[2].path("")).await.ok(204);
    let page = phone.get(&texted.path()).await.text;
    assert!(page.contains("1 more customer is waiting") && page.contains(">Open chat<"), "{page}");
    admin.delete(&chats[0].path("")).await.ok(204);
    assert!(phone.get(&texted.path()).await.text.contains("A customer is waiting"));
    assert_eq!(tap(&mut phone, &texted).await, chats[1].page(""));
}

async fn a_link_that_opens_nothing_more_leads_to_what_is_open(app: TestApp) {
    let (chats, texted, mut phone) = one_of_three_is_open(&app).await;
    let mut elsewhere = app.anonymous();
    tap(&mut elsewhere, &texted).await;
    assert_eq!(
        phone.get(&texted.path()).await.header("location"),
        "/r/chat",
        "the link was used on another phone"
    );
    assert_eq!(tap(&mut phone, &texted).await, "/r/chat");
    assert_eq!(are_open(&phone, &chats).await, [true, false, false]);

    app.admin().await.delete(&chats[0].path("/links")).await.ok(200);
    assert_eq!(phone.get(&texted.path()).await.status, 410, "this phone has no open chats left");
    assert_eq!(elsewhere.get(&texted.path()).await.header("location"), "/r/chat");
}

async fn an_older_link_does_not_end_what_a_newer_one_has_opened(app: TestApp) {
    let (chats, texted, _) = one_of_three_is_open(&app).await;
    app.clock.advance(HOUR * 24);
    let newer = notifier::tell_of_urgent_chat(&app, chats[0].id).await.remove(0);
    let mut phone = app.anonymous();
    tap(&mut phone, &newer).await;
    tap(&mut phone, &texted).await;
    app.clock.advance(HOUR * 24);
    assert_eq!(are_open(&phone, &chats).await, [true, false, false]);
}

on_each_database! {
    the_link_opens_those_that_are_not_open_yet,
    a_chat_that_was_deleted_waits_no_more,
    a_link_that_opens_nothing_more_leads_to_what_is_open,
    an_older_link_does_not_end_what_a_newer_one_has_opened,
}
