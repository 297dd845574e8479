//! A customer calls the business's number.

use deskbell_domain::{Clock as _, SystemClock};
use deskbell_e2e::{
    Admin, ChatLink, Deployment, FirstMessage, OWNER, SENDER, SOON, Service, Setup, e2e_tests, eventually,
};
use deskbell_twilio_sim::CallAction::{
    Busy, HangUp, Press, PressAfterScreening, RingOut, Say, SayAndHangUp, TalkOver, Voicemail, Wait,
};
use deskbell_twilio_sim::{CallbackMode, NewIncomingCall, SimCall};
use reqwest::Method;
use serde_json::{Value, json};

use crate::offline_replies::enable_offline_replies;
use crate::staff_texts::{deliver_sms, sms, wait_for_replies};

const BORIS: &str = "+14155550101";
const CALL_NUMBER: &str = "+14155550190";

e2e_tests! {
    missed_and_answered_calls_become_chats,
    text_after_a_call_needs_a_name,
    text_that_looks_like_a_call_is_a_text,
    callers_without_a_usable_number_ring_and_leave_messages,
    emergency_key_works_at_every_prompt,
    speaking_to_a_caller_counts_as_a_response,
    each_way_to_miss_a_call_leaves_one_message,
    kill_while_ringing_leaves_one_message,
    urgent_words_get_through_quiet_hours,
    known_customers_call_is_hidden_from_the_widget,
    refused_callers_and_our_own_calls_leave_no_message with Setup::standard().with("TWILIO_CALL_NUMBER", CALL_NUMBER),
    forwarding_loop_ends_and_daily_limit_spares_urgent_calls,
}

async fn call_from(deskbell: &Deployment, from: &str) -> SimCall {
    let call = NewIncomingCall { from: from.to_owned(), to: SENDER.to_owned(), forwarded_from: None };
    deskbell.twilio.place_call(call).await
}

/// Returns the SIDs of the customer's call and of the call that rings the owner.
async fn ring_owner(deskbell: &Deployment, from: &str) -> (String, String) {
    let customer = call_from(deskbell, from).await;
    let owner = deskbell.twilio.calls().pop().expect("a call was placed");
    assert_eq!((&*owner.to, &*owner.status), (OWNER, "ringing"), "{customer:?}");
    (customer.sid, owner.sid)
}

/// Every customer message in the order of arrival, once no missed call is left in the queue.
async fn settled_messages(deskbell: &Deployment) -> Vec<String> {
    let database = deskbell.database();
    let is_settled =
        async || (database.count("customer_texts WHERE call_state <> 'answered'").await == 0).then_some(());
    eventually("missed calls are posted", SOON, is_settled).await;
    let rows: Vec<Value> =
        database.rows("'body', body", "FROM messages WHERE author = 'visitor' ORDER BY id").await;
    rows.iter().map(|row| row["body"].as_str().expect("a message has a body").to_owned()).collect()
}

/// Quiet hours from yesterday to tomorrow. They can't cover the whole week.
pub fn quiet_for_days() -> Value {
    let since_epoch = ["thursday", "friday", "saturday", "sunday", "monday", "tuesday", "wednesday"];
    let today =
        usize::try_from(SystemClock.now().as_unix_millis() / 86_400_000).expect("the day number fits");
    let slots = json!([{ "from": "00:00", "to": "12:00" }, { "from": "12:00", "to": "00:00" }]);
    let weekly: Value = (today - 1..=today + 1).map(|day| (since_epoch[day % 7], slots.clone())).collect();
    json!({ "time_zone": "UTC", "weekly": weekly })
}

async fn only_take_messages(admin: &Admin) {
    admin.change_routing(|routing| routing["incoming_calls"] = json!("take_message")).await;
}

async fn missed_and_answered_calls_become_chats(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let _admin = enable_offline_replies(deskbell, json!(["text"])).await;
    let (_, owner) = ring_owner(deskbell, "+14155550102").await;
    let answered = twilio.respond_to_call(&owner, PressAfterScreening('1')).await;
    assert!(
        answered.is_bridged && answered.from == "+14155550102" && answered.said.contains("Press 1"),
        "{answered:?}"
    );
    twilio.respond_to_call(&owner, HangUp).await;

    let (customer, owner) = ring_owner(deskbell, BORIS).await;
    twilio.respond_to_call(&owner, RingOut).await;
    twilio.respond_to_call(&customer, Say("My tap <drips>".to_owned())).await;
    let SimCall { said, replies, status, .. } = twilio.respond_to_call(&customer, Press('1')).await;
    assert!(said.starts_with("Thanks for calling Miller <Plumbing>."), "{said}");
    assert!(replies[1].ends_with("Press 1 if we may text you.") && status == "completed", "{replies:?}");

    assert!(
        deskbell
            .first_text(OWNER)
            .await
            .body
            .contains("Phone 0101: (Missed call) My tap <drips> - Reply, or call (415) 555-0101")
    );
    assert!(deskbell.first_text(BORIS).await.body.contains("We'll text you back"));
    let database = deskbell.database();
    eventually("the answered call is logged", SOON, async || {
        (database.count("customer_texts").await == 0).then_some(())
    })
    .await;
    assert_eq!(settled_messages(deskbell).await, ["(Answered call)", "(Missed call) My tap <drips>"]);
}

