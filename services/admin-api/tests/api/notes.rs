use serde_json::{Value, json};
use uuid::Uuid;

use crate::harness::TestApp;

async fn note_is_idempotent_and_appears_in_timeline(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let path = chat.path("/notes");
    let note = json!({ "client_note_id": Uuid::new_v4(), "body": " Owes us money " });
    let stored = agent.post(&path, note.clone()).await.ok(201);
    assert_eq!((&stored["body"], &stored["author"]["name"]), (&json!("Owes us money"), &json!("Ada")));
    assert_eq!(agent.post(&path, note.clone()).await.ok(200), stored);
    app.agent("Bo").await.post(&path, note).await.assert_problem(409, "client_note_id_conflict");
    assert_eq!(agent.get(&path).await.ok(200), json!({ "notes": [stored] }));

    let timeline = agent.get(&chat.path("/timeline")).await.ok(200);
    let notes: Vec<&Value> =
        timeline["entries"].as_array().unwrap().iter().filter(|entry| entry["type"] == "note").collect();
    assert_eq!(notes.len(), 1);
    assert_eq!(notes[0]["note"], stored);
    let messages = agent.get(&chat.path("/messages")).await;
    assert!(!messages.text.contains("money"), "notes are not listed as messages");
}

async fn invalid_note_is_rejected(app: TestApp) {
    let agent = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let note = |body: &str| json!({ "client_note_id": Uuid::new_v4(), "body": body });
    for body in ["", " \n ", &"x".repeat(4_001), "a\u{0}b"] {
        agent.post(&chat.path("/notes"), note(body)).await.assert_field("/body");
    }
    let unknown_path = format!("/api/v1/conversations/{}/notes", Uuid::new_v4());
    agent.post(&unknown_path, note("x")).await.assert_problem(404, "conversation_not_found");
    agent.get(&unknown_path).await.assert_problem(404, "conversation_not_found");
}

async fn search_matches_notes_and_returns_snippets(app: TestApp) {
    let ada = app.agent("Ada").await;
    let noted = app.chat("Maria", "Hello").await;
    app.clock.advance(std::time::Duration::from_secs(1));
    let written = app.chat("Tom", "My Boiler hums").await;
    let message_id = app.store.messages(written.id, 0, 1).await.unwrap().messages[0].id;
    let note = json!({ "client_note_id": Uuid::new_v4(), "body": "Old bóiler, bring parts" });
    let note = ada.post(&noted.path("/notes"), note).await.ok(201);
    let found = ada.get("/api/v1/conversations?q=boiler").await.ok(200);
    let hits: Vec<_> = found["conversations"].as_array().unwrap().iter().map(|chat| &chat["hit"]).collect();
    assert_eq!(
        json!(hits),
        json!([
            { "id": message_id, "in_note": false, "before": "My ", "found": "Boiler", "after": " hums" },
            { "id": note["id"], "in_note": true, "before": "Old ", "found": "bóiler", "after": ", bring parts" },
        ])
    );
}

async fn removed_note_is_gone_from_the_list_and_search(app: TestApp) {
    let ada = app.agent("Ada").await;
    let chat = app.chat("Maria", "Hello").await;
    let request = json!({ "client_note_id": Uuid::new_v4(), "body": "Mastercard 5555" });
    let note = ada.post(&chat.path("/notes"), request.clone()).await.ok(201);
    let path = format!("/notes/{}", note["id"].as_str().unwrap());
    app.store.update_search_index().await.unwrap();

    app.agent("Bo").await.delete(&chat.path(&path)).await.assert_problem(403, "forbidden");
    ada.delete(&app.chat("Tom", "Hi").await.path(&path)).await.assert_problem(404, "note_not_found");

    let removed = ada.delete(&chat.path(&path)).await.ok(200);
    assert_eq!((&removed["body"], &removed["removed"]), (&json!("(Note removed)"), &json!(true)));
    assert_eq!(app.admin().await.delete(&chat.path(&path)).await.ok(200), removed);
    assert_eq!(ada.post(&chat.path("/notes"), request).await.ok(200), removed, "a retry doesn't restore it");

    assert_eq!(ada.get(&chat.path("/notes")).await.ok(200), json!({ "notes": [removed] }));
    app.store.update_search_index().await.unwrap();
    assert_eq!(ada.get("/api/v1/conversations?q=mastercard").await.ok(200)["conversations"], json!([]));
}

on_each_database! {
    removed_note_is_gone_from_the_list_and_search,
    search_matches_notes_and_returns_snippets, note_is_idempotent_and_appears_in_timeline,
    invalid_note_is_rejected,
}
