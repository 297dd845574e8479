//! What leaves the house besides notices, and what other programs bring.

use super::*;

pub(crate) mod extras;
pub(crate) mod hooks;
pub(crate) mod outgoing;
pub(crate) mod raise;
pub(crate) mod sections;
pub(crate) mod tokens;
