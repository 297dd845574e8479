use deskbell_push::service_name;
use deskbell_store::Store;

use crate::{Check, Doctor};

const ALERTS: &str = "Alerts in the app";

impl Doctor {
    /// Alerts that are off are no fault: texts come at once then.
    pub async fn alerts(&self, store: &Store) -> Check {
        if let Some(why) = self.alerts_off {
            return Check::ok(ALERTS, "off, so every notice is a text").with_remedy(why);
        }
        let failing = match store.failing_devices().await {
            Ok(failing) => failing,
            Err(error) => return Check::warning(ALERTS, format!("not known ({error})")),
        };
        let Some((device, _, name)) = failing.first() else {
            return Check::ok(ALERTS, "no push service refuses them");
        };
        let more = if failing.len() > 1 { format!(" and {} more", failing.len() - 1) } else { String::new() };
        let service = service_name(&device.endpoint);
        let title = format!("{service} refuses this server's alerts to {name}'s {}{more}", device.name);
        Check::warning(ALERTS, title).with_remedy(
            "Texts go at once meanwhile. Open the app there, and switch alerts off and on under Your phone. If that \
             does not help, check this server's clock: the log of Mobile Notifications has the refusal's words.",
        )
    }
}
