//! Checks the database's contents: users, websites, and settings.

use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::phone::Country;
use deskbell_store::model::widget_settings::Installation;
use deskbell_store::{Store, StoreError, StoreResult};
use deskbell_twilio::lookup_code;

use crate::findings::widget_stopped;
use crate::offline_replies;
use crate::{Check, Snapshot, Status, Subject};

/// Websites that haven't loaded the widget within this time are ignored.
const RECENTLY_SEEN: Duration = Duration::from_secs(7 * 24 * 60 * 60);

pub(crate) async fn checks(store: &Store, default_country: Country, now: Timestamp) -> Vec<Check> {
    let mut checks = vec![
        check_users(store).await.unwrap_or_else(|error| query_failed(Subject::Users, &error)),
        check_websites(store, now).await.unwrap_or_else(|error| query_failed(Subject::Websites, &error)),
    ];
    checks.extend(
        check_time_zone(store).await.unwrap_or_else(|error| Some(query_failed(Subject::TimeZone, &error))),
    );
    let customers = offline_replies::check(store, default_country).await;
    checks.extend(customers.unwrap_or_else(|error| Some(query_failed(Subject::OfflineReplies, &error))));
    checks.extend(offline_replies::check_text_consent(store, default_country).await.ok().flatten());
    checks.extend(check_chat_numbers(store, now).await.ok().flatten());
    checks
}

pub(crate) fn query_failed(subject: Subject, error: &StoreError) -> Check {
    let error = error.to_string();
    let cause =
        if error.contains("permission denied") { "this service has no access to that data" } else { &error };
    Check::warning(subject, format!("couldn't run this check ({cause})")).with_remedy(
        "Run diagnostics in Settings > Health, or run `deskbell doctor` with the DATABASE_URL you use for \
         `deskbell migrate`.",
    )
}

/// What Diagnostics says about the subjects that have no condition.
pub(crate) fn passed_checks(Snapshot { recipients, email_queue, .. }: &Snapshot) -> Vec<Check> {
    let reachable = recipients.iter().filter(|person| person.is_textable()).count();
    let mut checks = vec![
        Check::ok(Subject::Recipients, format!("{reachable} of {} can receive texts", recipients.len())),
        Check::ok(Subject::Notices, "no notifications are overdue"),
        Check::ok(Subject::DeadLetters, "none"),
    ];
    checks.extend(email_queue.clone().filter(|check| check.status == Status::Ok));
    checks
}

async fn check_users(store: &Store) -> StoreResult<Check> {
    Ok(match store.count_users().await? {
        0 => Check::failed(Subject::Users, "no accounts exist yet, so no one can log in")
            .with_remedy("Open the setup link in the server log, or run `deskbell admin create EMAIL`."),
        _ => Check::ok(Subject::Users, "at least one account exists"),
    })
}

/// Reports nothing before the first start.
async fn check_time_zone(store: &Store) -> StoreResult<Option<Check>> {
    let stored = store.settings().await?;
    let is_unknown = stored.version > 0 && stored.settings.known_time_zone().is_none();
    Ok(is_unknown.then(|| {
        Check::warning(Subject::TimeZone, "no time zone is set, so texts show times in UTC").with_remedy(
            "Choose a time zone in Settings > Business. For new installations, you can also \
             set TIME_ZONE before the first start.",
        )
    }))
}

/// Scraped pages also embed the widget, so a blocked website fails the check only if it likely belongs to the
/// business.
async fn check_websites(store: &Store, now: Timestamp) -> StoreResult<Check> {
    let listed = store.widget_settings().await?.settings.allowed_origins;
    let mut seen = store.installations().await?;
    seen.retain(|site| now.since(site.last_seen_at) < RECENTLY_SEEN);

    let (allowed, blocked): (Vec<_>, Vec<_>) = seen
        .iter()
        .partition(|site| site.allowed || listed.iter().any(|origin| origin.as_str() == site.origin));
    let is_ours = |site: &&&Installation| {
        allowed.is_empty() || allowed.iter().any(|known| is_related(&site.origin, &known.origin))
    };

    let elsewhere = match blocked.as_slice() {
        [] => String::new(),
        [site] => format!("; it's installed but blocked on {}", site.origin),
        [site, more @ ..] => {
            format!("; it's installed but blocked on {} and {} more", site.origin, more.len())
        }
    };

    Ok(match (blocked.iter().find(is_ours), allowed.len()) {
        (Some(site), _) => Check::failed(
            Subject::Websites,
            format!("the chat widget is installed on {}, which isn't an allowed website", site.origin),
        )
        .with_remedy(
            "If this is your website, add it to Allowed websites in Settings > Chat widget. You \
             can also add it to ALLOWED_ORIGINS.",
        ),
        (None, 0) if store.self_check_state().await?.0.widget.has_stopped(now) => widget_stopped(),
        (None, 0) => Check::ok(Subject::Websites, "the chat widget hasn't loaded on any website recently"),
        (None, count) => Check::ok(
            Subject::Websites,
            format!("the chat widget recently loaded on {count} of your websites{elsewhere}"),
        ),
    })
}

/// Whether one host is a subdomain of the other or equal to it, ignoring the scheme and `www.`.
fn is_related(origin: &str, other: &str) -> bool {
    let name = |origin: &str| {
        let host = origin.split_once("://").map_or(origin, |(_, host)| host);
        format!(".{}", host.trim_start_matches("www."))
    };
    let one = name(origin);
    let other = name(other);
    one.ends_with(&other) || other.ends_with(&one)
}

/// Reports a chat number that failed in the last day with an error that needs human action.
pub async fn check_chat_numbers(store: &Store, now: Timestamp) -> StoreResult<Option<Check>> {
    let failures = store.chat_number_failures(now.minus(Duration::from_secs(86_400))).await?;
    Ok(failures.into_iter().find_map(|(number, code)| {
        let error = lookup_code(code.try_into().ok()?).filter(|error| error.class.needs_human_action())?;
        let title = format!(
            "a text from {number} failed and was resent from the main number. {}",
            error.title.trim_end_matches('.')
        );
        Some(Check::warning(Subject::ChatNumbers, title).with_remedy(
            "Fix this number in Twilio, or remove it from TWILIO_CHAT_NUMBERS. This warning clears \
             after a day.",
        ))
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn subdomains_and_www_variants_are_related() {
        for (origin, other, expected) in [
            ("https://www.harbor.example", "https://harbor.example", true),
            ("http://harbor.example", "https://www.harbor.example", true),
            ("https://shop.harbor.example", "https://www.harbor.example", true),
            ("https://myharbor.example", "https://harbor.example", false),
            ("https://harbor.example.evil", "https://harbor.example", false),
        ] {
            assert_eq!(is_related(origin, other), expected, "{origin} {other}");
        }
    }
}
