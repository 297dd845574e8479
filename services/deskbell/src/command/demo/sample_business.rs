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
        sms_outcome: Some((&["failed"], 30_034)),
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
