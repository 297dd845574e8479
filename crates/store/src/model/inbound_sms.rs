/// A keyword that the provider recognizes. It is not meant for a customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SmsWish {
    Stop,
    Start,
    /// Acts as `Start` for a sender who has opted out. Otherwise it is an ordinary reply.
    Yes,
    Help,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TakenIn {
    /// A duplicate, from an unknown number, or a keyword that changes nothing.
    Nothing,
    /// The sender was opted out or in.
    Heeded,
    /// Stored for a chat, as a staff reply or a customer's message.
    Kept,
}
