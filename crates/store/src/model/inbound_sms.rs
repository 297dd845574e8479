//! SMS that somebody sent to us, and what they ask for.

/// What a word asks for that the provider knows: whoever sends it means no customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SmsWish {
    /// No more texts.
    Stop,
    /// Texts again.
    Start,
    /// "Yes" does the same for whoever has stopped them. From anybody else it is an answer.
    Yes,
    /// What these texts are.
    Help,
}

/// What an SMS came to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TakenIn {
    /// Nothing: it was taken in before, is of nobody on the list, or asks for what is so already.
    Nothing,
    /// Its sender gets no more texts, or gets them again.
    Heeded,
    /// It is kept for a chat: as an answer, or as a customer's message.
    Kept,
}
