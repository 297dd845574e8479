//! Searching, replying to, and assigning conversations.

use std::time::Duration;

use deskbell_domain::Clock as _;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::access::add_recipient;
use crate::chat_links::open_in_new_browser;
use crate::fake_notifier;
use crate::harness::{ADMIN_EMAIL, TestApp};
use crate::team::audit_entries;

const PATH: &str = "/api/v1/conversations";

fn names(page: &Value) -> Vec<&str> {
    page["conversations"]
        .as_array()
        .unwrap()
        .iter()
        .map(|conversation| conversation["name"].as_str().unwrap())
        .collect()
}

async fn inbox_supports_filters_search_and_pagination(app: TestApp) {
    let agent = app.agent("Ada").await;
    let mut chats = Vec::new();
    for name in ["Anna", "Bert", "Carla 100%", "Dora", "Emil"] {
        app.clock.advance(Duration::from_secs(1));
        chats.push(app.chat(name, "Hello").await);
    }
    app.clock.advance(Duration::from_secs(1));
    app.send_as_visitor(&chats[1], "Are you there?").await;
    agent.post(&chats[0].path("/claim"), json!({})).await.ok(200);

    let mut seen = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = agent.get(&format!("{PATH}?limit=2{cursor}")).await.ok(200);
        seen.extend(names(&page).into_iter().map(str::to_owned));
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => break,
        }
    }
    assert_eq!(seen, ["Bert", "Emil", "Dora", "Carla 100%", "Anna"]);
    assert_eq!(names(&agent.get(&format!("{PATH}?status=open")).await.ok(200)), ["Anna"]);
    assert_eq!(names(&agent.get(&format!("{PATH}?q=100%25")).await.ok(200)), ["Carla 100%"]);
    assert_eq!(
        names(&agent.get(&format!("{PATH}?q=%25")).await.ok(200)),
        ["Carla 100%"],
        "the percent sign is not a wildcard"
    );
    let out_of_range_cursor = format!("cursor=w{}", "A".repeat(31));
    for query in ["status=lost", "cursor=x", &out_of_range_cursor, "limit=0", "surprise=1", "q=%00"] {
        agent.get(&format!("{PATH}?{query}")).await.assert_problem(400, "invalid_query");
    }
}

async fn inbox_filters_by_assignee_and_sorts_by_wait(app: TestApp) {
    let ada = app.agent("Ada").await;
    let bo = app.agent("Bo").await;
    let mut chats = Vec::new();
    for name in ["Anna", "Bert", "Carla", "Dora"] {
        app.clock.advance(Duration::from_secs(1));
        chats.push(app.chat(name, "Hello").await);
    }
    ada.post(&chats[0].path("/claim"), json!({})).await.ok(200);
    bo.post(&chats[1].path("/claim"), json!({})).await.ok(200);
    app.clock.advance(Duration::from_secs(1));
    app.send_as_visitor(&chats[2], "The boiler smokes").await;
    let listed = async |query: &str| {
        let page = ada.get(&format!("{PATH}?{query}")).await.ok(200);
        names(&page).into_iter().map(str::to_owned).collect::<Vec<_>>()
    };
    assert_eq!(listed("assignee=me").await, ["Anna"]);
    assert_eq!(listed("assignee=none").await, ["Carla", "Dora"]);
    let bo_profile = bo.get("/api/v1/me").await.ok(200);
    assert_eq!(listed(&format!("assignee={}", bo_profile["id"].as_str().unwrap())).await, ["Bert"]);
    assert_eq!(listed("needs_answer=true&order=waiting").await, ["Anna", "Bert", "Carla", "Dora"]);
    assert_eq!(listed("urgent=true").await, Vec::<String>::new());
    assert_eq!(listed("q=boiler").await, ["Carla"]);
    let first = ada.get(&format!("{PATH}?needs_answer=true&order=waiting&limit=3")).await.ok(200);
    let next = first["next_cursor"].as_str().unwrap();
    assert_eq!(listed(&format!("needs_answer=true&order=waiting&limit=3&cursor={next}")).await, ["Dora"]);
    for query in
        ["order=waiting", "order=waiting&needs_answer=false", "order=newest", "assignee=you", "urgent=maybe"]
    {
        ada.get(&format!("{PATH}?{query}")).await.assert_problem(400, "invalid_query");
    }
    let counts = ada.get(&format!("{PATH}/counts")).await.ok(200);
    assert_eq!(counts, json!({ "waiting": 4, "answered": 0, "mine": 1, "unassigned": 2, "urgent": 0 }));
    let conversation = ada.get(&chats[2].path("")).await.ok(200);
    assert_eq!(
        conversation["preview"],
        json!({ "author": "visitor", "by": null, "body": "The boiler smokes" })
    );
    assert_eq!((&conversation["reminders"], &conversation["seen_by_agent"]), (&json!(0), &json!(0)));
}

