//! Chat links sent by SMS: scope, single use, expiration, and renewal.

use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::team::bearer_token::LinkToken;
use deskbell_events::v1::Event;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::access::add_recipient;
use crate::client::{Client, TestResponse};
use crate::fake_notifier::{self, SentNotice};
use crate::harness::{Chat, TestApp};

const HOUR: Duration = Duration::from_secs(3_600);

pub(crate) async fn open_in_new_browser<'a>(app: &'a TestApp, notice: &SentNotice) -> Client<'a> {
    let mut client = app.anonymous();
    open_link(&mut client, notice).await;
    client
}

/// Submits the link's landing page in a browser that may have opened other links.
async fn open_link(client: &mut Client<'_>, notice: &SentNotice) {
    let response = client.submit(&notice.path(), &[]).await;
    assert!(response.status == 303 && response.header("location").starts_with("/r/chat/"), "{response:?}");
    client.store_cookies(&response);
}

pub(crate) async fn chat_with_notice(app: &TestApp) -> (Chat, SentNotice) {
    if app.store.recipients().await.unwrap().is_empty() {
        add_recipient(app).await;
    }
    let chat = app.chat("Maria", "My sink leaks").await;
    let notice = fake_notifier::notify_new_chat(app, chat.id).await.remove(0);
    (chat, notice)
}

async fn previewing_link_does_not_redeem_it(app: TestApp) {
    let (_, notice) = chat_with_notice(&app).await;
    for method in [Method::GET, Method::HEAD, Method::GET] {
        let page = app.anonymous().call(method.clone(), &notice.path(), None).await;
        assert_eq!((page.status, page.cookies()), (200, Vec::new()), "{method}");
        assert!(
            !page.text.contains("Maria") && !page.text.contains("sink"),
            "a preview reveals no chat content"
        );
        assert_eq!(page.text.is_empty(), method == Method::HEAD);
    }
    let with_trailing_dot = app.anonymous().get(&format!("{}.", notice.path())).await;
    assert_eq!(with_trailing_dot.status, 200, "phones may include the trailing period in the link");
    open_in_new_browser(&app, &notice).await;
}

async fn link_opens_itself_only_in_a_browser_that_its_recipient_uses(app: TestApp) {
    let (_, first) = chat_with_notice(&app).await;
    let phone = open_in_new_browser(&app, &first).await;
    add_teammate(&app).await;
    let chat = app.chat("Jonas", "No heat").await;
    let notices = fake_notifier::notify_new_chat(&app, chat.id).await;

    for (browser, notice, opens_itself) in
        [(&phone, &notices[0], true), (&phone, &notices[1], false), (&app.anonymous(), &notices[0], false)]
    {
        assert_eq!(browser.get(&notice.path()).await.text.contains("open.js"), opens_itself);
    }

    assert_eq!(phone.get(&chat.page("")).await.status, 401, "a GET opens nothing");
    open_in_new_browser(&app, &notices[0]).await;
}

async fn add_teammate(app: &TestApp) {
    let request = json!({ "name": "Leo", "phone": "+14155552672", "role": "manager", "verified": true });
    app.admin().await.post("/api/v1/notifications/recipients", request).await.ok(201);
}

async fn browser_gets_the_chat_without_a_redirect(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let mut phone = app.anonymous().with_header("accept", "text/html");
    let page = phone.submit(&notice.path(), &[]).await;
    assert!(page.status == 200 && page.text.contains("My sink leaks"), "{page:?}");
    phone.store_cookies(&page);
    assert_eq!(phone.get(&chat.page("")).await.status, 200);

    let other = app.anonymous().with_header("accept", "text/html").submit(&notice.path(), &[]).await;
    assert!(other.status == 410 && !other.text.contains("sink"), "{other:?}");
}

async fn page_shows_wait_status_and_other_recipients(app: TestApp) {
    add_recipient(&app).await;
    let manager = json!({ "name": "Mo", "phone": "+14155552672", "role": "manager", "verified": true });
    let admin = app.admin().await;
    admin.post("/api/v1/notifications/recipients", manager).await.ok(201);
    let chat = app.chat("Maria", "My sink leaks").await;
    let mut texts = fake_notifier::notify_new_chat(&app, chat.id).await;
    texts.sort_by_key(|text| text.recipient_name.clone());
    let [mo, olga] = &texts[..] else { panic!("expected a text to each recipient") };
    assert!(app.anonymous().get(&mo.path()).await.text.contains("Since "));
    let phone = open_in_new_browser(&app, olga).await;
    assert!(phone.get(&chat.page("")).await.text.contains("Texted you and Mo"));

    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": "On our way" });
    admin.post(&chat.path("/messages"), reply).await.ok(201);
    assert!(app.anonymous().get(&mo.path()).await.text.contains("This chat isn't waiting"));
    assert!(!phone.get(&chat.page("")).await.text.contains("Texted"));
}

