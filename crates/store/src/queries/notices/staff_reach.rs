//! Whether staff can be notified. admin-api stores the result for chat-api, which may not read recipients.

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::DRY_RUN;
use deskbell_domain::notices::staff_reach::{Channels, Obstacle};
use deskbell_domain::reaching::{MailAudience, SenderKind};
use diesel::QueryResult;
use diesel::prelude::*;
use diesel_async::RunQueryDsl;
use serde::{Deserialize, Serialize};

use super::company::settings;
use super::{Conn, budgets, deliveries};
use crate::schema::{push_devices, recipients};

const SECTION: &str = "staff_reach";

#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
struct Stored {
    urgent: bool,
}

pub(crate) async fn channels(conn: &mut Conn, now: Timestamp) -> QueryResult<Channels> {
    let sends_texts = match budgets::announced::<SenderKind>(conn).await? {
        Some(kind) => kind != SenderKind::Simulated,
        // No sender for customers; recipients may still be texted.
        None => budgets::has_sender_besides(conn, DRY_RUN).await? && !deliveries::was_dry_run(conn).await?,
    };
    let failing = budgets::open_circuit(conn, now).await?.map(|_| Obstacle::TextsFailing);
    let working = push_devices::table
        .filter(push_devices::failing_since.is_null())
        .select(push_devices::user_id.nullable());
    Ok(Channels {
        outage: None,
        text_obstacle: if sends_texts { failing } else { Some(Obstacle::TextsNotSetUp) },
        has_email: budgets::announced::<MailAudience>(conn).await?.is_some(),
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
