//! Names the configured phone numbers that aren't texted, as after a restore or a change in the admin panel.

use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_runtime::settings::FirstStartSettings;

use crate::{Check, Subject};

pub(crate) fn checks(config: &FirstStartSettings, recipients: &[Recipient]) -> Vec<Check> {
    let mut checks = Vec::new();

    for problem in config.seed_recipients().err().iter().flat_map(|error| error.problems()) {
        let check =
            Check::warning(Subject::Settings, format!("ignoring {}: {}", problem.name, problem.detail));
        checks.push(check.with_remedy("Correct the number, and restart Deskbell."));
    }

    for (phone, role) in config.valid_recipients().listed() {
        if recipients.iter().any(|recipient| recipient.phone == *phone && recipient.may_be_notified()) {
            continue;
        }
        let variable = match role {
            RecipientRole::Owner => "OWNER_PHONE_NUMBER",
            RecipientRole::Manager => "MANAGER_PHONE_NUMBERS",
        };
        let title = format!("{variable} lists {}, which isn't a confirmed recipient", phone.as_e164());
        checks.push(Check::warning(Subject::Settings, title).with_remedy(format!(
            "To text that number, enter and confirm it in Mobile Notifications > Recipients. Otherwise, remove it from \
             {variable}."
        )));
    }

    checks
}
