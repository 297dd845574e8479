//! Minute-by-minute scripts of a business's day: who writes, who replies, and which texts are sent. The
//! `.txt` files show the effect of any change to notification or SMS reply routing.

mod manual;
mod old_history;
mod runner;
mod self_check;

use deskbell_e2e::Setup;
use runner::{CHAT_NUMBERS, ScriptRunner};
use similar::TextDiff;

/// In winter, so that London time matches UTC.
const FIRST_DAY: &str = "2026-02-03";

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn three_typical_days_match_script() {
    assert_script(three_day_scripts().0, Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn crew_finishes_jobs_by_text() {
    assert_script(include_str!("finishing_jobs.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn jobs_are_dispatched_and_quiet_quotes_are_listed() {
    assert_script(include_str!("jobs.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn doubtful_text_gets_a_question() {
    assert_script(include_str!("doubtful_texts.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neglected_emergency_reaches_a_second_person() {
    assert_script(include_str!("ignored_claims.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn caller_who_texts_later_can_be_texted() {
    assert_script(include_str!("late_consent.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn staff_texts_reach_correct_customer() {
    assert_script(include_str!("answers_by_sms.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn replies_reach_offline_customers() {
    assert_script(include_str!("customers_who_left.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn email_is_sent_when_texting_is_unavailable() {
    assert_script(include_str!("mail.txt"), Setup::standard().with_email()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn chats_get_own_number_while_available() {
    let numbers = CHAT_NUMBERS.map(|(_, number)| number).join(",");
    assert_script(include_str!("chat_numbers.txt"), Setup::standard().with("TWILIO_CHAT_NUMBERS", &numbers))
        .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unopened_push_falls_back_to_text() {
    assert_script(include_str!("app.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn on_call_rotation_gets_calls_at_night() {
    assert_script(three_day_scripts().1, Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn office_is_notified_by_day_and_technician_by_night() {
    assert_script(include_str!("office_hours.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn removed_message_silences_nothing() {
    assert_script(include_str!("removed_messages.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn emergency_without_a_keyword_wakes_someone_from_every_channel() {
    assert_script(include_str!("night_emergencies.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn false_alarms_are_corrected_and_real_ones_stay_loud() {
    assert_script(include_str!("false_alarms.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn customers_who_change_their_minds_or_keep_asking_are_heard() {
    assert_script(include_str!("second_thoughts.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn misunderstood_hazard_can_be_called_off() {
    assert_script(include_str!("misunderstood_hazards.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn stranger_who_says_wrong_number_leaves_the_chat() {
    assert_script(include_str!("wrong_numbers.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn returning_customer_starts_a_new_chat() {
    assert_script(include_str!("returning_customers.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn robocalls_wake_no_one_and_do_not_silence_a_gas_leak() {
    assert_script(include_str!("robocalls.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn spam_that_uses_up_the_daily_limit_silences_no_emergency() {
    // The clock stands still while ten pitches arrive, so a sender at a realistic rate would never catch up.
    let setup = behind_a_proxy().with("DESKBELL__NOTIFIER__SEGMENTS_PER_SECOND", "1000000");
    assert_script(include_str!("spam_night.txt"), setup).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blocking_a_chat_quiets_its_address() {
    assert_script(include_str!("blocked_address.txt"), behind_a_proxy()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn block_does_not_silence_a_hazard() {
    assert_script(include_str!("blocked_hazards.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_hours_chats_are_texted_at_opening() {
    assert_script(include_str!("after_hours_off.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn held_chat_is_announced_when_the_settings_change() {
    assert_script(include_str!("changed_hours.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_takes_over_at_closing_or_opening_hears_of_a_waiting_chat() {
    assert_script(include_str!("handovers.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn handled_emergency_wakes_the_team_only_when_the_customer_needs_them() {
    assert_script(include_str!("needless_alarms.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn everyone_hears_that_a_reply_was_not_sent() {
    assert_script(include_str!("unsent_replies.txt"), Setup::standard()).await;
}

/// Lets customers have different addresses.
fn behind_a_proxy() -> Setup {
    Setup::standard().with("DESKBELL__HTTP__TRUSTED_PROXIES", "127.0.0.1")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ordinary_week_matches_script() {
    assert_script(include_str!("week.txt"), Setup::standard()).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn owner_guide_matches_script() {
    assert_script(include_str!("owner_guide.txt"), Setup::standard()).await;
}

fn three_day_scripts() -> (&'static str, &'static str) {
    let both = include_str!("three_days.txt");
    let (first, second) = both.split_at(both.find("\nANOTHER COMPANY").expect("file has a second script"));
    (first, second.trim_start())
}

/// SMS actions in the three-day script, and their equivalents in the app.
const APP_SUBSTITUTIONS: [(&str, &str); 7] = [
    ("Sam texts: Yes, how", "Sam answers Jo: Yes, how"),
    ("Sam texts: I will", "Sam answers Jo: I will"),
    ("12:31  Leo texts: 1", "12:31  Leo takes: Tom"),
    ("Sam texts: We can", "Sam answers Uma: We can"),
    ("15:03  Sam texts: Uma", ""),
    ("Mia texts: Every", "Mia answers Will: Every"),
    ("08:34  Leo texts: 1", "08:34  Leo takes: Abe"),
];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn docs_match_number_of_texts_saved_by_app() {
    let (without, _) = three_day_scripts();
    let mut runner = ScriptRunner::start(FIRST_DAY, Setup::standard()).await;
    runner.opens_pushes = true;
    for person in ["Sam", "Mia", "Leo"] {
        runner.install_app(person, "text after 60").await;
    }
    let script = APP_SUBSTITUTIONS
        .iter()
        .fold(without.to_owned(), |script, (by_sms, in_app)| script.replace(by_sms, in_app));
    for line in script.lines() {
        runner.run_line(line).await;
    }
    let texts = |days: &str| -> usize {
        let people = days.lines().filter_map(|line| line.split_once("    SMS to ")?.1.split(':').next());
        people.map(|people| people.split(',').count()).sum()
    };
    let claim = format!("{} texts instead of {}", texts(&runner.finish().await), texts(without));
    assert!(
        include_str!("../../../docs/benchmarks.md").contains(&claim),
        "docs/benchmarks.md should say: {claim}"
    );
}

async fn assert_script(expected: &str, setup: Setup) {
    let mut runner = ScriptRunner::start(FIRST_DAY, setup).await;
    for line in expected.lines() {
        runner.run_line(line).await;
    }
    let transcript = runner.finish().await;
    let test = std::thread::current().name().unwrap_or_default().to_owned();
    let saved = format!("{}/{test}.txt", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&saved, &transcript).expect("transcript is saved");
    let diff = TextDiff::from_lines(expected, &transcript);
    assert!(expected == transcript, "see {saved}\n{}", diff.unified_diff().context_radius(2));
}