async fn reply_is_idempotent_and_ends_wait(app: TestApp) {
    let agent = app.agent("Ada").await;
    let mut hints = app.bus.hints();
    let chat = app.chat("Maria", "Hello").await;
    let path = chat.path("/messages");
    let reply = json!({ "client_message_id": Uuid::new_v4(), "body": " On our way " });
    let stored = agent.post(&path, reply.clone()).await.ok(201);
    assert_eq!(
        (&stored["seq"], &stored["body"], &stored["agent"]["name"]),
        (&json!(2), &json!("On our way"), &json!("Ada"))
    );
    assert_eq!(agent.post(&path, reply.clone()).await.ok(200), stored);
    let hint = hints.recv().await.unwrap();
    assert_eq!(hint.topic, "conversation");
    assert_eq!(
        serde_json::from_slice::<Value>(&hint.body).unwrap(),
        json!({ "conversation_id": chat.id, "type": "message", "seq": 2 })
    );

    let other = json!({ "client_message_id": reply["client_message_id"], "body": "Something else" });
    agent.post(&path, other).await.assert_problem(409, "client_message_id_conflict");
    app.agent("Bo").await.post(&path, reply).await.assert_problem(409, "client_message_id_conflict");
    let conversation = agent.get(&chat.path("")).await.ok(200);
    assert_eq!(
        (&conversation["status"], &conversation["waiting_since"], &conversation["last_seq"]),
        (&json!("open"), &Value::Null, &json!(2))
    );
    let page = agent.get(&format!("{path}?after_seq=1&limit=1")).await.ok(200);
    assert_eq!((&page["messages"], &page["has_more"]), (&json!([stored]), &json!(false)));
}

async fn invalid_reply_or_unknown_conversation_is_rejected(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let reply = |body: &str| json!({ "client_message_id": Uuid::new_v4(), "body": body });
    for body in ["", " \n ", &"x".repeat(4_001), "a\u{0}b"] {
        agent.post(&chat.path("/messages"), reply(body)).await.assert_field("/body");
    }
    agent
        .post(&chat.path("/messages"), json!({ "client_message_id": "1", "body": "x" }))
        .await
        .assert_field("/client_message_id");
    let unknown_path = format!("{PATH}/{}", Uuid::new_v4());
    agent
        .post(&format!("{unknown_path}/messages"), reply("x"))
        .await
        .assert_problem(404, "conversation_not_found");
    for rest in ["", "/messages", "/timeline"] {
        agent.get(&format!("{unknown_path}{rest}")).await.assert_problem(404, "conversation_not_found");
    }
    for verb in ["claim", "close", "reopen"] {
        agent
            .post(&format!("{unknown_path}/{verb}"), json!({}))
            .await
            .assert_problem(404, "conversation_not_found");
    }
}

async fn concurrent_claims_have_one_winner_named_in_conflicts(app: TestApp) {
    let chat = app.chat("Maria", "Hello").await;
    let mut agents = Vec::new();
    for number in 0..8 {
        agents.push(app.agent(&format!("Agent{number}")).await);
    }
    let path = chat.path("/claim");
    let responses =
        futures_util::future::join_all(agents.iter().map(|agent| agent.post(&path, json!({})))).await;
    let won: Vec<usize> = (0..8).filter(|&number| responses[number].status == 200).collect();
    let [winner] = won[..] else { panic!("{responses:?}") };
    for (number, response) in responses.iter().enumerate().filter(|(number, _)| *number != winner) {
        response.assert_problem(409, "already_claimed");
        assert_eq!(
            response.json()["detail"],
            format!("Agent{winner} has already claimed this chat"),
            "{number}"
        );
    }
    agents[winner].post(&path, json!({})).await.ok(200);
    let timeline = agents[0].get(&chat.path("/timeline")).await.ok(200);
    let claims = timeline["entries"]
        .as_array()
        .unwrap()
        .iter()
        .filter(|entry| entry["action"] == "conversation.claim");
    assert_eq!(claims.count(), 2, "rejected claims are not recorded");
}

