//! Names the differences between the configured numbers and types and the ones in use, as after a restore or a change
//! in the admin panel.

use deskbell_domain::delivery::DeliveryReason;
use deskbell_domain::notice_kinds::NoticeType;
use deskbell_domain::notices::recipients::why_never_texted_first;
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_runtime::settings::{FirstStartSettings, SeedRecipients, SettingsError};

use crate::{Check, Snapshot, Subject};

pub(crate) fn checks(config: &FirstStartSettings, snapshot: &Snapshot) -> Vec<Check> {
    let mut checks = Vec::new();

    for problem in config.seed_recipients().err().iter().flat_map(SettingsError::problems) {
        let check =
            Check::warning(Subject::Settings, format!("ignoring {}: {}", problem.name, problem.detail));
        checks.push(check.with_remedy("Correct the number, and restart Deskbell."));
    }

    let numbers = config.valid_recipients();
    checks.extend(numbers.listed().into_iter().filter_map(|(phone, role)| not_texted(phone, role, snapshot)));
    checks.extend(snapshot.recipients.iter().filter_map(|recipient| not_listed(recipient, &numbers)));

    checks.extend(different_types(config, &snapshot.settings));
    checks
}

fn different_types(config: &FirstStartSettings, settings: &NotificationSettings) -> Option<Check> {
    let configured = config.notice_types();
    // `.env.example` lists every type, which isn't a choice that anyone made.
    let is_chosen = configured != NotificationSettings::default().types;

    (is_chosen && configured != settings.types).then(|| {
        Check::warning(Subject::Settings, "SMS_NOTIFICATION_TYPES differs from the types that are turned on")
            .with_remedy(
                "Choose the types in Mobile Notifications > Rules, or correct or clear the variable.",
            )
    })
}

fn not_texted(phone: &PhoneNumber, role: RecipientRole, snapshot: &Snapshot) -> Option<Check> {
    let variable = SeedRecipients::variable_for(role);
    let warning =
        |why| Check::warning(Subject::Settings, format!("{variable} lists {}, which {why}", phone.as_e164()));

    let is_listed = |recipient: &&Recipient| recipient.phone == *phone && recipient.may_be_notified();
    let Some(recipient) = snapshot.recipients.iter().find(is_listed) else {
        return Some(warning("isn't a confirmed recipient").with_remedy(format!(
            "To text that number, enter and confirm it in Mobile Notifications > Recipients. Otherwise, remove it from \
             {variable}."
        )));
    };

    // An owner often leaves new chats to the groups on purpose.
    let reason = why_never_texted_first(NoticeType::NewChat, recipient, &snapshot.settings, snapshot.now);
    (role == RecipientRole::Manager && reason == Some(DeliveryReason::RoutedToOthers)).then(|| {
        warning("is in no routing group").with_remedy(
            "To text that number about new chats, add it to a group in Mobile Notifications > Routing.",
        )
    })
}

/// Managers are often added in the panel, so that's no problem. A second owner may be the first one's old phone.
fn not_listed(recipient: &Recipient, numbers: &SeedRecipients) -> Option<Check> {
    let is_variable_set = match recipient.role {
        RecipientRole::Owner => numbers.owner.is_some(),
        RecipientRole::Manager => !numbers.managers.is_empty(),
    };
    if !is_variable_set || !recipient.is_textable() || numbers.role_of(&recipient.phone).is_some() {
        return None;
    }

    let variable = SeedRecipients::variable_for(recipient.role);
    let title =
        format!("{} is texted at {}, which isn't in {variable}", recipient.name, recipient.phone.as_e164());
    Some(match recipient.role {
        RecipientRole::Manager => Check::ok(Subject::Settings, title),
        RecipientRole::Owner => Check::warning(Subject::Settings, title).with_remedy(
            "If that's an old number, change or remove it in Mobile Notifications > Recipients. Otherwise, correct or \
             clear OWNER_PHONE_NUMBER.",
        ),
    })
}
