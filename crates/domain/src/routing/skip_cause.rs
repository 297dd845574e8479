//! Why routing left someone out of a notice, for the delivery log and the routing preview.

use serde::{Deserialize, Serialize};

/// Names are recorded when the notice is planned, since people and groups change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum SkipCause {
    /// The skipped person said that they can't take the emergency.
    Passed,
    /// Only the chat's handler is notified.
    Handler(String),
    /// The chat belongs to this group, and the skipped person doesn't.
    OtherGroup(String),
    /// These people are notified first during business hours.
    Office(Vec<String>),
    OnCall(String),
    /// The only group has no rotation, and the skipped person isn't a member.
    NotSelected,
}

impl SkipCause {
    pub fn explanation(&self) -> String {
        match self {
            Self::Passed => "They passed this emergency to the team.".to_owned(),
            Self::Handler(name) => format!("{name} has this chat."),
            Self::OtherGroup(name) => format!("This chat is for the {name} group."),
            Self::Office(names) => format!("During business hours, chats go to {}.", sentence_list(names)),
            Self::OnCall(name) => format!("{name} is on call."),
            Self::NotSelected => "Other people are notified first.".to_owned(),
        }
    }
}

/// "Ana", "Ana and Ben", or "Ana, Ben, and Sam".
fn sentence_list(names: &[String]) -> String {
    match names {
        [others @ .., last] if others.len() > 1 => format!("{}, and {last}", others.join(", ")),
        _ => names.join(" and "),
    }
}
