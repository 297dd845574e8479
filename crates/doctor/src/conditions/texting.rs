//! Conditions that keep notifications from reaching the team.

use deskbell_runtime::settings::sms_provider::SmsProviderSettings;
use deskbell_store::model::marker::Marker;
use deskbell_twilio::{
    ErrorClass, Explanation, NUMBER_STILL_REGISTERING, UNKNOWN_CODE_REMEDY, is_account_error, lookup_code,
};

use super::servers::SILENCE_MAX;
use super::snapshot::OVERDUE_MAX;
use super::{Cause, Condition, Snapshot, format_count, format_duration};
use crate::twilio::account_refused;
use crate::{Check, Status, Subject};

const SEE_RECIPIENTS: &str = "Go to Mobile Notifications > Recipients to see why and how to fix it.";
const CHECK_NETWORK: &str = "Check the server's network connection and Twilio's status page.";
const CHECK_TWILIO: &str =
    "Check status.twilio.com, and watch Live Chat until texts resume. To see if they have, send a test.";

/// Only the first reason why texts fail, since it explains the others.
pub(super) fn sending(snapshot: &Snapshot) -> Option<Condition> {
    let check = credentials(snapshot)
        .or_else(|| snapshot.twilio.sender.clone().filter(|check| check.status == Status::Failed))
        .or_else(|| unknown_rejection(snapshot))
        .or_else(|| rejection(snapshot))
        .or_else(|| no_connection(snapshot))
        .or_else(|| twilio_failure(snapshot))?;
    Some(outage_if_texting(snapshot, Cause::Texts, check))
}

fn relies_on_texts(snapshot: &Snapshot) -> bool {
    let is_disabled = snapshot.doctor.check_texting_disabled().is_some();
    !is_disabled && snapshot.settings.enabled && snapshot.marker(Marker::TwilioInUse).is_some()
}

fn outage_if_texting(snapshot: &Snapshot, cause: Cause, check: Check) -> Condition {
    let is_outage = check.status == Status::Failed && relies_on_texts(snapshot);
    Condition { outage: is_outage.then_some(cause), ..check.into() }
}

pub(super) fn are_credentials_missing(snapshot: &Snapshot) -> bool {
    if !relies_on_texts(snapshot) {
        return false;
    }
    let Some(used_at) = snapshot.marker(Marker::TwilioInUse) else {
        return false;
    };
    if !snapshot.doctor.needs_broker {
        return snapshot.doctor.is_dry_run();
    }
    snapshot
        .heartbeats
        .iter()
        .any(|(service, at)| service == "sms-notifier" && at.since(used_at) > SILENCE_MAX)
}

fn credentials(snapshot: &Snapshot) -> Option<Check> {
    if are_credentials_missing(snapshot) {
        let check =
            Check::failed(Subject::Sms, "the Twilio settings are missing, so no texts are being sent");
        return Some(check.with_remedy(format!(
            "{} To stop texting on purpose, set ENABLE_SMS_NOTIFICATIONS=false.",
            snapshot.doctor.how_to_connect_twilio()
        )));
    }
    let was_poll_refused = relies_on_texts(snapshot) && snapshot.marker(Marker::TwilioRejected).is_some();
    let is_refused =
        was_poll_refused || snapshot.twilio.is_refused || error_code(snapshot).is_some_and(is_account_error);
    let is_saved = matches!(&snapshot.doctor.sms, Ok(SmsProviderSettings::Twilio(account)) if account.connection.is_some());
    is_refused.then(|| account_refused(Subject::Sms, is_saved))
}

/// Why the latest text failed, unless a newer check found its cause fixed. A queued text is its own next check.
fn error_code(snapshot: &Snapshot) -> Option<u32> {
    if let Some(code) = snapshot.notices.circuit_code {
        return code.try_into().ok();
    }
    if snapshot.notices.is_dry_run {
        return None;
    }

    let failure = snapshot.notices.failure?;
    let check = if is_account_error(failure.code) { Marker::TwilioAccepted } else { Marker::SenderRepaired };
    let is_fixed = snapshot.marker(check).is_some_and(|at| failure.at < at && !at.is_ahead_of(snapshot.now));
    (failure.is_queued || !is_fixed).then_some(failure.code)
}

