//! Alerts in the app.

use super::*;

pub(crate) mod devices;
pub(crate) mod pushes;
