//! Bright Homes, the demo's home repair business. Its conversations are in `chats.txt`.

/// A recipient other than the owner.
pub(super) struct DemoRecipient {
    pub(super) name: &'static str,
    pub(super) number: &'static str,
    pub(super) verified: bool,
    pub(super) types: Option<&'static [&'static str]>,
    /// The statuses and error code that the Twilio simulator reports.
    pub(super) sms_outcome: Option<(&'static [&'static str], u32)>,
}

pub(super) const RECIPIENTS: [DemoRecipient; 4] = [
    DemoRecipient {
        name: "Sofia Reyes",
        number: "+14155552672",
        verified: true,
        types: None,
        sms_outcome: None,
    },
    DemoRecipient {
        name: "Shop",
        number: "+14155552673",
        verified: true,
        types: Some(&["new_chat", "urgent_chat"]),
        sms_outcome: Some((&["sent", "undelivered"], 30_006)),
    },
    DemoRecipient {
        name: "After-hours line",
        number: "+14155552674",
        verified: true,
        types: Some(&["urgent_chat", "offline_hours"]),
        sms_outcome: Some((&["failed"], 30_004)),
    },
    DemoRecipient {
        name: "Tom (new)",
        number: "+14155552675",
        verified: false,
        types: None,
        sms_outcome: None,
    },
];

pub(super) const OWNER: &str = "Alex Bright";
pub(super) const AGENT: (&str, &str) = ("Sofia Reyes", "sofia@brighthomes.example");
pub(super) const WEBSITE: &str = "https://www.brighthomes.example";

/// Added to the default quick replies.
pub(super) const QUICK_REPLY: (&str, &str) = (
    "Prices",
    "A service call is $95 and covers the first half hour. We'll give you a quote before we start.",
);

/// A past chat's page, question, and reply.
pub(super) type Topic = (&'static str, &'static str, &'static str);

#[rustfmt::skip]
pub(super) const ROUTINE_TOPICS: [Topic; 10] = [
    ("/", "Do you work in Daly City?", "We do. What can we help with?"),
    ("/", "Can I move my appointment to Friday?", "Sure. I've moved you to Friday at 10."),
    ("/prices", "How much is it to replace a garbage disposal?", "Usually about $320, including the unit."),
    ("/prices", "Are estimates free?", "They are, for any job over $500."),
    ("/contact", "Could you resend my invoice?", "It's on its way to your inbox."),
    ("/services/plumbing", "My kitchen sink is draining really slowly.", "We can clear that tomorrow morning."),
    ("/services/plumbing", "The upstairs toilet keeps running.", "That's usually a quick fix. Does Thursday work?"),
    ("/services/heating", "Our furnace rattles when it starts.", "Let's take a look. Is anyone home this afternoon?"),
    ("/services/electric", "Can you add two outlets in a bedroom?", "Yes, that takes about two hours."),
    ("/reviews", "Do you guarantee your work?", "Every repair is covered for a year."),
];

#[rustfmt::skip]
pub(super) const URGENT_TOPICS: [Topic; 3] = [
    ("/services/plumbing", "Our water heater is flooding the garage!", "Shut the valve on top of the tank. We're on our way."),
    ("/services/heating", "We have no heat and a newborn at home.", "We'll be there within the hour."),
    ("/contact", "An outlet is sparking in the kitchen.", "Turn off that breaker. We're 15 minutes away."),
];

pub(super) const FIRST_NAMES: [&str; 12] =
    ["Aisha", "Ben", "Chloe", "Diego", "Elena", "Frank", "Gwen", "Hiro", "Irene", "Jamal", "Kate", "Luis"];
pub(super) const LAST_NAMES: [&str; 10] =
    ["Adams", "Chen", "Davis", "Garcia", "Ito", "Miller", "Nguyen", "Okafor", "Rossi", "Walker"];

#[cfg(test)]
mod tests {
    use deskbell_twilio::{ErrorClass, explain};

    use super::*;

    /// An account-wide error would raise the health alarm whenever that phone is the last one texted.
    #[test]
    fn simulated_failures_only_affect_one_phone() {
        for (_, code) in RECIPIENTS.iter().filter_map(|recipient| recipient.sms_outcome) {
            let class = explain(code).class;
            assert!(
                matches!(class, ErrorClass::PermanentRecipient | ErrorClass::PermanentRequest),
                "{code} is {class:?}"
            );
        }
    }
}