async fn link_is_single_use(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let cookie = &client.cookies["deskbell-chat"];
    assert_ne!(*cookie, notice.link.reveal());
    let again = app.anonymous().submit(&notice.path(), &[]).await;
    assert_eq!(again.status, 410);
    assert!(
        again.text.contains("has already been used") && again.text.contains("Send me a new link"),
        "{again:?}"
    );
    assert_eq!(app.anonymous().get(&notice.path()).await.status, 410);

    // In the browser that opened it, the link leads to the chat until it expires.
    let here = client.get(&notice.path()).await;
    assert_eq!((here.status, here.header("location")), (303, &*chat.page("")));
    assert_eq!(client.submit(&notice.path(), &[]).await.status, 303);
}

async fn double_tap_still_opens_chat(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let page = app.anonymous().get(&notice.path()).await.text;
    let session =
        page.split("name=\"session\" value=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap();
    // The response to the first tap, with its cookie, is lost.
    let lost = app.anonymous().submit(&notice.path(), &[("session", session)]).await;
    assert_eq!(lost.status, 303);
    let mut client = app.anonymous();
    let response = client.submit(&notice.path(), &[("session", session)]).await;
    assert_eq!(response.status, 303, "{response:?}");
    client.store_cookies(&response);
    assert_eq!(client.get(&chat.page("")).await.status, 200);
    // Reloading the page generates a new session, which can't redeem the used link.
    assert_eq!(app.anonymous().submit(&notice.path(), &[("session", "x")]).await.status, 410);
}

async fn first_recipient_to_claim_gets_chat(app: TestApp) {
    add_recipient(&app).await;
    let manager = json!({ "name": "Milo", "phone": "+14155552672", "role": "manager", "verified": true });
    app.admin().await.post("/api/v1/notifications/recipients", manager).await.ok(201);
    let chat = app.chat("Maria", "My sink leaks").await;
    let notice = fake_notifier::notify_new_chat(&app, chat.id).await;
    let olga = open_in_new_browser(&app, &notice[0]).await;
    let milo = open_in_new_browser(&app, &notice[1]).await;
    let claim = async |client: &Client<'_>| client.submit(&chat.page("/take"), &[]).await.status;
    assert_eq!((claim(&olga).await, claim(&milo).await), (303, 303));
    assert!(olga.get(&chat.page("")).await.text.contains("assigned to you"));
    let page = milo.get(&chat.page("")).await.text;
    assert!(page.contains("assigned to Olga (by SMS)") && !page.contains("Claim chat"), "{page}");

    let agent = app.agent("Ada").await;
    assert_eq!(agent.get(&chat.path("")).await.ok(200)["taker"], "Olga");
    let rejected = agent.post(&chat.path("/claim"), json!({})).await;
    rejected.assert_problem(409, "already_claimed");
    assert!(rejected.text.contains("Olga (by SMS)"), "{rejected:?}");
    let me = agent.get("/api/v1/me").await.ok(200)["id"].clone();
    let assigned = agent.post(&chat.path("/assign"), json!({ "user_id": me })).await.ok(200);
    assert_eq!((&assigned["taker"], &assigned["assignee"]["name"]), (&Value::Null, &json!("Ada")));
}

async fn replying_claims_chat(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let key = Uuid::new_v4().to_string();
    let reply = [("client_message_id", &*key), ("body", "On our way")];
    assert_eq!(client.submit(&chat.page("/reply"), &reply).await.status, 303);
    let ada = app.agent("Ada").await;
    assert_eq!(ada.get(&chat.path("")).await.ok(200)["taker"], "Olga");
    let messages = ada.get(&chat.path("/messages")).await.ok(200);
    assert_eq!(messages["messages"][1]["by_link"], "Olga");
    assert_eq!(messages["messages"][0].get("by_link"), None, "visitor messages have no by_link");
}

async fn link_expires_after_two_days(app: TestApp) {
    let (chat, first) = chat_with_notice(&app).await;
    let (_, second) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &first).await;
    app.clock.advance(HOUR * 47);
    assert_eq!(client.get(&chat.page("")).await.status, 200);
    assert_eq!(app.anonymous().get(&second.path()).await.status, 200);
    app.clock.advance(HOUR);
    assert_eq!(client.get(&chat.page("")).await.status, 401);
    for response in [
        app.anonymous().get(&second.path()).await,
        app.anonymous().submit(&second.path(), &[]).await,
        client.get(&first.path()).await,
        client.submit(&first.path(), &[]).await,
    ] {
        assert_eq!(response.status, 410);
        assert!(response.text.contains("has expired"), "{response:?}");
    }
}

