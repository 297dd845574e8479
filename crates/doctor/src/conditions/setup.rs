//! Settings that keep messages from arriving. They may be deliberate, so none is an outage.

use deskbell_domain::offline_replies::{OfflineReplyPolicy, SenderKind};
use deskbell_domain::self_check::setting_key;

use super::texting::are_credentials_missing;
use super::{Cause, Condition, Snapshot};
use crate::twilio::{RUN_FIX, RUN_FIX_IN_NOTIFIER};
use crate::{Check, Subject, offline_replies};

const TEXTS_ARRIVED: &str = "texts_arrived";
const IF_DELIBERATE: &str = "If this was on purpose, this warning clears in about a week.";

pub(super) fn notifications_off(Snapshot { settings, .. }: &Snapshot) -> Option<Condition> {
    let check = Check::warning(
        Subject::Recipients,
        "notifications are off, so no one is notified about chats",
    )
    .with_remedy(
        "Turn them on in Mobile Notifications, and select at least one notification type under Rules.",
    );
    (!settings.enabled || settings.types.is_empty()).then(|| check.into())
}

pub(super) fn texting_not_set_up(snapshot: &Snapshot) -> Option<Condition> {
    if let Some(check) = snapshot.doctor.check_texting_disabled() {
        return Some(check.into());
    }
    let check = Check::warning(Subject::Sms, "texting is not set up, so no texts are being sent")
        .with_remedy(snapshot.doctor.how_to_connect_twilio());
    (snapshot.notices.is_dry_run && !are_credentials_missing(snapshot)).then(|| check.into())
}

pub(super) fn terms_missing(snapshot: &Snapshot) -> Option<Condition> {
    let policy = OfflineReplyPolicy {
        settings: &snapshot.settings,
        default_country: snapshot.doctor.default_country,
        sender: snapshot.sender.filter(|sender| *sender != SenderKind::Simulated),
        email: None,
        recipients: &[],
    };
    Some(Condition { code: Some("terms_missing"), ..offline_replies::check_terms(&policy)?.into() })
}

/// Twilio doesn't keep these texts, so every emergency that's texted in the meantime is lost. If texts never arrived,
/// it's only unfinished setup.
pub(crate) fn texts_discarded(snapshot: &Snapshot) -> Option<Condition> {
    let check = snapshot.twilio.lost_texts.clone()?;
    snapshot.has_worked.contains(TEXTS_ARRIVED).then(|| Condition::outage(Cause::IncomingTexts, check))
}

pub(crate) fn calls_diverted(snapshot: &Snapshot) -> Option<Condition> {
    let used_to_arrive = |number: &&String| snapshot.has_worked.contains(&calls_key(number));
    let number = snapshot.twilio.calls_elsewhere.iter().find(used_to_arrive)?;
    let check = Check::warning(Subject::IncomingCalls, format!("calls to {number} no longer reach Deskbell"));
    let fix = if snapshot.doctor.may_lack_credentials() { RUN_FIX_IN_NOTIFIER } else { RUN_FIX };
    let remedy = format!(
        "First, clear the number's \"A call comes in\" setting in the Twilio Console. {fix} {IF_DELIBERATE}"
    );
    Some(check.with_remedy(remedy).into())
}

pub(crate) fn email_settings_missing(snapshot: &Snapshot) -> Option<Condition> {
    let check =
        Check::warning(Subject::EmailServer, "the email settings are missing, so emails aren't being sent");
    let remedy =
        format!("Reconnect email in Settings > Twilio and email, or put MAIL_URL back. {IF_DELIBERATE}");
    (!has_email(snapshot) && snapshot.has_worked.contains(&email_key()))
        .then(|| check.with_remedy(remedy).into())
}

/// What to remember, so that its loss is noticed.
pub(crate) fn working_settings(snapshot: &Snapshot) -> impl Iterator<Item = String> {
    let calls = snapshot.twilio.calls_here.iter().map(|number| calls_key(number));
    let texts = snapshot.twilio.do_texts_arrive().then(|| TEXTS_ARRIVED.to_owned());
    calls.chain(texts).chain(has_email(snapshot).then(email_key))
}

/// Both this process and the notifier need the settings.
const fn has_email(snapshot: &Snapshot) -> bool {
    snapshot.doctor.email.is_some() && snapshot.email_queue.is_some()
}

fn calls_key(number: &str) -> String {
    setting_key(Subject::IncomingCalls.id(), number)
}

fn email_key() -> String {
    setting_key(Subject::EmailServer.id(), "account")
}
