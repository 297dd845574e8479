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

/// What a past chat was about.
#[derive(Clone, Copy)]
pub(super) struct Topic {
    pub(super) page: &'static str,
    pub(super) question: &'static str,
    pub(super) answer: &'static str,
}

pub(super) const ROUTINE_TOPICS: [Topic; 10] = [
    Topic { page: "/", question: "Do you work in Daly City?", answer: "We do. What can we help with?" },
    Topic {
        page: "/",
        question: "Can I move my appointment to Friday?",
        answer: "Sure. I've moved you to Friday at 10.",
    },
    Topic {
        page: "/prices",
        question: "How much is it to replace a garbage disposal?",
        answer: "Usually about $320, including the unit.",
    },
    Topic { page: "/prices", question: "Are estimates free?", answer: "They are, for any job over $500." },
    Topic {
        page: "/contact",
        question: "Could you resend my invoice?",
        answer: "It's on its way to your inbox.",
    },
    Topic {
        page: "/services/plumbing",
        question: "My kitchen sink is draining really slowly.",
        answer: "We can clear that tomorrow morning.",
    },
    Topic {
        page: "/services/plumbing",
        question: "The upstairs toilet keeps running.",
        answer: "That's usually a quick fix. Does Thursday work?",
    },
    Topic {
        page: "/services/heating",
        question: "Our furnace rattles when it starts.",
        answer: "Let's take a look. Is anyone home this afternoon?",
    },
    Topic {
        page: "/services/electric",
        question: "Can you add two outlets in a bedroom?",
        answer: "Yes, that takes about two hours.",
    },
    Topic {
        page: "/reviews",
        question: "Do you guarantee your work?",
        answer: "Every repair is covered for a year.",
    },
];

pub(super) const URGENT_TOPICS: [Topic; 3] = [
    Topic {
        page: "/services/plumbing",
        question: "Our water heater is flooding the garage!",
        answer: "Shut the valve on top of the tank. We're on our way.",
    },
    Topic {
        page: "/services/heating",
        question: "We have no heat and a newborn at home.",
        answer: "We'll be there within the hour.",
    },
    Topic {
        page: "/contact",
        question: "An outlet is sparking in the kitchen.",
        answer: "Turn off that breaker. We're 15 minutes away.",
    },
];

pub(super) const FIRST_NAMES: [&str; 12] =
    ["Aisha", "Ben", "Chloe", "Diego", "Elena", "Frank", "Gwen", "Hiro", "Irene", "Jamal", "Kate", "Luis"];
pub(super) const LAST_NAMES: [&str; 10] =
    ["Adams", "Chen", "Davis", "Garcia", "Ito", "Miller", "Nguyen", "Okafor", "Rossi", "Walker"];
