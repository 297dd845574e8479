//! Background tasks. Each is safe to run in multiple processes concurrently.

mod auto_assignment;
mod auto_replies;
mod file_maintenance;
mod follow_ups;
mod offline_replies;
mod outbound_jobs;
mod retention;
mod search_index;
pub(crate) mod self_check;
pub(crate) mod shift_notifications;
pub(crate) mod staff_reachability;
pub(crate) mod staff_texts;
mod twilio_status;
mod urgency;

use std::sync::Arc;
use std::time::Duration;

use deskbell_files::Files;
use deskbell_live::WorkHints;
use deskbell_live::hint::Work;
use deskbell_relay::start_heartbeat;
use deskbell_runtime::{CancellationToken, Schedule, Settings, Tasks};
use tokio::sync::Mutex;

use self::auto_assignment::AutoAssigner;
use self::outbound_jobs::WorkerPool;
use crate::state::AppState;

pub(crate) fn start(tasks: &mut Tasks, state: &Arc<AppState>, settings: &Settings, stop: &CancellationToken) {
    start_heartbeat(tasks, &state.store, &state.clock, "admin-api");

    let work = WorkHints::listen(tasks, &state.bus, stop);
    let text_arrives = work.wakeup_for(Work::IncomingText);
    tasks.every_or_when("SMS replies", Schedule::POLL, text_arrives, state, staff_texts::settle_all);
    let receipt_is_due = work.wakeup_for(Work::AutomaticText);
    tasks.every_or_when(
        "offline replies",
        Schedule::POLL,
        receipt_is_due,
        state,
        offline_replies::process_due,
    );

    tasks.every("auto-replies", Schedule::POLL, state, auto_replies::send_due);
    tasks.every("all-clear notifications", Schedule::POLL, state, urgency::send_all_clears);
    tasks.every("abandoned claims", Schedule::POLL, state, urgency::release_abandoned_claims);
    tasks.every("follow-ups", Schedule::POLL, state, follow_ups::send_due);
    tasks.every("shift notifications", Schedule::POLL, state, shift_notifications::check_shift_change);
    tasks.every("notification status", staff_reachability::SCHEDULE, state, staff_reachability::publish);
    tasks.every("search index", search_index::SCHEDULE, state, search_index::update);
    tasks.every("file deletion", file_maintenance::SWEEP, &Arc::new(state.files.clone()), Files::sweep);
    if state.files.has_storage() {
        tasks.every("file storage check", file_maintenance::PROBE, state, file_maintenance::probe_storage);
    }

    let check_interval = Duration::from_millis(settings.admin_api.self_check_interval_ms);
    self_check::start(tasks, state, check_interval);
    twilio_status::start(tasks, state, check_interval);

    let assigner =
        AutoAssigner { state: Arc::clone(state), started_at: state.now(), last_seen: Mutex::default() };
    tasks.every(
        "auto-assignment",
        Schedule::POLL,
        &Arc::new(assigner),
        auto_assignment::assign_waiting_chats,
    );

    let pool =
        Arc::new(WorkerPool { state: Arc::clone(state), workers: Mutex::default(), stop: stop.clone() });
    tasks.every("webhooks and transcripts", Schedule::POLL, &pool, outbound_jobs::spawn_workers);
    tasks.spawn("webhook and transcript workers", outbound_jobs::drain(pool));

    let schedule = Schedule::every(Duration::from_millis(settings.retention.sweep_interval_ms));
    let context =
        Arc::new(retention::Sweeper { state: Arc::clone(state), retention: settings.retention.clone() });
    tasks.every("data retention", schedule.starting_now().interruptible(), &context, retention::sweep);
}
