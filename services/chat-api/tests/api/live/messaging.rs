use deskbell_domain::conversations::Author;
use deskbell_live::hint;
use deskbell_live::hint::ConversationActivity;
use deskbell_store::model::conversation::ConversationChange;
use deskbell_store::model::settings_and_audit::AuditEntry;
use deskbell_testkit::WebSocket;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::harness::{Chat, TestApp, message};
use crate::live::{collect_seqs, send_frame};

async fn message_is_acknowledged_and_sent_to_all_widgets(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut sender = app.connect_widget(&chat, 1).await;
    let mut other = app.connect_widget(&chat, 1).await;
    let id = Uuid::new_v4().to_string();
    sender.send_json(&send_frame(&id, "  Two ")).await;
    let mut ack = Value::Null;
    let mut echo = Value::Null;
    while ack.is_null() || echo.is_null() {
        let frame = sender.frame().await;
        match frame["type"].as_str().unwrap() {
            "ack" => ack = frame,
            "message" => echo = frame,
            other => panic!("{other}"),
        }
    }
    assert_eq!((&ack["client_message_id"], &ack["seq"]), (&json!(id), &json!(2)));
    assert_eq!((&echo["client_message_id"], &echo["body"]), (&json!(id), &json!("Two")));
    assert_eq!((&echo["id"], &echo["created_at"]), (&ack["id"], &ack["created_at"]));
    assert_eq!(other.frame_of_type("message").await, echo);

    app.send(&chat, &message("By HTTP")).await;
    for widget in [&mut sender, &mut other] {
        assert_eq!(widget.frame_of_type("message").await["body"], "By HTTP");
    }
}

async fn message_is_idempotent_across_socket_and_http(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    let id = Uuid::new_v4().to_string();
    widget.send_json(&send_frame(&id, "Two")).await;
    let first = widget.frame_of_type("ack").await;
    widget.send_json(&send_frame(&id, "Two")).await;
    assert_eq!(widget.frame_of_type("ack").await, first);
    let by_http = app.send(&chat, &json!({ "client_message_id": id, "body": "Two" })).await;
    assert_eq!((by_http.status, &by_http.json()["seq"]), (200, &json!(2)));
    widget.send_json(&send_frame(&id, "Something else")).await;
    let error = widget.frame_of_type("error").await;
    assert_eq!(
        (&error["code"], &error["client_message_id"]),
        (&json!("client_message_id_conflict"), &json!(id))
    );
    assert_eq!(app.messages(&chat).await.len(), 2);
}

async fn invalid_message_gets_error_and_socket_stays_open(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    let id = Uuid::new_v4().to_string();
    for body in ["   ".to_owned(), "a".repeat(4_001), "a\0b".to_owned()] {
        widget.send_json(&send_frame(&id, &body)).await;
        let error = widget.frame_of_type("error").await;
        assert_eq!((&error["code"], &error["client_message_id"]), (&json!("invalid_body"), &json!(id)));
    }
    for (frame, code) in [
        (json!({ "type": "shout" }), "invalid_frame"),
        (json!({ "type": "send", "body": "no id" }), "invalid_frame"),
        (json!({ "type": "hello", "token": chat.token, "after_seq": 0 }), "unexpected_frame"),
        (json!(17), "invalid_frame"),
    ] {
        widget.send_json(&frame).await;
        assert_eq!(widget.frame_of_type("error").await["code"], code, "{frame}");
    }
    widget.send_json(&send_frame(&id, "Fine")).await;
    assert_eq!(widget.frame_of_type("ack").await["seq"], 2);
}

async fn reply_arrives_after_hint_with_read_receipt(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    let reply = app.reply(&chat, "On our way").await;
    hint::publish_activity(&app.bus, reply.conversation_id, ConversationActivity::Message { seq: reply.seq });
    let frame = widget.frame().await;
    assert_eq!((&frame["author"], &frame["body"]), (&json!("agent"), &json!("On our way")));
    assert_eq!(widget.frame().await, json!({ "type": "seen", "author": "agent", "seq": 2 }));
}

async fn typing_and_read_receipts_reach_both_sides(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let id = chat.id.parse().unwrap();
    let mut sender = app.connect_widget(&chat, 1).await;
    let mut other = app.connect_widget(&chat, 1).await;
    let mut hints = app.bus.hints();
    for _ in 0..5 {
        sender.send_json(&json!({ "type": "typing" })).await;
    }
    for seq in [0, 1, 1, 2] {
        sender.send_json(&json!({ "type": "seen", "seq": seq })).await;
    }
    let seen = json!({ "type": "seen", "author": "visitor", "seq": 1 });
    assert_eq!(other.frame().await, seen, "the other tab gets the read receipt");
    let mut activities = Vec::new();
    while activities.len() < 2 {
        activities.push(hint::parse_conversation(&hints.recv().await.unwrap()).unwrap().what);
    }
    let seen = ConversationActivity::Seen { author: Author::Visitor, seq: 1 };
    assert_eq!(
        activities,
        [ConversationActivity::Typing { author: Author::Visitor, agent: None }, seen],
        "typing is forwarded at most once every three seconds"
    );

    hint::publish_activity(&app.bus, id, ConversationActivity::Typing { author: Author::Agent, agent: None });
    app.store.mark_seen(id, Author::Agent, 1).await.unwrap();
    hint::publish_activity(&app.bus, id, ConversationActivity::Seen { author: Author::Agent, seq: 1 });
    let typing = json!({ "type": "typing", "author": "agent" });
    assert_eq!(other.frame().await, typing);
    assert_eq!(other.frame().await, json!({ "type": "seen", "author": "agent", "seq": 1 }));
    assert!(hints.try_recv().is_ok());

    let mut later = app.connect_socket(&chat).await;
    later.send_json(&crate::live::hello(&chat, 1)).await;
    let welcome = later.frame().await;
    assert_eq!((&welcome["seen_by_visitor"], &welcome["seen_by_agent"]), (&json!(1), &json!(1)));
}

