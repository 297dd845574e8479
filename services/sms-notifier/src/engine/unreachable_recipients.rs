use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{DisabledReason, Recipient};

use super::{Engine, StepError};

impl Engine {
    /// Warns the other recipients when one becomes unreachable. Returns the number of texts planned.
    pub async fn warn_about_unreachable(&self) -> Result<usize, StepError> {
        let now = self.clock().now();
        let provider = self.planning_provider().await?;
        let plan = |unreachable: &Recipient, settings: &NotificationSettings, people: &[Recipient]| {
            tracing::warn!(
                recipient.id = %unreachable.id,
                reason = unreachable.disabled_reason.map(DisabledReason::as_str),
                "recipient is no longer reachable by text; see the delivery log"
            );
            self.planner(provider, settings, people).recipient_unreachable(unreachable)
        };
        Ok(self.store.plan_unreachable_notices(now, &plan).await?)
    }
}
