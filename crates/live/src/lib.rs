//! Real-time updates: WebSocket connections that are cheap while idle, a mailbox for each, the rooms in which they
//! follow conversations, and the hints that tell other processes what to reload.
//!
//! The database is the source of truth: rooms deliver committed messages in order and without gaps, and hints only
//! say that there is something to read. Each service defines its own protocol on the connection.

mod connection;
mod frame;
mod handshake;
pub mod hint;
mod mailbox;
mod message_cursor;
mod registry;
mod rooms;
mod work_hints;

pub use connection::{Connection, Disconnect, Event, reject_connection};
pub use frame::{CloseCode, Frame};
pub use handshake::{accept, verify};
pub use mailbox::{MAILBOX_CAPACITY, Mailbox, QueuedFrame};
pub use message_cursor::{Interrupted, MessageCursor};
pub use registry::{ConnectionGuard, ConnectionLimits, ConnectionRegistry};
pub use rooms::{ConversationState, FrameEncoder, RoomEvent, RoomUpdater, Rooms, RoomsOptions, Subscription};
pub use work_hints::WorkHints;