async fn link_can_be_revoked(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let (other_chat, elsewhere) = self::chat_with_notice(&app).await;
    let unused = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
    let client = open_in_new_browser(&app, &notice).await;
    let other = open_in_new_browser(&app, &elsewhere).await;
    let agent = app.agent("Ada").await;
    let revoked = agent.delete(&chat.path("/links")).await.ok(200);
    assert_eq!(revoked["revoked"], 2);
    assert_eq!(client.get(&chat.page("")).await.status, 401);
    let response = app.anonymous().submit(&unused.path(), &[]).await;
    assert!(response.status == 410 && response.text.contains("was revoked"), "{response:?}");
    assert_eq!(other.get(&other_chat.page("")).await.status, 200, "other chats are unaffected");
}

async fn invalid_token_shows_not_found_page(app: TestApp) {
    for token in ["x", &"A".repeat(22), &"A".repeat(21), "%00", "..%2fapi", &"é".repeat(11)] {
        for response in [
            app.anonymous().get(&format!("/r/{token}")).await,
            app.anonymous().submit(&format!("/r/{token}"), &[]).await,
        ] {
            assert_eq!(
                (response.status, response.header("content-type")),
                (404, "text/html; charset=utf-8"),
                "{token}"
            );
            assert!(response.text.contains("Link not found"), "{response:?}");
        }
    }
}