async fn text_that_looks_like_a_call_is_a_text(deskbell: &mut Deployment) {
    deliver_sms(deskbell, sms(BORIS, "(Missed call) from you, is this the plumber?")).await;
    deskbell.first_text(OWNER).await;

    let admin = deskbell.admin().await;
    let inbox = admin.get("/api/v1/conversations").await;
    let id = inbox["conversations"][0]["id"].as_str().expect("the chat is listed");
    let page = admin.get(&format!("/api/v1/conversations/{id}/messages")).await;
    assert_eq!(page["messages"][0]["channel"], "sms");
    assert_eq!(deskbell.database().count("conversation_extras WHERE source = 'text'").await, 1);
}

async fn text_after_a_call_needs_a_name(deskbell: &mut Deployment) {
    let cat = deskbell.website.start_chat(FirstMessage::new("Hello").with_name("Cat")).await;
    deskbell.first_text(OWNER).await;
    deliver_sms(deskbell, sms(OWNER, "Cat: At ten")).await;
    wait_for_replies(&cat, &["At ten"]).await;
    let (_, owner) = ring_owner(deskbell, "anonymous").await;
    for action in [Press('1'), HangUp] {
        deskbell.twilio.respond_to_call(&owner, action).await;
    }
    deliver_sms(deskbell, sms(OWNER, "Gate code 4471")).await;
    // Cat left no number, so a text about that may come first.
    let question = eventually("the owner is asked", SOON, async || {
        deskbell.texts_to(OWNER).into_iter().map(|text| text.body).find(|body| body.contains("Gate code"))
    })
    .await;
    assert!(question.contains("who gets \"Gate code 4471\"?"), "{question}");
    let ended = "reply_topics WHERE ends_at < (SELECT max(received_at) FROM sms_answers)";
    assert_eq!(deskbell.database().count(ended).await, 1);
}

async fn each_way_to_miss_a_call_leaves_one_message(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let _admin = enable_offline_replies(deskbell, json!(["text"])).await;
    twilio.update_behavior(|behavior| behavior.callbacks = CallbackMode::Duplicated);
    for (index, action) in [Voicemail, Busy, RingOut, Press('2')].into_iter().enumerate() {
        let (customer, owner) = ring_owner(deskbell, &format!("+1415555011{index}")).await;
        assert!(!twilio.respond_to_call(&owner, action).await.is_bridged);
        twilio.respond_to_call(&customer, Say(format!("Job {index}"))).await;
        twilio.respond_to_call(&customer, Wait).await;
    }
    let (customer, _) = ring_owner(deskbell, BORIS).await;
    twilio.respond_to_call(&customer, HangUp).await;

    let expected = ["Job 0", "Job 1", "Job 2", "Job 3", ""]
        .map(|words| format!("(Missed call) {words}").trim().to_owned());
    assert_eq!(settled_messages(deskbell).await, expected);
    deskbell.wait_for_texts(OWNER, 5).await;
    assert!(twilio.messages().iter().all(|text| text.to == OWNER), "no one pressed 1");
    let link =
        ChatLink::open(&ChatLink::find(&deskbell.first_text(OWNER).await.body)).await.expect("link opens");
    let page = link.read().await.text;
    assert!(
        page.contains("agreed to texts") && !page.contains("· by text") && !page.contains("Message Phone"),
        "{page}"
    );
}

async fn kill_while_ringing_leaves_one_message(deskbell: &mut Deployment) {
    let (lost, _) = ring_owner(deskbell, BORIS).await;
    let (resumed, owner) = ring_owner(deskbell, "+14155550102").await;
    deskbell.kill9(Service::SmsNotifier);
    deskbell.twilio.respond_to_call(&lost, HangUp).await;
    deskbell.start_all().await;

    deskbell.twilio.respond_to_call(&owner, RingOut).await;
    deskbell.twilio.respond_to_call(&resumed, SayAndHangUp("My tap drips".to_owned())).await;
    deskbell.first_text(OWNER).await;
    // Skips the three minutes after which a call with no further webhooks is posted.
    deskbell.database().execute("UPDATE customer_texts SET due_at = received_at").await;
    assert_eq!(settled_messages(deskbell).await, ["(Missed call) My tap drips", "(Missed call)"]);
}

