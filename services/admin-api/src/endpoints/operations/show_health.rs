use actix_web::web::{Data, Json};
use deskbell_doctor::{Check, OFFSITE_BACKUP_DAYS, Status, Subject, database_damaged};
use deskbell_domain::Timestamp;
use deskbell_domain::notices::staff_reachability::StaffReachability;
use deskbell_http::Problem;
use serde::Serialize;
use utoipa::ToSchema;

use crate::background::{self_check, staff_reachability};
use crate::state::AppState;
use crate::view::health::items;
use crate::view::health_item::{HealthItem, include_problem};

/// The health of notification delivery and the services it depends on.
#[derive(Default, Serialize, ToSchema)]
pub(crate) struct Health {
    /// `alarm` if any item in `words` is an alarm, and otherwise `ok`.
    #[schema(example = "ok")]
    status: &'static str,
    /// When the oldest pending notification became due.
    oldest_due_at: Option<Timestamp>,
    oldest_due_age_s: Option<f64>,
    /// The number of notifications that are due and still pending.
    unsettled: i64,
    /// The number of notifications held until the next day because the daily limit was reached.
    over_cap: i64,
    /// The number of notifications with an unknown delivery status.
    unknown: i64,
    /// The number of failed events. See `GET /api/v1/dead-letters`.
    dead_letters: i64,
    /// The number of events not yet published to the message broker.
    unpublished: i64,
    /// When sending resumes, if it's paused because of a problem with the provider account or settings.
    circuit_open_until: Option<Timestamp>,
    /// Whether the message broker is accepting events.
    broker_ready: bool,
    #[schema(required = false)]
    staff_reach: StaffReachability,
    /// File storage usage. Omitted if file storage isn't configured.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(nullable = false)]
    files: Option<FileStorage>,
    /// The number of days that a chat is kept after its last message, or 0 if chats are kept forever.
    #[schema(required = false)]
    chat_retention_days: u32,
    /// The URLs for an uptime monitor. Each returns 503 if customers can't chat or the team isn't being notified.
    #[schema(required = false)]
    monitor_urls: Vec<String>,
    /// A human-readable status for each component.
    words: Vec<HealthItem>,
}

/// Storage for photos, PDFs, and voice messages.
#[derive(Serialize, ToSchema)]
struct FileStorage {
    used_bytes: i64,
    max_bytes: i64,
    /// The number of days that deleted data remains in backups, or 0 if Deskbell doesn't create backups.
    backup_days: u16,
    /// Whether HEIC photos are converted to JPEG. If not, they're kept as downloads.
    reads_heic: bool,
}

/// Get system health
#[utoipa::path(get, path = "/api/v1/health", operation_id = "get_health",
    responses((status = 200, description = "The current health status.", body = Health))
)]
pub(crate) async fn handle(state: Data<AppState>) -> Result<Json<Health>, Problem> {
    let mut health = match read(&state).await {
        Err(_) if state.store.is_damaged() => Health {
            words: vec![HealthItem::from(&database_damaged())],
            chat_retention_days: state.site.chat_retention_days,
            ..Health::default()
        },
        health => health?,
    };

    if let Some(simulator) = state.site.doctor.check_simulator() {
        include_problem(&mut health.words, HealthItem::from(&simulator));
    }
    if let Ok((self_check, _)) = state.store.self_check_state().await {
        for item in self_check.findings.iter().filter_map(HealthItem::from_finding) {
            include_problem(&mut health.words, item);
        }
    }

    health.status = if health.words.iter().any(HealthItem::is_alarm) { "alarm" } else { "ok" };
    Ok(Json(health))
}

async fn read(state: &AppState) -> Result<Health, Problem> {
    let now = state.now();
    let snapshot = state.snapshot().await?;
    let notices = snapshot.notices;
    let conditions = snapshot.conditions();

    let settings_issue = state.site.doctor.first_settings_issue();
    let mut words = items(&snapshot, &conditions, settings_issue.as_ref());
    for check in twilio_checks(state).await? {
        let is_listed = conditions.iter().any(|condition| condition.check.title == check.title);
        if !is_listed {
            words.push(HealthItem::from(&check));
        }
    }

    let used = state.store.file_usage(None).await?;
    let files =
        state.file_store_error.borrow().clone().unwrap_or_else(|| state.site.doctor.check_file_quota(used));
    words.extend(optional_items(state, now).await?);
    words.push(HealthItem::from(&files));

    let has_offsite_backup = state.store.offsite_status().await?.uploaded_at.is_some();
    let offsite_days = if has_offsite_backup { OFFSITE_BACKUP_DAYS } else { 0 };
    Ok(Health {
        oldest_due_at: notices.oldest_due_at,
        oldest_due_age_s: notices.oldest_due_at.map(|due| now.since(due).as_secs_f64()),
        unsettled: notices.unsettled,
        over_cap: notices.over_cap,
        unknown: notices.unknown,
        dead_letters: notices.dead_letters,
        unpublished: notices.unpublished,
        circuit_open_until: notices.circuit_until,
        broker_ready: state.bus.health().is_ready(),
        staff_reach: staff_reachability::read(state).await?,
        monitor_urls: [
            format!("{}/statusz", state.site.url),
            format!("{}/readyz", state.site.chat_url.as_str().trim_end_matches('/')),
        ]
        .into(),
        files: state.files.has_storage().then(|| FileStorage {
            used_bytes: used.bytes,
            max_bytes: state.files.max_total_bytes,
            backup_days: state.site.backup_days.max(offsite_days),
            reads_heic: deskbell_files::SUPPORTS_HEIC,
        }),
        chat_retention_days: state.site.chat_retention_days,
        words,
        ..Health::default()
    })
}

/// The registration status, and any problem with the numbers or with consent.
async fn twilio_checks(state: &AppState) -> Result<Vec<Check>, Problem> {
    let mut checks = state.site.doctor.last_number_checks();
    checks.retain(|check| check.subject == Subject::Registration || check.status != Status::Ok);
    checks.extend(deskbell_doctor::check_text_consent(&state.store, state.site.default_country).await?);
    Ok(checks)
}

/// Items that appear only if they apply.
async fn optional_items(state: &AppState, now: Timestamp) -> Result<Vec<HealthItem>, Problem> {
    let store = &state.store;
    let doctor = &state.site.doctor;
    let push = Some(doctor.check_push(store).await).filter(|check| check.status != Status::Ok);
    let disk = doctor.check_disk().filter(|check| check.status != Status::Ok);

    let items = [
        disk.as_ref().map(HealthItem::from),
        push.as_ref().map(HealthItem::from),
        self_check::check_alert_channels(state).await?.as_ref().map(HealthItem::from),
        deskbell_doctor::check_chat_numbers(store, now).await?.as_ref().map(HealthItem::from),
        store.reached_call_limits(now).await?.first().copied().map(HealthItem::from),
        HealthItem::for_skipped_calls(store.calls_over_limit(now).await?),
        doctor.check_backup(store).await.as_ref().map(HealthItem::from),
        doctor.check_offsite_backup(store).await.as_ref().map(HealthItem::from),
        deskbell_doctor::check_integrations(store, now).await?.as_ref().map(HealthItem::from),
    ];
    Ok(items.into_iter().flatten().collect())
}
