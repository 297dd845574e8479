//! The settings and recipients as read in one transaction.

use deskbell_domain::delivery::Delivery;
use deskbell_domain::people::recipient::Recipient;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{EventId, Timestamp};

use crate::model::claim::{PlanEvent, RecordedEvent};

#[derive(Default)]
pub(crate) struct Company {
    pub(crate) settings: NotificationSettings,
    pub(crate) people: Vec<Recipient>,
}

impl Company {
    /// Plans the deliveries for new events and counts them per event.
    pub(crate) fn plan(
        &self,
        events: Vec<EventId>,
        plan: &PlanEvent<'_>,
        now: Timestamp,
    ) -> (Vec<RecordedEvent>, Vec<Delivery>) {
        let mut planned = Vec::new();
        let recorded = events.into_iter().map(|event_id| {
            let notices = plan(event_id, &self.settings, &self.people);
            let deliveries = notices.len();
            planned.extend(notices.into_iter().map(|notice| Delivery::planned(notice, now)));
            RecordedEvent { event_id, deliveries }
        });
        (recorded.collect(), planned)
    }
}
