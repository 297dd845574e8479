//! Taking everything out, and bringing it back.

use super::*;

pub(crate) mod opt_outs;
pub(crate) mod read;
pub(crate) mod write;
