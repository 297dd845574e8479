use deskbell_domain::Timestamp;

use super::incoming_call::Call;
use crate::model::staff_text::InboundSms;

/// A keyword that the provider recognizes. It is not meant for a customer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SmsKeyword {
    Stop,
    Start,
    /// Acts as `Start` for a sender who has opted out. Otherwise it is an ordinary reply.
    Yes,
    Help,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum InboundSmsOutcome {
    /// A duplicate, from an unknown number, or a keyword that changes nothing.
    Ignored,
    /// The sender was opted out or in.
    KeywordApplied,
    /// Stored for a chat, as a staff reply or a customer's message.
    Stored,
}

/// A text or call whose webhook was missed.
pub enum Recovered<'a> {
    Text(InboundSms<'a>, Option<SmsKeyword>),
    Call(Call<'a>, Timestamp),
}
