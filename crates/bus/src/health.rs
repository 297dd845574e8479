/// Begins the error of a session that found a queue or exchange missing, and wasn't allowed to declare it.
pub(crate) const TOPOLOGY_MISSING: &str = "the broker's definitions need to be imported again";

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Health {
    /// Whether there is a session with a verified topology.
    pub connected: bool,
    /// The broker's reason while it blocks publishers (low memory or disk).
    pub blocked: Option<String>,
    /// Why the last session ended or could not be opened. While connected, why hints aren't available.
    pub last_error: Option<String>,
}

impl Health {
    pub const fn is_ready(&self) -> bool {
        self.connected && self.blocked.is_none()
    }

    pub fn is_topology_missing(&self) -> bool {
        self.last_error.as_ref().is_some_and(|error| error.starts_with(TOPOLOGY_MISSING))
    }

    /// Fails with the reason if the broker isn't ready.
    pub fn check(self) -> Result<(), String> {
        match (self.connected, self.blocked) {
            (true, None) => Ok(()),
            (true, Some(reason)) => Err(format!("not accepting messages: {reason}")),
            (false, _) => Err(self.last_error.unwrap_or_else(|| "not connected yet".to_owned())),
        }
    }
}
