//! Tells a removed widget from a website with few visitors.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// A widget loads regularly if it loads on this many days within a week.
const REGULAR_DAYS: usize = 5;
const WEEK: Duration = Duration::from_hours(7 * 24);

/// One load from each of the last few days that had any, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WidgetActivity(Vec<Timestamp>);

impl WidgetActivity {
    pub fn record(&mut self, last_load: Timestamp) {
        self.0.retain(|load| load.utc_day() < last_load.utc_day());
        self.0.push(last_load);
        if self.0.len() > REGULAR_DAYS {
            self.0.remove(0);
        }
    }

    pub fn has_stopped(&self, now: Timestamp) -> bool {
        let [first, .., last] = self.0[..] else { return false };
        self.0.len() == REGULAR_DAYS && last.since(first) < WEEK && now.since(last) >= WEEK
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has_stopped(load_days: &[i64], today: i64) -> bool {
        let mut activity = WidgetActivity::default();
        for day in load_days {
            activity.record(Timestamp::from_utc_day(*day));
        }
        activity.has_stopped(Timestamp::from_utc_day(today))
    }

    #[test]
    fn only_a_regular_widget_counts_as_stopped() {
        assert!(has_stopped(&[0, 1, 2, 3, 4, 7], 14), "weekdays only");
        assert!(!has_stopped(&[0, 1, 2, 3, 4, 7], 13), "less than a week");
        assert!(!has_stopped(&[0, 0, 0, 1, 1, 1], 30), "a trial");
        assert!(!has_stopped(&[0, 4, 8, 12, 16], 30), "few visitors");
    }
}