async fn urgent_words_get_through_quiet_hours(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    admin.change_settings(|settings| settings["quiet_hours"] = quiet_for_days()).await;
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;
    for (from, words) in [("+14155550102", "I'd like a quote"), (BORIS, "We have a burst pipe")] {
        let customer = call_from(deskbell, from).await;
        twilio.respond_to_call(&customer.sid, Say(words.to_owned())).await;
        twilio.respond_to_call(&customer.sid, Wait).await;
    }
    let to_owner = async || twilio.calls().into_iter().find(|call| call.to == OWNER);
    assert!(eventually("the owner is called", SOON, to_owner).await.said.contains("burst pipe"));
    deskbell.first_text(OWNER).await;
    assert!(deskbell.texts_to(OWNER).iter().all(|text| text.body.contains("URGENT")));
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = Value::Null).await;

    let in_danger = call_from(deskbell, "+14155550103").await;
    let advised = twilio.respond_to_call(&in_danger.sid, Say("I smell gas".to_owned())).await;
    assert!(advised.replies[1].contains("911") && advised.status == "completed", "{advised:?}");

    admin.change_settings(|settings| settings["quiet_hours"] = Value::Null).await;
    let ordinary = async || deskbell.texts_to(OWNER).into_iter().find(|text| text.body.contains("a quote"));
    eventually("the ordinary call is texted after quiet hours", SOON, ordinary).await;
}

async fn known_customers_call_is_hidden_from_the_widget(deskbell: &mut Deployment) {
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    only_take_messages(&admin).await;
    let chat = deskbell.website.start_chat(FirstMessage::new("My tap drips")).await;
    chat.set_contact(&json!({ "phone": BORIS, "sms_consent": true })).await;
    let call = call_from(deskbell, BORIS).await;
    let call = deskbell.twilio.respond_to_call(&call.sid, Say("The key is under the mat".to_owned())).await;
    assert!(!call.replies.concat().contains("Press 1"), "they've already agreed to texts: {call:?}");
    let is_offered_emergency_key = call.status == "in-progress";
    if is_offered_emergency_key {
        deskbell.twilio.respond_to_call(&call.sid, HangUp).await;
    }

    assert_eq!(settled_messages(deskbell).await, ["My tap drips", "(Missed call) The key is under the mat"]);
    assert_eq!(deskbell.database().count("conversations").await, 1);
    assert!(!Value::from(chat.messages().await).to_string().contains("mat\""));
    assert_eq!(deskbell.database().count("customer_reach WHERE confirmed_at IS NOT NULL").await, 0);
}

async fn refused_callers_and_our_own_calls_leave_no_message(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let admin = deskbell.admin().await;
    admin.send(Method::PUT, &format!("/api/v1/blocked-numbers/{BORIS}"), None).await.assert_success();
    assert_eq!(call_from(deskbell, BORIS).await.status, "busy");
    assert!(call_from(deskbell, OWNER).await.said.contains("reply by text"));

    let (own_call, owner) = ring_owner(deskbell, CALL_NUMBER).await;
    twilio.respond_to_call(&owner, RingOut).await;
    assert!(twilio.calls().iter().any(|call| call.sid == own_call && call.status == "completed"));

    twilio.update_behavior(|behavior| behavior.callbacks = CallbackMode::Forged);
    assert!(call_from(deskbell, "+14155550102").await.said.contains("application error"));
    assert_eq!(
        deskbell.database().count("customer_texts").await + deskbell.database().count("messages").await,
        0
    );
}

async fn forwarding_loop_ends_and_daily_limit_spares_urgent_calls(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let admin = deskbell.admin().await;
    let (customer, owner) = ring_owner(deskbell, BORIS).await;
    assert_eq!(call_from(deskbell, BORIS).await.status, "busy", "the owner's phone forwards the call back");
    twilio.respond_to_call(&owner, Busy).await;
    twilio.respond_to_call(&customer, HangUp).await;
    assert_eq!(settled_messages(deskbell).await, ["(Missed call)"]);

    for index in 1..=40 {
        let (_, owner) = ring_owner(deskbell, &format!("+141555502{index:02}")).await;
        twilio.respond_to_call(&owner, Press('1')).await;
    }
    admin.change_routing(|routing| routing["urgent"]["call_after_min"] = json!(0)).await;
    let over_limit = call_from(deskbell, "+14155550241").await;
    assert!(over_limit.said.starts_with("Thanks for calling"), "{over_limit:?}");
    twilio.respond_to_call(&over_limit.sid, Say("We have a burst pipe".to_owned())).await;
    let health = admin.get("/api/v1/health").await.to_string();
    assert!(health.contains("40 calls were connected in 24 hours"), "{health}");
    let urgent_call = async || twilio.calls().into_iter().find(|call| call.direction == "outbound-api");
    assert_eq!(eventually("the owner is called", SOON, urgent_call).await.to, OWNER);
}

