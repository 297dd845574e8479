//! Plans the deliveries for events, and leases those that are due.

use deskbell_domain::notices::dispatch::LeaseRequest;
use deskbell_domain::{EventId, Timestamp};

use crate::backend::methods;
use crate::model::delivery_lease::{LeasedBatch, PlanEvent, RecordedEvent};

methods! {
    in dispatch:

    pub change record_events(
        consumer: &str, events: &[EventId], now: Timestamp, plan: &PlanEvent<'_>,
    ) -> Vec<RecordedEvent>;

    pub change lease(request: &LeaseRequest<'_>) -> LeasedBatch;
    pub change record_and_lease(
        consumer: &str, events: &[EventId], plan: &PlanEvent<'_>, request: &LeaseRequest<'_>,
    ) -> (Vec<RecordedEvent>, LeasedBatch);
}
