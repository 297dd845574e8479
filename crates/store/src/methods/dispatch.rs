//! Plans the deliveries for events, and claims those that are due.

use deskbell_domain::notices::dispatch::ClaimRequest;
use deskbell_domain::{EventId, Timestamp};

use crate::backend::methods;
use crate::model::delivery_claim::{Claim, PlanEvent, RecordedEvent};

methods! {
    in dispatch:

    pub change record_events(
        consumer: &str, events: &[EventId], now: Timestamp, plan: &PlanEvent<'_>,
    ) -> Vec<RecordedEvent>;

    pub change claim(request: &ClaimRequest<'_>) -> Claim;
    pub change record_and_claim(
        consumer: &str, events: &[EventId], plan: &PlanEvent<'_>, request: &ClaimRequest<'_>,
    ) -> (Vec<RecordedEvent>, Claim);
}
