//! Deletes expired data, and indexes customers' contact details so that all of a customer's data can be erased.
//! Safe to run in several processes at once.

use std::sync::Arc;
use std::time::Duration;

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::recovery::LOOK_BACK_MAX;
use deskbell_domain::team::push_device::FAILING_MAX;
use deskbell_runtime::settings::RetentionSettings;
use deskbell_store::StoreResult;

use crate::conversations::customer_matching::index_customers;
use crate::state::AppState;

const DAY: Duration = Duration::from_secs(86_400);
const DEAD_LETTER_RETENTION: Duration = Duration::from_secs(90 * 86_400);
/// How long an expired link or invitation is reported as expired rather than unknown.
const LINK_RETENTION: Duration = Duration::from_secs(30 * 86_400);
const OUTBOUND_JOB_RETENTION: Duration = Duration::from_secs(30 * 86_400);
/// A text or call without its ID would be recovered again, even into a deleted chat.
const INBOUND_SMS_RETENTION: Duration = LOOK_BACK_MAX.saturating_add(DAY.saturating_mul(2));
/// How long to keep a customer's last-seen time.
const PRESENCE_RETENTION: Duration = Duration::from_secs(7 * 86_400);

pub(super) struct Sweeper {
    pub(super) state: Arc<AppState>,
    pub(super) retention: RetentionSettings,
}

pub(super) async fn sweep(Sweeper { state, retention }: &Sweeper) -> StoreResult<()> {
    let store = &state.store;
    let now = state.now();

    store.purge_sessions(now).await?;
    store.purge_failing_devices(now.minus(FAILING_MAX)).await?;
    store.purge_time_off(now).await?;
    store.purge_links(now.minus(LINK_RETENTION)).await?;
    store.purge_invitations(now.minus(LINK_RETENTION)).await?;
    store.purge_challenges(now).await?;
    store.purge_staff_texts(now.minus(DAY)).await?;
    store.purge_reply_topics(now).await?;
    store.purge_inbound_sms(now.minus(INBOUND_SMS_RETENTION)).await?;
    store.purge_presence(now.minus(PRESENCE_RETENTION)).await?;
    store.purge_daily_secrets(now).await?;
    store.purge_urgent_marks(now.minus(DAY)).await?;
    store.purge_outbound_jobs(now.minus(OUTBOUND_JOB_RETENTION)).await?;

    let country = store.settings().await?.settings.country;
    index_customers(store, country.unwrap_or(state.site.default_country)).await?;

    let mut purged = 0;
    let conversations_cutoff = cutoff(now, retention.conversations_days);
    if let Some(before) = conversations_cutoff {
        purged += store.purge_conversations(before, now).await?;
    }

    // Dead letters hold customers' messages, so they are kept no longer than chats. Old ones are never replayed.
    let too_old = now.minus(DEAD_LETTER_RETENTION);
    let dead_letters_cutoff = conversations_cutoff.map_or(too_old, |before| before.max(too_old));
    purged += store.purge_dead_letters(dead_letters_cutoff).await?;

    if let Some(before) = cutoff(now, retention.deliveries_days) {
        purged += store.purge_deliveries(before).await?;
        store.purge_receipt_chats(before).await?;
    }
    if let Some(before) = cutoff(now, retention.audit_days) {
        purged += store.purge_audit_log(before).await?;
    }
    if let Some(before) = cutoff(now, retention.events_days) {
        purged += store.purge_replayed_dead_letters(before).await?;
    }

    if purged > 0 {
        tracing::info!(forgotten = purged, "deleted data past its retention period");
    }
    Ok(())
}

/// 0 days means keep forever.
fn cutoff(now: Timestamp, days: u32) -> Option<Timestamp> {
    (days > 0).then(|| now.minus(DAY * days))
}
