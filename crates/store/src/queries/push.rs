//! Push notification queries.

use super::*;

pub(crate) mod devices;
pub(crate) mod push_deliveries;
pub(crate) mod tickets;