async fn link_can_block_and_unblock_chat(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let page = client.get(&chat.page("")).await.text;
    let (menu, thread) = page.split_once(r#"id="thread""#).unwrap();
    assert!(thread.contains("Block chat") && !menu.contains("Block chat"), "{page}");

    for (action, shown) in [("/block", "Unblock"), ("/reopen", "waiting since")] {
        assert_eq!(client.submit(&chat.page(action), &[]).await.status, 303);
        assert!(client.get(&chat.page("")).await.text.contains(shown), "{action}");
    }
}

async fn link_can_read_claim_reply_and_close(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let page = client.get(&chat.page("")).await;
    assert!(page.text.contains("Chat with Maria") && page.text.contains("My sink leaks"), "{page:?}");

    assert!(!page.text.contains("the website"));
    app.store
        .set_visitors_online_until(&[chat.id], app.clock.now().plus(Duration::from_secs(60)))
        .await
        .unwrap();
    assert!(client.get(&chat.page("")).await.text.contains(" · on the website"));
    app.clock.advance(HOUR);
    let left = client.get(&chat.page("")).await;
    assert!(left.text.contains("left the website") && left.text.contains("if they come back"), "{left:?}");
    assert_eq!(client.submit(&chat.page("/take"), &[]).await.status, 303);
    let key = Uuid::new_v4().to_string();
    let reply = [("client_message_id", key.as_str()), ("body", "On our way\r\nSee you")];
    for _ in 0..2 {
        assert_eq!(client.submit(&chat.page("/reply"), &reply).await.status, 303);
    }
    let agent = app.agent("Ada").await;
    let messages = agent.get(&chat.path("/messages")).await.ok(200);
    assert_eq!(messages["messages"].as_array().unwrap().len(), 2, "sent twice, stored once");
    assert_eq!(messages["messages"][1]["body"], "On our way\nSee you");
    app.clock.advance(HOUR);
    assert_eq!(client.submit(&chat.page("/close"), &[("seen", "2")]).await.status, 303);
    assert_eq!(agent.get(&chat.path("")).await.ok(200)["status"], "closed");
    let timeline = agent.get(&chat.path("/timeline")).await.ok(200);
    let done: Vec<&Value> =
        timeline["entries"].as_array().unwrap().iter().filter(|entry| entry["type"] == "change").collect();
    let actions: Vec<_> = done.iter().map(|entry| entry["action"].as_str().unwrap()).collect();
    assert_eq!(actions, ["link.open", "conversation.claim", "conversation.close"]);
    assert_eq!(done[0]["actor"], "Olga (by SMS link)");
}

async fn browser_keeps_access_to_all_opened_chats(app: TestApp) {
    let (maria, first) = chat_with_notice(&app).await;
    let (jonas, second) = chat_with_notice(&app).await;
    let mut client = open_in_new_browser(&app, &first).await;
    assert_eq!(
        client.get("/r/chat").await.header("location"),
        maria.page(""),
        "a list of one chat redirects to that chat"
    );
    let auto_refreshed = client.get("/r/chat?unwatched=true").await;
    assert!(
        auto_refreshed.text.contains("1 customer waiting"),
        "an automatic refresh must not open a chat: {auto_refreshed:?}"
    );
    open_link(&mut client, &second).await;
    for (chat, notice) in [(&maria, &first), (&jonas, &second)] {
        assert_eq!(
            client.get(&notice.path()).await.header("location"),
            chat.page(""),
            "the link redirects to its chat"
        );
        let page = client.get(&chat.page("")).await;
        assert!(page.status == 200 && page.text.contains("All chats, 1 waiting"), "{page:?}");
    }
    // A page opened earlier still replies to its own customer.
    let key = Uuid::new_v4().to_string();
    let reply = [("client_message_id", key.as_str()), ("body", "For Maria")];
    assert_eq!(client.submit(&maria.page("/reply"), &reply).await.status, 303);
    let list = client.get("/r/chat").await;
    let first = list.text.find(&jonas.page(""));
    let second = list.text.find(&maria.page(""));
    assert!(list.text.contains("1 customer waiting") && first.is_some() && first < second, "{list:?}");
    assert!(list.text.contains("You: <bdi>For Maria"), "{list:?}");
    app.reply(&jonas, "For Jonas").await;
    let list = client.get("/r/chat").await;
    assert!(list.text.contains("</bdi>: <bdi>For Jonas"), "a teammate's reply has their name: {list:?}");

    let agent = app.agent("Ada").await;
    assert_eq!(agent.get(&maria.path("")).await.ok(200)["last_seq"], 2);
    assert_eq!(agent.get(&jonas.path("")).await.ok(200)["last_seq"], 2);
    let (unopened, _) = chat_with_notice(&app).await;
    assert_eq!(client.get(&unopened.page("")).await.status, 401, "unopened chats are inaccessible");
}

async fn summary_link_opens_all_its_chats(app: TestApp) {
    add_recipient(&app).await;
    let chats = [app.chat("Ada", "My tap drips").await, app.chat("Ben", "No heating").await];
    let notice = fake_notifier::notify_morning_summary(&app, &[chats[0].id, chats[1].id]).await;
    assert_eq!(notice.len(), 1);
    let mut client = app.anonymous();
    let landing_page = client.get(&notice[0].path()).await;
    assert!(landing_page.text.contains("2 customers are waiting"), "{landing_page:?}");
    let response = client.submit(&notice[0].path(), &[]).await;
    assert_eq!((response.status, response.header("location")), (303, "/r/chat"));
    client.store_cookies(&response);
    assert!(client.get("/r/chat").await.text.contains("2 customers waiting"));
    assert_eq!(
        client.get(&notice[0].path()).await.header("location"),
        "/r/chat",
        "the used link redirects to the list"
    );
    let agent = app.agent("Ada").await;
    for chat in &chats {
        assert_eq!(client.get(&chat.page("")).await.status, 200);
        let timeline = agent.get(&chat.path("/timeline")).await.ok(200);
        assert!(timeline.to_string().contains("link.open"), "{timeline}");
    }
    agent.delete(&chats[0].path("/links")).await.ok(200);
    assert_eq!(client.get(&chats[0].page("")).await.status, 401);
    assert_eq!(client.get(&chats[1].page("")).await.status, 200, "the other chat stays accessible");
}

async fn cookie_lasts_until_latest_link_expires(app: TestApp) {
    let (maria, first) = chat_with_notice(&app).await;
    app.clock.advance(HOUR * 40);
    let (jonas, second) = chat_with_notice(&app).await;
    let mut client = open_in_new_browser(&app, &second).await;
    let response = client.submit(&first.path(), &[]).await;
    assert!(response.header("set-cookie").contains(&format!("Max-Age={}", 48 * 3_600)), "{response:?}");
    client.store_cookies(&response);
    app.clock.advance(HOUR * 8);
    assert_eq!(client.get(&maria.page("")).await.status, 401);
    assert_eq!(client.get(&jonas.page("")).await.status, 200);
}

async fn urgency_is_corrected_on_the_page(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    for (label, action) in [("Mark urgent", "/mark-urgent"), ("Not urgent", "/not-urgent")] {
        assert!(client.get(&chat.page("")).await.text.contains(label));
        assert_eq!(client.submit(&chat.page(action), &[("seen", "1")]).await.status, 303);
        assert!(!client.get(&chat.page("")).await.text.contains(label));
    }
    let timeline = app.admin().await.get(&chat.path("/timeline")).await.text;
    assert!(timeline.contains("conversation.mark_urgent") && timeline.contains("conversation.not_urgent"));
}

async fn emergency_is_passed_on_the_page_or_through_the_api(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let admin = app.admin().await;
    let offers_pass = async || client.get(&chat.page("")).await.text.contains("Pass to the team");

    admin.post(&chat.path("/pass"), json!({})).await.assert_problem(409, "not_urgent");
    app.post_action(&chat, "/mark-urgent").await;
    assert!(!offers_pass().await, "there's no one else");
    assert_eq!(client.submit(&chat.page("/pass"), &[]).await.status, 409);

    add_teammate(&app).await;
    client.submit(&chat.page("/take"), &[]).await;
    admin.post(&chat.path("/pass"), json!({})).await.assert_problem(409, "already_claimed");
    assert!(offers_pass().await);
    assert!(admin.get(&chat.path("")).await.ok(200).get("passed").is_none());

    assert_eq!(client.submit(&chat.page("/pass"), &[]).await.status, 303);
    assert!(!offers_pass().await && client.get(&chat.page("")).await.text.contains("passed to the team"));
    let passed = admin.get(&chat.path("")).await.ok(200);
    assert_eq!((&passed["status"], &passed["passed"]), (&json!("waiting"), &json!(true)));
    assert!(admin.get(&chat.path("/timeline")).await.text.contains("conversation.pass"));
}

async fn no_reply_needed_ends_wait(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    assert!(client.get(&chat.page("")).await.text.contains("No reply needed"));
    assert_eq!(client.submit(&chat.page("/end-wait"), &[("seen", "1")]).await.status, 303);
    assert!(!client.get(&chat.page("")).await.text.contains("No reply needed"));
    let agent = app.agent("Ada").await;
    let shown = agent.get(&chat.path("")).await.ok(200);
    assert_eq!((&shown["status"], &shown["waiting_since"]), (&json!("open"), &Value::Null));

    let other = app.chat("Jonas", "Thanks for yesterday").await;
    let shown = agent.post(&other.path("/end-wait?seen=1"), json!({})).await.ok(200);
    assert_eq!((&shown["status"], &shown["waiting_since"]), (&json!("open"), &Value::Null));
    let timeline = agent.get(&other.path("/timeline")).await.ok(200);
    assert!(timeline.to_string().contains("conversation.end_wait"), "{timeline}");
}

async fn unread_message_blocks_close_and_no_reply_needed(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let agent = app.agent("Ada").await;
    // Simulates a page rendered before the customer's message.
    for verb in ["/end-wait", "/close"] {
        assert_eq!(client.submit(&chat.page(verb), &[("seen", "0")]).await.status, 303);
        let rejected = agent.post(&chat.path(&format!("{verb}?seen=0")), json!({})).await;
        rejected.assert_problem(409, "unread_message");
        let shown = agent.get(&chat.path("")).await.ok(200);
        assert_eq!(shown["status"], "waiting");
        assert!(shown["waiting_since"].is_string(), "{verb}: {shown}");
    }
    let page = client.get(&chat.page("")).await.text;
    assert_eq!(page.matches("name=\"seen\" value=\"1\"").count(), 7, "{page}");
    assert_eq!(client.submit(&chat.page("/close"), &[]).await.status, 400);
    assert_eq!(agent.post(&chat.path("/end-wait"), json!({})).await.status, 400);
    agent.post(&chat.path("/close"), json!({})).await.ok(200);
}

async fn rejected_reply_keeps_draft(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let client = open_in_new_browser(&app, &notice).await;
    let key = Uuid::new_v4().to_string();
    let send = async |body: &str| {
        client.submit(&chat.page("/reply"), &[("client_message_id", key.as_str()), ("body", body)]).await
    };
    let empty = send("  ").await;
    assert!(empty.status == 422 && empty.text.contains("can't be empty"), "{empty:?}");
    let long = send(&"word ".repeat(1_000)).await;
    assert!(long.status == 422 && long.text.contains("word word"), "{}", long.status);
    assert_eq!(send("First").await.status, 303);
    let edited = send("First, corrected").await;
    assert!(edited.status == 409 && edited.text.contains("First, corrected"), "{edited:?}");
    let quick =
        [("client_message_id", key.as_str()), ("body", "Hello Maria.\r\n"), ("quick_reply", "On my way.")];
    let chosen = client.submit(&chat.page("/reply"), &quick).await;
    assert!(chosen.status == 200 && chosen.text.contains("Hello Maria. On my way.</textarea>"), "{chosen:?}");
    let broken = client.submit(&chat.page("/reply"), &[("body", "x")]).await;
    assert_eq!((broken.status, broken.header("content-type")), (400, "text/html; charset=utf-8"));
}

async fn phone_numbers_and_emails_are_linkified(app: TestApp) {
    add_recipient(&app).await;
    let body = "Ring +1 (415) 555-0123. 2 taps drip <b>since</b> 2026-12-24 10:30, says zoe@example.com.";
    let chat = app.chat("Zoë", body).await;
    let notice = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
    let page = open_in_new_browser(&app, &notice).await.get(&chat.page("")).await.text;
    let shown = concat!(
        r#"Ring <a href="tel:+14155550123" dir="ltr">+1 (415) 555-0123</a>. 2 taps drip "#,
        "&lt;b&gt;since&lt;/b&gt; 2026-12-24 10:30, says ",
        r#"<a href="mailto:zoe@example.com" dir="ltr">zoe@example.com</a>.</p>"#,
    );
    assert!(page.contains(shown), "{page}");
}

async fn quick_replies_fill_in_customer_name(app: TestApp) {
    let reply = json!({ "id": Uuid::new_v4(), "title": "Hello", "body": "Hello {name}, we are coming." });
    app.admin().await.put("/api/v1/quick-replies", json!({ "version": 1, "replies": [reply] })).await.ok(200);
    let (chat, notice) = chat_with_notice(&app).await;
    let page = open_in_new_browser(&app, &notice).await.get(&chat.page("")).await.text;
    assert!(page.contains("value=\"Hello Maria, we are coming.\""), "{page}");
}

/// Submits "Send me a new link" on the link's landing page.
async fn request_new_link(app: &TestApp, notice: &SentNotice) -> (TestResponse, Vec<(String, String)>) {
    let page = app.anonymous().get(&notice.path()).await;
    assert!(page.status == 410 && page.text.contains("Send me a new link"), "{page:?}");
    let request_id = page.text.split("name=\"request_id\" value=\"").nth(1).unwrap();
    let fields = vec![("request_id".to_owned(), request_id.split('"').next().unwrap().to_owned())];
    (submit_renewal(app, notice, &fields).await, fields)
}

async fn submit_renewal(app: &TestApp, notice: &SentNotice, fields: &[(String, String)]) -> TestResponse {
    let fields: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (&**name, &**value)).collect();
    app.anonymous().submit(&format!("{}/renew", notice.path()), &fields).await
}

