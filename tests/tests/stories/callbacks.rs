//! The delivery log ends up correct however Twilio's status callbacks arrive.

use deskbell_e2e::{Deployment, OWNER, Opening, SOON, Setup, stories};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::CallbackMode;

stories! {
    callbacks_end_in_the_same_state_however_they_come,
    where_callbacks_get_lost_twilio_is_asked with with_little_patience(),
    forged_callbacks_are_refused,
}

async fn callbacks_end_in_the_same_state_however_they_come(deskbell: &mut Deployment) {
    use CallbackMode::{Duplicated, Early, Forged, Late, Normal, Reordered};
    deskbell.twilio.update_behaviour(|behaviour| behaviour.late_ms = 700);
    let admin = deskbell.admin().await;
    let mut chats = Vec::new();
    for (number, mode) in [Normal, Early, Late, Duplicated, Reordered, Forged].into_iter().enumerate() {
        deskbell.twilio.update_behaviour(|behaviour| behaviour.callbacks = mode);
        chats.push(deskbell.website.begin(Opening::saying(format!("{mode:?}"))).await);
        deskbell.texts(OWNER, number + 1).await;
    }
    for chat in &chats {
        admin.delivery_in(chat, "delivered").await;
    }
    // Callbacks after the final status change nothing.
    wait_until("all callbacks are handled", SOON, async || {
        let counts = deskbell.twilio.counts();
        // Two per chat, plus two duplicates and two forgeries.
        counts.callbacks_delivered == 14 && counts.callbacks_failed == 2
    })
    .await;
    for chat in &chats {
        admin.delivery_in(chat, "delivered").await;
    }
}

fn with_little_patience() -> Setup {
    Setup::ordinary().with("DESKBELL__NOTIFIER__RECEIPT_WAIT_MS", "500")
}

async fn where_callbacks_get_lost_twilio_is_asked(deskbell: &mut Deployment) {
    deskbell.twilio.update_behaviour(|behaviour| behaviour.callbacks = CallbackMode::Lost);
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    let admin = deskbell.admin().await;
    admin.delivery_in(&chat, "delivered").await;
    assert_eq!(deskbell.twilio.counts().callbacks_delivered, 0);
}

async fn forged_callbacks_are_refused(deskbell: &mut Deployment) {
    deskbell.twilio.update_behaviour(|behaviour| behaviour.callbacks = CallbackMode::Forged);
    let chat = deskbell.website.begin(Opening::saying("Hello")).await;
    deskbell.admin().await.delivery_in(&chat, "delivered").await;
    wait_until("all callbacks are handled", SOON, async || deskbell.twilio.callbacks().len() == 4).await;
    for callback in deskbell.twilio.callbacks() {
        let expected = if callback.forged { 403 } else { 204 };
        assert_eq!(callback.answer, Some(expected), "{callback:?}");
    }
}