async fn callers_without_a_usable_number_ring_and_leave_messages(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    for from in ["anonymous", "anonymous", "+10005550101"] {
        let (customer, owner) = ring_owner(deskbell, from).await;
        assert_eq!(twilio.respond_to_call(&owner, RingOut).await.from, SENDER);
        twilio.respond_to_call(&customer, TalkOver("Anyone there?".to_owned())).await;
        twilio.respond_to_call(&customer, Say("Hello?".to_owned())).await;
        let call = twilio.respond_to_call(&customer, SayAndHangUp("My tap drips".to_owned())).await;
        assert!(call.replies[0].contains("one that we can call back"), "{call:?}");
    }
    assert_eq!(settled_messages(deskbell).await, ["(Missed call) Hello? My tap drips"; 3]);
    assert_eq!(deskbell.database().count("conversations WHERE name = 'Hidden number'").await, 2);
}

async fn emergency_key_works_at_every_prompt(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let admin = enable_offline_replies(deskbell, json!(["text"])).await;
    only_take_messages(&admin).await;
    deskbell.website.wait_until_staff_can_be_notified().await;
    for prompts_skipped in 0..4 {
        let call = call_from(deskbell, &format!("+1415555011{prompts_skipped}")).await;
        for action in vec![Wait; prompts_skipped]
            .into_iter()
            .chain([Press('9')])
            .chain((prompts_skipped < 3).then_some(HangUp))
        {
            twilio.respond_to_call(&call.sid, action).await;
        }
    }
    for text in deskbell.wait_for_texts(OWNER, 4).await {
        assert!(text.body.contains("URGENT") && text.body.contains("(Pressed 9"), "{}", text.body);
    }

    admin.change_settings(|settings| settings["visitor_may_mark_urgent"] = json!(false)).await;
    let call = call_from(deskbell, BORIS).await;
    assert!(!call.said.contains("press 9"), "{call:?}");
    twilio.respond_to_call(&call.sid, SayAndHangUp("It's urgent".to_owned())).await;
    assert!(deskbell.wait_for_texts(OWNER, 5).await[4].body.contains("URGENT chat"));
}

async fn speaking_to_a_caller_counts_as_a_response(deskbell: &mut Deployment) {
    let twilio = &deskbell.twilio;
    let admin = deskbell.admin().await;
    let (_, owner) = ring_owner(deskbell, "+14155550102").await;
    for action in [Press('1'), HangUp] {
        twilio.respond_to_call(&owner, action).await;
    }
    twilio.respond_to_call(&ring_owner(deskbell, BORIS).await.0, HangUp).await;
    assert_eq!(settled_messages(deskbell).await, ["(Answered call)", "(Missed call)"]);
    let id = admin.get("/api/v1/conversations?needs_answer=true").await["conversations"][0]["id"].take();
    let path = format!("/api/v1/conversations/{}", id.as_str().expect("the missed call is waiting"));

    for (spoke, seen, is_waiting) in [(false, 1, true), (true, 0, true), (true, 1, false)] {
        let chat = admin.post(&format!("{path}/calls"), &json!({ "spoke": spoke, "seen": seen })).await;
        let is_set = ["waiting_since", "assignee", "first_spoke_at", "first_reply_at"]
            .map(|field| !chat[field].is_null());
        assert_eq!(is_set, [is_waiting, spoke, spoke, false], "{chat}");
    }
    let timeline = admin.get(&format!("{path}/timeline")).await.to_string();
    assert_eq!(["call.no_answer", "call.spoke"].map(|action| timeline.matches(action).count()), [1, 2]);
    for (count_calls, answered) in [(false, 0), (true, 1)] {
        let report = admin.get(&format!("/api/v1/reports?count_calls={count_calls}")).await;
        assert_eq!(report["teammates"].as_array().map(Vec::len), Some(answered), "{report}");
        for (filter, count) in [("reached=written", 1), ("reached=answered&waited=minute", answered)] {
            let query = format!("from=2020-01-01&to=2090-01-01&{filter}&count_calls={count_calls}");
            let listed = admin.get(&format!("/api/v1/conversations?{query}")).await;
            assert_eq!(listed["conversations"].as_array().map(Vec::len), Some(count), "{query}");
        }
    }
}
