//! Plans the deliveries for events, and leases those that are due.

use deskbell_domain::dispatch::LeaseRequest;

use crate::backend::methods;
use crate::model::delivery_lease::{EventBatch, LeasedBatch, RecordedEvent};

methods! {
    in dispatch:

    pub change record_events(batch: &EventBatch<'_>) -> Vec<RecordedEvent>;
    pub change lease(request: &LeaseRequest<'_>) -> LeasedBatch;
    pub change record_and_lease(batch: &EventBatch<'_>, request: &LeaseRequest<'_>) -> (Vec<RecordedEvent>, LeasedBatch);
}
