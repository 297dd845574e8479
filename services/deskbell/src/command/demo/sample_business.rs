//! Bright Homes, the demo's home repair business. Its conversations are in `chats.txt`.

/// The name and number of each recipient other than the owner.
pub(super) const MANAGERS: [(&str, &str); 2] = [(AGENT.0, "+14155552672"), ("Dispatch", "+14155552673")];

pub(super) const OWNER: &str = "Alex Bright";
pub(super) const AGENT: (&str, &str) = ("Sofia Reyes", "sofia@brighthomes.example");
pub(super) const TIME_ZONE: &str = "America/Los_Angeles";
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
