//! Sequences that are worth running every time.

use super::Action::{
    Assign, ClaimByText, ClaimInPanel, ItCanWait, MarkUrgent, NoReplyNeeded, NotUrgentByText,
    NotUrgentInPanel, Read, ReplyByText, ReplyInPanel, WaitMinutes, Write,
};
use super::Words::{CannotWait, Directions, Emergency, Question, Statement, Thanks, Yes};
use super::{Action, Business, Channel, Scenario};

const NIGHT: Scenario =
    Scenario { channel: Channel::Widget, hour: 2, has_rotation: false, has_landline: false };
const DAY: Scenario = Scenario { hour: 10, ..NIGHT };

async fn play(scenario: Scenario, actions: &[Action]) {
    Business::open().await.play("example", scenario, actions).await;
}

#[tokio::test]
async fn thanks_does_not_end_a_claimed_emergency() {
    play(NIGHT, &[Write(Emergency), ClaimByText(0), Write(Thanks), WaitMinutes(20), Write(Question)]).await;
}

#[tokio::test]
async fn directions_do_not_end_an_emergency() {
    play(NIGHT, &[Write(Emergency), ReplyByText(0), WaitMinutes(40), Write(Directions), Write(Question)])
        .await;
}

#[tokio::test]
async fn assigned_emergency_keeps_escalating() {
    play(NIGHT, &[Write(Emergency), Read, Assign(1)]).await;
}

#[tokio::test]
async fn reading_a_returning_customers_emergency_does_not_stop_it() {
    play(NIGHT, &[Write(Statement), ReplyInPanel, WaitMinutes(60), Write(Emergency), Read]).await;
}

#[tokio::test]
async fn claim_in_the_panel_is_checked() {
    play(NIGHT, &[Write(Emergency), Read, ClaimInPanel]).await;
}

#[tokio::test]
async fn claim_by_an_undeliverable_reply_is_checked() {
    play(Scenario { has_landline: true, ..NIGHT }, &[Write(Emergency), ReplyByText(0)]).await;
}

#[tokio::test]
async fn second_message_after_a_panel_reply_is_announced() {
    play(DAY, &[Write(Question), ReplyInPanel, Write(Statement), WaitMinutes(8), Write(Statement)]).await;
}

#[tokio::test]
async fn anyone_woken_can_claim_from_a_sleeping_teammate() {
    play(NIGHT, &[Write(Emergency), ClaimByText(0), Write(Question), WaitMinutes(11), ClaimByText(2)]).await;
}

#[tokio::test]
async fn yesterdays_owner_does_not_block_a_claim() {
    play(DAY, &[Write(Question), ReplyByText(1), WaitMinutes(1_440), Write(Question), ClaimInPanel]).await;
}

#[tokio::test]
async fn ignored_emergency_repeats_for_twelve_hours() {
    play(NIGHT, &[Write(Emergency), WaitMinutes(780)]).await;
}

#[tokio::test]
async fn false_alarm_is_quiet_until_a_new_urgent_message_or_mark() {
    for correction in [NotUrgentInPanel, NotUrgentByText(0), ItCanWait] {
        for restart in [Write(Emergency), MarkUrgent] {
            play(NIGHT, &[Write(Emergency), correction, Write(Question), WaitMinutes(20), restart]).await;
        }
    }
}

#[tokio::test]
async fn customer_who_keeps_writing_reaches_a_second_person() {
    let ignored = [
        Write(Emergency),
        ReplyByText(0),
        WaitMinutes(40),
        Write(Statement),
        WaitMinutes(8),
        Write(Statement),
    ];
    play(NIGHT, &ignored).await;
}

#[tokio::test]
async fn voicemail_after_a_reply_reaches_a_second_person() {
    play(
        Scenario { channel: Channel::Call, ..NIGHT },
        &[Write(Emergency), ReplyByText(0), WaitMinutes(40), Write(Statement)],
    )
    .await;
}

#[tokio::test]
async fn marking_a_quiet_emergency_reaches_a_second_person() {
    for quieted in [ReplyByText(1), ClaimByText(1), NoReplyNeeded] {
        play(NIGHT, &[Write(Emergency), quieted, WaitMinutes(8), MarkUrgent]).await;
    }
}

#[tokio::test]
async fn lowered_chat_can_be_raised_again() {
    for channel in [Channel::Sms, Channel::Widget] {
        for correction in [ItCanWait, NotUrgentInPanel] {
            let actions = [
                Write(Emergency),
                correction,
                Write(Statement),
                Write(Yes),
                WaitMinutes(8),
                Write(CannotWait),
            ];
            play(Scenario { channel, ..NIGHT }, &actions).await;
        }
    }
}