async fn status_shows_assignee_and_closed_state(app: TestApp) {
    let chat = app.start_chat(&message("One")).await;
    let mut widget = app.connect_widget(&chat, 1).await;
    let ada = create_agent(&app, "Ada").await;
    let claim = ConversationChange::Claim(ada);
    apply_change(&app, &chat, claim).await;
    assert_eq!(next_status(&mut widget).await, (json!("Ada"), json!(false)));
    apply_change(&app, &chat, ConversationChange::Close { seen: None, request_rating: true }).await;
    assert_eq!(next_status(&mut widget).await, (json!("Ada"), json!(true)));
    widget.send_json(&send_frame(&Uuid::new_v4().to_string(), "One more thing")).await;
    assert_eq!(
        next_status(&mut widget).await,
        (json!("Ada"), json!(false)),
        "a new message reopens the chat"
    );
}

async fn next_status(widget: &mut WebSocket) -> (Value, Value) {
    let status = widget.frame_of_type("status").await;
    (status["agent"].clone(), status["closed"].clone())
}

async fn create_agent(app: &TestApp, name: &str) -> deskbell_domain::UserId {
    use deskbell_domain::Clock as _;
    use deskbell_domain::team::user::UserRole;
    use deskbell_store::model::user::User;
    let user = User {
        id: deskbell_domain::UserId::mint(&*app.clock),
        email: format!("{name}@example.com"),
        name: name.to_owned(),
        role: UserRole::Agent,
        password_hash: String::new(),
        created_at: app.clock.now(),
        disabled_at: None,
    };
    assert!(app.store.add_user(&user, &AuditEntry::new(&*app.clock, "owner", "user.add")).await.unwrap());
    user.id
}

async fn apply_change(app: &TestApp, chat: &Chat, change: ConversationChange) {
    let id = chat.id.parse().unwrap();
    let entry = AuditEntry::new(&*app.clock, "owner", "conversation");
    app.store.change_conversation(id, change, &entry).await.unwrap();
    hint::publish_activity(&app.bus, id, ConversationActivity::Changed);
}

async fn concurrent_messages_arrive_in_order_exactly_once(app: TestApp) {
    const MESSAGES_PER_WIDGET: usize = 15;
    let chat = app.start_chat(&message("One")).await;
    let mut widgets = Vec::new();
    for _ in 0..6 {
        widgets.push(app.connect_widget(&chat, 1).await);
    }
    let last = 1 + i64::try_from(widgets.len() * MESSAGES_PER_WIDGET).unwrap();
    let orders = futures_util::future::join_all(widgets.iter_mut().map(async |widget| {
        for _ in 0..MESSAGES_PER_WIDGET {
            widget.send_json(&send_frame(&Uuid::new_v4().to_string(), "Another")).await;
        }
        let first = collect_seqs(widget, last).await;
        let mut late = app.connect_widget(&chat, 7).await;
        (first, collect_seqs(&mut late, last).await)
    }))
    .await;
    for (seen, late) in orders {
        assert_eq!(seen, (2..=last).collect::<Vec<_>>());
        assert_eq!(late, (8..=last).collect::<Vec<_>>());
    }
}

async fn flag_calls_off_a_guessed_emergency_in_any_words(app: TestApp) {
    for (first, words, not_urgent, ends_urgent) in [
        ("I smell gas", "There's no danger", true, false),
        ("I smell gas", "There's no danger", false, true),
        ("Burst pipe", "The burst pipe was last year", true, false),
        ("Burst pipe", "I smell gas", true, true),
        ("Hello", "Burst pipe", true, true),
    ] {
        let chat = app.start_chat(&message(first)).await;
        let mut widget = app.connect_widget(&chat, 1).await;

        let mut frame = send_frame(&Uuid::new_v4().to_string(), words);
        frame["not_urgent"] = not_urgent.into();
        widget.send_json(&frame).await;
        widget.frame_of_type("ack").await;

        let stored = app.store.conversation(chat.id.parse().unwrap()).await.unwrap().unwrap();
        assert_eq!(stored.urgent_since.is_some(), ends_urgent, "{first}, {words}");
        assert_eq!(app.messages(&chat).await[1]["body"], words);
    }
}

on_each_database!(
    flag_calls_off_a_guessed_emergency_in_any_words,
    message_is_acknowledged_and_sent_to_all_widgets,
    message_is_idempotent_across_socket_and_http,
    invalid_message_gets_error_and_socket_stays_open,
    reply_arrives_after_hint_with_read_receipt,
    typing_and_read_receipts_reach_both_sides,
    status_shows_assignee_and_closed_state,
    concurrent_messages_arrive_in_order_exactly_once,
);
