//! Phone calls for urgent chats. `days/three_days.txt` covers the cases that take minutes.

use deskbell_e2e::{Chat, Deployment, FirstMessage, OWNER, SOON, Setup, e2e_tests, eventually};
use deskbell_twilio_sim::{CallAction, FaultKind, FaultSpec, SimCall};
use serde_json::{Value, json};

e2e_tests! {
    keypress_claims_chat_but_voicemail_does_not,
    ambiguous_call_is_reconciled_and_rejected_call_does_not_block_texts,
    one_network_cannot_exhaust_call_limit with Setup::standard().with("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1"),
}

async fn wait_for_call(deskbell: &Deployment, index: usize) -> SimCall {
    eventually("a call is placed", SOON, async || deskbell.twilio.calls().into_iter().nth(index)).await
}

async fn start_urgent_chat(deskbell: &Deployment, body: &str) -> Chat {
    deskbell.admin().await.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;
    deskbell.website.start_chat(FirstMessage::new(body).with_name("Maria")).await
}

async fn wait_for_call_state(deskbell: &Deployment, chat: &Chat, state: &str) -> Value {
    let admin = deskbell.admin().await;
    let is_match = |row: &Value| row["provider"] == "call" && row["state"] == state;
    eventually(state, SOON, async || admin.deliveries_for(chat).await.into_iter().find(is_match)).await
}

/// Moves all attempts back ten minutes, past the minimum gap between calls.
async fn backdate_calls(deskbell: &Deployment) {
    let earlier = if matches!(deskbell.database(), deskbell_e2e::Database::Postgres(_)) {
        "interval '5 minutes'"
    } else {
        "300000000"
    };
    deskbell.database().execute(&format!("UPDATE attempts SET started_at = started_at - {earlier}")).await;
}

async fn keypress_claims_chat_but_voicemail_does_not(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let first = start_urgent_chat(deskbell, "Burst pipe <Hangup/> & more, see evil.example.com").await;
    let SimCall { sid, to, said, .. } = wait_for_call(deskbell, 0).await;
    assert_eq!(to, OWNER);
    assert!(said.contains("Maria wrote: Burst pipe <Hangup/> & more, see Press 1"), "{said}");
    deskbell.twilio.respond_to_call(&sid, CallAction::Voicemail).await;
    assert_eq!(wait_for_call_state(deskbell, &first, "undelivered").await["reason"], "no_key");

    backdate_calls(deskbell).await;
    let second = start_urgent_chat(deskbell, "It smells of gas").await;
    let sid = wait_for_call(deskbell, 1).await.sid;
    deskbell.twilio.respond_to_call(&sid, CallAction::Press('2')).await;
    deskbell.twilio.respond_to_call(&sid, CallAction::Press('1')).await;
    let replies = wait_for_call(deskbell, 1).await.replies;
    assert!(
        replies[0].contains("It smells of gas") && replies[1].starts_with("Thanks. We'll text you"),
        "{replies:?}"
    );
    wait_for_call_state(deskbell, &second, "delivered").await;
    assert!(deskbell.wait_for_texts(OWNER, 3).await[2].body.contains("/r/"), "chat link is texted");
    let is_assigned = async |chat: &Chat| {
        admin.get(&format!("/api/v1/conversations/{}", chat.id)).await["assignee"].is_object()
    };
    assert_eq!((is_assigned(&first).await, is_assigned(&second).await), (false, true));

    let third = start_urgent_chat(deskbell, "The cellar is flooded").await;
    wait_for_call_state(deskbell, &third, "ready").await;
    admin.post(&format!("/api/v1/conversations/{}/claim", third.id), &json!({})).await;
    backdate_calls(deskbell).await;
    deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
    assert_eq!(wait_for_call_state(deskbell, &third, "suppressed").await["reason"], "taken_up");

    let owner = admin.recipients().await[0]["id"].take();
    let path =
        format!("/api/v1/notifications/recipients/{}/call", owner.as_str().expect("recipient has an ID"));
    admin.post(&path, &json!({})).await;
    assert!(wait_for_call(deskbell, 2).await.said.starts_with("This is a test call"));
}

async fn ambiguous_call_is_reconciled_and_rejected_call_does_not_block_texts(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let owner = admin.recipients().await[0]["id"].take();
    let path =
        format!("/api/v1/notifications/recipients/{}/call", owner.as_str().expect("recipient has an ID"));
    eventually("calling is enabled", SOON, async || {
        (admin.get("/api/v1/routing").await["hears_keys"] == true).then_some(())
    })
    .await;
    let call_with_fault = async |fault: FaultSpec, state: &str| {
        deskbell.twilio.inject_fault(FaultSpec { times: Some(1), ..fault });
        let test = admin.post(&path, &json!({})).await["event_id"].take();
        let test = format!("/api/v1/notifications/test/{}", test.as_str().expect("response has an event ID"));
        eventually(state, SOON, async || {
            Some(admin.get(&test).await["deliveries"][0].take()).filter(|row| row["state"] == state)
        })
        .await
    };
    let rejection =
        FaultSpec { status: Some(400), code: Some(21_210), ..FaultSpec::new(FaultKind::ApiError) };
    assert_eq!(call_with_fault(rejection, "failed").await["reason"], "call_refused");
    call_with_fault(FaultSpec::new(FaultKind::AcceptThenDrop), "accepted").await;
    assert_eq!(deskbell.twilio.calls().len(), 1);
    deskbell.website.start_chat(FirstMessage::new("My tap drips")).await;
    deskbell.wait_for_texts(OWNER, 1).await;
}

async fn one_network_cannot_exhaust_call_limit(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;
    let flood =
        async || deskbell.website.with_ip("192.0.2.1").start_chat(FirstMessage::new("Hi").urgent()).await;
    for index in 0..9 {
        flood().await;
        deskbell
            .twilio
            .respond_to_call(&wait_for_call(deskbell, index).await.sid, CallAction::Voicemail)
            .await;
        backdate_calls(deskbell).await;
    }
    assert_eq!(wait_for_call_state(deskbell, &flood().await, "suppressed").await["reason"], "call_limit");

    // With this setting the call comes from a reminder, whose event doesn't name the network.
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(3)).await;
    let leak = FirstMessage::new("It hisses in the basement").with_name("Maria").urgent();
    admin
        .wait_for_delivery_state(
            &deskbell.website.with_ip("198.51.100.1").start_chat(leak).await,
            "delivered",
        )
        .await;
    backdate_calls(deskbell).await;
    let earlier = deskbell.database().seconds_ago(200);
    let overdue =
        format!("waiting_since = {earlier}, urgent_since = {earlier}, unassigned_due_at = {earlier}");
    deskbell.database().execute(&format!("UPDATE conversations SET {overdue} WHERE name = 'Maria'")).await;
    let SimCall { sid, said, .. } = wait_for_call(deskbell, 9).await;
    assert!(said.contains("It hisses"), "{said}");
    deskbell.twilio.respond_to_call(&sid, CallAction::Voicemail).await;
}
