//! Loads what the domain's planner needs, and stores the deliveries it returns.

use deskbell_domain::delivery::{Delivery, NewDelivery};
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_domain::phone::Country;
use deskbell_domain::{DeliveryId, Timestamp};
use diesel::QueryResult;

use super::business::settings;
use super::team::recipients;
use super::{Conn, PipelinedConn, budgets};
use crate::decision_log;
use crate::model::bulk_rows::DeliveryInsert;
use crate::model::offline_reply::PlanningContext;
use crate::schema::deliveries;

pub(crate) async fn planning_context(
    conn: &mut Conn,
    default_country: Country,
) -> QueryResult<PlanningContext> {
    let (stored, sender, email, recipients) = run_all!(
        conn,
        settings::settings(conn),
        budgets::announced::<SenderKind>(conn),
        budgets::announced::<EmailAudience>(conn),
        recipients::recipients(conn)
    )?;
    Ok(PlanningContext { settings: stored.settings, default_country, sender, email, recipients })
}

pub(crate) async fn enqueue(conn: &mut Conn, planned: Vec<NewDelivery>, now: Timestamp) -> QueryResult<()> {
    let deliveries: Vec<_> = planned.into_iter().map(|notice| Delivery::planned(notice, now)).collect();
    insert_deliveries(conn, &deliveries).await
}

pub(crate) async fn enqueue_planned(
    conn: &mut Conn,
    planned: &[NewDelivery],
    now: Timestamp,
) -> QueryResult<()> {
    enqueue(conn, planned.to_vec(), now).await
}

pub(crate) async fn insert_deliveries<'a>(
    conn: &mut impl PipelinedConn,
    planned: impl IntoIterator<Item = &'a Delivery>,
) -> QueryResult<()> {
    let mut rows = Vec::new();
    for delivery in planned {
        decision_log::delivery(delivery);
        rows.push(DeliveryInsert::new(delivery));
    }

    if !rows.is_empty() {
        insert_rows!(conn, deliveries::table, rows, deliveries::id as DeliveryId)?;
    }
    Ok(())
}