async fn used_or_expired_link_can_be_renewed_by_text(mut app: TestApp) {
    let (chat, used) = chat_with_notice(&app).await;
    let (_, old) = chat_with_notice(&app).await;
    open_in_new_browser(&app, &used).await;
    let (sent, fields) = request_new_link(&app, &used).await;
    assert_eq!(sent.status, 202);
    assert!(sent.text.contains("71") && !sent.text.contains("4155552671"), "{sent:?}");
    assert_eq!(submit_renewal(&app, &used, &fields).await.status, 202, "a double tap gets the same response");
    app.clock.advance(HOUR * 48);
    assert_eq!(request_new_link(&app, &old).await.0.status, 202);

    let recipient = app.store.recipients().await.unwrap().remove(0).id.to_string();
    let mut requested = Vec::new();
    for event in app.stop_and_drain_events().await {
        let Some(Event::LinkRequested(request)) = event.event else { panic!("{event:?}") };
        assert_eq!((request.recipient_id, &*request.customer_name), (recipient.clone(), "Maria"));
        requested.push(request.conversation_id);
    }
    assert_eq!(requested.len(), 2, "one text each");
    assert!(requested.contains(&chat.id.to_string()));
}

async fn renewal_is_rate_limited_and_rejects_revoked_links(app: TestApp) {
    let (_, used) = chat_with_notice(&app).await;
    let (revoked_chat, revoked) = chat_with_notice(&app).await;
    open_in_new_browser(&app, &used).await;
    let (_, fields) = request_new_link(&app, &used).await;
    for _ in 0..2 {
        assert_eq!(request_new_link(&app, &used).await.0.status, 202);
    }
    let rejected = request_new_link(&app, &used).await.0;
    assert!(rejected.status == 429 && rejected.text.contains("most recent text"), "{rejected:?}");
    assert_eq!(
        submit_renewal(&app, &used, &fields).await.status,
        202,
        "repeating an accepted request still succeeds"
    );

    app.admin().await.delete(&revoked_chat.path("/links")).await.ok(200);
    assert_eq!(submit_renewal(&app, &revoked, &fields).await.status, 410);
    let unknown = SentNotice { link: LinkToken::generate(&mut rand::rng()), ..used };
    assert_eq!(submit_renewal(&app, &unknown, &fields).await.status, 404);
    let invalid = [("request_id".to_owned(), "x".to_owned())];
    assert_eq!(submit_renewal(&app, &revoked, &invalid).await.status, 400);
}

