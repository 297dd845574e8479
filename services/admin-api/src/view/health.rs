//! Arranges the conditions as lines of the Health page.

use deskbell_doctor::{Check, Condition, Snapshot, Status, Subject};

use super::health_item::{HealthItem, HealthStatus, ok};

/// The first seven lines keep their order. Each shows its component's first condition, and the rest follow.
pub(crate) fn items(
    snapshot: &Snapshot,
    conditions: &[Condition],
    settings_issue: Option<&Check>,
) -> Vec<HealthItem> {
    let queue = match snapshot.notices.unsettled {
        0 => "No texts are overdue.".to_owned(),
        1 => "1 text is on its way.".to_owned(),
        count => format!("{count} texts are on their way."),
    };
    let mut items = vec![
        ok(Subject::Database, "Messages are being saved."),
        ok(Subject::Broker, "The message queue is running."),
        ok(Subject::Sms, "No sending problems detected."),
        ok(Subject::Notices, &queue),
        ok(Subject::DeadLetters, "No failed events."),
        settings_issue
            .map_or_else(|| ok(Subject::Settings, "Links and URLs are set up correctly."), HealthItem::from),
        ok(Subject::Services, "All services are running."),
    ];
    items
        .extend(snapshot.email_queue.iter().filter(|check| check.status == Status::Ok).map(HealthItem::from));

    for Condition { check, code, .. } in conditions {
        if check.subject == Subject::TwilioSender {
            let effect = Check::failed(Subject::Sms, "texts can't be sent from your Twilio number");
            place(&mut items, HealthItem { remedy: check.remedy.clone(), ..(&effect).into() });
        }
        place(&mut items, HealthItem { code: *code, ..check.into() });
    }

    items
}

fn place(items: &mut Vec<HealthItem>, problem: HealthItem) {
    match items.iter_mut().find(|item| item.part == problem.part && item.status == HealthStatus::Ok) {
        Some(item) => *item = problem,
        None => items.push(problem),
    }
}
