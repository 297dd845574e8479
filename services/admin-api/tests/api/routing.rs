use std::sync::Mutex;
use std::time::Duration;

use deskbell_domain::Clock as _;
use deskbell_store::model::conversation::WaitingCustomer;
use deskbell_testkit::wait_until;
use serde_json::{Value, json};
use uuid::Uuid;

use crate::app::{Chat, TestApp};
use crate::client::Client;
use crate::live::heard;

const PATIENCE: Duration = Duration::from_secs(15);

on_each_database![
    changing_the_members_keeps_the_person_on_call,
    wrong_routing_is_refused_at_its_field_and_other_settings_leave_it_alone,
    an_absence_shows_what_it_changes_and_taking_over_ends_ones_own,
    chats_are_offered_at_desks_and_go_on_when_a_panel_closes,
    a_customer_who_comes_back_to_an_empty_desk_is_offered_anew_and_told_of_all_the_same,
    a_customer_who_is_passed_on_after_an_answer_waits_again,
    nothing_is_offered_to_other_groups_or_to_somebody_on_holiday,
];

const ROUTING: &str = "/api/v1/routing";

async fn recipient(admin: &Client<'_>, name: &str, last_digit: u8, user: Value) -> Value {
    let phone = format!("+1415555268{last_digit}");
    let body = json!({ "name": name, "phone": phone, "role": "manager", "verified": true, "user_id": user });
    admin.post("/api/v1/notifications/recipients", body).await.ok(201)["id"].take()
}

/// Builds a request body from the stored routing with `part` replaced.
async fn with(admin: &Client<'_>, part: &str, value: Value) -> Value {
    let mut stored = admin.get(ROUTING).await.ok(200);
    stored["routing"][part] = value;
    json!({ "version": stored["version"], "routing": stored["routing"] })
}

async fn wrong_routing_is_refused_at_its_field_and_other_settings_leave_it_alone(app: TestApp) {
    let admin = app.admin().await;
    let sam = recipient(&admin, "Sam", 1, Value::Null).await;
    let group = |field: &str, value: Value| {
        let mut group = json!({ "id": Uuid::new_v4(), "name": "Plumbers", "members": [sam] });
        group[field] = value;
        group
    };
    for (part, value, pointer) in [
        ("groups", json!([group("name", json!(" "))]), "/groups/0/name"),
        ("groups", json!([group("members", json!([sam, sam]))]), "/groups/0/members"),
        ("groups", json!([group("members", json!([Uuid::new_v4()]))]), "/groups/0/members"),
        ("groups", json!([group("pages", json!(["/a", "?b"]))]), "/groups/0/pages/1"),
        ("groups", json!([group("words", json!(["!"]))]), "/groups/0/words"),
        ("groups", json!([group("pages", json!([])), group("name", json!("plumbers"))]), "/groups/1/name"),
        ("urgent", json!({ "call_after_min": 4 }), "/urgent/call_after_min"),
        ("share", json!({ "on": true, "most": 0, "back_after_min": 2 }), "/share/most"),
    ] {
        let refused = admin.put(ROUTING, with(&admin, part, value).await).await.ok(422);
        assert_eq!(refused["errors"][0]["pointer"], format!("/routing{pointer}"));
    }
    let body = with(&admin, "groups", json!([group("pages", json!(["https://example.com/Drains/"]))])).await;
    let saved = admin.put(ROUTING, body.clone()).await.ok(200)["routing"].take();
    assert_eq!(saved["groups"][0]["pages"], json!(["/drains"]));
    admin.put(ROUTING, body).await.assert_problem(409, "settings_changed");
    let settings = admin.get("/api/v1/notifications/settings").await.ok(200);
    admin.put("/api/v1/notifications/settings", settings).await.ok(200);
    assert_eq!(admin.get(ROUTING).await.ok(200)["routing"], saved);
}

