/// `deploy/rabbitmq` sets the broker's limit to the same number.
pub const MAX_EVENT_BODY_BYTES: usize = 1024 * 1024;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ConfirmOutcome {
    /// `basic.ack` rather than `basic.nack`.
    pub acked: bool,
    /// `basic.return`: no queue was bound for it.
    pub returned: bool,
}

/// The event is not known to be queued. It is safe to publish it again with the same id.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PublishError {
    /// Nothing was sent.
    #[error("not connected to the broker")]
    NotConnected,
    /// The broker is low on memory or disk; nothing was sent.
    #[error("the broker is blocking publishers")]
    Blocked,
    /// No queue is bound for an event of this name.
    #[error("no queue is bound to this event name")]
    Unroutable,
    /// Nacked: a queue is full or could not store the event.
    #[error("the broker rejected the event")]
    Rejected,
    /// No confirm arrived in time; the event may still have been queued.
    #[error("the broker did not confirm the event in time")]
    Timeout,
    /// The session broke before the confirm; the event may still have been queued.
    #[error("the connection was lost before the broker confirmed the event")]
    ConnectionLost,
    /// The body exceeds [`MAX_EVENT_BODY_BYTES`]; nothing was sent, and a retry will not help.
    #[error("the event is larger than {MAX_EVENT_BODY_BYTES} bytes")]
    TooLarge,
}

impl PublishError {
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::NotConnected => "not_connected",
            Self::Blocked => "blocked",
            Self::Unroutable => "unroutable",
            Self::Rejected => "refused",
            Self::Timeout => "timeout",
            Self::ConnectionLost => "connection_lost",
            Self::TooLarge => "too_large",
        }
    }
}

/// Whether the event is safely queued. An ack is not enough: the broker returns an unroutable event *and* acks it.
pub const fn check_confirm(outcome: ConfirmOutcome) -> Result<(), PublishError> {
    match outcome {
        ConfirmOutcome { returned: true, .. } => Err(PublishError::Unroutable),
        ConfirmOutcome { acked: false, .. } => Err(PublishError::Rejected),
        ConfirmOutcome { acked: true, returned: false } => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn publish_succeeds_only_when_acked_and_not_returned() {
        let check = |acked, returned| check_confirm(ConfirmOutcome { acked, returned });
        assert_eq!(check(true, false), Ok(()));
        assert_eq!(check(true, true), Err(PublishError::Unroutable));
        assert_eq!(check(false, true), Err(PublishError::Unroutable));
        assert_eq!(check(false, false), Err(PublishError::Rejected));
    }
}
