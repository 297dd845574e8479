//! Claims due deliveries: the budget is reserved and the attempt committed before any request.

use std::collections::HashSet;
use std::time::Duration;

use deskbell_domain::delivery::{
    Delivery, DeliveryReason, NewAttempt, begin, hold_back, if_too_old, no_longer_due, postpone, withdraw,
};
use deskbell_domain::notices::budget::{Admission, SenderBudget, SpendRules};
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::{AttemptId, ConversationId, DeliveryId, EventId, Timestamp};
use diesel::QueryResult;

use super::circumstances::ConversationsNow;
use super::company::settings;
use super::events::{insert_deliveries, insert_inbox};
use super::people::recipients;
use super::planning::Company;
use super::reaching::checks::CustomerChecks;
use super::reaching::visitor_keys;
use super::recent_texts::RecentTexts;
use super::texts::{Bundle, add_companions};
use super::transitions::write_deliveries;
use super::{Conn, PipelinedConn, budgets, chat_numbers, due};
use crate::model::claim::{Claim, ClaimRequest, ClaimedAttempt, PlanEvent, RecordedEvent};
use crate::model::rows::{AttemptInsert, LinkChatInsert, LinkInsert};
use crate::schema::{attempts, link_chats, links};

/// How long a notice waits for room under the daily cap. Only a tiny cap makes it wait more than a day.
const OVER_CAP_MAX: Duration = Duration::from_secs(3 * 86_400);

/// The decision for each candidate. Those that the budget has no time for stay due.
#[derive(Default)]
struct ClaimDecisions {
    /// Candidates that are not inserted yet.
    new: HashSet<DeliveryId>,
    granted: Vec<(Bundle, NewAttempt)>,
    given_up: Vec<Delivery>,
    withdrawn: Vec<Delivery>,
    held_back: Vec<Delivery>,
    /// Candidates left for a later claim that still have to be written.
    left: Vec<Delivery>,
    wait_until: Option<Timestamp>,
    is_cap_reached: bool,
}

impl ClaimDecisions {
    fn hold_back(
        &mut self,
        mut delivery: Delivery,
        reason: DeliveryReason,
        until: Timestamp,
        now: Timestamp,
    ) {
        delivery.apply(&hold_back(reason, until, now), now);
        self.held_back.push(delivery);
    }

    /// Leaves texts for a later claim. New notices and those of a bundle being resent must be written to be found.
    fn leave(&mut self, texts: impl Iterator<Item = Bundle>, until: Timestamp) {
        for mut delivery in texts.flat_map(Bundle::into_deliveries) {
            if delivery.next_at.is_none() || self.new.contains(&delivery.id) {
                delivery.next_at.get_or_insert(until);
                self.left.push(delivery);
            }
        }
    }
}

/// Commits attempts for the due deliveries that fit the budget, highest priority first.
pub(crate) async fn claim(conn: &mut Conn, request: &ClaimRequest<'_>) -> QueryResult<Claim> {
    in_transaction!(conn, async |conn| {
        let (budget, due, stored, people) = run_all!(
            conn,
            budgets::lock(conn, request.sender),
            due::notices(conn, request),
            settings::settings(conn),
            recipients::list(conn),
        )?;
        grant(conn, request, budget, Company { settings: stored.settings, people }, due, Vec::new()).await
    })
    .await
}

/// The fast path: records events, plans their notices and claims what is due, all in one transaction.
pub(crate) async fn record_and_claim(
    conn: &mut Conn,
    consumer: &str,
    events: &[EventId],
    plan: &PlanEvent<'_>,
    request: &ClaimRequest<'_>,
) -> QueryResult<(Vec<RecordedEvent>, Claim)> {
    in_transaction!(conn, async |conn| {
        let (budget, fresh, due, stored, people) = run_all!(
            conn,
            budgets::lock(conn, request.sender),
            insert_inbox(conn, consumer, events, request.now),
            due::notices(conn, request),
            settings::settings(conn),
            recipients::list(conn),
        )?;
        let company = Company { settings: stored.settings, people };
        let (recorded, planned) = company.plan(fresh, plan, request.now);
        Ok((recorded, grant(conn, request, budget, company, due, planned).await?))
    })
    .await
}