async fn review_request_is_only_a_draft(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let phone = open_in_new_browser(&app, &notice).await;
    let admin = app.admin().await;
    let draft = async || admin.get(&chat.path("/review-request")).await.ok(200)["body"].take();
    assert!(draft().await.is_null() && !phone.get(&chat.page("")).await.text.contains("Ask for a review"));

    let settings = json!({ "version": 0, "ask_rating": false, "review_url": "reviews.example/us", "customer_transcripts": false });
    admin.put("/api/v1/after-chat", settings).await.ok(200);

    let request = draft().await;
    assert!(request.as_str().unwrap().ends_with(" https://reviews.example/us"), "{request}");
    let page = phone.get(&chat.page("")).await.text;
    assert!(page.contains("Ask for a review") && page.contains(request.as_str().unwrap()), "{page}");
    assert_eq!(admin.get(&chat.path("")).await.ok(200)["last_seq"], 1);

    let key = Uuid::new_v4().to_string();
    let text = request.as_str().unwrap();
    let second_tap = [("client_message_id", key.as_str()), ("body", text), ("quick_reply", text)];
    let page = phone.submit(&chat.page("/reply"), &second_tap).await.text;
    assert!(page.contains(&format!("\n{text}</textarea>")), "it's inserted only once: {page}");
}

