use deskbell_push::service_name;
use deskbell_store::Store;

use crate::database_contents::query_failed;
use crate::{Check, Doctor, Subject};

impl Doctor {
    /// Disabled push isn't a problem, because texts are then sent immediately.
    pub async fn check_push(&self, store: &Store) -> Check {
        if let Some(reason) = self.push_disabled_reason {
            return Check::ok(Subject::Push, "push notifications are off, so texts are sent instead")
                .with_remedy(reason);
        }

        let failing = match store.failing_devices().await {
            Ok(failing) => failing,
            Err(error) => return query_failed(Subject::Push, &error),
        };
        let Some((device, _, name)) = failing.first() else {
            return Check::ok(Subject::Push, "no push delivery issues detected");
        };

        let more = if failing.len() > 1 { format!(" and {} more", failing.len() - 1) } else { String::new() };
        let service = service_name(&device.endpoint);
        let title = format!("{service} is rejecting push notifications to {name}'s {}{more}", device.name);
        Check::warning(Subject::Push, title).with_remedy(
            "Until this is fixed, texts are sent right away instead. On that device, open My \
             notifications and turn push notifications off and back on. If that doesn't help, check the \
             server's clock and find the error in Mobile Notifications > Log.",
        )
    }
}
