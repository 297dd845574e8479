//! The delivery log ends up correct however Twilio's status callbacks arrive.

use deskbell_e2e::{Deployment, FirstMessage, OWNER, SOON, Setup, e2e_tests};
use deskbell_testkit::wait_until;
use deskbell_twilio_sim::CallbackMode;

e2e_tests! {
    final_state_is_independent_of_callback_order,
    lost_callbacks_fall_back_to_polling with with_short_receipt_wait(),
    forged_callbacks_are_rejected,
}

async fn final_state_is_independent_of_callback_order(deskbell: &mut Deployment) {
    use CallbackMode::{Duplicated, Early, Forged, Late, Normal, Reordered};
    deskbell.twilio.update_behavior(|behavior| behavior.late_ms = 700);
    let admin = deskbell.admin().await;
    let mut chats = Vec::new();
    for (number, mode) in [Normal, Early, Late, Duplicated, Reordered, Forged].into_iter().enumerate() {
        deskbell.twilio.update_behavior(|behavior| behavior.callbacks = mode);
        chats.push(deskbell.website.start_chat(FirstMessage::new(format!("{mode:?}"))).await);
        deskbell.wait_for_texts(OWNER, number + 1).await;
    }
    for chat in &chats {
        admin.wait_for_delivery_state(chat, "delivered").await;
    }
    // Callbacks after the final status change nothing.
    wait_until("all callbacks are handled", SOON, async || {
        let counts = deskbell.twilio.counts();
        // Two per chat, plus two duplicates and two forgeries.
        counts.callbacks_delivered == 14 && counts.callbacks_failed == 2
    })
    .await;
    for chat in &chats {
        admin.wait_for_delivery_state(chat, "delivered").await;
    }
}

fn with_short_receipt_wait() -> Setup {
    Setup::standard().with("DESKBELL__NOTIFIER__RECEIPT_WAIT_MS", "500")
}

async fn lost_callbacks_fall_back_to_polling(deskbell: &mut Deployment) {
    deskbell.twilio.update_behavior(|behavior| behavior.callbacks = CallbackMode::Lost);
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    let admin = deskbell.admin().await;
    admin.wait_for_delivery_state(&chat, "delivered").await;
    assert_eq!(deskbell.twilio.counts().callbacks_delivered, 0);
}

async fn forged_callbacks_are_rejected(deskbell: &mut Deployment) {
    deskbell.twilio.update_behavior(|behavior| behavior.callbacks = CallbackMode::Forged);
    let chat = deskbell.website.start_chat(FirstMessage::new("Hello")).await;
    deskbell.admin().await.wait_for_delivery_state(&chat, "delivered").await;
    wait_until("all callbacks are handled", SOON, async || deskbell.twilio.callbacks().len() == 4).await;
    for callback in deskbell.twilio.callbacks() {
        let expected = if callback.forged { 403 } else { 204 };
        assert_eq!(callback.response_status, Some(expected), "{callback:?}");
    }
}
