//! Decides whether a message is urgent, from its keywords and from what the customer says about it.

pub mod can_wait;
pub mod detect;
pub mod offer;
