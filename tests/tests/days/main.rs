//! Minute-by-minute scripts of a company's days: who writes, who answers, and which texts are sent.
//! The `.txt` files are written by hand. They show the effect of changing who is notified or how answers by SMS
//! are routed.

mod company;

use company::{CHAT_NUMBERS, Company};
use deskbell_e2e::Setup;
use similar::TextDiff;

/// In winter, when the company's clocks show UTC.
const FIRST_DAY: &str = "2026-02-03";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_days_of_a_company() {
    lived_through(include_str!("three_days.txt"), Setup::ordinary()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn answers_by_sms_reach_the_right_customer() {
    lived_through(include_str!("answers_by_sms.txt"), Setup::ordinary()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn answers_follow_customers_who_have_left() {
    lived_through(include_str!("customers_who_left.txt"), Setup::ordinary()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn mails_go_where_texts_do_not() {
    lived_through(include_str!("mail.txt"), Setup::ordinary().with_mail()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn each_chat_has_a_number_while_there_are_enough() {
    let numbers = CHAT_NUMBERS.map(|(_, number)| number).join(",");
    lived_through(include_str!("chat_numbers.txt"), Setup::ordinary().with("TWILIO_CHAT_NUMBERS", &numbers))
        .await;
}

async fn lived_through(expected: &str, setup: Setup) {
    let mut company = Company::open(FIRST_DAY, setup).await;
    for line in expected.lines() {
        company.live_through(line).await;
    }
    let told = company.close().await;
    let difference = TextDiff::from_lines(expected, &told);
    assert_eq!(expected, told, "\n{}", difference.unified_diff().context_radius(2));
}
