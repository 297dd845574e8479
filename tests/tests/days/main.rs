//! Minute-by-minute scripts of a business's day: who writes, who replies, and which texts are sent. The
//! handwritten `.txt` files show the effect of any change to notification or SMS reply routing.

mod company;

use company::{CHAT_NUMBERS, Company};
use deskbell_e2e::Setup;
use similar::TextDiff;

/// In winter, so that London time matches UTC.
const FIRST_DAY: &str = "2026-02-03";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_days_of_a_company() {
    lived_through(two_companies().0, Setup::ordinary()).await;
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_text_follows_each_alert_that_nobody_has_looked_at() {
    lived_through(include_str!("app.txt"), Setup::ordinary()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_company_that_takes_turns_is_called_at_night() {
    lived_through(two_companies().1, Setup::ordinary()).await;
}

fn two_companies() -> (&'static str, &'static str) {
    let both = include_str!("three_days.txt");
    let (first, second) = both.split_at(both.find("\nANOTHER COMPANY").expect("file has a second script"));
    (first, second.trim_start())
}

/// SMS actions in the three-day script, and their equivalents in the app.
const IN_THE_APP: [(&str, &str); 7] = [
    ("Sam texts: Yes, how", "Sam answers Jo: Yes, how"),
    ("Sam texts: I will", "Sam answers Jo: I will"),
    ("12:31  Leo texts: 1", "12:31  Leo takes: Tom"),
    ("Sam texts: We can", "Sam answers Uma: We can"),
    ("15:03  Sam texts: 2", ""),
    ("Mia texts: Every", "Mia answers Will: Every"),
    ("08:34  Leo texts: 1", "08:34  Leo takes: Abe"),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_readme_says_how_many_texts_the_app_saves() {
    let (without, _) = two_companies();
    let mut company = Company::open(FIRST_DAY, Setup::ordinary()).await;
    company.look_at_alerts = true;
    for person in ["Sam", "Mia", "Leo"] {
        company.install(person, "text after 60").await;
    }
    let script =
        IN_THE_APP.iter().fold(without.to_owned(), |script, (by_sms, in_app)| script.replace(by_sms, in_app));
    for line in script.lines() {
        company.live_through(line).await;
    }
    let texts = |days: &str| -> usize {
        let people = days.lines().filter_map(|line| line.split_once("    SMS to ")?.1.split(':').next());
        people.map(|people| people.split(',').count()).sum()
    };
    let claim = format!("{} texts instead of {}", texts(&company.close().await), texts(without));
    assert!(
        include_str!("../../../docs/mobile-app.md").contains(&claim),
        "docs/mobile-app.md should say: {claim}"
    );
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
