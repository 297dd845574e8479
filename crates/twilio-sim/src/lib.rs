//! A stand-in for Twilio, for tests and for trying Deskbell without an account.
//!
//! It serves the part of Twilio's API that `deskbell-twilio` uses, posts signed webhooks, fails in scripted ways
//! and shows the phones on a web page. It texts and calls nobody, and stays on loopback unless told otherwise.
//! Everything is kept in memory until it stops. It also stands in for the push service of a browser.

mod api;
mod call;
mod control;
mod faults;
mod inbound;
mod media;
mod message;
mod page;
mod push;
mod server;
mod settings;
mod sim;
mod twiml;
mod webhooks;

pub use call::{PickUp, SimCall};
pub use faults::{FaultKind, FaultSpec, Operation};
pub use inbound::{InboundReceipt, NewInbound};
pub use media::NewMedia;
pub use message::AcceptedMessage;
pub use push::Push;
pub use settings::{Behaviour, CallbackMode, Outcome, RecipientRule, SimSettings};
pub use sim::{CallbackRecord, Counts, RequestRecord, SimHandle, TwilioSim};