async fn an_absence_shows_what_it_changes_and_taking_over_ends_ones_own(app: TestApp) {
    let (admin, ben) = (app.admin().await, app.agent("Ben").await);
    let his = recipient(&admin, "Ben", 1, ben.get("/api/v1/me").await.ok(200)["id"].take()).await;
    let hers = recipient(&admin, "Ana", 2, Value::Null).await;
    let day = |days| app.clock.now().plus(Duration::from_secs(86_400) * days);
    let turns = json!({ "every": "week", "since": day(0).to_string()[..10], "at": "00:00" });
    let group = json!({ "id": Uuid::new_v4(), "name": "Plumbers", "members": [his, hers], "turns": turns });
    admin.put(ROUTING, with(&admin, "groups", json!([group])).await).await.ok(200);
    let on_duty = async || ben.get("/api/v1/duty").await.ok(200)["shifts"][0]["recipient"]["name"].take();
    let away = async |whose: &Value, instead: &Value, days| {
        ben.post(
            "/api/v1/absences",
            json!({ "recipient_id": whose, "instead_id": instead, "until": day(days) }),
        )
        .await
    };

    let mut panel = app.panel(&admin).await;
    let idle = away(&hers, &Value::Null, 1).await.ok(201);
    heard(&mut panel, "people", |_| true).await;
    assert_eq!(idle["shifts"], json!([]), "Ana is not on call this week");
    ben.delete(&format!("/api/v1/absences/{}", idle["absence"]["id"].as_str().unwrap())).await.ok(204);
    ben.put("/api/v1/me/availability", json!({ "away_until": day(1) })).await.ok(200);
    let lunch = admin.get("/api/v1/duty").await.ok(200)["absences"][0]["id"].take();
    admin.delete(&format!("/api/v1/absences/{}", lunch.as_str().unwrap())).await.ok(204);
    assert_eq!(ben.get("/api/v1/me").await.ok(200)["away_until"], Value::Null);
    let ill = away(&his, &Value::Null, 3).await.ok(201);
    assert_eq!((&ill["shifts"][0]["in_place_of"]["name"], on_duty().await), (&json!("Ben"), json!("Ana")));
    for until in [json!(day(1)), Value::Null] {
        ben.put("/api/v1/me/availability", json!({ "away_until": until })).await.ok(200);
    }
    assert_eq!(on_duty().await, "Ana", "clearing away status does not end time off");
    away(&hers, &his, 2).await.ok(201);
    assert_eq!(on_duty().await, "Ben");
    away(&his, &his, 1).await.ok(422);
    away(&his, &Value::Null, 800).await.ok(422);
}

async fn chats_are_offered_at_desks_and_go_on_when_a_panel_closes(app: TestApp) {
    let (admin, ana, ben) = (app.admin().await, app.agent("Ana").await, app.agent("Ben").await);
    admin
        .put(ROUTING, with(&admin, "share", json!({ "on": true, "most": 1, "back_after_min": 2 })).await)
        .await
        .ok(200);
    app.clock.advance(Duration::from_secs(15));
    let mut hers = app.panel(&ana).await;
    let chat = app.chat("Maria", "Hello").await;
    let is_for =
        |name: &'static str| move |frame: &Value| frame["conversation"]["offer"]["to"]["name"] == name;
    let offered = heard(&mut hers, "conversation", is_for("Ana")).await;
    assert_eq!(
        (&offered["conversation"]["status"], &offered["conversation"]["assignee"]),
        (&json!("waiting"), &Value::Null)
    );

    let mut his = app.panel(&ben).await;
    drop(hers);
    wait_until("the offer moves to another agent", PATIENCE, async || {
        app.clock.advance(Duration::from_millis(100));
        ben.get(&chat.path("")).await.ok(200)["offer"]["to"]["name"] != "Ana"
    })
    .await;
    heard(&mut his, "conversation", is_for("Ben")).await;
    assert_eq!(ben.post(&chat.path("/claim"), json!({})).await.ok(200).get("offer"), None);
}

async fn answer(by: &Client<'_>, chat: &Chat) {
    by.post(&chat.path("/claim"), json!({})).await.ok(200);
    by.post(&chat.path("/messages"), json!({ "client_message_id": Uuid::new_v4(), "body": "Yes" }))
        .await
        .ok(201);
}

/// Returns the unanswered messages that chat-api would notify staff about now.
async fn due(app: &TestApp) -> Vec<String> {
    let (words, now) = (Mutex::new(Vec::new()), app.clock.now());
    let note = |waiting: &WaitingCustomer| {
        words.lock().unwrap().extend(waiting.unanswered.iter().map(|message| message.body.clone()));
        (None, None)
    };
    // Retry, because a poll skips chats that the service has locked.
    wait_until("a wait is due", Duration::from_secs(15), async || {
        app.store.look_at_waits(now, now, 10, &note).await.unwrap();
        !words.lock().unwrap().is_empty()
    })
    .await;
    words.into_inner().unwrap()
}