async fn deleted_chat_says_so(app: TestApp) {
    let (chat, notice) = chat_with_notice(&app).await;
    let phone = open_in_new_browser(&app, &notice).await;

    let deleted = app.admin().await.delete(&chat.path("")).await;
    assert!(deleted.status < 300, "{deleted:?}");

    let page = phone.get(&chat.page("")).await;
    assert!(page.status == 401 && page.text.contains("This chat was deleted"), "{page:?}");
}

on_each_database! {
    deleted_chat_says_so,
    review_request_is_only_a_draft,
    used_or_expired_link_can_be_renewed_by_text,
    renewal_is_rate_limited_and_rejects_revoked_links,
    previewing_link_does_not_redeem_it,
    link_opens_itself_only_in_a_browser_that_its_recipient_uses,
    browser_gets_the_chat_without_a_redirect,
    page_shows_wait_status_and_other_recipients,
    link_is_single_use,
    double_tap_still_opens_chat,
    first_recipient_to_claim_gets_chat,
    replying_claims_chat,
    link_expires_after_two_days,
    link_can_be_revoked,
    invalid_token_shows_not_found_page,
    link_can_read_claim_reply_and_close,
    link_can_block_and_unblock_chat,
    browser_keeps_access_to_all_opened_chats,
    summary_link_opens_all_its_chats,
    cookie_lasts_until_latest_link_expires,
    urgency_is_corrected_on_the_page,
    emergency_is_passed_on_the_page_or_through_the_api,
    no_reply_needed_ends_wait,
    unread_message_blocks_close_and_no_reply_needed,
    rejected_reply_keeps_draft,
    phone_numbers_and_emails_are_linkified,
    quick_replies_fill_in_customer_name,
}
