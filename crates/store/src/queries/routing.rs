//! Queries for notification routing and auto-assignment.

use super::*;

pub(crate) mod duties;
pub(crate) mod groups;
pub(crate) mod offers;
pub(crate) mod passed_over;
