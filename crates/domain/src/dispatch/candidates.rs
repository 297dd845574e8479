//! Chooses the notices that a batch decides on, from the stored ones that are due and those just planned.

use std::collections::HashSet;

use super::LeaseRequest;
use crate::delivery::Delivery;

#[derive(Debug)]
pub struct Candidates {
    /// By priority, up to the request's limit.
    pub due: Vec<Delivery>,
    /// Just planned, but not due yet or over the limit. They're saved as they are.
    pub later: Vec<Delivery>,
}

impl Candidates {
    /// `stored` must be in order of priority.
    pub fn new(stored: Vec<Delivery>, planned: &[Delivery], request: &LeaseRequest<'_>) -> Self {
        let is_due = |delivery: &Delivery| {
            delivery.next_at.is_some_and(|at| at <= request.now)
                && request.providers.contains(&&*delivery.provider)
        };
        let (due_now, mut later): (Vec<_>, Vec<_>) = planned.iter().cloned().partition(is_due);

        let needs_sorting = !due_now.is_empty();
        let mut due = stored;
        due.extend(due_now);
        if needs_sorting {
            due.sort_by_key(|delivery| (delivery.priority(), delivery.next_at));
        }

        // A stored delivery that doesn't fit stays due in the database, but a new one has yet to be saved.
        let new: HashSet<_> = planned.iter().map(|delivery| delivery.id).collect();
        let over_limit = due.split_off(request.limit.min(due.len()));
        later.extend(over_limit.into_iter().filter(|delivery| new.contains(&delivery.id)));

        Self { due, later }
    }
}
