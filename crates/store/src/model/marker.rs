use deskbell_domain::Timestamp;

/// The time of a cleared marker. The services may not delete heartbeats.
pub(crate) const CLEARED: Timestamp = Timestamp::from_micros(0);

/// A time that one service records for the others, stored beside the heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Marker {
    /// When a notifier last ran with Twilio credentials. Cleared when an admin turns texting off.
    TwilioInUse,
    /// When Twilio last rejected the notifier's credentials. Cleared when it accepts them.
    TwilioRejected,
    /// When Twilio last accepted them.
    TwilioAccepted,
    /// When the sending number was found to be missing or unregistered. Cleared when it's repaired.
    SenderBroken,
    SenderRepaired,
    /// The time of the latest restore whose missed opt-outs were read from Twilio.
    OptOutsReplayed,
    /// When a service last found that the broker has no queue for events. It's repeated while that lasts.
    QueueMissing,
}

impl Marker {
    pub(crate) const ALL: [Self; 7] = [
        Self::TwilioInUse,
        Self::TwilioRejected,
        Self::TwilioAccepted,
        Self::SenderBroken,
        Self::SenderRepaired,
        Self::OptOutsReplayed,
        Self::QueueMissing,
    ];

    pub fn find_in(self, heartbeats: &[(String, Timestamp)]) -> Option<Timestamp> {
        heartbeats.iter().find(|(key, at)| key == self.key() && *at != CLEARED).map(|(_, at)| *at)
    }

    pub(crate) const fn key(self) -> &'static str {
        match self {
            Self::TwilioInUse => "twilio_in_use",
            Self::TwilioRejected => "twilio_rejected",
            Self::TwilioAccepted => "twilio_accepted",
            Self::SenderBroken => "sender_broken",
            Self::SenderRepaired => "sender_repaired",
            Self::OptOutsReplayed => "opt_outs_replayed",
            Self::QueueMissing => "queue_missing",
        }
    }
}
