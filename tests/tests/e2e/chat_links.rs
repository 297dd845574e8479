//! The link in an SMS: one tap opens that chat, and nothing else.

use deskbell_e2e::{ADMIN_EMAIL, Admin, ChatLink, Deployment, FirstMessage, OWNER, e2e_tests};
use reqwest::{Method, StatusCode};
use serde_json::json;

e2e_tests! {
    link_opens_chat_and_reply_reaches_visitor,
    link_grants_no_other_access,
    link_token_is_not_stored,
    password_reset_revokes_a_lost_phones_links,
}

async fn link_opens_chat_and_reply_reaches_visitor(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Can you come today?").with_name("Maria")).await;
    let link = ChatLink::find(&deskbell.first_text(OWNER).await.body);

    let phone = ChatLink::open(&link).await.expect("the link opens");
    let page = phone.read().await.assert_success();
    assert!(page.text.contains("Maria") && page.text.contains("Can you come today?"), "{}", page.text);
    let response = phone.reply(chat.id, "I am on my way").await;
    assert_eq!(response.status, StatusCode::SEE_OTHER, "{}", response.text);

    let last = chat.read().await.pop();
    assert_eq!(last, Some(("agent".to_owned(), "I am on my way".to_owned())));
}

async fn password_reset_revokes_a_lost_phones_links(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin.edit_owner(&json!({ "user_id": admin.get("/api/v1/me").await["id"] })).await.assert_success();
    deskbell.website.start_chat(FirstMessage::new("The key is under the mat")).await;
    let opened = ChatLink::find(&deskbell.first_text(OWNER).await.body);
    let phone = ChatLink::open(&opened).await.expect("the link opens");
    deskbell.website.start_chat(FirstMessage::new("The gate code is 4471")).await;
    let unopened = ChatLink::find(&deskbell.wait_for_texts(OWNER, 2).await[1].body);

    let output = deskbell.run(&["admin", "reset", ADMIN_EMAIL]).expect("the user exists");
    let reset = output.split_whitespace().find(|word| word.contains("/invite#")).expect("a link is printed");
    assert!(!phone.read().await.text.contains("under the mat"));
    assert!(ChatLink::open(&unopened).await.is_err());

    deskbell.website.start_chat(FirstMessage::new("The alarm code is 9020")).await;
    let sent_since = ChatLink::find(&deskbell.wait_for_texts(OWNER, 3).await[2].body);
    Admin::accept_invitation(reset, "four words in a row").await.assert_success();
    assert!(ChatLink::open(&sent_since).await.is_err());
}

async fn link_token_is_not_stored(deskbell: &mut Deployment) {
    deskbell.website.start_chat(FirstMessage::new("The key is under the mat")).await;
    let link = ChatLink::find(&deskbell.first_text(OWNER).await.body);
    let (_, token) = link.rsplit_once('/').expect("the link ends in its token");
    let database = deskbell.database();
    let shown = database.count("attempts WHERE body LIKE '%/r/%…'").await;
    assert_ne!(shown, 0, "redacted text is stored");
    let with_token = format!("attempts WHERE body LIKE '%{token}%' OR reference LIKE '%{token}%'");
    assert_eq!(database.count(&with_token).await, 0);
}

async fn link_grants_no_other_access(deskbell: &mut Deployment) {
    let other = deskbell.website.start_chat(FirstMessage::new("The other chat")).await;
    deskbell.first_text(OWNER).await;
    deskbell.website.start_chat(FirstMessage::new("This chat")).await;
    let link = ChatLink::find(&deskbell.wait_for_texts(OWNER, 2).await[1].body);
    let phone = ChatLink::open(&link).await.expect("the link opens");

    let second = ChatLink::open(&link).await.expect_err("a second browser cannot open it");
    assert_eq!(second.status, StatusCode::GONE);
    assert_eq!(phone.reply(other.id, "To the other one").await.status, StatusCode::UNAUTHORIZED);
    for path in ["/api/v1/me", "/api/v1/conversations", "/api/v1/notifications/recipients"] {
        assert_eq!(phone.send(Method::GET, path, None).await.status, StatusCode::UNAUTHORIZED, "{path}");
    }
    assert_eq!(other.read().await.len(), 1);

    let (shorter, last) = link.split_at(link.len() - 1);
    let other_end = if last == "A" { "Q" } else { "A" };
    for wrong in [shorter.to_owned(), format!("{shorter}{other_end}")] {
        let rejected = ChatLink::open(&wrong).await.expect_err("wrong token is rejected");
        assert_eq!(rejected.status, StatusCode::NOT_FOUND);
    }
}
