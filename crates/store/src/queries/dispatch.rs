//! Plans events' deliveries and leases due ones. The budget is reserved and the attempt committed before any request.

use deskbell_domain::delivery::{Delivery, NewAttempt};
use deskbell_domain::dispatch::{
    Bundle, BusinessSnapshot, Candidates, Decisions, DueBatch, DueCustomerTexts, LeaseRequest, decide,
};
use deskbell_domain::notices::budget::SenderBudget;
use deskbell_domain::offline_replies::{EmailAudience, OfflineReplyPolicy, SenderKind};
use deskbell_domain::{AttemptId, ConversationId, Timestamp};
use diesel::QueryResult;

use super::business::settings;
use super::events::insert_consumed;
use super::integrations::{enqueue as webhook_jobs, webhooks};
use super::notices::enqueue::{enqueue, insert_deliveries};
use super::notices::transitions::write_deliveries;
use super::notices::{budgets, chat_numbers, dispatch_context, lock_due};
use super::offline_replies::{customer_links, send_checks};
use super::team::recipients;
use super::{Conn, PipelinedConn};
use crate::decision_log;
use crate::model::bulk_rows::{AttemptInsert, LinkChatInsert, LinkInsert};
use crate::model::delivery_lease::{EventBatch, LeasedBatch, RecordedEvent};
use crate::schema::{attempts, link_chats, links};

/// The usual path: records events, plans their notices, and leases what is due, all in one transaction.
pub(crate) async fn record_and_lease(
    conn: &mut Conn,
    batch: &EventBatch<'_>,
    request: &LeaseRequest<'_>,
) -> QueryResult<(Vec<RecordedEvent>, LeasedBatch)> {
    let ids = batch.ids();

    in_transaction!(conn, async |conn| {
        let (budget, new_events, due, stored, people, listeners) = run_all!(
            conn,
            budgets::budget(conn, request.sender),
            insert_consumed(conn, batch.consumer, &ids, request.now),
            lock_due::notices(conn, request),
            settings::settings(conn),
            recipients::recipients(conn),
            webhooks::listeners(conn),
        )?;

        let business = BusinessSnapshot { settings: stored.settings, recipients: people };
        let (recorded, planned) = batch.plan(&new_events, &business);

        webhook_jobs::for_notices(conn, &listeners, &planned, request.now).await?;
        let lease = grant(conn, request, &business, budget, due, &planned).await?;
        Ok((recorded, lease))
    })
    .await
}

/// Records events and inserts their deliveries, for a later [`lease`]. Skips the events that are already recorded.
pub(crate) async fn record_events(
    conn: &mut Conn,
    batch: &EventBatch<'_>,
) -> QueryResult<Vec<RecordedEvent>> {
    let ids = batch.ids();

    in_transaction!(conn, async |conn| {
        let (new_events, stored, people, listeners) = run_all!(
            conn,
            insert_consumed(conn, batch.consumer, &ids, batch.now),
            settings::settings(conn),
            recipients::recipients(conn),
            webhooks::listeners(conn),
        )?;

        let business = BusinessSnapshot { settings: stored.settings, recipients: people };
        let (recorded, planned) = batch.plan(&new_events, &business);

        webhook_jobs::for_notices(conn, &listeners, &planned, batch.now).await?;
        insert_deliveries(conn, &planned).await?;
        Ok(recorded)
    })
    .await
}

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
        grant(conn, request, &business, budget, due, &[]).await
    })
    .await
}

/// Starts the due deliveries that are still needed and fit the budget. `planned` aren't stored yet, so each is
/// written only once, in its resulting state.
async fn grant(
    conn: &mut Conn,
    request: &LeaseRequest<'_>,
    business: &BusinessSnapshot,
    budget: SenderBudget,
    stored: Vec<Delivery>,
    planned: &[Delivery],
) -> QueryResult<LeasedBatch> {
    let Candidates { due, later } = Candidates::new(stored, planned, request);
    if due.is_empty() {
        insert_deliveries(conn, &later).await?;
        return Ok(LeasedBatch::default());
    }

    let batch = load(conn, request, business, due, planned).await?;
    let mut decisions = decide(request, business, budget, batch);
    write(conn, request, &mut decisions, &later).await?;

    Ok(LeasedBatch::new(decisions, request.now.plus(request.policy.lease)))
}

async fn load<'a>(
    conn: &mut Conn,
    request: &LeaseRequest<'_>,
    business: &'a BusinessSnapshot,
    due: Vec<Delivery>,
    planned: &[Delivery],
) -> QueryResult<DueBatch<'a>> {
    let unfinished = dispatch_context::unfinished_texts(conn, &due, request).await?;

    let (to_customers, mut to_staff): (Vec<_>, Vec<_>) = due.into_iter().partition(Delivery::is_to_customer);
    dispatch_context::add_due_members(conn, &mut to_staff, request).await?;

    // In a flood, nearly every notice is held. Loading the backlog only to hold it again would slow each chat.
    let mut recent_texts = dispatch_context::recent_texts(conn, &to_staff, request).await?;
    let people = recent_texts.may_get_bundle(&to_staff, request.now);
    dispatch_context::add_deferred_members(conn, &mut to_staff, people, request).await?;
    dispatch_context::record_notified_chats(conn, &to_staff, &mut recent_texts).await?;

    Ok(DueBatch {
        chats: dispatch_context::conversation_states(conn, &to_staff, planned, request).await?,
        recent_texts,
        to_staff,
        to_customers: load_customer_texts(conn, request, business, to_customers).await?,
        unfinished,
        unsaved: planned.iter().map(|delivery| delivery.id).collect(),
    })
}

async fn load_customer_texts<'a>(
    conn: &mut Conn,
    request: &LeaseRequest<'_>,
    business: &'a BusinessSnapshot,
    texts: Vec<Delivery>,
) -> QueryResult<Option<DueCustomerTexts<'a>>> {
    if texts.is_empty() {
        return Ok(None);
    }

    let (sender, email) =
        run_all!(conn, budgets::announced::<SenderKind>(conn), budgets::announced::<EmailAudience>(conn))?;
    let policy = OfflineReplyPolicy {
        settings: &business.settings,
        recipients: &business.recipients,
        default_country: request.default_country,
        sender,
        email,
    };

    let checks = send_checks::load(conn, &texts, policy, request).await?;
    Ok(Some(DueCustomerTexts { texts, checks }))
}

async fn write(
    conn: &mut Conn,
    request: &LeaseRequest<'_>,
    decisions: &mut Decisions,
    later: &[Delivery],
) -> QueryResult<()> {
    for (text, attempt) in &mut decisions.granted {
        if text.delivery.is_to_customer() {
            customer_links::add_link(conn, &text.delivery, attempt, request.now).await?;
        } else {
            attempt.chat_number = chat_numbers::assign(conn, text, request).await?;
        }
    }

    let inserted: Vec<_> = decisions.to_insert().chain(later).collect();
    let updated: Vec<_> = decisions.to_update().collect();
    for delivery in &updated {
        decision_log::delivery(delivery);
    }
    run_all!(
        conn,
        insert_deliveries(conn, inserted),
        write_deliveries(conn, &updated),
        insert_attempts(conn, &decisions.granted, request.now),
        insert_links(conn, &decisions.granted),
        budgets::save(conn, request.sender, &decisions.budget),
    )?;

    enqueue(conn, decisions.cap_warnings.clone(), request.now).await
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