/// Rechecks the due deliveries and starts those that fit the budget. Inserts `planned` in its resulting state.
async fn grant(
    conn: &mut Conn,
    request: &ClaimRequest<'_>,
    mut budget: SenderBudget,
    company: Company,
    mut due: Vec<Delivery>,
    planned: Vec<Delivery>,
) -> QueryResult<Claim> {
    let new = planned.iter().map(|delivery| delivery.id).collect();
    let later = choose(&mut due, planned.clone(), request);
    if due.is_empty() {
        insert_deliveries(conn, &later).await?;
        return Ok(Claim::default());
    }
    let (to_customers, mut due): (Vec<_>, Vec<_>) = due.into_iter().partition(Delivery::is_to_customer);
    add_companions(conn, &mut due, request).await?;
    let circumstances = ConversationsNow::read(conn, company, &due, &planned, request).await?;
    let recent = RecentTexts::read(conn, &due, request).await?;
    let rules = request.rules(&circumstances.settings);
    let texts = texts_of(due, new, &circumstances, &recent, request);
    let mut decisions = admit(texts, recent, &circumstances.settings, &mut budget, &rules, request);
    for (text, attempt) in &mut decisions.granted {
        attempt.chat_number = chat_numbers::assign(conn, text, request).await?;
    }
    if !to_customers.is_empty() {
        admit_to_customers(conn, to_customers, &mut decisions, &mut budget, request).await?;
    }
    let warning = budget.cap_warning(decisions.is_cap_reached, &rules).filter(|_| !request.is_mail());
    write(conn, &decisions, &later, request, &budget).await?;
    if let Some(warning) = warning {
        let planned = (request.plan_cap_warning)(warning, &circumstances.settings, &circumstances.people);
        let planned: Vec<_> =
            planned.into_iter().map(|notice| Delivery::planned(notice, request.now)).collect();
        insert_deliveries(conn, &planned).await?;
    }
    let lease_until = request.now.plus(request.policy.lease);
    Ok(Claim {
        given_up: decisions.given_up.len(),
        held_back: decisions.held_back.len(),
        wait_until: decisions.wait_until,
        attempts: decisions
            .granted
            .into_iter()
            .map(|(text, attempt)| ClaimedAttempt {
                delivery: text.delivery,
                attempt_id: attempt.id,
                body: attempt.body,
                chat_number: attempt.chat_number,
                lease_until,
            })
            .collect(),
    })
}

/// Merges newly planned deliveries that are due into `due`, by priority and up to the limit. Returns the rest.
fn choose(due: &mut Vec<Delivery>, planned: Vec<Delivery>, request: &ClaimRequest<'_>) -> Vec<Delivery> {
    let is_due = |delivery: &Delivery| {
        delivery.next_at.is_some_and(|at| at <= request.now)
            && request.providers.contains(&&*delivery.provider)
    };
    let (now, mut later): (Vec<_>, Vec<_>) = planned.into_iter().partition(is_due);
    let written = due.len();
    let mut candidates: Vec<(bool, Delivery)> = due.drain(..).map(|delivery| (false, delivery)).collect();
    candidates.extend(now.into_iter().map(|delivery| (true, delivery)));
    if candidates.len() > written {
        candidates.sort_by_key(|(_, delivery)| (delivery.priority(), delivery.next_at));
    }
    for (is_new, delivery) in candidates {
        if due.len() < request.limit {
            due.push(delivery);
        } else if is_new {
            later.push(delivery);
        }
    }
    later
}

/// Groups the notices that are still relevant into texts.
fn texts_of(
    candidates: Vec<Delivery>,
    new: HashSet<DeliveryId>,
    circumstances: &ConversationsNow,
    recent: &RecentTexts,
    request: &ClaimRequest<'_>,
) -> (Vec<Bundle>, ClaimDecisions) {
    let mut decisions = ClaimDecisions { new, ..ClaimDecisions::default() };
    let mut texts = Vec::new();
    for mut delivery in candidates {
        if let Some(end) = if_too_old(&delivery.progress(), request.policy, request.now) {
            delivery.apply(&end, request.now);
            decisions.given_up.push(delivery);
            continue;
        }
        let was_held_back_by = delivery.reason.filter(|reason| reason.is_held_back());
        match (circumstances.look_again(&mut delivery, request.now), was_held_back_by) {
            (Err(reason), _) => {
                let end = no_longer_due(&delivery.progress(), reason);
                delivery.apply(&end, request.now);
                decisions.withdrawn.push(delivery);
            }
            (Ok(not_before), Some(reason)) if not_before > request.now => {
                decisions.hold_back(delivery, reason, not_before, request.now);
            }
            (Ok(not_before), None) if not_before > request.now => {
                delivery.apply(&postpone(not_before), request.now);
                decisions.held_back.push(delivery);
            }
            (Ok(_), _) => {
                match recent.reminder_waits_until(&delivery, &circumstances.settings, request.now) {
                    Some(until) => {
                        decisions.hold_back(delivery, DeliveryReason::ManyChats, until, request.now);
                    }
                    None => Bundle::add(&mut texts, delivery),
                }
            }
        }
    }
    (texts, decisions)
}

