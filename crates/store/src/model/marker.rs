/// A time that one service records for the others, stored beside the heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Marker {
    /// When a notifier last ran with Twilio credentials. Cleared when an admin turns texting off.
    TwilioInUse,
    /// When Twilio last rejected the notifier's credentials. Cleared when it accepts them.
    TwilioRejected,
    /// The time of the latest restore whose missed opt-outs were read from Twilio.
    OptOutsReplayed,
}

impl Marker {
    pub(crate) const fn key(self) -> &'static str {
        match self {
            Self::TwilioInUse => "twilio_in_use",
            Self::TwilioRejected => "twilio_rejected",
            Self::OptOutsReplayed => "opt_outs_replayed",
        }
    }
}
