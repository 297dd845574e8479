//! Who gets the alerts: the admins and the owner.

use std::collections::BTreeSet;

use deskbell_doctor::{Check, Subject};
use deskbell_domain::Timestamp;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_domain::team::user::UserRole;
use deskbell_store::model::marker::Marker;
use deskbell_store::model::user::User;
use deskbell_store::{Store, StoreResult};
use futures_util::future::join_all;

use crate::connections::Provider;
use crate::outbound_clients::{record_email_results, send_email};
use crate::state::AppState;

const USERS_MAX: i64 = 1_000;

#[derive(Default)]
pub(super) struct Contacts {
    admins: Vec<User>,
    pub(super) recipients: Vec<Recipient>,
    pub(super) settings: NotificationSettings,
    pub(super) has_twilio: bool,
}

impl Contacts {
    /// On error, keeps the previous values of whatever couldn't be read.
    pub(super) async fn refresh(&mut self, store: &Store) -> StoreResult<()> {
        self.admins = store.users(USERS_MAX).await?;
        self.admins.retain(|user| user.role == UserRole::Admin && user.disabled_at.is_none());
        self.recipients = store.recipients().await?;
        self.recipients.retain(|person| {
            let is_admin = self.admins.iter().any(|admin| person.user_id == Some(admin.id));
            person.may_be_notified() && (person.role == RecipientRole::Owner || is_admin)
        });
        self.settings = store.settings().await?.settings;
        self.has_twilio = store.marker(Marker::TwilioInUse).await?.is_some();
        Ok(())
    }

    pub(super) fn local_hour(&self, now: Timestamp) -> i8 {
        let now = jiff::Timestamp::from_microsecond(now.as_micros()).unwrap_or_default();
        now.to_zoned_datetime(self.settings.local_time_zone()).hour()
    }

    /// Bypasses the delivery queue. Returns whether anyone got the email, so one bad address causes no repeats.
    pub(super) async fn email(&self, app: &AppState, subject: &str, body: &str) -> bool {
        let Some(Ok(mailer)) = &app.outbound.mailer else { return false };
        let logins = self.admins.iter().map(|admin| admin.email.as_str());
        let others = self.recipients.iter().filter_map(Recipient::notification_email);
        let addresses: BTreeSet<String> = logins.chain(others).map(str::to_lowercase).collect();
        let results =
            join_all(addresses.iter().map(|to| send_email(&*app.clock, mailer, to, subject, body))).await;
        for error in results.iter().filter_map(|result| result.as_ref().err()) {
            tracing::warn!(name: "retry", failure = ?error.failure, "couldn't email an alert to an admin");
        }
        record_email_results(&app.store, "an alert", &results, app.now()).await;
        results.iter().any(Result::is_ok)
    }
}

/// Warns if only a text could say that texts are failing.
pub(crate) async fn check_alert_channels(app: &AppState) -> StoreResult<Option<Check>> {
    if app.outbound.has_email() || app.store.heartbeat_url().await?.is_some() {
        return Ok(None);
    }
    let mut contacts = Contacts::default();
    contacts.refresh(&app.store).await?;
    let has_push = contacts.recipients.iter().any(|person| person.has_device);
    let connect_email = if app.connections.is_editable(Provider::Email) {
        "Connect email in Settings > Twilio and email"
    } else {
        "Set MAIL_URL and MAIL_FROM on the server"
    };

    Ok((contacts.has_twilio && !has_push).then(|| {
        Check::warning(Subject::Alerts, "if texts stop working, Deskbell has no other way to alert you")
            .with_remedy(format!("{connect_email}, or add a heartbeat URL on this page."))
    }))
}
