//! A Twilio simulator, for tests and for trying Deskbell without an account.
//!
//! It implements the subset of Twilio's API that `deskbell-twilio` uses, posts signed webhooks, injects
//! faults, and shows simulated phones on a web page. It never sends real texts or calls, and uses only
//! loopback by default. All state is in memory. It also simulates a Web Push service and Expo's.

mod account;
mod api;
mod call;
mod control_api;
mod expo_push_service;
mod faults;
mod inbound;
mod media;
mod message;
mod phones_page;
mod server;
mod settings;
mod state;
mod twiml;
mod web_push_service;
mod webhooks;

pub use account::{Account, ManagementApi, NumberWebhooks, Registration};
pub use call::{CallAction, NewIncomingCall, SimCall};
pub use expo_push_service::{ExpoBehavior, ExpoPush};
pub use faults::{FaultKind, FaultSpec, Operation};
pub use inbound::{InboundReceipt, NewInbound};
pub use media::NewMedia;
pub use message::AcceptedMessage;
pub use settings::{Behavior, CallbackMode, Outcome, RecipientRule, SimSettings};
pub use state::{CallbackRecord, Counts, RequestRecord, SimHandle, TwilioSim};
pub use web_push_service::Push;
