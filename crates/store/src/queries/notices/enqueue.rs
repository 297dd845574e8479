//! Loads what the domain's planner needs, and stores the deliveries it returns.

use deskbell_domain::Timestamp;
use deskbell_domain::delivery::{Delivery, NewDelivery};
use deskbell_domain::offline_replies::{EmailAudience, SenderKind};
use deskbell_domain::phone::Country;
use diesel::QueryResult;

use super::business::settings;
use super::team::recipients;
use super::{Conn, budgets, events};
use crate::model::offline_reply::PlanningContext;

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
    events::insert_deliveries(conn, &deliveries).await
}
