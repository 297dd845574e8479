//! Plans events' deliveries and leases due ones. The budget is reserved and the attempt committed before any request.

use std::collections::HashSet;

use deskbell_domain::delivery::{Delivery, NewAttempt};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::notices::dispatch::{Bundle, BusinessSnapshot, Dispatch, LeaseRequest, merge_due};
use deskbell_domain::{AttemptId, ConversationId, EventId, Timestamp};
use diesel::QueryResult;

use super::business::settings;
use super::events::{self, insert_consumed};
use super::integrations::{enqueue, webhooks};
use super::notices::enqueue::{enqueue, insert_deliveries, planning_context};
use super::notices::transitions::write_deliveries;
use super::notices::{budgets, chat_numbers, dispatch_context, lock_due};
use super::offline_replies::{customer_links, send_checks};
use super::team::recipients;
use super::{Conn, PipelinedConn};
use crate::decision_log;
use crate::model::bulk_rows::{AttemptInsert, LinkChatInsert, LinkInsert};
use crate::model::delivery_lease::{LeasedBatch, PlanEvent, RecordedEvent, plan_events};
use crate::schema::{attempts, link_chats, links};

/// Commits attempts for the due deliveries that fit the budget, highest priority first.
pub(crate) async fn lease(conn: &mut Conn, request: &LeaseRequest<'_>) -> QueryResult<LeasedBatch> {
    in_transaction!(conn, async |conn| {
        let (budget, due, stored, people) = run_all!(
            conn,
            budgets::budget(conn, request.sender),
            lock_due::notices(conn, request),
            settings::settings(conn),
            recipients::recipients(conn),
        )?;

        let business = BusinessSnapshot { settings: stored.settings, recipients: people };
        grant(conn, request, budget, business, due, Vec::new()).await
    })
    .await
}

/// The fast path: records events, plans their notices and leases what is due, all in one transaction.
pub(crate) async fn record_and_lease(
    conn: &mut Conn,
    consumer: &str,
    events: &[EventId],
    plan: &PlanEvent<'_>,
    request: &LeaseRequest<'_>,
) -> QueryResult<(Vec<RecordedEvent>, LeasedBatch)> {
    in_transaction!(conn, async |conn| {
        let (budget, new_events, due, stored, people, listeners) = run_all!(
            conn,
            budgets::budget(conn, request.sender),
            insert_consumed(conn, consumer, events, request.now),
            lock_due::notices(conn, request),
            settings::settings(conn),
            recipients::recipients(conn),
            webhooks::listeners(conn),
        )?;

        let business = BusinessSnapshot { settings: stored.settings, recipients: people };
        let (recorded, planned) = plan_events(&business, new_events, plan, request.now);

        enqueue::for_notices(conn, &listeners, &planned, request.now).await?;
        let lease = grant(conn, request, budget, business, due, planned).await?;
        Ok((recorded, lease))
    })
    .await
}

