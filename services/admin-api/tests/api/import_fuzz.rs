//! Imports lines with fields replaced by extreme values. `PROPTEST_CASES` makes the run longer.

use deskbell_domain::Clock as _;
use proptest::test_runner::Config;
use rand::SeedableRng as _;
use rand::rngs::StdRng;
use rand::seq::{IndexedRandom as _, IteratorRandom as _};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::export::{WITH_SETTINGS, build_export_file, run_import};
use crate::harness::TestApp;

fn replace_random_leaf(value: &mut Value, new: &Value, rng: &mut StdRng) {
    let child = match value {
        Value::Array(items) => items.iter_mut().choose(rng),
        Value::Object(fields) => fields.values_mut().choose(rng),
        _ => None,
    };
    match child {
        Some(child) => replace_random_leaf(child, new, rng),
        None => value.clone_from(new),
    }
}

on_each_database!(corrupt_file_is_rejected_up_front_or_fully_imported);

async fn corrupt_file_is_rejected_up_front_or_fully_imported(app: TestApp) {
    let admin = app.admin().await;
    let at = app.clock.now();
    let phone = "+14155550101";
    let mut rng = StdRng::seed_from_u64(1);
    let long: String = (0..400).map(|_| Uuid::new_v4().to_string()).collect();
    let extremes = json!([
        null,
        true,
        -1,
        i32::MAX,
        1e300,
        [],
        {},
        "",
        "a\0b@example.com",
        "\u{202e}🔥",
        long,
        Uuid::nil(),
        "agent",
        "0000-01-01T00:00:00Z",
        "-009000-01-01T00:00:00Z",
        "9999-12-30T00:00:00Z",
    ]);
    for _ in 0..Config::default().cases {
        let id = Uuid::new_v4();
        let user = Uuid::new_v4();
        let chat = json!({
            "type": "chat", "id": id, "status": "open", "customer_name": "Ada", "customer_id": "7", "customer_phone": phone,
            "assignee_id": user, "waiting_since": at, "urgent_since": at, "rating": "good", "rating_words": "Fast", "rated_at": at,
            "messages": [{ "at": at, "author": "visitor", "text": "Hello", "user_id": user }],
            "notes": [{ "at": at, "user_id": user, "text": "Called" }],
            "follow_ups": [{ "user_id": user, "due_at": at }],
            "chat_numbers": [{ "recipient_id": user, "number": phone, "used_at": at }],
            "contact": { "phone": phone, "email": "ada@example.com", "texted_at": at, "corrections": 0, "consent_sentence": "short-1" },
        });
        let mut lines = [
            chat,
            json!({ "type": "opt_out", "address": phone, "at": at }),
            json!({ "type": "blocked_number", "phone": phone, "at": at }),
        ];
        let line = &mut lines[*[0, 0, 0, 0, 1, 2].choose(&mut rng).unwrap()];
        replace_random_leaf(line, extremes.as_array().unwrap().choose(&mut rng).unwrap(), &mut rng);
        let corrupted = line.to_string().replace(&long, "LONG");
        match run_import(&app, &build_export_file(&lines), WITH_SETTINGS).await {
            Err(error) => assert!(error.starts_with("nothing was imported: line "), "{error}: {corrupted}"),
            Ok(_) => {
                let path = format!("/api/v1/conversations/{}", lines[0]["id"].as_str().unwrap());
                assert_eq!(admin.get(&path).await.status, 200, "{corrupted}");
            }
        }
    }
    assert!(admin.get("/api/v1/export/everything").await.text.contains(r#"{"type":"end""#));
}
