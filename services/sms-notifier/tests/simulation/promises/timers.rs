//! Runs each background job exactly when its timer in the database is due.

use deskbell_domain::{Clock as _, Timestamp};
use diesel::sql_types::{BigInt, Text};
use diesel::{Connection as _, QueryableByName, RunQueryDsl as _, SqliteConnection};

use crate::reply_routing::system_under_test::System;
use crate::routing_preview::send_due;

const NEXT_TIMER: &str = "SELECT * FROM ( \
    SELECT 'wait' AS job, unassigned_due_at AS at FROM conversations \
    UNION ALL SELECT 'wait', added_due_at FROM conversations \
    UNION ALL SELECT 'reply', iif(is_untold OR has_new_text, 0, look_at) FROM customer_reach \
    UNION ALL SELECT 'text', next_at FROM deliveries WHERE state = 'ready' \
    UNION ALL SELECT 'failure', 0 FROM deliveries \
        WHERE kind = 'customer_answer' AND state = 'suppressed' AND acknowledged_at IS NULL \
    ) WHERE at IS NOT NULL ORDER BY at LIMIT 1";

#[derive(QueryableByName)]
struct Timer {
    #[diesel(sql_type = Text)]
    job: String,
    #[diesel(sql_type = BigInt)]
    at: i64,
}

pub struct Timers(SqliteConnection);

impl Timers {
    pub fn open(path: &str) -> Self {
        Self(SqliteConnection::establish(path).unwrap())
    }

    pub fn remove_push_devices(&mut self) {
        diesel::sql_query("DELETE FROM push_devices").execute(&mut self.0).unwrap();
    }

    /// Advances the clock to the next job and runs it. Returns false if none is due by `until`.
    pub async fn run_next(&mut self, system: &mut System, until: Timestamp) -> bool {
        system.consume_events().await;
        let next = diesel::sql_query(NEXT_TIMER).load::<Timer>(&mut self.0).unwrap().pop();
        let Some(timer) = next.filter(|timer| timer.at <= until.as_micros()) else { return false };
        system.clock.set(Timestamp::from_micros(timer.at).max(system.clock.now()));
        match &*timer.job {
            "wait" => system.check_waits().await,
            "reply" => system.check_unseen_replies().await,
            "failure" => system.follow_up_undelivered().await,
            _ => send_due(&system.engines[0]).await,
        }
        true
    }
}
