//! Fault points: the moments at which a crash would hurt most.
//!
//! In production, passing a point does nothing. A simulation ends the step there, and a process test aborts
//! the process.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum FaultPoint {
    /// An event has come in; nothing is written yet.
    Received,
    /// Its deliveries are committed; the event is not acknowledged yet.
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

/// The step ends here, as if the process had died.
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

    pub fn pass(&self, point: FaultPoint) -> Result<(), Crash> {
        self.0.as_ref().map_or(Ok(()), |script| script(point))
    }
}