/// An unknown code may be about one number, so it's only a warning until no one gets texts.
fn unknown_rejection(snapshot: &Snapshot) -> Option<Check> {
    let code = error_code(snapshot).filter(|code| lookup_code(*code).is_none())?;
    let affects_everyone = snapshot.notices.circuit_until.is_some() || snapshot.notices.is_nobody_reachable;

    let title = match &snapshot.twilio_message {
        Some(message) => {
            format!("Twilio rejected the latest text with error {code}: {}", message.trim_end_matches('.'))
        }
        None => format!("the latest text failed with Twilio error {code}"),
    };
    let check = if affects_everyone {
        Check::failed(Subject::Sms, title)
    } else {
        Check::warning(Subject::Sms, title)
    };
    Some(check.with_remedy(UNKNOWN_CODE_REMEDY))
}

fn rejection(snapshot: &Snapshot) -> Option<Check> {
    let is_paused = snapshot.notices.circuit_until.is_some();
    let Some(Explanation { title, remedy, class }) = error_code(snapshot).and_then(lookup_code) else {
        let check =
            Check::failed(Subject::Sms, "texts are on hold because of a problem with your Twilio account");
        return is_paused
            .then(|| check.with_remedy("Check your balance and the error log in the Twilio Console."));
    };
    let title = format!("the latest text failed. {}", title.trim_end_matches('.'));
    let affects_everyone = matches!(class, ErrorClass::Sender | ErrorClass::Config)
        || error_code(snapshot) == Some(NUMBER_STILL_REGISTERING);
    if is_paused || affects_everyone || snapshot.notices.is_nobody_reachable {
        return Some(Check::failed(Subject::Sms, title).with_remedy(remedy));
    }
    (class == ErrorClass::NotAllowed).then(|| Check::warning(Subject::Sms, title).with_remedy(remedy))
}

fn no_connection(snapshot: &Snapshot) -> Option<Check> {
    let check = Check::warning(Subject::Sms, "texts are delayed because Deskbell can't connect to Twilio");
    snapshot.notices.cannot_connect.then(|| check.with_remedy(CHECK_NETWORK))
}

/// A text that Twilio doesn't confirm is given up after one resend, so it may never be overdue. The outage lapses once
/// nothing is being tried. The self-check then repeats the failed texts, which shows whether Twilio is back.
fn twilio_failure(snapshot: &Snapshot) -> Option<Check> {
    let answer = snapshot.twilio_failure.as_ref()?;
    let failure = snapshot.notices.provider_failure?;
    let has_lasted = snapshot.now.since(failure.since) >= OVERDUE_MAX;
    let is_current = snapshot.now.since(failure.latest_at) < OVERDUE_MAX;

    let title = format!("texts are delayed because Twilio is failing ({answer})");
    let check = if has_lasted && is_current {
        Check::failed(Subject::Sms, title)
    } else {
        Check::warning(Subject::Sms, title)
    };
    Some(check.with_remedy(CHECK_TWILIO))
}

pub(super) fn recipients(snapshot: &Snapshot) -> Option<Condition> {
    // When every phone fails in the same way, the phones aren't to blame.
    if unknown_rejection(snapshot).is_some_and(|check| check.status == Status::Failed) {
        return None;
    }

    if snapshot.notices.is_nobody_reachable {
        let check = if snapshot.recipients.is_empty() {
            Check::failed(Subject::Recipients, "no recipients have been added").with_remedy(
                "Add the owner's number in Mobile Notifications > Recipients, or set OWNER_PHONE_NUMBER.",
            )
        } else {
            Check::failed(Subject::Recipients, "none of your recipients can receive texts")
                .with_remedy(SEE_RECIPIENTS)
        };
        return Some(outage_if_texting(snapshot, Cause::Texts, check));
    }

    let unreachable = snapshot.recipients.iter().filter(|person| person.is_sms_unreachable());
    let names: Vec<&str> = unreachable.map(|person| person.name.as_str()).collect();
    if names.is_empty() {
        return None;
    }

    let title = format!("{} can no longer receive texts", names.join(", "));
    let check = Check::warning(Subject::Recipients, title).with_remedy(SEE_RECIPIENTS);
    Some(Condition { code: Some("recipient_unreachable"), ..check.into() })
}

pub(super) fn daily_limit(snapshot: &Snapshot) -> Option<Condition> {
    let count = snapshot.notices.over_cap;
    let title = format!("you've reached your daily limit, with {} on hold", format_count(count, "text"));
    let check = Check::failed(Subject::Sms, title).with_remedy(
        "Reply in Live Chat, or raise the limit in Mobile Notifications > Usage to resume texts within 10 minutes.",
    );
    (count > 0).then(|| outage_if_texting(snapshot, Cause::DailyLimit, check))
}

