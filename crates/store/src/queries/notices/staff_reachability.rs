//! Whether staff can be notified. admin-api stores the result for chat-api, which may not read recipients.

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::DRY_RUN;
use deskbell_domain::notices::planner::PlannerOptions;
use deskbell_domain::notices::staff_reachability::{ChannelStatus, NotificationBlocker};
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_domain::team::recipient::{DisabledReason, Recipient};
use diesel::QueryResult;
use diesel::prelude::*;
use serde::{Deserialize, Serialize};

use super::business::settings;
use super::enqueue::enqueue;
use super::{Conn, budgets, deliveries, team};
use crate::run_query::RunQueryDsl;
use crate::schema::{push_devices, recipients};

const SECTION: &str = "staff_reach";

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Stored {
    urgent: bool,
}

pub(crate) async fn staff_channels(conn: &mut Conn, now: Timestamp) -> QueryResult<ChannelStatus> {
    let sends_texts = match budgets::announced::<SenderKind>(conn).await? {
        Some(kind) => kind != SenderKind::Simulated,
        // No sender for customers; recipients may still be texted.
        None => budgets::has_other_sender(conn, DRY_RUN).await? && !deliveries::was_dry_run(conn).await?,
    };
    let failing = budgets::open_circuit(conn, now).await?.map(|_| NotificationBlocker::TextsFailing);
    let text_blocker = if sends_texts { failing } else { Some(NotificationBlocker::TextsNotSetUp) };

    let working = push_devices::table
        .filter(push_devices::failing_since.is_null())
        .select(push_devices::user_id.nullable());
    Ok(ChannelStatus {
        outage: None,
        text_blocker,
        has_email: budgets::announced::<EmailAudience>(conn).await?.is_some(),
        push_to: recipients::table
            .filter(recipients::user_id.eq_any(working))
            .select(recipients::id)
            .load(conn)
            .await?,
    })
}

pub(crate) async fn can_notify(conn: &mut Conn) -> QueryResult<bool> {
    Ok(settings::section::<Stored>(conn, SECTION).await?.0.urgent)
}

pub(crate) async fn set_can_notify(conn: &mut Conn, urgent: bool, now: Timestamp) -> QueryResult<()> {
    let (_, version) = settings::section::<Stored>(conn, SECTION).await?;
    settings::save_section(conn, SECTION, &Stored { urgent }, version, now).await.map(drop)
}

/// Plans a notice each time a recipient becomes unreachable. Returns the number of deliveries.
pub(crate) async fn plan_unreachable_notices(
    conn: &mut Conn,
    options: PlannerOptions<'_>,
) -> QueryResult<usize> {
    in_transaction!(conn, async |conn| {
        let changed = team::recipients::take_reachability_changes(conn).await?;
        let unreachable: Vec<&Recipient> = changed
            .iter()
            .filter(|recipient| recipient.is_sms_unreachable() && recipient.may_be_notified())
            .collect();
        if unreachable.is_empty() {
            return Ok(0);
        }

        let settings = settings::settings(conn).await?.settings;
        let people = team::recipients::recipients(conn).await?;
        let planner = options.planner(&settings, &people);

        let mut planned = Vec::new();
        for recipient in unreachable {
            tracing::warn!(
                recipient.id = %recipient.id,
                reason = recipient.disabled_reason.map(DisabledReason::as_str),
                "recipient is no longer reachable by text; see the delivery log"
            );
            planned.extend(planner.recipient_unreachable(recipient));
        }

        let count = planned.len();
        enqueue(conn, planned, planner.now).await?;
        Ok(count)
    })
    .await
}