/// Rechecks the due deliveries and starts those that fit the budget. Inserts `planned` in its resulting state.
async fn grant(
    conn: &mut Conn,
    request: &LeaseRequest<'_>,
    budget: SenderBudget,
    business: BusinessSnapshot,
    mut due: Vec<Delivery>,
    planned: Vec<Delivery>,
) -> QueryResult<LeasedBatch> {
    let new: HashSet<_> = planned.iter().map(|delivery| delivery.id).collect();
    let later = merge_due(&mut due, planned.clone(), request);
    if due.is_empty() {
        insert_deliveries(conn, &later).await?;
        return Ok(LeasedBatch::default());
    }

    let unfinished = dispatch_context::unfinished_texts(conn, &due, request).await?;
    let (customer_replies, mut staff_notices): (Vec<_>, Vec<_>) =
        due.into_iter().partition(Delivery::is_to_customer);
    dispatch_context::add_bundle_members(conn, &mut staff_notices, request).await?;
    let conversations =
        dispatch_context::conversation_states(conn, &staff_notices, &planned, request).await?;
    let recent = dispatch_context::recent_texts(conn, &staff_notices, request).await?;

    let mut dispatch = Dispatch::new(request, &business, budget, &new, &unfinished);
    dispatch.dispatch_to_staff(staff_notices, &conversations, recent);
    for (text, attempt) in &mut dispatch.granted {
        attempt.chat_number = chat_numbers::assign(conn, text, request).await?;
    }

    if !customer_replies.is_empty() {
        let setup = planning_context(conn, request.default_country).await?;
        let checks = send_checks::load(conn, &customer_replies, setup.rules(), request).await?;
        dispatch.dispatch_to_customers(customer_replies, checks);
        for (text, attempt) in dispatch.granted.iter().filter(|(text, _)| text.delivery.is_to_customer()) {
            customer_links::add_link(conn, &text.delivery, attempt, request.now).await?;
        }
    }

    let warning = dispatch.cap_warning();
    let (inserted, updated): (Vec<_>, Vec<_>) =
        dispatch.decided().partition(|delivery| new.contains(&delivery.id));
    for delivery in &updated {
        decision_log::delivery(delivery);
    }
    run_all!(
        conn,
        insert_deliveries(conn, inserted.into_iter().chain(&later)),
        write_deliveries(conn, &updated),
        insert_attempts(conn, &dispatch.granted, request.now),
        insert_links(conn, &dispatch.granted),
        budgets::save(conn, request.sender, &dispatch.budget),
    )?;

    if let Some(warning) = warning {
        let planned = (request.plan_cap_warning)(warning, &business.settings, &business.recipients);
        enqueue(conn, planned, request.now).await?;
    }

    Ok(LeasedBatch::from_dispatch(dispatch, request.now.plus(request.policy.lease)))
}

async fn insert_attempts(
    conn: &mut impl PipelinedConn,
    granted: &[(Bundle, NewAttempt)],
    now: Timestamp,
) -> QueryResult<()> {
    let rows: Vec<_> =
        granted.iter().map(|(text, attempt)| AttemptInsert::new(&text.delivery, attempt, now)).collect();
    if !rows.is_empty() {
        insert_rows!(conn, attempts::table, rows, attempts::id as AttemptId)?;
    }
    Ok(())
}

async fn insert_links(conn: &mut impl PipelinedConn, granted: &[(Bundle, NewAttempt)]) -> QueryResult<()> {
    let rows: Vec<_> =
        granted.iter().filter_map(|(text, attempt)| LinkInsert::new(&text.delivery, attempt)).collect();
    if !rows.is_empty() {
        insert_rows!(conn, links::table, rows, links::attempt_id as AttemptId)?;
    }
    let others = granted.iter().flat_map(|(text, attempt)| {
        text.others.iter().filter_map(move |other| LinkChatInsert::new(other, attempt))
    });
    let rows: Vec<_> = others.collect();
    if !rows.is_empty() {
        insert_rows!(conn, link_chats::table, rows, link_chats::conversation_id as ConversationId)?;
    }
    Ok(())
}

/// Records events for `consumer` and inserts their deliveries in one transaction. Skips those already recorded.
pub(crate) async fn record_events(
    conn: &mut Conn,
    consumer: &str,
    events: &[EventId],
    now: Timestamp,
    plan: &PlanEvent<'_>,
) -> QueryResult<Vec<RecordedEvent>> {
    in_transaction!(conn, async |conn| {
        let (inserted, stored, people, listeners) = run_all!(
            conn,
            events::insert_consumed(conn, consumer, events, now),
            settings::settings(conn),
            recipients::recipients(conn),
            webhooks::listeners(conn),
        )?;

        let business = BusinessSnapshot { settings: stored.settings, recipients: people };
        let (recorded, planned) = plan_events(&business, inserted, plan, now);

        enqueue::for_notices(conn, &listeners, &planned, now).await?;
        insert_deliveries(conn, &planned).await?;
        Ok(recorded)
    })
    .await
}
