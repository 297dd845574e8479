//! Checks whether replies are forwarded to customers who have left the chat.

use deskbell_domain::offline_replies::{OfflineReplyPolicy, SenderKind};
use deskbell_domain::phone::Country;
use deskbell_domain::settings::NotificationSettings;
use deskbell_store::{Store, StoreResult};

use crate::{Check, Subject};

/// Countries whose carriers accept only registered templates.
///
/// India: <https://developer.exotel.com/docs/sms-api/api-reference/send-sms>
const TEMPLATES_ONLY: [&str; 1] = ["IN"];

/// Reports nothing before the first start.
pub(crate) async fn check(store: &Store, default_country: Country) -> StoreResult<Option<Check>> {
    let stored = store.settings().await?;
    let sender = store.sender_kind().await?;
    let email = store.email_audience().await?;
    let texting =
        OfflineReplyPolicy { settings: &stored.settings, default_country, sender, email, recipients: &[] };
    Ok((stored.version > 0).then(|| evaluate(&texting)))
}

/// Recommends the consent checkbox where carriers expect one.
pub async fn check_text_consent(store: &Store, default_country: Country) -> StoreResult<Option<Check>> {
    let settings = &store.settings().await?.settings;
    let sender = store.sender_kind().await?;
    let texting = OfflineReplyPolicy { settings, default_country, sender, email: None, recipients: &[] };
    let is_missing = sender == Some(SenderKind::TwoWay)
        && texting.terms_to_show().is_some()
        && !texting.requires_checkbox();
    Ok(is_missing.then(|| {
        Check::warning(
            Subject::Registration,
            "the chat widget has no consent checkbox, which carriers now expect",
        )
        .with_remedy("Turn on “Ask for consent with a checkbox” in Settings > Replies > Offline replies.")
    }))
}

fn evaluate(texting: &OfflineReplyPolicy<'_>) -> Check {
    let settings = texting.settings;
    let by_email = texting.emails_enabled();

    if let Some(check) = check_terms(texting) {
        return check;
    }

    if texting.texts_enabled() {
        let mut countries = settings.customer_texts.countries.iter().copied().chain([texting.country()]);
        if let Some(country) = countries.find(|country| TEMPLATES_ONLY.contains(&country.code())) {
            let title = format!("carriers in {} accept registered templates only", country.code());
            return Check::warning(Subject::OfflineReplies, title)
                .with_remedy("Turn off texts to this country in Settings > Replies, and use email instead.");
        }

        let channel = if texting.sender == Some(SenderKind::Simulated) { "simulated text" } else { "text" };
        let or_email = if by_email { " or email" } else { "" };
        return Check::ok(
            Subject::OfflineReplies,
            format!("offline replies are sent by {channel}{or_email}"),
        );
    }

    let title =
        if by_email { "offline replies are sent by email only" } else { "offline replies aren't being sent" };
    if !is_turned_on(settings) {
        return Check::ok(Subject::OfflineReplies, format!("{title}, based on your settings"));
    }
    if by_email {
        return Check::ok(Subject::OfflineReplies, title);
    }
    Check::warning(Subject::OfflineReplies, title).with_remedy(
        "Connect an account in Settings > Twilio and email, and make sure PUBLIC_CHAT_URL is set.",
    )
}

const fn is_turned_on(settings: &NotificationSettings) -> bool {
    settings.enabled && settings.customer_texts.enabled && settings.customer_texts.daily_cap_segments > 0
}

/// Warns if only the missing links keep customers from being asked for consent.
pub(crate) fn check_terms(texting: &OfflineReplyPolicy<'_>) -> Option<Check> {
    let title = "customers who chat or call can't be texted until you link to your terms and privacy policy";
    let remedy = "Carriers require a link to your terms and one to your privacy policy. Add both under Offline \
        replies in Settings > Replies, or turn off texts to customers there.";
    let is_blocked = texting.texts_enabled() && texting.lacks_terms();
    is_blocked.then(|| Check::warning(Subject::OfflineReplies, title).with_remedy(remedy))
}

#[cfg(test)]
mod tests {
    use deskbell_domain::offline_replies::EmailAudience;

    use super::*;

    #[test]
    fn check_identifies_offline_reply_misconfiguration() {
        let number = Some(SenderKind::TwoWay);
        let email = Some(EmailAudience::Everyone);
        for (country, is_on, sender, email, title, remedy) in [
            ("GB", true, number, email, "by text or email", None),
            ("GB", true, None, email, "by email only", None),
            ("GB", true, None, None, "aren't being sent", Some("PUBLIC_CHAT_URL")),
            ("US", true, number, None, "can't be texted", Some("privacy policy")),
            ("US", false, number, None, "based on your settings", None),
            ("IN", true, number, None, "templates only", Some("use email")),
        ] {
            let mut settings = NotificationSettings::default();
            settings.customer_texts.enabled = is_on;
            let default_country = country.parse().unwrap();
            let check = evaluate(&OfflineReplyPolicy {
                settings: &settings,
                default_country,
                sender,
                email,
                recipients: &[],
            });
            assert!(check.title.contains(title), "{check:?}");
            assert_eq!(check.remedy.is_some(), remedy.is_some(), "{check:?}");
            assert!(
                check.remedy.iter().zip(remedy).all(|(actual, expected)| actual.contains(expected)),
                "{check:?}"
            );
        }
    }
}
