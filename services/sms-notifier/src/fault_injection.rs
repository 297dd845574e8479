//! Fault injection at the points where a crash would do the most damage.
//!
//! Fault points are no-ops in production. Simulations end the step there, and process tests abort.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FaultPoint {
    /// An event was received; nothing is written yet.
    Received,
    /// The deliveries are committed; the event isn't acknowledged yet.
    Planned,
    /// An attempt is committed; its request has not begun.
    AttemptCommitted,
    /// The request is on the wire.
    MidPost,
    /// The response is read but not recorded yet.
    ResponseRead,
}

impl FaultPoint {
    pub const ALL: [Self; 5] =
        [Self::Received, Self::Planned, Self::AttemptCommitted, Self::MidPost, Self::ResponseRead];

    /// The name on the command line.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Received => "received",
            Self::Planned => "planned",
            Self::AttemptCommitted => "attempt_committed",
            Self::MidPost => "mid_post",
            Self::ResponseRead => "response_read",
        }
    }
}

#[derive(Debug, thiserror::Error)]
#[error("unknown fault point; expected received, planned, attempt_committed, mid_post, or response_read")]
pub struct UnknownFaultPoint;

impl FromStr for FaultPoint {
    type Err = UnknownFaultPoint;

    fn from_str(name: &str) -> Result<Self, Self::Err> {
        Self::ALL.into_iter().find(|point| point.as_str() == name).ok_or(UnknownFaultPoint)
    }
}

/// An injected failure that ends the step as if the process had died.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("crashed at {0:?}")]
pub struct Crash(pub FaultPoint);

#[derive(Clone, Default)]
pub struct Faults(Option<Arc<Script>>);

type Script = dyn Fn(FaultPoint) -> Result<(), Crash> + Send + Sync;

impl fmt::Debug for Faults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(if self.0.is_some() { "Faults(scripted)" } else { "Faults(none)" })
    }
}

impl Faults {
    pub const fn none() -> Self {
        Self(None)
    }

    pub fn scripted(script: impl Fn(FaultPoint) -> Result<(), Crash> + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(script)))
    }

    pub fn check(&self, point: FaultPoint) -> Result<(), Crash> {
        self.0.as_ref().map_or(Ok(()), |script| script(point))
    }
}
