//! Customer opt-outs are honored in any wording and survive a restore.

use deskbell_e2e::{Deployment, Mode, OWNER, Opening, SENDER, SOON, Setup, eventually, stories};
use deskbell_twilio_sim::NewInbound;
use reqwest::Method;
use serde_json::json;

use crate::reaching::with_terms;

pub const BORIS: &str = "+14155550101";

stories! {
    an_opt_out_in_plain_words_is_honored_and_staff_are_notified,
}

pub async fn boris_texts(deskbell: &Deployment, words: &str) {
    let text = NewInbound {
        from: BORIS.into(),
        to: Some(SENDER.into()),
        body: words.into(),
        ..NewInbound::default()
    };
    deskbell.twilio.receive(text).await.expect("simulator accepts the text");
}

async fn assert_boris_is_not_texted(deskbell: &Deployment) {
    let admin = with_terms(deskbell, json!(["text"])).await;
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    chat.give_number(BORIS).await;
    admin.answer_now(chat.id, "We can come at ten").await;
    eventually("the reply is suppressed", SOON, async || {
        admin.deliveries_of(&chat).await.into_iter().find(|delivery| delivery["reason"] == "silenced")
    })
    .await;
    assert_eq!(deskbell.phone(BORIS).len(), 0);
}

async fn an_opt_out_in_plain_words_is_honored_and_staff_are_notified(deskbell: &mut Deployment) {
    boris_texts(deskbell, "Don't text me again").await;
    let text = deskbell.first_text(OWNER).await.body;
    assert!(text.contains("(Opted out of texts) Don't text me"), "{text}");
    assert_boris_is_not_texted(deskbell).await;

    // The notification about the undelivered reply normally waits 15 minutes.
    let database = deskbell.database();
    eventually("the notification is planned", SOON, async || {
        (database.count("deliveries WHERE kind = 'customer_unreached'").await > 0).then_some(())
    })
    .await;
    database.execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
    assert!(deskbell.texts(OWNER, 3).await.iter().any(|text| text.body.contains("they opted out of texts")));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_restore_keeps_later_opt_outs_and_revocations() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::ordinary()).await;
    let admin = deskbell.admin().await;
    for name in ["Leaked", "Kept"] {
        admin.post("/api/v1/tokens", &json!({ "name": name, "role": "agent", "days": 30 })).await;
    }
    admin.send(Method::PUT, "/api/v1/silenced/+14155550103", None).await.succeeded();
    deskbell.run(&["backup", "copy.sqlite"]).unwrap();
    admin.send(Method::DELETE, "/api/v1/silenced/+14155550103", None).await.succeeded();
    let leaked = admin.get("/api/v1/tokens").await["tokens"][0]["id"].take();
    admin
        .send(Method::DELETE, &format!("/api/v1/tokens/{}", leaked.as_str().unwrap()), None)
        .await
        .succeeded();
    admin.send(Method::PUT, "/api/v1/silenced/+14155550102", None).await.succeeded();
    boris_texts(&deskbell, "Opt out").await;
    deskbell.first_text(OWNER).await;
    deskbell.database().execute("UPDATE recipients SET disabled_reason = 'opted_out', opted_at = 1").await;
    deskbell.stop();

    deskbell.run(&["restore", "copy.sqlite"]).unwrap();
    for rows in [
        "api_tokens",
        "api_tokens WHERE name = 'Kept'",
        "blocked_numbers",
        "blocked_numbers WHERE phone = '+14155550102'",
        "recipients WHERE disabled_reason = 'opted_out'",
    ] {
        assert_eq!(deskbell.database().count(rows).await, 1, "{rows}");
    }
    deskbell.start_all().await;
    assert_boris_is_not_texted(&deskbell).await;
    deskbell.stop();

    // This backup predates the opt-out table.
    deskbell
        .run(&["restore", concat!(env!("CARGO_MANIFEST_DIR"), "/releases/83f8bf2/deskbell.sqlite")])
        .unwrap();
    assert_eq!(deskbell.database().count("silenced").await, 1);
    // Tokens missing from an unrelated database don't count as revoked.
    assert!(deskbell.run(&["restore", "copy.sqlite"]).unwrap().contains("Warning: couldn't carry over"));
    assert_eq!(deskbell.database().count("api_tokens").await, 2);
}
