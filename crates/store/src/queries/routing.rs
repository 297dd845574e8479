//! Queries for notification routing and auto-assignment.

use super::*;

pub(crate) mod auto_assignment;
pub(crate) mod failover;
pub(crate) mod groups;
pub(crate) mod shift_notices;
