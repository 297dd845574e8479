//! Carrier registration: US A2P 10DLC campaigns and toll-free verifications.

use serde::Deserialize;
use serde_json::Value;

use crate::message::lenient;
use crate::number::unless_empty;

/// Ordered from worst to best.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Registration {
    NotRegistered,
    /// With Twilio's explanation, if any.
    Rejected(Option<String>),
    /// Twilio reported an unfamiliar status, or couldn't be asked.
    Unknown,
    InReview,
    Approved,
}

impl Registration {
    /// A rejected submission stays in Twilio's list after it's resubmitted.
    pub(crate) fn best_of(submissions: Vec<impl Into<Self>>) -> Self {
        submissions.into_iter().map(Into::into).max().unwrap_or(Self::NotRegistered)
    }
}

#[derive(Deserialize)]
pub(crate) struct Campaign {
    campaign_status: Option<String>,
    #[serde(default, deserialize_with = "lenient")]
    errors: Option<Vec<CampaignError>>,
}

#[derive(Deserialize)]
struct CampaignError {
    description: Option<String>,
}

impl From<Campaign> for Registration {
    fn from(campaign: Campaign) -> Self {
        match campaign.campaign_status.as_deref() {
            Some("VERIFIED") => Self::Approved,
            Some("PENDING" | "IN_PROGRESS") => Self::InReview,
            Some("FAILED" | "SUSPENDED") => {
                let errors = campaign.errors.into_iter().flatten();
                Self::Rejected(
                    errors.filter_map(|error| error.description).reduce(|all, next| all + " " + &next),
                )
            }
            _ => Self::Unknown,
        }
    }
}

#[derive(Deserialize)]
pub(crate) struct Verification {
    status: Option<String>,
    #[serde(default, deserialize_with = "unless_empty")]
    rejection_reason: Option<String>,
    /// Twilio's schema doesn't define these items.
    #[serde(default, deserialize_with = "lenient")]
    rejection_reasons: Option<Vec<Value>>,
}

impl Verification {
    fn explanation(self) -> Option<String> {
        let describe = |item: Value| {
            let text = [&item["reason"], &item["description"], &item].into_iter().find_map(Value::as_str);
            text.map_or_else(|| item.to_string(), |text| text.trim_end_matches('.').to_owned())
        };
        let reasons = self.rejection_reasons.into_iter().flatten().map(describe);
        reasons.reduce(|all, next| format!("{all}; {next}")).or(self.rejection_reason)
    }
}

impl From<Verification> for Registration {
    fn from(verification: Verification) -> Self {
        match verification.status.as_deref() {
            Some("TWILIO_APPROVED") => Self::Approved,
            Some("PENDING_REVIEW" | "IN_REVIEW") => Self::InReview,
            Some("TWILIO_REJECTED") => Self::Rejected(verification.explanation()),
            _ => Self::Unknown,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn toll_free_rejection_lists_every_reason() {
        for (reasons, expected) in [
            (json!([{ "code": 30_513, "reason": "A." }, { "description": "B" }, "C"]), "A; B; C"),
            (json!([{ "code": 30_513 }]), r#"{"code":30513}"#),
            (json!([]), "Summary"),
            (json!(null), "Summary"),
        ] {
            let json = json!({ "status": "TWILIO_REJECTED", "rejection_reason": "Summary", "rejection_reasons": reasons });
            let verification: Verification = serde_json::from_value(json).unwrap();
            assert_eq!(Registration::from(verification), Registration::Rejected(Some(expected.to_owned())));
        }
    }

    #[test]
    fn best_campaign_decides_the_status() {
        let failed = json!({ "campaign_status": "FAILED", "errors": [{ "description": "A." }, { "description": "B." }] });
        for (campaigns, expected) in [
            (json!([]), Registration::NotRegistered),
            (json!([failed]), Registration::Rejected(Some("A. B.".to_owned()))),
            (json!([{ "campaign_status": "FAILED", "errors": ["text"] }]), Registration::Rejected(None)),
            (json!([failed, { "campaign_status": "PENDING" }]), Registration::InReview),
            (json!([{ "campaign_status": "VERIFIED" }, failed]), Registration::Approved),
            (json!([{ "campaign_status": "PAUSED" }]), Registration::Unknown),
        ] {
            assert_eq!(
                Registration::best_of(serde_json::from_value::<Vec<Campaign>>(campaigns).unwrap()),
                expected
            );
        }
    }
}
