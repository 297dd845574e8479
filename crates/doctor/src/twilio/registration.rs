//! Reports whether US carriers have approved the numbers that send texts.

use deskbell_domain::phone::PhoneNumber;
use deskbell_twilio::{Client, Registration};
use futures_util::future::join_all;

use super::inventory::{Inventory, Number};
use crate::{Check, Subject};

const TOLL_FREE_PREFIXES: [&str; 7] = ["+1800", "+1833", "+1844", "+1855", "+1866", "+1877", "+1888"];
const MEANWHILE: &str = "Approval can take three weeks. Use push notifications and email until then.";
const GUIDE: &str = "The answers for Twilio's form are in docs/carrier-registration.md.";

/// Reports the number that's furthest from approval. `None` if no number needs registration.
pub(super) async fn check(client: &Client, inventory: &Inventory) -> Option<Check> {
    let senders = inventory.numbers.iter().filter(|number| number.sms_setting.is_some());
    let statuses = senders.map(async |number| Some((status(client, inventory, number).await?, &number.e164)));
    let statuses = join_all(statuses).await.into_iter().flatten();
    let (status, number) =
        statuses.min_by_key(|(status, number)| (is_local_in("CA", number), status.clone()))?;
    Some(describe(number, status))
}

async fn status(client: &Client, inventory: &Inventory, number: &Number) -> Option<Registration> {
    let status = match (&number.config, inventory.service_of(number)) {
        (Ok(None), _) => return None,
        (Ok(Some(config)), _) if is_toll_free(&number.e164) => {
            client.toll_free_status(&config.sid).await.ok()
        }
        _ if is_toll_free(&number.e164) => None,
        _ if !is_local_in("US", &number.e164) && !is_local_in("CA", &number.e164) => return None,
        (_, Ok(Some(service))) => client.campaign_status(&service.config.sid).await.ok(),
        (_, Ok(None)) => Some(Registration::NotRegistered),
        (_, Err(_)) => None,
    };
    Some(status.unwrap_or(Registration::Unknown))
}

/// Whether the check says that carriers block texts until the number is approved.
pub fn awaits_registration(check: &Check) -> bool {
    check.remedy.as_ref().is_some_and(|remedy| remedy.contains(MEANWHILE))
}

/// Whether the number needs an A2P 10DLC campaign.
pub fn is_us_local(number: &str) -> bool {
    is_local_in("US", number)
}

fn is_local_in(country: &str, number: &str) -> bool {
    let actual = PhoneNumber::from_e164_stored(number).ok().and_then(|number| number.country());
    !is_toll_free(number) && actual.is_some_and(|actual| actual.code() == country)
}

fn is_toll_free(number: &str) -> bool {
    TOLL_FREE_PREFIXES.iter().any(|prefix| number.starts_with(prefix))
}

fn describe(number: &str, status: Registration) -> Check {
    let kind = if is_toll_free(number) { "toll-free verification" } else { "A2P 10DLC campaign" };
    match status {
        Registration::Approved => {
            Check::ok(Subject::Registration, format!("the {kind} for {number} is approved"))
        }
        // The requirement depends on the recipient's country, and most Canadian businesses never text the US.
        _ if is_local_in("CA", number) => Check::ok(
            Subject::Registration,
            format!("no approved {kind} was found for {number}, which needs one to text US phones"),
        ),
        Registration::InReview => Check::warning(
            Subject::Registration,
            format!(
                "the {kind} for {number} is in review, and US carriers block its texts until it's approved"
            ),
        )
        .with_remedy(MEANWHILE),
        Registration::NotRegistered => Check::failed(
            Subject::Registration,
            format!("{number} isn't registered, so US carriers block its texts"),
        )
        .with_remedy(format!("Submit its {kind} in the Twilio Console. {MEANWHILE} {GUIDE}")),
        Registration::Rejected(reason) => {
            let reason = reason.map_or_default(|reason| format!(": {}", reason.trim_end_matches('.')));
            Check::failed(Subject::Registration, format!("the {kind} for {number} was rejected{reason}"))
                .with_remedy(format!("Correct it in the Twilio Console and resubmit it. {MEANWHILE} {GUIDE}"))
        }
        Registration::Unknown => Check::warning(
            Subject::Registration,
            format!("the status of the {kind} for {number} is unknown"),
        )
        .with_remedy(
            "Deskbell still tries to send texts. Check the status in the Twilio Console, or send a test.",
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Status;

    #[test]
    fn unregistered_canadian_number_is_explained_without_an_alarm() {
        let [canadian, us, toll_free] = ["+14165550123", "+14155550123", "+18885550123"]
            .map(|number| describe(number, Registration::NotRegistered));
        assert_eq!(
            [canadian.status, us.status, toll_free.status],
            [Status::Ok, Status::Failed, Status::Failed]
        );
        assert!(canadian.title.contains("to text US phones") && !awaits_registration(&canadian));
    }
}
