//! The one order of importance that quotas, the text reserve, call limits, and summaries all use.

use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Priority {
    Normal,
    Emergency,
    /// Gas, carbon monoxide, or fire.
    Hazard,
}

impl Priority {
    /// The priority of an urgent chat.
    pub const fn urgent(is_hazard: bool) -> Self {
        if is_hazard { Self::Hazard } else { Self::Emergency }
    }
}
