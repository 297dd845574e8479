//! Finding and erasing all of a customer's conversations.

use deskbell_domain::team::bearer_token::VisitorToken;
use deskbell_store::Visitor;
use serde_json::json;
use uuid::Uuid;

use crate::export::{WITH_SETTINGS, build_export_file, run_import};
use crate::harness::{Chat, TestApp};

async fn chat_with_phone(app: &TestApp, phone: &str) -> Chat {
    let visitor = Visitor { phone: Some(phone.to_owned()), ..Visitor::default() };
    app.chat_by(visitor, "It is me again", VisitorToken::generate(&mut rand::rng())).await
}

#[tokio::test]
async fn customer_with_hundreds_of_chats_is_fully_deleted() {
    let app = TestApp::on_sqlite().await;
    let first = chat_with_phone(&app, "(415) 555-0199").await;
    for _ in 0..205 {
        chat_with_phone(&app, "+1 415-555-0199, after five").await;
    }
    app.clock.advance(std::time::Duration::from_secs(1));
    let latest = chat_with_phone(&app, "415.555.0199").await;
    let other = chat_with_phone(&app, "(415) 555-0198").await;
    let admin = app.admin().await;
    app.send_as_visitor(&latest, "Thank you").await;
    let listed = app.agent("Ada").await.get(&first.path("/same-customer")).await.ok(200);
    assert_eq!(listed["conversations"][0]["preview"]["body"], "Thank you");
    assert_eq!(listed["conversations"][0]["first_words"], "It is me again");
    assert_eq!(listed["conversations"].as_array().unwrap().len(), 200);
    admin.delete(&first.path("?same_customer=true")).await.ok(204);
    let remaining = app.store.conversations(&Default::default(), 10).await.unwrap();
    assert_eq!(remaining.iter().map(|chat| chat.id).collect::<Vec<_>>(), [other.id]);
}

on_each_database!(shared_contact_details_do_not_merge_customer_ids);

async fn shared_contact_details_do_not_merge_customer_ids(app: TestApp) {
    let nines_email = Some("nine@example.com");
    let sevens_phone = Some("+14155550107");
    let chats = [
        (Some("7"), nines_email, sevens_phone),
        (Some("7"), None, None),
        (None, None, sevens_phone),
        (Some("9"), nines_email, None),
        (None, nines_email, None),
    ];
    let ids = chats.map(|_| Uuid::new_v4());
    let lines = chats.iter().zip(ids).map(|((customer, email, phone), id)| {
        let messages = json!([{ "at": "2026-05-01T10:00:00Z", "author": "visitor", "text": "Hello" }]);
        json!({ "type": "chat", "id": id, "status": "closed", "messages": messages,
            "customer_id": customer, "customer_email": email, "customer_phone": phone })
    });
    run_import(&app, &build_export_file(&lines.collect::<Vec<_>>()), WITH_SETTINGS).await.unwrap();

    let admin = app.admin().await;
    let paths = ids.map(|id| format!("/api/v1/conversations/{id}"));
    assert_eq!(admin.get(&format!("{}/same-customer", paths[4])).await.ok(200)["conversations"], json!([]));
    admin.delete(&format!("{}?same_customer=true", paths[0])).await.ok(204);
    for (path, status) in paths.iter().zip([404, 404, 404, 200, 200]) {
        admin.get(path).await.ok(status);
    }
}