async fn a_customer_who_comes_back_to_an_empty_desk_is_offered_anew_and_told_of_all_the_same(app: TestApp) {
    let (admin, ben) = (app.admin().await, app.agent("Ben").await);
    let chat = app.chat("Maria", "Hello").await;
    answer(&ben, &chat).await;
    app.clock.advance(Duration::from_secs(3_600));
    let share = json!({ "on": true, "most": 1, "back_after_min": 2 });
    admin.put(ROUTING, with(&admin, "share", share).await).await.ok(200);
    let mut panel = app.panel(&admin).await;
    app.visitor_writes(&chat, "One more thing").await;
    heard(&mut panel, "conversation", |frame| frame["conversation"]["offer"].is_object()).await;
    assert_eq!(due(&app).await, ["One more thing"]);
}

async fn a_customer_who_is_passed_on_after_an_answer_waits_again(app: TestApp) {
    let (admin, electricians) = (app.admin().await, Uuid::new_v4());
    let sam = recipient(&admin, "Sam", 1, Value::Null).await;
    let group = |id, name| json!({ "id": id, "name": name, "members": [sam] });
    let groups = json!([group(Uuid::new_v4(), "Plumbers"), group(electricians, "Electricians")]);
    admin.put(ROUTING, with(&admin, "groups", groups).await).await.ok(200);
    let chat = app.chat("Maria", "A socket, please").await;
    answer(&admin, &chat).await;
    let passed = admin.post(&chat.path("/pass-on"), json!({ "group_id": electricians })).await.ok(200);
    assert_eq!((&passed["status"], &passed["assignee"]), (&json!("waiting"), &Value::Null));
    app.clock.advance(Duration::from_secs(5 * 60));
    assert_eq!(due(&app).await, ["A socket, please"]);
}

async fn nothing_is_offered_to_other_groups_or_to_somebody_on_holiday(app: TestApp) {
    let (admin, ana, ben) = (app.admin().await, app.agent("Ana").await, app.agent("Ben").await);
    let id = async |user: &Client<'_>| user.get("/api/v1/me").await.ok(200)["id"].take();
    let (hers, his) = (
        recipient(&admin, "Ana", 1, id(&ana).await).await,
        recipient(&admin, "Ben", 2, id(&ben).await).await,
    );
    let group = |name, member| json!({ "id": Uuid::new_v4(), "name": name, "members": [member] });
    let groups = json!([group("Plumbers", &hers), group("Electricians", &his)]);
    admin.put(ROUTING, with(&admin, "groups", groups).await).await.ok(200);
    let until = app.clock.now().plus(Duration::from_secs(86_400));
    admin.post("/api/v1/absences", json!({ "recipient_id": hers, "until": until })).await.ok(201);
    app.chat("Maria", "Hello").await;
    let routing = app.store.settings().await.unwrap().settings.routing;
    let desks = [id(&ana).await, id(&ben).await].map(|id| serde_json::from_value(id).unwrap());
    assert_eq!(app.store.hand_out(&routing, &desks, app.clock.now()).await.unwrap(), []);
    assert_eq!(app.store.hand_out(&routing, &desks, until).await.unwrap().len(), 1);
    assert_eq!(
        Vec::from_iter(app.store.open_offers().await.unwrap().values().map(|offer| offer.0)),
        [desks[0]]
    );
}

async fn changing_the_members_keeps_the_person_on_call(app: TestApp) {
    let admin = app.admin().await;
    let mut members = Vec::new();
    for (digit, name) in (1..).zip(["Al", "Bo", "Cy"]) {
        members.push(recipient(&admin, name, digit, Value::Null).await);
    }
    let since = app.clock.now().minus(Duration::from_secs(9 * 86_400)).to_string();
    let turns = json!({ "every": "week", "since": since[..10], "at": "00:00" });
    let groups = json!([{ "id": Uuid::new_v4(), "name": "Plumbers", "members": members, "turns": turns }]);
    admin.put(ROUTING, with(&admin, "groups", groups).await).await.ok(200);
    let on_call = async || {
        let mut preview = admin.post("/api/v1/routing/rehearse", json!({ "message": "Hello" })).await.ok(200);
        preview["steps"][0]["told"][0]["recipient"]["name"].take()
    };
    admin.delete(&format!("/api/v1/notifications/recipients/{}", members[0].as_str().unwrap())).await.ok(204);
    assert_eq!(on_call().await, "Bo");
    let mut groups = admin.get(ROUTING).await.ok(200)["routing"]["groups"].take();
    groups[0]["members"] = json!([members[2], members[1]]);
    admin.put(ROUTING, with(&admin, "groups", groups).await).await.ok(200);
    assert_eq!(on_call().await, "Bo");
}
