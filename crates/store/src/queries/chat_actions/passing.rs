//! Loads the facts that decide whether a teammate can pass an emergency to the rest of the team.

use deskbell_domain::Timestamp;
use deskbell_domain::conversations::lifecycle::{self, Event};
use deskbell_domain::notices::recipients::has_someone_to_alert;
use diesel::QueryResult;

use super::Conn;
use super::business::settings;
use super::conversations::{handling, unanswered};
use super::team::recipients;
use crate::model::conversation::{Assignee, Conversation, PassStatus};

pub(super) async fn event(
    conn: &mut Conn,
    chat: &Conversation,
    by: Assignee,
    now: Timestamp,
) -> QueryResult<Event> {
    let by = handling::claimant(conn, chat, by, now).await?;
    let (stored, people) = run_all!(conn, settings::settings(conn), recipients::recipients(conn))?;

    Ok(Event::Pass {
        by,
        customer_wrote_at: unanswered::customer_wrote_at(conn, chat.id).await?,
        has_someone_to_alert: has_someone_to_alert(
            by.person.id,
            chat.group_id,
            &stored.settings,
            &people,
            now,
        ),
    })
}

pub(crate) async fn pass_status(
    conn: &mut Conn,
    chat: &Conversation,
    person: Assignee,
    now: Timestamp,
) -> QueryResult<PassStatus> {
    if !chat.is_urgent(now) {
        return Ok(PassStatus::Unavailable);
    }

    let handling = handling::load(conn, chat, now).await?;
    if handling.stands_aside(handling::teammate(conn, person).await?.id, now) {
        let is_taken = handling.owner(chat.status, now).handler().is_some();
        return Ok(if is_taken { PassStatus::TakenOver } else { PassStatus::Passed });
    }

    let pass = event(conn, chat, person, now).await?;
    let is_allowed = lifecycle::apply(chat.state(), handling, pass, now).is_ok();
    Ok(if is_allowed { PassStatus::Available } else { PassStatus::Unavailable })
}
