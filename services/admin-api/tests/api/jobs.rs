//! Job details, outcomes, and what a link page shows of them. `tests/days/jobs.txt` covers their texts.

use std::time::Duration;

use serde_json::{Value, json};
use uuid::Uuid;

use crate::assignment::add_phone;
use crate::chat_links::{chat_with_notice, open_in_new_browser};
use crate::client::Client;
use crate::fake_notifier::notify_urgent_chat;
use crate::harness::{Chat, TestApp};

on_each_database![
    job_details_are_validated_and_kept_out_of_the_audit_log,
    outcome_leaves_the_wait_alone_and_is_erased_with_the_chat,
    report_counts_leads_and_lists_them,
    gone_quiet_needs_an_unanswered_teammate_and_no_outcome,
    technician_without_a_login_has_a_list,
    releasing_a_reopened_chat_leaves_the_job_with_its_technician,
    link_page_shows_the_job_and_only_its_own_kind_of_note,
    claimant_of_an_emergency_is_first_asked_about_their_call,
];

const DAY: Duration = Duration::from_hours(24);
const DETAILS: &str = "418 Elm St Oak Park\nGate code <4411>";

async fn set_outcome(user: &Client<'_>, chat: &Chat, outcome: Value) -> Value {
    user.put(&chat.path("/outcome"), json!({ "outcome": outcome })).await.ok(200)
}

/// In alphabetical order.
async fn listed(user: &Client<'_>, query: &str) -> Vec<String> {
    let page = user.get(&format!("/api/v1/conversations?{query}")).await.ok(200);
    let chats = page["conversations"].as_array().unwrap();
    let mut names: Vec<_> = chats.iter().map(|chat| chat["name"].as_str().unwrap().to_owned()).collect();
    names.sort();
    names
}

async fn job_details_are_validated_and_kept_out_of_the_audit_log(app: TestApp) {
    let admin = app.admin().await;
    let chat = app.chat("Walt", "Hello").await;
    let path = chat.path("/job-details");

    let saved = admin.put(&path, json!({ "job_details": DETAILS })).await.ok(200);
    assert_eq!(saved["job_details"], DETAILS);
    admin.put(&path, json!({ "job_details": "x".repeat(1_001) })).await.assert_field("/job_details");

    let timeline = admin.get(&chat.path("/timeline")).await.ok(200);
    let edit = timeline["entries"].as_array().unwrap().iter().find(|entry| entry["type"] == "change");
    assert_eq!(edit.unwrap()["detail"]["job_details"], DETAILS);
    assert!(!admin.get("/api/v1/audit").await.text.contains("Elm"));

    let cleared = admin.put(&path, json!({ "job_details": " " })).await.ok(200);
    assert_eq!(cleared.get("job_details"), None);
}

async fn outcome_leaves_the_wait_alone_and_is_erased_with_the_chat(app: TestApp) {
    let admin = app.admin().await;
    let chat = app.urgent_chat("Gas leak").await;
    let before = app.store.conversation(chat.id).await.unwrap();

    assert_eq!(set_outcome(&admin, &chat, json!("not_a_lead")).await["outcome"], "not_a_lead");
    assert_eq!(app.store.conversation(chat.id).await.unwrap(), before);

    admin.put(&chat.path("/outcome"), json!({})).await.assert_problem(422, "invalid_body");
    assert_eq!(set_outcome(&admin, &chat, Value::Null).await.get("outcome"), None);

    assert!(admin.get("/api/v1/audit").await.text.contains("not_a_lead"));
    assert_eq!(admin.delete(&chat.path("")).await.status, 204);
    assert!(!admin.get("/api/v1/audit").await.text.contains("not_a_lead"));
}

async fn report_counts_leads_and_lists_them(app: TestApp) {
    let admin = app.admin().await;
    for (name, outcome) in [("Ada", "booked"), ("Ben", "booked"), ("Cal", "lost"), ("Dee", "not_a_lead")] {
        set_outcome(&admin, &app.chat(name, "Hello").await, json!(outcome)).await;
    }
    app.chat("Eli", "Hello").await;
    app.post_action(&app.chat("Spammer", "Hello").await, "/block").await;
    app.chat_by_text("Hello").await;

    let report = admin.get("/api/v1/reports").await.ok(200);
    assert_eq!(report["leads"], json!({ "total": 5, "booked": 2, "lost": 1, "undecided": 2 }));
    assert_eq!(report["sources"][0]["leads"], json!({ "total": 4, "booked": 2, "lost": 1, "undecided": 1 }));

    let range = format!("from={}&to={}", report["from"].as_str().unwrap(), report["to"].as_str().unwrap());
    for (outcome, names) in [("booked", &["Ada", "Ben"][..]), ("lost,none", &["Cal", "Eli"])] {
        assert_eq!(listed(&admin, &format!("{range}&source=website&outcome={outcome}")).await, names);
    }
    assert_eq!(admin.get("/api/v1/conversations?outcome=won").await.status, 400);
}