/// Reserves budget for each text in turn.
fn admit(
    (texts, mut decisions): (Vec<Bundle>, ClaimDecisions),
    mut recent: RecentTexts,
    settings: &NotificationSettings,
    budget: &mut SenderBudget,
    rules: &SpendRules,
    request: &ClaimRequest<'_>,
) -> ClaimDecisions {
    let now = request.now;
    let mut texts = texts.into_iter();
    while let Some(mut text) = texts.next() {
        // Companions added to the candidates can produce more texts than requested.
        if decisions.granted.len() >= request.limit {
            decisions.leave(std::iter::once(text).chain(texts), now);
            break;
        }
        if let Some(until) = recent.held_until(&text, now) {
            for delivery in text.into_deliveries() {
                decisions.hold_back(delivery, DeliveryReason::ManyChats, until, now);
            }
            continue;
        }
        let attempt = (request.prepare)(&text.delivery, text.summary(settings, request).as_ref(), settings);
        let kind = text.delivery.kind;
        // An urgent notice's first attempt ignores an open circuit: the fault may be fixed.
        let tries_anyway = kind.is_urgent() && text.delivery.attempts == 0;
        let circuit = budget.circuit_until.take_if(|_| tries_anyway);
        let admission = budget.admit(attempt.segments, text.reserve(), rules, now);
        budget.circuit_until = budget.circuit_until.or(circuit);
        match admission {
            Admission::Granted => {
                text.delivery.apply(&begin(request.policy, now), now);
                for other in &mut text.others {
                    other.apply(&withdraw(DeliveryReason::Overtaken), now);
                    other.told_with = Some(text.delivery.id);
                }
                decisions.granted.push((text, attempt));
            }
            Admission::CapReached => {
                decisions.is_cap_reached = true;
                for mut delivery in text.into_deliveries() {
                    if kind.is_of_use_tomorrow() && now.since(delivery.created_at) < OVER_CAP_MAX {
                        decisions.hold_back(delivery, DeliveryReason::DailyCap, rules.today.ends_at, now);
                    } else {
                        delivery.apply(&withdraw(DeliveryReason::DailyCap), now);
                        decisions.given_up.push(delivery);
                    }
                }
            }
            Admission::Wait(until) => {
                decisions.wait_until = Some(until);
                decisions.leave(std::iter::once(text).chain(texts), now);
                break;
            }
        }
    }
    decisions
}

/// Texts to customers get the sender time left after alerts. Those that have to wait stay due.
async fn admit_to_customers(
    conn: &mut Conn,
    texts: Vec<Delivery>,
    decisions: &mut ClaimDecisions,
    budget: &mut SenderBudget,
    request: &ClaimRequest<'_>,
) -> QueryResult<()> {
    let mut checks = CustomerChecks::read(conn, &texts, request).await?;
    let (rules, now) = (request.rules(&checks.setup.settings), request.now);
    for mut delivery in texts {
        if decisions.granted.len() >= request.limit {
            break;
        }
        let attempt = (request.prepare)(&delivery, None, &checks.setup.settings);
        if let Err(reason) = checks.check(&delivery, attempt.segments) {
            let end = no_longer_due(&delivery.progress(), reason);
            delivery.apply(&end, now);
            decisions.withdrawn.push(delivery);
        } else if let Admission::Wait(until) = budget.admit_beside_cap(attempt.segments, &rules, now) {
            decisions.wait_until = Some(until);
        } else {
            checks.count(&delivery, attempt.segments);
            visitor_keys::add_link(conn, &delivery, &attempt, now).await?;
            delivery.apply(&begin(request.policy, now), now);
            decisions.granted.push((Bundle { delivery, others: Vec::new() }, attempt));
        }
    }
    Ok(())
}

async fn write(
    conn: &mut Conn,
    decisions: &ClaimDecisions,
    later: &[Delivery],
    request: &ClaimRequest<'_>,
    budget: &SenderBudget,
) -> QueryResult<()> {
    let ClaimDecisions { new, granted, given_up, withdrawn, held_back, left, .. } = decisions;
    let told = granted.iter().flat_map(|(text, _)| text.deliveries());
    let moved = told.chain(given_up).chain(withdrawn).chain(held_back).chain(left);
    let (new, moved): (Vec<&Delivery>, Vec<&Delivery>) =
        moved.partition(|delivery| new.contains(&delivery.id));
    run_all!(
        conn,
        insert_deliveries(conn, new.into_iter().chain(later)),
        write_deliveries(conn, &moved),
        insert_attempts(conn, granted, request.now),
        insert_links(conn, granted),
        budgets::save(conn, request.sender, budget),
    )?;
    Ok(())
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
