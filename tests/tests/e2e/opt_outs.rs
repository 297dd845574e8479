//! Customer opt-outs are honored in any wording and survive a restore.

use deskbell_e2e::{Deployment, FirstMessage, Mode, OWNER, SENDER, SOON, Setup, e2e_tests, eventually};
use deskbell_twilio_sim::{FaultKind, FaultSpec, NewInbound, Operation};
use reqwest::Method;
use serde_json::json;

use crate::offline_replies::enable_offline_replies;

pub const BORIS: &str = "+14155550101";

e2e_tests! {
    plain_language_opt_out_is_honored_and_notifies_staff,
    worded_opt_out_is_confirmed_once,
    stop_appears_in_the_timeline,
}

pub async fn text_from_boris(deskbell: &Deployment, body: &str) {
    let text = NewInbound {
        from: BORIS.into(),
        to: Some(SENDER.into()),
        body: body.into(),
        ..NewInbound::default()
    };
    deskbell.twilio.receive(text).await.expect("simulator accepts the text");
}

async fn assert_boris_is_not_texted(deskbell: &Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    chat.set_phone(BORIS).await;
    admin.reply_now(chat.id, "We can come at ten").await;
    eventually("the reply is suppressed", SOON, async || {
        admin.deliveries_for(&chat).await.into_iter().find(|delivery| delivery["reason"] == "silenced")
    })
    .await;
    assert!(deskbell.texts_to(BORIS).iter().all(|text| text.body.contains("Reply START")));
}

async fn plain_language_opt_out_is_honored_and_notifies_staff(deskbell: &mut Deployment) {
    text_from_boris(deskbell, "Don't text me again").await;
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
    assert!(
        deskbell
            .wait_for_texts(OWNER, 3)
            .await
            .iter()
            .any(|text| text.body.contains("they opted out, and can text START"))
    );
}

async fn worded_opt_out_is_confirmed_once(deskbell: &mut Deployment) {
    enable_offline_replies(deskbell, json!(["text"])).await;
    text_from_boris(deskbell, "Don't text, just knock").await;
    let confirmation = deskbell.first_text(BORIS).await.body;
    assert!(
        confirmation.ends_with("We won't text you again. Reply START to resume texts."),
        "{confirmation}"
    );
    for body in ["I said stop texting me", "START", "Cancel"] {
        text_from_boris(deskbell, body).await;
    }
    let database = deskbell.database();
    eventually("the texts are processed", SOON, async || {
        let pending = database.count("customer_texts").await
            + database.count("customer_reach WHERE has_new_text").await;
        (pending == 0).then_some(())
    })
    .await;
    assert_eq!(
        database.count("deliveries WHERE kind = 'customer_receipt' AND state <> 'suppressed'").await,
        1
    );
}

async fn stop_appears_in_the_timeline(deskbell: &mut Deployment) {
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(BORIS, true)).await;
    text_from_boris(deskbell, "STOP").await;
    let timeline = deskbell.admin().await.get(&format!("/api/v1/conversations/{}/timeline", chat.id)).await;
    assert!(timeline.to_string().contains("customer.opt_out"), "{timeline}");
}

#[tokio::test(flavor = "multi_thread")]
async fn restore_keeps_later_opt_outs_and_revocations() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    let admin = deskbell.admin().await;
    for name in ["Leaked", "Kept"] {
        admin.post("/api/v1/tokens", &json!({ "name": name, "role": "agent", "days": 30 })).await;
    }
    admin.send(Method::PUT, "/api/v1/blocked-numbers/+14155550103", None).await.assert_success();
    deskbell.run(&["backup", "copy.sqlite"]).unwrap();
    admin.send(Method::DELETE, "/api/v1/blocked-numbers/+14155550103", None).await.assert_success();
    let leaked = admin.get("/api/v1/tokens").await["tokens"][0]["id"].take();
    admin
        .send(Method::DELETE, &format!("/api/v1/tokens/{}", leaked.as_str().unwrap()), None)
        .await
        .assert_success();
    admin.send(Method::PUT, "/api/v1/blocked-numbers/+14155550102", None).await.assert_success();
    text_from_boris(&deskbell, "Opt out").await;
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

#[tokio::test(flavor = "multi_thread")]
async fn opt_out_is_replayed_on_a_blank_server_before_any_text_to_a_customer() {
    let mut deskbell = Deployment::start(Mode::Embedded, Setup::standard()).await;
    enable_offline_replies(&deskbell, json!(["text"])).await;
    deskbell.stop();
    let month_ago = deskbell.database().seconds_ago(30 * 86_400);
    deskbell.database().backdate_inbound_texts(&month_ago).await;
    deskbell.run(&["backup", "copy.sqlite"]).unwrap();
    // Twilio doesn't enforce these words, and they're too old to be recovered as a missed text.
    text_from_boris(&deskbell, "Don't text me again").await;
    deskbell.twilio.backdate(std::time::Duration::from_hours(20 * 24));
    deskbell.use_database(&format!("sqlite://{}/blank.sqlite", deskbell.folder().display()));
    let output = deskbell.run(&["restore", "copy.sqlite"]).unwrap();
    assert!(output.contains("blocks, and opt-outs again"), "{output}");

    deskbell.twilio.inject_fault(FaultSpec { on: Operation::List, ..FaultSpec::new(FaultKind::Html502) });
    deskbell.start_all().await;
    let admin = deskbell.admin().await;
    let mut chats = Vec::new();
    for phone in [BORIS, "+14155550102"] {
        let chat = deskbell.website.start_chat(FirstMessage::new("Hello").with_phone(phone, true)).await;
        admin.reply_now(chat.id, "We can come at ten").await;
        chats.push(chat);
    }
    let decided = "deliveries WHERE kind = 'customer_answer' AND updated_at > created_at";
    eventually("the notifier has seen both texts", SOON, async || {
        (deskbell.database().count(decided).await == 2).then_some(())
    })
    .await;
    deskbell.stop();
    deskbell.twilio.clear_faults();
    deskbell.start_all().await;
    deskbell.first_text("+14155550102").await;
    assert!(deskbell.texts_to(BORIS).is_empty());
    assert!(admin.deliveries_for(&chats[0]).await.iter().any(|delivery| delivery["reason"] == "silenced"));
}
