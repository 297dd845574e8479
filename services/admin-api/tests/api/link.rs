//! Chat links sent by SMS: scope, single use, expiration, and renewal.

use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_domain::people::token::LinkToken;
use deskbell_events::v1::Event;
use reqwest::Method;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::access::add_recipient;
use crate::app::{Chat, TestApp};
use crate::client::{Answer, Client};
use crate::notifier::{self, Texted};

const HOUR: Duration = Duration::from_secs(3_600);

pub(crate) async fn opened<'a>(app: &'a TestApp, texted: &Texted) -> Client<'a> {
    let mut client = app.anonymous();
    open(&mut client, texted).await;
    client
}

/// Submits the link's landing page in a browser that may have opened other links.
async fn open(client: &mut Client<'_>, texted: &Texted) {
    let answer = client.submit(&texted.path(), &[]).await;
    assert!(answer.status == 303 && answer.header("location").starts_with("/r/chat/"), "{answer:?}");
    client.keep_cookies(&answer);
}

async fn texted(app: &TestApp) -> (Chat, Texted) {
    if app.store.recipients().await.unwrap().is_empty() {
        add_recipient(app).await;
    }
    let chat = app.chat("Maria", "My sink leaks").await;
    let texted = notifier::tell_of_chat(app, chat.id).await.remove(0);
    (chat, texted)
}

async fn looking_at_it_changes_nothing(app: TestApp) {
    let (_, texted) = texted(&app).await;
    for method in [Method::GET, Method::HEAD, Method::GET] {
        let page = app.anonymous().call(method.clone(), &texted.path(), None).await;
        assert_eq!((page.status, page.cookies()), (200, Vec::new()), "{method}");
        assert!(
            !page.text.contains("Maria") && !page.text.contains("sink"),
            "a preview reveals no chat content"
        );
        assert_eq!(page.text.is_empty(), method == Method::HEAD);
    }
    let with_its_dot = app.anonymous().get(&format!("{}.", texted.path())).await;
    assert_eq!(with_its_dot.status, 200, "phones may include the trailing period in the link");
    opened(&app, &texted).await;
}

async fn it_says_whether_they_wait_and_who_else_knows(app: TestApp) {
    add_recipient(&app).await;
    let manager = json!({ "name": "Mo", "phone": "+14155552672", "role": "manager", "verified": true });
    let admin = app.admin().await;
    admin.post("/api/v1/notifications/recipients", manager).await.ok(201);
    let chat = app.chat("Maria", "My sink leaks").await;
    let mut texts = notifier::tell_of_chat(&app, chat.id).await;
    texts.sort_by_key(|text| text.recipient_name.clone());
    let [mo, olga] = &texts[..] else { panic!("both are texted") };
    assert!(app.anonymous().get(&mo.path()).await.text.contains("Since "));
    let phone = opened(&app, olga).await;
    assert!(phone.get(&chat.page("")).await.text.contains("Texted you and Mo"));

    let answer = json!({ "client_message_id": Uuid::new_v4(), "body": "On our way" });
    admin.post(&chat.path("/messages"), answer).await.ok(201);
    assert!(app.anonymous().get(&mo.path()).await.text.contains("No one is waiting"));
    assert!(!phone.get(&chat.page("")).await.text.contains("Texted"));
}

async fn it_opens_once(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
    let cookie = &client.cookies["deskbell-chat"];
    assert_ne!(*cookie, texted.link.reveal());
    let again = app.anonymous().submit(&texted.path(), &[]).await;
    assert_eq!(again.status, 410);
    assert!(
        again.text.contains("has already been used") && again.text.contains("Send me a new link"),
        "{again:?}"
    );
    assert_eq!(app.anonymous().get(&texted.path()).await.status, 410);

    // In the browser that opened it, the link leads to the chat until it expires.
    let here = client.get(&texted.path()).await;
    assert_eq!((here.status, here.header("location")), (303, &*chat.page("")));
    assert_eq!(client.submit(&texted.path(), &[]).await.status, 303);
}

