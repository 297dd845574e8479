//! Data export and import.

use super::*;

pub(crate) mod opt_outs;
pub(crate) mod read;
pub(crate) mod sample_texts;
pub(crate) mod write;