pub(super) fn late_texts(snapshot: &Snapshot) -> Option<Condition> {
    let age = snapshot.now.since(snapshot.notices.oldest_due_at?);
    let is_outage = snapshot.has_overdue_notice && age >= OVERDUE_MAX;
    if !is_outage && age <= snapshot.doctor.late_after {
        return None;
    }

    let title = format!("a text that was due {} ago hasn't been sent yet", format_duration(age));
    let check = Check::failed(Subject::Notices, title);
    let check = if snapshot.write_error.is_some() {
        check.with_remedy("Texts will resume once the database can save data again.")
    } else if snapshot.doctor.check_texting_disabled().is_some() {
        check.with_server_remedy(
            "It was queued before ENABLE_SMS_NOTIFICATIONS was set to false. Turn texting back on within a day to send it.",
        )
    } else if snapshot.notices.cannot_connect {
        check.with_remedy(CHECK_NETWORK)
    } else if snapshot.twilio_failure.is_some() {
        check.with_remedy(CHECK_TWILIO)
    } else if sending(snapshot).is_some_and(|cause| cause.check.status == Status::Failed) {
        check.with_remedy("Queued texts will be sent once the texting issue is resolved.")
    } else if snapshot.notices.is_oldest_started {
        check.with_server_remedy(
            "Sending was interrupted, or Twilio is down (see its status page). A running sms-notifier checks with \
             Twilio and resends the text if needed, which takes a few minutes. Watch Live Chat until then.",
        )
    } else {
        check.with_server_remedy(
            "Start sms-notifier with your Twilio credentials (TWILIO_ACCOUNT_SID and related settings). If it's \
             already running, check Mobile Notifications > Log for the cause of the delay.",
        )
    };

    Some(Condition { outage: is_outage.then_some(Cause::Texts), ..check.into() })
}

pub(super) fn late_emails(snapshot: &Snapshot) -> Option<Condition> {
    let check = snapshot.email_queue.clone().filter(|check| check.status != Status::Ok)?;
    let is_overdue =
        snapshot.notices.oldest_email_due_at.is_some_and(|at| snapshot.now.since(at) >= OVERDUE_MAX);
    if is_overdue && snapshot.has_overdue_notice {
        return Some(Condition::outage(Cause::Email, Check { status: Status::Failed, ..check }));
    }
    Some(check.into())
}

/// Amazon SES and Microsoft 365 reject an unverified sender only once they have the whole email, so the check of the
/// email server passes while every alert is lost.
pub(super) fn failed_email(snapshot: &Snapshot) -> Option<Condition> {
    snapshot.doctor.email.as_ref()?;
    let failure = snapshot.failed_email.as_ref()?;

    let title = format!("couldn't email {}: {}", failure.purpose, failure.reason.trim_end_matches('.'));
    let remedy = "Check that your email provider lets you send from this address. This warning clears when an email \
        is sent, so try Forgot password on the login page, or send a test to a recipient who gets emails.";
    Some(Check::warning(Subject::EmailServer, title).with_remedy(remedy).into())
}

/// In Amazon SES's sandbox, emails to the team's verified addresses go out, so only a customer's shows a fix.
pub(super) fn rejected_customer_email(snapshot: &Snapshot) -> Option<Condition> {
    let reason = snapshot.customer_email_rejection.as_ref()?;

    let title = format!("couldn't email a reply to a customer: {}", reason.trim_end_matches('.'));
    let remedy = "Check that your email provider lets you send to any address. With Amazon SES, request production \
        access. This warning clears when a customer is emailed, or after a week.";
    Some(Check::warning(Subject::EmailServer, title).with_remedy(remedy).into())
}

pub(super) fn unconfirmed_texts(snapshot: &Snapshot) -> Option<Condition> {
    let count = snapshot.notices.unknown;
    let title = format!("couldn't confirm delivery of {}", format_count(count, "text"));
    let remedy = "Look for “Status unknown” in Mobile Notifications > Log. Check with the recipient, then select \
        “Mark as resolved” to clear this warning.";
    (count > 0).then(|| Check::warning(Subject::Sms, title).with_remedy(remedy).into())
}
