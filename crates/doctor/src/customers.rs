//! Checks whether replies are forwarded to customers who have left the chat.

use deskbell_domain::phone::Country;
use deskbell_domain::reaching::{SenderKind, Texting};
use deskbell_store::{Store, StoreResult};

use crate::Check;

pub(crate) const CUSTOMERS: &str = "Customers who have left";
/// Countries whose carriers accept only registered templates.
///
/// India: <https://developer.exotel.com/docs/sms-api/api-reference/send-sms>
const TEMPLATES_ONLY: [&str; 1] = ["IN"];

/// Reports nothing before the first start.
pub(crate) async fn check(store: &Store, default_country: Country) -> StoreResult<Option<Check>> {
    let stored = store.settings().await?;
    let (sender, mail) = (store.sender_kind().await?, store.mail_audience().await?);
    let texting = Texting { settings: &stored.settings, default_country, sender, mail, recipients: &[] };
    Ok((stored.version > 0).then(|| judge(&texting)))
}

fn judge(texting: &Texting<'_>) -> Check {
    let (settings, by_mail) = (texting.settings, texting.mails());
    if texting.is_on() {
        let mut countries = settings.customer_texts.countries.iter().copied().chain([texting.country()]);
        if let Some(country) = countries.find(|country| TEMPLATES_ONLY.contains(&country.code())) {
            let title = format!("carriers in {} accept registered templates only", country.code());
            return Check::warning(CUSTOMERS, title)
                .with_remedy("Turn off texts to this country in Settings > Replies, and use email instead.");
        }
        let how = if texting.sender == Some(SenderKind::Simulated) { "simulated text" } else { "text" };
        return Check::ok(
            CUSTOMERS,
            format!("offline replies are sent by {how}{}", if by_mail { " or email" } else { "" }),
        );
    }
    let title =
        if by_mail { "offline replies are sent by email only" } else { "offline replies aren't being sent" };
    let is_wanted =
        settings.enabled && settings.customer_texts.enabled && settings.customer_texts.daily_cap_segments > 0;
    match texting.sender {
        _ if !is_wanted => Check::ok(CUSTOMERS, format!("{title}, based on your settings")),
        None if by_mail => Check::ok(CUSTOMERS, title),
        None => Check::warning(CUSTOMERS, title).with_remedy(
            "Set PUBLIC_CHAT_URL and either Twilio credentials or MAIL_URL, then restart Deskbell.",
        ),
        Some(_) => Check::warning(CUSTOMERS, title).with_remedy(
            "Carriers require links to your terms and privacy policy. Add both under Offline replies in \
             Settings > Replies.",
        ),
    }
}

#[cfg(test)]
mod tests {
    use deskbell_domain::reaching::MailAudience;
    use deskbell_domain::settings::NotificationSettings;

    use super::*;

    #[test]
    fn it_names_what_keeps_answers_from_following() {
        let (number, mail) = (Some(SenderKind::TwoWay), Some(MailAudience::Everybody));
        for (country, is_on, sender, mail, title, remedy) in [
            ("GB", true, number, mail, "by text or email", None),
            ("GB", true, None, mail, "by email only", None),
            ("GB", true, None, None, "aren't being sent", Some("PUBLIC_CHAT_URL")),
            ("US", true, number, None, "aren't being sent", Some("privacy policy")),
            ("US", false, number, None, "based on your settings", None),
            ("IN", true, number, None, "templates only", Some("use email")),
        ] {
            let mut settings = NotificationSettings::default();
            settings.customer_texts.enabled = is_on;
            let default_country = country.parse().unwrap();
            let check =
                judge(&Texting { settings: &settings, default_country, sender, mail, recipients: &[] });
            assert!(check.title.contains(title), "{check:?}");
            assert_eq!(check.remedy.is_some(), remedy.is_some(), "{check:?}");
            assert!(check.remedy.iter().zip(remedy).all(|(said, word)| said.contains(word)), "{check:?}");
        }
    }
}
