//! Stores customers' messages with the events that they raise, whichever channel they came by.

pub(crate) mod customer_texts;
pub(crate) mod first_message;
pub(crate) mod store_message;
pub(crate) mod urgent_chat_limits;