async fn whoever_taps_twice_is_let_in(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let page = app.anonymous().get(&texted.path()).await.text;
    let session =
        page.split("name=\"session\" value=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap();
    // The response to the first tap, with its cookie, is lost.
    let lost = app.anonymous().submit(&texted.path(), &[("session", session)]).await;
    assert_eq!(lost.status, 303);
    let mut client = app.anonymous();
    let answer = client.submit(&texted.path(), &[("session", session)]).await;
    assert_eq!(answer.status, 303, "{answer:?}");
    client.keep_cookies(&answer);
    assert_eq!(client.get(&chat.page("")).await.status, 200);
    // Reloading the page generates a new session, which can't redeem the used link.
    assert_eq!(app.anonymous().submit(&texted.path(), &[("session", "x")]).await.status, 410);
}

async fn of_two_who_were_texted_one_has_the_chat(app: TestApp) {
    add_recipient(&app).await;
    let manager = json!({ "name": "Milo", "phone": "+14155552672", "role": "manager", "verified": true });
    app.admin().await.post("/api/v1/notifications/recipients", manager).await.ok(201);
    let chat = app.chat("Maria", "My sink leaks").await;
    let texted = notifier::tell_of_chat(&app, chat.id).await;
    let (olga, milo) = (opened(&app, &texted[0]).await, opened(&app, &texted[1]).await);
    let take = async |client: &Client<'_>| client.submit(&chat.page("/take"), &[]).await.status;
    assert_eq!((take(&olga).await, take(&milo).await), (303, 303));
    assert!(olga.get(&chat.page("")).await.text.contains("assigned to you"));
    let page = milo.get(&chat.page("")).await.text;
    assert!(page.contains("assigned to Olga (by SMS)") && !page.contains("Claim chat"), "{page}");

    let agent = app.agent("Ada").await;
    assert_eq!(agent.get(&chat.path("")).await.ok(200)["taker"], "Olga");
    let refused = agent.post(&chat.path("/claim"), json!({})).await;
    refused.assert_problem(409, "already_claimed");
    assert!(refused.text.contains("Olga (by SMS)"), "{refused:?}");
    let me = agent.get("/api/v1/me").await.ok(200)["id"].clone();
    let given = agent.post(&chat.path("/assign"), json!({ "user_id": me })).await.ok(200);
    assert_eq!((&given["taker"], &given["assignee"]["name"]), (&Value::Null, &json!("Ada")));
}

async fn whoever_answers_has_the_chat(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
    let key = Uuid::new_v4().to_string();
    let answer = [("client_message_id", &*key), ("body", "On our way")];
    assert_eq!(client.submit(&chat.page("/reply"), &answer).await.status, 303);
    let ada = app.agent("Ada").await;
    assert_eq!(ada.get(&chat.path("")).await.ok(200)["taker"], "Olga");
    let messages = ada.get(&chat.path("/messages")).await.ok(200);
    assert_eq!(messages["messages"][1]["by_link"], "Olga");
    assert_eq!(messages["messages"][0].get("by_link"), None, "visitor messages have no by_link");
}

async fn it_is_good_for_two_days(app: TestApp) {
    let (chat, first) = texted(&app).await;
    let (_, second) = texted(&app).await;
    let client = opened(&app, &first).await;
    app.clock.advance(HOUR * 47);
    assert_eq!(client.get(&chat.page("")).await.status, 200);
    assert_eq!(app.anonymous().get(&second.path()).await.status, 200);
    app.clock.advance(HOUR);
    assert_eq!(client.get(&chat.page("")).await.status, 401);
    for answer in
        [app.anonymous().get(&second.path()).await, app.anonymous().submit(&second.path(), &[]).await]
    {
        assert_eq!(answer.status, 410);
        assert!(answer.text.contains("has expired"), "{answer:?}");
    }
}

async fn it_can_be_withdrawn(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let (other_chat, elsewhere) = self::texted(&app).await;
    let unused = notifier::tell_of_chat(&app, chat.id).await.remove(0);
    let (client, other) = (opened(&app, &texted).await, opened(&app, &elsewhere).await);
    let agent = app.agent("Ada").await;
    let revoked = agent.delete(&chat.path("/links")).await.ok(200);
    assert_eq!(revoked["revoked"], 2);
    assert_eq!(client.get(&chat.page("")).await.status, 401);
    let answer = app.anonymous().submit(&unused.path(), &[]).await;
    assert!(answer.status == 410 && answer.text.contains("was revoked"), "{answer:?}");
    assert_eq!(other.get(&other_chat.page("")).await.status, 200, "other chats are unaffected");
}

async fn what_is_no_link_is_said_kindly(app: TestApp) {
    for token in ["x", &"A".repeat(22), &"A".repeat(21), "%00", "..%2fapi", &"é".repeat(11)] {
        for answer in [
            app.anonymous().get(&format!("/r/{token}")).await,
            app.anonymous().submit(&format!("/r/{token}"), &[]).await,
        ] {
            assert_eq!(
                (answer.status, answer.header("content-type")),
                (404, "text/html; charset=utf-8"),
                "{token}"
            );
            assert!(answer.text.contains("Link not found"), "{answer:?}");
        }
    }
}

async fn it_blocks_and_unblocks_its_chat(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
    for (action, shown) in [("/block", "Unblock"), ("/reopen", "waiting since")] {
        assert_eq!(client.submit(&chat.page(action), &[]).await.status, 303);
        assert!(client.get(&chat.page("")).await.text.contains(shown), "{action}");
    }
}

async fn it_reads_answers_takes_and_closes_its_one_chat(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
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
    let answer = [("client_message_id", key.as_str()), ("body", "On our way\r\nSee you")];
    for _ in 0..2 {
        assert_eq!(client.submit(&chat.page("/reply"), &answer).await.status, 303);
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

async fn one_browser_keeps_every_chat_that_it_has_opened(app: TestApp) {
    let (maria, first) = texted(&app).await;
    let (jonas, second) = texted(&app).await;
    let mut client = opened(&app, &first).await;
    assert_eq!(
        client.get("/r/chat").await.header("location"),
        maria.page(""),
        "a list of one chat redirects to that chat"
    );
    let by_itself = client.get("/r/chat?unwatched=true").await;
    assert!(
        by_itself.text.contains("1 customer waiting"),
        "an automatic refresh must not open a chat: {by_itself:?}"
    );
    open(&mut client, &second).await;
    for (chat, texted) in [(&maria, &first), (&jonas, &second)] {
        assert_eq!(
            client.get(&texted.path()).await.header("location"),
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
    let (first, second) = (list.text.find(&jonas.page("")), list.text.find(&maria.page("")));
    assert!(list.text.contains("1 customer waiting") && first.is_some() && first < second, "{list:?}");
    assert!(list.text.contains("For Maria"), "{list:?}");

    let agent = app.agent("Ada").await;
    assert_eq!(agent.get(&maria.path("")).await.ok(200)["last_seq"], 2);
    assert_eq!(agent.get(&jonas.path("")).await.ok(200)["last_seq"], 1);
    let (unopened, _) = texted(&app).await;
    assert_eq!(client.get(&unopened.page("")).await.status, 401, "unopened chats are inaccessible");
}

async fn the_link_of_a_summary_opens_all_its_chats(app: TestApp) {
    add_recipient(&app).await;
    let chats = [app.chat("Ada", "My tap drips").await, app.chat("Ben", "No heating").await];
    let texted = notifier::tell_in_the_morning(&app, &[chats[0].id, chats[1].id]).await;
    assert_eq!(texted.len(), 1);
    let mut client = app.anonymous();
    let invitation = client.get(&texted[0].path()).await;
    assert!(invitation.text.contains("2 customers are waiting"), "{invitation:?}");
    let answer = client.submit(&texted[0].path(), &[]).await;
    assert_eq!((answer.status, answer.header("location")), (303, "/r/chat"));
    client.keep_cookies(&answer);
    assert!(client.get("/r/chat").await.text.contains("2 customers waiting"));
    assert_eq!(
        client.get(&texted[0].path()).await.header("location"),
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

async fn a_browser_is_known_for_as_long_as_one_of_its_chats_is_open(app: TestApp) {
    let (maria, first) = texted(&app).await;
    app.clock.advance(HOUR * 40);
    let (jonas, second) = texted(&app).await;
    let mut client = opened(&app, &second).await;
    let answer = client.submit(&first.path(), &[]).await;
    assert!(answer.header("set-cookie").contains(&format!("Max-Age={}", 48 * 3_600)), "{answer:?}");
    client.keep_cookies(&answer);
    app.clock.advance(HOUR * 8);
    assert_eq!(client.get(&maria.page("")).await.status, 401);
    assert_eq!(client.get(&jonas.page("")).await.status, 200);
}

async fn who_needs_no_answer_does_not_wait(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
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

async fn what_was_not_read_is_not_put_aside(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
    let agent = app.agent("Ada").await;
    // Simulates a page rendered before the customer's message.
    for verb in ["/end-wait", "/close"] {
        assert_eq!(client.submit(&chat.page(verb), &[("seen", "0")]).await.status, 303);
        let refused = agent.post(&chat.path(&format!("{verb}?seen=0")), json!({})).await;
        refused.assert_problem(409, "unread_message");
        let shown = agent.get(&chat.path("")).await.ok(200);
        assert_eq!(shown["status"], "waiting");
        assert!(shown["waiting_since"].is_string(), "{verb}: {shown}");
    }
    let page = client.get(&chat.page("")).await.text;
    assert_eq!(page.matches("name=\"seen\" value=\"1\"").count(), 4, "{page}");
    assert_eq!(client.submit(&chat.page("/close"), &[]).await.status, 400);
    assert_eq!(agent.post(&chat.path("/end-wait"), json!({})).await.status, 400);
    agent.post(&chat.path("/close"), json!({})).await.ok(200);
}

async fn an_answer_that_cannot_be_sent_is_not_lost(app: TestApp) {
    let (chat, texted) = texted(&app).await;
    let client = opened(&app, &texted).await;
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

async fn numbers_and_addresses_in_a_message_can_be_tapped(app: TestApp) {
    add_recipient(&app).await;
    let body = "Ring +1 (415) 555-0123. 2 taps drip <b>since</b> 2026-12-24 10:30, says zoe@example.com.";
    let chat = app.chat("Zoë", body).await;
    let texted = notifier::tell_of_chat(&app, chat.id).await.remove(0);
    let page = opened(&app, &texted).await.get(&chat.page("")).await.text;
    let shown = concat!(
        r#"Ring <a href="tel:+14155550123" dir="ltr">+1 (415) 555-0123</a>. 2 taps drip "#,
        "&lt;b&gt;since&lt;/b&gt; 2026-12-24 10:30, says ",
        r#"<a href="mailto:zoe@example.com" dir="ltr">zoe@example.com</a>.</p>"#,
    );
    assert!(page.contains(shown), "{page}");
}

async fn quick_replies_name_the_customer(app: TestApp) {
    let reply = json!({ "id": Uuid::new_v4(), "title": "Hello", "body": "Hello {name}, we are coming." });
    app.admin().await.put("/api/v1/quick-replies", json!({ "version": 1, "replies": [reply] })).await.ok(200);
    let (chat, texted) = texted(&app).await;
    let page = opened(&app, &texted).await.get(&chat.page("")).await.text;
    assert!(page.contains("value=\"Hello Maria, we are coming.\""), "{page}");
}

/// Submits "Send me a new link" on the link's landing page.
async fn renewed(app: &TestApp, texted: &Texted) -> (Answer, Vec<(String, String)>) {
    let page = app.anonymous().get(&texted.path()).await;
    assert!(page.status == 410 && page.text.contains("Send me a new link"), "{page:?}");
    let request_id = page.text.split("name=\"request_id\" value=\"").nth(1).unwrap();
    let fields = vec![("request_id".to_owned(), request_id.split('"').next().unwrap().to_owned())];
    (renew(app, texted, &fields).await, fields)
}

async fn renew(app: &TestApp, texted: &Texted, fields: &[(String, String)]) -> Answer {
    let fields: Vec<(&str, &str)> = fields.iter().map(|(name, value)| (&**name, &**value)).collect();
    app.anonymous().submit(&format!("{}/renew", texted.path()), &fields).await
}

async fn a_used_or_old_link_is_replaced_by_text(mut app: TestApp) {
    let (chat, used) = texted(&app).await;
    let (_, old) = texted(&app).await;
    opened(&app, &used).await;
    let (sent, fields) = renewed(&app, &used).await;
    assert_eq!(sent.status, 202);
    assert!(sent.text.contains("71") && !sent.text.contains("4155552671"), "{sent:?}");
    assert_eq!(renew(&app, &used, &fields).await.status, 202, "a double tap gets the same response");
    app.clock.advance(HOUR * 48);
    assert_eq!(renewed(&app, &old).await.0.status, 202);

    let recipient = app.store.recipients().await.unwrap().remove(0).id.to_string();
    let mut told = Vec::new();
    for event in app.published_in_the_end().await {
        let Some(Event::LinkRequested(request)) = event.event else { panic!("{event:?}") };
        assert_eq!((request.recipient_id, &*request.customer_name), (recipient.clone(), "Maria"));
        told.push(request.conversation_id);
    }
    assert_eq!(told.len(), 2, "one text each");
    assert!(told.contains(&chat.id.to_string()));
}

async fn new_links_are_bounded_and_only_for_those_who_may_have_them(app: TestApp) {
    let (_, used) = texted(&app).await;
    let (withdrawn_chat, withdrawn) = texted(&app).await;
    opened(&app, &used).await;
    let (_, fields) = renewed(&app, &used).await;
    for _ in 0..2 {
        assert_eq!(renewed(&app, &used).await.0.status, 202);
    }
    let refused = renewed(&app, &used).await.0;
    assert!(refused.status == 429 && refused.text.contains("most recent text"), "{refused:?}");
    assert_eq!(renew(&app, &used, &fields).await.status, 202, "repeating an accepted request still succeeds");

    app.admin().await.delete(&withdrawn_chat.path("/links")).await.ok(200);
    assert_eq!(renew(&app, &withdrawn, &fields).await.status, 410);
    let unknown = Texted { link: LinkToken::generate(&mut rand::rng()), ..used };
    assert_eq!(renew(&app, &unknown, &fields).await.status, 404);
    let nonsense = [("request_id".to_owned(), "x".to_owned())];
    assert_eq!(renew(&app, &withdrawn, &nonsense).await.status, 400);
}

on_each_database! {
    a_used_or_old_link_is_replaced_by_text,
    new_links_are_bounded_and_only_for_those_who_may_have_them,
    looking_at_it_changes_nothing,
    it_says_whether_they_wait_and_who_else_knows,
    it_opens_once,
    whoever_taps_twice_is_let_in,
    of_two_who_were_texted_one_has_the_chat,
    whoever_answers_has_the_chat,
    it_is_good_for_two_days,
    it_can_be_withdrawn,
    what_is_no_link_is_said_kindly,
    it_reads_answers_takes_and_closes_its_one_chat,
    it_blocks_and_unblocks_its_chat,
    one_browser_keeps_every_chat_that_it_has_opened,
    the_link_of_a_summary_opens_all_its_chats,
    a_browser_is_known_for_as_long_as_one_of_its_chats_is_open,
    who_needs_no_answer_does_not_wait,
    what_was_not_read_is_not_put_aside,
    an_answer_that_cannot_be_sent_is_not_lost,
    numbers_and_addresses_in_a_message_can_be_tapped,
    quick_replies_name_the_customer,
}