async fn gone_quiet_needs_an_unanswered_teammate_and_no_outcome(app: TestApp) {
    let quoted = async |name| {
        let chat = app.chat(name, "How much?").await;
        app.reply(&chat, "$11,900").await;
        chat
    };
    quoted("Too old").await;
    app.clock.advance(DAY * 28);

    quoted("Quiet").await;
    app.send_as_visitor(&quoted("Wrote back").await, "Does that include the permit?").await;
    app.post_action(&quoted("Closed").await, "/close").await;
    set_outcome(&app.admin().await, &quoted("Booked").await, json!("booked")).await;
    app.clock.advance(DAY * 2);

    quoted("Too new").await;
    app.clock.advance(DAY);
    assert_eq!(listed(&app.admin().await, "gone_quiet=true").await, ["Quiet"]);
}

async fn technician_without_a_login_has_a_list(app: TestApp) {
    let admin = app.admin().await;
    let leo = add_phone(&app, "Leo", 1, true, &Value::Null).await;
    let chat = app.chat("Walt", "Hello").await;
    app.chat("Ada", "Hello").await;

    let body = json!({ "recipient_id": leo, "job_details": DETAILS });
    let assigned = admin.post(&chat.path("/assign"), body).await.ok(200);
    assert_eq!((&assigned["assigned_recipient_id"], &assigned["job_assignees"][0]["id"]), (&leo, &leo));

    for filter in ["", "&needs_answer=true"] {
        assert_eq!(listed(&admin, &format!("assignee={}{filter}", leo.as_str().unwrap())).await, ["Walt"]);
    }
}

async fn releasing_a_reopened_chat_leaves_the_job_with_its_technician(app: TestApp) {
    let admin = app.admin().await;
    let leo = add_phone(&app, "Leo", 1, true, &Value::Null).await;
    let chat = app.chat("Walt", "Hello").await;
    admin.post(&chat.path("/assign"), json!({ "recipient_id": leo, "job_details": DETAILS })).await.ok(200);
    app.post_action(&chat, "/close").await;

    app.send_as_visitor(&chat, "Do you take checks?").await;
    app.post_action(&chat, "/claim").await;
    let released = admin.post(&chat.path("/assign"), json!({ "user_id": null })).await.ok(200);

    assert_eq!(released["job_assignees"], json!([{ "id": leo, "name": "Leo" }]));
    assert!(!admin.get(&chat.path("/timeline")).await.text.contains("job_moved"));
}

async fn link_page_shows_the_job_and_only_its_own_kind_of_note(app: TestApp) {
    let admin = app.admin().await;
    let (chat, notice) = chat_with_notice(&app).await;
    let phone = open_in_new_browser(&app, &notice).await;
    admin.put(&chat.path("/job-details"), json!({ "job_details": DETAILS })).await.ok(200);
    admin
        .post(&chat.path("/notes"), json!({ "client_note_id": Uuid::new_v4(), "body": "Slow to pay" }))
        .await
        .ok(201);

    // A form is submitted twice, and then used for another note.
    let id = Uuid::new_v4().to_string();
    for note in ["Needs a new valve", "Needs a new valve", "Back on Friday"] {
        let added = phone.submit(&chat.page("/notes"), &[("client_note_id", &id), ("note", note)]).await;
        assert_eq!(added.status, 303);
    }
    assert_eq!(phone.submit(&chat.page("/outcome"), &[("outcome", "booked")]).await.status, 303);

    let page = phone.get(&chat.page("")).await.text;
    assert!(
        page.contains("query=418+Elm+St+Oak+Park\"") && page.contains("Gate code &lt;4411&gt;"),
        "{page}"
    );
    assert_eq!(
        ["Needs a new valve", "Back on Friday", "Slow to pay"].map(|note| page.matches(note).count()),
        [1, 1, 0]
    );

    let in_panel = admin.get(&chat.path("")).await.ok(200);
    assert_eq!((&in_panel["outcome"], &in_panel["last_seq"]), (&json!("booked"), &json!(1)));
    let notes = admin.get(&chat.path("/notes")).await.ok(200);
    let by_link = notes["notes"].as_array().unwrap().iter().find(|note| note["by_link"] == true);
    assert_eq!(by_link.unwrap()["author"]["name"], notice.recipient_name);
}

async fn claimant_of_an_emergency_is_first_asked_about_their_call(app: TestApp) {
    add_phone(&app, "Leo", 1, true, &Value::Null).await;
    let chat = app.urgent_chat("Burst pipe").await;
    let phone = open_in_new_browser(&app, &notify_urgent_chat(&app, chat.id).await[0]).await;
    let first_button = async || {
        let page = phone.get(&chat.page("")).await.text;
        page.split("</button>").next().unwrap().rsplit('>').next().unwrap().to_owned()
    };
    assert_eq!(first_button().await, "Claim chat");

    phone.submit(&chat.page("/take"), &[]).await;
    assert_eq!(first_button().await, "I spoke to them");

    phone.submit(&chat.page("/calls"), &[("spoke", "true"), ("seen", "1")]).await;
    assert_ne!(first_button().await, "I spoke to them");
}