async fn conversation_can_be_assigned_closed_and_reopened(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let other = app.agent("Bo").await.get("/api/v1/me").await.ok(200);
    let assigned = agent.post(&chat.path("/assign"), json!({ "user_id": other["id"] })).await.ok(200);
    assert_eq!((&assigned["assignee"]["name"], &assigned["status"]), (&json!("Bo"), &json!("open")));
    let unassigned = agent.post(&chat.path("/assign"), json!({ "user_id": null })).await.ok(200);
    assert_eq!(unassigned["assignee"], Value::Null);
    agent.post(&chat.path("/assign"), json!({ "user_id": Uuid::new_v4() })).await.assert_field("/user_id");
    agent.post(&chat.path("/assign"), json!({})).await.assert_problem(422, "invalid_body");

    let closed = agent.post(&chat.path("/close"), json!({})).await.ok(200);
    assert_eq!((&closed["status"], closed["closed_at"].is_string()), (&json!("closed"), true));
    let reopened = agent.post(&chat.path("/reopen"), json!({})).await.ok(200);
    assert_eq!((&reopened["status"], &reopened["closed_at"]), (&json!("waiting"), &Value::Null));
}

async fn conversation_reports_visitor_presence(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let presence = async || {
        let conversation = agent.get(&chat.path("")).await.ok(200);
        (conversation["visitor_online"].clone(), conversation["visitor_left_at"].clone())
    };
    assert_eq!(presence().await, (json!(false), Value::Null));
    let until = app.clock.now().plus(Duration::from_secs(60));
    app.store.set_visitors_online_until(&[chat.id], until).await.unwrap();
    assert_eq!(presence().await, (json!(true), Value::Null));
    app.clock.advance(Duration::from_secs(60));
    assert_eq!(presence().await, (json!(false), json!(until)));
}

async fn deleting_chat_removes_related_data(app: TestApp) {
    add_recipient(&app).await;
    let chat = app.chat("Maria", "Forget me").await;
    let other = app.chat("Jonas", "Hello").await;
    let notice = fake_notifier::notify_new_chat(&app, chat.id).await.remove(0);
    let link_client = open_in_new_browser(&app, &notice).await;
    let agent = app.agent("Ada").await;
    let admin = app.admin().await;
    agent.delete(&chat.path("")).await.assert_problem(403, "forbidden");
    let mut panel = app.connect_panel(&agent).await;
    admin.delete(&chat.path("")).await.ok(204);
    assert_eq!(
        panel.frame_of_type("deleted").await,
        json!({ "type": "deleted", "conversation_id": chat.id })
    );
    for path in ["", "/messages", "/timeline"] {
        admin.get(&chat.path(path)).await.assert_problem(404, "conversation_not_found");
    }
    admin.delete(&chat.path("")).await.assert_problem(404, "conversation_not_found");
    assert_eq!(link_client.get(&chat.page("")).await.status, 401);
    assert_eq!(app.anonymous().get(&notice.path()).await.status, 404);
    let deliveries = admin.get("/api/v1/notifications/deliveries").await.ok(200);
    assert_eq!(deliveries["deliveries"], json!([]));
    agent.get(&other.path("")).await.ok(200);
    let lines = audit_entries(&admin, "conversation.delete").await;
    assert_eq!((lines.len(), &lines[0]["actor"]), (1, &json!(ADMIN_EMAIL)));
    assert!(!lines[0].to_string().contains("Maria"), "{lines:?}");
}

on_each_database! {
    conversation_reports_visitor_presence,
    deleting_chat_removes_related_data,
    inbox_supports_filters_search_and_pagination,
    inbox_filters_by_assignee_and_sorts_by_wait,
    reply_is_idempotent_and_ends_wait,
    invalid_reply_or_unknown_conversation_is_rejected,
    concurrent_claims_have_one_winner_named_in_conflicts,
    conversation_can_be_assigned_closed_and_reopened,
}
