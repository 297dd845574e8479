//! Phone calls for urgent chats. `days/three_days.txt` covers the cases that take minutes.

use deskbell_e2e::{Chat, Deployment, OWNER, Opening, SOON, Setup, eventually, stories};
use deskbell_twilio_sim::{FaultKind, FaultSpec, PickUp, SimCall};
use serde_json::{Value, json};

stories! {
    a_key_takes_the_chat_and_voicemail_does_not,
    a_call_whose_answer_is_lost_is_found_and_a_refused_one_holds_no_text_up,
    one_network_cannot_use_up_the_calls with Setup::ordinary().with("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1"),
}

async fn call(deskbell: &Deployment, place: usize) -> SimCall {
    eventually("a call is placed", SOON, async || deskbell.twilio.calls().into_iter().nth(place)).await
}

async fn emergency(deskbell: &Deployment, words: &str) -> Chat {
    deskbell.admin().await.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;
    deskbell.website.begin(Opening::saying(words).by("Maria")).await
}

async fn call_in(deskbell: &Deployment, chat: &Chat, state: &str) -> Value {
    let admin = deskbell.admin().await;
    let is_meant = |row: &Value| row["provider"] == "call" && row["state"] == state;
    eventually(state, SOON, async || admin.deliveries_of(chat).await.into_iter().find(is_meant)).await
}

/// Moves all attempts back ten minutes, past the minimum gap between calls.
async fn let_the_gap_pass(deskbell: &Deployment) {
    let earlier = if matches!(deskbell.database(), deskbell_e2e::Database::Postgres(_)) {
        "interval '10 minutes'"
    } else {
        "600000000"
    };
    deskbell.database().execute(&format!("UPDATE attempts SET started_at = started_at - {earlier}")).await;
}

async fn a_key_takes_the_chat_and_voicemail_does_not(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let first = emergency(deskbell, "Burst pipe <Hangup/> & more, see evil.example.com").await;
    let SimCall { sid, to, said, .. } = call(deskbell, 0).await;
    assert_eq!(to, OWNER);
    assert!(said.contains("Maria wrote: Burst pipe <Hangup/> & more, see Press 1"), "{said}");
    deskbell.twilio.pick_up(&sid, PickUp::Voicemail).await;
    assert_eq!(call_in(deskbell, &first, "undelivered").await["reason"], "no_key");

    let_the_gap_pass(deskbell).await;
    let second = emergency(deskbell, "It smells of gas").await;
    let sid = call(deskbell, 1).await.sid;
    deskbell.twilio.pick_up(&sid, PickUp::Press('2')).await;
    deskbell.twilio.pick_up(&sid, PickUp::Press('1')).await;
    let replies = call(deskbell, 1).await.replies;
    assert!(
        replies[0].contains("It smells of gas") && replies[1].starts_with("Thanks. We'll text you"),
        "{replies:?}"
    );
    call_in(deskbell, &second, "delivered").await;
    assert!(deskbell.texts(OWNER, 3).await[2].body.contains("/r/"), "chat link is texted");
    let taker = async |chat: &Chat| {
        admin.get(&format!("/api/v1/conversations/{}", chat.id)).await["assignee"].is_object()
    };
    assert_eq!((taker(&first).await, taker(&second).await), (false, true));

    let third = emergency(deskbell, "The cellar is flooded").await;
    call_in(deskbell, &third, "ready").await;
    admin.post(&format!("/api/v1/conversations/{}/claim", third.id), &json!({})).await;
    let_the_gap_pass(deskbell).await;
    deskbell.database().execute("UPDATE deliveries SET next_at = created_at WHERE state = 'ready'").await;
    assert_eq!(call_in(deskbell, &third, "suppressed").await["reason"], "taken_up");

    let owner = admin.recipients().await[0]["id"].take();
    let path =
        format!("/api/v1/notifications/recipients/{}/call", owner.as_str().expect("recipient has an ID"));
    admin.post(&path, &json!({})).await;
    assert!(call(deskbell, 2).await.said.starts_with("This is a test call"));
}

async fn a_call_whose_answer_is_lost_is_found_and_a_refused_one_holds_no_text_up(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    let owner = admin.recipients().await[0]["id"].take();
    let path =
        format!("/api/v1/notifications/recipients/{}/call", owner.as_str().expect("recipient has an ID"));
    eventually("calling is enabled", SOON, async || {
        (admin.get("/api/v1/routing").await["hears_keys"] == true).then_some(())
    })
    .await;
    let tried = async |fault: FaultSpec, state: &str| {
        deskbell.twilio.script_fault(FaultSpec { times: Some(1), ..fault });
        let test = admin.post(&path, &json!({})).await["event_id"].take();
        let test = format!("/api/v1/notifications/test/{}", test.as_str().expect("response has an event ID"));
        eventually(state, SOON, async || {
            Some(admin.get(&test).await["deliveries"][0].take()).filter(|row| row["state"] == state)
        })
        .await
    };
    let refusal = FaultSpec { status: Some(400), code: Some(21_210), ..FaultSpec::new(FaultKind::ApiError) };
    assert_eq!(tried(refusal, "failed").await["reason"], "call_refused");
    tried(FaultSpec::new(FaultKind::AcceptThenDrop), "accepted").await;
    assert_eq!(deskbell.twilio.calls().len(), 1);
    deskbell.website.begin(Opening::saying("My tap drips")).await;
    deskbell.texts(OWNER, 1).await;
}

async fn one_network_cannot_use_up_the_calls(deskbell: &mut Deployment) {
    let admin = deskbell.admin().await;
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;
    let flood = async || deskbell.website.seen_from("192.0.2.1").begin(Opening::saying("Hi").urgent()).await;
    for index in 0..4 {
        flood().await;
        deskbell.twilio.pick_up(&call(deskbell, index).await.sid, PickUp::Voicemail).await;
        let_the_gap_pass(deskbell).await;
    }
    assert_eq!(call_in(deskbell, &flood().await, "suppressed").await["reason"], "call_limit");

    // With this setting the call comes from a reminder, whose event doesn't name the network.
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(3)).await;
    let leak = Opening::saying("It hisses in the basement").by("Maria").urgent();
    admin.delivery_in(&deskbell.website.seen_from("198.51.100.1").begin(leak).await, "delivered").await;
    let_the_gap_pass(deskbell).await;
    let earlier = deskbell.database().seconds_ago(200);
    let overdue =
        format!("waiting_since = {earlier}, urgent_since = {earlier}, unassigned_due_at = {earlier}");
    deskbell.database().execute(&format!("UPDATE conversations SET {overdue} WHERE name = 'Maria'")).await;
    let SimCall { sid, said, .. } = call(deskbell, 4).await;
    assert!(said.contains("It hisses"), "{said}");
    deskbell.twilio.pick_up(&sid, PickUp::Voicemail).await;
}
